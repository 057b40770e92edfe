package certificate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/bft"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	ms = time.Millisecond
	// Patience is the timeout of view 0. Each later view has twice the timeout of the one
	// before.
	Patience = 200 * ms
)

var repertoire = play.Repertoire{
	Config: sim.Config{Nodes: Replicas, Names: []string{"R0", "R1", "R2", "R3"}, Link: sim.Link{Latency: sim.Constant(10 * ms)}, Budget: sim.Budget{Events: 50_000}},
	Runs:   12,
	Scenarios: []play.Scenario{
		{Name: "agree", Points: 20, Play: agree, Expect: "A replica accepts the primary's first proposal, sends Commit after three matching Prepares, and decides exactly once, after three matching Commits."},
		{Name: "leave", Points: 10, Play: leave, Expect: "A replica that leaves a view reports the value that it prepared most recently, and from then on does not vote in older views."},
		{Name: "lead", Points: 10, Play: lead, Expect: "A new primary begins its view once three replicas have asked for it, and proposes the most recently prepared value, or its client's value if none was prepared."},
		{Name: "follow", Points: 10, Play: follow, Expect: "A replica accepts a new view only if the primary proves that three replicas have asked for it, and proposes a value that their view changes allow. " +
			"All rules hold whatever the order of the messages, so a failure may also come from an earlier step."},
		{Name: "together", Points: 10, Play: together, Expect: "Although the fourth replica lies, the other three decide the same value within 5 seconds."},
	},
}

var wishes = []string{"red", "blue", "green", "gold"}

// wish tells replicas what their clients would like.
func wish(s *play.Stage, replicas ...sim.ID) {
	for _, id := range replicas {
		s.RequestAt(0, id, Wish{wishes[id]})
	}
}

// expire waits for the replica's timer, which must make it ask for that view.
func expire(d *dialogue, view uint64, prepared Certificate) {
	before := d.Stats().Sent
	d.Within(Patience<<view, func() bool { return d.Stats().Sent > before })
	d.Reacts(fmt.Sprintf("the end of view %d", view-1), ViewChange{view, prepared})
}

// agree plays view 0 to a backup.
func agree(s *play.Stage) *play.Problem {
	ids := s.Rand.Perm(Replicas - 1)
	a, b := sim.ID(1+ids[1]), sim.ID(1+ids[2])
	d := newDialogue(s, sim.ID(1+ids[0]))
	d.Ignores("a proposal from a replica other than the primary", PrePrepare{"blue"}, a)
	d.Ignores("a Prepare before the proposal", Prepare{0, "red"}, a)
	d.Tell(PrePrepare{"red"}, 0)
	d.Reacts("the primary's first proposal", Prepare{0, "red"})
	d.Ignores("the primary's second proposal", PrePrepare{"blue"}, 0)
	d.Ignores("the primary's first proposal again", PrePrepare{"red"}, 0)
	if s.Config.Seed%2 == 1 { // otherwise the early one must count
		d.Ignores("two Prepares, one of which arrived twice", Prepare{0, "red"}, a)
	}
	d.Ignores("two Prepares, and one for another value", Prepare{0, "blue"}, b)
	d.Ignores("two Prepares, and one in another view", Prepare{1, "red"}, b)
	d.Tell(Prepare{0, "red"}, 0)
	d.Reacts("three Prepares, counting its own", Commit{0, "red"})
	d.Tell(Commit{0, "red"}, a, a)
	d.Tell(Commit{0, "blue"}, b)
	d.Ignores("two Commits, and others that do not count", Commit{1, "red"}, b)
	d.Tell(Commit{0, "red"}, 0)
	d.Reacts("three Commits, counting its own", Decided{"red"})
	d.Ignores("a fourth Commit", Commit{0, "red"}, b)
	if s.Config.Seed%4 == 0 && !s.Failed() {
		d = newDialogue(s, d.Me)
		d.mayDecide("three Commits before the proposal", Commit{0, "red"}, d.Others...)
		d.Tell(PrePrepare{"red"}, 0)
		d.Reacts("a proposal that arrived after three Commits", Prepare{0, "red"})
	}
	if largecase.In(s.Config.Seed, 12) && !s.Failed() {
		if flood(newDialogue(s, d.Me), a, b); s.Problem != nil {
			s.Problem.Kind = "flood"
		}
	}
	return s.Problem
}

