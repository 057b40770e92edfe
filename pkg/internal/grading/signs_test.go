package grading

import "testing"

func TestAnAdjustmentWithoutItsSignIsNoGrade(t *testing.T) {
	for name, c := range map[string]struct{ before, sum, after string }{
		"after a run":     {"+3", "10", "3"},
		"before any run":  {"", "7", "2"},
		"with a fraction": {"+2.75", "9.75", "2.75"},
	} {
		t.Run(name, func(t *testing.T) {
			s := canvasClass(t)
			s.saveExport(s.pupils...)
			s.giveBo(c.before, "Good write-up.")
			s.expect("10|" + c.sum + "|9|0")
			s.giveBo(c.after, "Good write-up.")
			for range 2 {
				s.expect("10||9|0", "may have been +"+c.after)
				s.expectFiles("canvas-00c.csv Ada:10 Cy:9 Dev:0")
			}
			s.giveBo(c.after+" points", "Good write-up.")
			s.expect("10|" + c.after + "|9|0")
			s.giveBo(c.after, "Good write-up.") // It has counted before, as in a folder of an earlier release.
			s.expect("10|" + c.after + "|9|0")
		})
	}
}

func TestATeamsAdjustmentWithoutItsSign(t *testing.T) {
	s := canvasClass(t)
	s.saveExport(s.pupils...)
	s.write("course.yaml", courseText+"teams: {red: [Bo Birch, Dev Dogwood]}\n")
	s.byHand("red,00c,1\n")
	s.expect("10||9|", "may have been +1")
}

func TestAFewPointsForMissingWorkCount(t *testing.T) {
	s := canvasClass(t)
	s.saveExport(s.pupils...)
	s.byHand("Dev Dogwood,00c,1\nBo Birch,00c,0\n")
	s.expect("10|0|9|1")
}
