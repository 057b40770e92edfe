package gradebook_test

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/text/dates"
)

const afterClosing = "Monday, 9 November 2026, 10:00 AM"

// moodleTerm has the students A, B and C, and an exercise that closed on 8 November.
func moodleTerm(test *testing.T) *term {
	t := newTerm(test)
	t.write("roster.csv", "id,name,email\nA,Student A,A@example.org\nB,Student B,B@example.org\nC,Student C,C@example.org\n")
	t.course = "roster: roster.csv\nlate: {percent_per_day: 10}\nexercises:\n  04b: {deadline: 2026-11-03, closes: 2026-11-08, worksheet: week1.csv}\n"
	t.now = noon(30)
	t.download("week1", 70, 100, 100)
	t.write("week1.csv", timesOf(onTime, onTime, onTime))
	return t
}

// download writes a download of 04b with the scores of A, B and C.
func (t *term) download(name string, scores ...int) {
	for i, score := range scores {
		t.put(name+"/"+inMoodle([]string{"Student A_1", "Student B_2", "Student C_3"}[i], "04b"), score)
	}
}

func timesOf(a, b, c string) string {
	return worksheet([5]string{"1", "A", submitted, a}, [5]string{"2", "B", submitted, b}, [5]string{"3", "C", submitted, c})
}

func (t *term) remove(name string) { t.must(os.RemoveAll(filepath.Join(t.dir, name))) }

func TestAWorksheetDatesOneOfTwoDownloads(test *testing.T) {
	t := moodleTerm(test)
	t.download("week1 (1)", 100, 100, 100)
	t.expect("04b", "|100|100", "nothing shows which version a worksheet describes")
	t.write("week1.csv", timesOf(afterClosing, onTime, onTime))
	t.expect("04b", "|100|100", "enter its time in times.csv")
}

func TestARecordKeepsTheTimeOfAReplacedFile(test *testing.T) {
	t := moodleTerm(test)
	t.expect("04b", "70|100|100")
	t.download("week1 (1)", 100, 100, 100)
	t.expect("04b", "|100|100", "the worksheet describes another version")
	t.write("week1.csv", timesOf(afterClosing, onTime, onTime))
	t.expect("04b", "70|100|100")
	if lines := t.rows("times.csv"); len(lines) != 5 || !strings.HasPrefix(lines[4][2], "2026-11-09") {
		t.Errorf("the record is %v", lines)
	}
	t.remove("in/04b/week1")
	t.expect("04b", "|100|100", "was there in an earlier run, but is gone")
	t.write("received.csv", regexp.MustCompile(`.*week1/Student A.*\n`).ReplaceAllString(t.read("received.csv"), ""))
	t.expect("04b", "0|100|100")
}

func TestADownloadAndAWorksheetOfDifferentDays(test *testing.T) {
	t := moodleTerm(test)
	t.write("week1.csv", timesOf(onTime, onTime, "-"))
	t.expect("04b", "||", "older than the download")
	t.write("week1.csv", timesOf(onTime, onTime, late))
	t.expect("04b", "70|100|70")
	t.write("week1.csv", timesOf("Tuesday, 3 November 2026, 9:15 PM", late, late))
	t.expect("04b", "|100|70", "it lists a later submission on 2026-11-03 21:15")
	t.download("again", 70, 100, 100)
	t.expect("04b", "70|100|70", "the downloads have no new file")
}

func TestAMailedFileKeepsItsOwnTime(test *testing.T) {
	t := moodleTerm(test)
	t.download("week1", untouched, 100, 90)
	t.write("week1.csv", timesOf(onTime, onTime, afterClosing))
	t.put("A/04b", 100)
	t.put("C/04b", 100)
	t.expect("04b", "|100|", "Student A, Student C: 04b is unknown: nothing shows when")
	t.enter("04b/C/", noon(4))
	t.expect("04b", "|100|90")
	t.enter("04b/A/", noon(20))
	t.expect("04b", "0|100|90")
}