// flood has a Byzantine backup send many votes between those of the primary and of an honest backup.
func flood(d *dialogue, honest, byzantine sim.ID) {
	d.Tell(PrePrepare{"red"}, 0)
	d.Reacts("the primary's first proposal", Prepare{0, "red"})
	d.Ignores("only two Prepares", Prepare{0, "red"}, 0)
	d.Ignores("one Commit", Commit{0, "red"}, 0)
	for i := range largecase.Size {
		d.Tell(Prepare{0, fmt.Sprint("grey ", i)}, byzantine)
		d.Tell(Commit{0, fmt.Sprint("grey ", i)}, byzantine)
	}
	d.Reacts("many votes of one replica for other values")
	d.Tell(Prepare{0, "red"}, honest)
	d.Reacts(fmt.Sprintf("three Prepares, with %d for other values before the third", largecase.Size), Commit{0, "red"})
	d.Tell(Commit{0, "red"}, honest)
	d.Reacts(fmt.Sprintf("three Commits, with %d for other values among them", largecase.Size), Decided{"red"})
}

// leave lets view 0 time out after a value was prepared there, or nearly prepared.
func leave(s *play.Stage) *play.Problem {
	me := sim.ID(2 + s.Rand.IntN(2))
	d := newDialogue(s, me)
	d.Tell(PrePrepare{"red"}, 0)
	d.Reacts("the primary's first proposal", Prepare{0, "red"})
	d.Ignores("only two Prepares", Prepare{0, "red"}, 5-me)
	var prepared Certificate
	if s.Config.Seed%2 == 1 {
		d.Tell(Prepare{0, "red"}, 0)
		d.Reacts("three Prepares, counting its own", Commit{0, "red"})
		prepared = Certificate{0, "red", []Vote{{me, 0, "red"}, {5 - me, 0, "red"}, {0, 0, "red"}}}
	}
	expire(d, 1, prepared)
	d.Ignores("a Prepare for a view that it has left", Prepare{0, "red"}, 0)
	d.Ignores("a proposal for a view that it has left", PrePrepare{"blue"}, 0, 1)
	if prepared.Value != "" {
		d.mayDecide("three Commits for another view", Commit{0, "red"}, 0, 5-me)
	}
	expire(d, 2, prepared)
	asked := []Change{{0, 1, Certificate{}}, {1, 1, Certificate{}}, {5 - me, 1, Certificate{}}}
	d.Ignores("a NewView for a view that it has left", NewView{1, asked, "blue"}, 1)
	return s.Problem
}

// lead has others ask R2 for view 2, where it is free, and for view 6, where one of
// them has a later certificate than its own.
func lead(s *play.Stage) *play.Problem {
	d := newDialogue(s, 2)
	a, b, c, none := d.Others[0], d.Others[1], d.Others[2], Certificate{}
	expire(d, 1, none)
	d.Ignores("one early ViewChange for a view that it leads", ViewChange{2, none}, a)
	d.Ignores("three ViewChanges for a view that it does not lead", ViewChange{1, none}, a, b)
	expire(d, 2, none)
	d.Ignores("three ViewChanges for an earlier view", ViewChange{1, none}, c)
	d.Ignores("two ViewChanges for a view that it leads, and one for another view", ViewChange{3, none}, c)
	d.Tell(ViewChange{2, none}, b)
	d.Reacts("three ViewChanges without certificates for a view that it leads", NewView{2, []Change{{2, 2, none}, {a, 2, none}, {b, 2, none}}, wishes[2]}, Prepare{2, wishes[2]})
	d.Ignores("a fourth ViewChange for a view that it leads", ViewChange{2, newCertificate(s.Rand, 1, "late", "")}, c)
	d.Tell(Prepare{2, wishes[2]}, a, b)
	d.Reacts("three Prepares, counting its own", Commit{2, wishes[2]})
	own := Certificate{View: 2, Value: wishes[2]}
	for view := uint64(3); view <= 6; view++ {
		expire(d, view, own)
		d.Ignores("a late ViewChange for a view that it used to lead", ViewChange{2, none}, a)
	}
	shown := []Certificate{newCertificate(s.Rand, 4, "gold", ""), newCertificate(s.Rand, 3, "red", "")}
	if s.Config.Seed%2 == 0 {
		shown[1] = newCertificate(s.Rand, 5, "red", flaws[0])
	}
	first, second := shown[s.Config.Seed/2%2], shown[1-s.Config.Seed/2%2]
	d.Ignores("two ViewChanges for a view that it leads, one of which arrived twice", ViewChange{6, first}, a, a)
	d.Ignores("two ViewChanges for a view that it leads, and one for another view", ViewChange{7, first}, c)
	if s.Problem != nil {
		return s.Problem
	}
	d.Tell(ViewChange{6, second}, b)
	d.Reacts("three ViewChanges with certificates for a view that it leads", NewView{6, []Change{{2, 6, own}, {a, 6, first}, {b, 6, second}}, "gold"}, Prepare{6, "gold"})
	if p := s.Problem; p != nil && strings.HasSuffix(p.Kind, "silence") {
		s.Problem = nil // or no time would pass
		s.Problem = cmp.Or(findOldAgreement(d), p)
	}
	return s.Problem
}

