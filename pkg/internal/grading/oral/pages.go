package oral

import (
	_ "embed"
	"encoding/csv"
	"html/template"
	"io"
	"regexp"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// Paper is a sheet and whose it is.
type Paper struct {
	Sheet
	ID, Name string
	Exercise string
	// Submission is the file that the code is from.
	Submission string
}

//go:embed pages.html
var pagesHTML string

var pages = template.Must(quiz.PrintLayout().Funcs(template.FuncMap{
	"svg":    func(picture string) template.HTML { return template.HTML(picture) }, // package chart has escaped its texts
	"lines":  func(text string) []string { return strings.Split(text, "\n") },
	"pieces": pieces,
}).Parse(pagesHTML))

var longWord = regexp.MustCompile(`\S{25,}`)

// pieces splits code at the places in its long words where a line may break, so that no identifier is broken.
func pieces(code string) []string {
	for _, breaks := range []*strings.Replacer{strings.NewReplacer("(", "(\n", "[", "[\n", "{", "{\n"), strings.NewReplacer(".", ".\n")} {
		code = longWord.ReplaceAllStringFunc(code, breaks.Replace)
	}
	return strings.Split(strings.ReplaceAll(code, "(\n)", "()"), "\n")
}

// WritePage writes the page that a student gets. It has no answers.
func WritePage(w io.Writer, p Paper) error { return pages.ExecuteTemplate(w, "own page", p) }

// WriteKey writes the answers of all students, and how to mark them.
func WriteKey(w io.Writer, papers []Paper) error { return pages.ExecuteTemplate(w, "own key", papers) }

// WriteMarks writes a table of points by hand, with an empty line for each student who has a page.
// The marks go into a column of their own, so they leave the exercise's points as they are.
func WriteMarks(w io.Writer, papers []Paper) error {
	rows := [][]string{{"student", "name", "exercise", "points", "bonus", "comment"}}
	for _, p := range papers {
		if len(p.Questions) > 0 {
			rows = append(rows, []string{roster.Plain(p.ID), roster.Plain(p.Name), rules.OwnCodeOf(p.Exercise), "", "", ""})
		}
	}
	return csv.NewWriter(w).WriteAll(rows)
}
