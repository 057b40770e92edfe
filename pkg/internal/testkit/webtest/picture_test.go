//go:build browser

package webtest

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
)

func quoted(text string) string {
	data, err := json.Marshal(text)
	if err != nil {
		panic(err)
	}
	return string(data)
}

const (
	said = `document.querySelector(".said")`
	tips = `document.querySelector(".faultline-picture").tips`
)

// tip is the shape whose text begins so.
func tip(text string) string {
	return fmt.Sprintf(`%s.find(tip => tip.text.startsWith(%s)).shape`, tips, quoted(text))
}

func (b *Browser) said() string { return Value[string](b, said+`.hidden ? "" : `+said+`.textContent`) }

// The mouse reads values, and points at causes and effects.
func TestPointing(t *testing.T) {
	b := Start(t)
	b.Open(page(t, chart.Lines(chart.Spec{Title: "Latency", X: chart.Axis{Label: "load", Unit: "requests/s"}, Y: chart.Axis{Label: "latency", Unit: "ms"}},
		chart.Series{Name: "steady", X: []float64{10, 20, 40}, Y: []float64{10, 11, 12.5}, Low: []float64{9, 10, 11}, High: []float64{11, 12, 14}},
		chart.Series{Name: "bursty", X: []float64{10, 20, 40}, Y: []float64{10, 12, 64}, Hollow: []bool{false, false, true}})))
	b.Hover(tip("load 40 requests/s"))
	for _, want := range []string{"load 40 requests/s", "steady: 12.5 ms (between 11 and 14)", "bursty: 64 ms, not finished"} {
		if got := b.said(); !strings.Contains(got, want) {
			t.Errorf("under the mouse is %q, want %q", got, want)
		}
	}
	b.Screenshot("picture-values")
	b.MoveTo(5, 5)
	if got := b.said(); got != "" {
		t.Errorf("beside the picture the page says %q", got)
	}

	trace := election(t, 4, 120)
	b.Open(page(t, chart.SpaceTime(trace, chart.View{Title: "An election"})))
	b.TabTo(picture)
	b.Press(slices.Repeat([]string{"ArrowRight"}, 30)...)
	b.Screenshot("picture-causes")
	b.Dark(true)
	b.Screenshot("picture-causes-dark")
	b.Until(time.Second, "see causes and effects", `document.querySelectorAll("path.cause").length > 0 && document.querySelectorAll("path.effect").length > 0`)
	b.Press("Escape")
	if Value[int](b, `document.querySelectorAll("path.cause").length`) > 0 || b.said() != "" {
		t.Error("Escape does not let go")
	}
}

// The arrow keys go through messages and events together, by time.
func TestArrowKeysGoByTime(t *testing.T) {
	b := Start(t)
	b.Open(page(t, chart.SpaceTime(election(t, 4, 120), chart.View{})))
	b.TabTo(picture)
	orders := make([]int, Value[int](b, tips+`.filter(tip => tip.from).length`))
	for i := range orders {
		b.Press("ArrowRight")
		orders[i] = Value[int](b, `Number(document.querySelector("path.shown").getAttribute("data-from").split(" ")[1])`)
	}
	if len(orders) < 20 || !slices.IsSorted(orders) {
		t.Errorf("the keys visit the events in the order %v", orders)
	}
}

// The picture zooms to where the mouse is, can be moved, and comes back whole.
func TestZoom(t *testing.T) {
	b := Start(t)
	b.Open(page(t, chart.SpaceTime(election(t, 4, 120), chart.View{Title: "An election"})))
	view := func() [3]float64 {
		return Value[[3]float64](b, `(v => [v.x, v.y, v.width])(`+picture+`.viewBox.baseVal)`)
	}
	whole := view()
	b.Wheel(picture, -300)
	if view() != whole {
		t.Error("the wheel alone zooms, and the page cannot be scrolled")
	}
	b.TabTo(picture)
	b.Press("+")
	near := view()
	if near[2] > whole[2]*0.51 || near[0] <= whole[0] {
		t.Errorf("zoomed in it shows %v of %v", near, whole)
	}
	b.Drag(picture, 0.5, 0.6, 2)
	if moved := view(); moved[0] >= near[0] || moved[2] != near[2] {
		t.Errorf("dragged it shows %v, before %v", moved, near)
	}
	b.Screenshot("picture-zoomed")
	b.Press("0")
	if view() != whole {
		t.Errorf("the whole picture is %v, not %v", view(), whole)
	}
}

// A long run is drawn whole, on a picture that is scrolled.
func TestLongRun(t *testing.T) {
	b := Start(t)
	b.Open(page(t, chart.SpaceTime(election(t, 4, 3000), chart.View{Title: "A long run", Whole: true})))
	const place = frameOfPicture
	if wide := Value[float64](b, place+`.scrollWidth / `+place+`.clientWidth`); wide < 5 {
		t.Errorf("the picture is %v times as wide as the page", wide)
	}
	b.Do(place + `.scrollTo(2000, 0)`)
	b.Screenshot("picture-long")
	if n := Value[int](b, picture+`.querySelectorAll("path[data-to]").length`); n < 1000 {
		t.Errorf("%d messages can be pointed at", n)
	}
}

// What is lit up as possible causes are the messages and events that vector
// stamps put before.
func TestCausesAreThoseOfTheStamps(t *testing.T) {
	b := Start(t)
	trace := election(t, 4, 300)
	stamps, err := trace.Stamps()
	if err != nil {
		t.Fatal(err)
	}
	vectors := map[int][]uint64{}
	for i, stamp := range stamps {
		vectors[i+1] = slices.Clone(stamp.Vector)
	}
	b.Open(page(t, chart.SpaceTime(trace, chart.View{Whole: true, NoTimers: true})))
	type moment struct{ Process, Order int }
	type found struct {
		Of     moment
		Causes []moment
	}
	// Of every tenth message that arrived, the events that caused its arrival.
	var all []found
	const arrived = tips + `.filter(tip => tip.to)`
	for i := 0; i < Value[int](b, arrived+".length"); i += 10 {
		message := fmt.Sprintf("%s[%d]", arrived, i)
		b.Hover(message + ".shape")
		all = append(all, Value[found](b, `(tip => ({
			Of: tip.from ?? tip.to,
			Causes: `+tips+`.filter(other => other.shape.getAttribute("class") === "cause").map(other => other.to ?? other.from),
		}))(`+message+`)`))
	}
	before := func(a, b int) bool { // whether a is in the past of b
		for i, n := range vectors[a] {
			if n > vectors[b][i] {
				return false
			}
		}
		return true
	}
	drawn := Value[[]moment](b, tips+`.map(tip => tip.to ?? tip.from).filter(Boolean)`)
	for _, f := range all {
		lit := map[moment]bool{}
		for _, c := range f.Causes {
			lit[c] = true
		}
		for _, m := range drawn {
			if is := m.Order < f.Of.Order && before(m.Order, f.Of.Order); is != lit[m] {
				t.Errorf("event %d before event %d: lit up %v, by the stamps %v", m.Order, f.Of.Order, lit[m], is)
			}
		}
	}
	if len(all) < 5 {
		t.Errorf("only %d messages were looked at", len(all))
	}
}
