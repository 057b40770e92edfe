//go:build !windows

package cli

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/grading"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/lab/setup"
	"github.com/faultline-go/faultline/pkg/sim"
)

// byHand takes the steps of grade that concern points by hand, for the students a, b and c,
// who have 14 points each. It returns their points and the messages.
func (o office) byHand(f gradeFlags, courseTable, submissions string) (points []string, said string) {
	o.Helper()
	must := func(err error) {
		o.Helper()
		if err != nil {
			o.Fatal(err)
		}
	}
	h, plan, paths := setup.Home{Root: o.dir}, coursefile.Course{ByHand: coursefile.Value{Text: courseTable}}, []string{o.path(submissions)}
	run, err := grading.Open(grading.Request{Exercises: gradable, Course: plan, WholeClass: true})
	must(err)
	var reports []verdict.Report
	for _, name := range []string{"a", "b", "c"} {
		from := verdict.Submission{Student: name}
		from.Origin.Student = name
		reports = append(reports, verdict.Report{Submission: name, Student: name, Exercise: "04b-lamport-clock", Score: 14, MaxScore: 20, From: from})
	}
	must(run.Read(reports))
	var out bytes.Buffer
	f.table = true
	files, err := f.readByHand(h, plan, paths, &out)
	must(err)
	must(run.GiveByHand(files))
	fmt.Fprint(&out, run.Notices)
	f.warnOfOtherTables(&out, h, files, run)
	must(f.rememberByHand(h, plan, files, paths))
	for _, r := range run.Reports {
		points = append(points, fmt.Sprint(r.Points()))
	}
	return points, out.String()
}

func tablesByHand(t *testing.T) office {
	o := office{t, t.TempDir()}
	o.write("course.csv", "student,exercise,points,comment\na,04b,20,Appeal granted.\nb,04b,,See me about the timer.\n")
	o.write("oral/by-hand.csv", "student,exercise,bonus\nb,04b,3\n")
	o.write("pages/by-hand.csv", "student,exercise,bonus\nc,04b,2\n")
	o.write("in/.keep", "")
	return o
}

func TestTablesByHandAddUp(t *testing.T) {
	o := tablesByHand(t)
	for _, step := range [][2]string{{"oral", "20 17 14"}, {"", "20 17 14"}, {"pages", "20 17 16"}, {"", "20 17 16"}} {
		f := gradeFlags{}
		if step[0] != "" {
			f.feedback = o.path(step[0])
		}
		if points, said := o.byHand(f, o.path("course.csv"), "in"); strings.Join(points, " ") != step[1] {
			t.Errorf("with %q, the points are %s, not %s\n%s", step[0], points, step[1], said)
		}
	}
}

// TestTablesOfEarlierReleasesAreRemembered also moves the submissions.
func TestTablesOfEarlierReleasesAreRemembered(t *testing.T) {
	o := tablesByHand(t)
	o.write(".faultline/by-hand.json", fmt.Sprintf("{%q: [%q]}", folder.Absolute(o.path("in")), folder.Absolute(o.path("oral/by-hand.csv"))))
	points, _ := o.byHand(gradeFlags{}, "", "in")
	o.has(strings.Join(points, " "), "14 17 14")
	if err := os.Rename(o.path("in"), o.path("all")); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		_, said := o.byHand(gradeFlags{}, o.path("course.csv"), "all")
		o.has(said, "oral/by-hand.csv is not used, although an earlier run used it and it has points by hand for 1 grade")
	}
}

// TestNoSequenceOfRunsDropsPointsSilently gives each student's points a table of their own.
func TestNoSequenceOfRunsDropsPointsSilently(t *testing.T) {
	for seed := range uint64(20) {
		o, r := tablesByHand(t), sim.NewRand(seed)
		counted := map[int]bool{}
		for step := range 8 {
			f := gradeFlags{feedback: []string{"", "", o.path("oral"), o.path("pages")}[r.IntN(4)]}
			points, said := o.byHand(f, []string{"", o.path("course.csv")}[r.IntN(2)], []string{"in", "in/week1", "all"}[r.IntN(3)])
			for i, table := range []string{"course.csv", "oral/by-hand.csv", "pages/by-hand.csv"} {
				if points[i] != "14" {
					counted[i] = true
				} else if counted[i] && !strings.Contains(said, table+" is not used") {
					t.Fatalf("seed %d, step %d: %s drops out\n%s", seed, step, table, said)
				}
			}
		}
	}
}
