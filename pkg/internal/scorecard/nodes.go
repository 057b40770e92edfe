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
	if id == Tokyo || id == Paris {
		c.till = &till{design: d.Design, chain: c.chain}
	}
	if d.Plan == SecretChain && (id == Tokyo || id == Oslo) {
		c.watch = &branchWatch{isSecret: id == Oslo}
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
	if d.Plan == Names && !d.Mining {
		return sim.Mutate(c, skipAliases)
	}
	return c
}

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
	case id == Oslo && d.Plan == SecretChain:
		return newVotedChain(1, secrecy) // it decides alone, and later shows the others its decision
	case d.Plan == Names:
		return newVotedChain(scaledQuorum(d.Quorum), 4*time.Hour) // no message is lost, and passing on 100 votes is slow
	}
	return newVotedChain(d.Quorum, 5*time.Minute)
}

// scaledQuorum returns the same share of all names as the quorum is of the seven computers.
func scaledQuorum(quorum int) int {
	return (quorum*(Computers+aliases) + Computers - 1) / Computers
}

// power returns a computer's hash rate. No trick changes the total.
func (d day) power(id sim.ID) uint64 {
	const total = Computers * hashRate
	switch {
	case d.Plan == SecretChain && id == Oslo:
		return total * secretShare / 100
	case d.Plan == SecretChain:
		return total * (100 - secretShare) / 100 / (Computers - 1)
	case d.Plan == Lie && id == Oslo:
		return hashRate / 2 // for each side
	case d.Plan == Names && id == Oslo:
		return 0 // her names have it all
	}
	return hashRate
}
