//go:build !windows

package cli

import (
	"archive/zip"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// sampleClass returns a new folder's sample, without the submission and the exercise that need the sandbox.
func sampleClass(t *testing.T) office {
	sample.Slow(t)
	o := office{t, t.TempDir()}
	o.run(0, "class @")
	o.dir = o.path(folder.Sample)
	o.remove("in/00c/Ben Sample")
	o.remove("exercises")
	o.write("course.yaml", regexp.MustCompile(`  07x:.*\n(    .*\n)*`).ReplaceAllString(o.read(o.path("course.yaml")), ""))
	return o
}

func (o office) remove(name string) {
	o.Helper()
	if err := os.RemoveAll(o.path(name)); err != nil {
		o.Fatal(err)
	}
}

func (o office) replace(name, old, text string) {
	o.Helper()
	before := o.read(o.path(name))
	o.has(before, old)
	o.write(name, strings.Replace(before, old, text, 1))
}

func TestClassFollowsTheGuide(t *testing.T) {
	o := sampleClass(t)
	said, _ := o.run(0, "class @")
	o.has(said, "Needs a decision:\n  - Dora Sample: 00a is unknown", "00a: 4 new grades", "00a: 3 graded, 1 unknown, 1 absent; on average 65.0 of 100")
	o.has(o.read(o.path("out/grades.csv")), "ann@example.org,100", "ben@example.org,80", "cem@example.org,80", "emil@example.org,0")
	o.has(o.read(o.path("out/upload/moodle-00a.csv")), "cem@example.org,80,")

	o.replace("by-hand.csv", "Dora Sample,00a-quiz,", "Dora Sample,00a-quiz,70")
	o.replace("course.yaml", "# extensions:", "extensions: [{student: cem@example.org, days: 1}]")
	said, _ = o.run(0, "class @")
	o.has(said, "No grade needs a decision.", "Dora Sample, 00a: unknown → 70, because points were given by hand",
		"Cem Sample, 00a: 80 → 90, because the late penalty is now 10 instead of 20")
	page := o.read(o.path("out/class.html"))
	if decide, changed, totals := strings.Index(page, "<h2>Needs a"), strings.Index(page, "<h2>Changed"), strings.Index(page, "<h2>Totals"); decide < 0 || changed < decide || totals < changed {
		t.Errorf("the headings are at %d, %d and %d", decide, changed, totals)
	}

	byHand := o.read(o.path("by-hand.csv"))
	o.replace("roster.csv", "Emil Sample", "Emil Other")
	said, _ = o.run(0, "class @")
	if o.has(said, "No grade has changed."); strings.Contains(said, "new hand-out") {
		t.Errorf("nothing in the hand-out has changed:\n%s", said)
	}
	if _, err := os.Stat(o.path("out/students/Emil-Sample.html")); err == nil || o.read(o.path("by-hand.csv")) != byHand {
		t.Errorf("the outdated page is still there (%v), or by-hand.csv has changed", err)
	}

	o.replace("by-hand.csv", ",70", ",seventy")
	_, problem := o.run(2, "class @")
	o.has(problem, "by-hand.csv: line 5", "seventy")
	o.has(o.read(o.path("out/grades.csv")), "dora@example.org,70")
	o.has(o.read(o.path("out/handout/README.md")), "00c-warm-up")
}

func TestClassGivesTheSameGradesInACopy(t *testing.T) {
	o := sampleClass(t)
	o.replace("course.yaml", "timezone: ", "timezone: Asia/Tokyo #")
	o.run(0, "class @")
	grades := o.read(o.path("out/grades.csv"))
	o.run(0, "class @") // the pages now name times.csv as the source of the times
	o.has(o.read(o.path("out/grades.csv")), grades)
	other := office{t, t.TempDir()}
	if err := os.Rename(o.path("out"), filepath.Join(filepath.Dir(o.dir), "out")); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(other.dir, os.DirFS(o.dir)); err != nil {
		t.Fatal(err)
	}
	err := filepath.WalkDir(other.dir, func(path string, _ fs.DirEntry, _ error) error {
		return os.Chtimes(path, time.Time{}, time.Now().AddDate(1, 0, 0))
	})
	if err != nil {
		t.Fatal(err)
	}
	local := time.Local
	time.Local = time.FixedZone("west", -10*60*60)
	defer func() { time.Local = local }()
	other.run(0, "class @")
	for _, name := range []string{"grades.csv", "details.csv", "upload/moodle-00a.csv", "students/Cem-Sample.html"} {
		if first, second := o.read(o.path("../out/"+name)), other.read(other.path("out/"+name)); first != second {
			t.Errorf("%s differs in the copy:\n%.2000s\n%.2000s", name, first, second)
		}
	}
}

func TestClassStaysOutOfFaultlinesFiles(t *testing.T) {
	o := office{t, t.TempDir()}
	o.write("pkg/sim/sim.go", "")
	o.write("autumn/course.yaml", "")
	for name, allowed := range map[string]bool{".": false, "pkg/autumn": false, "spring": true, "autumn/sample": true} {
		if inside, err := liesInClone(setup.Home{Root: o.dir}, folder.Folder(o.path(name))); !inside || (err == nil) != allowed {
			t.Errorf("%s: inside is %v, and the error is %v", name, inside, err)
		}
	}
}

func TestClassAsksForDecisionsOnce(t *testing.T) {
	o := sampleClass(t)
	sheet := o.read(o.path("in/00a/worksheet.csv"))
	o.remove("in/00a/worksheet.csv")
	o.replace("course.yaml", "exercises:\n", "exercises:\n  00b: {points: 25, deadline: 2020-01-10, closes: 2021-01-15}\n")
	o.write("by-hand.csv", "student,exercise,points,bonus,comment\nsample4,00a,70,,\n")
	said, _ := o.run(0, "class @")
	o.has(said, "Ann Sample, Ben Sample, Cem Sample, Emil Sample: 00a is unknown: no grading worksheet", "00b has closed, and no work was found", "the deadline of 00b (2020-01-1")
	if strings.Count(said, "\n  - ") != 4 { // the fourth line counts Dora's new grade
		t.Errorf("there is not one decision for each cause:\n%s", said)
	}

	o.write("in/00a/worksheet.csv", sheet)
	o.replace("course.yaml", "2020-01-10", "2021-01-10")
	o.write("by-hand.csv", `student,exercise,points,bonus,comment
sample1,00a,,5,
sample4,00a,70,,
sample5,00a,,,Come and see me.
sample1,00b,25,3,
sample2,00b,175,,
sample3,00b,20,,
sample4,00b,9,,
sample5,00b,0,,
`)
	said, _ = o.run(0, "class @")
	o.has(said, "Needs a decision:\n  - a line by hand gives Ben Sample 175 of 25 points", "in a column called bonus\nChanged since")
	if page := o.read(o.path("out/class.html")); strings.Count(page, "lower them") != 1 || strings.Contains(page, "no file of it") {
		t.Error("the class page questions a bonus, or misses the files of a quiz on paper")
	}
	archive, err := zip.OpenReader(o.path("out/upload/moodle-feedback-00a.zip"))
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	page, err := fs.ReadFile(archive, "Emil Sample_105_assignsubmission_file_/feedback.html")
	if o.has(string(page), "Come and see me."); err != nil || len(archive.File) != 5 {
		t.Errorf("the zip has %d pages (%v)", len(archive.File), err)
	}
}
