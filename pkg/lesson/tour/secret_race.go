package tour

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// The processes of a race between the public chain and Alice's secret one.
const (
	raceTill sim.ID = iota
	racePublic
	raceSecret
)

const (
	hopelessLead = 6  // Alice gives up when the public chain is this many blocks ahead,
	longestRace  = 24 // or when it has this many blocks.
)

// bikeHandedOver tells Alice that she no longer needs her payment to Bob.
type bikeHandedOver struct{}

// raceOver tells the public miners that Alice has stopped. It is also her last output.
type raceOver struct{ IsPublished bool }

// racer mines one branch, whose first block holds a payment. It outputs the branch as it grows.
type racer struct {
	percent int // of the hash rate
	payment Payment
	chain   Chain
}

func (r *racer) Start(env sim.Env) {
	mean := 10 * time.Minute * 100 / time.Duration(r.percent)
	env.SetTimer("found", env.Rand().Duration(sim.Exponential(mean)))
}

func (r *racer) mine(env sim.Env) {
	block := Block{Miner: env.ID()}
	if len(r.chain) == 0 {
		block.Payment = r.payment
	}
	r.chain = append(slices.Clip(r.chain), block)
	env.Output(r.chain)
	r.Start(env)
}

// publicMiners stands for all honest miners.
type publicMiners struct{ racer }

func (p *publicMiners) Timer(env sim.Env, _ string) {
	p.mine(env)
	sim.Broadcast(env, p.chain)
}

func (p *publicMiners) Receive(env sim.Env, _ sim.ID, message any) {
	if _, ok := message.(raceOver); ok {
		env.CancelTimer("found")
	}
}

// secretMiner publishes its branch when Alice has the bike and the branch is the longer one.
type secretMiner struct {
	racer
	public          int // the length of the public chain
	hasBike, isOver bool
}

// Start gives Alice the block that she has mined before paying Bob, as in lesson 13.
func (s *secretMiner) Start(env sim.Env) { s.mine(env) }

func (s *secretMiner) Timer(env sim.Env, _ string) {
	s.mine(env)
	s.decide(env)
}

func (s *secretMiner) Receive(env sim.Env, _ sim.ID, message any) {
	switch m := message.(type) {
	case Chain:
		s.public = len(m)
	case bikeHandedOver:
		s.hasBike = true
	}
	s.decide(env)
}

func (s *secretMiner) decide(env sim.Env) {
	wins := s.hasBike && len(s.chain) > s.public
	givesUp := s.hasBike && s.public-len(s.chain) >= hopelessLead || s.public >= longestRace
	if s.isOver || !wins && !givesUp {
		return
	}
	s.isOver = true
	env.CancelTimer("found")
	env.Output(raceOver{wins})
	env.Send(racePublic, raceOver{wins})
	if wins {
		env.Send(raceTill, s.chain)
	}
}

// shopEnv hands Alice the bike when the till accepts her payment.
type shopEnv struct{ sim.Env }

func (e shopEnv) Output(value any) {
	e.Env.Output(value)
	if accepted, ok := value.(Accepted); ok && accepted.Payment.To == bob {
		e.Send(raceSecret, bikeHandedOver{})
	}
}

// raceNodes returns the cell's till and the miners, of whom Alice has this percentage.
func raceNodes(newTill func(sim.ID) sim.Node, percent int) func(sim.ID) sim.Node {
	return func(id sim.ID) sim.Node {
		switch id {
		case racePublic:
			payment := Payment{From: alice, To: bob}
			return &publicMiners{racer{percent: 100 - percent, payment: payment}}
		case raceSecret:
			payment := Payment{From: alice, To: alice}
			return &secretMiner{racer: racer{percent: percent, payment: payment}}
		}
		return throughEnv{newTill(id), func(env sim.Env) sim.Env { return shopEnv{env} }}
	}
}

func raceConfig(seed uint64) sim.Config {
	return sim.Config{Nodes: 3, Seed: seed, Link: linkOf(1)}
}

// raceResult reports whether Alice has won, and whether she has stopped at all.
func raceResult(w *sim.World) (isRobbed, isOver bool) {
	result, isOver := latestOutput[raceOver](w, raceSecret)
	return result.IsPublished, isOver
}
