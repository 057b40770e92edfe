package gradebook

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestNobodyIsAskedForTheTimeOfAnUntouchedNotebook(test *testing.T) {
	t := newTerm(test)
	t.put("a/04b", 100)
	t.put("b/04b", untouched)
	t.expect("04b", "100|0", "no late days are counted for 1 student,")
}

func TestFileTimesCountOnlyWhenAskedFor(test *testing.T) {
	t := newTerm(test)
	t.put("a/04b", 100)
	t.put("b/04b", 80)
	for name, day := range map[string]int{"a": 3, "b": 5} {
		t.must(os.Chtimes(filepath.Join(t.dir, "in", name, "04b.ipynb"), time.Time{}, time.Date(2026, 11, day, 12, 0, 0, 0, time.Local)))
	}
	t.expect("04b", "100|80", "0 students lost points for lateness", "no late days are counted for 2 students", "file_times: true")
	t.course = strings.Replace(deadlines, "10}", "10, file_times: true}", 1)
	t.expect("04b", "100|60", "1 student lost points for lateness: b")
	for _, part := range []string{"2026-11-05 12:00", "the time of the file", "the deadline was 2026-11-03 23:59", "for 2 days is 20 points"} {
		if !strings.Contains(t.reports[1].Lateness, part) {
			t.Errorf("%q lacks %q", t.reports[1].Lateness, part)
		}
	}
}

func TestTheBestCommitCounts(test *testing.T) {
	t := newTerm(test)
	for student, commits := range map[string]map[string]int{
		"a": {"02": 50, "03": 80, "20": 100}, // a fix after two weeks
		"b": {"03": 50, "04": 100, "20": 99}, // a fix after a day, and a later edit
		"c": {"01": 100, "03": 40},           // only the last commit before the deadline counts
		"d": {"03": 50, "05": 100},
		"e": {"03": 50, "06": 90, "20": 100}, // has an extension
	} {
		for _, day := range strings.Fields("01 02 03 04 05 06 20") {
			if score, ok := commits[day]; ok {
				t.put(student+"/04b", score)
				t.commit(student, "2026-11-"+day)
			}
		}
	}
	t.course += "extensions: [{student: E, days: 3}]\n"
	t.expect("04b", "80|90|40|80|90", "2 students lost points for lateness: b, d")
	if note := t.reports[0].Note; len(t.reports) != 5 || !strings.Contains(note, "(2026-11-03 12:00), which is the best attempt. The latest version has 100 points from the checks, of which 0") {
		t.Errorf("%d reports; %s", len(t.reports), note)
	}
}

func TestLaterCommitsCannotSpoilWork(test *testing.T) {
	t := newTerm(test)
	t.put("broken/04b-lamport-clock", 70)
	t.put("renamed/04b", 80)
	t.put("uncommitted/04b", untouched)
	for _, student := range []string{"broken", "renamed", "uncommitted"} {
		t.commit(student, "2026-11-01")
	}
	t.write("in/broken/04b-lamport-clock.ipynb", "<<<<<<< HEAD")
	t.git("renamed", "2026-11-20", "mv", "04b.ipynb", "04b-final.ipynb")
	t.commit("broken", "2026-11-20")
	t.commit("renamed", "2026-11-20")
	t.put("uncommitted/04b", 90)
	t.expect("04b", "70|80|90", "uncommitted/04b.ipynb differs from its last commit")
}

func TestTheInstructorsRepositoryMakesNobodyLate(test *testing.T) {
	t := newTerm(test)
	t.put("a/04b", 100)
	t.put("b/04b", 80)
	t.commit(".", "2026-11-20")
	t.expect("04b", "100|80", "has the work of several students")
}

