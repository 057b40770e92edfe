//go:build browser

package webtest

import (
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

const (
	frameOfPicture = `document.querySelector(".faultline-picture")`
	smallestLabel  = `Math.min(...[...document.querySelectorAll(".faultline-picture text")].map(
		text => parseFloat(getComputedStyle(text).fontSize) * Math.hypot(text.getScreenCTM().c, text.getScreenCTM().d)))`
	overflowsItsFrame = frameOfPicture + `.scrollWidth > ` + frameOfPicture + `.clientWidth`
	marginsInView     = `[...document.querySelectorAll(".margin > div")].filter(
		part => (box => box.width > 0 && box.left >= 0 && box.right <= innerWidth)(part.getBoundingClientRect())).map(part => part.textContent)`
	pageScrolls = `document.documentElement.scrollWidth > document.documentElement.clientWidth`
)

func TestADensePictureScrollsOnAPhone(t *testing.T) {
	b := Start(t)
	b.Open(page(t, chart.SpaceTime(election(t, 4, 120), chart.View{Title: "An election"})))
	b.Until(5*time.Second, "see the whole picture on a laptop", `!(`+overflowsItsFrame+`) && !document.querySelector(".more")`)
	b.Phone()
	b.Until(5*time.Second, "see that it scrolls", overflowsItsFrame+` && document.querySelector(".more").checkVisibility()`)
	if size := Value[float64](b, smallestLabel); size < 9 || Value[bool](b, pageScrolls) {
		t.Errorf("the smallest label has %.1f pixels, or the page scrolls sideways", size)
	}
	if hidden := Value[float64](b, `(f => f.scrollWidth - f.clientWidth - f.scrollLeft)(`+frameOfPicture+`)`); hidden > 1 {
		t.Errorf("%v pixels of the ending are hidden", hidden)
	}
	for _, left := range []int{1000, 0} {
		b.Do(fmt.Sprintf(`%s.scrollTo(%d, 0)`, frameOfPicture, left))
		want := []string{"An election", "ask", "lost", "partition"}
		if got := Value[[]string](b, marginsInView); slices.ContainsFunc(want, func(text string) bool { return !slices.Contains(got, text) }) {
			t.Errorf("scrolled to %d, the title and the legend show only %q", left, got)
		}
	}
	b.TabTo(frameOfPicture)
	b.Press("ArrowRight")
	b.Until(5*time.Second, "scroll with a key", frameOfPicture+`.scrollLeft > 50`)
	b.Screenshot("picture-scrolls")
	if left := Value[float64](b, `document.querySelector(".more").getBoundingClientRect().left`); left < 0 {
		t.Errorf("the hint has scrolled away, to %v", left)
	}
	b.Do(frameOfPicture + `.scrollTo(1000, 0)`)
	if !Value[bool](b, `(names => names.length === 4 && names.every(name => {
		const original = [...document.querySelectorAll(".faultline-picture > svg > text")].find(text => text.textContent === name.textContent);
		const [copy, row] = [name, original].map(text => text.getBoundingClientRect());
		return copy.left >= 0 && row.left < 0 && Math.abs(copy.top - row.top) < 2 &&
			getComputedStyle(name).opacity === "1" && getComputedStyle(original).opacity === "0";
	}))([...document.querySelectorAll(".rows text")])`) {
		t.Error("the processes' names do not stay beside their lines, or appear twice")
	}
	b.TabTo(picture)
	b.Press("ArrowLeft")
	if !Value[bool](b, `(box => box.width > 100 && box.left >= 0 && box.right <= innerWidth)(`+said+`.getBoundingClientRect())`) {
		t.Error("the tooltip of the last event is squeezed, or out of view")
	}
	b.Screenshot("picture-scrolled")
}

func TestAChartThatScrollsOpensAtItsAxis(t *testing.T) {
	b := Start(t)
	b.Open(page(t, chart.Bars(chart.Spec{Title: "Messages"}, chart.Bar{Name: "Raft", Value: 8}, chart.Bar{Name: "PBFT", Value: 24})))
	b.Resize(260, 768) // the width of an output in the lab on a phone
	b.Until(5*time.Second, "see that it scrolls", overflowsItsFrame+` && document.querySelector(".more").checkVisibility()`)
	if left := Value[float64](b, frameOfPicture+`.scrollLeft`); left != 0 {
		t.Errorf("the first %v pixels are hidden", left)
	}
}

func TestAHistoryThatScrollsShowsItsVerdictOnAPhone(t *testing.T) {
	svg, err := os.ReadFile("../../../chart/testdata/gallery-history-violated.svg")
	if err != nil {
		t.Fatal(err)
	}
	b := Start(t)
	b.Open(page(t, chart.Bars(chart.Spec{Title: "A picture"}, chart.Bar{Name: "replaced", Value: 1})))
	b.Do(fmt.Sprintf(`showPicture(document.querySelector(".picture"), %s)`, quoted(string(svg))))
	b.Phone()
	b.Until(5*time.Second, "read the verdict", overflowsItsFrame+` && `+marginsInView+`.some(text => /violated.*\.$/.test(text))`)
	b.Screenshot("picture-verdict")
}

func TestASparsePictureIsNarrowOnAPhone(t *testing.T) {
	p := chart.Bars(chart.Spec{Title: "Messages"}, chart.Bar{Name: "Raft", Value: 8}, chart.Bar{Name: "PBFT", Value: 24})
	svg, err := p.SVG()
	if err != nil {
		t.Fatal(err)
	}
	b := Start(t)
	b.Open(page(t, p))
	b.Do(fmt.Sprintf(`showPicture(document.querySelector(".picture"), %s, %s)`, quoted(string(svg)), quoted(string(live.NarrowSVG(p)))))
	const width = `document.querySelector(".faultline-picture > svg").width.baseVal.value`
	b.Phone()
	b.Until(5*time.Second, "see the narrow layout", width+` === 400`)
	if size := Value[float64](b, smallestLabel); size < 9 || Value[bool](b, overflowsItsFrame) {
		t.Errorf("the smallest label has %.1f pixels, or the picture scrolls", size)
	}
	b.Resize(1366, 768)
	b.Until(5*time.Second, "see the wide layout again", width+` === 640`)
}
