//go:build speed

package experiment

import (
	"fmt"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/bench"
)

// TestCores says how much faster an experiment is on two cores than on one,
// and asks for 1.6 times where the machine gives two. One core is GOMAXPROCS
// 1, so that the garbage collector has to live there, too. What the machine
// gives is measured beside it, by arithmetic that shares nothing: another
// program may have a core. Times are the least of many short ones, since other
// programs only add to them.
func TestCores(t *testing.T) {
	if runtime.NumCPU() < 2 {
		t.Skip("this machine has one core")
	}
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(2))
	for _, name := range []string{"retransmit", "cristian", "ack-chain"} {
		job := Job{Experiment: find(t, name), Seed: 1, Runs: 1000}
		do(t, job)
		once := wallTime(func() { do(t, job) })
		job.Runs = int(100*time.Millisecond/(once/1000+1)) + 100
		var machine float64
		measure := func() float64 {
			var least times
			for range 20 {
				least.add(times{spin(1), spin(2), timeOn(t, 1, job), timeOn(t, 2, job)})
			}
			machine = 2 * ratio(least[0], least[1])
			gained := ratio(least[2], least[3])
			fmt.Printf("%s, %d runs: two cores are %.2f times as fast as one (≥ 1.6; the machine gives %.2f)\n", name, job.Runs, gained, machine)
			return gained * 2 / min(machine, 2)
		}
		if gained := measure(); machine < 1.5 {
			fmt.Println("\tnot judged: other programs have the second core")
		} else {
			bench.AtLeast(t, name+": the speed-up on two whole cores", gained, 1.6, measure)
		}
	}
}

// times are one thread's arithmetic and two threads', and the job's time on
// one core and on two.
type times [4]time.Duration

func (least *times) add(more times) {
	for i, d := range more {
		if least[i] == 0 || d < least[i] {
			least[i] = d
		}
	}
}

// timeOn is how long the job takes on that many cores.
func timeOn(t *testing.T, cores int, j Job) time.Duration {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(cores))
	return wallTime(func() { do(t, j) })
}

func ratio(a, b time.Duration) float64 { return float64(a) / float64(b) }

func wallTime(f func()) time.Duration {
	start := time.Now()
	f()
	return time.Since(start)
}

// spin is how long that many goroutines take, each with the same arithmetic.
func spin(goroutines int) time.Duration {
	var sums [2][8]uint64 // a cache line each
	return wallTime(func() {
		var wait sync.WaitGroup
		for g := range goroutines {
			wait.Go(func() {
				x := uint64(1)
				for range 20_000_000 {
					x = x*6364136223846793005 + 1442695040888963407
				}
				sums[g][0] = x
			})
		}
		wait.Wait()
	})
}
