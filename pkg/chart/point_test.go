package chart

import (
	"fmt"
	"image"
	"image/color"
	"maps"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	hues "github.com/faultline-go/faultline/pkg/internal/viewer/palette"
	"github.com/faultline-go/faultline/pkg/sim"
)

// exchange is a run in which two processes send each other these values in turn,
// one every 10 ms.
func exchange(values ...any) *sim.Trace {
	s := newStory("a", "b")
	for i, v := range values {
		at, from := time.Duration(i)*10*time.Millisecond, sim.ID(i%2)
		m := s.send(at, from, 1-from, v)
		s.add(at+10*time.Millisecond, sim.Event{Kind: sim.EventDeliver, Node: m.To, Peer: from, Message: m, Copy: 1, Value: v})
	}
	return &s.Trace
}

func TestMessagesAreColouredByGroup(t *testing.T) {
	type accept struct{ Value string }
	mixed := exchange(accept{"blue"}, ping{1}, accept{"red"})
	for _, c := range []struct {
		trace *sim.Trace
		view  View
		want  string
	}{
		{exchange(ping{1}, vote{}, ping{2}), View{}, "blue orange blue"},
		{exchange(ping{1}, ping{2}), View{}, " "},
		{exchange(accept{"red"}), View{}, "red"},
		{mixed, View{}, "blue grey red"},
		{mixed, View{Group: ByKind, Colors: map[string]string{"ping": "Green"}}, "blue green blue"},
	} {
		s := newScene(c.trace, c.view)
		if got := joined(s.arrows, " ", func(a arrow) string { return a.style.Name }); got != c.want {
			t.Errorf("the arrows are %q, want %q", got, c.want)
		}
		for _, a := range s.arrows {
			if _, marked := a.marker(); a.grouped() && (!marked || a.pen().colour != a.style.Color) {
				t.Errorf("%v lacks its marker or its colour", a.value)
			}
		}
	}
}

func TestCoincidingArrowsAreSeparated(t *testing.T) {
	run := newStory("a", "b")
	first, second := run.send(0, 0, 1, ping{1}), run.send(0, 0, 1, vote{})
	run.deliver(ms, first, 1, ping{1})
	run.deliver(ms, second, 1, vote{})
	s := newScene(&run.Trace, View{})
	if d := length(s.arrows[0].along(0.5), s.arrows[1].along(0.5)); d < 2 || d > 3 {
		t.Errorf("the arrows are %v points apart", d)
	}
}

func TestLabelsNameTheirFields(t *testing.T) {
	type Reply struct{ Op, Receipt int }
	type Cue int
	type Append struct {
		Leader, Previous, Committed int
		Entries                     []string
		Term                        int
	}
	for _, c := range []struct {
		value any
		want  string
	}{
		{Reply{3, 8}, "Reply op=3 receipt=8|Reply op=3|Reply"},
		{&Reply{3, 8}, "Reply op=3 receipt=8|Reply op=3|Reply"},
		{Append{Term: 7}, "Append leader=0 previous=0 term=7 …|Append leader=0 term=7|Append term=7|Append"},
		{ping{4}, "ping 4|ping"},
		{Cue(2), "Cue 2|2"},
		{"{hello}", "{hello}"},
	} {
		fromFile := sim.Shown{Type: fmt.Sprintf("%T", c.value), Text: sim.Show(c.value)}
		if got := strings.Join(nameOf(c.value).texts(), "|"); got != c.want {
			t.Errorf("%#v is named %q, want %q", c.value, got, c.want)
		}
		if _, text := c.value.(string); !text && !slices.Equal(nameOf(fromFile).texts(), nameOf(c.value).texts()) {
			t.Errorf("from a file, %#v is named %q", c.value, nameOf(fromFile).texts())
		}
	}
}

func TestSharedScaleAndPhases(t *testing.T) {
	long := exchange(ping{1}, ping{2}, ping{3}, ping{4})
	long.Names[0] = "a long name"
	a := newScene(exchange(ping{1}), View{Scale: 40 * ms})
	view := View{Scale: 40 * ms, From: 10 * ms, Origin: 10 * ms, Phases: []Phase{{"prepare", 10 * ms, 20 * ms}}, Moments: []Moment{{30 * ms, "GST"}}}
	b := newScene(long, view)
	if a.x(10*ms) != b.x(20*ms) || b.phaseBox(view.Phases[0]).Max.X != a.x(10*ms) {
		t.Errorf("10 ms end at %v in one diagram and at %v in the other", a.x(10*ms), b.x(20*ms))
	}
	svg := mustSVG(t, SpaceTime(long, view))
	for _, want := range []string{">prepare</text>", ">GST</text>", "from 0s to 30ms", "At 20ms: GST"} {
		if !strings.Contains(svg, want) {
			t.Errorf("the diagram lacks %q", want)
		}
	}
	for want, v := range map[string]View{
		"use one of blue": {Colors: map[string]string{"ping": "bleu"}},
		"overlap":         {Phases: []Phase{{"a", 0, 9}, {"b", 8, 10}}},
		"larger Scale":    {To: time.Second, Scale: ms},
	} {
		if err := SpaceTime(long, v).Err(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got the error %v, want one with %q", err, want)
		}
	}
}

