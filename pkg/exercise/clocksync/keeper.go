package clocksync

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/backtrack"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/internal/text/show"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	ms       = time.Millisecond
	keepers  = 2
	ready    = 10 * time.Second // until then a clock may be off
	step     = 10 * ms          // how often clocks are looked at
	patience = 60 * time.Second // longer than any sensible correction
)

var (
	fast, slow = sim.Uniform(Least, 3*ms), sim.Uniform(20*ms, 150*ms)

	calm  = sim.Link{Latency: sim.Uniform(Least, 4*ms)}
	storm = sim.Link{Loss: .2, Latency: sim.Mixture(sim.Part{Weight: 7, Law: fast}, sim.Part{Weight: 3, Law: slow})}
)

var repertoire = play.Repertoire{
	Config: sim.Config{Nodes: 1 + keepers, Names: []string{"server", "Ann", "Ben"}, Budget: sim.Budget{Events: 200_000}},
	Runs:   20,
	Varied: true,
	Rules: []play.Rule{
		{From: "smooth", Watch: slews, Says: "The clock never jumps, and no correction makes it run more than 1 % faster or slower."},
	},
	Scenarios: []play.Scenario{
		{Name: "close", Points: 20, Play: staysClose, Expect: "From 10 s on, a drifting clock is never more than 5 ms off."},
		{Name: "smooth", Points: 15, Play: calmMinute, Expect: "From 10 s on, the clock is never more than 5 ms off; it never jumps, and no correction makes it run more than 1 % faster or slower."},
		{Name: "storm", Points: 20, Play: weathersStorm, Expect: "From 10 s on, the clock is never more than 5 ms off, although three messages in ten are delayed and one in five is lost."},
	},
}

// judgeClocks makes a run, and finds the first moment at which a clock is too far off.
func judgeClocks(s *play.Stage, link sim.Link, length time.Duration) *play.Problem {
	r := sim.NewRand(s.Config.Seed)
	sign := func() time.Duration { return time.Duration(2*r.IntN(2) - 1) }
	s.Config.Link = link
	for id := range sim.ID(keepers) {
		law := sim.Clock{Offset: sign() * r.Duration(sim.Uniform(10*ms, 20*ms)), Rate: sim.Rate(sign()) * (150 + sim.Rate(r.IntN(50))) * sim.PPM}
		if s.Config.Seed%4 == 0 { // the worst clock that the task allows
			law = sim.Clock{Offset: sign() * 20 * ms, Rate: sim.Rate(sign()) * 200 * sim.PPM}
		}
		s.Config.Clocks = append(s.Config.Clocks, sim.ClockRule{Node: 1 + id, Clock: law})
	}
	server := &play.Cast{Answers: func(me, from sim.ID, message any) []play.Line {
		ask, ok := message.(Ask)
		if !ok {
			return nil
		}
		return []play.Line{{From: me, To: from, After: ms / 2, Message: Tell{ask.T1, s.Now(), s.Now() + ms/2}}}
	}}
	s.Open(server, func(id sim.ID) string {
		if id == Server {
			return ""
		}
		return "Keeper"
	})
	for s.Now() < length && s.Trial.Broken() == nil {
		s.Run(step)
		for id := sim.ID(1); id <= keepers; id++ {
			if s.Now() >= ready && (s.ClockOf(id)-s.Now()).Abs() > Close {
				return wrongClock(s, id)
			}
		}
	}
	return nil
}

// staysClose lasts longer in one run of twenty, to find a keeper that stops asking.
func staysClose(s *play.Stage) *play.Problem {
	if largecase.In(s.Config.Seed, 20) {
		s.Config.Budget.Events *= 5
		return judgeClocks(s, calm, 5*time.Minute)
	}
	return calmMinute(s)
}

func calmMinute(s *play.Stage) *play.Problem { return judgeClocks(s, calm, time.Minute) }

// weathersStorm gives one keeper its later slow replies in streaks of ten, still three in ten. Chance
// alone would rarely expose a keeper that believes the best of a few exchanges.
func weathersStorm(s *play.Stage) *play.Problem {
	unlucky := sim.ID(1 + s.Config.Seed%keepers)
	for n := range uint64(200) {
		delay := fast
		if n%33 < 10 {
			delay = slow
		}
		reply := sim.MessageName{From: Server, To: unlucky, N: 40 + n}
		s.Config.Decisions = append(s.Config.Decisions, sim.Decision{Message: reply, Delays: []time.Duration{s.Rand.Duration(delay)}})
	}
	return judgeClocks(s, storm, time.Minute)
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

// wrongClock lets the run go on to see whether the keeper of the clock asks again.
func wrongClock(s *play.Stage, id sim.ID) *play.Problem {
	now, clock, before := s.Now(), s.ClockOf(id), countAsks(s, id)
	symptom, cause, reason := "never", play.LastStep, "and has never been adjusted"
	if last := backtrack.Last(s.Events(), func(e sim.Event) bool { return e.Kind == sim.EventClock && e.Node == id }); last.Kind != 0 {
		cause = last.Step
		symptom, reason = judgeCorrection(s, last)
	}
	bad := backtrack.Last(s.Events(), func(e sim.Event) bool {
		return e.Kind == sim.EventClock && e.Node == id && readCorrection(e).miss > Close
	})
	if symptom == "slow" && bad.Kind != 0 { // the last correction only makes up for this one
		symptom, cause, reason = "wrong", bad.Step, fmt.Sprintf("and an earlier correction was wrong by %v", short(readCorrection(bad).miss))
	}
	if s.Run(patience); countAsks(s, id) == before {
		symptom, cause, reason = "stopped", play.LastStep, "and its Keeper has stopped asking the server"
	}
	if before == 0 {
		symptom, reason = "silent", "and its Keeper has never asked the server"
	}
	const unit = 10 * time.Microsecond // rounding up keeps the error visibly above the limit
	off := ((clock - now).Abs() + unit - 1).Truncate(unit)
	return play.Wrong(now, symptom, "%s's clock is too far off, %s. Allowed error: %v. Yours: %v.", s.Config.Names[id], reason, Close, off).Blame(id, cause)
}

// correction is a call of Adjust, and how far it misses the true time.
type correction struct{ by, over, miss time.Duration }

func readCorrection(e sim.Event) correction {
	var byText, overText string
	_, _ = fmt.Sscanf(e.Text, show.ClockAdjusted, &byText, &overText)
	by, _ := time.ParseDuration(byText)
	over, _ := time.ParseDuration(overText)
	target := e.Local // a step is already in it
	if over != 0 {
		target += by
	}
	return correction{by, over, (target - e.At).Abs()}
}

// judgeCorrection says whether a clock's last correction was wrong, is too slow, or was too long ago.
func judgeCorrection(s *play.Stage, e sim.Event) (symptom, reason string) {
	switch c := readCorrection(e); {
	case c.miss > Close/2:
		return "wrong", fmt.Sprintf("and its last correction was wrong by %v", short(c.miss))
	case s.Now() < e.At+c.over:
		return "slow", fmt.Sprintf("and its last correction, which takes %v, is not finished yet", short(c.over))
	}
	return "overdue", fmt.Sprintf("and a correction is overdue, because the last one began %v ago", short(s.Now()-e.At))
}

// countAsks is how often a keeper has sent the server something.
func countAsks(s *play.Stage, id sim.ID) (n int) {
	for _, e := range s.Events() {
		if e.Kind == sim.EventSend && e.Node == id {
			n++
		}
	}
	return n
}
