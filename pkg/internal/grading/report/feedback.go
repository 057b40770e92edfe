// Package report makes pages of the grades of a class: one for each student,
// to take home, and one about the class for its instructor. Each is a file that
// needs no other one and no network. Start with [Class.Pages].
package report

import (
	"bytes"
	"cmp"
	"html/template"
	"path"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/similar"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/viewer/web"
)

// Class is what the pages are made of.
type Class struct {
	Exercises []*exercise.Exercise
	Reports   []verdict.Report // with the marks applied
	Marks     Marks
	// HandedOut is the code that students got, by exercise.
	HandedOut map[string][]similar.Cell
	// Published are the public solutions of each exercise, with a description as their
	// Student. The class's page says so if there are none to compare with.
	Published map[string][]similar.Work
	// MarksPath is where the marks are written. Empty means MarksFile beside the pages.
	MarksPath string
	// Run is what the class's page begins with. If it is nil, the page begins with the
	// unknown grades.
	Run *Run
}

// Run is what one run over a class's folder has to tell the instructor.
type Run struct {
	Title                     string
	Decisions, Changes, Notes []string
	// Extended reports that the table of marks has gained its missing lines.
	Extended bool
}

// The files in the folder of all pages. Students' pages have a folder of their
// own, so that nobody gives them the others.
const (
	ClassPage = "class.html"
	MarksFile = "by-hand.csv"
	Students  = "students"
)

// File is a page, or a table.
type File struct {
	Path string // in the folder, with slashes
	Data []byte
}

// Pages makes all pages.
func (c Class) Pages() ([]File, error) {
	students := c.students(c.Marks.index())
	data, err := c.page(students)
	files := []File{{ClassPage, data}}
	for _, s := range students {
		if err != nil {
			return nil, err
		}
		data, err = written(studentPage, s.Name, s)
		files = append(files, File{s.File, data})
	}
	return files, err
}

// student is one person, with what he or she handed in.
type student struct {
	ID, Name string // the name may be that of others, too
	File     string
	Works    []work
}

// work is the report on an exercise: of several submissions, on the best.
type work struct {
	verdict.Report
	Title   string // the exercise's
	Comment string // by hand
}

// Points are those that count; "" if there are none.
func (w work) Points() string {
	if !w.Judged() {
		return ""
	}
	return roster.Number(w.Report.Points())
}

// Total returns the sum of the student's points, or "?" if a part is unknown.
func (s student) Total() string {
	sum := 0.0
	for _, w := range s.Works {
		switch {
		case w.Exercise == "":
		case w.Unknown != "":
			return "?"
		case w.Judged():
			sum += w.Report.Points()
		}
	}
	return roster.Number(sum)
}

// In is the student's work for an exercise, if there is any.
func (s student) In(exercise string) *work {
	for i := range s.Works {
		if s.Works[i].Exercise == exercise {
			return &s.Works[i]
		}
	}
	return nil
}

func (c Class) students(marks markIndex) []student {
	var list []student
	at, paths := map[string]int{}, map[string][]string{}
	for _, r := range c.Reports {
		paths[r.Student] = append(paths[r.Student], r.Submission)
	}
	for _, r := range verdict.Best(withoutCopies(c.Reports)) {
		i, known := at[r.Student]
		if !known {
			i = len(list)
			at[r.Student] = i
			name := strings.TrimSpace(r.From.Who.First + " " + r.From.Who.Last)
			list = append(list, student{ID: r.Student, Name: cmp.Or(name, r.Student)})
		}
		short := withoutFolders(paths[r.Student])
		r.Error, r.Note = short.Replace(strings.TrimLeft(strings.TrimPrefix(r.Error, r.Submission), ": ")), short.Replace(r.Note)
		r.Note = strings.Replace(r.Note, rules.ExactScore(float64(r.Score)+r.Fraction), "", 1) // a page shows the fraction
		list[i].Works = append(list[i].Works, work{r, c.title(r), marks.comment(r)})
	}
	for _, s := range list {
		slices.SortStableFunc(s.Works, func(a, b work) int { return strings.Compare(a.place(), b.place()) })
	}
	nameFiles(list)
	slices.SortStableFunc(list, func(a, b student) int { return strings.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name)) })
	return list
}

// withoutFolders returns a replacer that shortens paths to the names of their files, because
// the folders are the instructor's. It also removes the absolute folders around them.
func withoutFolders(paths []string) *strings.Replacer {
	var pairs [][2]string
	for _, p := range paths {
		if strings.Contains(p, "/") {
			pairs = append(pairs, [2]string{p, path.Base(p)})
		}
		for dir := path.Dir(p); path.IsAbs(dir) && dir != "/"; dir = path.Dir(dir) {
			pairs = append(pairs, [2]string{dir + "/", ""})
		}
	}
	slices.SortStableFunc(pairs, func(a, b [2]string) int { return len(b[0]) - len(a[0]) }) // the first match wins
	var list []string
	for _, pair := range pairs {
		list = append(list, pair[:]...)
	}
	return strings.NewReplacer(list...)
}

// title is the exercise's number and title, or the file's name if nobody knows
// which exercise it is.
func (c Class) title(r verdict.Report) string {
	for _, e := range c.Exercises {
		if e.Name == r.Exercise {
			return number(e) + " " + e.Title
		}
	}
	return path.Base(r.Submission)
}

func number(e *exercise.Exercise) string {
	n, _, _ := strings.Cut(e.Name, "-")
	return n
}

// written fills a template in and makes a page of it.
func written(t *template.Template, title string, data any) ([]byte, error) {
	var body, page bytes.Buffer
	if err := t.Execute(&body, data); err != nil {
		return nil, err
	}
	err := web.Page(&page, web.Document{Title: title, Below: template.HTML(body.String())})
	return page.Bytes(), err
}
