package cluster

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/prints"
	"github.com/faultline-go/faultline/pkg/sim"
)

// tickersWithStory returns a Spec whose story has a line for each chosen event of its run.
// The run fails at the last of them.
func tickersWithStory(t *testing.T, c sim.Config, chosen ...func(sim.Event) bool) Spec {
	t.Helper()
	spec := Spec{Config: c, NewNode: func(sim.ID) sim.Node { return &ticker{} }, Prints: true}
	spec.Story = []StoryLine{{Text: "a remark"}}
	c.Record, c.Budget.Time = sim.Everything, time.Second
	w, err := sim.New(c, spec.NewNode)
	if err != nil {
		t.Fatal(err)
	}
	capture, err := prints.Start()
	if err != nil {
		t.Fatal(err)
	}
	w.RunUntil(nil)
	capture.Stop()
	events := w.Trace().Events
	for _, is := range chosen {
		i := slices.IndexFunc(events, is)
		spec.Story = append(spec.Story, StoryLine{Text: "an event", Step: events[i].Step, Event: i + 1})
		spec.Failure = &Failure{At: events[i].At, Event: i + 1, Process: events[i].Node}
	}
	spec.Story = append(spec.Story, StoryLine{Text: "the violation"})
	return spec
}

func delivery(from, to sim.ID, n int) func(sim.Event) bool {
	return func(e sim.Event) bool {
		return e.Kind == sim.EventDeliver && e.Peer == from && e.Node == to && e.Value == Tick{n}
	}
}