func TestEveryExerciseThatIsDueHasAColumn(test *testing.T) {
	t := moodleTerm(test)
	course := t.course
	t.course = course + "  04c: {closes: 2026-11-22, worksheet: week2.csv}\n"
	t.write("week2.csv", worksheet([5]string{"21", "A", submitted, late}, [5]string{"22", "B", submitted, late}, [5]string{"23", "C", "No submission", "-"}))
	t.expect("04c", "||0", "download the submissions again")

	t.course = course + "  00b: {closes: 2026-11-24}\n"
	t.isUncollected = true
	t.expect("Final", "||", "00b has closed, and no work was found")
	t.marks = []rules.Mark{{Name: "A", Exercise: firstQuiz, Points: 40}, {Name: "B", Exercise: firstQuiz}}
	t.expect("Final", "110|100|")
	t.now = noon(20)
	t.expect("00b", "40|0|")
	t.marks = nil
	t.expect("00b", "")
}

func TestLinesWithoutAnEffectAreReported(test *testing.T) {
	t := moodleTerm(test)
	course := t.course + "  04c: {}\nteams: {red: {members: [A, B], exercises: [04c]}}\n"
	for line, message := range map[string]string{
		"extensions: [{student: red, exercise: 04b, days: 3}]": "line 7: the extension has no effect on 04b, because the members of red do that exercise alone",
		"extensions: [{student: red, days: 3}]":                "line 7: the extension has no effect, because it moves no deadline",
		"extensions: [{student: A, exercise: 04c, days: 3}]":   "line 7: the extension has no effect on 04c, because that exercise has no deadline",
		"resits: [{student: A, until: 2026-12-01}]":            "line 7: the resit has no effect",
		"extensions: [{student: A, days: 3}]":                  "",
	} {
		t.course = course + line
		if _, said, err := t.run(); err != nil || !strings.Contains(said, message) || message == "" && strings.Contains(said, "no effect") {
			t.Errorf("%s: %v\n%s", line, err, said)
		}
	}
	t.course = "roster: roster.csv\nlate: {percent_per_day: 5}\nexercises: {04b: {worksheet: week1.csv}, 00b: {}}\nteams: {red: [A, B]}\nrenamed: {C: Z}\n"
	t.write("week1.csv", worksheet([5]string{"1", "A", submitted, onTime, "One"}, [5]string{"2", "B", submitted, onTime, "Two"}, [5]string{"3", "C", submitted, onTime}))
	t.answer("C/"+firstQuiz, "C", 50)
	t.forget()
	t.expect("04b", "70|100|100", "percent_per_day has no effect", "line 4: the team red is overruled in 04b", "line 5: the rename has no effect")
}

func TestAResitSettlesACopiedQuiz(test *testing.T) {
	t := quizTerm(test)
	t.answer("A/"+firstQuiz, "A", 100)
	t.answer("B/"+firstQuiz, "A", 100)
	t.expect("00b", "100|0|0", "it earns nothing, and the resit counts")
	t.answer("B/"+resitQuiz, "B", 60)
	t.expect("00b", "100|60|0")
	t.answer("B/"+resitQuiz, "A", 90)
	t.expect("00b", "100||0", "find out why, and give points by hand\n")
}

func TestAGroupWithoutASubmissionGetsANoteInsteadOfAFolder(test *testing.T) {
	t := moodleTerm(test)
	t.remove("in")
	t.write("week1.csv", worksheet([5]string{"1", "A", submitted, onTime, "One"}, [5]string{"2", "B", "No submission", "-", "Two"}))
	t.put("week1/"+inMoodle("One_7", "04b"), 80)
	t.marks = []rules.Mark{{Name: "B", Exercise: exercises[0].Name, Points: 40}}
	t.expect("04b", "80|40|", "no page for Student B in 04b", "Student C: 04b is unknown: no worksheet has a row")
}

func TestAnUnreadableFileCanBeRemovedOnceItsNotebookHasArrived(test *testing.T) {
	t := moodleTerm(test)
	damaged := "in/04b/week1/" + inMoodle("Student C_3", "04b.ipynb")
	t.write(damaged, "{")
	t.put("C/04b", 90)
	t.expect("04b", "70|100|", "remove this file")
	t.enter("04b/C/", noon(4))
	t.remove(damaged)
	t.expect("04b", "70|100|80")
	if said := strings.Join(t.summary.Decisions, " "); strings.Contains(said, "put it back") {
		t.Errorf("the removed file is missed:\n%s", said)
	}
	t.remove("in/04b/C")
	t.expect("04b", "70|100|", "put it back")
}

