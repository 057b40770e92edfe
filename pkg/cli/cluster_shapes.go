//go:build !windows

package cli

// clusterShape is the cluster that an exercise's nodes expect.
type clusterShape struct {
	nodes, clients int
	clientRole     string
	// partners is Go code that sets clusterPartner, if the nodes talk to processes that the
	// student does not write. It becomes part of clusterPartners.
	partners string
}

// clusterShapes is indexed by the exercise's number. The default is five servers.
var clusterShapes = map[string]clusterShape{
	"03a": {nodes: 1, clients: 2, clientRole: "Client"},
	"04a": {nodes: 3, partners: timeServerCode},
	"04b": {nodes: 4},
	"04c": {nodes: 4},
	"05a": {nodes: 4},
	"07a": {nodes: 2},
	"08a": {nodes: 4, partners: commanderCode},
	"09a": {nodes: 5, clients: 2, clientRole: "Proposer"},
	"11a": {nodes: 4},
	"12a": {nodes: 4},
	"13d": {nodes: 3, partners: fullNodesCode},
	"15a": {nodes: 3, clients: 1, partners: masterCode},
	"17a": {nodes: 4},
	"17b": {nodes: 3},
}

// clusterPartners is a file of the node's program. Its names begin with "cluster", so that
// they do not collide with the student's.
const clusterPartners = `package main

import (
	clusterSim "%[1]s/pkg/sim"
	clusterExercise "%[2]s"
)

const clusterRole = %[3]q
%[4]s`

// The server's clock starts ahead, because processes on one machine would have nothing to correct.
const timeServerCode = `
type clusterTimeServer struct {
	clusterExercise.Idle
	reported map[clusterSim.ID]int64
}

func (s *clusterTimeServer) Start(env clusterSim.Env) {
	s.reported = map[clusterSim.ID]int64{}
	env.Adjust(4*clusterExercise.Close, 0)
}

func (s *clusterTimeServer) Receive(env clusterSim.Env, from clusterSim.ID, message any) {
	ask, ok := message.(clusterExercise.Ask)
	if !ok {
		return
	}
	now := env.Now()
	env.Send(from, clusterExercise.Tell{T1: ask.T1, T2: now, T3: now})
	behind := (now - ask.T1).Truncate(clusterExercise.Close).Milliseconds()
	if before, known := s.reported[from]; known && before == behind {
		return
	}
	switch s.reported[from] = behind; {
	case behind > 0:
		env.Note("n%d is %dms behind or more, including the delay of its request", from, behind)
	case behind < 0:
		env.Note("n%d is %dms ahead or more", from, -behind)
	default:
		env.Note("n%d is within %v", from, clusterExercise.Close)
	}
}

func init() {
	clusterPartner = func(id clusterSim.ID) clusterSim.Node {
		if id == clusterExercise.Server {
			return new(clusterTimeServer)
		}
		return nil
	}
}
`

// The commander waits, because a message to a process that has not started yet is lost.
const commanderCode = `
type clusterCommander struct{ clusterExercise.Idle }

func (clusterCommander) Start(env clusterSim.Env) { env.SetTimer("order", clusterExercise.Round/2) }

func (clusterCommander) Timer(env clusterSim.Env, _ string) {
	var order any = clusterExercise.Order{Attack: true}
	if clusterRole == "Scribe" {
		order = clusterExercise.Letter{Attack: true, Signers: []clusterSim.ID{env.ID()}}
	}
	env.Note("orders an attack")
	clusterSim.Broadcast(env, order)
}

func init() {
	clusterPartner = func(id clusterSim.ID) clusterSim.Node {
		if id == clusterExercise.Commander {
			return new(clusterCommander)
		}
		return nil
	}
}
`

const fullNodesCode = `
func init() {
	clusterHandled = append(clusterHandled, clusterExercise.MineEasy)
	clusterPartner = func(id clusterSim.ID) clusterSim.Node {
		if id > 0 {
			return new(clusterExercise.Peer)
		}
		return nil
	}
}
`

const masterCode = `
type clusterMaster struct{ clusterExercise.Idle }

func (clusterMaster) Receive(env clusterSim.Env, _ clusterSim.ID, message any) {
	if view, ok := message.(clusterExercise.View); ok {
		for _, member := range view.Members {
			env.Send(member, view)
		}
	}
}

func init() {
	clusterPartner = func(id clusterSim.ID) clusterSim.Node {
		if id >= clusterServers {
			return new(clusterMaster)
		}
		return nil
	}
}
`
