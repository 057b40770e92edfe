package roster

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// worksheetTitles has Moodle's columns in their order, in English and German.
var worksheetTitles = [][2]string{
	{"Identifier", "ID"}, {"Full name", "Vollständiger Name"}, {"Username", "Anmeldename"}, {"ID number", "ID-Nummer"},
	{"Email address", "E-Mail-Adresse"}, {"Status", "Status"}, {"Due date", "Fälligkeitsdatum"}, {"Group", "Gruppe"},
	{"Marker", "Bewerter/in"}, {"Grade", "Bewertung"}, {"Maximum grade", "Bestwertung"},
	{"Grade can be changed", "Bewertung kann geändert werden"}, {"Last modified (submission)", "Zuletzt geändert (Abgabe)"},
	{"Last modified (grade)", "Zuletzt geändert (Bewertung)"},
}

const english, german = 0, 1

// cells are those of a worksheet's row, by their English titles.
type cells map[string]string

// worksheetOf numbers the participants from 101. It has an optional column if the first row does.
func worksheetOf(t *testing.T, language int, rows ...cells) *List {
	t.Helper()
	table := make([][]string, len(rows)+1)
	for _, titles := range worksheetTitles {
		for i := range table {
			always := cells{"Identifier": fmt.Sprint([]string{"Participant ", "Teilnehmer/in"}[language], 100+i), "Grade": "", "Maximum grade": "100.00"}
			cell, isPresent := always[titles[english]]
			if _, isGiven := rows[0][titles[english]]; isGiven && i > 0 {
				cell = rows[i-1][titles[english]]
			} else if !isGiven && !isPresent {
				break
			}
			if i == 0 {
				cell = titles[language]
			}
			table[i] = append(table[i], cell)
		}
	}
	var text bytes.Buffer
	if err := csv.NewWriter(&text).WriteAll(table); err != nil {
		t.Fatal(err)
	}
	return read(t, text.String())
}

const handedInTitle = "Last modified (submission)"

func TestEveryPartOfAStatus(t *testing.T) {
	const extended = "Extension granted until: Tuesday, 10 November 2026, 11:59 PM"
	const verlaengert = "Verlängertes Abgabeende bis: Dienstag, 10. November 2026, 23:59"
	for language, statuses := range []map[string]string{english: {
		"": "", "No submission": "", "Submitted for grading - Graded - Released": "", "Draft (not submitted)": "draft",
		"Reopened - 12 hours 1 min late":                                                                 "reopened",
		"Submitted for grading - 2 days 12 hours late":                                                   "late",
		"Submitted for grading - Graded - follow up submission received":                                 "",
		"No submission - Assignment is overdue by: 16 days 2 hours":                                      "",
		"No submission - Assignment is overdue by: 16 days 2 hours - " + extended:                        "extended",
		"Submitted for grading - 5 secs late - Submission changes not allowed - Graded -  - " + extended: "late extended",
		extended:                                "extended",
		"Handed in":                             "unreadable",
		"Submitted for grading - 3 days behind": "unreadable",
		"No submission - Extension granted until: 3/11":           "unreadable",
		"No submission - Extension granted until: 3/11/2026 9:10": "unreadable",
	}, german: {
		"Keine Abgabe": "", "Zur Bewertung abgegeben - Bewertet": "", "Entwurf (nicht abgegeben)": "draft", "Erneut geöffnet": "reopened",
		"Zur Bewertung abgegeben - 2 Tage 3 Stunden später":                      "late",
		"Keine Abgabe - Abgabeende überschritten seit: 16 Tage - " + verlaengert: "extended",
	}} {
		for status, want := range statuses {
			for _, end := range []string{"", " - ", " -  - "} {
				e := worksheetOf(t, language, cells{"Status": status + end, handedInTitle: "2026-11-03 10:00"}).Worksheet()[0]
				var got []string
				for i, applies := range []bool{e.Draft, e.Reopened, e.MarkedLate, e.Student.Due.Equal(at(t, "2026-11-10 23:59")), e.Unreadable != ""} {
					if applies {
						got = append(got, strings.Fields("draft reopened late extended unreadable")[i])
					}
				}
				if strings.Join(got, " ") != want || e.Student.HandedIn.IsZero() != e.Reopened {
					t.Errorf("%q is %q, not %q: %+v", status+end, got, want, e)
				}
			}
		}
	}
}

func TestASentenceIsNoGroup(t *testing.T) {
	for text, isKnown := range map[string]bool{
		"Not a member of any group, so unable to make submissions.":                true,
		"Member of more than one group, so unable to make submissions.":            true,
		"Kein Mitglied einer Gruppe. Die Abgabe von Aufgaben ist nicht möglich.":   true,
		"Nicht Mitglied einer Gruppe. Die Abgabe von Aufgaben ist nicht möglich.":  true,
		"Mitglied in mehreren Gruppen. Die Abgabe von Aufgaben ist nicht möglich.": true,
		"Please join a group before you hand in.":                                  false,
	} {
		e := worksheetOf(t, german, cells{"Group": text, handedInTitle: "-"}).Worksheet()[0]
		if e.Group != "" || (e.Unreadable == "") != isKnown {
			t.Errorf("%q: %+v", text, e)
		}
	}
	const name = "We have all agreed on this."
	if e := worksheetOf(t, english, cells{"Group": name, handedInTitle: "2026-11-03 10:00"}).Worksheet()[0]; e.Group != name || e.Unreadable != "" {
		t.Errorf("a group that has submitted gives %+v", e)
	}
}