func TestADownloadWithoutItsWorksheetIsNotPunctual(test *testing.T) {
	t := moodleTerm(test)
	t.remove("week1.csv")
	t.expect("04b", "||", "Student A, Student B, Student C: 04b is unknown: no grading worksheet")
	t.now = noon(2)
	t.expect("04b", "70|100|100")
	t.now = noon(30)
	t.enter("Student A", dates.Exact(onTime))
	t.enter("Student B", dates.Exact(late)) // he may have an extension
	t.expect("04b", "70||")
	t.write("in/04b/week1.csv", timesOf(onTime, late, afterClosing))
	t.expect("04b", "70|70|0")
}

func TestAGroupHasTheSameFolderInEveryAssignment(test *testing.T) {
	t := moodleTerm(test)
	t.remove("in")
	t.course = deadlines
	t.put("week1/"+inMoodle("Pair_7", "04b"), 80)
	t.put("week2/"+inMoodle("Pair_7", "04c"), 90)
	t.write("in/04b/a.csv", worksheet([5]string{"1", "A", submitted, onTime, "Pair"}, [5]string{"2", "B", submitted, onTime, "Pair"}))
	t.write("in/04c/a.csv", worksheet([5]string{"11", "A", submitted, late, "Pair"}, [5]string{"12", "B", submitted, late, "Pair"}))
	t.expect("Final", "140|140|")
	t.expectUpload("moodle-04c", "11=60|12=60")
}

func TestMoodlesZipHasAPageForMailedWorkAndNothingPersonalForAGroup(test *testing.T) {
	t := moodleTerm(test)
	t.remove("in")
	t.write("week1.csv", worksheet([5]string{"1", "A", submitted, onTime, "Pair"}, [5]string{"2", "B", submitted, onTime, "Pair"}, [5]string{"3", "C", "No submission", "-"}))
	t.put("week1/"+inMoodle("Pair_7", "04b"), 40)
	t.put("C/04b", 90)
	t.marks = []rules.Mark{{Name: "A", Exercise: "04b", Points: 95}, {Name: "Pair", Exercise: "04b", Points: 5, Relative: true}}
	t.expect("04b", "95|45|")
	archive, err := zip.OpenReader(filepath.Join(t.dir, "out/upload/moodle-feedback-04b.zip"))
	t.must(err)
	defer archive.Close()
	shared, _ := fs.ReadFile(archive, "Pair_7_assignsubmission_file_/feedback.html")
	own, _ := fs.ReadFile(archive, "Student C_3_assignsubmission_file_/feedback.html")
	if len(archive.File) != 2 || pointsOn(string(shared), "04b") != "45" || !bytes.Contains(own, []byte("no grade yet")) {
		t.Errorf("the zip has %d pages, and the group's gives %q", len(archive.File), pointsOn(string(shared), "04b"))
	}
}

// Most students hand in last week's notebook again.
func TestOldNotebooksNeverCount(test *testing.T) {
	t := moodleTerm(test)
	t.course += "  04c: {deadline: 2026-11-10}\n"
	t.remove("in/04b/week1/Student B_2_assignsubmission_file")
	t.remove("in/04b/week1/Student C_3_assignsubmission_file")
	t.write("week1.csv", timesOf(onTime, "-", "-"))
	t.write("in/04c/a.csv", worksheet([5]string{"21", "A", submitted, onTime}, [5]string{"22", "B", submitted, onTime}, [5]string{"23", "C", submitted, onTime}))
	for folder, old := range map[string]int{"Student A_21": 100, "Student B_22": 100, "Student C_23": untouched} {
		t.put("04c/week2/"+inMoodle(folder, "04b"), old)
		t.put("04c/week2/"+inMoodle(folder, "04c"), 80)
	}
	t.expect("04b", "70||0", "may be this work, but does not count there")
	t.expectUpload("moodle-04c", "21=80|22=80|23=80")
	t.write("in/04c/a.csv", strings.ReplaceAll(t.read("in/04c/a.csv"), onTime, afterClosing))
	t.forget()
	t.expect("04b", "70|0|0")
}

// Earlier releases gave a line to a copy in another assignment.
func TestALineForACopyInAnotherAssignmentDatesNothing(test *testing.T) {
	t := moodleTerm(test)
	t.expect("04b", "70|100|100")
	t.write("times.csv", strings.NewReplacer("11-02", "11-09", "A_1_", "A_21_", "B_2_", "B_22_", "C_3_", "C_23_").Replace(t.read("times.csv")))
	t.expect("04b", "70|100|100")
}

