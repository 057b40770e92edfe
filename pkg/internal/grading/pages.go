package grading

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/course/version"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/similar"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// Pages are the feedback on a run.
type Pages struct {
	// Files are the class's page and the students', and Archives deliver those through Moodle.
	Files, Archives []report.File
	// Table is a new table of points by hand.
	Table []byte
	// Uncompared are the exercises whose public solutions were not found.
	Uncompared []string
}

// Pages returns the feedback, given the folder of Faultline's sources and the path at which the
// instructor gives points by hand.
func (r *Run) Pages(root, marksPath string) (p Pages, err error) {
	content := report.Class{Exercises: r.Book.Class.Exercises, Reports: r.Reports, Marks: r.marks, MarksPath: marksPath}
	p, err = r.render(content, root, r.Book.ForFolders(asRules(r.marks)))
	p.Table = content.Table()
	return p, err
}

func (r *Run) render(content report.Class, root string, forMoodle []verdict.Report) (p Pages, err error) {
	if p.Uncompared, err = r.addKnownCode(&content, root); err != nil {
		return p, err
	}
	if p.Files, err = content.Pages(); err != nil {
		return p, err
	}
	p.Archives, err = r.moodleArchives(forMoodle)
	return p, err
}

// moodleArchives returns the zips with which Moodle delivers the students' pages.
func (r *Run) moodleArchives(reports []verdict.Report) ([]report.File, error) {
	comments := slices.Clone(r.marks)
	for i := range comments {
		comments[i].Points = nil // the reports already have them
	}
	return report.MoodleArchives(r.request.Exercises, reports, comments)
}

// addKnownCode adds the code that students got, and the code that anybody can find in
// Faultline's repository, for each exercise that was graded. It returns the exercises whose
// solutions root does not have.
func (r *Run) addKnownCode(class *report.Class, root string) (uncompared []string, err error) {
	class.HandedOut, class.Published = map[string][]similar.Cell{}, map[string][]similar.Work{}
	for _, e := range r.request.Exercises {
		own, isOwn := added.Of(e)
		if quiz.Is(e) || own.Problem != nil || !slices.ContainsFunc(class.Reports, func(r verdict.Report) bool { return r.Exercise == e.Name }) {
			continue
		}
		if ours, err := exercise.Find(course.Exercises, e.Name); err == nil {
			e = ours // its solution has the usual points, and not the class's
		}
		data, err := release.Original(root, e)
		if err != nil {
			return nil, err
		}
		n, err := notebook.Parse(data)
		if err != nil {
			return nil, err
		}
		class.HandedOut[e.Name] = verdict.Code(n)
		if class.Published[e.Name], err = publishedCode(root, e); err != nil {
			return nil, err
		}
		if class.Published[e.Name] == nil && !isOwn {
			uncompared = append(uncompared, e.Name)
		}
	}
	return uncompared, nil
}

// publishedCode returns an exercise's solution and its other right versions. It returns
// nil if root does not have the solution.
func publishedCode(root string, e *exercise.Exercise) ([]similar.Work, error) {
	path := filepath.Join(root, release.Solutions, e.Name+release.NotebookFile)
	if _, err := os.Stat(path); err != nil {
		return nil, nil
	}
	n, err := notebook.Read(path)
	if err != nil {
		return nil, err
	}
	source, err := verdict.Extract(n, e)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	versions, err := version.Read(filepath.Join(root, filepath.FromSlash(strings.TrimPrefix(e.Package, setup.Module)), layout.Versions))
	if err != nil {
		return nil, err
	}
	works := []similar.Work{{Student: "the published solution", Cells: verdict.Code(n)}}
	for _, v := range versions {
		// A version whose edits no longer fit the solution is reported by validate.
		if code, err := v.Apply(version.Plain(source.Code)); err == nil && !v.Wrong() {
			works = append(works, similar.Work{Student: "the published version " + v.Name, Cells: []similar.Cell{{Number: 1, Text: code}}})
		}
	}
	return works, nil
}
