// Refutes: postponed-timer keeps-any gossip-postponed-by-reads

package main

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise/capregister"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// observed is a server that outputs the history of its clients.
type observed struct {
	sim.Node
	sent map[uint64]time.Duration // when it last sent a message for each open operation
}

type observer struct {
	sim.Env
	server *observed
}

func (o observer) Output(value any) {
	reply := value.(capregister.Reply)
	delete(o.server.sent, reply.Op)
	o.Env.Output(sim.Return{Op: reply.Op, Output: reply.Value})
}

func (o observer) Send(to sim.ID, message any) {
	var op uint64
	switch m := message.(type) {
	case capregister.Ask:
		op = m.Op
	case capregister.Store:
		op = m.Op
	}
	if _, open := o.server.sent[op]; open {
		o.server.sent[op] = o.Now()
	}
	o.Env.Send(to, message)
}

func (o *observed) Timer(env sim.Env, name string) { o.Node.Timer(observer{env, o}, name) }

func (o *observed) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case capregister.Get:
		o.sent[m.Op] = env.Now()
		env.Output(sim.Invoke{Op: m.Op, Input: check.Read{Key: "x"}})
	case capregister.Put:
		o.sent[m.Op] = env.Now()
		env.Output(sim.Invoke{Op: m.Op, Input: check.Write{Key: "x", Value: m.Value}})
	}
	o.Node.Receive(observer{env, o}, from, message)
}

func observedCP(sim.ID) sim.Node { return &observed{new(CP), map[uint64]time.Duration{}} }
func observedAP(sim.ID) sim.Node { return &observed{new(AP), map[uint64]time.Duration{}} }

// busyAP is a server whose client keeps reading after the faults, when a Spec has no more requests.
type busyAP struct {
	sim.Node
	reads int
}

const readGap, busyReads = 20 * time.Millisecond, 152

func (b *busyAP) Start(env sim.Env) {
	b.Node.Start(env)
	env.SetTimer("client", readGap)
}

func (b *busyAP) Timer(env sim.Env, name string) {
	if name != "client" {
		b.Node.Timer(env, name)
		return
	}
	b.reads++
	b.Receive(env, sim.Outside, capregister.Get{Op: uint64(1000*int(env.ID()+1) + b.reads)})
	if b.reads < busyReads {
		env.SetTimer(name, readGap)
	}
}

// neverWaits requires that no operation stays open for that long without a retransmission.
func neverWaits(limit time.Duration) func(simtest.State) error {
	return func(s simtest.State) error {
		for id := range sim.ID(capregister.Servers) {
			for _, at := range s.Node(id).(*observed).sent {
				if simtest.Now(s) >= at+limit {
					return fmt.Errorf("server %d has neither answered nor retransmitted for %v", id, limit)
				}
			}
		}
		return nil
	}
}

// answered requires answers to so many requests, and that judge accepts their history.
func answered(requests int, judge func([]sim.Operation) error) func(simtest.State) error {
	return func(s simtest.State) error {
		if len(s.Outputs()) != 2*requests {
			return fmt.Errorf("not every request is answered once")
		}
		history := sim.Operations(s.Outputs())
		for i, o := range history {
			if _, writes := o.Input.(check.Write); writes {
				history[i].Output = nil
			}
		}
		return judge(history)
	}
}

func verdictError(v check.Verdict) error {
	if v.Passed() {
		return nil
	}
	return fmt.Errorf("%v", v)
}

func isLinearizable(history []sim.Operation) error {
	return verdictError(check.Linearizable(check.Registers(0), history))
}

func isCausal(history []sim.Operation) error { return verdictError(check.Causal(0, history)) }

// agreesInTime requires equal reads from two seconds after the faults, which last for one.
func agreesInTime(history []sim.Operation) error {
	last := history[len(history)-1]
	for _, o := range history {
		if o.Invoked >= 3*time.Second && (o.Output != last.Output || o.Output == 0) {
			return fmt.Errorf("server %d returns %v, and server %d returns %v", o.Client, o.Output, last.Client, last.Output)
		}
	}
	return nil
}

// workload returns n requests to so many servers in turn. Every third of the first 24 is a write.
func workload(n, servers int, gap time.Duration) (requests []sim.Request) {
	for i := range n {
		var message any = capregister.Get{Op: uint64(i + 1)}
		if i%3 == 0 && i < 24 {
			message = capregister.Put{Op: uint64(i + 1), Value: i + 1}
		}
		requests = append(requests, lesson.Requests(time.Duration(i)*gap, message, sim.ID(i%servers))...)
	}
	return requests
}

func attacks() []attack {
	const ms = time.Millisecond
	spec := func(node func(sim.ID) sim.Node, requests []sim.Request, wait time.Duration, judge func([]sim.Operation) error, faulty time.Duration, runs int) simtest.Spec {
		return simtest.Spec{
			Nodes:      capregister.Servers,
			New:        node,
			Requests:   requests,
			Faults:     simtest.Faults{Partitions: 3, Loss: 0.4, Duplication: 0.3, Reordering: 0.3},
			Invariant:  neverWaits(wait),
			Eventually: answered(len(requests), judge),
			Duration:   faulty,
			Timed:      true,
			Runs:       runs,
		}
	}
	anyHistory := func([]sim.Operation) error { return nil }
	busy := spec(func(id sim.ID) sim.Node { return &busyAP{Node: observedAP(id)} }, workload(24, 5, 40*ms), 0, nil, time.Second, 60)
	busy.Invariant = nil
	busy.Eventually = answered(len(busy.Requests)+capregister.Servers*busyReads, agreesInTime)
	return []attack{
		{"a busy CP retransmits", spec(observedCP, workload(50, 1, 5*ms), 200*ms, anyHistory, 300*ms, 100)},
		{"CP is linearizable", spec(observedCP, workload(16, 5, 15*ms), 200*ms, isLinearizable, 300*ms, 800)},
		{"concurrent writes at one CP", spec(observedCP, workload(12, 2, ms), 200*ms, isLinearizable, 100*ms, 200)},
		{"AP is causal", spec(observedAP, workload(30, 5, 10*ms), 0, isCausal, 300*ms, 200)},
		{"a busy AP converges", busy},
	}
}