func TestHiddenSeriesAreWider(t *testing.T) {
	x, up, down := []float64{1, 2, 3}, []float64{1, 2, 3}, []float64{3, 2, 1}
	p := Lines(Spec{}, Series{X: x, Y: up}, Series{X: x, Y: down}, Series{X: x, Y: up}, Series{X: x, Y: []float64{1, 2.001, 3}})
	if got := p.frame.panes[0].hidden; !slices.Equal(got, []int{2, 0, 1, 0}) {
		t.Errorf("the depths are %v", got)
	}
	if svg := mustSVG(t, p); !strings.Contains(svg, `stroke-width="9.5"`) || !strings.Contains(svg, `data-colors=",#0072b2,#d55e00`) {
		t.Error("the lowest line is not wider, or the tips have no colours")
	}
	if strings.Contains(p.Text(), "against") {
		t.Errorf("a chart without axis names is described as %q", p.Text())
	}
	if got := CDF(Spec{}, Sample{Values: up}, Sample{Values: up}).frame.panes[0].hidden; got[0] != 1 {
		t.Errorf("equal distributions have the depths %v", got)
	}
}

func TestLineWidthAppliesToAllLines(t *testing.T) {
	same := Series{X: []float64{1, 2, 3}, Y: []float64{1, 2, 3}}
	svg := mustSVG(t, Panels(Spec{}, Lines(Spec{LineWidth: 4}, same, same)))
	if n := strings.Count(svg, `stroke-width="3"`); n != 2 || !strings.Contains(svg, `stroke-dasharray="12`) {
		t.Errorf("%d of 2 lines are 3 points wide, or the dashes have not grown with them", n)
	}
	for _, width := range []int{-1, 9} {
		if err := Lines(Spec{LineWidth: width}, same).Err(); err == nil || !strings.Contains(err.Error(), "1 to 8") {
			t.Errorf("a LineWidth of %d gives the error %v", width, err)
		}
	}
}

func latencies() *Picture {
	spec := Spec{Title: "Time to commit", X: Axis{Label: "latency", Unit: "ms", Log: true, Marks: []Mark{{100, "timeout"}}}}
	return Distributions(spec, Sample{Name: "paxos", Values: normal(200, 20, 2, 1)}, Sample{Name: "raft", Values: normal(200, 20, 2, 1)},
		Sample{Name: "pbft", Values: []float64{30, 30, 30}}, Sample{Name: "tendermint", Values: []float64{30, 40, 150}, Unfinished: 2},
		Sample{Name: "hotstuff", Unfinished: 20}, Sample{Name: "nakamoto", Values: normal(200, 1800, 300, 2)})
}

func TestDistributions(t *testing.T) {
	p := latencies()
	for _, want := range []string{"pbft: 3 values, median 30 ms", "tendermint: 3 values, median 150 ms, 10th percentile 30 ms, 90th percentile not finished", "hotstuff: 0 values, median not finished"} {
		if !strings.Contains(p.Text(), want) {
			t.Errorf("%q lacks %q", p.Text(), want)
		}
	}
	for _, bad := range []*Picture{Distributions(Spec{}), Distributions(Spec{}, Sample{}), Distributions(Spec{}, Sample{Values: []float64{math.Inf(-1)}})} {
		if bad.Err() == nil {
			t.Error("bad data is drawn")
		}
	}
}

func TestBlockLabelsSurviveFolding(t *testing.T) {
	blocks := []Block{{ID: "0"}}
	for i := 1; i < 500; i++ {
		blocks = append(blocks, Block{ID: fmt.Sprint(i), Parent: fmt.Sprint(i - 1)})
	}
	blocks[250].Label = "Ann pays"
	if !strings.Contains(mustSVG(t, ForkTree(Spec{}, Forks{Blocks: blocks})), ">Ann pays</text>") {
		t.Error("the labelled block is not shown")
	}
}

// contrasts is a surface that checks each text against the last opaque
// rectangle or disc that was filled under its middle.
type contrasts struct {
	boxes   []draw.Rectangle
	grounds []color.RGBA
	faint   map[string]float64
}

func (s *contrasts) Fill(path draw.Path, colour color.Color) {
	ground, opaque := colour.(color.RGBA)
	if opaque && len(path) == 3 && path[1].Kind == draw.Arc {
		s.boxes, s.grounds = append(s.boxes, around(path[1].To, path[1].Radius, path[1].Radius)), append(s.grounds, ground)
	}
	for ; opaque && len(path) >= 5 && path[4].Kind == draw.Close; path = path[5:] {
		s.boxes, s.grounds = append(s.boxes, draw.Rectangle{Min: path[0].To, Max: path[2].To}), append(s.grounds, ground)
	}
}

func (s *contrasts) Text(at draw.Point, up draw.Length, st draw.TextStyle, line string) {
	middle := at.Add(draw.Point{X: st.Width(line) * draw.Length(0.5+st.XAlign), Y: up + st.Size/3})
	ground := white
	for i, box := range s.boxes {
		if overlap(box, around(middle, 0.1, 0.1)) {
			ground = s.grounds[i]
		}
	}
	if c := hues.Contrast(color.RGBAModel.Convert(st.Color).(color.RGBA), ground); c < hues.MinContrast {
		s.faint[line] = c
	}
}

func (*contrasts) Stroke(draw.Path, draw.LineStyle)  {}
func (*contrasts) Image(draw.Rectangle, image.Image) {}
func (*contrasts) Tip(draw.Tip)                      {}

func TestTextContrastInBothThemes(t *testing.T) {
	all := examples()
	maps.Copy(all, gallery())
	for name, p := range all {
		s := &contrasts{faint: map[string]float64{}}
		if p.paintOn(s); len(s.faint) > 0 {
			t.Errorf("%s has faint texts: %v", name, s.faint)
		}
	}
}

func BenchmarkCrowdedDiagram(b *testing.B) {
	trace := crowd(5, 200)
	for b.Loop() {
		if _, err := SpaceTime(trace, View{}).SVG(); err != nil {
			b.Fatal(err)
		}
	}
}
