package certificate

import (
	"fmt"
	"slices"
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
	Rules:  rules,
	Scenarios: []play.Scenario{
		{Name: "agree", Points: 20, Play: agree, Expect: "A replica accepts the primary's first proposal, sends Commit after three matching Prepares, and decides exactly once, after three matching Commits."},
		{Name: "leave", Points: 10, Play: leave, Expect: "A replica that leaves a view reports the value that it prepared most recently, and from then on does not vote in older views."},
		{Name: "lead", Points: 10, Play: lead, Expect: "A new primary begins its view once three replicas have asked for it, and proposes the most recently prepared value, or its client's value if none was prepared."},
		{Name: "follow", Points: 10, Play: follow, Expect: "A replica agrees to a new view if, and only if, the primary proves that three replicas have asked for it, and proposes a value that their view changes allow."},
		{Name: "together", Points: 10, Play: together, Expect: "Although the fourth replica lies, the other three decide the same value within 5 seconds."},
	},
}

var wishes = []string{"red", "blue", "green", "gold"}

// agree plays view 0 to any replica. One of the others sends votes that do not count.
func agree(s *play.Stage) *play.Problem {
	d := newDialogue(s, s.Student)
	backups := slices.DeleteFunc(slices.Clone(d.Others), func(id sim.ID) bool { return id == 0 })
	early, faulty := backups[0], backups[1]
	last := d.Others[slices.IndexFunc(d.Others, func(id sim.ID) bool { return id != early && id != faulty })]
	d.Tell(PrePrepare{"blue"}, faulty)
	d.Tell(Prepare{0, "red"}, early)
	propose(d)
	if d.Me != 0 {
		d.Hears(PrePrepare{"blue"}, 0)
		d.Hears(PrePrepare{"red"}, 0)
	}
	if s.Rand.Bool(0.5) { // otherwise the early one must count
		d.Hears(Prepare{0, "red"}, early)
	}
	d.Hears(Prepare{0, "blue"}, faulty)
	d.Hears(Prepare{1, "red"}, faulty)
	d.Tell(Prepare{0, "red"}, last)
	d.Reacts("three Prepares, counting its own", Commit{0, "red"})
	d.Hears(Commit{0, "red"}, early, early)
	d.Hears(Commit{0, "blue"}, faulty)
	d.Hears(Commit{1, "red"}, faulty)
	d.Tell(Commit{0, "red"}, last)
	d.Reacts("three Commits, counting its own", Decided{"red"})
	d.Hears(Commit{0, "red"}, faulty)
	if s.Config.Seed%4 == 1 && s.Passed() {
		votesFirst(newDialogue(s, early))
	}
	if largecase.In(s.Config.Seed, 12) && s.Passed() {
		flood(newDialogue(s, s.Other(s.Rand.IntN(Replicas))))
	}
	return s.Problem
}

// votesFirst lets the proposal reach a backup after the votes of all others.
func votesFirst(d *play.Dialogue) {
	d.Hears(Prepare{0, "red"}, d.Others...)
	d.Hears(Commit{0, "red"}, d.Others...)
	d.Tell(PrePrepare{"red"}, 0)
	d.Reacts("a proposal that arrived after the votes of the others", Prepare{0, "red"}, Commit{0, "red"})
}

// flood has a Byzantine replica send many votes between those of two honest ones.
func flood(d *play.Dialogue) {
	first, faulty, last := d.Others[0], d.Others[1], d.Others[2]
	propose(d)
	d.Hears(Prepare{0, "red"}, first)
	d.Hears(Commit{0, "red"}, first)
	for i := range largecase.Size {
		d.Tell(Prepare{0, fmt.Sprint("grey ", i)}, faulty)
		d.Tell(Commit{0, fmt.Sprint("grey ", i)}, faulty)
	}
	d.Hears(Prepare{0, "grey"}, faulty)
	d.Tell(Prepare{0, "red"}, last)
	d.Reacts(fmt.Sprintf("three Prepares, with %d for other values before the third", largecase.Size), Commit{0, "red"})
	d.Tell(Commit{0, "red"}, last)
	d.Reacts(fmt.Sprintf("three Commits, with %d for other values among them", largecase.Size), Decided{"red"})
}

