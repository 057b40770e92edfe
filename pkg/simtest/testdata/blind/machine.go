package blind

import (
	"fmt"
	"maps"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	N  = 3
	ms = time.Millisecond
)

// Cmd is a client's command. The zero value is a no-op.
type Cmd struct {
	Client    sim.ID
	Op        uint64
	Kind, Key string
	N         int64
}

func (c Cmd) String() string {
	if c.Kind == "" {
		return "no-op"
	}
	return fmt.Sprintf("%s(%s,%d)#%d.%d", c.Kind, c.Key, c.N, c.Client, c.Op)
}

type Forward struct{ Cmd Cmd }

func command(client sim.ID, r consensus.Request) Cmd {
	switch c := r.Command.(type) {
	case consensus.Put:
		return Cmd{client, r.Op, "put", c.Key, c.Value}
	case consensus.Add:
		return Cmd{client, r.Op, "add", c.Key, c.Amount}
	}
	return Cmd{client, r.Op, "get", r.Command.(consensus.Get).Key, 0}
}

type Session struct {
	Op     uint64
	Result int64
}

// Machine is the replicated store.
type Machine struct {
	Values   map[string]int64
	Sessions map[sim.ID]Session
}

func (m Machine) clone() Machine {
	c := Machine{map[string]int64{}, map[sim.ID]Session{}}
	maps.Copy(c.Values, m.Values)
	maps.Copy(c.Sessions, m.Sessions)
	return c
}

func (m Machine) equal(o Machine) bool {
	return maps.Equal(m.Values, o.Values) && maps.Equal(m.Sessions, o.Sessions)
}

func (m Machine) apply(env sim.Env, c Cmd, answer bool) {
	if c.Kind == "" {
		return
	}
	if c.Op > m.Sessions[c.Client].Op {
		switch c.Kind {
		case "put":
			m.Values[c.Key] = c.N
		case "add":
			m.Values[c.Key] += c.N
		}
		m.Sessions[c.Client] = Session{c.Op, m.Values[c.Key]}
	}
	if s := m.Sessions[c.Client]; answer && s.Op == c.Op {
		env.Send(c.Client, consensus.Reply{Op: s.Op, Answer: consensus.Value{Value: s.Result}})
	}
}

func patience(env sim.Env) {
	env.SetTimer("election", 300*ms+time.Duration(env.Rand().IntN(300))*ms)
}

func broadcast(env sim.Env, m any) {
	for _, p := range env.Peers() {
		env.Send(p, m)
	}
}
