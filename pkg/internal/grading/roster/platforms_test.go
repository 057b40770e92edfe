package roster

import (
	"bytes"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

func at(t *testing.T, text string) time.Time {
	t.Helper()
	when, err := time.ParseInLocation("2006-01-02 15:04", text, time.Local)
	if err != nil {
		t.Fatal(err)
	}
	return when
}

// filled returns the table in which every student has the same points in each exercise.
func filled(l *List, points float64, exercises ...string) (string, error) {
	var columns []Column
	for _, e := range exercises {
		columns = append(columns, Column{e, 100})
	}
	var b bytes.Buffer
	err := l.Fill(&b, columns, func(int, int) (float64, bool) { return points, true })
	return b.String(), err
}

func TestUnreadableDatesOfAWorksheet(t *testing.T) {
	for _, text := range []string{"11/5/2026 0:30", "czwartek, 5 listopada 2026, 00:30"} {
		l := read(t, "Identifier,Full name,Maximum grade,Last modified (submission)\nParticipant 1,A,100,\""+text+"\"\n")
		if e := l.Worksheet()[0]; !e.Student.HandedIn.IsZero() || e.Unreadable != text {
			t.Errorf("%q: %+v", text, e)
		}
	}
}

// Moodle reads the time of a grade with PHP's strtotime, which knows only English.
func TestTimesOfGradingAreWrittenForStrtotime(t *testing.T) {
	for text, want := range map[string]string{
		"Freitag, 18. Dezember 2026, 09:10":        "2026-12-18 09:10",
		"Friday, 18 December 2026, 9:10 PM":        "2026-12-18 21:10",
		"Friday, December 18, 2026, 9:10\u202fPM":  "2026-12-18 21:10",
		"vendredi 18 décembre 2026, 09:10":         "2026-12-18 09:10",
		"miércoles, 2 de diciembre de 2026, 09:10": "2026-12-02 09:10",
		"18.12.2026 09:10":                         "2026-12-18 09:10",
		"-":                                        "-",
		"3/11/2026 9:10":                           "3/11/2026 9:10",
	} {
		l := read(t, "ID,Vollständiger Name,Bewertung,Bestwertung,Zuletzt geändert (Bewertung)\nTeilnehmer/in1,A,100,100,\""+text+"\"\n")
		whole, err := filled(l, 80, "04b-lamport-clock")
		if err != nil || !strings.HasSuffix(whole, ",80,100,"+want+"\n") {
			t.Errorf("%q: %v\n%s", text, err, whole)
		}
		var notices rules.Notices
		a := l.Assignment([]Column{{"04b-lamport-clock", 100}}, 0)
		cell := a.Cell(l.Students[0])
		cell.Text = "80"
		if upload := string(a.Upload([]Cell{cell}, &notices)); !strings.HasSuffix(upload, "\nTeilnehmer/in1,A,80,"+want+"\n") {
			t.Errorf("%q gives\n%s", text, upload)
		}
		if isAmbiguous := text == "3/11/2026 9:10"; isAmbiguous != (len(notices) == 1) {
			t.Errorf("%q gives the notices %q", text, notices)
		}
	}
}

// TestEveryColumnOfMoodle has all the columns that Moodle's grading table can export.
func TestEveryColumnOfMoodle(t *testing.T) {
	const due, later = `"Tuesday, 3 November 2026, 11:59 PM"`, `"Friday, 6 November 2026, 11:59 PM"`
	row := func(number, status, due, changeable string) string {
		return "Participant " + number + ",Student " + number + ",s" + number + "@example.org,1" + number + ",Physics," + status + ",-," + due +
			",-,Pair 1,Tutor,,\"50,00\",Not marked," + changeable + "," + due + ",=text,-,- well done\n"
	}
	l := read(t, "Identifier,Full name,Email address,ID number,Department,Status,Allow submissions from,Due date,Cut-off date,Group,Marker,Grade,Maximum grade,"+
		"Marking workflow state,Grade can be changed,Last modified (submission),Online text,Last modified (grade),Feedback comments\n"+
		row("1", "Submitted for grading - 2 days 21 hours late - Graded", due, "Yes")+
		row("2", `"Submitted for grading - Extension granted until: Tuesday, November 10, 2026, 11:59 PM"`, due, "Yes")+
		row("3", `"Zur Bewertung abgegeben - Verlängertes Abgabeende bis: Dienstag, 10. November 2026, 23:59 -  - "`, due, "Yes")+
		row("4", "Draft (not submitted) - Assignment is overdue by: 3 days 2 hours", due, "No")+
		row("11", "Submitted for grading", later, "Yes"))
	for i, want := range []time.Time{at(t, "2026-11-03 23:59"), at(t, "2026-11-10 23:59"), at(t, "2026-11-10 23:59"), at(t, "2026-11-03 23:59"), at(t, "2026-11-06 23:59")} {
		if e := l.Worksheet()[i]; !e.Student.Due.Equal(want) || e.Draft != (i == 3) || e.Unreadable != "" || e.Group != "Pair 1" {
			t.Errorf("row %d: %+v", i, e)
		}
	}
	if got := l.Submitters("Student 11_11"); len(got) != 1 || got[0].Student.ID != "Participant 11" {
		t.Errorf("the ID number 11 of another student interferes: %+v", got)
	}
	got, err := filled(l, 110, "04b-lamport-clock")
	if err != nil || !strings.Contains(got, `Tutor,50,"50,00",Not marked`) || !strings.Contains(got, ",'=text,-,- well done\n") {
		t.Errorf("%v\n%s", err, got)
	}
	warnings := strings.Join(l.Warnings, "\n")
	if !strings.Contains(warnings, "Student 1 gets 50 instead of 55") || strings.Count(warnings, "locked") != 1 {
		t.Error(warnings)
	}
}

func TestWhoseFolderItIs(t *testing.T) {
	const head = "Identifier,Full name,Group,Maximum grade\n"
	groups := head + "Participant 14,Ann Ax,Pair 1.1,9\nParticipant 15,Ben Bo,Pair 1.1,9\nParticipant 13,Cem Cu,Pair 11,9\nParticipant 16,Di Du,Default group,9\n" +
		"Participant 17,Eve Ek,R&D_team,9\nParticipant 18,Flo Fu,\"Not a member of any group, so unable to make submissions\",9\n"
	for _, x := range []struct{ list, folder, want string }{
		{groups, "Pair 1.1_13", "14 15"}, {groups, "Pair 11_14", "13"}, {groups, "Default group", "16"}, {groups, "RD team_14", "17"},
		{groups, "Pair 7_13", ""}, {groups, "Pair 1.1-Ann Ax_14", "14"}, {groups, "Ben Bo_14", ""}, {groups, "Ben Bo_99", ""},
		{"Identifier,Maximum grade\nParticipant 5,9\n", "Participant_5", "5"},
		{"Identifier,Full name,Maximum grade\nParticipant 5,Li Wei,9\nParticipant 6,Li Wei,9\n", "Li Wei_6", "6"},
	} {
		var got []string
		for _, e := range read(t, x.list).Submitters(x.folder) {
			got = append(got, strings.TrimPrefix(e.Student.ID, "Participant "))
		}
		if strings.Join(got, " ") != x.want {
			t.Errorf("%s belongs to %q, not %q", x.folder, got, x.want)
		}
	}
	if who, ok, _ := read(t, groups).Find("Pair 1.1_13"); ok {
		t.Errorf("a group's number is taken for that of %s", who)
	}
}

func TestAWorksheetGetsItsGradeOrIsRefused(t *testing.T) {
	got, err := filled(read(t, "Identifier,Full name,Grade,Maximum grade\nParticipant 1,A,,50.00\n"), 80, "04b-x", "04c-y")
	if err != nil || !strings.HasSuffix(got, "\nParticipant 1,A,40,50.00,80,80,160\n") {
		t.Errorf("%v\n%s", err, got)
	}
	for list, says := range map[string]string{
		"Identifier,Grade,Scale,Grade can be changed\nParticipant 1,,\"fail\npass\",Yes\n": "graded on a scale",
		"Identifier,Grade,Maximum grade\nParticipant 1,,many\n":                            `line 2 of the worksheet: the maximum grade is "many"`,
		"Identifier,Maximum grade\nParticipant 1,100\n":                                    "no column Grade",
	} {
		if got, err := filled(read(t, list), 80, "04b-x"); got != "" || err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%q: %v\n%s", list, err, got)
		}
	}
}

