package council

import (
	"fmt"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/pbft"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestScene: what all replicas have carried out, and that a liar is convicted
// and not listed.
func TestScene(t *testing.T) {
	for _, s := range []Scene{
		{Asks: []Ask{{What: "red"}}},
		{Asks: []Ask{{What: "red"}}, Liars: map[sim.ID]pbft.Attack{0: pbft.Equivocates}},
		{Asks: []Ask{{What: "red"}}, Faults: []sim.Fault{sim.Crash(0, 0)}},
	} {
		w := s.Run(300 * time.Millisecond)
		if lists := s.Lists(w); len(lists) != 4-len(s.Liars) || lists[1] != fmt.Sprintf("R%d: red", 1+len(s.Liars)) {
			t.Errorf("%+v: %q", s, lists)
		}
		if got := s.Evidence(w); len(got) != len(s.Liars) {
			t.Errorf("%+v: %v", s, got)
		}
	}
}

// TestWitness: without the second round, R3 executes red first and the others blue.
func TestWitness(t *testing.T) {
	for mutant, want := range map[pbft.Mutant]string{
		pbft.SkipsCommit: "[R1: blue, red R2: blue, red R3: red]",
		0:                "[R1: blue, red R2: blue, red R3: nothing]",
	} {
		s := witness()
		s.Config.Mutant = mutant
		if got := fmt.Sprint(s.Lists(s.Run(200 * time.Millisecond))); got != want {
			t.Errorf("%v: %s, want %s", mutant, got, want)
		}
	}
}

// TestHandover: what only the crashed primary has executed comes first after it.
func TestHandover(t *testing.T) {
	s := handover()
	want := "[R0: red R1: red, blue R2: red, blue R3: red, blue]"
	if got := fmt.Sprint(s.Lists(s.Run(200 * time.Millisecond))); got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

// TestSixReplicas: two liars deceive two others, and both are convicted.
func TestSixReplicas(t *testing.T) {
	s := Scene{Replicas: 6, Config: pbft.Config{Faults: 2, Quorum: 4}, Asks: []Ask{{What: "red"}, {What: "blue"}},
		Liars: map[sim.ID]pbft.Attack{0: pbft.Equivocates, 1: pbft.Equivocates}}
	w := s.Run(90 * time.Millisecond)
	if lists := s.Lists(w); fmt.Sprint(lists) != "[R2: red, blue R3: red, blue R4: blue R5: blue]" || len(s.Evidence(w)) != 2 {
		t.Errorf("%v, %v", lists, s.Evidence(w))
	}
}

const ms = time.Millisecond

// witness is a scene in which R3 alone sees a quorum prepare red, and is then cut
// off. R0, the primary, is a liar and conceals red when R1 takes over, to which
// clients have meanwhile sent blue.
func witness() Scene {
	return Scene{
		Asks:  []Ask{{What: "red"}, {At: 30 * ms, What: "blue"}},
		Liars: map[sim.ID]pbft.Attack{0: pbft.Conceals},
		Faults: []sim.Fault{
			sim.Partition(15*ms, sim.Group{1}, sim.Group{2}), sim.OneWay(15*ms, sim.Group{3}, sim.Group{1, 2}),
			sim.Heal(25 * ms), sim.Partition(25*ms, sim.Group{3}, sim.Group{0, 1, 2}),
		},
	}
}

// handover is a scene in which R0, the primary, is the only one to execute red,
// and crashes. Then clients ask for blue.
func handover() Scene {
	return Scene{
		Asks: []Ask{{What: "red"}, {At: 36 * ms, What: "blue"}},
		Faults: []sim.Fault{
			sim.Partition(25*ms, sim.Group{1}, sim.Group{2, 3}), sim.Partition(25*ms, sim.Group{2}, sim.Group{3}),
			sim.Crash(35*ms, 0), sim.Heal(35 * ms),
		},
	}
}
