//go:build speed

package sim

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"text/tabwriter"

	"github.com/faultline-go/faultline/pkg/internal/system/cputime"
	"github.com/faultline-go/faultline/pkg/internal/testkit/bench"
)

var (
	simpyPython = flag.String("simpy", os.Getenv("FAULTLINE_SIMPY"), "a Python interpreter that has SimPy; empty: SimPy is not measured")
	ns3Program  = flag.String("ns3", os.Getenv("FAULTLINE_NS3"), "the program made of testdata/peers/ns3_peer.cc; empty: ns-3 is not measured")
)

// turns is how often each contender has its turn. What counts is its best one,
// since other programs only add to a time, and can add half of it.
const turns = 9

// contender is something to measure: turn makes that many events happen and
// returns the nanoseconds that each took.
type contender struct {
	name  string
	turn  func(t *testing.T) float64
	rival bool // whether the engine must keep up with it
	ns    []float64
}

func (c *contender) best() float64 { return slices.Min(c.ns) }

func (c *contender) over(d *contender) float64 { return c.best() / d.best() }

func race(t *testing.T, cs ...*contender) {
	t.Helper()
	for range turns {
		for _, c := range cs {
			c.ns = append(c.ns, c.turn(t))
		}
	}
}

// again returns a function that races two contenders anew, and returns the ratio of their times.
func again(t *testing.T, c, d *contender) func() float64 {
	return func() float64 {
		c, d := &contender{turn: c.turn}, &contender{turn: d.turn}
		race(t, c, d)
		return c.over(d)
	}
}

// timed calls f and divides the time that it takes by n.
func timed(n int, f func()) float64 {
	start := cputime.Self()
	f()
	return float64(cputime.Self()-start) / float64(n)
}

func bareContender(n, events int) *contender {
	l := newBareLoop(n)
	l.run(3 * n)
	return &contender{name: "bare", turn: func(*testing.T) float64 {
		return timed(events, func() { l.run(events) })
	}}
}

func engineContender(t *testing.T, k work, n, events int) *contender {
	w := k.world(t, n, 0)
	return &contender{name: "engine", turn: func(t *testing.T) float64 {
		return timed(events, func() { advance(t, w, events) })
	}}
}

// leastContender is the engine that is made for this load alone.
func leastContender(k work, n, events int) *contender {
	l := newLeast(k, n)
	l.run(3 * n)
	return &contender{name: "least", turn: func(*testing.T) float64 {
		return timed(events, func() { l.run(events) })
	}}
}

// recordedContender goes on in a world whose ring of kept events is full.
func recordedContender(t *testing.T, k work, n, events int) *contender {
	w := k.world(t, n, Everything)
	for w.recorder.dropped == 0 {
		advance(t, w, 1000)
	}
	return &contender{turn: func(t *testing.T) float64 {
		return timed(events, func() { advance(t, w, events) })
	}}
}

// freshRun is a whole run, recorded or not: the memory of the trace is touched
// for the first time.
func freshRun(k work, n, events int, record Recording) *contender {
	return &contender{turn: func(t *testing.T) float64 {
		return timed(events, func() { advance(t, k.world(t, n, record), events-3*n-1000) })
	}}
}

// peers are the contenders that others made.
func peers(k work, n, events int) []*contender {
	python, script := *simpyPython, filepath.Join("testdata", "peers", "simpy_peer.py")
	arguments := []string{k.name, fmt.Sprint(n), fmt.Sprint(events)}
	cs := []*contender{{name: "synctest", rival: true, turn: func(t *testing.T) float64 { return synctestPeer(t, k, n, events) }}}
	if python != "" {
		cs = append(cs, &contender{name: "SimPy", rival: true, turn: func(t *testing.T) float64 {
			return program(t, nil, append([]string{python, script}, arguments...)...)
		}})
	}
	if *ns3Program == "" {
		return cs
	}
	for _, scheduler := range []string{"Map", "Calendar", "PriorityQueue"} {
		c := &contender{name: "ns-3 " + scheduler, turn: func(t *testing.T) float64 {
			return program(t, []string{"NS3_SCHEDULER=ns3::" + scheduler + "Scheduler"}, append([]string{*ns3Program}, arguments...)...)
		}}
		if scheduler == "Map" { // the default
			c.rival = true
		}
		cs = append(cs, c)
	}
	return cs
}

// report is the table.
type report struct{ *tabwriter.Writer }

