// Refutes: impatient fixed unbounded

package main

import (
	"errors"
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/failuredetector"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// observed is a Detector whose messages and outputs are watched. The messages to it
// are lost for the first part of every period, if it has one.
type observed struct {
	Detector
	deaf, period time.Duration

	started, latest time.Duration // when it started, and when it handled its latest event
	peers           [5]opinion
	broken          string
}

type opinion struct {
	heard             time.Duration
	suspected, before bool // whether the peer is suspected, and whether it has ever been
	sent, relapses    int
}

type observer struct {
	sim.Env
	o *observed
}

func (e observer) Send(to sim.ID, message any) {
	p := &e.o.peers[to]
	if p.sent++; float64(p.sent-1) > 12*(e.Now()-e.o.started).Seconds() {
		e.o.broken = "it sends more than 12 messages per second"
	}
	e.Env.Send(to, message)
}

func (e observer) Output(value any) {
	suspect, suspects := value.(failuredetector.Suspect)
	trust, _ := value.(failuredetector.Trust)
	p := &e.o.peers[max(suspect.Who, trust.Who)]
	if p.suspected == suspects {
		e.o.broken = "it repeats an opinion"
	}
	p.suspected, p.before = suspects, true
	if suspects && e.o.deaf == flap && e.Now() > 17*time.Second {
		if p.relapses++; p.relapses > 1 {
			e.o.broken = "it does not learn from its mistakes"
		}
	}
	e.Env.Output(value)
}

// flap is the longest failure of a link from which a detector must learn.
const flap = 2400 * time.Millisecond

// checkDeadlines is called before each event. The last heartbeat may have taken 50 ms of a deadline.
func (o *observed) checkDeadlines(env sim.Env) {
	wasPaused := env.Now()-o.latest > 110*time.Millisecond
	o.latest = env.Now()
	for _, id := range env.Peers() {
		p, limit := &o.peers[id], 1950*time.Millisecond
		if wasPaused {
			p.heard = env.Now()
		}
		if p.before {
			limit += 7 * time.Second
		}
		if !p.suspected && env.Now()-p.heard > limit {
			o.broken = fmt.Sprintf("it trusts %d after %v of silence", id, env.Now()-p.heard)
		}
	}
}

func (o *observed) Start(env sim.Env) {
	o.started, o.latest = env.Now(), env.Now()
	for i := range o.peers {
		o.peers[i].heard = env.Now()
	}
	o.Detector.Start(observer{env, o})
}

func (o *observed) Timer(env sim.Env, name string) {
	o.checkDeadlines(env)
	o.Detector.Timer(observer{env, o}, name)
}

func (o *observed) Receive(env sim.Env, from sim.ID, message any) {
	if o.period > 0 && env.Now()%o.period < o.deaf {
		return
	}
	o.checkDeadlines(env)
	o.Detector.Receive(observer{env, o}, from, message)
	if o.peers[from].heard = env.Now(); o.peers[from].suspected {
		o.broken = "it still suspects a peer that it has heard"
	}
}

// each returns a property that applies a check to each running detector.
func each(nodes sim.ID, check func(simtest.State, *observed) error) func(simtest.State) error {
	return func(s simtest.State) error {
		for id := range nodes {
			if !s.Up(id) {
				continue
			}
			if err := check(s, s.Node(id).(*observed)); err != nil {
				return fmt.Errorf("server %d: %w", id, err)
			}
		}
		return nil
	}
}

func unbroken(_ simtest.State, o *observed) error {
	if o.broken != "" {
		return errors.New(o.broken)
	}
	return nil
}

func accurate(s simtest.State, o *observed) error {
	for id, p := range o.peers {
		if p.suspected && s.Up(sim.ID(id)) {
			return fmt.Errorf("it suspects %d, which is running", id)
		}
	}
	return unbroken(s, o)
}

func attacks() []attack {
	loss := simtest.Spec{
		Nodes:     5,
		New:       func(sim.ID) sim.Node { return new(observed) },
		Latency:   sim.Uniform(10*time.Millisecond, 50*time.Millisecond),
		Faults:    simtest.Faults{Crashes: 3, Permanent: true, Loss: 0.1},
		Invariant: each(5, accurate),
		Duration:  6 * time.Second,
		Timed:     true,
		Runs:      100,
	}
	returns := loss
	returns.Faults = simtest.Faults{Crashes: 4, Partitions: 3, Pauses: 3, Loss: 0.1, Duplication: 0.1}
	returns.Invariant, returns.Eventually, returns.Duration = each(5, unbroken), each(5, accurate), 10*time.Second
	deaf := func(deaf, period, duration time.Duration) simtest.Spec {
		spec := loss
		spec.Nodes, spec.Faults, spec.Invariant = 2, simtest.Faults{}, each(2, unbroken)
		spec.New = func(sim.ID) sim.Node { return &observed{deaf: deaf, period: period} }
		spec.Duration, spec.Runs = duration, 5
		return spec
	}
	return []attack{
		{"crashes and loss", loss},
		{"servers return", returns},
		{"links fail again and again", deaf(flap, 3130*time.Millisecond, time.Minute)},
		{"twenty long silences", deaf(12*time.Second, 13*time.Second, 180*time.Second)},
	}
}
