package grading

import "testing"

// resubmit replaces Bo's work of 7 points by a punctual one.
func (s *school) resubmit(score int) {
	s.work[2] = handIn{score, 3}
	s.downloadWork()
}

func (s *school) giveBo(points, comment string) {
	s.write("by-hand.csv", "student,exercise,points,comment\nBo Birch,00c,"+points+","+comment+"\n")
}

func TestPointsByHandDoNotHideBetterWork(t *testing.T) {
	const decision = "Bo Birch: the work in 00c now earns 10 points, but a line by hand gives 8"
	for _, comment := range []string{"", "I graded your printout."} {
		for name, arrive := range map[string]func(*school){
			"in a later run":   func(s *school) { s.expect("10|8|9|0"); s.resubmit(10) },
			"in the same run":  func(s *school) { s.resubmit(10) },
			"in place":         func(s *school) { s.expect("10|8|9|0"); s.write(s.find("in/00c/*/birch*")[0], earning(10)) },
			"without out":      func(s *school) { s.expect("10|8|9|0"); s.resubmit(10); s.remove("out") },
			"without a record": func(s *school) { s.expect("10|8|9|0"); s.resubmit(10); s.remove(".last-run.json") },
		} {
			t.Run(name, func(t *testing.T) {
				s := newSchool(t, true).firstWeek()
				s.giveBo("8", comment)
				arrive(s)
				s.expect("10|8|9|0", decision)
				s.expect("10|8|9|0", decision)
				s.giveBo("8", "The second version was copied.")
				s.expect("10|8|9|0")
				s.expect("10|8|9|0")
				s.giveBo("", "")
				s.expect("10|10|9|0")
			})
		}
	}
}

func TestADeliberateReductionStays(t *testing.T) {
	s := newSchool(t, true).firstWeek()
	s.resubmit(9)
	s.expect("10|9|9|0")
	s.giveBo("3", "")
	s.expect("10|3|9|0")
	s.resubmit(8)
	s.expect("10|3|9|0")
	s.resubmit(10)
	s.expect("10|3|9|0", "now earns 10 points")
}

func TestOnlyWorkThatBeatsTheLineNeedsADecision(t *testing.T) {
	for points, grades := range map[string]string{"9": "10|9|9|0", "EX": "10|EX|9|0", "-2": "10|7|9|0"} {
		s := newSchool(t, true).firstWeek()
		s.giveBo(points, "")
		s.run()
		s.resubmit(9)
		s.expect(grades)
	}
}

func TestATeamsLineDoesNotHideBetterWork(t *testing.T) {
	s := newSchool(t, true)
	s.write("course.yaml", courseText+"teams: {red: [Bo Birch, Dev Dogwood]}\n")
	s.downloadWork()
	s.downloadTable()
	s.byHand("red,00c,5\n")
	s.expect("10|5|9|5")
	s.resubmit(10)
	s.expect("10|5|9|5", "Bo Birch: the work", "Dev Dogwood: the work")
}

func TestTheOnlySubmissionIsABackup(t *testing.T) {
	s := newSchool(t, false)
	s.write("in/00c/Ada Alder/faultline-work.json", `{"faultline_work": 1, "files": []}`)
	s.expect("|0|0|0", "File → Download")
}
