package field

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

type (
	Rumour struct {
		About       sim.ID
		Incarnation int
		Dead        bool
	}
	Ping struct{ Rumours []Rumour }
	Pong struct{ Rumours []Rumour }
)

// Member tracks which nodes are alive by gossip, and passes each rumour on a few times.
// It is correct if Bug is empty.
type Member struct {
	Bug        string
	View       []Rumour
	left, miss []int // for each node, how often its rumour is still to be sent, and the pings it has missed
	turn       int
}

func (m *Member) Start(env sim.Env) {
	n := len(env.Peers()) + 1
	m.left, m.miss = make([]int, n), make([]int, n)
	for id := range sim.ID(n) {
		m.View = append(m.View, Rumour{About: id})
	}
	env.SetTimer("probe", 100*time.Millisecond)
}

func (m *Member) news(env sim.Env) []Rumour {
	news := []Rumour{m.View[env.ID()]}
	for id, r := range m.View {
		if m.left[id] > 0 {
			m.left[id]--
			news = append(news, r)
		}
	}
	return news
}

func (m *Member) Timer(env sim.Env, _ string) {
	p := env.Peers()[m.turn%len(env.Peers())]
	m.turn++
	if m.miss[p]++; m.miss[p] > 2 && !m.View[p].Dead {
		m.View[p].Dead, m.left[p] = true, 6
		env.Note("declares node %d dead at incarnation %d", p, m.View[p].Incarnation)
	}
	env.Send(p, Ping{m.news(env)})
	env.SetTimer("probe", 100*time.Millisecond)
}

func (m *Member) learn(env sim.Env, rumours []Rumour) {
	for _, r := range rumours {
		known := &m.View[r.About]
		newer := r.Incarnation > known.Incarnation || r.Incarnation == known.Incarnation && r.Dead && !known.Dead
		switch {
		case newer && r.About == env.ID():
			known.Incarnation = r.Incarnation + 1
			env.Note("refutes a rumour with incarnation %d", known.Incarnation)
		case newer:
			*known, m.left[r.About], m.miss[r.About] = r, 6, 0
		case known.Dead && !r.Dead && m.Bug != "stale-alive-ignored":
			m.left[r.About] = 6 // so that the node learns that it is taken for dead
		}
	}
}

func (m *Member) Receive(env sim.Env, from sim.ID, message any) {
	m.miss[from] = 0
	switch msg := message.(type) {
	case Ping:
		m.learn(env, msg.Rumours)
		env.Send(from, Pong{m.news(env)})
	case Pong:
		m.learn(env, msg.Rumours)
	}
}

func gossipSpec(bug string) simtest.Spec {
	return simtest.Spec{Nodes: 4, New: func(sim.ID) sim.Node { return &Member{Bug: bug} }, Faults: faults,
		Eventually: func(s simtest.State) error {
			for id := range sim.ID(4) {
				if !s.Up(id) {
					return fmt.Errorf("node %d is down", id)
				}
				for _, r := range s.Node(id).(*Member).View {
					if r.Dead {
						return fmt.Errorf("node %d takes node %d for dead", id, r.About)
					}
				}
			}
			return nil
		}}
}
