package clocksync

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/internal/text/show"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	ready    = 10 * time.Second // until then a clock may be off
	step     = 10 * ms          // how often clocks are looked at
	patience = 45 * time.Second // a keeper that is silent for longer has stopped asking
)

var rules = []play.Rule{
	{From: "close", Until: "storm", Watch: staysClose, Says: "From 10 s on, a drifting clock is never more than 5 ms off."},
	{From: "storm", Watch: staysClose, Says: "From 10 s on, the clock is never more than 5 ms off, although three messages in ten are delayed and one in five is lost."},
	{From: "smooth", Watch: slews, Says: "The clock never jumps, and no correction makes it run more than 1 % faster or slower."},
}

// correction is a call of Adjust.
type correction struct {
	at, by, over time.Duration
	off          time.Duration // the clock's error just afterwards, which includes a jump
	step         uint64
}

func readCorrection(e sim.Event) correction {
	var byText, overText string
	_, _ = fmt.Sscanf(e.Text, show.ClockAdjusted, &byText, &overText)
	by, _ := time.ParseDuration(byText)
	over, _ := time.ParseDuration(overText)
	return correction{at: e.At, by: by, over: over, off: e.Local - e.At, step: e.Step}
}

// errorAt returns the error that the clock has at a later time, if nothing else corrects it.
func (c correction) errorAt(at time.Duration, rate sim.Rate) time.Duration {
	change := float64(at-c.at) * float64(rate) / float64(1e6*sim.PPM)
	if c.over > 0 {
		change += float64(c.by) * min(1, float64(at-c.at)/float64(c.over))
	}
	return c.off + time.Duration(change)
}

// miss returns how far the correction misses the true time.
func (c correction) miss() time.Duration { return c.errorAt(c.at+c.over, 0).Abs() }

// staysClose finds the first moment at which a clock is too far off.
func staysClose(s *play.Stage) *play.Problem {
	var made [1 + keepers][]correction // the first stands for the clock as it starts
	for _, law := range s.Config.Clocks {
		made[law.Node] = []correction{{off: law.Clock.Offset, step: play.LastStep}}
	}
	events := s.Events()
	for at := ready; at <= s.Now(); at += step {
		for ; len(events) > 0 && events[0].At <= at; events = events[1:] {
			if e := &events[0]; e.Kind == sim.EventClock {
				made[e.Node] = append(made[e.Node], readCorrection(*e))
			}
		}
		for _, law := range s.Config.Clocks {
			list := made[law.Node]
			if off := list[len(list)-1].errorAt(at, law.Clock.Rate).Abs(); off > Close {
				return wrongClock(s, law.Node, at, off, list[1:])
			}
		}
	}
	return nil
}

// slews finds a correction that changes a clock's speed by more than 1 %. It reads the calls of
// Adjust, since looking at the clock misses small jumps.
func slews(s *play.Stage) *play.Problem {
	for _, e := range s.Events() {
		if e.Kind != sim.EventClock {
			continue
		}
		if c := readCorrection(e); c.by.Abs() > c.over/100+rounding {
			how := fmt.Sprintf("over %v, which changes its speed by more than 1 %%", short(c.over))
			if c.over == 0 {
				how = "in one jump"
			}
			return play.Wrong(e.At, "jump", "%s adjusted the clock by %v %s.", s.Config.Names[e.Node], short(c.by), how).Blame(e.Node, e.Step)
		}
	}
	return nil
}

// wrongClock explains a clock's error from the corrections that its keeper has made until then.
func wrongClock(s *play.Stage, id sim.ID, at, off time.Duration, made []correction) *play.Problem {
	asked := backtrack.Last(s.Events(), func(e sim.Event) bool { return e.Kind == sim.EventSend && e.Node == id })
	symptom, cause, reason := "never", play.LastStep, "and has never been adjusted"
	switch {
	case asked.Kind == 0:
		symptom, reason = "silent", "and its Keeper has never asked the server"
	case asked.At <= at && s.Now()-asked.At > patience:
		symptom, reason = "stopped", "and its Keeper has stopped asking the server"
	case len(made) > 0:
		symptom, cause, reason = judgeCorrections(made, at)
	}
	const unit = 10 * time.Microsecond // rounding up keeps the error visibly above the limit
	return play.Wrong(at, symptom, "%s's clock is too far off, %s. Allowed error: %v. Yours: %v.",
		s.Config.Names[id], reason, Close, (off+unit-1).Truncate(unit)).Blame(id, cause)
}

// judgeCorrections says whether a clock's last correction was wrong, is too slow, or was too long ago.
func judgeCorrections(made []correction, at time.Duration) (symptom string, cause uint64, reason string) {
	last := made[len(made)-1]
	switch {
	case last.miss() > Close || last.miss() > Close/2 && at >= last.at+last.over:
		return "wrong", last.step, fmt.Sprintf("and its last correction was wrong by %v", short(last.miss()))
	case at >= last.at+last.over:
		return "overdue", last.step, fmt.Sprintf("and a correction is overdue, because the last one began %v ago", short(at-last.at))
	}
	for _, c := range slices.Backward(made) {
		if c.miss() > Close { // the last correction only makes up for this one
			return "wrong", c.step, fmt.Sprintf("and an earlier correction was wrong by %v", short(c.miss()))
		}
	}
	return "slow", last.step, fmt.Sprintf("and its last correction, which takes %v, is not finished yet", short(last.over))
}