func TestGroupsFoldersAsMoodleNamesThem(t *testing.T) {
	folders := [][2]string{
		{"Anna & Ben", "Anna amp; Ben_12"}, {"Anna Ben", "Anna Ben_13"}, {"a < b", "a lt; b_14"}, {"Team_7", "Team 7_15"},
		{`Tue: "O'Neil" 1/2`, "Tue ONeil 12_101"}, {".NET", ".NET_17"}, {"Default group", "Default group"},
	}
	var rows []cells
	for _, f := range folders {
		rows = append(rows, cells{"Group": f[0]})
	}
	l := worksheetOf(t, english, rows...)
	for _, f := range folders {
		if got := l.Submitters(f[1]); len(got) != 1 || got[0].Group != f[0] {
			t.Errorf("%q belongs to %+v", f[1], got)
		}
	}
	if got := worksheetOf(t, english, cells{"Group": "1/2"}, cells{"Group": "12"}).Submitters("12_7"); got != nil {
		t.Errorf("a folder that fits two groups belongs to %+v", got)
	}
}

func TestIdentityFieldsAreNoParticipantNumbers(t *testing.T) {
	for _, language := range []int{english, german} {
		for _, field := range []string{"Username", "ID number", "Email address"} {
			l := worksheetOf(t, language, cells{"Full name": "Anna Berg", field: "ab102"}, cells{"Full name": "Cem_Aydin", field: "101"})
			for i, folder := range []string{"Anna Berg_101", "Cem Aydin_102"} {
				if got := l.Submitters(folder); l.Worksheet()[i].Folder != folder || len(got) != 1 || got[0].Folder != folder {
					t.Errorf("with %s in language %d, %s belongs to %+v", field, language, folder, got)
				}
			}
		}
	}
}

// uploadOf returns the upload in which the last student has 70 of 100 points in 04b.
func uploadOf(t *testing.T, l *List) (*Assignment, string) {
	t.Helper()
	a := l.Assignment([]Column{{"04b-x", 100}}, 0)
	if a == nil || a.Problem != nil {
		t.Fatalf("the assignment is %+v", a)
	}
	var notices rules.Notices
	cell := a.Cell(l.Students[len(l.Students)-1])
	cell.Text = a.Grade("", func(int) rules.Entry { return rules.Entry{State: rules.Earned, Points: 70} }, &notices).Text
	return a, string(a.Upload([]Cell{cell}, &notices))
}

func TestEveryDisplayOfAMaximum(t *testing.T) {
	for decimals, most := range []string{"5", "5.0", "5,00", "5.000", "5,0000", "5.00000"} {
		a, got := uploadOf(t, worksheetOf(t, german, cells{"Maximum grade": most}))
		if got != "ID,Bewertung\nTeilnehmer/in101,3.5\n" || a.Decimals != decimals {
			t.Errorf("%s has %d decimals, and gives\n%s", most, a.Decimals, got)
		}
	}
}

func TestCanvasWithCustomColumns(t *testing.T) {
	l := read(t, "\ufeffStudent;ID;SIS User ID;SIS Login ID;Section;GitHub;First name;Maximum grade;Lab 04b (78);Lab 04b Punkte\n"+
		";;;;;;;;Manual Posting;\n"+
		"    Points Possible;;;;;;;;1.000,00;(schreibgeschützt)\n"+
		"Lee, Ann;7;102;alee;A;ann102;Annie;;;\nBo, Ben;102;7;bbo;A;ben7;;;N/A;\nStudent, Test;4999;;3f2a;A;;;;;\n")
	if who, _, _ := l.Find("boben_102"); who.ID != "102" || who.String() != "Ben Bo" || l.Worksheet() != nil {
		t.Errorf("the file belongs to %+v", who)
	}
	if who, _ := l.Named("ann102"); who.String() != "Ann Lee" {
		t.Errorf("the login belongs to %+v", who)
	}
	ids := slices.DeleteFunc([]string{"7", "102", "4999", "studenttest_4999", "999", ""}, func(id string) bool { return !l.IsTestStudent(id) })
	if !slices.Equal(ids, []string{"4999", "studenttest_4999"}) || len(l.Students) != 2 {
		t.Errorf("the test student is %q, beside %+v", ids, l.Students)
	}
	a, got := uploadOf(t, l)
	if want := "\ufeffStudent;ID;SIS User ID;SIS Login ID;Section;Lab 04b (78)\nPoints Possible;;;;;1.000,00\nBo, Ben;102;7;bbo;A;700\n"; got != want {
		t.Errorf("the upload is\n%s", got)
	}
	if a.IsHidden() || a.Cell(l.Students[0]).IsClosed() || !a.Cell(l.Students[1]).IsClosed() {
		t.Error("only Ben lacks the assignment")
	}
}

func TestBlackboardsTitleWithoutScore(t *testing.T) {
	a, got := uploadOf(t, read(t, "Last Name,First Name,Username,Availability,Lab 04b [Total Pts: 10] |664617\nLee,Ann,alee,Yes,\n"))
	if a.ID != "664617" || a.Platform() != "blackboard" || !strings.HasSuffix(got, "\nLee,Ann,alee,7\n") {
		t.Errorf("%+v gives\n%s", a, got)
	}
}
