package experiment

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

var ackChain = &Experiment{
	Name:  "ack-chain",
	About: "Two generals take turns sending messages, each of which acknowledges the previous one; a general attacks if all the messages he expects have arrived (Gray 1978).",
	Runs:  10_000,
	Params: []Param{
		{Name: "loss", Default: 0.3, Max: 1, About: "The probability that a messenger is caught."},
		{Name: "messages", Kind: Integer, Default: 3, Min: 1, Max: 60, About: "How many messages the plan has, counting both directions."},
		{Name: "copies", Kind: Integer, Default: 1, Min: 1, Max: 60, About: "How many messengers carry each message, each by a different route."},
		{Name: "pattern", Kind: Integer, Default: -1, Min: -1, Max: 1 << 40,
			About: "Which messengers are caught, as a binary number: the lowest bit is the first messenger, and all copies of a message come before the next message. -1: they are caught at random."},
	},
	Metrics: append(attackMetrics[:3:3], Metric{Name: "sent", Unit: "messengers", About: "How many messengers are sent, including copies and those who are caught."}),
	Perform: performAckChain,
}

type (
	messenger struct{ Number int }
	verdict   struct{ Attack bool }
)

const march = time.Second // how long a messenger walks

// general sends the next message when one arrives, and decides at dawn.
type general struct {
	messages, copies, expected int

	came, last, sent int // messages that came, the last one's number, messengers sent
}

func (g *general) Start(env sim.Env) {
	if env.ID() == 0 {
		g.send(env, 1)
	}
	env.SetTimer("dawn", march*time.Duration(g.messages+1))
}

func (g *general) send(env sim.Env, number int) {
	for range g.copies {
		env.Send(1-env.ID(), messenger{number})
		g.sent++
	}
}

func (g *general) Receive(env sim.Env, _ sim.ID, message any) {
	n := message.(messenger).Number
	if n == g.last {
		return // another copy
	}
	g.last = n
	g.came++
	if n < g.messages {
		g.send(env, n+1)
	}
}

func (g *general) Timer(env sim.Env, _ string) {
	attack := g.came == g.expected
	if attack {
		env.Status("attacks")
	} else {
		env.Status("stays")
	}
	env.Output(verdict{attack})
}

func performAckChain(t *Trial) error {
	r, copies := t.Int("messages"), t.Int("copies")
	config := sim.Config{
		Nodes: 2,
		Names: []string{"A", "B"},
		Link:  sim.Link{Latency: sim.Constant(march), Loss: t.Number("loss")},
	}
	if pattern := int64(t.Number("pattern")); pattern >= 0 {
		config.Link.Loss = 0
		config.Decisions = lostByPattern(pattern, 0, copies)
	}
	var generals [2]*general
	w := Must(t.World(config, func(id sim.ID) sim.Node {
		// A general expects the messages that the other one sends: B those
		// with odd numbers, A those with even ones.
		generals[id] = &general{messages: r, copies: copies, expected: (r + int(id)) / 2}
		return generals[id]
	}))
	must(w.Run(march * time.Duration(r+2)).Err)
	if len(w.Outputs()) != 2 {
		return fmt.Errorf("%d of 2 generals decided", len(w.Outputs()))
	}
	measureAttack(t, w, func(decision any) bool { return decision.(verdict).Attack })
	t.Measure("sent", float64(generals[0].sent+generals[1].sent))
	return nil
}

// attackMetrics are the possible outcomes of the two generals' attack.
var attackMetrics = []Metric{
	{Name: "both", Chance: true, About: "Whether both generals attack."},
	{Name: "disagree", Chance: true, About: "Whether exactly one general attacks, and is beaten."},
	{Name: "neither", Chance: true, About: "Whether neither general attacks."},
}

// measureAttack measures attackMetrics, each output being a general's decision.
func measureAttack(t *Trial, w *sim.World, attacks func(decision any) bool) {
	attacking := 0
	for _, out := range w.Outputs() {
		if attacks(out.Value) {
			attacking++
		}
	}
	for i, m := range attackMetrics {
		t.MeasureIf(m.Name, attacking == 2-i)
	}
}

// lostByPattern makes the network lose those messages between processes 0 and 1
// whose bits are set in the pattern. Starting from the lowest, the bits stand
// for all copies of the first message (sent by process first), then all copies
// of the answer, and so on.
func lostByPattern(pattern int64, first sim.ID, copies int) []sim.Decision {
	var lost []sim.Decision
	for i := 0; pattern>>i > 0; i++ {
		if pattern>>i&1 == 1 {
			message := i / copies
			from := first ^ sim.ID(message&1)
			lost = append(lost, sim.Decision{Message: sim.MessageName{From: from, To: 1 - from, N: uint64(message/2*copies + i%copies + 1)}})
		}
	}
	return lost
}