func TestMoodlesTimesAndExtensions(test *testing.T) {
	t := newTerm(test)
	for _, folder := range []string{"Student A_1", "Student B_2", "Student C_3", "Student D_4", "Student E_5", "Student F_96"} {
		t.put(inMoodle(folder, "04b"), 100)
	}
	t.list = worksheet(
		[5]string{"1", "A", submitted, "Friday, November 6, 2026, 9:15 PM"},
		[5]string{"2", "B", submitted + " - Extension granted until: Tuesday, 10 November 2026, 11:59 PM", late},
		[5]string{"3", "C", submitted + " - Extension granted until: Thursday, 5 November 2026, 11:59 PM", late},
		[5]string{"4", "D", submitted, "11/6/26 21:15"},
		[5]string{"5", "E", "Draft (not submitted) - Proroga concessa fino a: martedì, 10 dicembre 2026, 23:59", late},
		[5]string{"6", "F", submitted, late})
	t.expect("Grade", "70|100|90|100|100|", "2 students lost points for lateness: Student A, Student C", `the date "11/6/26 21:15"`,
		`the date "martedì, 10 dicembre 2026, 23:59"`, "Student E is graded, although Moodle lists it as a draft", `"Student F_96" matches Student F by name only`)
	if got := t.reports[2].Lateness; !strings.Contains(got, "the extended deadline was 2026-11-05 23:59") {
		t.Error(got)
	}
}

func TestCanvasMarksWorkAsLate(test *testing.T) {
	t := newTerm(test)
	t.list = "Student,ID,Lab 04b (7)\nPoints Possible,,100\n\"Ax, Ann\",1,\n\"Bo, Ben\",2,\n\"Cu, Cem\",3,\n\"Du, Di\",4,\n"
	t.course += "extensions: [{student: Cem Cu, days: 2}]\nteams: {red: [Ben Bo, Di Du]}\n"
	t.put("axann_1_501_04b", 100)
	t.put("red_LATE_2_502_04b", 100)
	t.put("cucem_LATE_3_503_04b", 100)
	t.expect("Lab", "100|100|90|100|90", "2 students as late without saying by how much", "but nothing is deducted: Cem Cu")
	if _, said, _ := t.run(); strings.Contains(said, "Moodle") {
		t.Error(said)
	}
}

func TestEachMemberGetsTheGroupsResult(test *testing.T) {
	t := newTerm(test)
	t.put(inMoodle("Pair 1_13", "04b"), 100) // the groups' numbers are also those of participants in the other group
	t.put(inMoodle("Pair 2_14", "04b"), untouched)
	t.put(inMoodle("Default group", "04b"), 60)
	t.list = worksheet([5]string{"14", "A", submitted, late, "Pair 1"}, [5]string{"15", "B", submitted + " - Extension granted until: " + late, late, "Pair 1"},
		[5]string{"12", "C", submitted, onTime, "Pair 2"}, [5]string{"13", "D", submitted, onTime, "Pair 2"},
		[5]string{"16", "E", submitted, late, "Default group"}, [5]string{"17", "F", "No submission", "-", "Pair 3"})
	t.expect("Grade", "100|100|0|0|30|", "nothing was handed in by: Student F")
}

func TestTeamsOfTheCourseFile(test *testing.T) {
	t := newTerm(test)
	t.course += "teams:\n  a_b: [a, b]\n  blue: {members: [c, d], exercises: 04b}\n"
	t.put("a_b/04b", 90)
	t.put("c/04b", 50)
	t.put("d/04b", 70)
	t.put("c/04c", 40)
	t.expect("student_id", "a|b|c|d")
	t.expect("04b", "90|90|70|70")
	t.write("roster.csv", "login\na\nb\nc\nd\ne\n")
	t.course += "roster: roster.csv\n"
	t.expect("04b", "90|90|70|70|")
	t.expect("04c", "||40||")

	good := t.course
	t.course = good + "extensions:\n  - {student: anna-a, days: 1}\n"
	t.refused(`course.yaml, line 10: "anna-a" is not on the roster`)
	t.course = strings.Replace(good, "[c, d]", "[c, b]", 1)
	t.refused("line 7: b is also in the team a_b (line 6)")
	t.course = deadlines + "extensions: [{student: zoe, days: 1}]\n"
	t.expect("04c", "|40|", `line 5: the extension is not used, because no submission is from "zoe"`)
}