// findOldAgreement explains why R2 has not begun view 6, if it still votes for its value of view 2.
func findOldAgreement(d *dialogue) *play.Problem {
	d.Tell(Prepare{6, wishes[2]}, d.Others...)
	d.Run(10 * ms)
	if !slices.ContainsFunc(d.Said(), func(e sim.Event) bool { return e.Value == Commit{6, wishes[2]} }) {
		return nil
	}
	left := slices.IndexFunc(d.Events(), func(e sim.Event) bool {
		change, _ := e.Value.(ViewChange)
		return e.Node == d.Me && e.Kind == sim.EventSend && change.View == 3
	})
	return play.Wrong(d.Now(), "old agreement", "R2 did not begin view 6, and still votes for %q, to which it agreed only in view 2.", wishes[2]).
		Blame(d.Me, d.Events()[left].Step)
}

// follow plays new views to a backup, of which only two are right. Then come
// two conversations, each as a new run.
func follow(s *play.Stage) *play.Problem {
	me := sim.ID(2 + s.Rand.IntN(2))
	d := newDialogue(s, me)
	d.Tell(PrePrepare{"red"}, 0)
	d.Reacts("the primary's first proposal", Prepare{0, "red"})
	d.Ignores("the primary's second proposal", PrePrepare{"blue"}, 0)
	s.Run(Patience)
	d.Said()
	a, b, c := Change{0, 1, Certificate{}}, Change{1, 1, newCertificate(s.Rand, 0, "red", "")}, Change{5 - me, 1, newCertificate(s.Rand, 0, "blue", flaws[0])}
	right := NewView{1, []Change{a, b, c}, "red"}
	d.Ignores("a NewView from a replica other than that view's primary", right, 0)
	d.Ignores("a NewView with only two view changes", NewView{1, []Change{a, c}, "blue"}, 1)
	d.Ignores("a NewView with only two view changes, one of which is listed twice", NewView{1, []Change{a, c, a}, "blue"}, 1)
	d.Ignores("a NewView with two view changes for that view and one for another", NewView{1, []Change{a, c, {1, 2, Certificate{}}}, "blue"}, 1)
	d.Ignores("a NewView that does not propose the prepared value", NewView{1, right.Changes, "blue"}, 1)
	d.Tell(right, 1)
	d.Reacts("a valid NewView", Prepare{1, "red"})
	d.Ignores("a second proposal in the new view", NewView{1, right.Changes, "blue"}, 1)
	d.Ignores("late Prepares for an earlier view", Prepare{0, "red"}, d.Others...)
	d.Ignores("two Prepares in the new view", Prepare{1, "red"}, 1)
	d.Tell(Prepare{1, "red"}, 0)
	d.Reacts("three Prepares in the new view", Commit{1, "red"})
	d.Ignores("a fourth Prepare", Prepare{1, "red"}, 5-me)
	d.Ignores("a late Prepare for an earlier view", Prepare{0, "red"}, 5-me)
	free := []Change{{0, 4, Certificate{}}, {1, 4, Certificate{}}, {5 - me, 4, Certificate{}}}
	d.Ignores("a NewView whose view changes are for a different view", NewView{4, right.Changes, "red"}, 0)
	d.Ignores("a NewView for a later view from the primary of the current one", NewView{4, free, "gold"}, 1)
	bound := []Change{{0, 5, b.Prepared}, {1, 5, newCertificate(s.Rand, 2, "blue", "")}, {5 - me, 5, Certificate{}}}
	d.Ignores("a NewView for a later view with only two view changes", NewView{5, bound[1:], "blue"}, 1)
	d.Ignores("a NewView for a later view that does not propose the prepared value", NewView{5, bound, "red"}, 1)
	d.overtake(1, NewView{4, free, "gold"})
	d.Ignores("a second proposal from a primary that could choose any value", NewView{4, free, "green"}, 0)
	d.Ignores("three Prepares for a value other than the one that it accepted", Prepare{4, "green"}, d.Others...)
	d.mayDecide("three Commits for a value other than the one that it accepted", Commit{4, "green"}, d.Others...)
	s.Run(Patience << 8) // into view 8
	d.Said()
	d.Ignores("a PrePrepare in a later view that R0 leads", PrePrepare{"blue"}, 0)
	for _, id := range s.Rand.Perm(Replicas)[:2] {
		if !s.Failed() {
			bft.Play(s, func(lies *bft.Liar) { converse(s, lies, sim.ID(id)) })
		}
	}
	return s.Problem
}