// TestEveryColumnOfCanvas has all the kinds of column that Canvas's gradebook can export.
func TestEveryColumnOfCanvas(t *testing.T) {
	const top = "LastName;FirstName;ID;SIS User ID;SIS Login ID;Integration ID;Root Account;Section;Notes on 04b;Lab 04b (78);Labs 03a and 04c (79);Lab 04b Current Score;Final Points;Override Score\n" +
		";;;;;;;;;Manual Posting;;;;\n"
	l := read(t, top+"    Points Possible;;;;;;;;;10,00;40,00;(read only);(read only);\n"+
		"Lee;Ann;101;102;alee;i1;example.org;A;ill;;;70;7;\n\"=\"\"=Bo\"\"\";Ben;102;7;bbo;i2;example.org;A;;EX;N/A;70;-1,5;\nStudent;Test;9;;t;;;A;;;;;;\n")
	if who, _, _ := l.Find("boben_102"); len(l.Students) != 2 || who.Last != "=Bo" {
		t.Errorf("%+v in %+v", who, l.Students)
	}
	got, err := filled(l, 80, "03a-w", "04b-x", "04c-y")
	want := "Lee;Ann;101;102;alee;i1;example.org;A;ill;8;32;70;7;\n\"'=\"\"=Bo\"\"\";Ben;102;7;bbo;i2;example.org;A;;EX;N/A;70;-1,5;\n"
	if err != nil || !strings.HasPrefix(got, top) || !strings.Contains(got, want) || len(l.Warnings) != 2 {
		t.Errorf("%v %q\n%s", err, l.Warnings, got)
	}
	_, err = filled(read(t, "Student,ID,04b draft (1),04b final (2)\nPoints Possible,,5,5\nAnn,1,,\n"), 80, "04b-x")
	if err == nil || !strings.Contains(err.Error(), `"04b draft (1)" and "04b final (2)" both name 04b`) {
		t.Error(err)
	}
}

