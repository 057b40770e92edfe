// Command store tests a key-value server with clients and crashes. A server that answers
// before it has synced its disk loses a write. See docs/library/search.md.
package main

import (
	"context"
	"fmt"
	"log"
	"maps"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// Session is a client's latest operation and its result, so that a retry is not applied twice.
type Session struct {
	Op     uint64
	Result int64
}

// State is stored under a single key, so that a crash cannot separate a value from its session.
type State struct {
	Values   map[string]int64
	Sessions map[sim.ID]Session
}

// Server keeps its state on disk. If it is careful, it syncs the disk before it answers.
type Server struct {
	careful bool
	state   State
}

func (s *Server) Start(env sim.Env) {
	var stored State // an empty map is read back as nil, so it is copied into new ones
	env.Disk().Get("state", &stored)
	s.state = State{Values: map[string]int64{}, Sessions: map[sim.ID]Session{}}
	maps.Copy(s.state.Values, stored.Values)
	maps.Copy(s.state.Sessions, stored.Sessions)
}

func (*Server) Timer(sim.Env, string) {}

func (s *Server) Receive(env sim.Env, client sim.ID, message any) {
	request := message.(consensus.Request)
	session, known := s.state.Sessions[client]
	if !known || request.Op > session.Op {
		session = Session{request.Op, s.apply(request.Command)}
		s.state.Sessions[client] = session
		env.Disk().Put("state", s.state)
	}
	if s.careful {
		env.Disk().Sync()
	}
	env.Send(client, consensus.Reply{Op: session.Op, Answer: consensus.Value{Value: session.Result}})
}

// apply carries out a command, and returns the value of its key afterwards.
func (s *Server) apply(command any) int64 {
	var key string
	switch c := command.(type) {
	case consensus.Get:
		key = c.Key
	case consensus.Put:
		key, s.state.Values[c.Key] = c.Key, c.Value
	case consensus.Add:
		key = c.Key
		s.state.Values[key] += c.Amount
	}
	return s.state.Values[key]
}

func main() {
	for _, careful := range []bool{false, true} {
		result, err := simtest.Search(context.Background(), simtest.Spec{
			Nodes:   1,
			New:     func(sim.ID) sim.Node { return &Server{careful: careful} },
			Faults:  simtest.Faults{Crashes: 2, Loss: 0.1, Duplication: 0.1},
			Clients: &simtest.Clients{},
		})
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(result)
	}
}
