package oral

import (
	"cmp"
	"math"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The search is bounded by counts, so that its result does not depend on the machine. Only for
// slow code is it cut short by processor time; see surveyTime.
const (
	surveyRuns     = 16     // at least; every check gets the same number
	surveyedEvents = 80     // of each run
	surveyWork     = 25_000 // events, after which no further seed is tried
	changeWork     = 40_000 // events for trying changes
	mostTrials     = 300    // runs with a change
	enoughChanges  = 5      // whose answer is not obvious, to choose the best from
	perPath        = 6      // events that are kept of those that run the same lines
	mostPictures   = 24     // runs to get a picture
)

// search looks for the best questions on a submission.
type search struct {
	*source
	recorder *recorder
	random   *sim.Rand
	events   []*event // those that a page can describe
	steps    int      // the most that a surveyed event took
	passed   bool     // some run has passed its check
}

// questions passes ever better sets of questions to save. The earlier sets are needed if a change
// causes an endless loop in code that is not the student's, which ends only with this process.
func (s *search) questions(save func([]*draft)) {
	s.survey()
	senders, nexts := varied(s.drafts(s.sender)), varied(s.drafts(s.next))
	pictures, tried := map[*draft]string{}, 0
	pictured := func(d *draft) bool {
		if _, known := pictures[d]; !known && tried < mostPictures {
			pictures[d], tried = s.recorder.picture(d.versions[0]), tried+1
		}
		d.Picture = pictures[d]
		return d.Picture != ""
	}
	first := choose(nexts, senders, nil, pictured)
	save(first)
	s.changes(func(changes []*draft) bool {
		chosen := choose(nexts, senders, changes, pictured)
		save(chosen)
		return len(chosen) > len(first)
	})
}

// choose returns the best set of independent questions, with up to one of each kind, in the order
// of a page. The lists are sorted by score.
func choose(nexts, senders, changes []*draft, pictured func(*draft) bool) []*draft {
	type set struct {
		next   *draft
		drafts []*draft
		score  float64
	}
	// The best question of one kind can exclude all of another, so compare whole sets. Nil stands for none.
	var sets []set
	for _, change := range append(slices.Clone(changes), nil) {
		for _, next := range append(slices.Clone(nexts), nil) {
			if next != nil && change != nil && !independent(next, change) {
				continue
			}
			best := set{next: next, score: math.Inf(-1)}
			for _, sender := range append(slices.Clone(senders), nil) {
				drafts := slices.DeleteFunc([]*draft{next, sender, change}, func(d *draft) bool { return d == nil })
				clashes := func(d *draft) bool { return d != sender && !independent(sender, d) }
				if score := worth(drafts); score > best.score && (sender == nil || !slices.ContainsFunc(drafts, clashes)) {
					best.drafts, best.score = drafts, score
				}
			}
			sets = append(sets, best)
		}
	}
	slices.SortStableFunc(sets, func(a, b set) int { return cmp.Compare(b.score, a.score) })
	return sets[slices.IndexFunc(sets, func(s set) bool { return s.next == nil || pictured(s.next) })].drafts
}

// worth returns the score of a set of questions. A further question outweighs everything else.
func worth(drafts []*draft) (score float64) {
	for i, d := range drafts {
		score += 1000 + d.score
		for _, other := range drafts[:i] {
			score -= resemblance(d, other)
		}
	}
	return score
}

// varied returns the first few drafts of each group of similar ones.
func varied(drafts []*draft) []*draft {
	count := map[string]int{}
	return slices.DeleteFunc(drafts, func(d *draft) bool {
		group := d.Message + d.versions[0].path()
		count[group]++
		return count[group] > perPath
	})
}

// survey runs the checks with seeds that students do not have, and keeps a sample of the events.
func (s *search) survey() {
	var all []*event
	checks := s.recorder.exercise.Checks
	for round := 0; round*len(checks) < surveyRuns && (round == 0 || s.recorder.work < surveyWork); round++ {
		for _, c := range checks {
			if spent() > surveyTime {
				break
			}
			r := &run{check: c, seed: exercise.Hidden + s.random.Uint64N(exercise.Hidden)}
			outcome, events := s.recorder.play(r, plan{end: surveyedEvents, seen: func(e *event) bool {
				all, s.steps = append(all, e), max(s.steps, e.steps)
				return true
			}})
			r.events, r.passed = events, outcome.Passed
			s.passed = s.passed || r.passed && events > 0
		}
	}
	kept := map[string]int{}
	for _, i := range s.random.Perm(len(all)) {
		// The events of short runs that pass are kept separately, because changes are tried on them.
		e := all[i]
		group := e.path()
		if e.run.passed {
			group += e.run.check.Name
		}
		if kept[group] < perPath && s.newDraft("", nil, e) != nil {
			kept[group]++
			s.events = append(s.events, e)
		}
	}
}

// drafts returns the questions that ask makes of the events, the best first.
func (s *search) drafts(ask func(*event) *draft) (list []*draft) {
	for _, e := range s.events {
		if d := ask(e); d != nil {
			list = append(list, d)
		}
	}
	return s.ranked(list)
}

// ranked sorts drafts by their scores. Some noise gives students with similar code different questions.
func (s *search) ranked(list []*draft) []*draft {
	for _, d := range list {
		d.score += 3 * s.random.Float64()
	}
	slices.SortStableFunc(list, bestFirst)
	return list
}

func bestFirst(a, b *draft) int { return cmp.Compare(b.score, a.score) }

// changes calls found now and then with all questions on changes so far, the best first.
// Found reports whether one of them fits beside the other questions; until then, the search goes on.
// Each change is switched on for a single event of a run that passes its check. If the run then
// fails, that event is the cause.
func (s *search) changes(found func([]*draft) bool) {
	var list []*draft
	fits := false
	candidates := make([][]*event, len(s.Changes))
	for i, c := range s.Changes {
		for _, e := range s.events {
			if e.run.passed && slices.Contains(e.ran, c.At.Line) {
				candidates[i] = append(candidates[i], e)
			}
		}
		cost := map[*event]float64{}
		for _, e := range candidates[i] {
			cost[e] = float64(e.run.events+100) * (0.2 + s.random.Float64())
		}
		slices.SortStableFunc(candidates[i], func(a, b *event) int { return cmp.Compare(cost[a], cost[b]) })
	}
	limit, order := s.recorder.work+changeWork, s.random.Perm(len(s.Changes))
	for trials, before, good := 0, -1, 0; trials > before; {
		before = trials
		for _, i := range order {
			if len(candidates[i]) == 0 || trials == mostTrials || s.recorder.work > limit || fits && good >= enoughChanges || spent() > changeTime {
				continue
			}
			d := s.try(i, candidates[i][0])
			trials, candidates[i] = trials+1, candidates[i][1:]
			if d == nil {
				continue
			}
			if !d.obvious {
				good++
			}
			list, candidates[i] = append(list, s.ranked([]*draft{d})...), nil
			slices.SortStableFunc(list, bestFirst)
			if !fits { // comparing the sets takes time
				fits = found(list)
			}
		}
	}
	found(list)
}

// try returns the question on a change in one event, or nil if the change does no harm there.
func (s *search) try(change int, right *event) (d *draft) {
	c := s.Changes[change]
	steps := min(1000+4*s.steps, endless) // many changes cause an endless loop
	outcome, _ := s.recorder.play(right.run, plan{first: right.index, end: right.index + 1, change: change + 1, steps: steps, seen: func(wrong *event) bool {
		if wrong.trigger == right.trigger && slices.Equal(wrong.before, right.before) {
			d = s.change(c, right, wrong)
		}
		return d != nil
	}})
	if d == nil || outcome.Passed || outcome.Symptom == stopped || outcome.Symptom == "broken" || outcome.Symptom == wording.Flood {
		return nil
	}
	d.Failure = outcome.Message
	if s.statements[c.At.Line].sends {
		d.score -= 8 // the effect can be read from the line itself
	}
	return d
}
