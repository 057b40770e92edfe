// Package benor is randomised consensus in the asynchronous model (Ben-Or 1983,
// protocol A): fewer than half of the processes may crash, messages may take
// any time, and a process that cannot tell what to do flips a coin.
//
// [New] makes a process; its names and steps are those of the paper. [Chance] and
// [Split] are two adversaries: one delivers messages in random order, the other
// keeps the processes from deciding. [Tape] fixes the coin flips before the run.
// That makes the protocol deterministic, so the FLP result applies to it (see
// pkg/consensus/flp).
package benor

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/sim"
)

// The messages of the protocol, each of a round r from 1.
type (
	// Report is (1, r, x): what the sender's x is.
	Report struct{ R, X int }
	// Proposal is (2, r, v, D) if D is set, else (2, r, ?).
	Proposal struct {
		R int
		D bool
		V int
	}
	// Decided is what a process outputs.
	Decided struct{ Value int }
)

func init() { sim.Messages(Report{}, Proposal{}, Decided{}) }

// Config sets a process up.
type Config struct {
	// X is the input, x_P at first: 0 or 1.
	X int
	// T is how many processes may crash: fewer than half.
	T int
	// Coin is what a process flips. Nil: a fair coin of its own.
	Coin Coin
	// Mutant is a known mistake to make. Zero: none.
	Mutant Mutant
}

// Coin gives a process its random bit of a round.
type Coin func(env sim.Env, r int) int

// fair is the coin of the paper, which no adversary can foresee.
func fair(env sim.Env, _ int) int { return env.Choose(2) }

// Tape has all coins of a run, written down in advance: each is as good as
// random, and known to anyone who knows the seed.
func Tape(seed uint64) Coin {
	return func(env sim.Env, r int) int {
		return sim.NewRand(seed<<32 + uint64(r)<<8 + uint64(env.ID())).IntN(2)
	}
}

// Process is a process P of the paper. It waits in step 2 for reports and in
// step 3 for proposals.
type Process struct {
	c       Config
	rules   rules
	n       int
	x, r    int
	step    int
	heard   []heard // of this step, and early ones of later steps
	decided int     // the round in which it has; 0: not yet
	halted  bool
}

type heard struct {
	from    sim.ID
	r, step int
	v       int // undecided for (2, r, ?)
}

const undecided = -1

// New makes a process. It panics if the Config is wrong.
func New(c Config) *Process {
	if c.X != 0 && c.X != 1 {
		panic(fmt.Sprintf("benor: the input is %d: use 0 or 1", c.X))
	}
	if c.Coin == nil {
		c.Coin = fair
	}
	return &Process{c: c, rules: c.Mutant.rules(), x: c.X}
}

// Copy is a process in the same state, so that an adversary can look ahead.
func (p *Process) Copy() sim.Node {
	q := *p
	q.heard = append([]heard(nil), p.heard...)
	return &q
}

// Round is the round r that the process is in, or the one in which it has
// decided.
func (p *Process) Round() int {
	if p.decided > 0 {
		return p.decided
	}
	return p.r
}

// Decided says whether the process has decided.
func (p *Process) Decided() bool { return p.decided > 0 }

// X is x_P: the value that the process prefers.
func (p *Process) X() int { return p.x }

// Start is step 0, and step 1 for the first time.
func (p *Process) Start(env sim.Env) {
	if p.n = len(env.Peers()) + 1; 2*p.c.T >= p.n {
		panic(fmt.Sprintf("benor: %d of %d processes are allowed to crash: allow fewer than half", p.c.T, p.n))
	}
	p.begin(env)
}

// Timer does nothing: the protocol knows no time.
func (p *Process) Timer(sim.Env, string) {}

// Receive takes a message of the present step, keeps one that is early, and
// forgets one that is late.
func (p *Process) Receive(env sim.Env, from sim.ID, message any) {
	h := read(from, message)
	if p.past(h) || p.knows(h) {
		return
	}
	p.heard = append(p.heard, h)
	for !p.halted && p.advance(env) {
	}
}

