package coursefile

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
)

var known = []*exercise.Exercise{
	{Name: "03a-exactly-once", Checks: []exercise.Check{{Points: 10}, {Points: 90}}},
	{Name: "04b-lamport-clock", Checks: []exercise.Check{{Points: 100}}},
	{Name: "04c-vector-clock", Checks: []exercise.Check{{Points: 100}}},
}

const sampleFile = `version: v1.2.0
roster: lists/class.csv
secret: 007
late:
  percent_per_day: 12.5
  by: Canvas
exercises:
  03a:
    points: 20
    deadline: 2026-11-03 23:59
  04b:
    deadline: 2026-11-10
extensions:
  - student: Jörg
    exercise: 03a
    until: 2026-11-06
  - student: no
    days: 2
teams:
  red: [0123, Müller]
timezone: America/New_York
`

func TestRead(t *testing.T) {
	c, err := parse("term/course.yaml", []byte(sampleFile), known)
	if err != nil {
		t.Fatal(err)
	}
	got := fmt.Sprintln(c.Version, c.Roster, c.Secret, c.Percent, c.LateBy, c.Names(), c.Points(), c.Exercises[0].Deadline.UTC().Format(time.DateTime),
		c.Exercises[1].Deadline.UTC().Format(time.DateTime), c.Extensions[0].Student, c.Extensions[0].Exercises, c.Extensions[1].Student, c.Extensions[1].Days, c.Teams)
	want := "{v1.2.0 1} {term/lists/class.csv 2} 007 12.5 canvas [03a-exactly-once 04b-lamport-clock] map[03a-exactly-once:20] 2026-11-04 04:59:00 " +
		"2026-11-11 04:59:59 {Jörg 14} [03a-exactly-once] {no 17} 2 [{{red 20} [{0123 20} {Müller 20}] []}]\n"
	if got != want {
		t.Errorf("%snot\n%s", got, want)
	}
	if c, err := parse("c", []byte("# nothing yet\n"), known); err != nil || c.Exercises != nil {
		t.Errorf("%+v, %v", c, err)
	}
	if c, err := parse("c", []byte("exercises: [03a, 04b]"), known); err != nil || len(c.Exercises) != 2 {
		t.Errorf("%+v, %v", c, err)
	}
}

