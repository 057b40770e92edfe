//go:build browser && speed

package reader

import (
	"testing"
	"time"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/bench"
	"github.com/faultline-go/faultline/pkg/internal/sample"
	"github.com/faultline-go/faultline/pkg/web/webtest"
)

// TestPageCost measures first visits to the tour at 10 Mbit/s, with 40 ms of latency and a server that does not
// compress. Each visit uses a new browser and touches one control: the first one or, with FAULTLINE_FULL, each in turn.
func TestPageCost(t *testing.T) {
	isFirst := true
	for _, c := range tourCells(t) {
		if !c.controls || !isFirst && !sample.All() {
			continue
		}
		t.Run(area(c.index), func(t *testing.T) {
			whole, response := firstVisit(t, c.index)
			bench.AtMost(t, "the page's time in seconds", whole.Seconds(), 2, func() float64 {
				whole, _ := firstVisit(t, c.index)
				return whole.Seconds()
			})
			if isFirst {
				bench.AtMost(t, "the first control's time in seconds", response.Seconds(), 4, func() float64 {
					_, response := firstVisit(t, c.index)
					return response.Seconds()
				})
			}
		})
		isFirst = false
	}
}

// firstVisit returns how long the whole page takes in a new browser, and how long the control of a cell then takes to respond.
func firstVisit(t *testing.T, cell int) (whole, response time.Duration) {
	v := newVisitor(t)
	link := []*network.Conditions{{Latency: 40, DownloadThroughput: 10e6 / 8, UploadThroughput: 10e6 / 8}}
	if _, err := chromedp.Call(v.Context(), network.EmulateNetworkConditionsByRule, network.EmulateNetworkConditionsByRuleParams{MatchedNetworkConditions: link}); err != nil {
		t.Fatal(err)
	}
	v.Resize(390, 844)
	v.Visit(v.address + tourPage)
	const painted = `performance.getEntriesByName("first-contentful-paint")[0]?.startTime`
	v.Until(patience, "see the text", painted+" && "+find(".faultline-control input"))
	text := milliseconds(v, painted)
	// Pictures are part of the HTML, and this event also waits for the scripts.
	whole, bytes := milliseconds(v, `performance.getEntriesByType("navigation")[0].domContentLoadedEventEnd`), v.downloaded()

	v.Do(find(area(cell)) + `.closest("details")?.setAttribute("open", "")`)
	touched := time.Now()
	v.move(cell)
	v.awaitResult(cell)
	response = time.Since(touched).Round(time.Millisecond)
	if state := webtest.Value[string](v.Browser, find(area(cell))+".dataset.faultlineState"); state != "" {
		t.Fatalf("the result is %s", state)
	}
	t.Logf("text after %v; all pictures and controls after %v and %d KB; the control responds after %v and %d KB more",
		text, whole, bytes/1000, response, v.downloaded()/1000)
	return whole, response
}

func milliseconds(v *visitor, expression string) time.Duration {
	return time.Duration(webtest.Value[float64](v.Browser, expression)) * time.Millisecond
}
