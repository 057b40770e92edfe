//go:build !windows

package cli

import (
	"archive/zip"
	"html"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

var (
	annaBerg = quiz.Student{ID: "17", Name: "Anna Berg", Email: "anna@example.org"}
	benCole  = quiz.Student{ID: "18", Name: "Ben Cole", Email: "ben@example.org"}
)

const quizCourse = "timezone: UTC\nroster: class.csv\nsecret: " + quizSecret + "\nlate: {percent_per_day: 10}\n"

// quizOffice has handed out the quizzes of Anna and Ben.
func quizOffice(t *testing.T, settings string) office {
	sample.Slow(t)
	o := office{t, t.TempDir()}
	o.write("class.csv", "id,name,email\n17,Anna Berg,anna@example.org\n18,Ben Cole,ben@example.org\n")
	o.write("course.yaml", quizCourse+settings)
	o.run(0, "quiz --students @/out/quizzes --course @/course.yaml")
	return o
}

// gradeQuizzes runs the class, and returns its grades and the text of its page.
func (o office) gradeQuizzes() (table, said string) {
	o.Helper()
	o.run(0, "class @")
	return o.read(o.path("out/grades.csv")), html.UnescapeString(o.read(o.path("out/class.html")))
}

func TestTheKeyIsWithheldUntilTheQuizHasClosed(t *testing.T) {
	o := quizOffice(t, "exercises:\n  00b: {deadline: 2020-11-10, closes: 2020-11-12}\nextensions: [{student: 18, until: 2090-01-01}]\n")
	o.write("in/00b/Quiz_anna_attempt_2020-11-10-20-00-00_quiz.ipynb", o.read(o.path("out/quizzes/17/00b-graded-quiz.ipynb")))
	key := quiz.GradedQuiz(quizSecret, annaBerg).Questions[3].Explanation
	page := func() string { return html.UnescapeString(o.read(o.path("out/students/Anna-Berg.html"))) }
	_, said := o.gradeQuizzes()
	o.has(said, "withheld until the quiz has closed for everybody: grade again after 2090-01-01", "seems untouched")
	o.lacks(page(), key)

	o.write("course.yaml", quizCourse+"exercises:\n  00b: {deadline: 2020-11-10, closes: 2020-11-12, collected: 2020-11-14}\n")
	o.gradeQuizzes()
	o.has(page(), key)
	o.write("in/00b/Quiz_anna_attempt_2020-11-13-08-00-00_quiz.ipynb", o.solvedQuiz(annaBerg))
	table, _ := o.gradeQuizzes()
	o.has(table, "anna@example.org,0\n", "ben@example.org,0\n")
}

func TestLateEnrolmentAndResit(t *testing.T) {
	const dates = "exercises:\n  00b: {closes: 2020-11-10, worksheet: sheet.csv}\n"
	o := quizOffice(t, dates)
	first := o.read(o.path("out/quizzes/17/00b-graded-quiz.ipynb"))
	o.write("class.csv", o.read(o.path("class.csv"))+"19,Cem Kaya,cem@example.org\n")
	o.write("sheet.csv", "Identifier,Full name,Email address,Grade,Maximum grade\nParticipant 501,Anna Berg,anna@example.org,,100\nParticipant 503,Cem Kaya,cem@example.org,,100\n")
	o.write("course.yaml", quizCourse+dates+"resits: [{student: 17, until: 2020-12-01}]\n")
	_, said := o.run(2, "quiz --students @/out/quizzes --course @/course.yaml --secret another-long-secret")
	o.has(said, "written with another secret")
	out, said := o.run(0, "quiz --students @/out/quizzes --course @/course.yaml")
	o.has(out, "17/00b-graded-quiz-resit.ipynb for Anna Berg", "19/00b-graded-quiz.ipynb for Cem Kaya", "2 notebooks from earlier runs")
	o.has(said, "whom the worksheet does not name", ": Ben Cole\n")

	archive, err := zip.OpenReader(o.path("out/quizzes/moodle-feedback.zip"))
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	for name, path := range map[string]string{"Anna Berg_501": "17/00b-graded-quiz.ipynb", "Cem Kaya_503": "19/00b-graded-quiz.ipynb"} {
		if data, _ := fs.ReadFile(archive, name+"_assignsubmission_file_/00b-graded-quiz.ipynb"); string(data) != o.read(o.path("out/quizzes/"+path)) {
			t.Errorf("the archive does not give %s to %s", path, name)
		}
	}
	if len(archive.File) != 3 || o.read(o.path("out/quizzes/17/00b-graded-quiz.ipynb")) != first {
		t.Errorf("the archive has %d files, or an earlier quiz has changed", len(archive.File))
	}

	resit, err := notebook.Read(o.path("out/quizzes/17/00b-graded-quiz-resit.ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	again := annaBerg
	again.Resit = true
	quiz.GradedQuiz(quizSecret, again).Solve(resit)
	data, _ := resit.Bytes()
	o.write("in/00b/Resit_anna_attempt_2020-11-30-08-00-00_quiz.ipynb", string(data))
	o.write("in/00b/Resit_anna_attempt_2020-11-29-08-00-00_quiz.ipynb", o.solvedQuiz(annaBerg)) // its key is public by now
	table, _ := o.gradeQuizzes()
	o.has(table, "anna@example.org,100\n")
	o.remove("in/00b/Resit_anna_attempt_2020-11-30-08-00-00_quiz.ipynb")
	o.remove("received.csv")
	table, _ = o.gradeQuizzes()
	o.has(table, "anna@example.org,0\n")
}

func TestARenamedStudentKeepsHerQuiz(t *testing.T) {
	o := quizOffice(t, "exercises: [00b]\n")
	o.write("class.csv", "id,name,email\n17,Anna Roth,roth@example.org\n")
	o.write("in/00b/17/quiz.ipynb", o.solvedQuiz(annaBerg))
	const accept = `renamed: {"roth@example.org": "anna@example.org"}`
	table, said := o.gradeQuizzes()
	o.has(table, "roth@example.org,\n")
	o.has(said, "written for Anna Berg, 17, anna@example.org, but handed in as Anna Roth, 17, roth@example.org", accept)
	_, said = o.run(2, "quiz --students @/out/quizzes --course @/course.yaml")
	o.has(said, accept)

	o.write("course.yaml", quizCourse+"exercises: [00b]\n"+accept+"\n")
	table, _ = o.gradeQuizzes()
	o.has(table, "roth@example.org,96\n")
	out, _ := o.run(0, "quiz --students @/out/quizzes --course @/course.yaml")
	o.lacks(out, "added")
}

func TestAnonymousMarking(t *testing.T) {
	o := quizOffice(t, "exercises: [00b]\n")
	o.write("in/00b/sheet.csv", "Identifier,Status,Grade,Maximum grade\nParticipant 900,Submitted for grading,,100\nParticipant 901,Submitted for grading,,100\n")
	o.write("in/00b/Participant_900_assignsubmission_file/quiz.ipynb", o.solvedQuiz(annaBerg))
	o.write("in/00b/Participant_901_assignsubmission_file/quiz.ipynb", o.solvedQuiz(benCole))
	o.gradeQuizzes()
	o.has(o.read(o.path("out/grades.csv")), "anna@example.org,96", "ben@example.org,96")
	o.has(o.read(o.path("out/upload/moodle-00b.csv")), "900,96", "901,96")
	o.write("in/00b/Participant_901_assignsubmission_file/quiz.ipynb", o.solvedQuiz(annaBerg))
	table, said := o.gradeQuizzes()
	o.lacks(table, ",96")
	o.has(said, "the same quiz is in the folders")
}

func TestAClassWithAnonymousMarkingGetsItsQuizzes(t *testing.T) {
	sample.Slow(t)
	o := office{t, t.TempDir()}
	o.write("class/roster.csv", "id,name\n17,Anna Berg\n")
	o.write("class/in/00b/sheet.csv", "Identifier,Status,Grade,Maximum grade\nParticipant 900,Submitted for grading,,100\n")
	o.write("class/course.yaml", "timezone: UTC\nsecret: "+quizSecret+"\nexercises:\n  00b: {worksheet: in/00b/sheet.csv}\n")
	said, _ := o.run(0, "class @/class")
	o.lacks(said, "moodle-feedback.zip")
	const delivered = "Participant 900_900_assignsubmission_file_/00b-graded-quiz.ipynb"
	archive := o.read(o.path("class/out/quizzes/moodle-feedback.zip"))
	o.has(archive, delivered)
	o.run(0, "quiz --students @/out/quizzes --course @/class/course.yaml --roster @/class/in/00b/sheet.csv")
	if o.read(o.path("out/quizzes/moodle-feedback.zip")) != archive {
		t.Error("class and quiz give a participant different quizzes")
	}

	o.write("class/roster.csv", "id,name\n17,Anna Berg\n18,Ben Cole\n")
	said, _ = o.run(0, "class @/class")
	o.has(said, "lists only 1 of the 2 on the roster: download it again")
	o.write("class/in/00b/sheet.csv", o.read(o.path("class/in/00b/sheet.csv"))+"Participant 901,No submission,,100\n")
	said, _ = o.run(0, "class @/class")
	o.lacks(said, "moodle-feedback.zip")
	o.has(o.read(o.path("class/out/quizzes/moodle-feedback.zip")), delivered, "Participant 901_901_")

	o.write("class/in/00b/Participant_900_assignsubmission_file/quiz.ipynb", o.solvedQuiz(quiz.Student{ID: "Participant 900"}))
	o.run(0, "class @/class")
	o.has(o.read(o.path("class/out/upload/moodle-00b.csv")), "Participant 900,96") // one answer is missing

	o.write("class/course.yaml", o.read(o.path("class/course.yaml"))+"resits: [{student: Ben Cole, until: 2099-01-01}]\n")
	o.run(0, "class @/class")
	o.has(o.read(o.path("class/out/class.html")), "has no resits, because the worksheet is anonymous")
}

func TestAnswersInOtherCellsAreNotAZero(t *testing.T) {
	o := quizOffice(t, "exercises: [00b]\n")
	n, err := notebook.Read(o.path("out/quizzes/17/00b-graded-quiz.ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	n.Cells = slices.Insert(n.Cells, 3, &notebook.Cell{ID: "new", Type: notebook.Markdown, Source: "B"})
	data, _ := n.Bytes()
	o.write("in/00b/17/quiz.ipynb", string(data))
	table, said := o.gradeQuizzes()
	o.has(table, "anna@example.org,\n")
	o.has(said, "text outside the answer cells")
}

func TestTheClassIsToldOfTheQuizAndOfClosings(t *testing.T) {
	o := quizOffice(t, "exercises:\n  00b: {deadline: 2026-11-10, closes: 2026-11-12}\n  04b: {}\n")
	o.run(0, "release --students @/class --course @/course.yaml")
	readme := o.read(o.path("class/README.md"))
	o.has(readme, "which your instructor gives you; answer it alone | 100 | Tuesday, 10 November 2026, 23:59 UTC | Thursday, 12 November 2026, 23:59 UTC |", "| 100 | none | never |")
	if strings.Contains(readme, quizSecret) {
		t.Error("the README has the secret")
	}
}

// unreadableQuiz returns a folder in which Anna has handed in a quiz that needs no secret to be graded.
func unreadableQuiz(t *testing.T, settings string) office {
	sample.Slow(t)
	o := office{t, t.TempDir()}
	o.write("class.csv", "id,name\n17,Anna Berg\n18,Ben Cole\n")
	o.write("course.yaml", "timezone: UTC\nroster: class.csv\n"+settings)
	o.write("in/00b/17/00b-graded-quiz.ipynb", "{")
	return o
}

func TestUnusedPointsByHandAreExplained(t *testing.T) {
	o := unreadableQuiz(t, "by_hand: hand.csv\nexercises: {00b: {}, 04b: {}}\nteams: {red: [17, 18]}\n")
	o.write("hand.csv", "student,exercise,points\n17,03a,4\nred,00b,10\n17,04b,50\n")
	_, said := o.gradeQuizzes()
	o.has(said, "line 2 is not used: 03a-exactly-once is not among the exercises of the course file",
		`line 3 is not used: "red" is a team, and the graded quiz is individual`, "gives Anna Berg 50 of 100 points in 04b-lamport-clock")
}
