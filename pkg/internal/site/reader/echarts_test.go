//go:build browser

package reader

import (
	"fmt"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
)

// A chart of go-echarts is a still picture until it comes into view. Then the page
// downloads ECharts, and the chart answers the mouse.
func TestEChartsOnThePages(t *testing.T) {
	v := newVisitor(t, ours)
	output := find("[data-echarts]")
	chart := "echarts.getInstanceByDom(" + find(".faultline-echarts > div") + ")"
	const name = "89-three-charts"
	v.Visit(v.address + "read/" + name + ".html")
	v.Until(patience, "see the still picture", output+`.querySelector("svg")`)
	if webtest.Value[bool](v.Browser, `"echarts" in window`) {
		t.Errorf("%s has loaded ECharts before it is needed", name)
	}
	v.Do(output + `.scrollIntoView({ block: "center", behavior: "instant" })`)
	v.Until(patience, "see the chart in its place", output+`.querySelector("canvas") && !`+output+`.querySelector("svg")`)
	v.Do(chart + `.on("showTip", () => { window.tipShown = true })`)
	v.Hover(find(".faultline-echarts canvas"))
	v.Until(patience, "see a tooltip", "window.tipShown")
	v.Until(patience, "see the lines drawn", chart+".getZr().animation.isFinished()")
	v.Screenshot(fmt.Sprint("echarts-", name))
	v.checkAccessibility("[data-echarts]")
	v.Resize(390, 844)
	v.Until(patience, "see the whole chart on a phone", chart+".getWidth() <= 390")
}

func TestASliderRedrawsItsChart(t *testing.T) {
	sample.Slow(t)
	v := newVisitor(t, ours)
	v.Visit(v.address + "read/03-unreliable-networks.html")
	v.Do(unfold)
	v.Aim(find("[data-echarts]"))
	series := "JSON.stringify(echarts.getInstanceByDom(" + find(".faultline-echarts > div") + ").getOption().series)"
	v.Until(patience, "see the chart", find(".faultline-echarts canvas")+" && (window.before = "+series+")")
	cell := webtest.Value[int](v.Browser, "Number("+find("[data-echarts]")+".parentElement.dataset.cell)")
	v.move(cell)
	v.awaitResult(cell)
	v.Until(patience, "see other lines, and no still picture", series+" !== before && !"+find("[data-echarts] svg"))
}
