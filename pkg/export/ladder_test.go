package export

import (
	"io"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// TestLadder draws a run of three processes by hand: a message that arrives,
// one that is lost, a request, a crash.
func TestLadder(t *testing.T) {
	ms := time.Millisecond
	name := sim.MessageName{From: 0, To: 2, N: 1}
	trace := &sim.Trace{Names: []string{"ann", "bob", "eve"}, Events: []sim.Event{
		{Step: 1, At: 0, Kind: sim.EventStart, Node: 0, Peer: -1},
		{Step: 2, At: 1 * ms, Kind: sim.EventDeliver, Node: 0, Peer: sim.Outside, Value: 7},
		{Step: 2, At: 1 * ms, Kind: sim.EventSend, Node: 0, Peer: 2, Message: name, Value: "hello"},
		{Step: 3, At: 3 * ms, Kind: sim.EventDeliver, Node: 2, Peer: 0, Message: name, Value: "hello"},
		{Step: 4, At: 4 * ms, Kind: sim.EventDrop, Node: 2, Peer: 0, Text: sim.DropLost, Value: "back"},
		{Step: 5, At: 5 * ms, Kind: sim.EventCrash, Node: 0, Peer: -1},
		{Step: 6, At: 6 * ms, Kind: sim.EventOutput, Node: 2, Peer: -1, Value: "done"},
		{Step: 7, At: 7 * ms, Kind: sim.EventOutput, Node: 2, Peer: -1, Value: sim.Shown{Type: "x.Vote", Text: "Vote{Term:3}"}},
	}}
	want := `                       ann                           eve
          0s            ▲ starts                      │
         1ms            ◀ 7                           │
         3ms            ●─hello──────────────────────▶│
         4ms            │      ✗─lost: back───────────●
         5ms            ✗ crashes                     │
         6ms            ·                             ◆ done
         7ms            ·                             ◆ Vote{Term:3}
Signs: ◆ output
`
	if got := ladderOf(t, trace, 10); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	if got := ladderOf(t, trace, 2); !strings.Contains(got, "earlier events are left out") || strings.Count(got, "\n") != 5 {
		t.Errorf("two rows:\n%s", got)
	}
}

func TestLadderDatesMessagesAndShowsThoseInFlight(t *testing.T) {
	ms := time.Millisecond
	first, second := sim.MessageName{From: 0, To: 1, N: 1}, sim.MessageName{From: 0, To: 1, N: 2}
	trace := &sim.Trace{Names: []string{"ann", "bob"}, Events: []sim.Event{
		{Step: 1, At: 1 * ms, Kind: sim.EventSend, Node: 0, Peer: 1, Message: first, Value: "yes"},
		{Step: 1, At: 1 * ms, Kind: sim.EventCrash, Node: 0, Peer: -1},
		{Step: 2, At: 2 * ms, Kind: sim.EventDeliver, Node: 1, Peer: 0, Message: first, Value: "yes"},
		{Step: 3, At: 3 * ms, Kind: sim.EventStart, Node: 0, Peer: -1},
		{Step: 3, At: 3 * ms, Kind: sim.EventSend, Node: 0, Peer: 1, Message: second, Value: "no"},
	}}
	want := `                       ann                           bob
         1ms            ✗ crashes                     │
         2ms            ●─yes────────────────────────▶│ (sent before crash)
         3ms            ▲ starts                      │
         3ms            ●─no───────────────────…      │ (in flight)
`
	if got := ladderOf(t, trace, 10); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	trace.Events, trace.Dropped = trace.Events[1:], 1
	if got := ladderOf(t, trace, 10); !strings.Contains(got, "(sent earlier)") {
		t.Errorf("without its send, the first message is not dated:\n%s", got)
	}
}

func TestLadderNamesTheProcessesInAValue(t *testing.T) {
	type Suspect struct{ Who sim.ID }
	type Report struct {
		After time.Duration
		Of    any
	}
	for want, value := range map[string]any{
		"Suspect{S2}":            Suspect{1},
		"Suspect{-1}":            Suspect{-1},
		"Suspect{2}":             Suspect{2},
		"Report{1s Suspect{S1}}": Report{time.Second, Suspect{0}},
		"Report{0s Group{S1}}":   Report{Of: sim.Group{0}},
		"Report{0s <nil>}":       Report{},
		"[S2 S1]":                []sim.ID{1, 0},
		"map[S1:1 S2:0]":         map[sim.ID]int{1: 0, 0: 1},
	} {
		trace := &sim.Trace{Names: []string{"S1", "S2"}, Events: []sim.Event{{Kind: sim.EventOutput, Peer: -1, Value: value}}}
		if got := ladderOf(t, trace, 1); !strings.Contains(got, "◆ "+want+"\n") {
			t.Errorf("the diagram lacks %s:\n%s", want, got)
		}
	}
}

func TestLadderExplainsTheSignsThatItDraws(t *testing.T) {
	trace := &sim.Trace{Names: []string{"ann"}}
	for i, kind := range []sim.EventKind{sim.EventClock, sim.EventTimer, sim.EventWrite, sim.EventNote, sim.EventOutput} {
		trace.Events = append(trace.Events, sim.Event{Step: uint64(i + 1), Kind: kind, Peer: -1, Text: "x"})
	}
	for rows, want := range map[int]string{
		5: "\nSigns: ○ timer, ◆ output, » note, ▪ write to disk, ◷ change of clock\n",
		3: "\nSigns: ◆ output, » note, ▪ write to disk\n",
	} {
		if got := ladderOf(t, trace, rows); !strings.HasSuffix(got, want) {
			t.Errorf("%d rows end without%s%s", rows, want, got)
		}
	}
	var narrow strings.Builder
	if err := Ladder(&narrow, trace, 5, 24); err != nil || !strings.HasSuffix(narrow.String(), "\nSigns: ▪ write to disk\nSigns: ◷ change of clock\n") {
		t.Errorf("the narrowest diagram (%v):\n%s", err, &narrow)
	}
}

// TestNothingToWrite expects an error that names the cure.
func TestNothingToWrite(t *testing.T) {
	for _, trace := range []*sim.Trace{nil, {}} {
		for _, err := range []error{Ladder(io.Discard, trace, 10, 80), ShiViz(io.Discard, trace, sim.Selection{}), Perfetto(io.Discard, trace, sim.Selection{})} {
			if err == nil || !strings.Contains(err.Error(), "set Record") {
				t.Error(err)
			}
		}
	}
	if err := Ladder(io.Discard, &sim.Trace{Events: make([]sim.Event, 1)}, 10, -1); err == nil {
		t.Error("a diagram without room")
	}
}

func ladderOf(t *testing.T, trace *sim.Trace, rows int) string {
	t.Helper()
	var b strings.Builder
	if err := Ladder(&b, trace, rows, 76); err != nil {
		t.Fatal(err)
	}
	return b.String()
}