func TestWhichExercisesMakeUpTheGrade(test *testing.T) {
	t := newTerm(test)
	t.list = worksheet([5]string{"1", "A", submitted, onTime}, [5]string{"2", "B", submitted, late}, [5]string{"3", "C", submitted, onTime}, [5]string{"4", "D", submitted, onTime})
	folders := []string{"Student A_1", "Student B_2", "Student C_3", "Student D_4"}
	for _, folder := range folders[:3] {
		t.put(inMoodle(folder, "04b"), 100)
	}
	t.put(inMoodle(folders[3], "04c"), untouched)
	t.expect("Grade", "100|70|100|", "untouched notebooks of 04c are left out", "nothing of 04b-lamport-clock was handed in")
	t.expect("04c", "")

	t.put(inMoodle(folders[3], "04b"), 100)
	t.put(inMoodle(folders[3], "04c"), 50)
	t.expect("Grade", "100|70|100|100", "Grade is made up of 04b,", "04c.ipynb is left out")

	t.put(inMoodle(folders[2], "04c"), 50)
	t.refused("(of 4 students, work was handed in for 04b by 4, 04c by 2): name them, as in --exercise 04b,04c")
	t.asked = []string{exercises[0].Name, exercises[1].Name}
	t.expect("Grade", "50|35|75|75")

	t.asked = nil
	t.put(inMoodle(folders[1], "04c"), 50)
	t.expect("Grade", "50|45|75|75", "Grade is made up of 04b and 04c")
}

func TestAnAssignedExerciseCountsIfNobodyHandsItIn(test *testing.T) {
	t := newTerm(test)
	t.list = worksheet([5]string{"1", "A", submitted, onTime})
	t.write("week1.csv", t.list)
	t.course = "exercises:\n  04b: {worksheet: week1.csv}\n  04c: {worksheet: week1.csv}\n"
	t.put(inMoodle("Student A_1", "04b"), 100)
	t.expect("Grade", "50")
}

// TestTwoAssignments has other participant numbers in each, and namesakes.
func TestTwoAssignments(test *testing.T) {
	t := newTerm(test)
	namesakes := strings.NewReplacer("Student B", "Student A")
	t.write("week1.csv", namesakes.Replace(worksheet([5]string{"1", "A", submitted, onTime}, [5]string{"2", "B", submitted, late})))
	t.course = strings.NewReplacer("04b: {", "04b: {worksheet: week1.csv, ", "04c: {", "04c: {worksheet: week2.csv, ").Replace(deadlines)
	t.put("week1/"+inMoodle("Student A_1", "04b"), 100)
	t.put("week1/"+inMoodle("Student A_2", "04b"), 90)
	t.put("week2/"+inMoodle("Student A_3", "04c"), 80)
	t.put("week2/"+inMoodle("Student A_4", "04c"), 70)
	t.expect("04c", "||80|70", "line 4: there is no file")
	t.write("week2.csv", namesakes.Replace(worksheet([5]string{"4", "A", submitted, late}, [5]string{"3", "B", submitted, onTime})))
	t.expect("student_id", "A@example.org|B@example.org")
	t.expect("Final", "140|140")
	t.write("roster.csv", "id,name,email\n2,Student A,a@example.org\n1,Student A,b@example.org\n")
	t.course += "roster: roster.csv\nextensions: [{student: 2, days: 3}]\n"
	t.expect("Final", "170|140")
	week2, err := os.ReadFile(filepath.Join(t.dir, "week2.csv"))
	t.must(err)
	t.list = string(week2)
	t.expect("Grade", "70|80")
}
