package failuredetector

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	notice   = 2 * second // time allowed to suspect a process that falls silent
	patience = 9 * second // the same, for one that has been silent before
	forgive  = 1 * second // time allowed to trust a process that is back
	forever  = time.Hour

	streak  = 5         // how many lost messages in a row must not cause a suspicion
	unlucky = "unlucky" // the symptom of a suspicion after a longer streak, which is no fault

	flapping = 3 * second  // when links begin to break again and again,
	learned  = 20 * second // when only one more mistake is allowed,
	mended   = 30 * second // and when the links stop breaking
)

// group is the processes of a run: what happens to them, and what they think of
// each other.
type group struct {
	*play.Stage
	silent [processes][]span // when each of them is down, paused or cut off, in order
	cutOff int               // which one keeps running while it is silent; −1: none
	shaky  int               // the process whose links keep breaking; −1: none

	suspects [processes][processes]bool
	relapses [processes][processes]int // suspicions that began between learned and mended
}

// span is an interval of time that excludes its end.
type span struct{ from, to time.Duration }

func (s span) has(at time.Duration) bool { return at >= s.from && at < s.to }

func newGroup(s *play.Stage) *group { return &group{Stage: s, cutOff: -1, shaky: -1} }

// must says whether by has to suspect of at that moment. If known is false,
// either opinion is allowed. since is when the suspect fell silent.
func (g *group) must(by, of int, at time.Duration) (suspect, known bool, since time.Duration) {
	wait, back, since := notice, time.Duration(0), forever
	if g.shaky == by || g.shaky == of {
		wait = patience
		if (span{flapping, mended + forgive}).has(at) {
			return false, false, since
		}
	}
	for _, id := range [...]int{by, of} {
		for _, s := range g.silent[id] {
			switch {
			case s.has(at) && id == by && by != g.cutOff:
				return false, false, since
			case s.has(at):
				since = min(since, s.from)
			case at >= s.to:
				back = max(back, s.to)
				if id == of || id == g.cutOff {
					wait = patience
				}
			}
		}
	}
	if since < forever {
		return true, at >= max(since, back)+wait, since
	}
	return false, back == 0 || at >= back+forgive, since
}

func (g *group) open() { g.Open(nil, func(sim.ID) string { return "Detector" }) }

// judged performs the run up to end, and finds the first moment at which a process thinks
// what it must not. It looks at each output, and every 10 ms.
func (g *group) judged(end time.Duration) *play.Problem {
	if g.Trial == nil {
		g.open()
	}
	g.Run(end - g.Now())
	next := time.Duration(0)
	for _, e := range append(slices.Clip(g.Events()), sim.Event{At: end}) {
		for ; next < e.At; next += 10 * ms {
			for by := range processes {
				for of := range processes {
					if p := g.wrong(by, of, next); p != nil {
						return p
					}
				}
			}
		}
		if e.Kind == sim.EventStart { // it trusts all others
			g.suspects[e.Node] = [processes]bool{}
		}
		if e.Kind == sim.EventOutput {
			if p := g.note(e); p != nil {
				return p
			}
		}
	}
	return nil
}

// note records a new opinion.
func (g *group) note(e sim.Event) *play.Problem {
	var who sim.ID
	suspect, opinion := false, "Trust"
	switch v := e.Value.(type) {
	case Suspect:
		who, suspect, opinion = v.Who, true, "Suspect"
	case Trust:
		who = v.Who
	default:
		return nil
	}
	by := int(e.Node)
	switch {
	case who == e.Node || who < 0 || who >= processes:
		return play.Wrong(e.At, "itself", "%s output %s for a server that is not one of its peers.", g.name(by), opinion).Blame(e.Node, e.Step)
	case g.suspects[by][who] == suspect:
		return play.Wrong(e.At, "repeated", "%s output %s for %s, although that was already its opinion.", g.name(by), opinion, g.name(int(who))).Blame(e.Node, e.Step)
	}
	g.suspects[by][who] = suspect
	if suspect && (g.shaky == by || g.shaky == int(who)) && (span{learned, mended}).has(e.At) {
		if g.relapses[by][who]++; g.relapses[by][who] > 1 {
			return play.Wrong(e.At, "unlearned", "%s wrongly suspects %s again, although their link has been failing in the same way since %v.",
				g.name(by), g.name(int(who)), flapping).Blame(e.Node, g.latest(by, e.At, outputOf(Trust{who})).Step)
		}
	}
	return g.wrong(by, int(who), e.At)
}

// wrong says whether a process thinks what it must not.
func (g *group) wrong(by, of int, at time.Duration) *play.Problem {
	suspect, known, since := g.must(by, of, at)
	if by == of || !known || g.suspects[by][of] == suspect {
		return nil
	}
	if !suspect {
		kind := "hasty"
		if at < 200*ms {
			kind = "at once"
		} else if at > time.Minute {
			kind = "given up"
		}
		return g.falseSuspicion(by, of, at, kind)
	}
	kind := "missed"
	if by == g.cutOff {
		kind = "alone"
	}
	for _, out := range g.Outputs() {
		if out.At > at && out.Node == sim.ID(by) && out.Value == any(Suspect{sim.ID(of)}) {
			kind = "late"
		}
	}
	if !slices.ContainsFunc(g.Outputs(), func(out sim.Out) bool { _, is := out.Value.(Suspect); return is }) {
		kind = "silent"
	} else if g.cutOff >= 0 && at-since >= patience {
		kind = "unbounded"
	}
	return play.Wrong(at, kind, "%s still trusts %s, which has been silent for %v.",
		g.name(by), g.name(of), (at-since).Round(100*ms)).Blame(sim.ID(by), g.missedAt(by, at))
}

func (g *group) name(id int) string { return g.Config.Names[id] }
