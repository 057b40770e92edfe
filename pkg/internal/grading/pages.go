package grading

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/course/version"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/similar"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// writePages adds the class page and the students' pages, given the folder of Faultline's sources.
func (c *Class) writePages(run report.Run, root string) error {
	content := report.Class{Exercises: c.Book.Exercises, Reports: c.Reports, Marks: c.marks, MarksPath: c.dir.Short(c.plan.ByHand.Text), Run: run}
	if err := c.addKnownCode(&content, root); err != nil {
		return err
	}
	pages, err := content.Pages()
	for _, f := range pages {
		c.files[f.Path] = f.Data
	}
	return err
}

// writeMoodleArchives adds a zip with the students' pages for each of Moodle's assignments.
func (c *Class) writeMoodleArchives() (err error) {
	if c.holdsUploads() {
		return nil
	}
	forGroups := sync.OnceValue(func() []report.Report { // all members see a group's page
		return report.OfGrades(c.Book, slices.DeleteFunc(slices.Clone(c.marks), func(m gradebook.Mark) bool { return c.Book.Who(m.Student).ID != "" }))
	})
	for _, a := range c.Book.Assignments {
		if recipients := c.recipients(a, forGroups); recipients != nil {
			name := classUploads + "/moodle-feedback-" + strings.ReplaceAll(a.Name, "+", "-") + ".zip"
			if c.files[name], err = report.MoodleArchive(c.exercises, recipients, c.marks); err != nil {
				return err
			}
		}
	}
	return nil
}

// recipients returns those who have a folder in an assignment's download, and the other participants
// who have work, points by hand or a comment.
func (c *Class) recipients(a *collect.Assignment, forGroups func() []report.Report) (all []report.Recipient) {
	own := func(reports []report.Report, isOwn func(report.Report) bool) []report.Report {
		reports = slices.DeleteFunc(slices.Clone(reports), func(r report.Report) bool { return !slices.Contains(a.Exercises, r.Exercise) || !isOwn(r) })
		return slices.DeleteFunc(slices.Clone(reports), func(r report.Report) bool { return r.Student != reports[0].Student })
	}
	served, participants := map[string]bool{}, c.Book.Participants(c.Book.SheetsOf(a.Name))
	add := func(to report.Recipient) {
		if len(to.Reports) > 0 && to.Number != "" && !served[to.Number] {
			served[to.Number], all = true, append(all, to)
		}
	}
	for _, w := range c.Book.Attempts {
		switch o := w.Submission.Origin; {
		case w.Submission.Assignment != a.Name || o.Platform != collect.Moodle || served[o.Number] || !w.IsInOwnFolder():
		case w.IsShared:
			add(report.Recipient{Name: o.Name, Number: o.Number, IsGroup: true, Reports: own(forGroups(), func(r report.Report) bool { return r.Team == w.Team })})
		default:
			add(report.Recipient{Name: o.Name, Number: o.Number, Reports: own(c.Reports, func(r report.Report) bool { return r.Student == w.Student })})
		}
	}
	for _, r := range c.Reports {
		e, isParticipant := participants[r.Student]
		switch {
		case !isParticipant || a.IsResit || !slices.Contains(a.Exercises, r.Exercise) || r.Submission == "" && !r.ByHand && !c.hasComment(r):
		case e.Group == "":
			at := strings.LastIndex(e.Folder, "_")
			add(report.Recipient{Name: e.Folder[:at], Number: e.Folder[at+1:], Reports: own(c.Reports, func(other report.Report) bool { return other.Student == r.Student })})
		case !slices.ContainsFunc(all, func(to report.Recipient) bool { return to.IsGroup && to.Reports[0].Team == e.Group }):
			c.Notices.Note("Moodle's zip has no page for %s in %s, because it needs the number of a group's submission: send the page from out/students", e.Student, folder.Number(r.Exercise))
		}
	}
	return all
}

func (c *Class) hasComment(r report.Report) bool {
	return slices.ContainsFunc(c.marks, func(m gradebook.Mark) bool {
		return m.Comment != "" && m.Exercise == r.Exercise && (m.Student == r.Student || m.Student == r.Team)
	})
}

// addKnownCode adds the code that students got, and the code that anybody can find in
// Faultline's repository, for each exercise that was graded.
func (c *Class) addKnownCode(class *report.Class, root string) error {
	class.HandedOut, class.Published = map[string][]similar.Cell{}, map[string][]similar.Work{}
	for _, e := range c.exercises {
		own, _ := added.Of(e)
		if quiz.Is(e) || own.Problem != nil || !slices.ContainsFunc(class.Reports, func(r report.Report) bool { return r.Exercise == e.Name }) {
			continue
		}
		if ours, err := exercise.Find(course.Exercises, e.Name); err == nil {
			e = ours // its solution has the usual points, and not the class's
		}
		data, err := release.Original(root, e)
		if err != nil {
			return err
		}
		n, err := notebook.Parse(data)
		if err != nil {
			return err
		}
		class.HandedOut[e.Name] = verdict.Code(n)
		if class.Published[e.Name], err = publishedCode(root, e); err != nil {
			return err
		}
	}
	return nil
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
