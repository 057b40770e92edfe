package gradebook

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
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
	t.expect("04b", "|100|100", "grade each download with its own worksheet")
}

func TestARecordKeepsTheTimeOfAReplacedFile(test *testing.T) {
	t := moodleTerm(test)
	t.times = []Time{}
	t.expect("04b", "70|100|100")
	t.times = t.book.Record()
	t.download("week1 (1)", 100, 100, 100)
	t.expect("04b", "|100|100", "the worksheet describes another version")
	t.times = t.book.Record()
	t.write("week1.csv", timesOf(afterClosing, onTime, onTime))
	t.expect("04b", "70|100|100")
	if t.times = t.book.Record(); len(t.times) != 4 || t.times[3].At.Day() != 9 {
		t.Errorf("the record is %v", t.times)
	}
	t.remove("in/week1")
	t.expect("04b", "0|100|100", "times.csv lists a file that Student A handed in for 04b on 2026-11-02")
}

func TestADownloadAndAWorksheetOfDifferentDays(test *testing.T) {
	t := moodleTerm(test)
	t.times = []Time{}
	t.write("week1.csv", timesOf(onTime, onTime, "-"))
	t.expect("04b", "70|100|", "it seems older than the download")
	t.times = t.book.Record()
	t.write("week1.csv", timesOf("Tuesday, 3 November 2026, 9:15 PM", late, late))
	t.expect("04b", "|100|70", "it lists a later submission on 2026-11-03 21:15")
	t.download("again", 70, 100, 100)
	t.expect("04b", "70|100|70", "the downloads have no new file")
}

func TestAMailedFileKeepsItsOwnTime(test *testing.T) {
	t := moodleTerm(test)
	t.download("week1", untouched, 100, 90)
	t.write("week1.csv", timesOf(onTime, onTime, afterClosing))
	for student, day := range map[string]int{"A": 20, "C": 2} {
		t.put(student+"/04b", 100)
		t.must(os.Chtimes(filepath.Join(t.dir, "in", student, "04b.ipynb"), time.Time{}, noon(day)))
	}
	t.expect("04b", "|100|", "it did not come through Moodle", "file_times: true")
	t.times = []Time{}
	t.expect("04b", "|100|", "enter its time in times.csv")
	t.times = t.book.Record()
	t.times[slices.IndexFunc(t.times, func(line Time) bool { return line.Student == "C" && line.At.IsZero() })].At = noon(4)
	t.expect("04b", "|100|90")
	t.times, t.course = nil, strings.Replace(t.course, "10}", "10, file_times: true}", 1)
	t.expect("04b", "0|100|100")
}

func TestARenamedFolderKeepsTheWorksheetsTime(test *testing.T) {
	t := moodleTerm(test)
	t.write("week1.csv", timesOf(onTime, onTime, late))
	t.remove("in/week1/Student C_3_assignsubmission_file")
	t.put("week1/C/04b", 100)
	t.expect("04b", "70|100|70")
}

func TestEveryExerciseThatIsDueHasAColumn(test *testing.T) {
	t := moodleTerm(test)
	course := t.course
	t.course = course + "  04c: {closes: 2026-11-22, worksheet: week2.csv}\n"
	t.write("week2.csv", worksheet([5]string{"21", "A", submitted, late}, [5]string{"22", "B", submitted, late}, [5]string{"23", "C", "No submission", "-"}))
	t.expect("04c", "||0", "04c is due, but no file of it was found", "download the submissions again")

	t.course = course + "  00b: {closes: 2026-11-24}\n"
	t.expect("Final", "||", "no file of this exercise was found for anybody")
	t.marks = []rules.Mark{{Name: "A", Exercise: firstQuiz, Points: 40}, {Name: "B", Exercise: firstQuiz}}
	t.expect("Final", "110|100|")
	t.now = noon(20)
	t.expect("00b", "40|0|")
	t.marks = nil
	t.expect("00b", "")

	t.now, t.list = noon(30), "id,name,email,00b-graded-quiz\nA,Student A,A@example.org,5\n"
	t.expect("Final", "75")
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
	t.expect("04b", "70|100|100", "percent_per_day has no effect", "line 4: the team red is overruled in 04b", "line 5: the rename has no effect")
}