func TestCourseFileAsPeopleSaveIt(t *testing.T) {
	lineNumbers := regexp.MustCompile(` \d+}`)
	read := func(text string) string {
		c, err := parse("course.yaml", []byte(text), known)
		return lineNumbers.ReplaceAllString(fmt.Sprint(c, err), "}")
	}
	utf16, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(sampleFile)
	latin, _ := charmap.Windows1252.NewEncoder().String(sampleFile)
	with := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(sampleFile) }
	for name, text := range map[string]string{
		"UTF-16": utf16, "Windows-1252": latin, "a byte order mark": "\ufeff" + sampleFile, "CRLF": with("\n", "\r\n"), "CR": with("\n", "\r"),
		"no last newline": strings.TrimSpace(sampleFile), "document markers": "---\n" + sampleFile + "---\n", "comments": with("\n", " # a comment\n\n"),
		"no-break spaces": with("  ", "\u00a0\u00a0"), "capitals": with("roster", "Roster", "03a", "03A", "Canvas", "CANVAS"), "dashes": with("percent_per_day", "percent-per day"),
		"backslashes": with("lists/", `lists\`), "a decimal comma and a sign": with("12.5", "12,5 %"), "quoted": with("2026-11-03 23:59", `"2026-11-03 23:59"`, "20\n", "'20.0'\n"),
		"a 12-hour clock": with("23:59", "11:59 pm"), "ISO": with("03 23:59", "3T23:59:00"), "full names": with("04b", "04b-lamport-clock"),
		"a list of exercises": with("  03a:", "- 03a:", "  04b:", "- 04b:"), "members on lines": with(" [0123, Müller]", "\n    - 0123\n    - Müller"),
		"dots": with("2026-11-03", "03.11.2026"), "month names": with("2026-11-03", "Nov 3, 2026,", "2026-11-10", "10 November 2026"),
		"empty settings": sampleFile + "by_hand:\n",
	} {
		if got, want := read(text), read(sampleFile); got != want {
			t.Errorf("%s:\n%s\nnot\n%s", name, got, want)
		}
	}
}

func TestAWrittenAnswerTakesItsShareFromTheChecks(t *testing.T) {
	own := &exercise.Exercise{Name: "04y-cuts", Checks: []exercise.Check{{Points: 20}, {Points: 30}}}
	own.Own = new(added.Parts)
	for settings, want := range map[string]int{"points: 10, written: 3": 7, "written: 10": 40, "written: 9, points: 10": 0, "written: 60": 0} {
		c, err := parse("c", []byte("exercises: {04y: {"+settings+"}}"), []*exercise.Exercise{own})
		if (err != nil) != (want == 0) || err == nil && c.Points()[own.Name] != want {
			t.Errorf("with %s, the checks have %v: %v", settings, c.Points(), err)
		}
	}
}

func TestMistakesAreReportedWithTheirLine(t *testing.T) {
	for _, x := range []struct{ old, new, want string }{
		{"roster:", "rooster:", `line 2: there is no setting "rooster"`},
		{"roster: ", "roster:", "line 2: this is not valid YAML"},
		{"007", "“007”", "line 3: the value starts with a typographic"},
		{"12.5", "110", `line 5: "110" is not a percentage`},
		{"  percent", "\tpercent", "line 5: YAML does not allow tabs"},
		{"by: Canvas", "file_times: maybe", `line 6: "maybe" is neither`},
		{"by: Canvas", "file_times: true", "line 6: copying a file changes its time"},
		{"  03a:", "  99z:", `line 8: no exercise is called "99z"`},
		{"points: 20", "points: 2", "line 9: 2 points are too few"},
		{"points: 20", "written: 2", "line 9: 03a-exactly-once has no written answer"},
		{"points: 20", "points: 20.5", `line 9: "20.5" is not a whole number`},
		{"2026-11-03", "03/11/2026", `line 10: "03/11/2026 23:59" is not a date`},
		{"2026-11-03", "2026-11-31", `line 10: "2026-11-31 23:59" is not a date`},
		{"2026-11-03 23:59", "2026-11-03 5pm", `line 10: the time of day in "2026-11-03 5pm" cannot be read`},
		{"2026-11-03 23:59", "2026-11-03T24:00", "from 00:00 to 23:59"},
		{"2026-11-03 23:59", "3 Oct 2026, 23h59", "with a colon"},
		{"    deadline: 2026-11-03", "     deadline: 2026-11-03", "line 10: this is not valid YAML"},
		{"    deadline: 2026-11-10", "  deadline: 2026-11-10", `line 12: no exercise is called "deadline"`},
		{"  04b:", "  03a:", "line 11: 03a is already given in line 8"},
		{"  04b:", "  03a-exactly-once:", "line 11: 03a-exactly-once is listed twice"},
		{"exercise: 03a", "exercise: 04c", "line 15: 04c is not listed under exercises"},
		{"2026-11-06", "2025-11-06", "line 14: this extension ends on 2025-11-06 23:59, which is not after"},
		{"    days: 2\n", "", "line 17: an extension needs either"},
		{"[0123, Müller]", "[0123, Müller", "line 20: this is not valid YAML"},
		{"[0123, Müller]", "0123, Müller", "line 20: write the members of red as a list"},
		{"America/New_York", "New York", `line 21: "New York" is not a known time zone`},
		{"teams:", "---\nteams:", "a second document"},
	} {
		_, err := parse("course.yaml", []byte(strings.Replace(sampleFile, x.old, x.new, 1)), known)
		if err == nil || !strings.HasPrefix(err.Error(), "course.yaml, line ") || !strings.Contains(err.Error(), x.want) {
			t.Errorf("%q: %v", x.new, err)
		}
	}
}

func TestExampleInTheGuide(t *testing.T) {
	guide, err := os.ReadFile("../../../../docs/teach/grading.md")
	if err != nil {
		t.Fatal(err)
	}
	example := regexp.MustCompile("(?s)```yaml\n(.*?)```").FindSubmatch(guide)[1]
	if c, err := parse("course.yaml", example, known); err != nil || len(c.Exercises) != 2 || len(c.Extensions) != 2 || len(c.Teams) != 2 {
		t.Errorf("%+v, %v", c, err)
	}
}

func TestPagesCanBeLeftOut(t *testing.T) {
	for text, want := range map[string]bool{"": false, "pages: true": false, "pages: false": true} {
		if course, err := parse("course.yaml", []byte(text), nil); err != nil || course.NoPages != want {
			t.Errorf("%q: NoPages is %v (%v)", text, course.NoPages, err)
		}
	}
}
