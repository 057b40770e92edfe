//go:build !windows

package cli

import (
	"html"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const quizSecret = "four-quite-random-words"

func (o office) lacks(text, part string) {
	o.Helper()
	if strings.Contains(text, part) {
		o.Errorf("%q is in:\n%.3000s", part, text)
	}
}

// solvedQuiz returns a student's notebook with all answers right, except the first, which is missing.
func (o office) solvedQuiz(s quiz.Student) string {
	folder := grading.QuizFolder(roster.Student{ID: s.ID}, map[string]bool{})
	n, err := notebook.Read(o.path("out/quizzes/" + folder + "/00b-graded-quiz.ipynb"))
	if err != nil {
		o.Fatal(err)
	}
	quiz.GradedQuiz(quizSecret, s).Solve(n)
	n.Cells[2].Source = ""
	data, err := n.Bytes()
	if err != nil {
		o.Fatal(err)
	}
	return string(data)
}

func TestAGradedQuiz(t *testing.T) {
	sample.Slow(t)
	o := office{t, t.TempDir()}
	anna := quiz.Student{ID: "17", Name: "Anna Berg", Email: "anna@example.org"}
	o.write("class.csv", "id;name;email\n17;Berg, Anna;anna@example.org\n18;Ben Cole;ben@example.org\n")
	o.write("course.yaml", "timezone: UTC\nroster: class.csv\nsecret: "+quizSecret+"\nexercises:\n  00b: {points: 50}\n")
	o.run(0, "quiz --students @/out/quizzes --course @/course.yaml")
	solved := o.solvedQuiz(anna)
	o.write("in/00b/Anna Berg/quiz.ipynb", solved)
	o.write("in/00b/Ben Cole/quiz.ipynb", solved)

	table, said := o.gradeQuizzes()
	o.has(table, "00b-graded-quiz", "anna@example.org,48\n", "ben@example.org,\n")
	o.has(said, "it was written for Anna Berg, 17", "but handed in as Ben Cole, 18")
	pages, _ := filepath.Glob(o.path("out/students/*.html"))
	if len(pages) != 2 {
		t.Fatal(pages)
	}
	for _, q := range quiz.GradedQuiz(quizSecret, anna).Questions {
		o.has(html.UnescapeString(o.read(pages[0])), q.Explanation)
		o.lacks(html.UnescapeString(o.read(pages[1])), q.Explanation)
	}

	o.write("team/17/quiz.ipynb", solved)
	_, said = o.run(1, "grade @/in/00b --csv --secret "+quizSecret)
	o.has(said, "Ben Cole/quiz.ipynb: This quiz was written for Anna Berg (17), whom its path does not name.")
	o.lacks(said, "Anna Berg/quiz.ipynb")
	_, said = o.run(1, "grade @/in/00b --csv --secret another")
	o.has(said, "0 judged", "written with another secret")
	card, _ := o.run(1, "grade @/team/17/quiz.ipynb")
	o.has(strings.Join(strings.Fields(card), " "), "only with the instructor's secret", "no readable answer yet: 1.")
	o.lacks(card, "0 of 100")
}

func TestQuizExports(t *testing.T) {
	o := office{t, t.TempDir()}
	o.run(0, "quiz --print @/exam --variants 2 --secret "+quizSecret)
	drift := quiz.Variant(quizSecret, quiz.Paper, 2).Questions[5]
	o.has(o.read(o.path("exam/exam-2.html")), "variant 2", quiz.Paragraphs(drift.Text)[0])
	o.has(o.read(o.path("exam/key.html")), "Key for variant 2", drift.Solution())
}

func TestQuizRefusesMisuse(t *testing.T) {
	o := office{t, t.TempDir()}
	o.write("full/file", "")
	for command, want := range map[string]string{
		"quiz":                           "at least one of the flags",
		"quiz --print @/x":               "needs a secret",
		"quiz --students @/x --secret a": "needs the class list",
		"quiz --print @/x --secret a --variants 0":     "from 1 to 50",
		"quiz --print @/full --practice":               "is not empty",
		"quiz --moodle @/x --secret a --roster @/list": "--students",
		"validate 00a":                      "no code to validate",
		"release --nbgrader @/x --only 00a": "no code for nbgrader",
	} {
		_, said := o.run(2, command)
		o.has(said, want)
	}
}

func TestThePracticeQuizIsAnExercise(t *testing.T) {
	o := office{t, t.TempDir()}
	card, _ := o.run(0, "grade $CLONE/solutions/00a-quiz.ipynb --secret any --gradescope @/results.json")
	o.has(card, "100 of 100 points")
	o.has(o.read(o.path("results.json")), `"score": 100`, `"name": "25-eventual"`)
	card, _ = o.run(1, "grade $CLONE/"+layout.Blank+"/00a-quiz.ipynb")
	o.has(card, "0 of 100 points", "No question has been answered")
}

// An instructor who upgrades in mid-term is told when a new exercise enters the grades.
func TestAnAddedExerciseDoesNotCountSilently(t *testing.T) {
	sample.Slow(t)
	const note = "exercises that earlier versions of Faultline did not have: 00a."
	o := office{t, t.TempDir()}
	for _, student := range []string{"anna", "ben"} {
		o.write("in/"+student+"/00a-quiz.ipynb", o.read(filepath.Join(clone, "solutions", "00a-quiz.ipynb")))
		o.write("in/"+student+"/04b-lamport-clock.ipynb", o.read(filepath.Join(clone, "solutions", "04b-lamport-clock.ipynb")))
	}
	o.write("unlisted.yaml", "late: {percent_per_day: 10}\n")
	for _, flags := range []string{"--csv", "--junit --course @/unlisted.yaml"} {
		out, said := o.run(0, "grade @/in "+flags)
		o.has(out, "00a-quiz")
		o.has(said, note)
	}
	o.write("listed.yaml", "exercises:\n  04b: {points: 20}\n")
	_, said := o.run(0, "grade @/in --csv --exercise 00a,04b")
	o.lacks(said, note)
	steps, said := o.run(0, "release --nbgrader @/all")
	o.has(steps, "lab --instructor\n", "/all && nbgrader generate_assignment 00c-warm-up")
	o.has(said, "did not have: 00a, 00c, 13d, 13e, 14a, 20a, 20b, 20c.")
	o.write("listed/course.yaml", o.read(o.path("listed.yaml")))
	steps, said = o.run(0, "release --nbgrader @/listed --course @/listed/course.yaml")
	o.has(steps, "/listed\n  2. In a terminal of the lab, run: nbgrader generate_assignment ")
	o.lacks(said, "did not have")
}

// The added exercises are announced unless the course lists them, and the older ones never are.
func TestAddedExercisesAreAnnounced(t *testing.T) {
	released := strings.Fields("02a 03a 04a 04b 04c 05a 06a 07a 08a 09a 10a 10b 10c 11a 12a 13a 13b 13c 15a 16a 17a 17b 17c 18a")
	for _, e := range course.Exercises {
		number, _, _ := strings.Cut(e.Name, "-")
		if !slices.Contains(released, number) && !slices.Contains(addedExercises(), number) {
			continue // an instructor's own
		}
		reports := []verdict.Verdict{{Exercise: e.Name}}
		var unnamed, named strings.Builder
		noteAddedInGrades(&unnamed, nil, reports)
		noteAddedInGrades(&named, []string{e.Name}, reports)
		if strings.Contains(unnamed.String(), number) == slices.Contains(released, number) || named.Len() > 0 {
			t.Errorf("%s: %q without a list, and %q with one", e.Name, &unnamed, &named)
		}
	}
}