func TestFormulasStayText(t *testing.T) {
	got, err := filled(read(t, "name,id,@note\n=cmd(),1,+A1\n -2+3,2,-4\n"), 1, "04b-x")
	if want := "name,id,'@note,04b-x\n'=cmd(),1,'+A1,1\n' -2+3,2,-4,1\n"; err != nil || got != want {
		t.Fatalf("%v\n%s", err, got)
	}
	if again, _ := filled(read(t, got), 1, "04b-x"); again != got {
		t.Errorf("the table changes when it is filled again:\n%s", again)
	}
}

// TestWorkbooks reads files that XlsxWriter and openpyxl have written.
func TestWorkbooks(t *testing.T) {
	book := func(name string) *List {
		data, err := os.ReadFile("testdata/" + name)
		if err != nil {
			t.Fatal(err)
		}
		return read(t, string(data))
	}
	got, err := filled(book("roster.xlsx"), 1, "04b-x")
	if want := "\ufeff,Tutorial on Mondays\n,Student ID,Surname,First name,Room,E-Mail,04b-x\n,12345678,Müller,Anna,,anna@example.org,1\n,7,Ax,Ben,'=1+1,,1\n"; err != nil || got != want {
		t.Errorf("%v\n%s", err, got)
	}
	if s := book("worksheet.xlsx").Students[0]; !s.HandedIn.Equal(at(t, "2026-11-03 23:59")) {
		t.Errorf("%+v", s)
	}
	for data, says := range map[string]string{"\xd0\xcf\x11\xe0": "save it as .xlsx", "name\nAnn\n\"Ben\nCem\n": "line 3: a field starts with a quotation mark"} {
		if _, err := ReadList([]byte(data)); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%q: %v", data, err)
		}
	}
}

func TestOneIDForTwoStudents(t *testing.T) {
	l := read(t, "id,name\n7,Ann Ax\n7,Ben Bo\n")
	if l.Students[0].ID == l.Students[1].ID || len(l.Warnings) != 1 || !strings.Contains(l.Warnings[0], "lines 2 and 3") {
		t.Errorf("%+v %q", l.Students, l.Warnings)
	}
}

func TestSameStudentOnTwoLists(t *testing.T) {
	roster := read(t, "id,name,email\n1,Ann Ax,ann@example.org\n2,Ben Bo,\n3,Li Wei,\n4,Li Wei,\n")
	other := read(t, "id,idnumber,name,email\n2,,Ann Married,ann@example.org\n1,,Ben Bo,\n9,4,Li Wei,\n8,,Li Wei,\n3,,Zoe Zed,\n")
	for i, want := range []string{"1", "2", "4", "", ""} {
		if got, _ := roster.Same(other.Students[i], other); got.ID != want {
			t.Errorf("%+v is %q, not %q", other.Students[i], got.ID, want)
		}
	}
}

func TestALateDayFollowsTheClock(t *testing.T) {
	berlin, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Skip(err)
	}
	due := time.Date(2026, 10, 24, 23, 59, 0, 0, berlin) // the next day has 25 hours
	if got := rules.DaysLate(due, time.Date(2026, 10, 25, 23, 30, 0, 0, berlin)); got != 1 {
		t.Errorf("%d days", got)
	}
}

func TestCanvasGradebookAfterEditing(t *testing.T) {
	got, err := filled(read(t, "Lab 04b (7),ID,Student\n,1,Ann\n10,,Points Possible\n,Total,\n"), 80, "04b-x")
	if err != nil || !strings.HasSuffix(got, "\n8,1,Ann\n10,,Points Possible\n,Total,\n") {
		t.Errorf("with rows and columns sorted: %v\n%s", err, got)
	}
	l := read(t, "Student,ID,Lab 04b (7)\nAnn,1,\n")
	if _, err := filled(l, 80, "04b-x"); err != nil || len(l.Warnings) != 1 || !strings.Contains(l.Warnings[0], "are out of 100") {
		t.Errorf("without Points Possible: %v %q", err, l.Warnings)
	}
	if _, err := filled(read(t, "Student,ID,Lab 04b (7)\nPoints Possible,,ten\nAnn,1,\n"), 80, "04b-x"); err == nil || !strings.Contains(err.Error(), `are "ten"`) {
		t.Error(err)
	}
}
