package gradebook_test

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

func TestANameMustNotFitATeamAndAStudent(test *testing.T) {
	t := newTerm(test)
	t.write("roster.csv", "id,name\n1,Ann Ax\n2,Ben Bo\n3,Cem Cu\n")
	t.put("1/04b", 100)
	t.course += "roster: roster.csv\nteams: {1: [Ben Bo, Cem Cu]}\n"
	t.refused(`line 6: "1" is the name of a team and also fits a student`)
}

func TestWorkInALaterAssignmentNeverCounts(test *testing.T) {
	t := newTerm(test)
	t.list = "Student,ID,Lab 04b (7)\nPoints Possible,,10\n\"Ax, Ann\",1,\n\"Bo, Ben\",2,\n"
	t.put("week1/axann_1_901_04b", untouched)
	t.put("week1/boben_2_902_04b", 100)
	t.put("04c/week9/axann_1_991_04b", 100)
	t.expect("04b", "0|100", "Ann Ax: 04b has 0 points, because the notebook seems untouched")
	t.marks = []rules.Mark{{Name: "1", Exercise: "04b-lamport-clock", Points: 30}}
	t.expect("04b", "30|100")
}

func TestMoodlesDueDateCountsForAMajority(test *testing.T) {
	t := newTerm(test)
	sheet := "Identifier,Full name,Grade,Maximum grade,Last modified (submission),Due date\n"
	for i, due := range []string{onTime, late, late, late} {
		n := string(rune('1' + i))
		sheet += "Participant " + n + ",Student " + n + `,,100,"` + late + `","` + due + "\"\n"
		t.put(inMoodle("Student "+n+"_"+n, "04b"), 100)
	}
	t.write("in/04b/sheet.csv", sheet)
	t.expect("04b", "70|100|100|100", "gives 3 of 4 students a later due date")
}

func TestSecondsDoNotCount(test *testing.T) {
	t := newTerm(test)
	for student, at := range map[string]string{"a": "03-23-59-30", "b": "04-00-00-00", "c": "04-23-59-30", "d": "05-00-00-00"} {
		t.put("Lab_"+student+"_attempt_2026-11-"+at+"_04b", 100)
	}
	t.expect("04b", "100|90|90|80")
}

func TestGitWithoutACertainTime(test *testing.T) {
	t := newTerm(test)
	t.put("rebased/04b", 100)
	t.commit("04b/rebased", "2026-11-01")
	t.git("04b/rebased", "2026-11-10", "commit", "-q", "--amend", "--no-edit")
	t.put("../origin/04b", 50)
	t.commit("../origin", "2026-11-01")
	t.put("../origin/04b", 100)
	t.commit("../origin", "2026-11-18")
	t.git("04b", "2026-11-19", "clone", "-q", "--depth=1", "file://"+filepath.Join(t.dir, "origin"), "shallow")
	t.expect("04b", "|", "its author's date is 2026-11-01 12:00", "it earns 30 to 100 points", "git fetch --unshallow")
	t.git("04b/shallow", "2026-11-19", "fetch", "-q", "--unshallow")
	t.expect("04b", "|50")
}

func TestAStrangersFileMayBeTheMissingWork(test *testing.T) {
	t := newTerm(test)
	t.course, t.now = strings.ReplaceAll(deadlines, "deadline:", "closes:"), time.Date(2026, 12, 1, 0, 0, 0, 0, time.Local)
	t.list = "login\nann\nben\n"
	t.course = strings.ReplaceAll(t.course, "23:59}", "23:59, punctual: true}")
	t.put("ann/04b", 80)
	t.expect("04b", "80|0")
	t.put("xq7/04b", 100)
	t.expect("04b", "80|", "is refused, and may hold this work")
}

func TestALaterExerciseHidesTheTimeOfAnEarlierOne(test *testing.T) {
	t := newTerm(test)
	t.course = "late: {percent_per_day: 10, by: faultline}\nexercises:\n  04b: {deadline: 2026-11-03, worksheet: both.csv}\n  04c: {deadline: 2026-11-10, worksheet: both.csv}\n"
	t.write("both.csv", worksheet([5]string{"1", "A", submitted, onTime}, [5]string{"2", "B", submitted, late}, [5]string{"3", "C", submitted, late}))
	for folder, second := range map[string]int{"Student A_1": 80, "Student B_2": 80, "Student C_3": untouched} {
		t.put("04b+04c/"+inMoodle(folder, "04b"), 100)
		t.put("04b+04c/"+inMoodle(folder, "04c"), second)
	}
	t.expect("04b", "100||70", "also has 04c.ipynb, which was due later", "it earns 70 to 100 points")
	t.expect("04c", "80|80|0")
}

func TestAnUnknownPartMakesMoodlesGradeUnknown(test *testing.T) {
	t := newTerm(test)
	t.list = "name\nStudent A\nStudent B\nStudent C\n"
	t.write("in/04b+04c/sheet.csv", worksheet([5]string{"1", "A", submitted, onTime}, [5]string{"2", "B", "No submission", "-"}, [5]string{"3", "C", submitted, onTime}))
	t.put("04b+04c/"+inMoodle("Student A_1", "04b"), 100)
	t.put("04b+04c/"+inMoodle("Student C_3", "04b"), 100)
	t.write("in/04b+04c/"+inMoodle("Student A_1", "04c-vector-clock.ipynb"), "<<<<<<< HEAD")
	t.course = strings.ReplaceAll(deadlines, "deadline:", "closes:")
	t.expect("04c", "|0|0", "Student A: 04c is unknown", "ask the student for the notebook")
	t.expectUpload("moodle-04b-04c", "2=0|3=50")
}
