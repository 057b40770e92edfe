//go:build browser

package webtest

import (
	"bytes"
	"fmt"
	"html/template"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/viewer/web"
	"github.com/faultline-go/faultline/pkg/sim"
)

const ms = time.Millisecond

type (
	ask   struct{ Term, Round int }
	grant struct {
		Term int
		Yes  bool
	}
	tick struct{ Term int }
)

// elector is a node that now and then wants to lead, and with half of the
// votes does: enough for pictures with everything in them.
type elector struct {
	term, votes int
	liar        bool
}

func (n *elector) Start(env sim.Env) {
	env.Status("follower")
	env.SetTimer("election", time.Duration(20+env.Rand().IntN(60))*ms)
}

func (n *elector) Receive(env sim.Env, from sim.ID, m any) {
	switch m := m.(type) {
	case ask:
		if m.Term > n.term {
			n.term = m.Term
			env.Disk().Put("term", n.term)
			env.Disk().Sync()
		}
		env.Send(from, grant{m.Term, m.Term == n.term})
	case grant:
		if n.votes++; m.Yes && n.votes*2 > len(env.Peers()) && m.Term == n.term {
			env.Status("leader")
			env.Output(fmt.Sprint("leads term ", n.term))
			n.votes = -100
			sim.Broadcast(env, tick{n.term})
		}
	case tick:
		env.SetTimer("election", time.Duration(40+env.Rand().IntN(60))*ms)
	case string:
		env.Note("asked to %s", m)
	}
}

func (n *elector) Timer(env sim.Env, _ string) {
	n.term, n.votes = n.term+1, 0
	env.Status("candidate")
	sim.Broadcast(env, ask{n.term, int(env.Elapsed() / (10 * ms))})
	if n.liar {
		sim.Forge(env, 2, 0, grant{n.term, true})
	}
	env.SetTimer("election", time.Duration(40+env.Rand().IntN(60))*ms)
}

func init() { sim.Messages(ask{}, grant{}, tick{}) }

// election is a run in which most of what can go wrong does.
func election(t testing.TB, nodes, events int) *sim.Trace {
	t.Helper()
	w, err := sim.New(sim.Config{
		Nodes: nodes, Seed: 7, Record: sim.Everything, Forgeable: true, Clock: sim.DriftUpTo(200 * sim.PPM),
		Link: sim.Link{Latency: sim.Uniform(2*ms, 14*ms), Loss: 0.06, Duplicate: 0.05, Corrupt: 0.04},
		Faults: []sim.Fault{
			sim.Crash(90*ms, 1), sim.Restart(150*ms, 1), sim.Partition(120*ms, sim.Group{0, 1}, sim.Group{2, 3}), sim.Heal(190 * ms),
			sim.Pause(60*ms, 3), sim.Resume(85*ms, 3), sim.StepClock(110*ms, 2, 30*ms), sim.SlowDown(200*ms, 0, 4, ms),
		},
		Requests: []sim.Request{{When: sim.When{At: 30 * ms}, To: 0, Message: "stop"}},
	}, func(id sim.ID) sim.Node { return &elector{liar: id == 3} })
	if err != nil {
		t.Fatal(err)
	}
	for steps := 0; steps < events*2/3 && w.Step(); steps++ {
	}
	return w.Trace()
}

// page is a picture as a page.
func page(t testing.TB, p *chart.Picture) []byte {
	t.Helper()
	return pageBelow(t, p, "")
}

func pageBelow(t testing.TB, p *chart.Picture, below template.HTML) []byte {
	t.Helper()
	svg, err := p.SVG()
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	if err := web.Page(&out, web.Document{Title: p.Title(), Text: p.Text(), SVG: svg, Below: below}); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}
