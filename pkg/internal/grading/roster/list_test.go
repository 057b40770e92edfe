package roster

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

const (
	canvasList = "Student,ID,SIS User ID,SIS Login ID,Section,Essay (77),Exercise 04b (78),Final Score\n" +
		",,,,,,Manual Posting,\n" +
		"    Points Possible,,,,,5,10,(read only)\n" +
		"\"Müller, Anna\",12345,s1,amueller,A,4,,80\n" +
		"\"Smith, John\",12346,s2,jsmith,A,5,9,90\n" +
		"\"Student, Test\",99,,test,A,,,\n"
	moodleSheet = "Identifier,\"Full name\",\"Email address\",Status,Grade,\"Maximum Grade\",\"Last modified (submission)\",\"Last modified (grade)\"\n" +
		"\"Participant 1234567\",\"Anna Müller\",anna@example.org,Submitted,,50.00,\"Monday, 3 November 2025, 2:22 PM\",-\n" +
		"\"Participant 1234568\",\"Ben Ax\",ben@example.org,\"No submission\",,50.00,-,-\n"
	ownList = "Tutorial on Mondays;;\n\nE-Mail-Adresse;Name;Vorname;Gruppe\nanna@example.org;Müller;Anna;A\nben@example.org;Ax;Ben;A\n"
)

func read(t *testing.T, data string) *List {
	t.Helper()
	l, err := ReadList([]byte(data))
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func TestFind(t *testing.T) {
	for _, x := range []struct{ list, called, want string }{
		{canvasList, "mulleranna_12345", "12345"}, {canvasList, "mülleranna_12345", "12345"}, {canvasList, "somebody_12346", "12346"},
		{canvasList, "hw-jsmith", ""}, {canvasList, "Anna Mu\u0308ller", "12345"}, {canvasList, "anna", ""}, {canvasList, "", ""},
		{moodleSheet, "Anna Müller_1234567", "Participant 1234567"}, {moodleSheet, "Participant_1234568", "Participant 1234568"}, {moodleSheet, "ben", "Participant 1234568"},
		{"Login,ID,Name\nab,7.0,Li Wei\nTotal,,1\n", "ab", "7"}, {ownList, "Ben Ax_3", "ben@example.org"}, {ownList, "Anna Mueller", "anna@example.org"}, {ownList, "MÜLLER, Anna", "anna@example.org"},
		{"octocat\nanna-k\n", "anna-k", "anna-k"}, {"Name,ID\nLi Wei,1\nLi Wei,2\n", "Li Wei", ""}, {"Name,ID\nLi Wei,1\nLi Wei,2\n", "Li Wei_2", "2"},
	} {
		if got, _, _ := read(t, x.list).Find(x.called); got.ID != x.want {
			t.Errorf("%q is %q, not %q, in %.20s", x.called, got.ID, x.want, x.list)
		}
	}
}

func TestListAsPeopleSaveIt(t *testing.T) {
	want := read(t, ownList).Students
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(strings.ReplaceAll(ownList, ";", "\t"))
	if err != nil {
		t.Fatal(err)
	}
	latin, err := charmap.Windows1252.NewEncoder().String(ownList)
	if err != nil {
		t.Fatal(err)
	}
	for name, data := range map[string]string{
		"Excel's Unicode text": utf16, "Excel's CSV": latin, "with a mark": "\ufeff" + ownList, "Windows' lines": strings.ReplaceAll(ownList, "\n", "\r\n"),
		"old Mac's lines": strings.ReplaceAll(ownList, "\n", "\r"), "commas": strings.ReplaceAll(ownList, ";", ","), "a line for Excel": "sep=;\n" + ownList,
		"a line for units": strings.Replace(ownList, "anna@", "-;-;-;-\nanna@", 1), "everything twice": ownList + "anna@example.org;Müller;Anna;A\n",
	} {
		if got := read(t, data).Students; !slices.Equal(got, want) {
			t.Errorf("%s: %+v", name, got)
		}
	}
	for data, says := range map[string]string{"": "nobody", "Name\n": "nobody", "a,b\nc,d\n": "no column is called", "PK\x03\x04": "export it as CSV"} {
		if _, err := ReadList([]byte(data)); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%q: %v", data, err)
		}
	}
}

func TestFill(t *testing.T) {
	columns := []Column{{"04b-lamport-clock", 100}, {"03a-exactly-once", 100}}
	for _, x := range []struct {
		list, want string
		columns    []Column
	}{
		{canvasList, "Student,ID,SIS User ID,SIS Login ID,Section,Essay (77),Exercise 04b (78),Final Score,03a-exactly-once,Final Points\n" +
			",,,,,,Manual Posting,,,\n" +
			"\"    Points Possible\",,,,,5,10,(read only),100,\n" +
			"\"Müller, Anna\",12345,s1,amueller,A,4,8.55,80,85.5,94.05\n" +
			"\"Smith, John\",12346,s2,jsmith,A,5,9,90,,9\n" +
			"\"Student, Test\",99,,test,A,,,,,\n", columns},
		{moodleSheet, strings.Replace(strings.ReplaceAll(moodleSheet, `"`, ""), "Submitted,,50.00,Monday, 3 November 2025, 2:22 PM", `Submitted,42.75,50.00,"Monday, 3 November 2025, 2:22 PM"`, 1), columns[:1]},
		{"Name,03a and 04b\nAnna,7\n", "Name,03a and 04b,04b-lamport-clock\nAnna,7,85.5\n", columns[:1]},
		{"\ufeff" + ownList, "\ufeffTutorial on Mondays;;\nE-Mail-Adresse;Name;Vorname;Gruppe;04b-lamport-clock\nanna@example.org;Müller;Anna;A;85.5\nben@example.org;Ax;Ben;A;\n", columns[:1]},
	} {
		var b bytes.Buffer
		err := read(t, x.list).Fill(&b, x.columns, func(student, _ int) (float64, bool) { return 85.5, student == 0 })
		if err != nil || b.String() != x.want {
			t.Errorf("%v\n%s\nnot\n%s", err, b.String(), x.want)
		}
	}
}
