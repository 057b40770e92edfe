// Package validate proves an exercise finished, or says what is missing: its
// solution and at least three other right versions earn everything, its stub
// and a submission that does nothing earn nothing, and at least five wrong
// versions fail a check, and none gets the hint of another
// mistake. Start with [Exercise].
package validate

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/course/version"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// How many versions an exercise needs beside its solution.
const (
	leastRight = 3
	leastWrong = 5
)

// Options say how thoroughly an exercise is tried.
type Options struct {
	// Windows is how many windows of seeds are tried. A window has the runs of one grading. The
	// first is the public one, which is always tried, and the others are like a secret's.
	Windows int
	// Seeds is the least number of runs that a right version must pass in each check and window.
	Seeds int
	// Full also tries the other right versions in the sandbox, and a wrong one for each check.
	// Otherwise only the solution is tried there.
	Full bool
	// Write keeps the exercise's table of mistakes up to date. Else a table that
	// is not is a problem.
	Write bool
	// Done is called after each version. Nil: nobody is told.
	Done func(done, total int)
}

// Finding is what came of one version.
type Finding struct {
	Version string
	Story   string
	// Fails are the checks that it failed.
	Fails []string
	// Problems are sentences; none: it is as it must be.
	Problems []string
}

// Report is what came of an exercise.
type Report struct {
	Exercise string
	Findings []Finding
	// Missing are what the exercise lacks as a whole, in sentences.
	Missing []string
}

// Finished says whether nothing is wrong or missing.
func (r Report) Finished() bool {
	for _, f := range r.Findings {
		if len(f.Problems) > 0 {
			return false
		}
	}
	return len(r.Missing) == 0
}

// trial is an exercise that is being tried.
type trial struct {
	exercise *exercise.Exercise
	grader   *verdict.Grader
	root     string
	options  Options
	solution sandbox.Source
	text     string // of the solution, to be changed by versions
	natives  *natives
}

// Exercise tries the exercise of the clone at root. An error means that it
// could not be tried.
func Exercise(ctx context.Context, root string, g *verdict.Grader, e *exercise.Exercise, o Options) (Report, error) {
	t := &trial{exercise: e, grader: g, root: root, options: o}
	report := Report{Exercise: e.Name}
	solution, err := t.extract(release.Solutions)
	if err != nil {
		return report, err
	}
	t.solution, t.text = solution, version.Plain(solution.Code)
	versions, err := version.Read(t.versions())
	if err != nil {
		return report, err
	}
	report.Missing = t.missing(versions)
	entries := t.entries(append([]job{t.reference(), t.stub(), t.nothing()}, t.jobs(versions)...))
	if t.natives, err = t.compile(ctx, entries); err != nil {
		return report, err
	}
	defer t.natives.close()
	if problem, err := t.answers(ctx, entries); problem != "" || err != nil {
		report.Missing = append(report.Missing, problem)
		return report, err
	}
	judged, err := t.all(ctx, entries)
	if err != nil {
		return report, err
	}
	specific, err := t.specifics(ctx, entries, judged)
	if err != nil {
		return report, err
	}
	known := *e
	known.Mistakes = observed(entries, judged, specific)
	problem, err := t.record(known.Mistakes)
	if problem != "" {
		report.Missing = append(report.Missing, problem)
	}
	for i, entry := range entries {
		report.Findings = append(report.Findings, t.finding(entry, judged[i], &known))
	}
	return report, err
}

// versions is the folder of the exercise's versions.
func (t *trial) versions() string {
	inside := strings.TrimPrefix(t.exercise.Package, "github.com/faultline-go/faultline/")
	return filepath.Join(t.root, filepath.FromSlash(inside), layout.Versions)
}

// extract takes the submission out of the exercise's notebook in a folder.
func (t *trial) extract(folder string) (sandbox.Source, error) {
	path := filepath.Join(t.root, folder, t.exercise.Name+release.NotebookFile)
	n, err := notebook.Read(path)
	if err != nil {
		return sandbox.Source{}, err
	}
	if folder == release.Solutions {
		carryParts(n, filepath.Dir(path))
	}
	source, err := verdict.Extract(n, t.exercise)
	if err != nil {
		return source, fmt.Errorf("%s: %w", path, err)
	}
	return source, nil
}

func (t *trial) missing(versions []version.Version) (missing []string) {
	right, wrong := 0, 0
	for _, v := range versions {
		if v.Wrong() {
			wrong++
		} else {
			right++
		}
	}
	if right < leastRight {
		missing = append(missing, fmt.Sprintf("It has %d right versions beside its solution, and needs %d.", right, leastRight))
	}
	if wrong < leastWrong {
		missing = append(missing, fmt.Sprintf("It has %d wrong versions, and needs %d.", wrong, leastWrong))
	}
	if len(t.exercise.Hints) == 0 && len(t.exercise.LaterHints) == 0 {
		missing = append(missing, "It has no LaterHints for students who ask for help.")
	}
	if _, err := release.Original(t.root, t.exercise); err != nil {
		missing = append(missing, fmt.Sprintf("It cannot be released: %v.", err))
	}
	return missing
}
