package pbft

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Attack is a way to lie.
type Attack uint8

// The attacks.
const (
	// Mute sends nothing: while it is the primary, no request is executed.
	Mute Attack = iota
	// Equivocates tells the deceived replicas that every other batch is empty, and
	// tells the rest, clients included, what they expect.
	Equivocates
	// Withholds agrees to everything and never commits.
	Withholds
	// Conceals what it has prepared when a view changes.
	Conceals
	// Forges sends forged proofs in view changes, claiming that the prepared batches
	// were empty. In its own new views it proposes empty batches in their place.
	Forges
	// Invents requests that no client has sent.
	Invents
	// Blanks offers an empty state to replicas that have fallen behind, with a
	// checkpoint that only it has signed.
	Blanks
	attacks
)

var attackNames = [...]string{"mute", "equivocates", "withholds", "conceals", "forges", "invents", "blanks"}

// String is the attack in a word.
func (a Attack) String() string { return attackNames[a] }

// Attacks lists them.
func Attacks() (list []Attack) {
	for a := range attacks {
		list = append(list, a)
	}
	return list
}

// Traitor returns a server that follows the protocol except for the attack, and
// gives clients wrong answers. Traitors with the same attack and the same deceived
// replicas collude.
func Traitor(a Attack, server sim.Node, deceived sim.Group) sim.Node {
	return sim.Mutate(server, func(env sim.Env, to sim.ID, message any) any {
		if reply, ok := message.(consensus.Reply); ok && a != Equivocates {
			return consensus.Reply{Op: reply.Op, Answer: consensus.Value{Value: -1}}
		}
		switch a {
		case Mute:
			return nil
		case Equivocates:
			if slices.Contains(deceived, to) {
				return denyBatch(env, message)
			}
		case Withholds:
			if _, ok := message.(Commit); ok {
				return nil
			}
		case Conceals:
			if m, ok := message.(ViewChange); ok {
				m.Prepared = nil
				m.Signature = env.Sign(m.content())
				return m
			}
		case Forges:
			return forgeProofs(env, message)
		case Invents:
			if m, ok := message.(PrePrepare); ok {
				return inventRequests(env, m)
			}
		case Blanks:
			if m, ok := message.(Status); ok {
				return emptyState(env, m)
			}
		}
		return message
	})
}

// emptyPlace is a place without requests.
func emptyPlace(view, seq uint64) Place { return Place{view, seq, digestOf(nil)} }

// emptyPrePrepare is a pre-prepare of no requests.
func emptyPrePrepare(env sim.Env, view, seq uint64) PrePrepare {
	m := PrePrepare{Place: emptyPlace(view, seq)}
	m.Signature = env.Sign(m.content())
	return m
}

// denyBatch makes a message say that every other batch is empty.
func denyBatch(env sim.Env, message any) any {
	m, ok := message.(vote)
	if !ok || m.place().Seq%2 == 0 {
		return message
	}
	p := emptyPlace(m.place().View, m.place().Seq)
	switch message.(type) {
	case PrePrepare:
		return emptyPrePrepare(env, p.View, p.Seq)
	case Prepare:
		m := Prepare{Place: p}
		m.Signature = env.Sign(m.content())
		return m
	case Commit:
		m := Commit{Place: p}
		m.Signature = env.Sign(m.content())
		return m
	}
	return message
}

// forgeProofs empties all batches of a view change, with proofs that this
// replica alone has signed, and all batches of a new view.
func forgeProofs(env sim.Env, message any) any {
	switch m := message.(type) {
	case ViewChange:
		prepared := slices.Clone(m.Prepared)
		for i, c := range prepared {
			prepared[i] = Certificate{PrePrepare: emptyPrePrepare(env, m.View-1, c.PrePrepare.Seq)}
		}
		m.Prepared = prepared
		m.Signature = env.Sign(m.content())
		return m
	case NewView:
		places := slices.Clone(m.PrePrepares)
		for i, p := range places {
			places[i] = emptyPrePrepare(env, p.View, p.Seq)
		}
		m.PrePrepares = places
		m.Signature = env.Sign(m.content())
		return m
	}
	return message
}

// inventRequests replaces the commands of clients by others.
func inventRequests(env sim.Env, m PrePrepare) any {
	requests := slices.Clone(m.Requests)
	for i, request := range requests {
		if p, ok := request.(consensus.Proposal); ok {
			p.Command = consensus.Put{Key: "x", Value: -1}
			requests[i] = p
		}
	}
	lie := PrePrepare{Place: Place{m.View, m.Seq, digestOf(requests)}, Requests: requests}
	lie.Signature = env.Sign(lie.content())
	return lie
}

// emptyState is an empty state, ahead of where this replica is.
func emptyState(env sim.Env, m Status) any {
	image := Image{Seq: m.Executed + 1, Delivered: m.Executed + 1, Application: consensus.Image{Index: m.Executed + 1, Machine: consensus.Pairs{}}}
	c := Checkpoint{Place: Place{Seq: image.Seq, Digest: consensus.DigestOf(image)}}
	c.Signature = env.Sign(c.content())
	return State{[]Checkpoint{c}, image}
}
