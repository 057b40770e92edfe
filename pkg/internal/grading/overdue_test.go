package grading

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
)

const allFour = "4 grades that an earlier run wrote (00c: Ada Alder, Bo Birch, Cy Cedar, Dev Dogwood)"

// beforeUpload runs a test for Moodle and for Canvas, after a first week has only been graded.
func beforeUpload(t *testing.T, test func(*school)) {
	for name, canvas := range map[string]bool{"moodle": false, "canvas": true} {
		t.Run(name, func(t *testing.T) {
			s := newSchool(t, canvas)
			s.downloadWork()
			s.downloadTable()
			s.expect("10|7|9|0")
			test(s)
		})
	}
}

// newTable downloads the table, and returns the file's name.
func (s *school) newTable() string {
	before := s.find("in/*/*.csv")
	s.downloadTable()
	return slices.DeleteFunc(s.find("in/*/*.csv"), func(name string) bool { return slices.Contains(before, name) })[0]
}

// backdate makes a file older than every run.
func (s *school) backdate(name string) {
	s.must(os.Chtimes(s.dir.Path(name), november(21, 0), november(21, 0)))
}

// Moodle's second worksheet has the same bytes as the first.
func TestAForgottenUploadIsReportedUntilItArrives(t *testing.T) {
	beforeUpload(t, func(s *school) {
		s.downloadTable()
		for range 2 {
			s.expect("10|7|9|0", allFour)
		}
		if !strings.Contains(s.read("out/class.html"), allFour) {
			s.Error("the class page lacks the decision")
		}
		s.expectUpload("10|7|9|0")
		s.downloadTable()
		s.expect("10|7|9|0")
	})
}

func TestASkippedZeroIsReported(t *testing.T) {
	onBoth(t, func(s *school) {
		s.enter(4, "")
		s.downloadTable()
		s.expect("10|7|9|0", "1 grade that an earlier run wrote (00c: Dev Dogwood)")
		s.enter(4, "0.00")
		s.downloadTable()
		s.expect("10|7|9|0")
	})
}

func TestASkippedCorrectionIsReported(t *testing.T) {
	for _, sawFirstGrade := range []bool{false, true} {
		onBoth(t, func(s *school) {
			if sawFirstGrade {
				s.downloadTable()
			}
			s.byHand("Ada Alder,00c,8\n")
			for range 2 {
				s.expect("8|7|9|0")
			}
			s.downloadTable()
			for range 2 {
				s.expect("8|7|9|0", "(00c: Ada Alder)")
			}
			s.byHand("") // the platform's grade is right again
			s.expect("10|7|9|0")
			s.byHand("Ada Alder,00c,8\n")
			s.expect("8|7|9|0")
			s.expectUpload("8|7|9|0")
			s.downloadTable()
			s.expect("8|7|9|0")
		})
	}
}

func TestAGradeThatShouldReplaceARegradeIsReported(t *testing.T) {
	onBoth(t, func(s *school) {
		s.regrade()
		s.edit("uploads.csv", "kept", "replace")
		s.expect("10|7|9|0")
		s.downloadTable()
		s.expect("10|7|9|0", "1 grade that an earlier run wrote (00c: Bo Birch)")
	})
}

func TestTheSameDownloadRaisesNoAlarm(t *testing.T) {
	beforeUpload(t, func(s *school) {
		s.expect("10|7|9|0")
		copied := s.TempDir() // its files have new modification times
		s.must(os.CopyFS(copied, os.DirFS(s.dir.Path())))
		s.dir = folder.Folder(copied)
		s.expect("10|7|9|0")
		s.write("roster.csv", s.read("roster.csv")+"\n")
		s.expect("10|7|9|0")
		name := s.find("in/*/*.csv")[0]
		s.backdate(name)
		s.must(os.Rename(s.dir.Path(name), s.dir.Path(strings.Replace(name, "Grades", "Lab", 1))))
		s.expect("10|7|9|0")
	})
}

