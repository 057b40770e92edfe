//go:build !windows

package cli

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/sample"
)

func TestQuestionsOnOwnCodeAndTheirMarks(t *testing.T) {
	sample.EndToEnd(t)
	o := office{t, t.TempDir()}
	o.write("class.csv", "id,name,email\n17,Anna Berg,anna@example.org\n18,Ben Cole,ben@example.org\n")
	// A timer's name is the only text of a student's that gets into a picture.
	solution := o.read(filepath.Join(clone, "solutions", "02a-failure-detector.ipynb"))
	o.write("in/17/02a-failure-detector.ipynb", strings.ReplaceAll(solution, `\"tick\"`, `\"<script>\"`))

	out, said := o.run(1, "quiz @/in --print @/oral --roster @/class.csv --secret "+quizSecret)
	o.has(out, "folder students (1)")
	o.has(said, "has too few questions (0 of 3): Nothing was handed in")
	o.lacks(said, "Anna")
	page, key := o.read(o.path("oral/students/17.html")), o.read(o.path("oral/key.html"))
	o.has(page, "Anna", "What does your node do next?", "<svg", "Which line sent", "What goes wrong")
	o.has(page[max(strings.Index(page, "<svg"), 0):strings.Index(page, "</svg>")+1], "&lt;script")
	o.lacks(page+key, "<script")
	o.lacks(page+key, quizSecret)
	o.lacks(page, "Lines that run")
	o.has(key, "Lines that run", "No page.", "They do not show who wrote it.")

	o.write("oral/marks.csv", strings.Replace(o.read(o.path("oral/marks.csv")), "02a-failure-detector,,,", "02a-failure-detector,,-7,", 1))
	table, _ := o.run(1, "grade @/in --roster @/class.csv --table --by-hand @/oral/marks.csv")
	o.has(table, "anna@example.org,93\n")
}

func TestQuestionsOnOwnCodeRefuseMisuse(t *testing.T) {
	o := office{t, t.TempDir()}
	for command, want := range map[string]string{
		"quiz @/in --moodle @/x --secret a":          "written with --print",
		"quiz @/in --print @/x --practice":           "without --variants or --practice",
		"quiz --print @/x --exercise 10a --secret a": "name their folder",
		"quiz @/in --print @/x":                      "needs a secret",
	} {
		_, said := o.run(2, command)
		o.has(said, want)
	}
}
