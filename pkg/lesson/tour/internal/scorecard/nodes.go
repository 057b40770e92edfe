package scorecard

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/sim"
)

// node makes a process of this day. A computer that restarts has gone back to the old version.
func (d day) node(id sim.ID, isRestart bool) sim.Node {
	honestEast := slices.DeleteFunc(d.east(), func(id sim.ID) bool { return id == Oslo })
	switch {
	case id >= Computers && d.Mining:
		return nakamoto.New(miningConfig(hashRate/aliases), nil)
	case id >= Computers:
		return alias{}
	case id == Oslo && d.Plan == Lie:
		a, b := &computer{chain: d.chain(id)}, &computer{chain: d.chain(id)}
		return sim.Twins(a, b, d.west(), honestEast)
	}
	c := &computer{chain: d.chain(id), isOld: d.Plan == Upgrade && (isRestart || !d.IsWest(id))}
	if id == tokyo || id == paris {
		c.till = &till{design: d.Design, chain: c.chain}
	}
	if d.isWatched {
		c.watch = d.watchOf(id)
	}
	if d.Holds {
		c.heldFrom, c.heldUntil = d.west(), d.Lasts
		switch {
		case d.IsWest(id) && d.Plan == Lie:
			c.heldFrom = honestEast
		case d.IsWest(id):
			c.heldFrom = d.east()
		}
	}
	switch {
	case d.Plan != Names || d.Mining:
		return c
	case d.MembersOnly:
		return sim.Mutate(member{c}, skipAliases)
	}
	return sim.Mutate(c, skipAliases)
}

// member is a validator that counts only the seven computers, and ignores all other names.
type member struct{ sim.Node }

func (m member) Start(env sim.Env) { m.Node.Start(amongMembers{env}) }

func (m member) Receive(env sim.Env, from sim.ID, message any) {
	if from == sim.Outside || from < Computers {
		m.Node.Receive(env, from, message)
	}
}

type amongMembers struct{ sim.Env }

func (e amongMembers) Peers() []sim.ID { return e.Env.Peers()[:Computers-1] }

// skipAliases leaves out the messages to Alice's names, which would ignore them.
func skipAliases(_ sim.Env, to sim.ID, message any) any {
	if to >= Computers {
		return nil
	}
	return message
}

func (d day) chain(id sim.ID) chain {
	switch {
	case d.Mining && id == Oslo && d.Plan == SecretChain:
		wait, _ := d.wait(false)
		theft := nakamoto.Theft{Public: aliceToBob, Secret: aliceToHerself, Depth: uint32(wait), Victim: sim.Outside}
		return &minedChain{Replica: nakamoto.NewThief(miningConfig(d.power(id)), theft)}
	case d.Mining:
		return &minedChain{Replica: nakamoto.New(miningConfig(d.power(id)), nil)}
	case d.Conspires(id):
		return newVotedChain(len(conspirators), secrecy) // they decide alone, and later show their decision
	case d.Plan == Names && !d.MembersOnly:
		return newVotedChain(scaledQuorum(d.Quorum), 4*time.Hour) // no message is lost, and passing on 100 votes is slow
	}
	return newVotedChain(d.Quorum, gossipInterval)
}

// scaledQuorum returns the same share of all names as the quorum is of the seven computers.
func scaledQuorum(quorum int) int {
	return (quorum*(Computers+aliases) + Computers - 1) / Computers
}

// power returns a computer's hash rate. No trick changes the total.
func (d day) power(id sim.ID) uint64 {
	switch {
	case d.Conspires(id) && id == Oslo: // it mines for all conspirators, as a pool does
		return uint64(len(conspirators)) * hashRate
	case d.Conspires(id):
		return 0
	case d.Plan == Lie && id == Oslo:
		return hashRate / 2 // for each side
	case d.Plan == Names && id == Oslo:
		return 0 // her names have it all
	}
	return hashRate
}
