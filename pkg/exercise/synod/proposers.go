package synod

import (
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// prepared is the beginning of an attempt: when, and under which number.
type prepared struct {
	at   time.Duration
	n    uint64
	step uint64
}

// prepares are the beginnings of a proposer's attempts.
func prepares(s *play.Stage, who sim.ID) (list []prepared) {
	step := uint64(0)
	for _, e := range s.Events() {
		if m, ok := e.Value.(Prepare); ok && e.Kind == sim.EventSend && e.Node == who && e.Step != step {
			list, step = append(list, prepared{e.At, m.N, e.Step}), e.Step
		}
	}
	return list
}

// open makes Ann and Ben proposers. The acceptors play that role; "": they are actors.
func open(s *play.Stage, acceptors string, answers func(me, from sim.ID, message any) []play.Line) {
	s.Open(&play.Cast{Answers: answers}, func(id sim.ID) string {
		if id < Acceptors {
			return acceptors
		}
		return "Proposer"
	})
}

// numbers crashes Ann in her first attempt, or just after the one that jumps above a
// refusal, or leaves both without answers.
func numbers(s *play.Stage) *play.Problem {
	var promised uint64
	var crash time.Duration
	if s.Config.Seed%3 == 0 {
		promised = 100 + s.Rand.Uint64N(100_000)
	}
	open(s, "", func(me, from sim.ID, message any) []play.Line {
		if m, ok := message.(Prepare); ok && m.N < promised {
			return []play.Line{{From: me, To: from, After: 2 * ms, Message: Refuse{m.N, promised}}}
		}
		return nil
	})
	if effects := int(s.Config.Seed / 3 % 4); s.Config.Seed%3 == 1 && effects > 0 {
		s.Apply(sim.CrashAfter(0, ann, effects))
	}
	s.Request(ann, Propose{"red"})
	s.Request(ben, Propose{"blue"})
	s.Run(30 * ms)
	jumped := promised > 0 && s.Within(time.Second, func() bool { return len(prepares(s, ann)) > 1 })
	if s.Config.Seed%3 == 1 || jumped {
		crash = s.Now()
		s.Reboot(ann)
		s.Request(ann, Propose{"red"})
	}
	s.Run(3 * time.Second)
	anns, bens := prepares(s, ann), prepares(s, ben)
	expectGrowth(s, ann, promised, crash)
	expectGrowth(s, ben, promised, 0)
	for _, a := range anns {
		for _, b := range bens {
			if a.n == b.n {
				wrong := play.Wrong(max(a.at, b.at), "shared", "Ann and Ben both used the number %d.", a.n)
				s.Report(wrong.Blame(ben, b.step))
			}
		}
	}
	if s.Problem == nil && s.Config.Seed%3 != 1 {
		crashLate(s, anns[len(anns)-1].n)
	}
	return s.Problem
}

// crashLate crashes Ann after several attempts. With every other seed the last one,
// number n, succeeds first, and its replies arrive again after the restart.
func crashLate(s *play.Stage, n uint64) {
	var answers []any
	if s.Config.Seed%2 == 1 {
		answers = []any{Promise{N: n}, Accepted{n}}
	}
	reply := func() {
		for _, answer := range answers {
			for id := range sim.ID(Majority) {
				s.Say(id, ann, answer)
			}
			s.Run(3 * ms)
		}
	}
	reply()
	crash := s.Now()
	s.Reboot(ann)
	s.News()
	reply()
	for _, e := range s.News() {
		if m, ok := e.Value.(Accept); ok && m.Value != "red" || e.Value == (Chosen{}) {
			wrong := play.Wrong(e.At, "revived", "Ann reacted to old replies with %s after a restart, although she had proposed red under number %d.", sim.Show(e.Value), n)
			s.Report(wrong.Blame(ann, e.Step))
		}
	}
	s.Request(ann, Propose{"green"})
	s.Run(30 * ms)
	expectGrowth(s, ann, 0, crash)
}

// expectGrowth wants a proposer's numbers to grow, past what was promised and over a
// crash. It begins with the latest, so that a crash is blamed for nothing that also
// happens without one.
func expectGrowth(s *play.Stage, who sim.ID, promised uint64, crash time.Duration) {
	list, name := prepares(s, who), s.Config.Names[who]
	if len(list) < 2 {
		wrong := play.Wrong(s.Now(), "gave up", "%s made no second attempt in 3 seconds, although nothing is chosen.", name)
		s.Report(wrong.Blame(who, backtrack.Sent[Prepare](s.Events(), who)))
	}
	for i := len(list) - 1; i > 0; i-- {
		switch last, next := list[i-1], list[i]; {
		case next.n <= last.n && last.at <= crash && next.at > crash:
			wrong := play.Wrong(next.at, "reused", "The proposer Ann used the number %d after a restart, although it had already reached %d.", next.n, last.n)
			s.Report(wrong.Blame(who, last.step))
		case next.n <= last.n:
			wrong := play.Wrong(next.at, "stuck", "%s used the number %d for a new attempt, after already reaching %d.", name, next.n, last.n)
			s.Report(wrong.Blame(who, next.step))
		case next.n <= promised:
			wrong := play.Wrong(next.at, "below", "%s tried the number %d, although a Refuse had reported a promise of %d.", name, next.n, promised)
			s.Report(wrong.Blame(who, backtrack.Received[Refuse](backtrack.Before(s.Events(), next.step), who)))
		}
	}
}

// patience leaves both without answers and looks at when they try again.
func patience(s *play.Stage) *play.Problem {
	open(s, "", nil)
	s.Request(ann, Propose{"red"})
	s.Request(ben, Propose{"blue"})
	s.Run(6 * time.Second)
	apart := time.Duration(0) // the largest gap between Ann's i-th attempt and Ben's
	anns, bens := prepares(s, ann), prepares(s, ben)
	if n := min(len(anns), len(bens)); n < 6 {
		who := ann
		if len(bens) < len(anns) {
			who = ben
		}
		wrong := play.Wrong(s.Now(), "gave up", "%s retried too rarely during 6 seconds without a reply. Expected attempts: at least 6. Yours: %d.", s.Config.Names[who], n)
		s.Report(wrong.Blame(who, play.LastStep))
		return s.Problem
	}
	if largecase.In(s.Config.Seed, 12) { // a wait that grows slowly needs time to pass the limit
		s.Run(30 * time.Second)
	}
	for _, who := range []sim.ID{ann, ben} {
		list, name := prepares(s, who), s.Config.Names[who]
		for i, next := range list[1:] {
			if wait := next.at - list[i].at; wait < 100*ms {
				wrong := play.Wrong(next.at, "hasty", "%s retried too soon. Expected wait: at least 100 ms. Yours: %v.", name, wait.Truncate(time.Microsecond))
				s.Report(wrong.Blame(who, list[i].step))
			} else if wait > 1000*ms {
				wrong := play.Wrong(next.at, "tardy", "%s retried too late. Expected wait: at most 1 s. Yours: %v.", name, wait.Round(time.Microsecond))
				s.Report(wrong.Blame(who, list[i].step))
			}
		}
	}
	for i := range min(len(anns), len(bens)) {
		apart = max(apart, anns[i].at-bens[i].at, bens[i].at-anns[i].at)
	}
	if apart < ms {
		wrong := play.Wrong(anns[5].at, "lockstep", "Ann and Ben retried at the same moments five times in a row, so they could duel forever.")
		s.Report(wrong.Blame(ann, anns[4].step))
	}
	return s.Problem
}

// awaitChosen waits for a proposer to output Chosen, and returns the value.
func awaitChosen(s *play.Stage, who sim.ID) (value string) {
	s.Within(8*time.Second, func() bool {
		for out, m := range play.Outputs[Chosen](s) {
			if out.Node == who {
				value = m.Value
			}
		}
		return value != ""
	})
	if value == "" {
		wrong := play.Wrong(s.Now(), "nobody", "%s was given a value, but has not learned within 8 seconds which value is chosen.", s.Config.Names[who])
		s.Report(wrong.Blame(who, play.LastStep))
	}
	return value
}

// learnedIn returns the step in which a proposer output Chosen.
func learnedIn(s *play.Stage, who sim.ID) uint64 {
	return backtrack.Last(s.Events(), func(e sim.Event) bool { return e.Kind == sim.EventOutput && e.Node == who }).Step
}

// splitBy returns the acceptor that kept Ann's value from Ben, or else Ben, with the step.
func splitBy(s *play.Stage) (sim.ID, uint64) {
	events := s.Events()
	for i, e := range events {
		if m, ok := e.Value.(Promise); ok && e.Kind == sim.EventSend && m.Before == 0 {
			if step := backtrack.Sent[Accepted](events[:i], e.Node); step != backtrack.None {
				return e.Node, step
			}
		}
	}
	return ben, backtrack.Sent[Accept](events, ben)
}

// together lets Ben come when Ann is done. With two seeds out of three only one
// acceptor meets both, and with one of these it crashes in between.
func together(s *play.Stage) *play.Problem {
	var p []sim.ID
	for _, i := range s.Rand.Perm(Acceptors) {
		p = append(p, sim.ID(i))
	}
	s.Config.Link.Latency = sim.Constant(5 * ms)
	s.Config.Links = []sim.LinkRule{{From: p[2], To: ben, Link: sim.Link{Latency: sim.Constant(15 * ms)}}}
	if s.Config.Seed%3 > 0 {
		s.Config.Faults = []sim.Fault{sim.OneWay(0, sim.Group{ann}, sim.Group{p[3], p[4]}), sim.OneWay(0, sim.Group{ben}, sim.Group{p[0], p[1]})}
	}
	s.RequestAt(10*ms, ann, Propose{"red"})
	open(s, "Acceptor", nil)
	anns := awaitChosen(s, ann)
	s.Run(s.Between(50*ms, 100*ms))
	if s.Config.Seed%3 == 2 {
		s.Reboot(p[2])
	}
	s.Request(ben, Propose{"blue"})
	if bens := awaitChosen(s, ben); anns != bens {
		wrong := play.Wrong(s.Now(), "split", "Ann has learned that %q is chosen, and Ben that %q is.", anns, bens)
		s.Report(wrong.Blame(splitBy(s)))
	}
	s.Run(100 * ms)
	n := len(prepares(s, ann)) + len(prepares(s, ben))
	s.Run(2 * time.Second)
	if more := len(prepares(s, ann)) + len(prepares(s, ben)) - n; more > 0 {
		wrong := play.Wrong(s.Now(), "restless", "a proposer began another attempt after both had output Chosen.")
		s.Report(wrong.Blame(ann, learnedIn(s, ann)))
	}
	return s.Problem
}