// row prints a line and judges the ratios to the peers. The ratios to the bare loop have no target.
func (r *report) row(t *testing.T, k work, n int, bare, least, engine *contender, others []*contender) {
	fmt.Fprintf(r, "%s\tN=%d\t%.1f\t%.2f×\t%.1f\t%.2f×\t", k.name, n, bare.best(), least.over(bare), engine.best(), engine.over(bare))
	for _, c := range others {
		fmt.Fprintf(r, "%.0f\t%.2f×\t", c.best(), c.over(engine))
		if c.rival {
			bench.Lead(t, fmt.Sprintf("%s N=%d: the lead over %s", k.name, n, c.name), c.over(engine), again(t, c, engine))
		}
	}
	fmt.Fprintln(r)
}

// TestSpeed prints the speed table; .ci/speed calls it.
func TestSpeed(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // where synctest, too, is at its best
	r := &report{Writer: tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', tabwriter.AlignRight)}
	fmt.Fprintf(os.Stdout, "Nanoseconds of one processor for an event, the best of %d turns; N events are pending.\n", turns)
	r.againstPeers(t)
	r.againstBare(t)
	r.growth(t)
	r.recording(t)
	r.memory(t)
}

func (r *report) head(titles ...string) {
	fmt.Fprintf(r, "\n%s\t\n", strings.Join(titles, "\t"))
}

// againstPeers has a table for each load that peers do, too. Of ns-3's
// schedulers its default has a target; the others are there to see.
func (r *report) againstPeers(t *testing.T) {
	for _, k := range []work{holding, gossiping} {
		for i, n := range []int{5, 100, 10_000} {
			bare, least, engine := bareContender(n, 1_000_000), leastContender(k, n, 500_000), engineContender(t, k, n, 500_000)
			others := peers(k, n, 100_000)
			race(t, append([]*contender{bare, least, engine}, others...)...)
			if i == 0 {
				titles := []string{"work", "", "bare", "least", "engine", "engine/bare"}
				for _, c := range others {
					titles = append(titles, c.name, "/engine")
				}
				r.head(titles...)
			}
			r.row(t, k, n, bare, least, engine, others)
		}
	}
	r.Flush()
}

// againstBare has the loads that no peer is measured with.
func (r *report) againstBare(t *testing.T) {
	r.head("work", "", "bare", "least", "engine", "engine/bare")
	for _, k := range []work{holding, gossiping, beating, chiming} {
		for _, n := range sizes {
			if small := n < 1_000_000; small && (k.name == holding.name || k.name == gossiping.name) {
				continue // stands above
			}
			bare, least, engine := bareContender(n, 500_000), leastContender(k, n, 500_000), engineContender(t, k, n, 500_000)
			race(t, bare, least, engine)
			r.row(t, k, n, bare, least, engine, nil)
		}
	}
	r.Flush()
}

func (r *report) growth(t *testing.T) {
	r.head("engine", "N=100", "N=10000", "≤ 2.2 times")
	for _, k := range works {
		few, many := engineContender(t, k, 100, 500_000), engineContender(t, k, 10_000, 500_000)
		race(t, few, many)
		fmt.Fprintf(r, "%s\t%.1f\t%.1f\t%.2f×\t\n", k.name, few.best(), many.best(), many.over(few))
		bench.AtMost(t, k.name+": the growth from N=100 to N=10000", many.over(few), 2.2, again(t, many, few))
	}
	r.Flush()
}

// recording has a target for a run that goes on; the cost of a trace's first
// events, most of it the machine's for fresh memory, stands beside it.
func (r *report) recording(t *testing.T) {
	r.head("recording", "", "none", "everything", "≤ 1.25 times", "first 300 000", "times")
	for _, k := range works {
		for _, n := range []int{5, 100} {
			plain, recorded := engineContender(t, k, n, 300_000), recordedContender(t, k, n, 300_000)
			freshPlain, fresh := freshRun(k, n, 300_000, 0), freshRun(k, n, 300_000, Everything)
			race(t, plain, recorded, freshPlain, fresh)
			fmt.Fprintf(r, "%s\tN=%d\t%.1f\t%.1f\t%.2f×\t%.1f\t%.2f×\t\n", k.name, n, plain.best(), recorded.best(),
				recorded.over(plain), fresh.best(), fresh.over(freshPlain))
			bench.AtMost(t, fmt.Sprintf("%s N=%d: the cost of recording", k.name, n), recorded.over(plain), 1.25, again(t, recorded, plain))
		}
	}
	r.Flush()
}

// memory does not depend on the load of the machine, so its budget has no allowance for noise.
func (r *report) memory(t *testing.T) {
	r.head("memory", "", "≤ 256 bytes a node")
	for _, k := range []work{holding, gossiping} {
		n := 1_000_000
		bytes := bytesPerNode(t, k, n)
		fmt.Fprintf(r, "%s\tN=%d\t%.0f\t\n", k.name, n, bytes)
		if bytes > mostBytesPerNode {
			t.Errorf("%s N=%d: %.0f bytes a node, want at most %d", k.name, n, bytes, mostBytesPerNode)
		}
	}
	r.Flush()
}
