package tendermint

import (
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Block is a value: what is decided at one height. An empty one is valid, and
// changes nothing.
type Block struct{ Commands []any }

// ID is id(v), which stands for the value in votes.
func (b Block) ID() consensus.Digest { return consensus.DigestOf(b) }

// Nil is the ID that stands for no value. A vote for Nil is a vote against every
// value.
const Nil consensus.Digest = 0

// Proposal is ⟨PROPOSAL, h, r, v, vr⟩, signed by the proposer of that round. A
// receiver may have missed the prevotes of round vr, so they are attached. They have
// their own signatures, and the proposer's does not cover them.
type Proposal struct {
	Height     uint64
	Round      int
	Value      Block
	ValidRound int // −1: none
	Signature  sim.Signature
	Prevotes   []Prevote
}

// Prevote is ⟨PREVOTE, h, r, id(v)⟩, Precommit ⟨PRECOMMIT, h, r, id(v)⟩; both
// are signed.
type (
	Prevote struct {
		Height    uint64
		Round     int
		ID        consensus.Digest
		Signature sim.Signature
	}
	Precommit Prevote
)

// vote is for a value in a round.
type vote struct {
	height uint64
	round  int
	id     consensus.Digest
}

// Ask reports how far a process has got, and asks what it may have missed. Heard
// answers with other processes' signed messages, unchanged.
type (
	Ask struct {
		Height uint64
		Round  int
	}
	Heard struct{ Messages []any }
)

func init() {
	sim.Messages(Block{}, Proposal{}, Prevote{}, Precommit{}, Ask{}, Heard{}, State{}, decision{})
}

// unsigned returns the part of a proposal that its signature covers.
func (p Proposal) unsigned() Proposal {
	p.Signature, p.Prevotes = sim.Signature{}, nil
	return p
}

// Signed is the proposal with this process's signature.
func (p Proposal) Signed(env sim.Env) Proposal {
	p.Signature = env.Sign(p.unsigned())
	return p
}

// Signed is the prevote with this process's signature.
func (v Prevote) Signed(env sim.Env) Prevote {
	v.Signature = sim.Signature{}
	v.Signature = env.Sign(v)
	return v
}

// Signed is the precommit with this process's signature.
func (v Precommit) Signed(env sim.Env) Precommit {
	v.Signature = sim.Signature{}
	v.Signature = env.Sign(v)
	return v
}

// said is a proposal or vote as a statement that can be held against its signer.
func said(message any) (s consensus.Statement) {
	switch m := message.(type) {
	case Proposal:
		return consensus.Statement{Content: m.unsigned(), Signature: m.Signature}
	case Prevote:
		s.Signature, m.Signature = m.Signature, s.Signature
		s.Content = m
	case Precommit:
		s.Signature, m.Signature = m.Signature, s.Signature
		s.Content = m
	}
	return s
}

// genuine checks the signature of a proposal or vote.
func genuine(message any) bool {
	s := said(message)
	return sim.Verify(s.Signature.Signer(), s.Content, s.Signature)
}
