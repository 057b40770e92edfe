package synod

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// script makes the acceptors, which are actors, reply to the proposer Student.
type script struct {
	*play.Stage
	acceptors []sim.ID // in random order
	n         uint64   // of the attempt that the script answers
}

// startProposer gives a value to Ann or Ben, who is the only one to run the student's code.
func startProposer(s *play.Stage, wish string) *script {
	s.Student = anyProposer(s)
	s.Talk("Proposer", &play.Cast{})
	s.Request(s.Student, Propose{wish})
	c := &script{Stage: s, acceptors: shuffled(s)}
	c.awaitNext()
	return c
}

// catchUp moves on to the latest attempt, and returns its number.
func (c *script) catchUp() uint64 {
	for _, e := range c.News() {
		if m, ok := e.Value.(Prepare); ok && e.Kind == sim.EventSend && e.Node == c.Student {
			c.n = m.N
		}
	}
	return c.n
}

func (c *script) awaitNext() {
	n := c.n
	c.Within(longest+100*ms, func() bool { return c.catchUp() != n })
}

// tell sends a reply from each of these acceptors, and leaves time for a reaction.
func (c *script) tell(reply any, from ...sim.ID) {
	for _, id := range from {
		c.Say(id, c.Student, reply)
	}
	c.Run(3 * ms)
}

// majority has the proposer wait for the third promise, and then for the third Accepted. What
// comes before these must not count. With every third seed an earlier attempt comes
// to nothing, and replies to it come late.
func majority(s *play.Stage) *play.Problem {
	wish, other, _ := colours(s)
	c := startProposer(s, wish)
	p, old, third := c.acceptors, uint64(0), Promise{N: c.n}
	if s.Config.Seed%3 == 2 {
		old = c.n
		c.tell(Promise{N: old}, p[:3]...)
		c.tell(Accepted{old}, p[2:4]...)
		c.awaitNext()
		third = Promise{c.n, old, wish}
	}
	phase := func(reply, late, third any, lateFrom []sim.ID) {
		c.tell(reply, p[:2]...)
		if old > 0 {
			c.tell(late, lateFrom...)
		} else {
			c.tell(reply, p[0], p[0])
		}
		c.Run(25 * ms)
		c.tell(third, p[2])
	}
	late := Promise{c.n, c.n - 1, other}
	phase(Promise{N: c.n}, Promise{N: old}, third, p[2:])
	c.tell(late, p[3])
	phase(Accepted{c.n}, Accepted{old}, Accepted{c.n}, p[2:4]) // three old ones would prove a choice
	c.tell(Accepted{c.n}, p[:4]...)
	c.tell(late, p[3:]...)
	c.tell(Promise{N: c.n}, p[0])
	c.tell(Refuse{c.n, c.n + 1}, p[4])
	s.Run(longest + 100*ms)
	return nil
}

// highest has three acceptors report two values, one, or none. Two refusals
// first make the number high enough, and with some seeds that attempt fails.
func highest(s *play.Stage) *play.Problem {
	wish, older, newer := colours(s)
	c := startProposer(s, wish)
	p, turn := c.acceptors, s.Config.Seed%10
	refusals := []Refuse{{c.n, c.n + 1}, {c.n, c.n + 1000 + s.Rand.Uint64N(1000)}}
	for i, which := range s.Rand.Perm(2) {
		c.tell(refusals[which], p[i])
	}
	c.awaitNext()
	low := 3 + s.Rand.Uint64N(100)
	high := low + 1 + s.Rand.Uint64N(100)
	switch turn {
	case 0, 1, 2, 4:
		c.tell(Promise{c.n, 900, newer}, p[4])
		c.tell(refusals[0], p[1]) // a late duplicate
		c.awaitNext()
	case 3: // a rival stays ahead, but not until a proposer that multiplies its numbers overflows
		for i := 0; i < 12 && c.n < 1<<32; i++ {
			c.tell(Refuse{c.n, c.n + 100 + s.Rand.Uint64N(100_000)}, p[i%Acceptors])
			c.awaitNext()
		}
	case 9: // a rival overtakes its Accept
		high = c.n + 5000
		c.tell(Promise{N: c.n}, p[:3]...)
		c.tell(Refuse{c.n, high}, p[1])
		c.awaitNext()
	}
	early, late, none := Accept{low, older}, Accept{high, newer}, Accept{}
	reports := [][]Accept{
		{early, late, none}, {late, none, early}, {none, late, early}, {none, none, none}, {none, none, {1, newer}},
		{early, early, late},             // the commonest value is not the latest
		{early, {high, wish}, none},      // the latest is its own wish
		{{21, older}, {22, newer}, none}, // two proposers in one round
		{{1, newer}, {low, newer}, late}, // under three numbers: not chosen yet
		{none, late, none},
	}[turn]
	promise := func() {
		for i, m := range reports {
			c.tell(Promise{c.n, m.N, m.Value}, p[i])
		}
	}
	if promise(); turn == 5 || turn == 7 { // its Accept is lost, and the next attempt finds the same
		c.awaitNext()
		promise()
	}
	asked, accepted := c.asked(), Accepted{c.n}
	if turn == 8 { // the replies come during the next attempt
		c.awaitNext()
	}
	c.tell(accepted, asked[max(0, len(asked)-Majority):]...) // the last of these need not have promised
	return nil
}

// asked returns the acceptors to which the proposer has sent this attempt's Accept.
func (c *script) asked() []sim.ID {
	return slices.DeleteFunc(slices.Clone(c.acceptors), func(id sim.ID) bool {
		return !slices.ContainsFunc(c.Events(), func(e sim.Event) bool {
			m, ok := e.Value.(Accept)
			return ok && e.Kind == sim.EventSend && e.Peer == id && m.N == c.n
		})
	})
}