func TestTheWorksheetsOfTwoAssignmentsAreRefused(test *testing.T) {
	t := moodleTerm(test)
	t.write("in/04b/other.csv", worksheet([5]string{"21", "A", submitted, late}))
	t.expect("04b", "||", "are the worksheets of different assignments")
	t.expectUpload("moodle-04b", "")
}

func TestMoodlesOwnVerdictOnLateness(test *testing.T) {
	t := moodleTerm(test)
	t.write("week1.csv", worksheet([5]string{"1", "A", submitted + " - 3 hours late", onTime}, [5]string{"2", "B", submitted + " - Graded", late}, [5]string{"3", "C", submitted, late}))
	t.expect("04b", "||70", "Student A: 04b is unknown: Moodle marks the work as late", "Student B: 04b is unknown: the work is late by the course file")
	t.course = strings.Replace(t.course, "10}", "10, by: faultline}", 1)
	t.expect("04b", "70|70|70")
}

func TestAWorksheetForEachTutorialGroup(test *testing.T) {
	t := moodleTerm(test)
	t.write("week1.csv", worksheet([5]string{"1", "A", submitted, onTime}, [5]string{"2", "B", submitted, late}))
	t.expect("04b", "70|70|")
	t.write("in/04b/tuesday.csv", worksheet([5]string{"3", "C", submitted + " - Extension granted until: " + late, late}))
	t.expect("04b", "70|70|100")
	t.expectUpload("moodle-04b", "1=70|2=70|3=100")
}

func TestAReopenedSubmissionKeepsItsGrade(test *testing.T) {
	t := moodleTerm(test)
	t.expect("04b", "70|100|100")
	t.write("week1.csv", worksheet([5]string{"1", "A", "Reopened", afterClosing}, [5]string{"2", "B", submitted, onTime}, [5]string{"3", "C", submitted, onTime}))
	t.expect("04b", "70|100|100")
	t.forget()
	t.expect("04b", "|100|100", "the submission was reopened")
	t.forget()
	t.remove("in/04b/week1/Student A_1_assignsubmission_file")
	t.expect("04b", "|100|100", "downloads no longer have it")
}

func TestAnUnreadableStatusMattersForTeamMatesAndAbsentees(test *testing.T) {
	t := moodleTerm(test)
	const unreadable = "No submission - Proroga concessa fino a: martedì, 10 dicembre 2026, 23:59"
	t.course += "teams: {red: [A, B]}\n"
	t.remove("in")
	t.download("week1", 100)
	t.write("week1.csv", worksheet([5]string{"1", "A", submitted, late}, [5]string{"2", "B", unreadable, "-"}, [5]string{"3", "C", unreadable, "-"}))
	t.expect("04b", "||", "dicembre 2026, 23:59\" in week1.csv cannot be read")
	t.forget()
	t.write("week1.csv", strings.NewReplacer(late, onTime, " - 2 days 21 hours late", "").Replace(t.read("week1.csv")))
	t.expect("04b", "100|100|")
}

// canvasTerm has Ann, Ben and Cem, of whom Ann has handed in 04b. That closed on 8 November.
func canvasTerm(test *testing.T) *term {
	t := newTerm(test)
	t.course = "late: {percent_per_day: 10}\nexercises:\n  04b: {deadline: 2026-11-03, closes: 2026-11-08}\n"
	t.list = "Student,ID,SIS Login ID,Section,Lab 04b (7)\nPoints Possible,,,,100\n\"Ax, Ann\",1,,A,\n\"Bo, Ben\",2,,A,\n\"Cu, Cem\",3,,A,\n\"Student, Test\",49,,A,\n"
	t.write("in/gradebooks/2026-11-09T1000_Grades.csv", t.list)
	t.put("submissions/axann_1_9_04b", 70)
	return t
}