// leave lets view 0 time out after a value was prepared there, nearly prepared, or not even
// proposed. Then come late messages of that view, and Prepares of the next, whose NewView is lost.
func leave(s *play.Stage) *play.Problem {
	d := newDialogue(s, s.Student)
	if got := s.Config.Seed % 3; got > 0 {
		propose(d)
		d.Hears(Prepare{0, "red"}, d.Others[:got]...)
	}
	expire(d, 1)
	d.Hears(PrePrepare{"red"}, d.Others...)
	d.Hears(Prepare{0, "red"}, d.Others...)
	d.Hears(Commit{0, "red"}, d.Others[:2]...)
	if d.Me != Leader(1) {
		d.Hears(Prepare{1, "red"}, d.Others...)
	}
	expire(d, 2)
	return s.Problem
}

// lead has others ask the replica for two of its views. It is free in the first, and in the
// second one of them has a later certificate than its own.
func lead(s *play.Stage) *play.Problem {
	d := newDialogue(s, s.Student)
	a, b, c, mine := d.Others[0], d.Others[1], d.Others[2], wishes[d.Me]
	view := uint64(2 + s.Other(2)) // its first one after view 1
	d.Hears(ViewChange{View: view}, a)
	d.Hears(Prepare{view, mine}, a)
	for v := uint64(1); v < view; v++ {
		expire(d, v)
	}
	d.Hears(ViewChange{View: view - 1}, a, b)
	expire(d, view)
	d.Hears(ViewChange{View: view - 1}, c)
	d.Hears(ViewChange{View: view + 1}, c)
	d.Tell(ViewChange{View: view}, b)
	d.Reacts("three ViewChanges without certificates for a view that it leads, one of which had arrived in view 0", NewView{View: view, Value: mine}, Prepare{view, mine})
	d.Hears(ViewChange{view, newCertificate(s.Rand, view-1, "late", "")}, c)
	d.Tell(Prepare{view, mine}, b)
	d.Reacts("three Prepares, counting its own and one that had arrived before its view", Commit{view, mine})
	next := view + Replicas
	for v := view + 1; v <= next; v++ {
		expire(d, v)
		d.Hears(ViewChange{View: view}, a)
	}
	proof := newCertificate(s.Rand, view+2+s.Rand.Uint64N(2), "pink", "")
	rival := forgery(s.Rand, next)
	if s.Rand.Bool(0.5) {
		rival = newCertificate(s.Rand, view+1, "teal", "")
	}
	shown := shuffled(s.Rand, []Certificate{proof, rival})
	d.Hears(ViewChange{next, shown[0]}, a, a)
	d.Hears(ViewChange{next + 1, shown[0]}, c)
	d.Tell(ViewChange{next, shown[1]}, b)
	d.Reacts("three ViewChanges with certificates for a view that it leads", NewView{View: next, Value: "pink"}, Prepare{next, "pink"})
	return s.Problem
}

// follow plays new views to a backup, and then two conversations, each as a new run.
func follow(s *play.Stage) *play.Problem {
	falseViews(newDialogue(s, s.Student))
	for _, me := range s.Others()[:2] {
		if s.Passed() {
			bft.Play(s, func(lies *bft.Liar) { converse(s, lies, me) })
		}
	}
	return s.Problem
}

// falseViews sends NewViews for two views that others lead. Of each, only one is valid.
func falseViews(d *play.Dialogue) {
	view := uint64(1)
	if d.Me == Leader(view) {
		view++
	}
	propose(d)
	decides := d.Config.Seed%2 == 0
	if decides {
		d.Hears(Commit{view, "red"}, d.Others[1])
	}
	for v := range view {
		expire(d, v+1)
	}
	later := view + 2 + d.Rand.Uint64N(2)
	if d.Me == Leader(later) {
		later++
	}
	bound := changes(d.Others, view, newCertificate(d.Rand, 0, "red", ""), forgery(d.Rand, view))
	valid := NewView{view, shuffled(d.Rand, bound), "red"}
	distort(d, valid)
	d.Hears(NewView{view, valid.Changes, "blue"}, Leader(view))
	d.Tell(valid, Leader(view))
	d.Reacts("a valid NewView", Prepare{view, "red"})
	d.Hears(Prepare{0, "red"}, d.Others...)
	free := NewView{later, changes(d.Others, later, forgery(d.Rand, later)), "gold"}
	distort(d, free)
	d.Tell(Prepare{view, "red"}, d.Others[1:]...)
	d.Reacts("three Prepares in its view, which followed unjustified NewViews for a later one", Commit{view, "red"})
	if decides {
		d.Tell(Commit{view, "red"}, d.Others[2])
		d.Reacts("three Commits, counting its own and one that had arrived before its view", Decided{"red"})
	}

	bound = changes(d.Others, later, bound[0].Prepared, newCertificate(d.Rand, later-1, "blue", ""))
	d.Hears(NewView{later, shuffled(d.Rand, bound), "red"}, Leader(later))
	distort(d, NewView{later, free.Changes, "red"})
	overtake(d, view, free)
	d.Hears(NewView{later, free.Changes, "green"}, Leader(later))
	d.Hears(Prepare{later, "green"}, d.Others...)
	d.Hears(Commit{later, "green"}, d.Others...)

	for v := later + 1; v <= 8; v++ {
		expire(d, v)
		if skipped := v - 1; skipped > later && Leader(skipped) != d.Me {
			d.Hears(NewView{skipped, changes(d.Others, skipped), "gold"}, Leader(skipped))
		}
	}
	d.Hears(PrePrepare{"blue"}, d.Others...) // R0 leads view 8
}