// numbers has both proposers try. One of them crashes in its first attempt, or just after the
// one that jumps above a refusal, or after several. Old replies then arrive again.
func numbers(s *play.Stage) *play.Problem {
	var promised uint64
	seed := s.Config.Seed
	if seed%3 == 0 {
		promised = 100 + s.Rand.Uint64N(100_000)
	}
	s.Student = anyProposer(s)
	s.Open(&play.Cast{Answers: func(me, from sim.ID, message any) []play.Line {
		if m, ok := message.(Prepare); ok && m.N < promised {
			return []play.Line{{From: me, To: from, After: 2 * ms, Message: Refuse{m.N, promised}}}
		}
		return nil
	}}, play.As("Proposer", ann, ben))
	if effects := int(seed / 3 % 4); seed%3 == 1 && effects > 0 {
		s.Apply(sim.CrashAfter(0, s.Student, effects))
	}
	c := &script{Stage: s, acceptors: shuffled(s)[:Majority]}
	wish, rivals, next := colours(s)
	s.Request(s.Student, Propose{wish})
	s.Request(rivalOf(s.Student), Propose{rivals})
	s.Run(30 * ms)
	if promised > 0 {
		s.Within(longest, func() bool { return c.catchUp() > promised })
	}
	if seed%3 < 2 {
		s.Reboot(s.Student)
		s.Request(s.Student, Propose{wish})
	}
	s.Run(3 * time.Second)
	n := c.catchUp()
	reply := func() {
		c.tell(Promise{N: n}, c.acceptors...)
		c.tell(Accepted{n}, c.acceptors...)
	}
	if seed%2 == 1 {
		reply()
	}
	if seed%3 == 1 && seed%2 == 0 {
		return nil
	}
	s.Reboot(s.Student)
	if seed%2 == 1 {
		reply()
	} else if c.catchUp() > n { // it has begun an attempt without being asked to
		c.tell(Promise{N: c.n}, c.acceptors...)
	}
	s.Request(s.Student, Propose{next})
	s.Run(30 * ms)
	return nil
}

// patience leaves both without replies, and compares the moments at which they try again.
func patience(s *play.Stage) *play.Problem {
	s.Student = anyProposer(s)
	s.Open(&play.Cast{}, play.As("Proposer", ann, ben))
	s.Request(ann, Propose{"red"})
	s.Request(ben, Propose{"blue"})
	s.Run(6 * time.Second)
	if largecase.In(s.Config.Seed, 12) { // a wait that grows slowly needs time to pass the limit
		s.Run(30 * time.Second)
	}
	var attempts [2][]sim.Event
	for _, e := range s.Events() {
		if _, ok := e.Value.(Prepare); ok && e.Kind == sim.EventSend && e.Node >= ann {
			attempts[e.Node-ann] = append(attempts[e.Node-ann], e)
		}
	}
	sameStep := func(a, b sim.Event) bool { return a.Step == b.Step }
	anns, bens := slices.CompactFunc(attempts[0], sameStep), slices.CompactFunc(attempts[1], sameStep)
	n := min(len(anns), len(bens))
	if n < 6 || !slices.EqualFunc(anns[:n], bens[:n], func(a, b sim.Event) bool { return (a.At - b.At).Abs() < ms }) {
		return nil
	}
	p := play.Wrong(anns[5].At, "lockstep", "Ann and Ben retried at the same moments five times in a row, so they could duel forever.")
	return p.Blame(ann, anns[4].Step)
}

// together lets one proposer come when the other is done. With two seeds out of three only one
// acceptor, Student, meets both, and with one of these it crashes in between.
func together(s *play.Stage) *play.Problem {
	p, first, delay := shuffled(s), anyProposer(s), s.Between(ms, 15*ms)
	second := rivalOf(first)
	s.Student = p[2]
	s.Config.Link.Latency = sim.Constant(delay)
	s.Config.Links = []sim.LinkRule{{From: p[2+s.Rand.IntN(3)], To: second, Link: sim.Link{Latency: sim.Constant(delay + 10*ms)}}}
	if s.Config.Seed%3 > 0 {
		s.AddFaults(sim.OneWay(0, sim.Group{first}, p[3:]), sim.OneWay(0, sim.Group{second}, p[:2]))
	}
	s.Open(nil, func(id sim.ID) string {
		if id < Acceptors {
			return "Acceptor"
		}
		return "Proposer"
	})
	s.Run(10 * ms)
	wish, rivals, _ := colours(s)
	propose(s, first, wish)
	s.Run(s.Between(50*ms, 100*ms))
	if s.Config.Seed%3 == 2 {
		s.Reboot(s.Student)
	}
	propose(s, second, rivals)
	s.Run(2 * time.Second)
	return s.Problem
}

// propose gives a proposer a value, and waits until it has output Chosen.
func propose(s *play.Stage, who sim.ID, value string) {
	s.Request(who, Propose{value})
	hasLearned := func(out sim.Out) bool {
		_, ok := out.Value.(Chosen)
		return ok && out.Node == who
	}
	if !s.Within(8*time.Second, func() bool { return slices.ContainsFunc(s.Outputs(), hasLearned) }) {
		p := play.Wrong(s.Now(), "nobody", "%s was given a value, but has not learned within 8 seconds which value is chosen.", s.Config.Names[who])
		s.Report(p.Blame(who, play.LastStep))
	}
}
