package game

import (
	"fmt"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Ask tells a client in a cluster to send a command to a server. It appears in the
// Requests of saved schedules.
type Ask struct {
	Server  sim.ID
	Command any
}

func init() { sim.Messages(Ask{}) }

// askedClient is a client that starts an operation whenever it is asked to. If the
// previous operation has no answer yet, that one stays pending.
type askedClient struct {
	sim.Node     // of the current operation
	replies  int // that must agree; zero: the first answer counts
}

func (c *askedClient) Start(sim.Env) {}

func (c *askedClient) Receive(env sim.Env, from sim.ID, message any) {
	ask, asked := message.(Ask)
	if !asked {
		if c.Node != nil {
			c.Node.Receive(env, from, message)
		}
		return
	}
	var operations uint64
	env.Disk().Get("asked", &operations)
	env.Disk().Put("asked", operations+1)
	client := &sim.Client{
		Operations: operations + 1, Durable: true, To: ask.Server, Next: true, Timeout: 250 * time.Millisecond, Answer: consensus.Answered,
		Request: func(op uint64) any { return consensus.Request{Op: op, Command: ask.Command} },
	}
	if c.Node = client; c.replies > 0 {
		c.Node = &consensus.QuorumClient{Client: client, Need: c.replies}
	}
	c.Node.Start(env)
}

// exhibit returns the setup as a cluster shows it.
func (s Setup) exhibit() exhibit {
	servers, clients := s.processes()
	e := exhibit{
		name:  s.Name,
		goal:  s.clusterGoal,
		judge: func(w *sim.World) []check.Verdict { return s.Service.Now(w, Say) },
		newNode: func(id sim.ID) sim.Node {
			if int(id) < servers {
				return s.Service.New(id)
			}
			return &askedClient{replies: s.Service.Replies}
		},
		spec: cluster.Spec{
			Config: sim.Config{Nodes: servers, Clients: clients, Link: sim.Link{Latency: sim.Uniform(10*time.Millisecond, 18*time.Millisecond)}},
			Title:  s.title(), Label: clusterLabel, Caption: s.caption,
		},
	}
	if s.Protocol() == "raft" { // red and green are left for outcomes
		e.spec.Colors = map[string]string{"AppendEntriesReply": "pink", "Request": "teal", "Forward": "gold", "Reply": "grey", "Ask": "grey"}
	}
	if !s.restarts() {
		e.spec.NoRestart = noRestart
	}
	if clients > 0 {
		s.addRequests(&e.spec)
		e.picture = func(w *sim.World, nodes []sim.Node) (string, func() ([]byte, error)) {
			return logsPicture(w, nodes[:s.Service.Servers])
		}
	}
	return e
}

func (s Setup) title() string {
	title := s.protocolTitle()
	title = strings.ToUpper(title[:1]) + title[1:]
	if _, mutant, found := strings.Cut(s.Name, "/"); found {
		return fmt.Sprintf("%s with the bug “%s”", title, mutant)
	}
	return title
}

func clusterLabel(value any) string {
	switch v := value.(type) {
	case consensus.Delivered:
		return output(v)
	case Ask:
		return fmt.Sprintf("“ask n%d for %s”", v.Server, Say(v.Command))
	}
	return Say(value)
}

// addRequests scripts two writes and a read, and lets the reader ask for more.
func (s Setup) addRequests(spec *cluster.Spec) {
	ask := func(n int, server sim.ID, command any) (sim.ID, any) {
		return sim.ID(spec.Config.Nodes + n%spec.Config.Clients), Ask{server, command}
	}
	for i, command := range []any{consensus.Put{Key: "x", Value: 1}, consensus.Put{Key: "x", Value: 2}, consensus.Get{Key: "x"}} {
		client, message := ask(i, sim.ID(i%s.Service.Servers), command)
		spec.Config.Requests = append(spec.Config.Requests, sim.Request{When: sim.When{At: time.Duration(i+1) * 300 * time.Millisecond}, To: client, Message: message})
	}
	on := everyone(s.Service.Servers)
	spec.Requests = []cluster.Request{
		{Label: "Write x", On: on, Make: func(n int, server sim.ID) (sim.ID, any) {
			return ask(n, server, consensus.Put{Key: "x", Value: int64(10 + n)})
		}},
		{Label: "Read x", On: on, Make: func(n int, server sim.ID) (sim.ID, any) { return ask(n, server, consensus.Get{Key: "x"}) }},
	}
}

// logOf returns the replicated log inside a server, or nil.
func logOf(node sim.Node) consensus.Log {
	if server, ok := node.(*consensus.Server); ok {
		return server.Log
	}
	return nil
}

func (s Setup) caption(w *sim.World, id sim.ID) string {
	servers, _ := s.processes()
	for _, faulty := range s.Service.Faulty {
		if id == faulty {
			return "Byzantine"
		}
	}
	if r, ok := logOf(w.Node(id)).(*raft.Replica); ok {
		return fmt.Sprint("term ", r.Term())
	}
	if s.Service.Once == nil && int(id) >= s.Service.Servers && int(id) < servers {
		return "master"
	}
	outputs := w.Outputs()
	for i := len(outputs) - 1; i >= 0; i-- {
		if outputs[i].Node != id {
			continue
		}
		switch v := outputs[i].Value.(type) {
		case consensus.Delivered:
			return fmt.Sprint("delivered ", v.Entry.Index)
		case sim.Invoke:
			return Say(v.Input.(consensus.Request).Command) + " …"
		case sim.Return:
			if v.Output == (consensus.Done{}) {
				return "done"
			}
			return "x is " + Say(v.Output)
		}
		if s.Service.Once != nil {
			return Say(outputs[i].Value)
		}
	}
	return ""
}
