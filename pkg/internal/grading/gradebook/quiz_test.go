package gradebook_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
)

const (
	firstQuiz = "00b-graded-quiz"
	resitQuiz = "00b-graded-quiz-resit"
	resitDay  = "Monday, 16 November 2026, 9:15 PM"
)

// quizTerm has the students A, B and C, and a quiz that has closed. B may resit it.
func quizTerm(test *testing.T) *term {
	t := newTerm(test)
	t.write("roster.csv", "id,name,email\nA,Student A,A@example.org\nB,Student B,B@example.org\nC,Student C,C@example.org\n")
	t.course = "roster: roster.csv\nexercises:\n  00b: {deadline: 2026-11-03, closes: 2026-11-05, punctual: true, worksheet: quiz.csv}\nresits: [{student: B, until: 2026-11-17}]\n"
	t.now = noon(30)
	return t
}

// answer hands in a quiz that was written for the student with that letter.
func (t *term) answer(name, letter string, score int) {
	author := quiz.Student{ID: letter, Name: "Student " + letter, Email: letter + "@example.org", Resit: strings.HasSuffix(name, resitQuiz)}
	t.write(filed(name)+".ipynb", madeUp(fakeVerdict{Score: score, Author: &author}))
}

func TestAResitHidesTheTimeOfTheFirstQuiz(test *testing.T) {
	t := quizTerm(test)
	t.write("quiz.csv", worksheet([5]string{"2", "B", submitted, resitDay}, [5]string{"5", "A", "No submission", "-"}, [5]string{"7", "C", "No submission", "-"}))
	t.answer(inMoodle("Student B_2", firstQuiz), "B", 48)
	t.expect("00b", "0|0|0")
	t.forget()
	t.answer(inMoodle("Student B_2", resitQuiz), "B", 32)
	t.expect("00b", "0||0", "its time is not known", "also has 00b-graded-quiz-resit.ipynb", "it earns 0 to 48 points")
	t.forget()
	t.answer(inMoodle("Student B_2", resitQuiz), "B", 72)
	t.expect("00b", "0|72|0")
	t.forget()
	t.write("in/00b/"+inMoodle("Student B_2", resitQuiz+".ipynb"), "{")
	t.expect("00b", "0||0", "ask the student for the notebook")
}

func TestMoodlesExtensionsAreUnknownWithoutTheWorksheet(test *testing.T) {
	t := quizTerm(test)
	t.answer(inMoodle("Student A_1", firstQuiz), "A", 80)
	t.expect("00b", "||", "the key of 00b is withheld, because the quiz may still be open", "Student A, Student B, Student C: 00b is unknown: no grading worksheet")
	if t.reports[0].Quiz != nil {
		t.Error("the key is shown without the worksheet")
	}
	t.write("quiz.csv", worksheet([5]string{"1", "A", submitted, onTime}, [5]string{"6", "B", "No submission", "-"}, [5]string{"7", "C", "No submission", "-"}))
	if t.expect("00b", "80|0|0"); t.reports[0].Quiz == nil {
		t.Error("the worksheet does not release the key")
	}
}

func TestARenameDoesNotAcceptAClassmatesQuiz(test *testing.T) {
	t := quizTerm(test)
	t.answer("A/"+firstQuiz, "A", 100)
	t.answer("C/"+firstQuiz, "A", 100)
	t.expect("00b", "100|0|", "both are in the class")
	if _, said, _ := t.run(); strings.Contains(said, "renamed") {
		t.Errorf("a rename is suggested:\n%s", said)
	}
	course := t.course
	for _, former := range []string{"A", "Student A", "a@example.org"} {
		t.course = course + "renamed: {C: " + former + "}\n"
		t.refused("is Student A, who is still in the class")
	}
	t.course = course + "renamed: {B: Z, C: Z}\n"
	t.refused(`"Z" is also the former name of B`)

	t.course = course + "renamed: {C: Student A}\n" // with a namesake, this names nobody
	t.write("roster.csv", "id,name,email\nA,Student A,A@example.org\nB,Student A,B@example.org\nC,Student C,C@example.org\n")
	t.expect("00b", "100|0|")
	t.remove("roster.csv")
	t.course = "exercises: [00b]\nrenamed: {C: A}\n"
	t.expect("00b", "100|100", "Check who handed it in")
}

func TestAResitInItsOwnAssignment(test *testing.T) {
	t := quizTerm(test)
	t.write("quiz.csv", worksheet([5]string{"1", "A", submitted, onTime}, [5]string{"2", "B", submitted, onTime}, [5]string{"7", "C", "No submission", "-"}))
	t.answer("quiz/"+inMoodle("Student A_1", firstQuiz), "A", 80)
	t.answer("quiz/"+inMoodle("Student B_2", firstQuiz), "B", 48)
	t.answer("00b-resit/"+inMoodle("Student B_52", resitQuiz), "B", 72)
	t.expect("00b", "80||0", "no grading worksheet")
	t.write("in/00b-resit/sheet.csv", worksheet([5]string{"52", "B", submitted, resitDay}))
	t.expect("00b", "80|72|0")
	t.forget()
	t.write("in/00b-resit/sheet.csv", worksheet([5]string{"52", "B", submitted, "Friday, 20 November 2026, 9:15 PM"}))
	t.expect("00b", "80|48|0")
}

func TestAStrangersQuizLeavesOnlyItsAuthorUnknown(test *testing.T) {
	t := quizTerm(test)
	t.answer("B/"+firstQuiz, "B", 48)
	t.answer("Quiz_xq7_attempt_2026-11-16-10-00-00_"+resitQuiz, "B", 72)
	t.expect("00b", "0||0", "but handed in as xq7; rename the folder")
}

func TestAPageShowsNoClassmateAndNoFolder(test *testing.T) {
	t := quizTerm(test)
	t.answer("A/"+firstQuiz, "A", 100)
	t.answer("C/"+firstQuiz, "A", 100)
	t.put("C/04b", 50)
	t.put("C/04b-final", 70)
	t.write("in/04c/C/04c-vector-clock.zip", "PK")
	for _, course := range []string{"roster: roster.csv\n", ""} {
		if t.course = course + "exercises: [00b, 04b, 04c]"; course == "" {
			t.remove("roster.csv")
		}
		if _, said, err := t.run(); err != nil || !strings.Contains(said, "written for Student A") {
			t.Fatalf("the instructor is not told: %v\n%s", err, said)
		}
		pages, err := filepath.Glob(filepath.Join(t.dir, "out/students/*C.html"))
		t.must(err)
		page := t.read("out/students/" + filepath.Base(pages[0]))
		if strings.Contains(page, "Student A") || strings.Contains(page, t.dir) || !strings.Contains(page, "Also handed in: 04b.ipynb.") {
			t.Errorf("with %q:\n%s", course, page[strings.Index(page, "<section>"):])
		}
	}
}

func TestAnAnonymousQuizCountsAfterIdentitiesAreRevealed(test *testing.T) {
	t := quizTerm(test)
	t.write("quiz.csv", worksheet([5]string{"900", "A", submitted, onTime}, [5]string{"90", "B", submitted, onTime}, [5]string{"7", "C", "No submission", "-"}))
	for _, folder := range []string{"Student A_900", "Student B_90"} {
		t.write("in/00b/"+inMoodle(folder, firstQuiz+".ipynb"), madeUp(fakeVerdict{Score: 80, Author: &quiz.Student{ID: "Participant 900"}}))
	}
	t.expect("00b", "80||0")
}
