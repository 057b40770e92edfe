// Package bft holds what the checks of the Byzantine protocols share. [Watch] makes their rules.
// The rest is for PBFT and Tendermint, which have four processes, one liar, and quorums of three.
package bft

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Quorum is the size of a quorum.
const Quorum = 3

// Liar records the Byzantine process's votes by ballot, which is a vote without its value.
// If it votes for two values in one ballot, a process need not count either: the honest
// processes are a quorum by themselves.
type Liar struct {
	values     map[any][]string
	consistent bool // only its first value in each ballot arrives
	discounted bool // the process has not acted on a quorum that needs an equivocating vote
}

// Play plays a scene, which must start a new run. If the process discounts an equivocating
// vote, it is judged by another run, in which the liar is consistent.
func Play(s *play.Stage, scene func(*Liar)) {
	liar := &Liar{values: map[any][]string{}}
	scene(liar)
	if !liar.discounted {
		return
	}
	s.Problem = nil
	if s.Passed() {
		scene(&Liar{values: map[any][]string{}, consistent: true})
	}
}

// Casts notes a vote of the liar, and reports whether to deliver it.
func (l *Liar) Casts(ballot any, value string) bool {
	if !slices.Contains(l.values[ballot], value) {
		if l.consistent && len(l.values[ballot]) > 0 {
			return false
		}
		l.values[ballot] = append(l.values[ballot], value)
	}
	return true
}

// Relies runs a step of a dialogue that returns the ballots in which its due reactions need the liar's vote.
func (l *Liar) Relies(s *play.Stage, step func() (ballots []any)) {
	before := s.Problem
	ballots := step()
	if before == nil && s.Problem != nil {
		l.discounted = slices.ContainsFunc(ballots, func(b any) bool { return len(l.values[b]) > 1 })
	}
}

// Decided waits until the honest processes have decided, and blames one that has not. V is the type
// of vote that decides, and votes is its name in the plural. Processes that keep the rules agree.
func Decided[V comparable](s *play.Stage, honest []sim.ID, limit time.Duration, votes string) *play.Problem {
	undecided := func(id sim.ID) bool {
		return !slices.ContainsFunc(s.Outputs(), func(out sim.Out) bool { return out.Node == id })
	}
	if s.Within(limit, func() bool { return !slices.ContainsFunc(honest, undecided) }) {
		return nil
	}
	id := honest[slices.IndexFunc(honest, undecided)]
	step, reason := firstQuorum[V](s.Events(), id), "although it had received"
	if step == play.LastStep {
		reason = "and had not received"
	}
	return play.Wrong(s.Now(), "undecided", "%s had not decided after %v, %s three matching %s.",
		s.Config.Names[id], limit, reason, votes).Blame(id, step)
}

// firstQuorum returns the step in which a process first held a quorum of equal votes, or play.LastStep.
func firstQuorum[V comparable](events []sim.Event, id sim.ID) uint64 {
	voters := map[V][]sim.ID{}
	for _, e := range events {
		vote, ok := e.Value.(V)
		if !ok || e.Node != id || e.Kind != sim.EventDeliver || slices.Contains(voters[vote], e.Peer) {
			continue
		}
		if voters[vote] = append(voters[vote], e.Peer); len(voters[vote]) == Quorum {
			return e.Step
		}
	}
	return play.LastStep
}