func TestADownloadFromBeforeTheRunRaisesNoAlarm(t *testing.T) {
	beforeUpload(t, func(s *school) {
		s.backdate(s.newTable())
		s.expect("10|7|9|0")
	})
}

func TestAnOlderDownloadRaisesNoAlarm(t *testing.T) {
	for _, canvas := range []bool{false, true} {
		s := newSchool(t, canvas)
		last := s.work[3]
		delete(s.work, 3)
		oldName := s.newTable()
		old := s.read(oldName)
		s.remove(oldName)
		s.work[3] = last
		s.downloadWork()
		name := s.newTable()
		s.expect("10|7|9|0")
		s.write(oldName, old)
		s.expect("10|7|9|0")
		s.remove(name)
		if s.run(); strings.Contains(strings.Join(s.summary.Decisions, "\n"), "an earlier run wrote") {
			t.Errorf("the older download alone gives %q", s.summary.Decisions)
		}
	}
}

func TestAGradeThatHasArrivedIsNotReportedAgain(t *testing.T) {
	beforeUpload(t, func(s *school) {
		s.downloadTable()
		s.expect("10|7|9|0", allFour)
		s.upload()
		name := s.newTable()
		s.expect("10|7|9|0")
		s.remove(name)
		s.expect("10|7|9|0")
	})
}

func TestBlackboardsMissingGradesAreReported(t *testing.T) {
	s := newSchool(t, false)
	download := func(day int, grades ...string) {
		text := "Last Name,First Name,Username,Lab 00c [Total Pts: 20 Score] |71\n"
		for i, p := range s.pupils {
			first, last, _ := strings.Cut(p.name, " ")
			text += fmt.Sprintf("%s,%s,s%d,%s\n", last, first, p.number, grades[i])
		}
		s.write(fmt.Sprintf("in/gradebooks/gc_DS_fullgc_2025-11-%d-10-00-00.csv", day), text)
	}
	for number, h := range s.work {
		s.write(fmt.Sprintf("in/00c/Lab_s%d_attempt_2025-11-0%d-10-00-00_%s.ipynb", number, h.day, warmUp), earning(h.score))
	}
	download(20, "Needs Grading", "Needs Grading", "Needs Grading", "")
	s.expect("10|7|9|0")
	download(19, "", "", "", "")
	s.expect("10|7|9|0")
	download(21, "20.00", "Needs Grading", "18.00", "")
	s.expect("10|7|9|0", "2 grades that an earlier run wrote (00c: Bo Birch, Dev Dogwood)")
	download(22, "20.00", "14.00", "18.00", "0.00")
	s.expect("10|7|9|0")
}

func TestUploadsOf7866d0faStillCount(t *testing.T) {
	beforeUpload(t, func(s *school) {
		kind, seen := "worksheet", ""
		if s.canvas {
			kind, seen = "gradebook", "2025-11-20 at 10:02"
		}
		released := "student,exercise,table,grade,status,name,seen\n"
		for _, row := range s.rows("uploads.csv")[1:] {
			released += fmt.Sprintf("%s,00c,%s,%s,written,%s,%s\n", row[0], kind, row[3], row[5], seen)
		}
		s.write("uploads.csv", released)
		if s.expect("10|7|9|0"); s.read("uploads.csv") != released {
			s.Errorf("a run without news has changed the table:\n%s", s.read("uploads.csv"))
		}
		s.upload()
		s.enter(4, "")
		s.byHand("Ada Alder,00c,8\n")
		s.downloadTable()
		s.expect("8|7|9|0", "(00c: Dev Dogwood)")
		s.downloadTable()
		s.expect("8|7|9|0", "(00c: Ada Alder, Dev Dogwood)")
		lines := strings.Split(s.read("uploads.csv"), "\n")
		for i, old := range strings.Split(strings.TrimSpace(released), "\n") {
			if !strings.HasPrefix(lines[i], old+",") {
				s.Errorf("the line %q has become %q", old, lines[i])
			}
		}
	})
}
