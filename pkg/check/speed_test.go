//go:build speed && unix

package check_test

import (
	"hash/maphash"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/system/cputime"
	"github.com/faultline-go/faultline/pkg/internal/testkit/bench"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The histories are read from porcupine's module. Each line is an event, and its number is its time.
var (
	jepsenLine = regexp.MustCompile(`- (\d+)\s+:(\w+)\s+:(\w+)\s+()(.*)`)
	kvLine     = regexp.MustCompile(`:process (\d+), :type :(\w+), :f :(\w+), :key "(.*)", :value "?(.*?)"?}`)
)

func readHistory(t *testing.T, path string, line *regexp.Regexp) (history []sim.Operation) {
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	open := map[string]int{}
	for now, m := range line.FindAllStringSubmatch(string(text), -1) {
		process, event, c := m[1], m[2], command{m[3], m[4], m[5]}
		if event == "invoke" {
			open[process] = len(history)
			history = append(history, sim.Operation{Input: c, Invoked: time.Duration(now), Pending: true})
		} else if o := &history[open[process]]; c.value != ":timed-out" {
			o.Pending, o.Returned = false, time.Duration(now)
			switch c.op {
			case "get", "read":
				o.Output = c.value
			case "cas":
				o.Output = event == "ok"
			}
		}
	}
	return history
}

// etcdInput is a read, a write of to, or a compare-and-set.
type etcdInput struct {
	op       byte
	from, to int
}

func etcdHistory(history []sim.Operation) []sim.Operation {
	for i, o := range history {
		c := o.Input.(command)
		digits := strings.Trim(c.value, "[]")
		history[i].Input = etcdInput{c.op[0], int(digits[0]), int(digits[len(digits)-1])}
		if value, read := o.Output.(string); read {
			history[i].Output = int(value[0])
		}
	}
	return history
}

func etcdRegister() check.Model {
	return check.Model{Initial: int('n'), Apply: func(state, input any) (any, any) { // n is for nil
		switch in := input.(etcdInput); {
		case in.op == 'r':
			return state, state
		case in.op == 'w':
			return in.to, nil
		case state == in.from:
			return in.to, true
		}
		return state, false
	}}
}

// forPorcupine translates a model and its histories.
func forPorcupine(m check.Model, histories [][]sim.Operation) (model porcupine.Model, all [][]porcupine.Operation) {
	type unanswered struct{}
	model.Init = func() any { return m.Initial }
	model.Step = func(state, input, output any) (bool, any) {
		next, answer := m.Apply(state, input)
		return output == unanswered{} || answer == output, next
	}
	if m.Key != nil {
		model.Partition = func(history []porcupine.Operation) (parts [][]porcupine.Operation) {
			index := map[string]int{}
			for _, o := range history {
				i, known := index[m.Key(o.Input)]
				if !known {
					i, index[m.Key(o.Input)], parts = len(parts), len(parts), append(parts, nil)
				}
				parts[i] = append(parts[i], o)
			}
			return parts
		}
	}
	for _, history := range histories {
		var ops []porcupine.Operation
		for i, o := range history {
			if o.Pending {
				o.Output, o.Returned = unanswered{}, time.Hour+time.Duration(i)
			}
			ops = append(ops, porcupine.Operation{Input: o.Input, Output: o.Output, Call: int64(o.Invoked), Return: int64(o.Returned)})
		}
		all = append(all, ops)
	}
	return model, all
}

// medianTime returns the median processor time of some runs of a function. On a history
// with a violation, porcupine's time depends on which key's goroutine runs first.
func medianTime(rounds int, run func()) time.Duration {
	times := make([]time.Duration, rounds)
	for i := range times {
		runtime.GC()
		start := cputime.Self()
		run()
		times[i] = cputime.Self() - start
	}
	slices.Sort(times)
	return times[rounds/2]
}

// TestPorcupineSpeed checks porcupine's public histories on one core, with the same model
// here and there. Porcupine gets a hash function, which makes it much faster on long
// strings. Our model has neither that nor Reads.
func TestPorcupineSpeed(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	for _, set := range [][]string{{"jepsen/etcd_*.log"}, {"kv/c[01][01]-*.txt", "kv/c50-ok.txt", "kv/c50-bad.txt"}} {
		measure := func() float64 { return leadOverPorcupine(t, set) }
		bench.Lead(t, filepath.Dir(set[0])+": the lead over porcupine", measure(), measure)
	}
}

// leadOverPorcupine returns porcupine's total time for the histories that match the patterns, divided by ours.
func leadOverPorcupine(t *testing.T, patterns []string) float64 {
	folder, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "github.com/anishathalye/porcupine").Output()
	if err != nil {
		t.Fatal(err)
	}
	var ourTotal, peerTotal time.Duration
	for _, pattern := range patterns {
		paths, _ := filepath.Glob(filepath.Join(strings.TrimSpace(string(folder)), "test_data", pattern))
		m := stringStore()
		var histories [][]sim.Operation
		for _, path := range paths {
			history := readHistory(t, path, kvLine)
			if strings.HasSuffix(path, ".log") {
				history, m = etcdHistory(readHistory(t, path, jepsenLine)), etcdRegister()
			}
			if len(history) > 0 {
				histories = append(histories, history)
			}
		}
		ours, peer := compareWithPorcupine(t, pattern, m, histories)
		ourTotal, peerTotal = ourTotal+ours, peerTotal+peer
		if len(histories) == 0 {
			t.Errorf("%s: the histories are missing", pattern)
		}
	}
	return peerTotal.Seconds() / ourTotal.Seconds()
}

// compareWithPorcupine returns our time and porcupine's, and fails the test if a verdict differs.
func compareWithPorcupine(t *testing.T, name string, m check.Model, histories [][]sim.Operation) (ours, peer time.Duration) {
	model, theirs := forPorcupine(m, histories)
	if _, is := m.Initial.(string); is {
		seed := maphash.MakeSeed()
		model.Hash = func(state any) uint64 { return maphash.String(seed, state.(string)) }
	}
	rounds := 5
	if len(histories) == 1 {
		rounds = 21 // nothing else evens out the order of porcupine's goroutines
	}
	verdicts, passed := make([]check.Verdict, len(histories)), 0
	ours = medianTime(rounds, func() {
		for i, history := range histories {
			verdicts[i] = check.Linearizable(m, history)
		}
	})
	peer = medianTime(rounds, func() {
		passed = 0
		for i, history := range theirs {
			ok := porcupine.CheckOperations(model, history)
			if v := verdicts[i]; ok != v.Passed() || v.Outcome == check.Unknown {
				t.Errorf("%s, history %d: %v; porcupine says %v", name, i, v, ok)
			} else if ok {
				passed++
			}
		}
	})
	t.Logf("%-32s %3d histories, %2d linearizable: %v, porcupine %v, lead %.1f", name, len(histories), passed, ours, peer, peer.Seconds()/ours.Seconds())
	return ours, peer
}

// TestTimeIsLinearInStates gives the search ten times the states on a history that is too hard for it.
func TestTimeIsLinearInStates(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	measure := func() float64 {
		var took [2]time.Duration
		for i, states := range []int{100_000, 1_000_000} {
			m := stringStore()
			m.States = states
			took[i] = medianTime(3, func() {
				if v := check.Linearizable(m, appends(12)); v.Outcome != check.Unknown {
					t.Error(v)
				}
			})
		}
		t.Logf("100,000 states take %v, and a million %v", took[0], took[1])
		return took[1].Seconds() / took[0].Seconds()
	}
	bench.AtMost(t, "the cost of ten times the states", measure(), 30, measure)
}
