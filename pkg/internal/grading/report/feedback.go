// Package report displays verdicts and grades: as tables, in the formats of other programs, and as
// pages for the students and the instructor. It decides nothing. Start with [Report].
package report

import (
	"bytes"
	"cmp"
	"fmt"
	"html/template"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/similar"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/viewer/web"
)

// Class is what the pages are made of.
type Class struct {
	Exercises []*exercise.Exercise
	Reports   []Report // one for each student and exercise
	Marks     gradebook.Marks
	// HandedOut is the code that students got, by exercise.
	HandedOut map[string][]similar.Cell
	// Published are the public solutions of each exercise, with a description as their
	// Student. The class's page says so if there are none to compare with.
	Published map[string][]similar.Work
	// MarksPath is where the marks are written. Empty means MarksFile beside the pages.
	MarksPath string
	// Run is what the class's page begins with.
	Run Run
}

// Run is what one run over a class's folder has to tell the instructor.
type Run struct {
	Title                     string
	Decisions, Changes, Notes []string
	// Extended reports that the table of marks has gained its missing lines.
	Extended bool
	// Totals and Folders are the receipt.
	Totals  []Total
	Folders []Folder
}

// Total counts the grades in one exercise.
type Total struct {
	Exercise string
	// Graded students have points for their work, or by hand. Absent ones have 0 for missing work.
	Graded, Unknown, Absent, Open, Excused int
	// Average is that of the graded and the absent students.
	Average float64
	Most    int
	// Collected is the evidence for the absences.
	Collected time.Time
}

// String returns the counts, as in "12 graded, 1 unknown, 1 absent".
func (t Total) String() string {
	text := fmt.Sprintf("%d graded, %d unknown, %d absent", t.Graded, t.Unknown, t.Absent)
	if t.Open > 0 {
		text += fmt.Sprintf(", %d not yet handed in", t.Open)
	}
	if t.Excused > 0 {
		text += fmt.Sprintf(", %d excused", t.Excused)
	}
	return text
}

// Folder is an assignment, or another folder of submissions, with all its files.
type Folder struct {
	Path   string
	Totals []Total
	Files  []collect.File
}

// Fates counts the files, as in "attempt: 12, table: 1".
func (f Folder) Fates() string {
	counts := map[collect.Fate]int{}
	for _, file := range f.Files {
		counts[file.Fate]++
	}
	fates := slices.Sorted(maps.Keys(counts))
	return strings.Join(convert.All(fates, func(fate collect.Fate) string { return fmt.Sprintf("%s: %d", fate, counts[fate]) }), ", ")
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
	students := c.students(index(c.Marks))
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

// work is the report on an exercise.
type work struct {
	Report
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
		paths[r.Student] = append(paths[r.Student], r.Submission, r.From.Path)
	}
	for _, r := range c.Reports {
		i, known := at[r.Student]
		if !known {
			i = len(list)
			at[r.Student] = i
			name := strings.TrimSpace(r.Who.First + " " + r.Who.Last)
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
func (c Class) title(r Report) string {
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
