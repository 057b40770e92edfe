package export

import (
	"bytes"
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// logged is an event as ShiViz reads it.
type logged struct {
	text, host string
	clock      map[string]uint64
}

// readShiViz reads a log as ShiViz does: the first line is the expression, the
// second the delimiter, and whatever the expression does not match is skipped.
func readShiViz(t *rapid.T, log string) (events []logged, skipped string) {
	lines := strings.SplitN(log, "\n", 3)
	if len(lines) < 3 || lines[0] != ShiVizParser || lines[1] != "" {
		t.Fatalf("the log begins with %q", lines)
	}
	parser := regexp.MustCompile("(?m)" + lines[0])
	names, end := parser.SubexpNames(), 0
	for _, m := range parser.FindAllStringSubmatchIndex(lines[2], -1) {
		e := logged{}
		skipped += lines[2][end:m[0]]
		end = m[1]
		for i, name := range names {
			value := lines[2][m[2*i]:m[2*i+1]]
			switch name {
			case "event":
				e.text = value
			case "host":
				e.host = value
			case "clock":
				if err := json.Unmarshal([]byte(value), &e.clock); err != nil {
					t.Fatalf("%s: %v", value, err)
				}
			}
		}
		events = append(events, e)
	}
	return events, skipped + lines[2][end:]
}

// happened says by ShiViz's clocks whether a happened before b.
func happened(a, b logged) bool { return a.clock[a.host] <= b.clock[a.host] && !equal(a, b) }

func equal(a, b logged) bool { return a.host == b.host && a.clock[a.host] == b.clock[b.host] }

// What ShiViz reads are the selected events, each with its host; a host's
// clock counts its events from one on; and one event happened before another
// exactly if it did so in the run.
func TestShiVizReadsWhatHappened(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		trace := run(t, rapid.Uint64Range(0, 50).Draw(t, "seed"), sim.Recording(rapid.SampledFrom([]int{1, 30, 100000}).Draw(t, "record")))
		s := anySelection(t)
		events, skipped := readShiViz(t, string(written(t, func(w *bytes.Buffer) error { return ShiViz(w, trace, s) })))
		if strings.TrimSpace(skipped) != "" {
			t.Fatalf("ShiViz skips %q", skipped)
		}
		var stamps []sim.Stamp
		var kept []sim.Event
		all, err := trace.Stamps()
		if err != nil {
			t.Fatal(err)
		}
		keep := chosen(trace, s)
		for i, stamp := range all {
			if keep[i] && !trace.Events[i].OfNetwork() {
				stamps, kept = append(stamps, stamp), append(kept, trace.Events[i])
			}
		}
		if len(events) != len(kept) {
			t.Fatalf("%d events, want %d", len(events), len(kept))
		}
		wantHosts(t, trace, events, kept)
		for i, a := range events {
			for j, b := range events {
				if got, want := happened(a, b), stamps[i].Before(stamps[j]); got != want {
					t.Fatalf("%v happened before %v: %v, want %v", a, b, got, want)
				}
			}
		}
	})
}

func wantHosts(t *rapid.T, trace *sim.Trace, events []logged, kept []sim.Event) {
	last, ids := map[string]map[string]uint64{}, map[string]sim.ID{}
	for i, e := range events {
		if id, is := ids[e.host]; is && id != kept[i].Node {
			t.Fatalf("%s is %d and %d", e.host, id, kept[i].Node)
		}
		ids[e.host] = kept[i].Node
		if got, want := e.clock[e.host], last[e.host][e.host]+1; got != want {
			t.Fatalf("event %d of %s has %d in its own clock", want, e.host, got)
		}
		for other, n := range last[e.host] {
			if e.clock[other] < n {
				t.Fatalf("%s forgets %d events of %s: %v", e.host, n, other, e)
			}
		}
		last[e.host] = e.clock
		if !strings.Contains(e.text, kept[i].Kind.String()) && kept[i].Kind != sim.EventDeliver {
			t.Fatalf("%q is no %v", e.text, kept[i].Kind)
		}
	}
}

func TestShiVizSaysWhatBecameOfAMessage(t *testing.T) {
	log := string(written(t, func(w *bytes.Buffer) error { return ShiViz(w, run(t, 1, sim.Everything), sim.Selection{}) }))
	for _, want := range []string{
		"0.003000 send ->0#1 to ada: ping{N:8}\noutside#4 {\"outside#4\": 1}\n",
		"0.000000 start\nbob_b {\"bob_b\": 1}\n",
		"0.000000 start\nbob_b#2 {\"bob_b#2\": 1}\n",
		"(lost)\n", "(cut)\n", "(crashed)\n", "(duplicated", "copy 2 ", "(unsent)\n", "step clock",
	} {
		if !strings.Contains(log, want) {
			t.Errorf("%q is missing in\n%s", want, log)
		}
	}
}

func TestShiVizRefusesASelection(t *testing.T) {
	page, _ := run(t, 1, sim.Everything).Select(sim.Selection{Limit: 3})
	if err := ShiViz(&bytes.Buffer{}, page, sim.Selection{}); err == nil || !strings.Contains(err.Error(), "before you select") {
		t.Errorf("error %v", err)
	}
}