// together lets three replicas decide, with a liar among them. Depending on the seed,
// the liar says nothing of use; or it says red to some and blue to others; or it helps a lone
// replica to decide red, or nearly so, and the others to blue; or it does so as the
// primary of view 1.
func together(s *play.Stage) *play.Problem {
	liar, lone, seed := sim.ID(0), sim.ID(2+s.Rand.IntN(2)), s.Config.Seed
	cast := &play.Cast{}
	if seed%4 == 3 {
		liar, cast.Answers = 1, falseLeader()
	}
	for to := range sim.ID(Replicas) {
		value := "red"
		if seed%4 == 1 && to == lone {
			value = "blue"
		}
		if seed%4 == 0 || to == liar {
			continue
		}
		if liar == 0 {
			cast.Tell(liar, 20*ms, PrePrepare{value}, to)
		}
		cast.Tell(liar, 30*ms, Prepare{0, value}, to)
		if seed%4 == 1 || to == lone {
			cast.Tell(liar, 40*ms, Commit{0, value}, to)
		}
		if seed%4 >= 2 {
			cast.Tell(liar, Patience-5*ms, ViewChange{1, Certificate{}}, to)
			cast.Tell(liar, Patience+40*ms, Prepare{1, "blue"}, to)
			cast.Tell(liar, Patience+50*ms, Commit{1, "blue"}, to)
		}
	}
	if seed%12 == 0 {
		chatter(cast)
	}
	right := Decided{"red"}
	switch {
	case seed%4 == 0:
		right = Decided{wishes[1]} // R1 leads view 1, and is free
	case seed%4 == 3: // R0 is honest, and quicker
		s.Config.Faults = isolate(lone, 26*ms)
	case seed%8 == 6: // only the lone replica hears the Prepares, so that R1 is free
		right = Decided{wishes[1]}
		s.Config.Faults = isolate(lone, 36*ms)
	case seed%8 == 2: // only it hears the Commits, and R1 not even the Prepares
		s.Config.Faults = append(isolate(lone, 46*ms), sim.OneWay(36*ms, sim.Group{0, 2, 3}, sim.Group{1}))
	}
	honest := slices.DeleteFunc([]sim.ID{0, 1, 2, 3}, func(id sim.ID) bool { return id == liar })
	wish(s, honest...)
	s.Open(cast, play.As("Replica", honest...))
	p := bft.Decided[Commit](s, right, honest, 5*time.Second, "Commits")
	if p != nil && p.Kind == "other" {
		p.Message += " In this run, only the expected value can get three Commits if the honest replicas follow the rules."
	}
	return p
}

// chatter has R0 send useless messages of view 0 for five seconds, faster than that view times out.
func chatter(cast *play.Cast) {
	for at := 20 * ms; at < 5*time.Second; at += Patience * 3 / 4 {
		for to := sim.ID(1); to < Replicas; to++ {
			value := fmt.Sprint("grey ", to)
			for _, message := range []any{PrePrepare{value}, Prepare{0, value}, Commit{0, value}, ViewChange{}, NewView{Value: value}} {
				cast.Tell(0, at, message, to)
			}
		}
	}
}

// isolate has only one replica hear anything from then on, and cuts it off
// until view 1 is half over.
func isolate(lone sim.ID, from time.Duration) (faults []sim.Fault) {
	for id := range sim.ID(Replicas) {
		if cut := play.Cut(Replicas, id); id != lone {
			faults = append(faults, sim.OneWay(from, cut.B, cut.A))
		}
	}
	cut := play.Cut(Replicas, lone)
	cut.At = 90 * ms
	return append(faults, sim.Heal(90*ms), cut, sim.Heal(2*Patience))
}

// falseLeader has a liar begin its view with what two others have asked, and
// with a value that does not follow.
func falseLeader() func(me, from sim.ID, message any) []play.Line {
	var heard []Change
	return func(me, from sim.ID, message any) (lines []play.Line) {
		v, ok := message.(ViewChange)
		if !ok || Leader(v.View) != me {
			return nil
		}
		heard = append(heard, Change{from, v.View, v.Prepared})
		if len(heard) == 2 {
			view := NewView{v.View, append(heard, Change{me, v.View, Certificate{}}), "blue"}
			for to := range sim.ID(Replicas) {
				lines = append(lines, play.Line{From: me, To: to, After: ms, Message: view})
			}
		}
		return lines
	}
}
