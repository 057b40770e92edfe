package report

import (
	"archive/zip"
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

func marksOf(t *testing.T, text string) Marks {
	t.Helper()
	marks, err := parseMarks(text, []*exercise.Exercise{clock})
	if err != nil {
		t.Fatalf("%q: %v", text, err)
	}
	return marks
}

func TestPointsByHandAsPeopleSaveThem(t *testing.T) {
	const plain = columnLine + "Jörg,04b,87.5,\"good, but slow\"\n"
	utf16, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String("student\texercise\tpoints\tcomment\r\nJörg\t04b\t87,5\tgood, but slow\r\n")
	for _, text := range []string{
		plain, utf16, "\ufeff" + plain, strings.ReplaceAll(plain, "ö", "\xf6"), strings.ReplaceAll(plain, "\n", "\r"), "Appeals, week 3\n\n" + plain + ",,,\nTotal,,87.5,\n",
		"sep=;\nStudent;Exercise;Points;Comment\nJörg;04B;87,50;good, but slow\n",
		" Comment ,Tutor,Points,Full name,Exercise,Student\n\"good, but slow\",Kim, 87.5 ,Jörg Ax,04b-lamport-clock,Jörg\n",
		"Name,Exercise,Score,Comments\nJörg,04b,\"87,5\",good, but slow\n",
		"student,exercise,points,comment,name\nJörg,04b,,,Jörg Ax\nJörg,04b,87.5,good, but slow\n",
		"student,exercise,points,comment,name\nJörg,04b,87.5,good, but slow,Jörg Ax\n",
		"student, exercise, points, comment, name\nJörg, 04b, 87.5,\"good, but slow\", Jörg Ax\n",
		"student,exercise,points,bonus,comment\nJörg,04b,85,2.5,\"good, but slow\"\n",
	} {
		r := marksOf(t, text).Apply([]verdict.Report{judged("Jörg", "", "")})[0]
		if comment := marksOf(t, text).index().comment(r); r.Points() != 87.5 || r.Score != 87 || comment != "good, but slow" {
			t.Errorf("%q: %v points, %q", text, r.Points(), comment)
		}
	}
	marks, err := ReadMarks("testdata/by-hand.xlsx", []*exercise.Exercise{clock})
	if r := marks.Apply([]verdict.Report{judged("7", "", ""), judged("8", "", ""), judged("9", "", "")}); err != nil || r[0].Points() != 87.1 || r[1].Points() != 45 || r[2].Points() != 35 {
		t.Errorf("%+v, %v", marks, err)
	}
	for text, want := range map[string]string{
		columnLine + "ben,04b,87,5":                "line 2: 87,5 may be one number or two fields",
		columnLine + "ben,04b,87,5,good":           "line 2: 87,5 may be",
		columnLine + "ben,04b,85%":                 `line 2: points are "85%"`,
		columnLine + "ben,04b,1.250":               `line 2: points are "1.250"`,
		columnLine + "\n,04b,85":                   "line 3: the student is missing",
		"student,exercise,pionts\nben,04b,85":      "line 1: no column is called points",
		"student,exercise,points,Points\nb,04b,1,": "two columns are called points",
	} {
		if _, err := parseMarks(text, []*exercise.Exercise{clock}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestSigns(t *testing.T) {
	for _, x := range []struct {
		lines         string
		penalty, want float64
	}{
		{"ben,04b,+5", 0, 45}, {"ben,04b,'+5", 0, 45}, {"ben,04b,-5", 0, 35}, {"ben,04b,− 2.5", 0, 37.5}, {"ben,04b,-50", 0, 0}, {"ben,04b,90.0", 10, 90},
		{"ben,04b,+5", 10, 35}, {"ben,04b,+5", 100, 5}, {"red,04b,70\nben,04b,,see me", 0, 70}, {"red,04b,70\nben,04b,-5", 0, 65}, {"red,04b,+9\nben,04b,50", 0, 50},
	} {
		r := judged("ben", "", "")
		r.Penalty, r.Team = x.penalty, "red"
		if r = marksOf(t, columnLine+x.lines).Apply([]verdict.Report{r})[0]; r.Points() != x.want {
			t.Errorf("%q with a penalty of %v: %v, not %v", x.lines, x.penalty, r.Points(), x.want)
		}
	}
}

func TestPointsByHandCountInEveryOutput(t *testing.T) {
	reports := marksOf(t, columnLine+"ben,04b,87.5").Apply([]verdict.Report{judged("ben", "", "")})
	output := func(write func(io.Writer, []verdict.Report) error) string {
		var b bytes.Buffer
		if err := write(&b, reports); err != nil {
			t.Fatal(err)
		}
		return b.String()
	}
	want(t, output(verdict.WriteCSV), ",87.5,0,87.5,100,")
	want(t, output(verdict.Class{Exercises: []*exercise.Exercise{clock}}.WriteTable), "ben,87.5\n")
	want(t, output(verdict.WriteJSON), `"score": 87,`, `"score_fraction": 0.5`, "The exact score is 87.5.")
	want(t, output(verdict.WriteJUnit), `tests="3" failures="2"`, "87.5 of 100 points count. Given by hand")
	want(t, output(func(w io.Writer, r []verdict.Report) error { return verdict.WriteGradescope(w, r[0]) }), `"score": 87.5,`, "87.5 of 100 points count.")
	want(t, output(func(w io.Writer, r []verdict.Report) error { return r[0].WriteCard(w, 0) }), "87.5 of 100 points.")

	var classroom struct {
		Tests []struct {
			Score   int
			Message string
		}
	}
	data, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(output(verdict.WriteClassroom), "result="))
	if err := errors.Join(err, json.Unmarshal(data, &classroom)); err != nil {
		t.Fatal(err)
	}
	if tests := classroom.Tests; tests[0].Score+tests[1].Score+tests[2].Score != 88 || !strings.Contains(tests[2].Message, "rounded to 88") {
		t.Errorf("%+v", tests)
	}
}

func TestMoodleArchives(t *testing.T) {
	handedIn := func(student, download, folder string) verdict.Report {
		r := judged(student, "", "")
		r.From.Path, r.From.Origin.System, r.From.Origin.Student = download+"/"+folder+"_assignsubmission_file/04b.ipynb", "Moodle", folder
		return r
	}
	other := &exercise.Exercise{Name: "04c-vector-clock"}
	reports := []verdict.Report{handedIn("ann", "w1", "Ann Ax_11"), handedIn("ben", "w1", "Pair 1_3"), handedIn("cem", "w1", "Pair 1_3"), handedIn("ann", "w2", "Ann Ax_25"), judged("di", "", "")}
	reports[1].Team, reports[2].Team, reports[3].Exercise = "Pair 1", "Pair 1", other.Name
	files, err := MoodleArchives([]*exercise.Exercise{clock, other}, reports, marksOf(t, columnLine+"ann,04b,95,For Ann\nben,04b,10,For Ben\nPair 1,04b,+5,For both"))
	if err != nil || len(files) != 2 || files[0].Path != "moodle-feedback-04b.zip" || files[1].Path != "moodle-feedback-04c.zip" {
		t.Fatal(len(files), err)
	}
	archive, err := zip.NewReader(bytes.NewReader(files[0].Data), int64(len(files[0].Data)))
	if err != nil || len(archive.File) != 2 {
		t.Fatal(err)
	}
	own, _ := fs.ReadFile(archive, "Ann Ax_11_assignsubmission_file_/feedback.html")
	want(t, string(own), "95 of 100 points.", "For Ann")
	shared, _ := fs.ReadFile(archive, "Pair 1_3_assignsubmission_file_/feedback.html")
	if want(t, string(shared), "45 of 100 points.", "For both"); strings.Contains(string(shared), "For Ben") {
		t.Error("the group sees what was written to one member")
	}
}
