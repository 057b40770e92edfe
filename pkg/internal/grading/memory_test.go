package grading

import (
	"fmt"
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// TestDeletingOutChangesNoGradeOrDecision runs the same term twice, and deletes out/ in one of the two.
func TestDeletingOutChangesNoGradeOrDecision(t *testing.T) {
	sample.Slow(t)
	for i := range sample.Size(60) {
		seed := sample.Seed(t) + uint64(i)
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random := sim.NewRand(seed)
			kept, deleted := newSchool(t, seed%2 == 0).firstWeek(), newSchool(t, seed%2 == 0).firstWeek()
			for week := range 10 {
				event := randomEvent(random, week)
				event(kept)
				event(deleted)
				if random.IntN(2) == 0 {
					deleted.remove("out")
				}
				want, got := kept.run(), deleted.run()
				if got != want || !slices.Equal(deleted.summary.Decisions, kept.summary.Decisions) {
					t.Fatalf("week %d has %s and %q, but with out/ it has %s and %q", week, got, deleted.summary.Decisions, want, kept.summary.Decisions)
				}
			}
		})
	}
}

func randomEvent(random *sim.Rand, week int) func(*school) {
	points, number := random.IntN(11), 1+random.IntN(4)
	events := []func(*school){
		func(s *school) { s.work[number] = handIn{points, 3}; s.downloadWork(); s.downloadTable() },
		func(s *school) { s.resubmit(points); s.downloadTable() },
		func(s *school) { s.byHand(fmt.Sprintf("s%d@example.org,00c,%d\n", number, points)) },
		func(s *school) { s.giveBo(fmt.Sprint(points), fmt.Sprint("Week ", week)) },
		func(s *school) { s.remove("by-hand.csv") },
		func(s *school) { s.enter(number, fmt.Sprint(points)); s.downloadTable() },
		func(s *school) { s.upload(); s.downloadTable() },
		func(s *school) { s.pupils[number-1].name = fmt.Sprintf("Other %came", 'A'+week); s.saveRoster() },
	}
	return events[random.IntN(len(events))]
}

// recordOf4a4bc7aa is that commit's out/.last-run.json, without its grades. Bo's line was written
// when his work earned 7 points, and Cy's when her second attempt already earned 10.
const recordOf4a4bc7aa = `{"Files":["students/Gone.html"],"Grades":null,"Earnings":[
{"Student":"7002","Number":"00c","Points":10,"Line":"8 ","Replaced":7},
{"Student":"7003","Number":"00c","Points":10,"Line":"3 ","Replaced":10}]}`

func TestTheRecordOf4a4bc7aaMovesOutOfOut(t *testing.T) {
	s := newSchool(t, true).firstWeek()
	s.write(s.find("in/00c/*/birch*")[0], earning(10))
	s.write("in/00c/download1/cedarcy_7003_88013_"+warmUp+".ipynb", earning(10))
	s.byHand("Bo Birch,00c,8\nCy Cedar,00c,3\n")
	s.remove(".last-run.json")
	s.write("out/.last-run.json", recordOf4a4bc7aa)
	s.write("out/students/Gone.html", "")
	s.expect("10|8|3|0", "Bo Birch: the work in 00c now earns 10 points")
	if left := slices.Concat(s.find("out/.last-run.json"), s.find("out/students/Gone.html")); left != nil {
		t.Errorf("%q is still there", left)
	}
	s.remove("out")
	s.expect("10|8|3|0", "Bo Birch: the work in 00c now earns 10 points")
}
