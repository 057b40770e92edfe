package collect

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// A delivery is the files of one owner in one download, or in the owner's folder.

// deliveries sorts files whose origin is set into deliveries.
func deliveries(files []*File) [][]*File {
	return groupBy(files, func(f *File) Origin {
		o := f.origin
		o.Late = false
		return o
	})
}

// sorter turns deliveries into submissions.
type sorter struct {
	known []*exercise.Exercise
	// wanted are the exercises whose notebooks count here.
	wanted []*exercise.Exercise
	// isDeclared reports that every delivery is meant for the wanted exercises. Otherwise only
	// the notebooks and their paths say what they are for.
	isDeclared bool
}

// sort sets the fates of a delivery's files, and returns its submissions.
func (s sorter) sort(files []*File) (list []Submission) {
	var others []*File
	for _, f := range files {
		found := s.sortFile(f)
		list = append(list, found...)
		if f.Fate == Beside && f.form != emptyFolder {
			others = append(others, f)
		}
	}
	if slices.ContainsFunc(list, func(one Submission) bool { return one.Kind == Work }) {
		others = slices.DeleteFunc(others, func(f *File) bool { return blackboardReceipt.MatchString(f.Path) })
	} else if i := slices.IndexFunc(others, func(f *File) bool { return f.form == script }); i >= 0 {
		return append(list, s.unreadable(others[i])...) // it may be a resubmission
	}
	for _, e := range s.lacking(list) {
		if len(others) > 0 {
			list = append(list, inPlaceOf(e, others))
		} else if len(list) == 0 || list[0].Kind == Empty {
			empty := files[0].submission(Empty, e)
			empty.Problem = "nothing was handed in: the folder is empty"
			list = append(list, empty)
		}
	}
	return list
}

// lacking returns the exercises that a delivery should have had. A nil stands for any exercise.
func (s sorter) lacking(list []Submission) []*exercise.Exercise {
	if !s.isDeclared && len(list) == 0 {
		return []*exercise.Exercise{nil}
	}
	return slices.DeleteFunc(slices.Clone(s.wanted), func(e *exercise.Exercise) bool {
		return !s.isDeclared || slices.ContainsFunc(list, func(one Submission) bool { return one.Exercise == e.Name })
	})
}

func (s sorter) sortFile(f *File) []Submission {
	f.Fate = Beside
	switch f.form {
	case readable:
		return s.sortNotebook(f)
	case damaged:
		return s.unreadable(f)
	}
	return nil
}

// pathOf returns the part of a file's path that may name its exercise.
func (s sorter) pathOf(f *File) string {
	if s.isDeclared {
		return filepath.Base(f.Path)
	}
	return f.Path
}

func (s sorter) sortNotebook(f *File) (list []Submission) {
	e, err := identify(f.notebook, s.pathOf(f), s.known)
	if errors.Is(err, errNameless) {
		fitting := answered(f.notebook, s.wanted)
		if s.isDeclared && len(fitting) == 1 {
			e, err, fitting = fitting[0], nil, nil
		}
		for _, possible := range fitting {
			f.problem = notebook.Instead("a notebook without the exercise's title and checks", possible.Name+".ipynb")
			list = append(list, f.submission(OtherFiles, possible))
		}
	}
	switch {
	case err != nil:
		f.problem, f.Note = err, err.Error()
		return list
	case !slices.Contains(s.wanted, e):
		f.Note = "a notebook of " + number(e.Name) + ", which does not count here"
		return []Submission{f.submission(Elsewhere, e)}
	}
	f.Fate, f.Note = Attempt, number(e.Name)
	return []Submission{f.submission(Work, e)}
}

// unreadable returns a submission for each exercise whose notebook a file may hide.
func (s sorter) unreadable(f *File) (list []Submission) {
	f.Note = f.problem.Error()
	possible := []*exercise.Exercise{named(s.pathOf(f), s.known)}
	switch {
	case possible[0] == nil && s.isDeclared:
		possible = s.wanted
	case possible[0] != nil && !slices.Contains(s.wanted, possible[0]):
		return nil
	}
	f.Fate = NotRead
	for _, e := range possible {
		list = append(list, f.submission(Work, e))
	}
	return list
}

// inPlaceOf returns the submission that stands for other files than an exercise's notebook.
func inPlaceOf(e *exercise.Exercise, files []*File) Submission {
	const mostNamed = 3
	s := files[0].submission(OtherFiles, e)
	s.notebook, s.content = nil, ""
	if s.Problem != "" && len(files) == 1 {
		return s
	}
	names := convert.All(files[:min(len(files), mostNamed)], func(f *File) string { return filepath.Base(f.Path) })
	what := "no notebook"
	if e != nil {
		what += " of " + number(e.Name)
	}
	s.Problem = sandbox.Shown(what + " was handed in, only " + strings.Join(names, ", "))
	if more := len(files) - mostNamed; more > 0 {
		s.Problem += fmt.Sprintf(" and %d more", more)
	}
	return s
}
