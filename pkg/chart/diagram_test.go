package chart

import (
	"encoding/json"
	"encoding/xml"
	"fmt"
	"io"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/system/cputime"
	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestWithoutColour draws each entry of the legend in black: no two look the
// same.
func TestWithoutColour(t *testing.T) {
	seen := map[string]string{}
	look := func(label string, key func(draw.Canvas, draw.Rectangle)) {
		out := &draw.SVG{Width: 50, Height: 20}
		key(draw.Canvas{Surface: out}, draw.Rectangle{Max: draw.Point{X: keyWidth, Y: legendRow}})
		black := regexp.MustCompile(`(fill|stroke)="#[0-9a-f]+"`).ReplaceAllString(string(out.Document("", "")), "$1")
		if other, is := seen[black]; is {
			t.Errorf("%s and %s differ in colour only", label, other)
		}
		seen[black] = label
	}
	for _, k := range arrowKeys {
		look(k.label, arrow{flight: k.sample}.key)
	}
	for kind, label := range signLabels {
		look(label, func(c draw.Canvas, box draw.Rectangle) { paintSign(c, signKind(kind), signKind(kind).middle(box)) })
	}
	for kind, label := range bandLabels[:omitsReceive] {
		look(label, func(c draw.Canvas, box draw.Rectangle) { paintBand(c, bandBoxKey(box, trouble(kind)), trouble(kind)) })
	}
	look("partition", partitionKey)
	look("idle time, skipped", breakKey)
}

// TestBreaks: time runs forward over breaks, at one scale outside of them, and
// no message or event lies in one.
func TestBreaks(t *testing.T) {
	s := newScene(longRun(), View{})
	if len(s.breaks) < 4 {
		t.Fatalf("beats every two seconds have the breaks %v", s.breaks)
	}
	last := draw.Length(-1)
	for at := s.from; at <= s.to; at += (s.to - s.from) / 1000 {
		if x := s.x(at); x <= last || x > s.right {
			t.Fatalf("%v is drawn at %v, after %v", at, x, last)
		} else {
			last = x
		}
	}
	for _, g := range s.stretches() {
		if w := s.x(g.to) - s.x(g.from); math.Abs(float64(w-s.wide(g.length()))) > 1e-6 {
			t.Errorf("%v to %v is %v wide, want %v", g.from, g.to, w, s.wide(g.length()))
		}
	}
	for _, e := range s.trace.Events {
		if slices.ContainsFunc(s.breaks, func(b gap) bool { return e.At > b.from && e.At < b.to }) {
			t.Errorf("%s at %v lies in a break", e.Kind, e.At)
		}
	}
	for _, f := range s.flights {
		for _, b := range s.breaks {
			if f.fate == arrived && f.sent < b.to && f.ended > b.from {
				t.Errorf("%v is under way from %v to %v, in the break %v", f.message, f.sent, f.ended, b)
			}
		}
	}
	if s := newScene(longRun(), View{NoFolds: true}); len(s.breaks) > 0 {
		t.Errorf("NoFolds has the breaks %v", s.breaks)
	}
	if s := newScene(everything(), View{}); len(s.breaks) > 0 {
		t.Errorf("a busy run has the breaks %v", s.breaks)
	}
}

// TestClockTicks: where a tick stands, its process's clock shows what it says.
func TestClockTicks(t *testing.T) {
	s := newScene(clocksRun(), View{Clocks: true})
	readings := readingsOf(s.trace)
	if len(s.ticks) < 12 {
		t.Fatalf("only %d ticks", len(s.ticks))
	}
	for _, k := range s.ticks {
		shows, err := strconv.ParseFloat(strings.Replace(k.text, "−", "-", 1), 64)
		if err != nil {
			t.Fatal(err)
		}
		at := s.from + time.Duration(float64(k.at.X-s.x(s.from))/s.scale)
		local, _ := localAt(readings[k.id], at)
		if d := local - time.Duration(shows*1e6); d < -ms/100 || d > ms/100 {
			t.Errorf("the clock of %s shows %v at %v, where its tick says %s ms", s.name(k.id), local, at, k.text)
		}
	}
	err := SpaceTime(everything(), View{Clocks: true}).Err()
	if err == nil || !strings.Contains(err.Error(), "leave out Clocks") {
		t.Errorf("clocks of a trace without them: %v", err)
	}
}

// TestStampsDrawn compares the stamps at the last event of each moment with
// those that the trace computes.
func TestStampsDrawn(t *testing.T) {
	trace := vectorRun()
	stamps, err := trace.Stamps()
	if err != nil {
		t.Fatal(err)
	}
	type point struct {
		id sim.ID
		at time.Duration
	}
	want := map[point]sim.Stamp{}
	for i, stamp := range stamps {
		if e := trace.Events[i]; e.Node != sim.Outside {
			want[point{e.Node, e.At}] = stamp
		}
	}
	for _, kind := range []Stamping{LamportStamps, VectorStamps} {
		s := newScene(trace, View{Stamps: kind})
		if len(s.stamps) != len(want) {
			t.Errorf("%d stamps, want %d", len(s.stamps), len(want))
		}
		for _, got := range s.stamps {
			stamp := want[point{got.id, got.time}]
			text := fmt.Sprint(stamp.Lamport)
			if kind == VectorStamps {
				text = fmt.Sprint(stamp.Vector)
			}
			if got.text != text {
				t.Errorf("%s at %v has the stamp %s, want %s", s.name(got.id), got.time, got.text, text)
			}
		}
		if len(s.labels) < len(s.stamps) {
			t.Errorf("%d stamps have only %d labels", len(s.stamps), len(s.labels))
		}
	}
	some, _ := trace.Select(sim.Selection{Kinds: []sim.EventKind{sim.EventSend}})
	if err := SpaceTime(some, View{Stamps: LamportStamps}).Err(); err == nil || !strings.Contains(err.Error(), "before you select") {
		t.Errorf("stamps of a selection: %v", err)
	}
}

// TestFailures marks several, the earliest on top, and says how many it does
// not mark.
func TestFailures(t *testing.T) {
	view := View{Failure: Failure{At: 62 * ms, Text: "second"}, Failures: []Failure{{At: 80 * ms, Text: "third"}, {At: 22 * ms, Text: "first"}, {Text: ""}}}
	s := newScene(everything(), view)
	var texts []string
	for i, v := range s.violations {
		texts = append(texts, v.Text)
		if i > 0 && v.row >= s.violations[i-1].row {
			t.Errorf("%q stands above %q", v.Text, s.violations[i-1].Text)
		}
	}
	if got := strings.Join(texts, " "); got != "first second third" {
		t.Errorf("marked: %s", got)
	}
	if id, known := s.where(22 * ms); !known || id != 2 {
		t.Errorf("the failure at 22ms is at %d, want 2", id)
	}
	if text := SpaceTime(everything(), view).Text(); !strings.Contains(text, "At 22ms: first At 62ms: second At 80ms: third") {
		t.Errorf("the description is %q", text)
	}
	for range 5 {
		view.Failures = append(view.Failures, Failure{At: 85 * ms, Text: "more"})
	}
	if s := newScene(everything(), view); !strings.Contains(s.remarks(), "4 of 8 failures are not marked") {
		t.Errorf("it says %q", s.remarks())
	}
	if err := SpaceTime(everything(), View{Failures: []Failure{{At: -1}}}).Err(); err == nil {
		t.Error("a failure before time began is not refused")
	}
}

// TestBeginning: of a trace without its beginning nothing is shown before its
// first event.
func TestBeginning(t *testing.T) {
	trace := everything()
	trace.Events, trace.Dropped = trace.Events[12:], 12
	if s := newScene(trace, View{}); s.from != trace.Events[0].At {
		t.Errorf("the window begins at %v, the trace at %v", s.from, trace.Events[0].At)
	}
	if s := newScene(everything(), View{}); s.from != 0 {
		t.Errorf("a whole trace begins at %v", s.from)
	}
}

// TestHover: every message and every sign has a title of its own.
func TestHover(t *testing.T) {
	for name, trace := range map[string]*sim.Trace{"everything": everything(), "liars": liarsRun(), "lossy": lossyRun()} {
		s := newScene(trace, View{Disk: true})
		titles := titlesOf(t, mustSVG(t, SpaceTime(trace, View{Disk: true})))
		want := len(s.bands) + len(s.arrows)
		for _, g := range s.signs {
			if !g.carried {
				want++
			}
		}
		if len(titles) != want+1 {
			t.Errorf("%s: %d titles, want %d", name, len(titles), want+1)
		}
	}
	all := strings.Join(titlesOf(t, mustSVG(t, SpaceTime(liarsRun(), View{}))), "\n")
	for _, want := range []string{"forged as cho", "a bit flipped: it arrives as order{", "damaged beyond reading", "omitted by the sender", "omits to send 70 % from 60ms on"} {
		if !strings.Contains(all, want) {
			t.Errorf("no title says %q:\n%s", want, all)
		}
	}
	if text := SpaceTime(liarsRun(), View{}).Text(); !strings.Contains(text, "cho omits to send 70 % from 60ms") {
		t.Errorf("the description does not say who omits: %s", text)
	}
	if all := strings.Join(titlesOf(t, mustSVG(t, SpaceTime(lossyRun(), View{}))), "\n"); !strings.Contains(all, "later: late") {
		t.Errorf("no title says late:\n%s", all)
	}
}

func titlesOf(t *testing.T, svg string) (titles []string) {
	t.Helper()
	for d := xml.NewDecoder(strings.NewReader(svg)); ; {
		token, err := d.Token()
		if err == io.EOF {
			return titles
		} else if err != nil {
			t.Fatal(err)
		}
		if start, is := token.(xml.StartElement); is && start.Name.Local == "title" {
			var text string
			if err := d.DecodeElement(&text, &start); err != nil {
				t.Fatal(err)
			}
			titles = append(titles, text)
		}
	}
}

// baselineTime is the processor time that this machine needs to write 100,000 events as JSON.
func baselineTime(t *testing.T) time.Duration {
	t.Helper()
	events := crowd(20, 100_000).Events
	start := cputime.Self()
	if _, err := json.Marshal(events); err != nil {
		t.Fatal(err)
	}
	return cputime.Self() - start
}

// TestLongTraces: a hundred thousand events, and a network that comes and
// goes a thousand times, are drawn quickly and small.
func TestLongTraces(t *testing.T) {
	baseline := baselineTime(t)
	flapping := everything()
	flapping.Faults = sim.Flap(0, 90*ms, 50*time.Microsecond, 40*time.Microsecond, sim.Group{0}, sim.Group{1})
	for name, trace := range map[string]*sim.Trace{"crowd": crowd(20, 100_000), "flapping": flapping} {
		began := cputime.Self()
		p := SpaceTime(trace, View{})
		svg := mustSVG(t, p)
		if took := cputime.Self() - began; took > 5*baseline {
			t.Errorf("%s takes %v, against a baseline of %v", name, took, baseline)
		}
		if len(svg) > 60_000 || len(p.Text()) > 3000 {
			t.Errorf("%s: %d bytes, described in %d", name, len(svg), len(p.Text()))
		}
	}
}
