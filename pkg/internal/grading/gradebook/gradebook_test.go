package gradebook_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/grading/report"
)

func TestNobodyIsAskedForTheTimeOfAnUntouchedNotebook(test *testing.T) {
	t := newTerm(test)
	t.put("a/04b", 100)
	t.put("b/04b", untouched)
	t.expect("04b", "|0", "a: 04b is unknown: nothing shows when")
	t.course = strings.ReplaceAll(t.course, "23:59}", "23:59, punctual: true}")
	t.expect("04b", "100|0")
	if strings.Contains(t.read("times.csv"), "04b/b/") {
		t.Error("times.csv asks for the time of the untouched notebook")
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
				t.put("repositories/"+student+"/04b", score)
				t.commit("repositories/"+student, "2026-11-"+day)
			}
		}
	}
	t.course += "extensions: [{student: E, days: 3}]\n"
	t.expect("04b", "80|90|40|80|90")
	if note := t.reports[0].Note; !strings.Contains(note, "(2026-11-03 12:00), which is the best attempt. The latest version has 100 points from the checks, of which 0") {
		t.Errorf("%d reports; %s", len(t.reports), note)
	}
}

func TestLaterCommitsCannotSpoilWork(test *testing.T) {
	t := newTerm(test)
	t.put("broken/04b-lamport-clock", 70)
	t.put("renamed/04b", 80)
	t.put("uncommitted/04b", untouched)
	for _, student := range []string{"broken", "renamed", "uncommitted"} {
		t.commit("04b/"+student, "2026-11-01")
	}
	t.write("in/04b/broken/04b-lamport-clock.ipynb", "<<<<<<< HEAD")
	t.git("04b/renamed", "2026-11-20", "mv", "04b.ipynb", "04b-final.ipynb")
	t.commit("04b/broken", "2026-11-20")
	t.commit("04b/renamed", "2026-11-20")
	t.put("uncommitted/04b", 90)
	t.expect("04b", "70|80|", "uncommitted/04b.ipynb: it differs from its last commit")
}

func TestTheInstructorsRepositoryDatesNoWork(test *testing.T) {
	t := newTerm(test)
	t.put("a/04b", 100)
	t.put("b/04b", 80)
	t.commit(".", "2026-11-20")
	t.expect("04b", "|", "nothing shows when")
}

func TestMoodlesTimesAndExtensions(test *testing.T) {
	t := newTerm(test)
	for _, folder := range []string{"Student A_1", "Student B_2", "Student C_3", "Student D_4", "Student E_5", "Student F_96"} {
		t.put(inMoodle(folder, "04b"), 100)
	}
	t.write("in/04b/sheet.csv", worksheet(
		[5]string{"1", "A", submitted, "Friday, November 6, 2026, 9:15 PM"},
		[5]string{"2", "B", submitted + " - Extension granted until: Tuesday, 10 November 2026, 11:59 PM", late},
		[5]string{"3", "C", submitted + " - Extension granted until: Thursday, 5 November 2026, 11:59 PM - 1 day late", late},
		[5]string{"4", "D", submitted, "11/6/26 21:15"},
		[5]string{"5", "E", "Draft (not submitted) - Proroga concessa fino a: martedì, 10 dicembre 2026, 23:59", late},
		[5]string{"6", "F", submitted, late}))
	t.expect("04b", "70|100|90||||", `"11/6/26 21:15" in`, `"martedì, 10 dicembre 2026, 23:59" in`,
		"Student E is graded, although Moodle lists it as a draft", "no grading worksheet")
	if got := t.reports[slices.IndexFunc(t.reports, func(r report.Report) bool { return r.Student == "C@example.org" })].Lateness; !strings.Contains(got, "the extended deadline was 2026-11-05 23:59") {
		t.Error(got)
	}
}

func TestEachMemberGetsTheGroupsResult(test *testing.T) {
	t := newTerm(test)
	t.put(inMoodle("Pair 1_13", "04b"), 100) // the groups' numbers are also those of participants in the other group
	t.put(inMoodle("Pair 2_14", "04b"), untouched)
	t.put(inMoodle("Default group", "04b"), 60)
	t.write("in/04b/sheet.csv", worksheet([5]string{"14", "A", submitted, late, "Pair 1"}, [5]string{"15", "B", submitted + " - Extension granted until: " + late, late, "Pair 1"},
		[5]string{"12", "C", submitted, onTime, "Pair 2"}, [5]string{"13", "D", submitted, onTime, "Pair 2"},
		[5]string{"16", "E", submitted, late, "Default group"}, [5]string{"17", "F", "No submission", "-", "Pair 3"}))
	t.expect("04b", "30|100|100|0|0|")
}

func TestTeamsOfTheCourseFile(test *testing.T) {
	t := newTerm(test)
	t.course = strings.ReplaceAll(t.course, "23:59}", "23:59, punctual: true}") + "teams:\n  a_b: [a, b]\n  blue: {members: [c, d], exercises: 04b}\n"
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
	t.remove("roster.csv")
	t.course = strings.ReplaceAll(deadlines, "23:59}", "23:59, punctual: true}") + "extensions: [{student: zoe, days: 1}]\n"
	t.expect("04c", "|40|", `line 5: the extension is not used, because no submission is from "zoe"`)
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
	t.write("week2.csv", namesakes.Replace(worksheet([5]string{"4", "A", submitted, late}, [5]string{"3", "B", submitted, onTime})))
	t.expect("student_id", "A@example.org|B@example.org")
	t.expect("Final", "140|140")
	t.write("roster.csv", "id,name,email\n2,Student A,a@example.org\n1,Student A,b@example.org\n")
	t.course += "roster: roster.csv\nextensions: [{student: 2, days: 3}]\n"
	t.expect("Final", "170|140")
	t.expectUpload("moodle-04c", "3=80|4=70")
}
