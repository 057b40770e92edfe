package exercise

import (
	runtimedebug "runtime/debug"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/library/quota"
	"github.com/faultline-go/faultline/pkg/internal/system/cputime"
	"github.com/faultline-go/faultline/pkg/sim"
)

var kept []byte

// compute keeps the processor busy for a time.
func compute(d time.Duration) {
	for began := cputime.Self(); cputime.Self()-began < d; {
	}
}

func depth(n int) int {
	if n == 0 {
		return 0
	}
	return depth(n-1) + 1
}

// greeter returns a submission whose nodes pass the checks of greet after doing some work.
func greeter(work func()) Submission {
	n := node{start: func(env sim.Env) {
		work()
		env.Output(hello{})
	}}
	return Submission{Nodes: Nodes{"Node": func() sim.Node { return n }}}
}

func TestANotebookFailsWhatIsTooCostlyForTheGrader(t *testing.T) {
	t.Setenv("GONB_PIPE", "a pipe")
	for _, c := range []struct {
		name string
		work func()
		want string
	}{
		{"much garbage", func() {
			for range 800 {
				kept = make([]byte, 64<<10)
			}
		}, ""},
		{"a busy machine", func() { time.Sleep(quota.EventTime / 9) }, ""},
		{"a slow call", func() { compute(quota.EventTime / 9) }, "One call of Node.Start took more than 400ms."},
		{"a large table", func() { kept = make([]byte, 2*quota.Memory) }, "Node.Start needed more than 48 MB of memory."},
		{"a deep recursion", func() { kept = []byte{byte(depth(2_000_000))} }, "Node.Start called functions too deeply: their stack took more than 16 MB."},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := greet.Try(greeter(c.work), Options{Only: []string{"again"}}).Results[0]
			if r.Passed != (c.want == "") || !strings.HasPrefix(r.Happened, c.want) {
				t.Errorf("got %+v, want %q", r, c.want)
			}
			kept = nil
		})
	}
}

func TestGarbageOfManyCallsDoesNotCountAsMemory(t *testing.T) {
	t.Setenv("GONB_PIPE", "a pipe")
	defer runtimedebug.SetGCPercent(100)
	for _, keeps := range []bool{false, true} {
		var m meter
		var allocated uint64
		var list [][]byte
		m.start(new(atomic.Int64))
		m.beginRun(false)
		for range 200 {
			runtimedebug.SetGCPercent(-1) // the collector is as late as it can be
			kept = make([]byte, 1<<20)
			if keeps {
				list = append(list, kept)
			}
			m.checkMemory("Node.Timer", &allocated)
		}
		if excess := m.excess.Load(); (excess != nil) != keeps {
			t.Errorf("a node that keeps %d MB has the failure %v", len(list), excess)
		}
	}
}

func TestTheChecksOfANotebookShareTheTotalTime(t *testing.T) {
	t.Setenv("GONB_PIPE", "a pipe")
	var spent atomic.Int64
	spent.Store(int64(quota.TotalTime/10 - 150*time.Millisecond))
	slow := greeter(func() { compute(40 * time.Millisecond) }) // for each of two nodes
	first, _ := newAttempt(&spent).judge(greet.Checks[1], slow, Options{}, time.Minute)
	second, _ := newAttempt(&spent).judge(greet.Checks[1], slow, Options{}, time.Minute)
	if !first.Passed || !strings.HasPrefix(second.Happened, "Your code has taken more than 5s since checking began.") {
		t.Errorf("the first check gave %+v, and the second %+v", first, second)
	}
}