// distort sends copies of a valid NewView that come from the wrong replica, or lack a change.
func distort(d *play.Dialogue, m NewView) {
	primary := Leader(m.View)
	d.Hears(m, slices.DeleteFunc(slices.Clone(d.Others), func(id sim.ID) bool { return id == primary })...)
	a, b, c := m.Changes[0], m.Changes[1], m.Changes[2]
	c.View ^= 1 // an earlier or a later one
	for _, list := range [][]Change{{a, b}, {a, b, a}, {a, b, c}, changes(d.Others, m.View-1)} {
		d.Hears(NewView{m.View, list, m.Value}, primary)
	}
}

// together lets three replicas decide, with a liar among them.
func together(s *play.Stage) *play.Problem {
	cast, liar := &play.Cast{}, sim.ID(0)
	switch s.Config.Seed % 6 {
	case 0:
		chatter(cast)
		unsettle(s)
	case 1:
		liar = s.AnyServer() // it stays silent
		unsettle(s)
	case 2:
		equivocate(cast, s.Rand)
		unsettle(s)
	case 3:
		liar = 1
		favour(s, cast, liar, 26*ms) // R0 is honest, and quicker
		cast.Answers = falseLeader()
	case 4:
		favour(s, cast, liar, 36*ms) // only one replica hears the Prepares, so that R1 is free
	case 5:
		favour(s, cast, liar, 46*ms) // only one hears the Commits, and R1 not even the Prepares
		s.AddFaults(sim.OneWay(36*ms, sim.Group{0, 2, 3}, sim.Group{1}))
	}
	honest := slices.DeleteFunc([]sim.ID{0, 1, 2, 3}, func(id sim.ID) bool { return id == liar })
	wish(s, honest...)
	s.Open(cast, play.As("Replica", honest...))
	return bft.Decided[Commit](s, honest, 5*time.Second, "Commits")
}

// unsettle puts the timers out of step, and has messages duplicated and reordered.
func unsettle(s *play.Stage) {
	s.Stagger(Patience / 2)
	s.Config.Link = sim.Link{Latency: sim.Uniform(ms, 30*ms), Duplicate: 0.1}
}

// equivocate has R0 say blue to one replica, and red to the others.
func equivocate(cast *play.Cast, r *sim.Rand) {
	for i, value := range shuffled(r, []string{"red", "red", "blue"}) {
		for _, message := range []any{PrePrepare{value}, Prepare{0, value}, Commit{0, value}} {
			cast.Tell(0, 20*ms, message, sim.ID(1+i))
		}
	}
}

// favour has the liar help a lone replica towards red in view 0, and the others to blue in view 1.
// From the given time on, only the lone replica hears anything of view 0.
func favour(s *play.Stage, cast *play.Cast, liar sim.ID, from time.Duration) {
	lone, all := sim.ID(2+s.Rand.IntN(2)), []sim.ID{0, 1, 2, 3}
	cast.Tell(liar, 20*ms, PrePrepare{"red"}, all...)
	cast.Tell(liar, 30*ms, Prepare{0, "red"}, all...)
	cast.Tell(liar, 40*ms, Commit{0, "red"}, lone)
	cast.Tell(liar, Patience-5*ms, ViewChange{1, forgery(s.Rand, 1)}, all...)
	cast.Tell(liar, Patience+40*ms, Prepare{1, "blue"}, all...)
	cast.Tell(liar, Patience+50*ms, Commit{1, "blue"}, all...)
	s.AddFaults(isolate(lone, from)...)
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
