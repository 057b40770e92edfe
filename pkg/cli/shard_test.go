//go:build !windows

package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/explore"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/zoo"
)

func TestShardsOfASearchMerge(t *testing.T) {
	defer func(runs int) { batchRuns = runs }(batchRuns)
	batchRuns = 2
	o := office{t, t.TempDir()}
	for _, c := range []struct {
		search, want string
		code         int
	}{
		{"zoo raft/votes-twice --search 3", "3 runs, none failed", 1},
		{"zoo raft/votes-twice --search 14", "runs failed, the first with", 0},
	} {
		want, _ := o.run(c.code, c.search)
		for i := range 3 {
			t.Setenv("JOB_COMPLETION_INDEX", fmt.Sprint(i))
			o.run(0, fmt.Sprintf("%s --shard auto/3 --out @/%d.json", c.search, i))
		}
		if got, _ := o.run(c.code, c.search+" --merge @/2.json @/0.json @/1.json"); got != want {
			t.Errorf("%s: merged\n%s\nwant\n%s", c.search, got, want)
		}
		o.has(want, c.want, "batches of 2")
		o.refuses(c.search+" --merge @/2.json @/0.json", "shard 2/3 is missing")
		o.refuses("zoo half-quorum --search 9 --merge @", "0.json (shard 1/3) was made with a different mutant, and a different number of runs")
	}
	o.refuses("zoo skips-check --shard 1/2", "give --search too")
}

// TestASearchOfOneBatchIsTheLibrarys checks that batches do not change a short search.
func TestASearchOfOneBatchIsTheLibrarys(t *testing.T) {
	m, err := zoo.Find("skips-check")
	if err != nil {
		t.Fatal(err)
	}
	found, err := m.Search(t.Context(), explore.Options{Runs: 200, Aim: true})
	if got := mustCall(t, "zoo", "skips-check", "--search", "200"); err != nil || got != found.String()+"\n" {
		t.Errorf("got\n%s\nwant\n%v, %v", got, found, err)
	}
}

func TestShardsOnlyStoreVerdicts(t *testing.T) {
	sample.Slow(t)
	o := office{t, t.TempDir()}
	o.write("course.yaml", "timezone: UTC\nsecret: "+quizSecret+"\nlate: {percent_per_day: 10}\nexercises:\n  04b: {points: 50, deadline: 2020-11-03}\n")
	o.write("roster.csv", "id,name\nann,Ann Ax\nben,Ben Bo\n")
	o.write("by-hand.csv", "student,exercise,bonus\nben,04b,2\n")
	right := o.read(filepath.Join(clone, "solutions/04b-lamport-clock.ipynb"))
	o.write("in/04b/Lab_ann_attempt_2020-11-05-10-00-00_04b.ipynb", right)
	o.write("in/04b/Lab_ben_attempt_2020-11-01-10-00-00_04b.ipynb", strings.Replace(right, "env.Disk().Sync()", "", 1))
	for _, part := range []string{"2/2", "1/2"} {
		o.run(0, "class @ --shard "+part)
	}
	if entries, _ := os.ReadDir(o.dir); len(entries) != 5 {
		t.Errorf("the shards have left %v", entries)
	}
	said, _ := o.run(0, "class @")
	o.has(said, "Verdicts: 2 reused, 0 new")
	o.has(o.read(o.path("out/grades.csv")), "Ann Ax,,40\n", "Ben Bo,,42\n")
}
