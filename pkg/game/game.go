// Package game lets a player control the network and the faults of a protocol: which
// message arrives next, which is lost, which server crashes, and when time advances.
// A [Setup] describes what is played, and [Find] returns one for each protocol and
// mutant. A [Game] is one game, and [Talk] plays it line by line. [Cluster] shows a
// game in a notebook.
//
// A game is just a schedule. Every move adds a fault or a decision about a message,
// and the schedule is run again from the start. So a move can be undone, and a game
// can be saved, edited and replayed like any other run.
package game

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/director"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/move"
	"github.com/faultline-go/faultline/pkg/sim"
)

const noRestart = "a crashed process cannot restart in this game: the protocol keeps nothing on disk, and guarantees nothing after a restart"

// Game is a run in which only what the player asks for happens.
type Game struct {
	Setup Setup
	now   *position
	past  []sim.Config // before each move
}

// Begin starts a game. The seed determines the one thing that is left to chance: how
// long timers take.
func Begin(s Setup, seed uint64) (*Game, error) {
	nodes, clients := s.processes()
	return Open(s, sim.Config{Nodes: nodes, Clients: clients, Seed: seed, Link: sim.Link{Latency: sim.Constant(move.Held)}})
}

// Open continues a run from its Budget.Time. The run may be a saved game, or a
// counterexample that explore.States has found.
func Open(s Setup, c sim.Config) (*Game, error) {
	c.Record = sim.Everything
	g := &Game{Setup: s}
	now, err := g.look(c)
	g.now = now
	return g, err
}

// Deliver delivers message n. If it has already arrived, the receiver gets a
// duplicate.
func (g *Game) Deliver(n int) error {
	m, err := g.message(n)
	if err != nil {
		return err
	}
	subject := move.Message{Name: m.Name, Copy: 1, Sent: m.Sent, Delays: []time.Duration{move.Held}}
	decisions := g.now.config.Decisions
	if i := slices.IndexFunc(decisions, func(d sim.Decision) bool { return d.Message == m.Name }); i >= 0 {
		subject.Delays = decisions[i].Delays
	}
	if m.Flying {
		return g.move(move.Move{Kind: move.Deliver, Messages: []move.Message{subject}})
	}
	return g.move(move.Move{Kind: move.Duplicate, Messages: []move.Message{subject}})
}

// Drop loses message n.
func (g *Game) Drop(n int) error {
	m, err := g.message(n)
	if err != nil {
		return err
	}
	if !m.Flying {
		return fmt.Errorf("message %d has already arrived, so it cannot be dropped", n)
	}
	return g.move(move.Move{Kind: move.Drop, Messages: []move.Message{{Name: m.Name, Copy: 1, Sent: m.Sent, Delays: []time.Duration{move.Held}}}})
}

func (g *Game) message(n int) (Message, error) {
	if n < 1 || n > len(g.now.messages) {
		return Message{}, fmt.Errorf("there is no message %d", n)
	}
	m := g.now.messages[n-1]
	if m.Lost {
		return m, fmt.Errorf("message %d has been lost", n)
	}
	return m, nil
}

// Crash stops a process. It forgets all but what its disk has synced.
func (g *Game) Crash(id sim.ID) error {
	if !g.now.servers[id].Up {
		return fmt.Errorf("there is nothing to crash: %s is down", g.Name(id))
	}
	return g.move(move.Move{Kind: move.Crash, Process: id})
}

// Restart brings a crashed process back with what is on its disk.
func (g *Game) Restart(id sim.ID) error {
	switch {
	case g.now.servers[id].Up:
		return fmt.Errorf("there is nothing to restart: %s is up", g.Name(id))
	case !g.Setup.restarts():
		return errors.New(noRestart)
	}
	return g.move(move.Move{Kind: move.Restart, Process: id})
}

// Cut separates these servers from all others.
func (g *Game) Cut(some sim.Group) error {
	cut := director.Cut(len(g.now.servers), some...)
	if len(cut.A) == 0 || len(cut.B) == 0 {
		return errors.New("a partition needs servers on both sides: name some of them, but not all")
	}
	return g.move(move.Move{Kind: move.Cut, A: cut.A, B: cut.B})
}

// Heal ends all partitions.
func (g *Game) Heal() error { return g.move(move.Move{Kind: move.Heal}) }

// Wait lets time go on until the next timer fires.
func (g *Game) Wait() error {
	if g.now.next.Kind == 0 {
		return errors.New("no timer is running: deliver a message or cause a fault instead")
	}
	return g.play(g.now.config, g.now.next.At)
}

// move changes the schedule shortly after now and before the next timer, so that no
// timer fires unasked.
func (g *Game) move(m move.Move) error {
	step := time.Millisecond
	if g.now.next.Kind != 0 {
		step = min(step, (g.now.next.At-g.now.at())/50+1)
		if g.now.at()+step >= g.now.next.At {
			return errors.New("there is no time left before the next timer: let it fire first")
		}
	}
	c := g.now.config
	m.At = g.now.at() + step
	if err := m.Apply(&c); err != nil {
		return err
	}
	return g.play(c, m.At)
}

// play runs a schedule up to a moment, which is now from then on.
func (g *Game) play(c sim.Config, until time.Duration) error {
	c.Budget.Time = until
	next, err := g.look(c)
	if err != nil {
		return err
	}
	g.past, g.now = append(g.past, g.now.config), next
	return nil
}

// Moves is how many moves were made.
func (g *Game) Moves() int { return len(g.past) }

// Back returns to the position after the given number of moves.
func (g *Game) Back(moves int) {
	if moves >= len(g.past) {
		return
	}
	if then, err := g.look(g.past[moves]); err == nil { // as it did before
		g.now, g.past = then, g.past[:moves]
	}
}

// Name is what a process is called.
func (g *Game) Name(id sim.ID) string { return g.now.trace.Name(id) }

// Trace is what has happened.
func (g *Game) Trace() *sim.Trace { return g.now.trace }