func TestAZeroNeedsTheLineCollected(test *testing.T) {
	t := canvasTerm(test)
	t.isUncollected = true
	t.expect("04b", "70||", "Ben Bo, Cem Cu: 04b has closed", "collected: 2026-11-30 12:00")
	t.expectUpload("canvas-04b", "1=70")
	course := t.course
	collect := func(at string) { t.course = strings.Replace(course, "11-08", "11-08, collected: "+at, 1) }
	collect("2026-11-04 10:00")
	t.expect("04b", "70||")
	collect("2026-12-01")
	t.refused("line 3: 04b is collected until 2026-12-01 23:59 UTC, which is in the future")
	collect("2026-11-09 10:00")
	t.course += "extensions: [{student: Cem Cu, until: 2026-11-12}]"
	t.expect("04b", "70|0|", "Cem Cu: 04b has closed")
	if page := t.read("out/class.html"); !strings.Contains(page, "04b: 1 graded, 1 unknown, 1 absent. The work was collected until 2026-11-09 10:00.") {
		t.Error("the class page lacks the receipt")
	}
}

func TestCanvasMarksWorkAsLate(test *testing.T) {
	t := canvasTerm(test)
	t.put("submissions/boben_LATE_2_902_04b", 100)
	t.now = noon(6)
	t.expect("04b", "70||", "Ben Bo: 04b is unknown: Canvas marks the work as late, but not by how much", "by: canvas")
	course := t.course
	t.course = strings.Replace(course, "10}", "10, by: canvas}", 1)
	t.expect("04b", "70|100|")
	t.expectUpload("canvas-04b", "1=70|2=100")
	if !strings.Contains(t.read("out/students/Ben-Bo.html"), "100 of 100 points, before Canvas's late penalty") {
		t.Error("Ben's page does not say that Canvas deducts points")
	}
	t.write("in/gradebooks/2026-11-10T1000_Grades.csv", strings.NewReplacer("1,,A,", "1,,A,70", "2,,A,", "2,,A,80").Replace(t.list))
	if t.expect("04b", "70|100|"); t.summary.Decisions != nil || t.uploaded("canvas-04b") != "" {
		t.Errorf("Canvas's penalty gives the decisions %q, or a new upload", t.summary.Decisions)
	}
	t.course = course
	t.enter("boben", noon(5))
	t.expect("04b", "70||", "may deduct points itself")
	t.course = strings.Replace(course, "10}", "10, by: faultline}", 1)
	t.expect("04b", "70|80|")
}

func TestTheNamesThatCanvasWrites(test *testing.T) {
	t := canvasTerm(test)
	t.put("submissions/studenttest_49_903_04b", 100)
	t.write("in/04b/submissions/boben_2_link.html", "<a>")
	t.expect("04b", "70||0", "Ben Bo: 04b is unknown", "only boben_2_link.html")
	t.put("more/anon_qH3xF_88001_04b", 100)
	t.put("more/LATE_anon_Zk81p_88002_04b", 100)
	if t.expect("04b", "70||", "anonymously"); strings.Count(strings.Join(t.summary.Decisions, " "), "anonymously") != 1 {
		t.Errorf("the decisions are %q", t.summary.Decisions)
	}
	t.expectUpload("canvas-04b", "")
}

func TestWhatNamesNoOwnerIsRefused(test *testing.T) {
	for name, advice := range map[string]string{
		"in/04b/04b.ipynb":           "mv in/04b/04b.ipynb in/04b/NAME/",
		"in/04b/Ben Boo/04b.ipynb":   "rename the folder",
		"in/04b/submissions (1).zip": "download it again",
		"in/04b/submissions/a.csv":   "mv in/04b/submissions/a.csv in/04b/",
	} {
		t := canvasTerm(test)
		t.write(name, "text")
		if strings.HasSuffix(name, ".ipynb") {
			t.write(name, madeUp(fakeVerdict{Score: 100}))
		}
		t.expect("04b", "70||", "is refused, and nothing is uploaded", advice)
		t.expectUpload("canvas-04b", "")
		t.remove(name)
		t.expect("04b", "70|0|0")
	}
}

func TestAMisfiledDownloadIsRefused(test *testing.T) {
	t := canvasTerm(test)
	t.course += "  04c: {closes: 2026-11-15}\n"
	for _, name := range []string{"axann_1_901_04b", "axann_1_902_04c", "boben_2_903_04c", "cucem_3_904_04c"} {
		t.put("04b/week2/"+name, 100)
	}
	t.expect("04b", "70||", "mv in/04b/week2 in/04c/")
	t.expect("04c", "||")
}
