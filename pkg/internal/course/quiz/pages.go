package quiz

import (
	_ "embed"
	"html/template"
	"io"
	"strings"
)

//go:embed pages.html
var pagesHTML string

var pages = template.Must(template.New("pages").Funcs(template.FuncMap{
	"paragraphs": Paragraphs,
	"letter":     letterOf,
	"ordinal":    func(index int) int { return index + 1 },
	"svg": func(q Question) (template.HTML, error) {
		svg, err := q.SVG()
		return template.HTML(svg), err
	},
}).Parse(pagesHTML))

// PrintLayout returns templates for another kind of printed page. The template "head" takes a title,
// and opens the body.
func PrintLayout() *template.Template { return template.Must(printLayout.Clone()) }

// printLayout is never executed, because a template cannot be cloned after that.
var printLayout = template.Must(pages.Clone())

// WritePaper writes the exam that students get, as a page to print. The variant's number
// is shown unless it is 0.
func WritePaper(w io.Writer, z Quiz, variant int) error {
	return pages.ExecuteTemplate(w, "paper", map[string]any{"Questions": z.Questions, "Variant": variant})
}

// WriteKey writes the answers and explanations for [WritePaper].
func WriteKey(w io.Writer, variants []Quiz) error {
	return pages.ExecuteTemplate(w, "key", variants)
}

// Review returns each question with the student's answer, the right one and the explanation.
func Review(answers []Answer) (template.HTML, error) {
	var b strings.Builder
	err := pages.ExecuteTemplate(&b, "review", answers)
	return template.HTML(b.String()), err
}