func read(from sim.ID, message any) heard {
	h := heard{from: from, v: undecided}
	switch m := message.(type) {
	case Report:
		h.r, h.step, h.v = m.R, 2, m.X
	case Proposal:
		if h.r, h.step = m.R, 3; m.D {
			h.v = m.V
		}
	}
	return h
}

// Late says whether a message would come too late to count: the process has
// ended the step that it is for.
func (p *Process) Late(message any) bool { return p.halted || p.past(read(0, message)) }

func (p *Process) past(h heard) bool { return h.r < p.r || h.r == p.r && h.step < p.step }

func (p *Process) knows(h heard) bool {
	for _, k := range p.heard {
		if k.from == h.from && k.r == h.r && k.step == h.step {
			return true
		}
	}
	return false
}

// begin is step 1, and step 4 before it: a new round.
func (p *Process) begin(env sim.Env) {
	p.r, p.step = p.r+1, 2
	env.Status([...]string{"x = 0", "x = 1"}[p.x])
	toAll(env, Report{p.r, p.x})
}

func toAll(env sim.Env, message any) {
	env.Send(env.ID(), message)
	sim.Broadcast(env, message)
}

// advance ends the present step if there are enough messages for it. Only the
// first N − t count.
func (p *Process) advance(env sim.Env) bool {
	count, total := [2]int{}, 0
	later := p.heard[:0:0]
	for _, h := range p.heard {
		if h.r != p.r || h.step != p.step {
			later = append(later, h)
			continue
		}
		if total++; h.v != undecided && total <= p.n-p.c.T {
			count[h.v]++
		}
	}
	if !p.rules.enough(total, p.n, p.c.T) {
		return false
	}
	p.heard = later
	if p.step == 2 {
		p.propose(env, count)
	} else {
		p.conclude(env, count)
	}
	return true
}

// enough says whether a step has enough messages: N − t, since t processes may
// have crashed.
func enough(heard, n, t int) bool { return heard >= n-t }

// propose ends step 2: the process proposes the value that a majority has reported.
func (p *Process) propose(env sim.Env, count [2]int) {
	p.step = 3
	proposal := Proposal{R: p.r}
	for v := range count {
		if p.rules.isMajority(count[v], p.n, p.c.T) {
			proposal.D, proposal.V = true, v
		}
	}
	toAll(env, proposal)
	p.halted = p.rules.isDone(p.r, p.decided)
}

// isMajority says whether more than half of all N processes report a value, so
// that no two processes propose different ones.
func isMajority(reports, n, _ int) bool { return 2*reports > n }

// isDone says whether a process may stop: when it has sent the messages of the
// round after the one in which it has decided. In that round, all others
// decide.
func isDone(r, decided int) bool { return decided > 0 && r > decided }

// conclude is step 3 (a), (b) and (c).
func (p *Process) conclude(env sim.Env, count [2]int) {
	v := 0
	if count[1] > 0 {
		v = 1
	}
	adopts := p.rules.adopts(count[v])
	if adopts {
		p.x = v
	}
	if p.rules.decides(count[v], p.c.T) {
		p.decide(env, v)
	} else if !adopts {
		p.x = p.c.Coin(env, p.r)
	}
	if !p.halted {
		p.begin(env)
	}
}

// adopts says whether a process takes over a proposed value: whenever it hears
// of one, for another process may have decided on it (step 3 (a)).
func adopts(proposals int) bool { return proposals > 0 }

// decides says whether a process decides: if more than t propose the value,
// every other process hears of it (step 3 (b)).
func decides(proposals, t int) bool { return proposals > t }

func (p *Process) decide(env sim.Env, v int) {
	if p.decided > 0 {
		return
	}
	p.x, p.decided = v, p.r
	p.halted = p.rules.isDone(p.r, p.decided)
	env.Output(Decided{v})
}
