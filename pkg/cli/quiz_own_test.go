//go:build !windows

package cli

import (
	"io"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

func TestQuestionsOnOwnCodeAndTheirMarks(t *testing.T) {
	sample.Slow(t)
	o := office{t, t.TempDir()}
	o.write("class.csv", "id,name,email\n17,Anna Berg,anna@example.org\n18,Ben Cole,ben@example.org\n")
	// A timer's name is the only text of a student's that gets into a picture.
	solution := o.read(filepath.Join(clone, "solutions", "02a-failure-detector.ipynb"))
	o.write("in/02a/17/02a-failure-detector.ipynb", strings.ReplaceAll(solution, `\"tick\"`, `\"<script>\"`))

	o.write("course.yaml", "timezone: UTC\nroster: class.csv\nexercises: [02a]\nsecret: "+quizSecret)
	out, said := o.run(1, "quiz @ --print @/oral")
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

	o.write("oral/marks.csv", strings.Replace(o.read(o.path("oral/marks.csv")), "own02a,,", "own02a,4.5,", 1))
	o.write("course.yaml", o.read(o.path("course.yaml"))+"\nby_hand: oral/marks.csv\n")
	said, _ = o.run(0, "class @")
	table := o.read(o.path("out/grades.csv"))
	o.has(table, "02a-failure-detector,own02a,Final Points\n", "anna@example.org,100,4.5,104.5\n", "ben@example.org,,,\n")
	o.lacks(said, "not used")
	o.lacks(said, "(own02a)")
	page = o.read(o.path("out/students/Anna-Berg.html"))
	o.has(page, "Questions on your own code", "4.5 of 6 points")
	o.has(o.read(o.path("out/class.html")), ">own02a</th>")
	o.lacks(o.read(o.path("out/class.html")), "<h2>own02a")
}

func TestQuestionsAreOnTheAttemptThatCounts(t *testing.T) {
	sample.Slow(t)
	const name = "04b-lamport-clock.ipynb" // it is quick to grade
	const worksheet = `Identifier,Full name,Email address,Status,Group,Grade,Maximum Grade,Grade can be changed,Last modified (submission),Last modified (grade),Feedback comments
Participant 201,Anna Berg,anna@example.org,Submitted for grading,Group A,,100.00,Yes,"Monday, 16 November 2026, 10:00 AM",-,
Participant 202,Ben Cole,ben@example.org,Submitted for grading,Group A,,100.00,Yes,"Monday, 16 November 2026, 10:00 AM",-,
`
	for kind, c := range map[string]struct{ course, solved, untouched string }{
		"class": {"exercises:\n  04b: {deadline: 2026-11-17, own_code: 10, worksheet: week.csv}\n", "Group A_11_assignsubmission_file", ""},
		"team":  {"exercises: [04b]\nteams: {red: [17, 18]}\n", "17", "18"},
	} {
		t.Run(kind, func(t *testing.T) {
			o := office{t, t.TempDir()}
			o.write("class.csv", "id,name,email\n17,Anna Berg,anna@example.org\n18,Ben Cole,ben@example.org\n")
			o.write("week.csv", worksheet)
			o.write("course.yaml", "roster: class.csv\ntimezone: UTC\n"+c.course)
			o.write("in/04b/"+c.solved+"/"+name, o.read(filepath.Join(clone, "solutions", name)))
			if c.untouched != "" {
				o.write("in/04b/"+c.untouched+"/"+name, o.read(filepath.Join(clone, "pkg/course/blank", name)))
			}
			cmd := newQuiz()
			cmd.SetContext(t.Context())
			h, err := findHome(t.Context(), io.Discard)
			if err != nil {
				t.Fatal(err)
			}
			opened, err := findCourse(h, o.path("course.yaml"))
			if err != nil {
				t.Fatal(err)
			}
			plan := opened.plan
			e, _ := exercise.Find(gradable, "04b")
			f, err := quizFlags{submissions: []string{o.dir}}.withClassFolder()
			if err != nil || f.class == nil {
				t.Fatalf("the class's folder is not recognised: %v", err)
			}
			students, err := f.examinees(cmd, h, plan, e)
			if err != nil || len(students) != 2 || students[0].ID != "17" || students[1].ID != "18" {
				t.Fatalf("got %+v, %v", students, err)
			}
			for _, s := range students {
				if want := o.path("in/04b/" + c.solved + "/" + name); s.submission.Path != want {
					t.Errorf("%s is asked about %q, want %q", s.ID, s.submission.Path, want)
				}
			}
			if kind == "class" {
				o.write("by-hand.csv", "student,exercise,points,comment\n18,own04b,7,\n")
				o.run(0, "class @")
				o.has(o.read(o.path("out/grades.csv")), "own04b", "anna@example.org,100,,100\n", "ben@example.org,100,7,107\n")
				o.has(o.read(o.path("out/students/Ben-Cole.html")), "7 of 10 points")
				o.has(o.read(o.path("out/upload/moodle-04b.csv")), "ben@example.org,100")
			}
		})
	}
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
