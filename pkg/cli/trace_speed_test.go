//go:build speed && linux

package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/bench"
	"github.com/faultline-go/faultline/pkg/sim"
)

// ball is a message of which no two are equal, so that a reader cannot reuse earlier ones.
type ball struct {
	From  sim.ID
	Count uint64
	Note  string
}

// juggler passes on every ball that it receives.
type juggler struct{ count uint64 }

func (j *juggler) Start(env sim.Env)   { j.Receive(env, 0, nil) }
func (*juggler) Timer(sim.Env, string) {}
func (j *juggler) Receive(env sim.Env, _ sim.ID, _ any) {
	j.count++
	env.Send((env.ID()+1)%5, ball{env.ID(), j.count, "pass it on"})
}

// TestTraceSpeed prints what it costs to simulate and write 600,000 events, and to turn the
// file into a page. Each step has its own process, so that its peak memory can be measured.
func TestTraceSpeed(t *testing.T) {
	if path, writing := os.LookupEnv("TRACE_SPEED_FILE"); writing {
		writeLongTrace(t, path)
		return
	}
	path := filepath.Join(t.TempDir(), "long.jsonl")
	measure := func(step, variable string, args ...string) time.Duration {
		cmd := exec.Command(os.Args[0], args...)
		cmd.Env = append(os.Environ(), variable)
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", step, err, out)
		}
		used := cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
		t.Logf("%-24s %5.2f s of processor time, at most %d MB", step, used.Seconds(), cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss*1024/1e6)
		return used
	}
	compare := func() float64 {
		writing := measure("writing:", "TRACE_SPEED_FILE="+path, "-test.run=^TestTraceSpeed$")
		reading := measure("reading, and the page:", asCommand+"=1", "trace", path, "--out", path+".html")
		t.Logf("reading takes %.2f times as long as writing", reading.Seconds()/writing.Seconds())
		return reading.Seconds() / writing.Seconds()
	}
	bench.AtMost(t, "the time of reading relative to writing", compare(), 1, compare)
}

func writeLongTrace(t *testing.T, path string) {
	const events = 600_000
	c := sim.Config{Nodes: 5, Link: sim.Link{Latency: sim.Constant(time.Millisecond)}, Record: sim.Everything}
	w, err := sim.New(c, func(sim.ID) sim.Node { return &juggler{} })
	if err != nil {
		t.Fatal(err)
	}
	w.Run(events / 10 * time.Millisecond) // five sends and five deliveries per millisecond
	trace := w.Trace()
	if len(trace.Events) < events {
		t.Fatalf("the run has only %d events", len(trace.Events))
	}
	file, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if err := trace.WriteJSON(file); err != nil {
		t.Fatal(err)
	}
}