func recordStory(t *testing.T, spec Spec) *Recording {
	t.Helper()
	r, err := Record(spec)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

var steady = sim.Config{Nodes: 3, Link: sim.Link{Latency: sim.Constant(5 * ms)}}

func TestAStoryLeadsToExactEvents(t *testing.T) {
	c := steady
	c.Faults = []sim.Fault{{Kind: sim.FaultCrash, When: sim.When{At: 17 * ms}, Node: 1}}
	crash := func(e sim.Event) bool { return e.Kind == sim.EventCrash }
	spec := tickersWithStory(t, c, delivery(0, 1, 1), crash, delivery(0, 2, 3))
	spec.Story[1].Event = 0 // the step is enough for a handler
	r := recordStory(t, spec)
	if r.Story[0].Frame != nil {
		t.Error("a remark on the whole run has a frame")
	}
	for i, want := range []string{"deliver at 1, 15ms", "crash at 1, 17ms", "deliver at 2, 35ms", "deliver at 2, 35ms"} {
		f := r.Frames[*r.Story[i+1].Frame]
		if got := fmt.Sprintf("%s at %d, %v", f.Kind, f.Process, f.At); got != want {
			t.Errorf("line %d leads to %s, and not to %s", i+2, got, want)
		}
	}
	if len(r.Notes) > 0 {
		t.Errorf("a recording that ends at its failure has the notes %q", r.Notes)
	}
}

func TestTheFrameOfAFaultNamesIt(t *testing.T) {
	c := steady
	c.Decisions = []sim.Decision{
		{Message: sim.MessageName{From: 0, To: 1, N: 1}},
		{Message: sim.MessageName{From: 1, To: 2, N: 1}, Delays: []time.Duration{ms, 2 * ms}},
	}
	c.Faults = []sim.Fault{
		{Kind: sim.FaultClockStep, When: sim.When{At: 27 * ms}, Node: 1, By: ms},
		sim.Partition(27*ms, sim.Group{0}, sim.Group{1, 2}),
		{Kind: sim.FaultClockStep, When: sim.When{At: 27 * ms}, Node: 2, By: ms},
	}
	first := func(kind sim.EventKind, node sim.ID) func(sim.Event) bool {
		return func(e sim.Event) bool { return e.Kind == kind && e.Node == node }
	}
	late := func(e sim.Event) bool { return e.Kind == sim.EventSend && e.Node == 2 && e.Peer == 0 }
	r := recordStory(t, tickersWithStory(t, c, first(sim.EventDrop, 0), first(sim.EventDuplicate, 1), late,
		first(sim.EventClock, 1), first(sim.EventFault, sim.Outside), first(sim.EventClock, 2), delivery(1, 2, 4)))
	for i, want := range []string{
		`n0's timer "tick" fires. The network loses Tick from n0 to n1`,
		`n1's timer "tick" fires. The network duplicates Tick from n1 to n2`,
		`n2's timer "tick" fires. The network holds back Tick from n2 to n0`,
		"n1's clock changes",
		"A partition separates n0 from n1, n2",
		"n2's clock changes",
		"n2 receives Tick from n1",
	} {
		if got := r.Texts[r.Frames[*r.Story[i+1].Frame].Text]; got != want {
			t.Errorf("line %d leads to %q, and not to %q", i+2, got, want)
		}
	}
}

func TestTheDebuggerOpensOnTheFailureAmongEventsOfOneTime(t *testing.T) {
	for from := range sim.ID(2) {
		spec := tickersWithStory(t, steady, delivery(from, 2, 3))
		r := recordStory(t, spec)
		if want := spec.Story[1].Step; r.Frames[r.Open].Step != want || r.Open != len(r.Frames)-1 {
			t.Errorf("it opens at step %d, frame %d of %d, and not at step %d", r.Frames[r.Open].Step, r.Open, len(r.Frames), want)
		}
	}
}

func TestAStoryWidensTheRecordingWithinALimit(t *testing.T) {
	spec := tickersWithStory(t, steady, delivery(0, 1, 2), delivery(0, 1, 20))
	for limit, hasFirstLine := range map[int]bool{100: true, 20: false} {
		spec.MaxEvents = limit
		r := recordStory(t, spec)
		if (r.Story[1].Frame != nil) != hasFirstLine || r.Frames[r.Open].Step != spec.Story[2].Step || len(r.Frames) > mostWidening*limit {
			t.Errorf("a limit of %d gives %d frames, opens at %d, and has the story %+v", limit, len(r.Frames), r.Open, r.Story)
		}
	}
}

func TestAStoryHasPicturesOfItsEventsOrNoPanel(t *testing.T) {
	spec := tickersWithStory(t, steady, delivery(0, 1, 30), delivery(0, 1, 40))
	spec.Picture = func(w *sim.World) (string, func() ([]byte, error)) {
		return "", func() ([]byte, error) { return fmt.Append(nil, w.Steps()), nil }
	}
	r := recordStory(t, spec)
	for _, l := range r.Story[1:] {
		i := slices.IndexFunc(r.Pictures.Changes, func(c [2]int) bool { return c[0] == *l.Frame })
		if i < 0 || r.Pictures.Changes[i][1] < 0 || *l.Frame >= r.Pictures.To {
			t.Errorf("frame %d has no picture", *l.Frame)
		}
	}
	if n := len(r.Pictures.SVGs); n > 70 {
		t.Errorf("the recording stores %d pictures", n)
	}
	spec.Picture = func(*sim.World) (string, func() ([]byte, error)) { return "", nil }
	if r := recordStory(t, spec); r.Pictures != nil {
		t.Error("a recording without any picture has a panel for them")
	}
}

func TestAStoryCanBeReadWithoutScripts(t *testing.T) {
	spec := tickersWithStory(t, steady, delivery(0, 1, 1))
	spec.Story[1].Text, spec.Story[1].Breach = "<i>twice", true
	spec.Details = []string{"<b>7 runs"}
	forms := recordStory(t, spec).Forms()
	for mime, want := range map[string]string{
		"text/plain": "1. a remark\n2. <i>twice\n3. the violation\n- <b>7 runs",
		"text/html":  "<li><strong>&lt;i&gt;twice</strong></li><li><strong>✗ the violation</strong></li></ol><details><summary>About this run</summary><ul><li>&lt;b&gt;7 runs",
	} {
		if !strings.Contains(forms[mime], want) {
			t.Errorf("%s lacks %q: %s", mime, want, forms[mime])
		}
	}
}
