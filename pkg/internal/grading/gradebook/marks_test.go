package gradebook

import (
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"golang.org/x/text/encoding/unicode"
)

var clock = &exercise.Exercise{Name: "04b-lamport-clock"}

const columnLine = "student,exercise,points,comment\n"

// pointsOf returns the grade of a member of the team red, whose checks give 40 points before a penalty.
func pointsOf(student string, penalty float64, marks Marks) float64 {
	due := time.Date(2026, 11, 3, 12, 0, 0, 0, time.UTC)
	policy := rules.Rules{Exercises: []rules.Exercise{{Name: clock.Name, Points: 100, Deadline: due}}, PercentPerDay: penalty,
		Teams: []rules.Team{{Name: "red", Members: []string{student}}}, Marks: marks.Rules()}
	late := rules.When{Evidence: rules.Exact, At: due.Add(time.Hour)}
	return rules.Grades(policy, []rules.Attempt{{Student: student, Exercise: clock.Name, Score: 40, When: late}})[0].Points.Least
}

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
		if marks := marksOf(t, text); pointsOf("Jörg", 0, marks) != 87.5 || marks[0].Comment != "good, but slow" {
			t.Errorf("%q: %+v", text, marks)
		}
	}
	marks, err := ReadMarks("testdata/by-hand.xlsx", []*exercise.Exercise{clock})
	if err != nil || pointsOf("7", 0, marks) != 87.1 || pointsOf("8", 0, marks) != 45 || pointsOf("9", 0, marks) != 35 {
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
		if got := pointsOf("ben", x.penalty, marksOf(t, columnLine+x.lines)); got != x.want {
			t.Errorf("%q with a penalty of %v: %v, not %v", x.lines, x.penalty, got, x.want)
		}
	}
}

func TestMistakesInTheTable(t *testing.T) {
	exercises := []*exercise.Exercise{clock}
	for text, want := range map[string]string{
		"student;exercise;points;comment\r\nben;04b;85;well, well\r\n": "",
		"student,exercise,points,comment\nben,04b\n":                   "",
		"":                         "line 1 must be",
		"ben,04b,85":               "line 1 must be",
		columnLine + "ben,99z,1":   "line 2: no exercise is called",
		columnLine + "ben,04b,9o,": `line 2: points are "9o"`,
		columnLine + "ben,04b,1,\nben,04b-lamport-clock,2,": "lines 2 and 3 are both for ben",
		columnLine + "ben,04b,1,\"open":                     "line 2",
	} {
		if _, err := parseMarks(text, exercises); want == "" && err != nil || want != "" && (err == nil || !strings.Contains(err.Error(), want)) {
			t.Errorf("%q: %v", text, err)
		}
	}
}
