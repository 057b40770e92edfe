//go:build speed && linux

package cli

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/bench"
)

// onCores runs command i as a process that is confined to core i, and returns how long
// they take together.
func (o office) onCores(commands ...string) time.Duration {
	start := time.Now()
	var wait sync.WaitGroup
	for core, command := range commands {
		wait.Go(func() {
			c := exec.Command("taskset", append([]string{"-c", fmt.Sprint(core), os.Args[0]}, strings.Fields(strings.ReplaceAll(command, "@", o.dir))...)...)
			c.Env = append(os.Environ(), asCommand+"=1")
			if out, err := c.CombinedOutput(); err != nil {
				o.Errorf("%s: %v\n%s", command, err, out)
			}
		})
	}
	wait.Wait()
	return time.Since(start)
}

// speedup reports and returns how many times as fast two shards and their merge are as one process.
func (o office) speedup(one, two, merge time.Duration) float64 {
	speedup := float64(one) / float64(two+merge)
	o.Logf("one core %.2f s; two shards %.2f s and the merge %.2f s: %.2f times as fast", one.Seconds(), two.Seconds(), merge.Seconds(), speedup)
	return speedup
}

// TestShardSpeed compares one process on one core with two shards on two cores, including
// their merge. It needs two cores that do nothing else.
func TestShardSpeed(t *testing.T) {
	if runtime.NumCPU() < 2 {
		t.Skip("this machine has one core")
	}
	judge := func(name string, speedup func(office) float64) {
		t.Run(name, func(t *testing.T) {
			measure := func() float64 { return speedup(office{t, t.TempDir()}) }
			bench.AtLeast(t, "the speed-up", measure(), 1.7, measure)
		})
	}
	judge("sweep", func(o office) float64 {
		const sweep = "run retransmit --sweep loss=0:0.6:0.1 --runs 6000 --each --json --out "
		// Two cores of a shared host often do less than twice the work of one. Sweeps share
		// nothing but the machine, so two whole sweeps side by side show what it gives.
		var one, both, two, merge []time.Duration
		for range 3 {
			o.dir = t.TempDir()
			one = append(one, o.onCores(sweep+"@/one"))
			both = append(both, o.onCores(sweep+"@/left", sweep+"@/right"))
			two = append(two, o.onCores(sweep+"@/1.jsonl --shard 1/2", sweep+"@/2.jsonl --shard 2/2"))
			merge = append(merge, o.onCores("run --from @ --each --json --out @/merged"))
		}
		speedup := o.speedup(slices.Min(one), slices.Min(two), slices.Min(merge))
		machine := min(2, 2*float64(slices.Min(one))/float64(slices.Min(both)))
		o.Logf("the machine's two cores give %.2f", machine)
		if o.runs("one") != o.runs("merged") {
			o.Error("the merged runs differ")
		}
		return speedup * 2 / machine
	})
	judge("class", func(o office) float64 {
		const class = 40 // A hash chooses each notebook's shard, so a small class often splits unevenly.
		right := o.read(filepath.Join(clone, "solutions/04b-lamport-clock.ipynb"))
		for folder, students := range map[string]int{"warm": 1, "one": class, "two": class} {
			o.write(folder+"/course.yaml", "timezone: UTC\nsecret: "+quizSecret+"\nexercises:\n  04b: {points: 50}\n")
			for i := range students { // each program is new, so that no verdict or machine code is reused
				unique := fmt.Sprintf("env.Disk().Sync(); if env.ID() < 0 { print(%d) }", time.Now().UnixNano())
				o.write(fmt.Sprintf("%s/in/04b/s%d/04b.ipynb", folder, i), strings.Replace(right, "env.Disk().Sync()", unique, 1))
			}
		}
		o.run(0, "class @/warm")
		speedup := o.speedup(
			o.onCores("class @/one"),
			o.onCores("class @/two --shard 1/2", "class @/two --shard 2/2"),
			o.onCores("class @/two"))
		grades := o.read(o.path("two/out/grades.csv"))
		if grades != o.read(o.path("one/out/grades.csv")) || strings.Count(grades, ",50\n") != class {
			o.Errorf("the merged grades differ, or are not all full marks:\n%s", grades)
		}
		return speedup
	})
}