func TestCanvasCannotBeTooLateBeforeTheClosing(test *testing.T) {
	t := moodleTerm(test)
	t.remove("in")
	t.course, t.list = strings.Replace(t.course, ", worksheet: week1.csv", "", 1), "Student,ID\nPoints Possible,\nAnn Ax,1\nBen Bo,2\n"
	t.put("axann_1_901_04b", 70)
	t.put("boben_LATE_2_902_04b", 100)
	t.now = noon(6)
	t.expect("04b", "100|70|90")
	t.now = noon(9)
	t.expect("04b", "100|70|")
	t.times = t.book.Record()
	t.times[0].At = noon(5)
	t.expect("04b", "100|70|80")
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

func TestPagesAndTablesAreNobodysWork(test *testing.T) {
	t := moodleTerm(test)
	t.remove("in/week1/Student C_3_assignsubmission_file")
	t.write("week1.csv", timesOf(onTime, onTime, "-"))
	for _, name := range []string{"pages/class.html", "pages/students/A.html", "pages/by-hand.csv", "tables/week1.csv"} {
		t.write("in/"+name, "text")
	}
	t.expect("04b", "70|100|0")
}

func TestWorksheetsAreFoundByTheirParticipants(test *testing.T) {
	t := moodleTerm(test)
	t.course = "roster: roster.csv\n" + strings.Replace(deadlines, "04c: {deadline: 2026-11-03", "04c: {deadline: 2026-11-10", 1)
	t.write("sheets/x.csv", timesOf(onTime, late, onTime))
	t.write("sheets/y.csv", worksheet([5]string{"21", "A", submitted, late}))
	t.expect("04b", "70|70|100", "y.csv is the worksheet of no exercise")
	t.put("week2/"+inMoodle("Student A_21", "04c"), 50)
	t.expect("04c", "50||")
	found := t.book.Assignments()
	if len(found) != 2 || filepath.Base(found[1].Path) != "y.csv" || !slices.Equal(found[1].Exercises, []string{exercises[1].Name}) {
		t.Errorf("the assignments are %v", found)
	}
}

func TestAGroupsFolderFitsEveryAssignment(test *testing.T) {
	t := moodleTerm(test)
	t.remove("in")
	t.course = "roster: roster.csv\n" + deadlines
	t.write("sheets/week1.csv", worksheet([5]string{"1", "A", submitted, onTime, "Pair"}, [5]string{"2", "B", submitted, onTime, "Pair"}))
	t.put("week1/"+inMoodle("Pair_7", "04b"), 80)
	t.put("week2/"+inMoodle("Pair_7", "04c"), 90)
	t.expect("04c", "||", "groups' folders do not show their assignment")
	t.write("sheets/week2.csv", worksheet([5]string{"11", "A", submitted, late, "Pair"}, [5]string{"12", "B", submitted, late, "Pair"}))
	t.course = strings.NewReplacer("04b: {", "04b: {worksheet: sheets/week1.csv, ", "04c: {", "04c: {worksheet: sheets/week2.csv, ").Replace(t.course)
	t.expect("Final", "140|140|")
}

func TestADownloadWithoutItsWorksheetIsNotPunctual(test *testing.T) {
	t := moodleTerm(test)
	t.course = strings.Replace(t.course, ", worksheet: week1.csv", "", 1)
	t.expect("04b", "70|100|100", "no late days are counted for 3 students")
	t.times = []Time{}
	t.expect("04b", "||", NoWorksheet)
	t.times = t.book.Record()
	t.now = noon(2)
	t.expect("04b", "70|100|100")
	t.now, t.times[1].At = noon(30), noon(4)
	t.expect("04b", "|90|")
	t.write("sheets/week1.csv", timesOf(onTime, "Wednesday, 4 November 2026, 12:00 PM", afterClosing))
	t.expect("04b", "70|90|0")
}

func TestAGroupWithoutASubmissionGetsANoteInsteadOfAFolder(test *testing.T) {
	t := moodleTerm(test)
	t.remove("in")
	t.write("week1.csv", worksheet([5]string{"1", "A", submitted, onTime, "One"}, [5]string{"2", "B", "No submission", "-", "Two"}))
	t.put("week1/"+inMoodle("One_7", "04b"), 80)
	t.marks = []rules.Mark{{Name: "B", Exercise: exercises[0].Name, Points: 40}}
	t.expect("04b", "80|40|0")
	reports := t.book.ForFolders(t.marks)
	all := t.book.AddFolders(reports, func(verdict.Report) bool { return false })
	if said := t.book.Notices.String(); len(all) != len(reports) || !strings.Contains(said, "no page for Student B in 04b") {
		t.Errorf("%d reports became %d, and the notes are:\n%s", len(reports), len(all), said)
	}
}

func TestMailedWorkGetsAFolderInMoodlesZip(test *testing.T) {
	t := moodleTerm(test)
	t.remove("in/week1/Student B_2_assignsubmission_file")
	t.remove("in/week1/Student C_3_assignsubmission_file")
	t.write("week1.csv", timesOf(onTime, "-", "-"))
	t.put("C/04b", 90)
	t.expect("04b", "70|0|")
	reports := t.book.ForFolders(nil)
	added := t.book.AddFolders(reports, func(verdict.Report) bool { return false })[len(reports):]
	if len(added) != 1 || added[0].Student != "C" || !strings.HasSuffix(added[0].From.Path, "/week1/Student C_3_assignsubmission_file/") {
		t.Errorf("the added reports are %+v", added)
	}
}

// Moodle's second assignment has A's first notebook again, with or without the right one.
func TestACopyInAnotherAssignmentHasItsOwnTime(test *testing.T) {
	for _, order := range []string{"together", "own first", "copy first"} {
		for _, second := range []string{"before week1", "week2"} {
			for _, want := range []string{"", "50"} {
				test.Run(order+", "+second+", "+want, func(test *testing.T) {
					t := moodleTerm(test)
					t.course += "  04c: {deadline: 2026-11-10, worksheet: week2.csv}\n"
					t.times = []Time{}
					t.write("week2.csv", worksheet(
						[5]string{"21", "A", submitted, afterClosing},
						[5]string{"22", "B", submitted, afterClosing}))
					record := func() string {
						_, said, err := t.run()
						t.must(err)
						t.times = t.book.Record()
						return said
					}
					if order == "own first" {
						record()
					}
					t.put(second+"/"+inMoodle("Student A_21", "04b"), 70)
					t.put(second+"/"+inMoodle("Student B_22", "04c"), 80)
					if want != "" {
						t.put(second+"/"+inMoodle("Student A_21", "04c"), 50)
					}
					if order == "copy first" {
						t.remove("in/week1")
						record()
						t.download("week1", 70, 100, 100)
					}
					for range 3 {
						t.expect("04b", "70|100|100")
						t.expect("04c", want+"|80|")
						if want == "" {
							t.expect("04c", "|80|", "ask the student for 04c-vector-clock.ipynb")
						}
						if said := record(); strings.Contains(said, "times.csv") {
							t.Errorf("the record is doubted:\n%s", said)
						}
					}
					if want == "50" && len(t.times) != 6 {
						t.Errorf("six files have the lines %v", t.times)
					}
				})
			}
		}
	}
}

// A record may have one line for both copies, with the path and the time of either.
func TestARecordWithOneLineForTwoCopies(test *testing.T) {
	for _, dropped := range []string{"Student A_1", "Student A_21"} {
		t := moodleTerm(test)
		t.course += "  04c: {deadline: 2026-11-10, worksheet: week2.csv}\n"
		t.times = []Time{}
		t.write("week1.csv", timesOf(late, onTime, onTime))
		t.write("week2.csv", worksheet([5]string{"21", "A", submitted, afterClosing}))
		t.put("week2/"+inMoodle("Student A_21", "04b"), 70)
		t.put("week2/"+inMoodle("Student A_21", "04c"), 50)
		t.expect("04b", "40|100|100")
		t.times = slices.DeleteFunc(t.book.Record(), func(line Time) bool {
			return strings.Contains(line.File, inMoodle(dropped, "04b"))
		})
		t.expect("04b", "40|100|100")
		t.expect("04c", "50||")
	}
}

func TestAnUnreadableFileCanBeRemovedOnceItsNotebookHasArrived(test *testing.T) {
	t := moodleTerm(test)
	t.times = []Time{}
	damaged := "in/week1/" + inMoodle("Student C_3", "04b.ipynb")
	t.write(damaged, "{")
	t.put("C/04b", 90)
	t.expect("04b", "70|100|", "remove this file")
	t.times = t.book.Record()
	t.times[slices.IndexFunc(t.times, func(line Time) bool { return line.At.IsZero() })].At = noon(4)
	t.remove(damaged)
	t.expect("04b", "70|100|80")
	if said := t.book.Notices.String(); strings.Contains(said, "put it back") {
		t.Errorf("the removed file is missed:\n%s", said)
	}
	t.remove("in/C")
	t.expect("04b", "70|100|0", "Student C handed in for 04b on 2026-11-02")
}
