package cluster

import (
	"encoding/xml"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/viewer/palette"
	"github.com/faultline-go/faultline/pkg/sim"
)

type marked struct{ ticker }

func (*marked) Byzantine() {}

type holder struct{ sim.Node }

func TestByzantineNodesAreRecognised(t *testing.T) {
	loop := &holder{}
	loop.Node = loop
	for _, node := range []sim.Node{nil, &ticker{}, holder{&ticker{}}, holder{}, loop} {
		if IsByzantine(node) {
			t.Errorf("%T counts as Byzantine", node)
		}
	}
	for _, node := range []sim.Node{
		&marked{}, holder{&marked{}}, sim.Mutate(&ticker{}, nil), sim.Equivocate(&ticker{}, nil, nil),
		sim.Twins(&ticker{}, &ticker{}, nil, nil),
	} {
		if !IsByzantine(node) {
			t.Errorf("%T counts as honest", node)
		}
	}
}

func TestAStillShowsRolesAndThePicture(t *testing.T) {
	spec := tickers(sim.Link{})
	spec.NewNode = func(id sim.ID) sim.Node { return []sim.Node{&marked{}, &ticker{}, &ticker{}}[id] }
	spec.Config.Faults = []sim.Fault{sim.Crash(ms, 2)}
	spec.At = 25 * ms
	for _, label := range []string{"a log", strings.Repeat("long", maxPictureBytes)} {
		spec.Picture = func(*sim.World) (string, func() ([]byte, error)) {
			return "", func() ([]byte, error) {
				return []byte(`<svg width="9" height="9"><text>` + label + `</text></svg>`), nil
			}
		}
		forms, err := Serve(spec)
		if err != nil {
			t.Fatal(err)
		}
		still := forms["image/svg+xml"]
		if err := xml.Unmarshal([]byte(still), new(struct{})); err != nil {
			t.Fatal(err)
		}
		if shown := strings.Contains(still, label); shown != (len(label) < maxPictureBytes) {
			t.Errorf("a picture of %d bytes is shown: %v", len(label), shown)
		}
		for _, f := range []palette.Figure{{Byzantine: true}, {Crashed: true}} {
			if parts := f.Parts(); strings.Count(still, parts[len(parts)-1].Path) != 1 {
				t.Errorf("the still does not have exactly one %+v", f)
			}
		}
	}
}

func TestAStillDrawsGeneralsAsPeople(t *testing.T) {
	spec := tickers(sim.Link{})
	spec.Figure = "general"
	forms, err := Serve(spec)
	if err != nil {
		t.Fatal(err)
	}
	shoulders := palette.Figure{Kind: "person"}.Parts()[0].Path
	if people := strings.Count(forms["image/svg+xml"], shoulders); people != spec.Config.Nodes {
		t.Errorf("%d of %d generals are people", people, spec.Config.Nodes)
	}
}

func TestVotesAndAStatedFailureAreRecorded(t *testing.T) {
	spec := tickers(sim.Link{})
	spec.Failure = &Failure{At: 50 * ms, Text: "it broke", Stated: true}
	spec.Votes = func(w *sim.World, id sim.ID) (int, int) { return min(w.Node(id).(*ticker).got, 2), 2 }
	r, err := Record(spec)
	if err != nil {
		t.Fatal(err)
	}
	if !r.Failure.Stated || strings.Contains(r.Summary(), "it broke") {
		t.Errorf("the failure is repeated: %s", r.Summary())
	}
	var votes [][2]int
	for _, f := range r.Frames {
		for _, s := range f.States {
			if s.Process == 0 && s.Votes != nil {
				votes = append(votes, *s.Votes)
			}
		}
	}
	if len(votes) != 3 || votes[1] != [2]int{1, 2} {
		t.Errorf("the votes are %v, want 0, 1 and 2 of 2", votes)
	}
}

func TestAServerOnNeitherSideIsNamed(t *testing.T) {
	for bridged, side := range map[bool]sim.Group{true: {1, 2}, false: {1, 2, 3}} {
		trace := &sim.Trace{
			Names: []string{"S1", "S2", "S3", "S4"}, Servers: 4,
			Faults: []sim.Fault{sim.Partition(0, sim.Group{0}, side)},
			Events: []sim.Event{{Kind: sim.EventStart, Peer: sim.Outside}},
		}
		r, err := FromTrace(trace, Spec{})
		if err != nil {
			t.Fatal(err)
		}
		if slices.Contains(r.Notes, "During the partition, S4 can still reach both sides.") != bridged {
			t.Errorf("with the side %v, the notes are %q", side, r.Notes)
		}
	}
}
