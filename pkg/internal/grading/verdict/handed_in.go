package verdict

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// handedIn returns the submissions among the files, in their order:
//
//   - A notebook counts, and so does a file that may hide one, such as a damaged archive.
//   - Another file stands in for each exercise that it names, if that notebook is absent.
//   - Any other file is ignored, unless the student's part of its download has no notebook.
func (c Class) handedIn(found []finding) []Submission {
	own, parts := map[string][]finding{}, map[[2]string][]finding{}
	for _, f := range found {
		own[f.submission.Student] = append(own[f.submission.Student], f)
		parts[f.part()] = append(parts[f.part()], f)
	}
	var list []Submission
	counted := map[[2]string]bool{} // the parts that have work
	for _, f := range found {
		submissions := c.submissionsOf(f, own[f.submission.Student])
		list = append(list, submissions...)
		counted[f.part()] = counted[f.part()] || len(submissions) > 0
	}
	for _, f := range found {
		if !counted[f.part()] {
			list = append(list, instead(parts[f.part()], own[f.submission.Student])...)
			counted[f.part()] = true
		}
	}
	order := map[string]int{}
	for i, f := range found {
		order[f.path] = i
	}
	slices.SortStableFunc(list, func(a, b Submission) int { return cmp.Compare(order[a.Path], order[b.Path]) })
	return list
}

// submissionsOf returns what a file counts as, given all files of its student.
func (c Class) submissionsOf(f finding, own []finding) (list []Submission) {
	var w wrongFile
	switch s := f.submission; {
	case f.isNotebook():
		if f.Exercise != "" || f.given || c.Only != nil || len(c.Exercises) == 0 {
			return []Submission{s}
		}
		n, err := s.Read()
		if err == nil {
			_, err = identify(n, f.path, c.Exercises)
		}
		if !errors.Is(err, errNameless) {
			return []Submission{s} // grading says what is wrong with it
		}
		w = c.examineScratch(n)
	case f.problem != "" && f.Exercise == "":
		s.Problem = s.Name + ": " + f.problem
		return []Submission{s}
	case f.problem != "":
		w = wrongFile{names: []*exercise.Exercise{named(f.path, c.Exercises)}, hasWork: true}
	case !f.empty && len(own) <= mostOpened:
		w = c.examine(f)
	}
	if len(w.names) == 0 {
		return nil
	}
	anywhere, beside := c.notebooksOf(own, filepath.Dir(f.path))
	isResubmission := w.hasWork && !slices.ContainsFunc(w.names, func(e *exercise.Exercise) bool { return beside[e] })
	for _, e := range w.names {
		if !anywhere[e] || isResubmission {
			list = append(list, w.inPlaceOf(e, f))
		}
	}
	return list
}

// notebooksOf returns the exercises of which there is a notebook, and those whose notebook lies in a folder or below it.
func (c Class) notebooksOf(files []finding, folder string) (anywhere, beside map[*exercise.Exercise]bool) {
	anywhere, beside = map[*exercise.Exercise]bool{}, map[*exercise.Exercise]bool{}
	for _, f := range files {
		if !f.isNotebook() || f.Exercise == "" {
			continue
		}
		n, _ := f.submission.Read() // the path names the exercise of a damaged notebook
		e, _ := f.submission.exercise(n, c.Exercises)
		below, _ := filepath.Rel(folder, f.path)
		anywhere[e] = true
		beside[e] = beside[e] || filepath.IsLocal(below)
	}
	return anywhere, beside
}

// part identifies one student's files in one download, which is the path before the student's name.
func (f finding) part() [2]string {
	name, _, _ := strings.Cut(f.submission.Origin.Student, "_") // Canvas puts LATE before the number
	at := slices.IndexFunc(f.Parts, func(part string) bool { return strings.Contains(norm.NFC.String(part), name) })
	return [2]string{f.submission.Student, filepath.Join(f.Parts[:max(at, 0)]...)}
}

// mostFiles is how many a sentence names.
const mostFiles = 3

// instead returns what stands for a part without work, given all files of its student.
func instead(part, own []finding) []Submission {
	var names []string
	var notebooks []Submission
	for _, f := range part {
		if f.isNotebook() {
			notebooks = append(notebooks, f.submission)
		} else if !f.empty {
			names = append(names, sandbox.Shown(filepath.Base(f.path)))
		}
	}
	first := slices.IndexFunc(part, func(f finding) bool { return !f.empty })
	s := part[max(first, 0)].submission
	switch {
	case notebooks != nil:
		return notebooks
	case names != nil:
		s.Problem = "no notebook was handed in, only " + strings.Join(names[:min(len(names), mostFiles)], ", ")
		if more := len(names) - mostFiles; more > 0 {
			s.Problem += fmt.Sprintf(" and %d more", more)
		}
		if err := notebook.WrongFile(textOf(s.Path)); err != nil {
			s.Problem = s.Name + ": " + err.Error()
		}
	case len(part) == len(own):
		s.Problem, s.Empty = "nothing was handed in: the folder is empty", true
	default:
		return nil
	}
	return []Submission{s}
}
