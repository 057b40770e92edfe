package gradebook_test

import (
	"archive/zip"
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// lateOnCanvas returns a class that leaves the penalty to Canvas, in which Ben's work is late.
func lateOnCanvas(test *testing.T) *term {
	t := canvasTerm(test)
	t.course = strings.Replace(t.course, "10}", "10, by: canvas}", 1)
	t.put("submissions/boben_LATE_2_902_04b", 60)
	return t
}

// export saves a gradebook of a day, in which Ann's and Cem's grades have arrived.
func (t *term) export(day, ben string) {
	t.write("in/gradebooks/2026-11-"+day+"T1000_Grades.csv", strings.NewReplacer("1,,A,", "1,,A,70", "2,,A,", "2,,A,"+ben, "3,,A,", "3,,A,0").Replace(t.list))
}

func (t *term) expectNoDecision() {
	t.Helper()
	if t.summary.Decisions != nil {
		t.Errorf("the decisions are %q", t.summary.Decisions)
	}
}

func TestCanvasPenaltyHidesNoForgottenUpload(test *testing.T) {
	t := lateOnCanvas(test)
	t.expect("04b", "70|60|0")
	t.export("10", "50")
	t.expect("04b", "70|60|0")
	t.marks = []rules.Mark{{Name: "2", Exercise: "04b-lamport-clock", Points: 10, Relative: true}}
	for range 2 {
		t.expect("04b", "70|70|0")
		t.expectUpload("canvas-04b", "2=70")
	}
	t.export("11", "50")
	t.expect("04b", "70|70|0", "still lacks 1 grade")
	t.expectUpload("canvas-04b", "2=70")
	t.export("12", "60")
	for range 2 {
		t.expect("04b", "70|70|0")
		t.expectUpload("canvas-04b", "")
		t.expectNoDecision()
	}
}

func TestCanvasPenaltyHidesNoRegrade(test *testing.T) {
	for _, shown := range [][]string{{"0"}, {"45"}, {"50", "40"}} {
		t := lateOnCanvas(test)
		t.expect("04b", "70|60|0")
		for i, grade := range shown {
			t.export("1"+string(rune('0'+i)), grade)
			t.expect("04b", "70|60|0")
		}
		t.expect("04b", "70|60|0", "the platform has "+shown[len(shown)-1])
	}
}

func TestCanvasMustNotDeductFromAFinalGrade(test *testing.T) {
	for name, makeFinal := range map[string]func(*term){
		"punctual work": func(t *term) { t.put("first/boben_2_901_04b", 80) },
		"by hand":       func(t *term) { t.marks = []rules.Mark{{Name: "2", Exercise: "04b-lamport-clock", Points: 80}} },
		"an extension": func(t *term) {
			t.put("submissions/boben_LATE_2_902_04b", 90)
			t.course += "extensions: [{student: Ben Bo, days: 2}]\n"
			t.expect("04b", "70||0", "enter them in times.csv")
			t.enter("boben", noon(6))
		},
	} {
		test.Run(name, func(test *testing.T) {
			t := lateOnCanvas(test)
			makeFinal(t)
			t.expect("04b", "70|80|0", "status to None")
			t.export("10", "70")
			t.expect("04b", "70|80|0", "status to None")
			t.export("11", "80")
			t.expect("04b", "70|80|0")
			t.expectNoDecision()
		})
	}
}

func TestAnUnlistedGroupMayHaveTheMissingWork(test *testing.T) {
	t := canvasTerm(test)
	t.put("submissions/labgroup_2_902_04b", 80)
	t.expect("04b", "70|80|", "list the groups under teams")
	t.expectUpload("canvas-04b", "1=70")
	t.course += "teams: {red: [Ben Bo, Cem Cu]}\n"
	t.expect("04b", "70|80|80")
}

func TestCollectedDoesNotReplaceADownload(test *testing.T) {
	t := canvasTerm(test)
	t.remove("in/04b")
	t.expect("04b", "||", "has no download")
	t.put("Ann Ax/04b", 70)
	t.expect("04b", "||")
	t.enter("Ann Ax", noon(2))
	t.expect("04b", "70||", "has no download")
	t.put("submissions/boben_2_902_04b", 80)
	t.expect("04b", "70|80|0")
}

func TestALoginThatIsAnotherStudentsNameOwnsNothing(test *testing.T) {
	t := newTerm(test)
	t.course, t.list = "exercises: [04b]\n", "name,email\nBen Cole,cole@example.org\nBen Ito,ben@example.org\n"
	t.put("cole/04b", 70)
	t.put("ben/04b", 100)
	t.expect("04b", "70|", "in/04b/ben is refused")
}

func TestARegroupedStudentNeedsADecision(test *testing.T) {
	t := newTerm(test)
	sheet := func(second string) string {
		return worksheet([5]string{"1", "A", submitted, onTime, "Red"}, [5]string{"2", "B", submitted, onTime, second}, [5]string{"3", "C", submitted, onTime, "Blue"})
	}
	t.list = "name\nStudent A\nStudent B\nStudent C\n"
	t.put(inMoodle("Red_7", "04b"), 100)
	t.put(inMoodle("Blue_8", "04b"), 70)
	t.write("in/04b/sheet.csv", sheet("Red"))
	t.expect("04b", "100|100|70")
	t.write("in/04b/sheet (1).csv", sheet("Blue"))
	t.expect("04b", "100||70", "remove the worksheet with the wrong group")
	t.marks = []rules.Mark{{Name: "Student B", Exercise: "04b-lamport-clock", Points: 100}}
	t.expect("04b", "100|100|70")
}

func TestWorksheetsMayDifferInLanguage(test *testing.T) {
	t := newTerm(test)
	t.list = "name\nStudent A\n"
	t.put(inMoodle("Student A_1", "04b"), 100)
	t.write("in/04b/sheet.csv", worksheet([5]string{"1", "A", submitted, onTime}))
	t.write("in/04b/sheet (1).csv", "ID,Vollständiger Name,Status,Bewertung,Bestwertung,Zuletzt geändert (Abgabe)\n"+
		`Teilnehmer/in1,Student A,Zur Bewertung abgegeben,,"100,00","Montag, 2. November 2026, 21:15"`+"\n")
	t.expect("04b", "100")
	t.expectNoDecision()
}

// pack saves Student A's work as Moodle's zip of some day.
func (t *term) pack(name string, at time.Time, score int) {
	var data bytes.Buffer
	archive := zip.NewWriter(&data)
	entry, err := archive.CreateHeader(&zip.FileHeader{Name: inMoodle("Student A_1", "04b.ipynb"), Modified: at})
	t.must(err)
	_, err = entry.Write([]byte(madeUp(fakeVerdict{Score: score})))
	t.must(err)
	t.must(archive.Close())
	t.write("in/04b/"+name, data.String())
}

func TestAWorksheetDatesNoEarlierZip(test *testing.T) {
	t := newTerm(test)
	t.pack("first.zip", noon(4), 60)
	t.write("in/04b/sheet.csv", worksheet([5]string{"1", "A", submitted, late}))
	t.expect("04b", "", "download the submissions again")
	t.pack("second.zip", noon(7), 100)
	t.expect("04b", "70")
}

func TestAWorksheetDatesNoLaterZip(test *testing.T) {
	t := newTerm(test)
	t.write("in/04b/sheet.csv", worksheet([5]string{"1", "A", submitted, onTime}))
	t.must(os.Chtimes(filepath.Join(t.dir, "in/04b/sheet.csv"), noon(4), noon(4)))
	t.pack("late.zip", noon(7), 100)
	t.expect("04b", "", "download the worksheet again")
	t.write("in/04b/sheet.csv", worksheet([5]string{"1", "A", submitted, late}))
	t.must(os.Chtimes(filepath.Join(t.dir, "in/04b/sheet.csv"), noon(7), noon(7)))
	t.expect("04b", "70")
}

func TestAWorksheetThatLacksOneSubmissionDatesNoOther(test *testing.T) {
	t := newTerm(test)
	t.write("in/04b/sheet.csv", worksheet([5]string{"1", "A", submitted, onTime}, [5]string{"2", "B", "No submission", "-"}))
	t.put(inMoodle("Student A_1", "04b"), 100)
	t.put(inMoodle("Student B_2", "04b"), 100)
	t.expect("04b", "|", "download the worksheet again")
}

func TestAResitSettlesACopiedQuizOnMoodle(test *testing.T) {
	t := quizTerm(test)
	t.write("quiz.csv", worksheet([5]string{"1", "A", submitted, onTime}, [5]string{"2", "B", submitted, onTime}, [5]string{"7", "C", "No submission", "-"}))
	t.answer("quiz/"+inMoodle("Student A_1", firstQuiz), "A", 80)
	t.answer("quiz/"+inMoodle("Student B_2", firstQuiz), "A", 80)
	t.write("in/00b-resit/sheet.csv", worksheet([5]string{"52", "B", submitted, resitDay}))
	t.answer("00b-resit/"+inMoodle("Student B_52", resitQuiz), "B", 72)
	t.expect("00b", "80|72|0")
}

func TestATypedTimeOfAnEarlierZipIsNotContradicted(test *testing.T) {
	t := newTerm(test)
	t.list = "name\nStudent A\n"
	t.pack("first.zip", noon(4), 100)
	t.pack("second.zip", noon(7), 100)
	t.write("in/04b/sheet.csv", worksheet([5]string{"1", "A", submitted, late}))
	t.expect("04b", "", "look up its own time")
	t.enter("first.zip", noon(2))
	t.expect("04b", "100")
	t.expectNoDecision()
}

func TestACopiedQuizIsNotGoneOnceAResitIsSet(test *testing.T) {
	t := quizTerm(test)
	withResit := t.course
	t.course = regexp.MustCompile(`(?s)resits:.*?\}\]?`).ReplaceAllString(withResit, "")
	t.answer("A/"+firstQuiz, "A", 100)
	t.answer("B/"+firstQuiz, "A", 100)
	t.expect("00b", "100||0")
	t.course = withResit
	t.expect("00b", "100|0|0")
}
