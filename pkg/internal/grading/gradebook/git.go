package gradebook

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/system/parallel"
)

// Revisions adds earlier versions of the notebooks whose last commit is late: the last
// commit before the deadline, and the last one of each late day that costs less. It
// also removes the repository from submissions whose commits do not show when they
// were handed in.
func (b *Book) Revisions(ctx context.Context, submissions []verdict.Submission) []verdict.Submission {
	if !slices.ContainsFunc(b.Class.Exercises, func(e *exercise.Exercise) bool { return b.dated(e.Name) }) {
		return submissions
	}
	submissions = slices.Clone(submissions)
	b.ignoreSharedRepositories(submissions)
	histories := make([]history, len(submissions))
	_, _ = parallel.Each(ctx, 0, len(submissions), nil, func(i int) error { // grading reports an interruption
		histories[i] = b.historyOf(submissions[i])
		return nil
	})
	owners := make([]work, len(submissions))
	for i, s := range submissions {
		if histories[i].revisions != nil {
			owners[i].report = verdict.Report{From: s, Exercise: histories[i].exercise}
			b.readOwner(&owners[i], nil)
		}
	}
	course := b.stateRules().Index()
	var all []verdict.Submission
	for i, s := range submissions {
		h := histories[i]
		if h.revisions == nil {
			all = append(all, s)
			continue
		}
		if b.revisions[[2]string{s.Path, ""}] = h.revisions[0]; h.revisions[len(h.revisions)-1].Earliest.IsZero() {
			b.warn("%s is a shallow clone, which lacks earlier commits: run git fetch --unshallow in it", s.Repository)
		}
		if h.uncommitted {
			b.warn("%s differs from its last commit, so the time of the commit does not count for it", s.Name)
			current := s
			current.Repository = ""
			all = append(all, current)
		} else {
			all = append(all, s)
		}
		for _, student := range course.Owners(owners[i].Attempt, h.exercise) {
			all = append(all, b.earlier(s, h, course.Term(student, h.exercise))...)
			break // the members of a team have the same dates
		}
	}
	return all
}

// ignoreSharedRepositories handles a repository with the work of several students. It is
// usually the instructor's, and then its commits show when the work was collected.
func (b *Book) ignoreSharedRepositories(submissions []verdict.Submission) {
	owner, shared := map[string]string{}, map[string]bool{}
	for _, s := range submissions {
		if other, seen := owner[s.Repository]; seen && other != s.Student && s.Repository != "" && s.Origin.System == "" {
			shared[s.Repository] = true
		}
		owner[s.Repository] = s.Student
	}
	for i, s := range submissions {
		if shared[s.Repository] {
			b.warn("the repository %s has the work of several students, so its commits do not count as times of submission", s.Repository)
			submissions[i].Repository = ""
		}
	}
}

// history is what git knows about a notebook that has a deadline.
type history struct {
	exercise    string
	revisions   []roster.Revision // newest first
	uncommitted bool
}

func (b *Book) historyOf(s verdict.Submission) (h history) {
	if s.Repository == "" || s.Origin.System != "" || s.Problem != "" {
		return h
	}
	h.exercise = s.As
	if e, err := verdict.Identify(s.Path, b.Class.Exercises); err == nil {
		h.exercise = e.Name
	} else if h.exercise == "" {
		h.exercise = b.namedIn(s.Path) // the last commit may have broken the file
	}
	if !b.dated(h.exercise) {
		return h
	}
	if h.revisions = roster.History(s.Repository, s.Path); len(h.revisions) > 0 {
		h.uncommitted = differs(s, h.revisions[0])
	}
	return h
}

// namedIn returns the exercise whose name is part of a path, or "".
func (b *Book) namedIn(path string) string {
	for _, e := range b.Class.Exercises {
		if strings.Contains(path, e.Name) {
			return e.Name
		}
	}
	return ""
}

// differs reports whether the file has changed since a revision, apart from line endings.
func differs(s verdict.Submission, last roster.Revision) bool {
	const limit = 100 << 20
	if info, err := os.Lstat(s.Path); err != nil || !info.Mode().IsRegular() || info.Size() > limit {
		return false // grading says what is wrong with the file
	}
	now, err := os.ReadFile(s.Path)
	if err != nil {
		return false
	}
	then, err := last.Content(s.Repository, limit)
	return err != nil || !bytes.Equal(bytes.ReplaceAll(now, []byte("\r"), nil), bytes.ReplaceAll(then, []byte("\r"), nil))
}

// earlier returns the revisions that could earn more than the later ones.
func (b *Book) earlier(s verdict.Submission, h history, term rules.Term) (attempts []verdict.Submission) {
	cost := func(at time.Time) float64 {
		if roster.DaysLate(term.Due, at) == 0 {
			return -1 // even without a penalty, the version at the deadline is an attempt
		}
		return term.Penalty(at)
	}
	surely, possibly := cost(h.revisions[0].Time), cost(h.revisions[0].Earliest)
	for _, r := range h.revisions[1:] {
		if cost(r.Time) < surely || cost(r.Earliest) < possibly {
			surely, possibly = min(surely, cost(r.Time)), min(possibly, cost(r.Earliest))
			s.Revision, s.Origin.Time, b.revisions[[2]string{s.Path, r.Name}] = r.Name, r.Time, r
			attempts = append(attempts, s)
		}
	}
	return attempts
}

// committed returns what git knows about the time of a version.
func (b *Book) committed(r verdict.Report) rules.When {
	when := rules.When{Evidence: rules.Exact, At: r.HandedIn, Source: "the time of the commit"}
	revision, known := b.revisions[[2]string{r.From.Path, r.From.Revision}]
	switch {
	case !known || revision.Earliest.Equal(revision.Time):
		return when
	case revision.Earliest.IsZero():
		when.Doubt = fmt.Sprintf("the history of this shallow clone begins on %s; run git fetch --unshallow in it", rules.Minute(revision.Time))
	default:
		when.Doubt = fmt.Sprintf("its author's date is %s, but it was committed on %s, as after a rebase or an amended commit; look up when it was first pushed", rules.Minute(revision.Earliest), rules.Minute(revision.Time))
	}
	when.Evidence, when.Earliest = rules.Between, revision.Earliest
	return when
}

// bestRevisions keeps one report for each file and student: that of the version with the
// most points. If that is an earlier version, its note says what the latest one earned.
func bestRevisions(reports []verdict.Report) (kept []verdict.Report) {
	type file struct{ student, exercise, path string }
	at, latest := map[file]int{}, map[int]verdict.Report{}
	for _, r := range reports {
		key := file{r.Student, r.Exercise, r.From.Path}
		i, seen := at[key]
		switch {
		case !seen || r.From.Revision == "":
			at[key], latest[len(kept)] = len(kept), r
			kept = append(kept, r)
		case kept[i].Broken: // no grade is given before all attempts have been judged
		case r.Broken:
			kept[i] = r
		case r.Judged() && (!kept[i].Judged() || r.Points() > kept[i].Points()):
			last := "cannot be graded"
			if l := latest[i]; l.Judged() {
				last = fmt.Sprintf("has %s points from the checks, of which %s would count", roster.Number(float64(l.Score)), roster.Number(l.Points()))
			}
			r.Note = strings.TrimSpace(fmt.Sprintf("%s This is the version of commit %.8s (%s), which is the best attempt. The latest version %s.",
				r.Note, r.From.Revision, r.HandedIn.Local().Format("2006-01-02 15:04"), last))
			kept[i] = r
		}
	}
	return kept
}
