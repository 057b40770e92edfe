package gradebook_test

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// visit is what the instructor does on one evening, after downloading every assignment again.
type visit struct {
	day int
	// name is that of the downloads and worksheets. It says nothing about their order.
	name                       string
	noWorksheet, dropOld, idle bool // dropOld removes the earlier worksheets, and idle runs nothing
}

// inventVisits returns a term in Moodle in which students replace their files. A careful
// instructor downloads the worksheets each time, and then runs the command.
func inventVisits(r *sim.Rand, careful bool) (s story, visits []visit) {
	s = invent(r, "blackboard")
	s.platform, s.resits, s.today, s.collected = "moodle", nil, 20, 0
	s.handedIn = slices.DeleteFunc(s.handedIn, func(h handIn) bool { return h.resit || h.score == damaged })
	for day := 8 + r.IntN(3); day <= s.today; day += 2 + r.IntN(4) {
		v := visit{day: day, name: fmt.Sprint(r.IntN(100), "-", day), dropOld: r.IntN(2) == 0}
		if !careful {
			v.noWorksheet, v.idle = len(visits) > 0 && r.IntN(3) == 0, r.IntN(2) == 0
		}
		visits = append(visits, v)
	}
	visits[len(visits)-1].idle = false
	return s, visits
}

// shownOn returns the files that Moodle has on a day, which are the last of each student.
func (s story) shownOn(day int, exercise string) (files []handIn) {
	for _, h := range s.handedIn {
		if h.exercise == exercise && h.day <= day {
			files = append(slices.DeleteFunc(files, func(old handIn) bool { return old.who == h.who }), h)
		}
	}
	return files
}

// TestWholeTermsWithRepeatedDownloads follows invented terms from run to run. A grade is never
// a wrong number, and is known if the instructor is careful or has entered the missing times.
func TestWholeTermsWithRepeatedDownloads(t *testing.T) {
	sample.Slow(t)
	first := sample.Seed(t)
	for i := range sample.Size(100) {
		seed, careful := first+uint64(i), i%2 == 0
		s, visits := inventVisits(sim.NewRand(seed), careful)
		if !t.Run(fmt.Sprint(seed), func(t *testing.T) { newTerm(t).follow(s, visits, careful) }) {
			t.Errorf("%+v\n%+v", s, visits)
		}
	}
}

func (t *term) follow(whole story, visits []visit, careful bool) {
	seen := whole // the part of the story that is in the downloads
	seen.handedIn, seen.platform = nil, "files"
	t.stage(seen)
	seen.platform = "moodle"
	days := map[string]int{} // by path
	for _, v := range visits {
		seen.today, t.now = v.day, noon(v.day)
		if v.dropOld && !v.noWorksheet {
			old, _ := filepath.Glob(filepath.Join(t.dir, "in/*/*.csv"))
			for _, path := range old {
				t.must(os.Remove(path))
			}
		}
		for _, e := range assigned {
			files := whole.shownOn(v.day, e)
			for _, h := range files {
				days[t.handIn("moodle", v.name, h)] = h.day
				if !slices.Contains(seen.handedIn, h) {
					seen.handedIn = append(seen.handedIn, h)
				}
			}
			if !v.noWorksheet {
				t.write("in/"+e+"/"+v.name+".csv", worksheetOf(e, files))
			}
		}
		if !v.idle && len(seen.handedIn) > 0 {
			t.compareRun(seen, careful)
		}
	}
	for path, day := range days {
		t.enter(path, noon(day))
	}
	if len(seen.handedIn) > 0 {
		t.compareRun(seen, true)
	}
}

// compareRun grades the class twice.
func (t *term) compareRun(s story, isKnown bool) {
	t.mark(s, idOf)
	table, said, err := t.run()
	t.must(err)
	records := t.read("times.csv") + t.read("received.csv")
	for _, e := range assigned {
		if !slices.Contains(table[0], fullName(e)) {
			if s.today > deadline {
				t.Errorf("on day %d, %s has no column", s.today, e)
			}
			continue
		}
		for _, who := range students {
			if got, want := cell(table, who, e), written(s.grade(who, e)); got != want && (got != "" || isKnown) {
				t.Errorf("on day %d, %s has %q in %s, not %q\n%s", s.today, who, got, e, want, said)
			}
		}
	}
	if s.today > deadline {
		t.compareUploads(s, table)
	}
	again, _, err := t.run()
	t.must(err)
	if record := t.read("times.csv") + t.read("received.csv"); !reflect.DeepEqual(again, table) || record != records {
		t.Errorf("on day %d, a second run changes\n%q to\n%q, or\n%v to\n%v", s.today, table, again, records, record)
	}
}
