package gradebook

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/system/parallel"
)

// Revisions dates the notebooks in repositories, and adds the earlier versions that could earn
// more: the last commit before the deadline, and the last one of each late day that costs less.
func (b *Book) Revisions(ctx context.Context, submissions []collect.Submission) ([]collect.Submission, error) {
	course, terms := b.stateRules().Index(), map[int]rules.Term{}
	for i, s := range submissions {
		if s.Repository == "" || s.Kind != collect.Work || !b.dated(s.Exercise) {
			continue
		}
		w := Attempt{Attempt: rules.Attempt{Exercise: s.Exercise}, Submission: s, assignment: b.assignment(s.Assignment)}
		b.readOwner(&w)
		if owners := course.Owners(w.Attempt, s.Exercise); len(owners) > 0 {
			terms[i] = course.Term(owners[0], s.Exercise) // the members of a team have the same dates
		}
	}
	versions := make([][]collect.Submission, len(submissions))
	_, err := parallel.Each(ctx, 0, len(submissions), nil, func(i int) error {
		versions[i] = submissions[i : i+1]
		if term, isDated := terms[i]; isDated {
			versions[i] = versionsOf(submissions[i], term)
		}
		return nil
	})
	return slices.Concat(versions...), cmp.Or(ctx.Err(), err)
}

// versionsOf returns a file with its last commit, and then the revisions that could earn more than the later ones.
func versionsOf(s collect.Submission, term rules.Term) []collect.Submission {
	history := s.History()
	if len(history) == 0 {
		return []collect.Submission{s}
	}
	versions := []collect.Submission{s}
	if last := s.At(history[0]); last.Content() == s.Content() {
		versions[0].Commit = history[0]
	} else {
		versions = append(versions, last)
	}
	cost := func(at time.Time) float64 {
		if rules.DaysLate(term.Due, at) == 0 {
			return -1 // even without a penalty, the version at the deadline is an attempt
		}
		return term.Penalty(at)
	}
	surely, possibly := cost(history[0].Time), cost(history[0].Earliest)
	for _, r := range history[1:] {
		if cost(r.Time) < surely || cost(r.Earliest) < possibly {
			surely, possibly = min(surely, cost(r.Time)), min(possibly, cost(r.Earliest))
			versions = append(versions, s.At(r))
		}
	}
	return versions
}

// dateCommit sets what git knows about the time of a version.
func (w *Attempt) dateCommit() {
	commit := w.Submission.Commit
	w.setTime(commit.Time, byGit, "the time of the commit")
	switch {
	case commit.Earliest.Equal(commit.Time):
		return
	case commit.Earliest.IsZero():
		w.When.Doubt = fmt.Sprintf("the history of this shallow clone begins on %s; run git fetch --unshallow in it", rules.Minute(commit.Time))
		w.doubt("%s is a shallow clone, which lacks earlier commits: run git fetch --unshallow in it", w.Submission.Repository)
	default:
		w.When.Doubt = fmt.Sprintf("its author's date is %s, but it was committed on %s, as after a rebase or an amended commit; look up when it was first pushed", rules.Minute(commit.Earliest), rules.Minute(commit.Time))
	}
	w.When.Evidence, w.When.Earliest = rules.Between, commit.Earliest
}
