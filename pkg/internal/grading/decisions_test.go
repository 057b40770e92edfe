package grading

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// regrade gives Bo 9.5 on the platform.
func (s *school) regrade() {
	s.enter(2, "9.5")
	s.downloadTable()
	s.expect("10|7|9|0", "Bo Birch")
}

func TestAnAcceptedRegradeOutlastsItsLineByHand(t *testing.T) {
	onBoth(t, func(s *school) {
		s.regrade()
		s.byHand("Bo Birch,00c,9.5\n")
		s.expect("10|9.5|9|0")
		s.remove("by-hand.csv")
		for range 2 {
			s.expect("10|7|9|0", "Bo Birch, 00c: 9.5")
			s.expectUpload("10|9.5|9|0")
		}
		s.write("by-hand.csv", "")
		s.expect("10|7|9|0", "has 9.5")
		s.edit("uploads.csv", "kept(.*\n)$", "replace$1")
		s.expect("10|7|9|0")
		s.expectUpload("10|7|9|0")
	})
}

func TestOnlyNewPointsByHandReplaceAnAcceptedRegrade(t *testing.T) {
	onBoth(t, func(s *school) {
		s.enter(1, "5")
		s.enter(2, "5")
		s.enter(3, "5")
		s.downloadTable()
		s.byHand("Ada Alder,00c,5\nBo Birch,00c,5\nCy Cedar,00c,5\n")
		s.expect("5|5|5|0")
		s.byHand("Ada Alder,00c,6\nBo Birch,00c,\nCy Cedar,00c,-1\n")
		s.expect("6|7|8|0", "Bo Birch", "Cy Cedar")
		s.expectUpload("6|5|5|0")
	})
}

func TestOnlyALaterDownloadTakesBackARegrade(t *testing.T) {
	onBoth(t, func(s *school) {
		s.remove("in/*/*.csv")
		s.downloadTable()
		if s.expect("10|7|9|0"); strings.Count(s.read("uploads.csv"), "arrived") != 4 {
			s.Errorf("not every grade has arrived:\n%s", s.read("uploads.csv"))
		}
		old := s.read(s.find("in/*/*.csv")[0])
		s.regrade()
		for _, name := range s.find("in/*/*.csv") {
			s.write(name, old)
		}
		for range 2 {
			s.expect("10|7|9|0", "outdated")
			s.expectUpload("10|9.5|9|0")
		}
		s.enter(2, "7")
		s.downloadTable()
		s.expect("10|7|9|0")
		s.expectUpload("10|7|9|0")
	})
}

func TestPointsByHandSettleTheDoubtsAboutAQuiz(t *testing.T) {
	sample.Slow(t)
	s := newSchool(t, false).firstWeek()
	s.write("course.yaml", courseText+"  00b: {deadline: 2025-11-24, closes: 2025-12-24}\n")
	s.run()
	blank := s.read("out/quizzes/s1@example.org/00b-graded-quiz.ipynb")
	s.write("in/00b/Ada Alder/00b-graded-quiz.ipynb", strings.ReplaceAll(blank, "**Your answer:** ", "**Your answer:** D"))
	s.byHand("Ada Alder,00b,+2\n")
	s.expect("10|7|9|0", "times.csv", "by hand")
	s.byHand("Ada Alder,00b,20 points\n")
	s.expect("10|7|9|0")
}

func TestARenameWhileOthersLeaveAndJoin(t *testing.T) {
	s := newSchool(t, false).firstWeek()
	s.pupils = []pupil{{2, "Bo Oak", "oak@example.org"}, {3, "Cy Maple", "maple@example.org"}, s.pupils[3], {7, "Gus Gum", "s7@example.org"}}
	s.saveRoster()
	s.edit("by-hand.csv", "Bo Birch,00c-warm-up,,,", `$0"Well done"`)
	s.expect("||0|", "3 students have left", "Cy Cedar_7003")
	s.edit("by-hand.csv", "^", "\ufeff")
	want := strings.NewReplacer("s3@example.org,Cy Cedar,00c-warm-up,,,\n", "", "oak@example.org,Bo Oak,00c-warm-up,,,\n", "").Replace(s.read("by-hand.csv"))
	s.downloadTable()
	if s.expect("7|9|0|0"); s.read("by-hand.csv") != want || strings.Count(want, "Cy ") != 1 {
		t.Errorf("the table is\n%s\nand not\n%s", s.read("by-hand.csv"), want)
	}
}

func TestTheAdviceOnLateWorkAndBonusesCanBeFollowed(t *testing.T) {
	s := newSchool(t, true).firstWeek()
	s.write("in/00c/late/dogwooddev_LATE_7004_88004_"+warmUp+".ipynb", earning(8))
	s.expect("10|7|9|", "times.csv")
	s.edit("times.csv", "7004,00c-warm-up,", "${0}2025-11-05 at 10:00")
	s.edit("course.yaml", "per_day: 10", "$0, by: faultline")
	s.edit("by-hand.csv", "Bo Birch,00c-warm-up,,", "${0}2")
	s.expect("10|9|9|6")
	if page := s.read("out/class.html"); !strings.Contains(page, "<code>bonus</code>") || strings.Contains(page, " +5") || strings.Contains(page, "&#43;5") {
		t.Error("the class page recommends a sign, which spreadsheets drop")
	}
}
