package synod

import (
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	ms              = time.Millisecond
	ann, ben sim.ID = Acceptors, Acceptors + 1 // the proposers
)

// In these runs, a crash loses at least the last write that has not been synced, unless it sets Kept.
var repertoire = play.Repertoire{
	Config: sim.Config{
		Nodes: Acceptors + 2, Names: []string{"A1", "A2", "A3", "A4", "A5", "Ann", "Ben"},
		Link:   sim.Link{Latency: sim.Constant(ms)},
		Disk:   sim.DiskLaw{Torn: 1},
		Budget: sim.Budget{Events: 50_000},
	},
	Runs:  12,
	Rules: rules,
	Scenarios: []play.Scenario{
		{Name: "promise", Points: 10, Play: promise, Expect: "An acceptor promises a number that is higher than all its earlier promises, and refuses a lower one."},
		{Name: "accept", Points: 15, Play: accept, Expect: "An acceptor accepts the number that it has promised, and none below a number that it has promised or accepted. Each later Promise reports the proposal that it accepted most recently."},
		{Name: "memory", Points: 15, Play: memory, Expect: "An acceptor that crashes and restarts remembers everything that it has told a proposer."},
		{Name: "majority", Points: 15, Play: majority, Expect: "A proposer sends Accept when three acceptors have promised its current number, and outputs Chosen when three have accepted it; it does neither any sooner, and nothing afterwards."},
		{Name: "highest", Points: 15, Play: highest, Expect: "A proposer proposes the value with the highest Before among its promises, and its own value only if no promise reports one. After a Refuse, its next number exceeds the reported promise."},
		{Name: "numbers", Points: 10, Play: numbers, Expect: "A proposer's numbers increase, even after a crash, and exceed any number reported in a Refuse; no two proposers share a number."},
		{Name: "patience", Points: 10, Play: patience, Expect: "A proposer that gets no answers keeps retrying, each time after 100 to 1000 ms, and two proposers that start together do not keep retrying at the same moments."},
		{Name: "together", Points: 10, Play: together, Expect: "Two proposers that run one after the other learn the same value from five acceptors, even if the only acceptor that hears from both crashes in between. After that, they stop sending."},
	},
}

var rules = []play.Rule{
	promising.from("promise", watchAcceptors),
	accepting.from("accept", watchAcceptors),
	remembering.from("memory", watchAcceptors),
	trying.from("majority", watchProposers),
	counting.from("majority", watchProposers),
	learning.from("highest", watchProposers),
	numbering.from("numbers", watchProposers),
	{From: "together", Says: "Ann and Ben learn the same value.", Watch: split},
}

// demand is what a step asks of an acceptor or of a proposer.
type demand string

const (
	promising   demand = "An acceptor promises a number that is higher than all its earlier promises, and refuses a lower one."
	accepting   demand = "An acceptor accepts a value unless it has promised or accepted a higher number. From then on it refuses lower numbers, and each Promise reports the latest value that it has accepted."
	remembering demand = "Whatever an acceptor has told a proposer still holds after a restart."
	trying      demand = "A proposer begins a new attempt, with a higher number, after a wait of 100 to 1000 ms. Once it has output Chosen, it does nothing."
	counting    demand = "A proposer sends Accept, with one value, once three different acceptors have promised its current number. It outputs Chosen once three have accepted that number."
	learning    demand = "A proposer proposes the reported value with the highest Before. After a Refuse of its current attempt, its next number exceeds the reported promise."
	numbering   demand = "Ann and Ben never share a number, and their numbers keep rising across crashes. Late replies never cause a second value under a number."
)

func (d demand) from(check string, watch func(*play.Stage, demand) *play.Problem) play.Rule {
	return play.Rule{From: check, Says: string(d), Watch: func(s *play.Stage) *play.Problem { return watch(s, d) }}
}

// colours returns three different values in random order.
func colours(s *play.Stage) (a, b, c string) {
	all, p := []string{"red", "green", "blue"}, s.Rand.Perm(3)
	return all[p[0]], all[p[1]], all[p[2]]
}

// shuffled returns the acceptors in random order.
func shuffled(s *play.Stage) (acceptors []sim.ID) {
	for _, i := range s.Rand.Perm(Acceptors) {
		acceptors = append(acceptors, sim.ID(i))
	}
	return acceptors
}

func anyProposer(s *play.Stage) sim.ID { return ann + sim.ID(s.Rand.IntN(2)) }

func rivalOf(proposer sim.ID) sim.ID { return ann + ben - proposer }
