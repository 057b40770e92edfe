package simtest

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/system/copies"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/sim"
)

// In a web page, copies of the cell's program help with a search. They make its runs from the last
// one backwards, and report those that pass. The search goes forwards, and uses a report in place of
// a run only if that run would have been the same. It makes all other runs itself and never waits,
// so a copy that is slow, fails or hangs cannot change the result.

// pool starts the copies. Its methods are those of package copies.
type pool interface {
	// wanted returns how many copies to start, now that some of the runs are done.
	wanted(done, runs int) int
	start(s share, hear func(report string)) (stop func())
	yield()
}

// share asks a copy for the runs Last, Last-Step, and so on. The Checksum of the first run
// exposes a copy that has another Spec, as it may if the cell uses math/rand or the wall clock.
type share struct {
	Last, Step int
	Checksum   uint64
}

// report describes the N-th run, which has passed in a copy.
type report struct {
	N      int
	States []uint64
	Tally  tally
}

// helpers are the copies of one search.
type helpers struct {
	pool
	tried   *coverage
	runs    int
	started bool
	stops   []func() // of the copies that have not been stopped
	reports map[int]report
}

// skip is the search's explore.Rules.Skip. It adds a skipped run to the coverage.
func (h *helpers) skip(n int, known map[uint64]bool) bool {
	if !h.started && n > 0 {
		h.startCopies(h.wanted(n, h.runs))
	}
	if h.stops != nil && n%(h.runs/100+1) == 0 {
		h.yield()
	}
	r, has := h.reports[n]
	if !has {
		return false
	}
	h.stop() // the copies have met the search
	isNew := func(state uint64) bool { return !known[state] }
	if slices.ContainsFunc(r.States, isNew) || h.tried.isLooking() {
		return false
	}
	h.tried.add(r.Tally)
	return true
}

func (h *helpers) startCopies(count int) {
	for i := range count {
		h.started = true
		h.stops = append(h.stops, h.start(share{h.runs - 1 - i, count, h.tried.checksum}, h.hear))
	}
}

func (h *helpers) hear(text string) {
	var r report
	if json.Unmarshal([]byte(text), &r) == nil {
		h.reports[r.N] = r
	}
}

func (h *helpers) stop() {
	for _, stop := range h.stops {
		stop()
	}
	h.stops = nil
}

// runAhead makes the runs of a share, as a copy.
func (s *Spec) runAhead(share share, send func(report string)) {
	s.adapt(context.Background())
	rules, isSameSpec := s.rules(), false
	rules.Ahead = func(yield func(int) bool) {
		goesOn := yield(0)
		for n := share.Last; n > 0 && goesOn && isSameSpec; n -= share.Step {
			goesOn = yield(n)
		}
	}
	rules.PassedAhead = func(w *sim.World, n int, reach explore.Reach) {
		if n == 0 {
			isSameSpec = w.Checksum() == share.Checksum
			return
		}
		t := s.tallyOf(w)
		t.addCounts(reach.Answered, reach.Faults)
		if t.Events >= maxEvents || isAudited(n) && !s.passesAudit(w, t.Timers) {
			return
		}
		text, _ := json.Marshal(report{n, reach.States, t}) // it has only integers and strings
		send(string(text))
	}
	// The search meets any error itself.
	_, _ = s.searchUnder(context.Background(), rules, s.newCoverage(), cmp.Or(s.Runs, defaultRuns))
}

// passesAudit reports whether an audit of a run has nothing to say. It notes the run's timers.
func (s *Spec) passesAudit(w *sim.World, seen timers) bool {
	a := auditor{timers: seen}
	return a.audit(s, w.Schedule(), w.Now()) == nil && a.harmless == nil
}

// searchKind is the live.Key by which a copy finds the search that it helps.
const searchKind = "search"

// webPool is the pool of a notebook's search. Each copy repeats the cell, with its share as the question.
type webPool struct {
	key   string
	began time.Time
}

func (p webPool) wanted(done, runs int) int {
	if !copies.AreWorthStarting(time.Since(p.began), done, runs) {
		return 0
	}
	return copies.Beside()
}

func (p webPool) start(s share, hear func(string)) (stop func()) {
	return copies.Start(copies.Order{Repeat: live.Asking(p.key, s)}, hear)
}

func (webPool) yield() { copies.Yield() }

// helpSearch is claim.Help.
func helpSearch(argument any) {
	question, isAsked := live.Question(live.Key(searchKind))
	if !isAsked {
		return
	}
	var s share
	if spec, is := argument.(Spec); is && json.Unmarshal(question, &s) == nil {
		spec.runAhead(s, copies.Report)
	}
	live.Answer(nil)
}
