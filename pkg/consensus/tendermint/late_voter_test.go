package tendermint

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/internal/testkit/converse"
	"github.com/faultline-go/faultline/pkg/sim"
)

// lateVoter is a Byzantine process 0 that tries to keep processes 1 and 3 locked on different
// values. It proposes red to 1 and 2, and blue to 3. Afterwards it prevotes red and whatever 1
// and 3 propose, but each prevote reaches only one process before its prevote timeout.
type lateVoter struct {
	delay  time.Duration // of every message
	margin time.Duration // by how much the prevote precedes the timeout
	toAll  bool          // whether the others get it just after the timeout, or never

	values   map[int]consensus.Digest // what it will prevote in each round
	prevotes map[int]int              // how many it has received for each round
	round    int                      // of the prevote that it is holding back
}

func (*lateVoter) Byzantine() {}

func (l *lateVoter) Start(env sim.Env) {
	l.values = map[int]consensus.Digest{0: valued("red").ID()}
	l.prevotes = map[int]int{}
	for i, colour := range []string{"red", "red", "blue"} {
		env.Send(sim.ID(i+1), Proposal{Value: valued(colour), ValidRound: -1}.Signed(env))
	}
}

func (l *lateVoter) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case Proposal:
		if m.Height == 0 && from != 2 {
			l.values[m.Round] = m.Value.ID()
		}
	case Prevote:
		if _, supported := l.values[m.Round]; !supported || m.Height != 0 {
			return
		}
		l.prevotes[m.Round]++
		if l.prevotes[m.Round] == len(env.Peers()) { // the others start their prevote timers now
			c := Config{}.filled(4)
			lastMoment := c.Timeout + time.Duration(m.Round)*c.Increase - l.delay
			l.round = m.Round
			env.SetTimer("in time", lastMoment-l.margin)
			env.SetTimer("too late", lastMoment+time.Millisecond)
		}
	}
}

func (l *lateVoter) Timer(env sim.Env, name string) {
	favoured := Proposer(0, l.round, 4)
	if l.round == 0 {
		favoured = 3
	}
	vote := Prevote{Round: l.round, ID: l.values[l.round]}.Signed(env)
	for _, id := range env.Peers() {
		if name == "in time" && id == favoured || name == "too late" && id != favoured && l.toAll {
			env.Send(id, vote)
		}
	}
}

// rival is a correct process that knows three commands, and prefers another one than its peers.
// If onlyLocks is set, its valid value is never more than its lock.
type rival struct {
	*Replica
	onlyLocks bool
}

func (r rival) Start(env sim.Env) {
	r.Replica.Start(env)
	colours := []string{"red", "blue", "green"}
	for i := range colours {
		r.Propose(env, colours[(int(env.ID())+i)%len(colours)])
	}
}

func (r rival) Receive(env sim.Env, from sim.ID, message any) {
	r.Replica.Receive(env, from, message)
	if r.onlyLocks {
		r.ValidValue, r.ValidRound = r.LockedValue, r.LockedRound
	}
}

// decisionsAgainst returns how many of the three correct processes decide before one of them
// has finished the given number of rounds.
func decisionsAgainst(t *testing.T, liar lateVoter, onlyLocks bool, rounds int) (decided int) {
	t.Helper()
	var correct []*Replica
	c := sim.Config{Nodes: 4, Link: sim.Link{Latency: sim.Constant(liar.delay)}}
	w, err := sim.New(c, func(id sim.ID) sim.Node {
		if id == 0 {
			return &liar
		}
		r := New(Config{}, &converse.Diary{})
		correct = append(correct, r)
		return rival{r, onlyLocks}
	})
	if err != nil {
		t.Fatal(err)
	}
	undecided := func(r *Replica) bool { return r.Height == 0 }
	outOfRounds := func(r *Replica) bool { return undecided(r) && r.Round >= rounds }
	over := func(w *sim.World) bool {
		return w.Now() > 0 && (!slices.ContainsFunc(correct, undecided) || slices.ContainsFunc(correct, outOfRounds))
	}
	if stop := w.RunUntil(over); stop.Err != nil || !over(w) {
		t.Fatalf("the run ends early: %v", stop)
	}
	return len(slices.DeleteFunc(correct, undecided))
}

// A process updates its valid value even after it has precommitted (lines 36 to 43), so the
// next proposer knows of the lock that a late vote has caused. Without that rule, gossip and
// growing timeouts do not help.
func TestValidValueDefeatsALateVoter(t *testing.T) {
	const ms = time.Millisecond
	for _, delay := range []time.Duration{ms, 5 * ms, 10 * ms, 20 * ms, 30 * ms} {
		for _, margin := range []time.Duration{ms / 10, ms / 2} {
			for _, toAll := range []bool{true, false} {
				t.Run(fmt.Sprintf("delay=%v,margin=%v,toAll=%t", delay, margin, toAll), func(t *testing.T) {
					liar := lateVoter{delay: delay, margin: margin, toAll: toAll}
					if n := decisionsAgainst(t, liar, false, 1); n != 0 {
						t.Errorf("%d processes decide in the first round, so the attack has no effect", n)
					}
					if n := decisionsAgainst(t, liar, false, 2); n != 3 {
						t.Errorf("%d of 3 processes decide within two rounds", n)
					}
					if n := decisionsAgainst(t, liar, true, 40); n != 0 {
						t.Errorf("without the valid value, %d processes decide within 40 rounds, want none", n)
					}
				})
			}
		}
	}
}
