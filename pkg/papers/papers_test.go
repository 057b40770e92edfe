package papers

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

func reproduce(t *testing.T, rows []*Row, o Options) []Outcome {
	t.Helper()
	outcomes, err := Reproduce(context.Background(), rows, o)
	if err != nil {
		t.Fatal(err)
	}
	return outcomes
}

// quick holds the outcomes of the sampled rows at their quick size, which three tests share.
var quick []Outcome

func outcomes(t *testing.T) []Outcome {
	t.Helper()
	sample.Slow(t)
	if quick == nil {
		quick = reproduce(t, sample.Of(t, Rows()), Options{})
	}
	return quick
}

func TestEveryRowIsReproduced(t *testing.T) {
	for _, o := range outcomes(t) {
		t.Logf("%-12s %-55s %9.6g %9.6g ±%.2g %s", o.Row.ID, o.Figure.Name, o.Figure.Published, o.Ours.Value, o.Tolerance, o.Verdict)
		want := Reproduced
		if o.Figure.Differs != "" {
			want = Differs
		}
		if o.Verdict != want {
			t.Errorf("%s, %s: %s, want %s: %s", o.Row.ID, o.Figure.Name, o.Verdict, want, o.Why)
		}
	}
}

// TestWrongFiguresAreOff moves every published figure away from ours by a
// fifth more than its tolerance, an exact one by two billionths.
func TestWrongFiguresAreOff(t *testing.T) {
	for _, o := range outcomes(t) {
		for _, side := range []float64{-1, 1} {
			wrong := *o.Figure
			wrong.Differs = ""
			wrong.Published = o.Ours.Value + side*(1.2*o.Tolerance+2e-9)
			if again := judge(o.Row, &wrong, o.Ours); again.Verdict != Off || again.Why == "" {
				t.Errorf("%s, %s: ours is %g, and %g counts as %s", o.Row.ID, wrong.Name, o.Ours.Value, wrong.Published, again.Verdict)
			}
		}
	}
}

// TestTolerancesTellSomething: at full size no tolerance is wider than 3.5 % of
// its figure; most are far narrower. The sizes were chosen for it. Raft's figure
// 16 is the exception: its network's delay is not published, and so no number
// of runs makes the comparison sharper.
func TestTolerancesTellSomething(t *testing.T) {
	for _, o := range outcomes(t) {
		for _, s := range o.Row.Setups {
			for f := range s.Figures {
				if &s.Figures[f] != o.Figure || o.Tolerance == 0 || o.Row.ID == "raft-fig16" {
					continue
				}
				full := o.Tolerance * math.Sqrt(float64(s.Quick)/float64(s.Full))
				if share := full / o.Figure.Published; share > .035 {
					t.Errorf("%s, %s: ±%.1f %% at full size", o.Row.ID, o.Figure.Name, 100*share)
				}
			}
		}
	}
}

// TestABluntComparisonIsOff: a right mean with too few runs proves nothing.
func TestABluntComparisonIsOff(t *testing.T) {
	rows, err := Select([]string{"redundancy"})
	if err != nil {
		t.Fatal(err)
	}
	for i := range rows[0].Setups {
		rows[0].Setups[i].Quick = 2
	}
	for _, o := range reproduce(t, rows, Options{}) {
		if o.Verdict != Off || !strings.Contains(o.Why, "too wide") {
			t.Errorf("%s with 2 runs: %s (%s)", o.Figure.Name, o.Verdict, o.Why)
		}
	}
}

// spoil changes parameters behind the row's back, as if the experiment did not
// do what its parameters say.
func spoil(row *Row, changes experiment.Set) {
	for i := range row.Setups {
		s := &row.Setups[i]
		s.Set = maps.Clone(s.Set)
		for name, value := range changes {
			swept := slices.ContainsFunc(s.Axes, func(a experiment.Axis) bool { return a.Param == name })
			if s.Set != nil && !swept {
				s.Set[name] = value
			}
		}
	}
}

// measuring finds experiments whose measurements a mistake changes.
func measuring(mistake func(*experiment.Trial)) func(string) (*experiment.Experiment, error) {
	return func(name string) (*experiment.Experiment, error) {
		e, err := experiment.Find(name)
		if err != nil || mistake == nil {
			return e, err
		}
		bad := *e
		bad.Perform = func(t *experiment.Trial) error {
			err := e.Perform(t)
			mistake(t)
			return err
		}
		return &bad, nil
	}
}

// TestBrokenExperimentsAreOff makes the mistakes that an implementation could
// make, and expects the figure that watches for each to say so.
func TestBrokenExperimentsAreOff(t *testing.T) {
	sample.Slow(t)
	scale := func(metric string, by float64) func(*experiment.Trial) {
		return func(t *experiment.Trial) { t.Measure(metric, t.Measured(metric)*by) }
	}
	tests := []struct {
		mistake, row, figure string
		set                  experiment.Set
		measure              func(*experiment.Trial)
	}{
		{"a clock that gains a nanosecond more a second", "drift", "50 ppm", experiment.Set{"rate_ppm": 50.001}, nil},
		{"a clock at half the rate", "drift", "100 ppm", nil, scale("offset", .5)},
		{"a minimum that is not one", "cristian", "RTT/2 − min", experiment.Set{"claimed_least": 10.5}, nil},
		{"delays that are 2 % too wide", "cristian", "mean error", experiment.Set{"most": 50.8}, nil},
		{"the error of the best sample", "cristian", "largest error", nil, func(t *experiment.Trial) { t.Measure("max_error", t.Measured("best_error")) }},
		{"an error above the bound", "cristian", "largest error", nil, scale("max_error", 1.01)},
		{"an offset that ignores the way back", "ntp", "bias with ways of 40 and 10 ms, of 8", experiment.Set{"back": 0}, nil},
		{"no filter", "ntp", "the quickest of 8", experiment.Set{"samples": 1}, nil},
		{"a filter of seven", "ntp", "the quickest of 8", experiment.Set{"samples": 7}, nil},
		{"delays that are 4 % too long", "ntp", "the quickest of 1 ", experiment.Set{"mean": 20.8}, nil},
		{"an average that leaves the own clock out", "sync-bound", "corner delays, n = 3", nil, scale("share", 1.5)},
		{"everybody follows the first", "sync-bound", "corner delays, n = 4", experiment.Set{"algorithm": "first"}, nil},
		{"a skew that is measured too small", "sync-bound", "algorithms of 3 below the bound in the proof's executions, n = 2", nil, scale("share", .99)},
		{"executions that can be told apart", "sync-bound", "views that differ", nil, func(t *experiment.Trial) { t.Measure("view", t.Number("shift")) }},
		{"no commit wait", "truetime", "with commit wait", experiment.Set{"wait": "no"}, nil},
		{"a saw-tooth that is not reset", "truetime", "commit wait, uncertainty", experiment.Set{"poll": 31}, nil},
		{"clocks that are worse than assumed", "truetime", "without the true time", experiment.Set{"drift_ppm": 400}, nil},
		{"a wait after the Paxos round", "truetime", "which the wait overlaps", experiment.Set{"paxos": 10}, nil},
		{"a wait all the same", "truetime", "without commit wait", nil, func(t *experiment.Trial) { t.Measure("violations", 0) }},
		{"a stamp that is too far ahead", "hlc", "above ε, or below 0", nil, func(t *experiment.Trial) { t.Measure("lead_violations", 1) }},
		{"stamps of the clocks alone", "hlc", "HLC(e) < HLC(f)", nil, func(t *experiment.Trial) { t.Measure("order_violations", t.Measured("clock_violations")) }},
		{"stamps of the clocks alone", "lamport", "C(e) < C(f)", nil, func(t *experiment.Trial) { t.Measure("lamport_violations", t.Measured("clock_violations")) }},
		{"no tie-break", "lamport", "ties broken by process", nil, func(t *experiment.Trial) { t.Measure("total_violations", t.Measured("ties")) }},
		{"numbers that tell concurrent events", "lamport", "all concurrent events agree", nil, scale("lamport_ordered", 0)},
		{"Lamport's numbers for vectors", "vector", "as their vectors say", nil, func(t *experiment.Trial) { t.Measure("vector_violations", t.Measured("lamport_ordered")) }},
		{"processes that never speak at once", "vector", "without concurrent events", nil, scale("concurrent", 0)},
		{"acknowledgements that are never lost", "retransmit", "sends per operation, p = 0.1", experiment.Set{"ack_loss": 0}, nil},
		{"a loss of .31 for .3", "retransmit", "sends per operation, p = 0.3", experiment.Set{"loss": .31}, nil},
		{"a timeout below the round trip", "retransmit", "duplicates per operation, p = 0.1", experiment.Set{"timeout": 20}, nil},
		{"a table in memory", "exactly-once", "table on disk, losses and crashes", experiment.Set{"table": "memory"}, nil},
		{"no table", "exactly-once", "every loss pattern × crash", experiment.Set{"table": "none"}, nil},
		{"an operation that is lost", "exactly-once", "effects, table on disk", nil, scale("effects", .99)},
		{"a table where there should be none", "exactly-once", "no table, p = 0.3", experiment.Set{"table": "memory"}, nil},
		{"one copy more", "redundancy", "2 of them", experiment.Set{"copies": 3}, nil},
		{"a loss of .31 for .3", "redundancy", "1 of them", experiment.Set{"loss": .31}, nil},
		{"a chain of four", "ack-chain", "both attack", experiment.Set{"messages": 4}, nil},
		{"generals who always agree", "ack-chain", "defeats", nil, func(t *experiment.Trial) { t.Measure("disagree", 0) }},
		{"a loss of .31 for .3", "ack-chain", "both attack", experiment.Set{"loss": .31}, nil},
		{"a chain of four", "ack-chain", "one attacks alone", experiment.Set{"messages": 4}, nil},
		{"a copy that is never sent", "ack-chain", "two messengers", experiment.Set{"copies": 1}, nil},
		{"disagreement that is not seen", "coordinated", "worst disagreement of all losses and inputs, r = 3", nil, scale("disagree", 0)},
		{"generals who want to attack alone", "coordinated", "worst disagreement of all losses and inputs, r = 3", nil, func(t *experiment.Trial) {
			t.MeasureIf("disagree", t.Choice("wants") == "A")
		}},
		{"a key that no level reaches", "coordinated", "validity, r = 3", nil, func(t *experiment.Trial) {
			if t.Int("key") == t.Int("rounds") {
				t.Measure("both", 0)
			}
		}},
		{"a key that is always 1", "coordinated", "key drawn", experiment.Set{"key": 1}, nil},
		{"an enemy who guesses the key", "coordinated", "sees the key", experiment.Set{"enemy": "last"}, nil},
		{"a window of twenty gaps", "phi", "φ > 2", experiment.Set{"window": 20}, nil},
		{"a deviation of 101 ms", "phi", "silence at φ = 1", experiment.Set{"sd": 101}, nil},
		{"a threshold of 1.05 for 1", "phi", "φ > 1", experiment.Set{"threshold": 1.05}, nil},
		{"a loss of .011 for .01", "nfd-s", "recurrence", experiment.Set{"loss": .011}, nil},
		{"both kinds of transitions counted", "nfd-s", "recurrence", nil, scale("recurrence", .5)},
		{"freshness points 50 ms late", "nfd-s", "duration", experiment.Set{"delta": .55}, nil},
		{"freshness points 50 ms late", "nfd-s", "time wrong", experiment.Set{"delta": .55}, nil},
		{"twice the losses", "nfd-s", "accuracy", experiment.Set{"loss": .02}, nil},
		{"a group of four", "swim", "10 members", experiment.Set{"nodes": 4}, nil},
		{"a group of four", "swim", "100 members", experiment.Set{"nodes": 4}, nil},
		{"periods counted from 0", "swim", "10 members", nil, func(t *experiment.Trial) { t.Measure("first_probe", t.Measured("first_probe")-1) }},
		{"a cut that leaves four together", "cap", "CP: availability", experiment.Set{"split": 4}, nil},
		{"answers without a majority", "cap", "CP: histories that", experiment.Set{"mode": "ap"}, nil},
		{"one request that is not answered", "cap", "AP: availability", nil, scale("availability", .999)},
		{"copies that are never brought together", "cap", "AP: copies that differ", experiment.Set{"hand_off": 0, "read_repair": "no"}, nil},
		{"a register that waits for a majority", "cap", "AP: write and read", experiment.Set{"mode": "cp"}, nil},
		{"nodes up with .88", "majority", "n = 5", experiment.Set{"p": .88}, nil},
		{"a quorum that liars can fool", "majority", "Byzantine", experiment.Set{"byzantine": 0}, nil},
		{"a write that reaches everybody", "k-stale", "within 1 versions", experiment.Set{"model": "wars"}, nil},
		{"a read that begins a little later", "t-visible", "ssd", experiment.Set{"t": .15}, nil},
		{"two copies of three to read", "t-visible", "disk", experiment.Set{"r": 2}, nil},
		{"a crash more than there are rounds for", "flood", "n = 4, f = 1, 2 rounds", experiment.Set{"crashes": 2}, nil},
		{"a round more than there must be", "flood", "exists, n = 3", experiment.Set{"rounds": 2}, nil},
		{"coins that nobody knows", "flp", "undecided after 1000", experiment.Set{"coins": "secret"}, nil},
		{"a disagreement in the end", "flp", "disagreements, 10 events", nil, func(t *experiment.Trial) { t.Measure("disagree", 1) }},
		{"inputs that are all equal", "ben-or", "first decision, n = 3", experiment.Set{"inputs": "equal"}, nil},
		{"an adversary who does not read", "ben-or", "who reads, 1 + 2^(n−1), n = 3", experiment.Set{"adversary": "chance"}, nil},
		{"lieutenants who do not talk to each other", "om1", "n = 4", experiment.Set{"m": 0}, nil},
		{"a traitor who is loyal", "om1", "n = 3", experiment.Set{"traitors": 0}, nil},
		{"a round too few", "om-messages", "n = 7", experiment.Set{"m": 1}, nil},
		{"a round too few", "signed", "f = 2, 3 rounds", experiment.Set{"rounds": 2}, nil},
		{"a treason that is not thought of", "signed", "f = 1, 1 rounds", nil, scale("broken", 0)},
		{"a vote too few", "quorums", "2f + 1, f = 1: whether it forks", experiment.Set{"quorum": 2}, nil},
		{"a vote too many", "quorums", "n = 3f + 1, a quorum of 2f + 1, f = 1: whether all", experiment.Set{"quorum": 4}, nil},
		{"a server that is mute", "pbft", "messages per request, n = 7", experiment.Set{"faulty": 1}, nil},
		{"a way back that does not count", "pbft", "delays from client to client, n = 4", nil, scale("delays", .8)},
		{"a leader who is silent", "bft-messages", "basic HotStuff, n = 4", experiment.Set{"faulty": 1}, nil},
		{"a vote that is not sent", "bft-messages", "for n = 4…100, Tendermint", nil, func(t *experiment.Trial) {
			if t.Int("nodes") == 73 {
				t.Measure("messages", t.Measured("messages")-1)
			}
		}},
		{"a message to each other server for a vote", "bft-messages", "slope of messages against n − 1, both as logarithms, chained", nil, func(t *experiment.Trial) {
			t.Measure("messages", t.Measured("messages")*t.Number("nodes"))
		}},
		{"the formula for what happens", "whitepaper", "succeeds, z = 6", nil, func(t *experiment.Trial) { t.Measure("formula", t.Measured("truth")) }},
		{"what happens for the formula", "double-spend", "z = 4", nil, func(t *experiment.Trial) { t.Measure("succeeds", t.Measured("poisson")) }},
		{"a block from before the payment", "double-spend", "z = 2", experiment.Set{"rule": "premined"}, nil},
		{"a tie that is not enough", "double-spend", "z = 2", experiment.Set{"rule": "ahead"}, nil},
		{"an attacker with .31 for .3", "ruin", "2 blocks", experiment.Set{"q": .31}, nil},
		{"ties that the pool wins now and then", "selfish", "α = 0.4, γ = 0", experiment.Set{"gamma": .05}, nil},
		{"a delay of a second more", "forks", "with a fork", experiment.Set{"least": 12_370}, nil},
		{"stale blocks for heights with a fork", "stale", "heights with a fork, x = 0.2", nil, func(t *experiment.Trial) { t.Measure("forked", t.Measured("stale")) }},
		{"a chain that grows by every block", "stale", "growth of the chain, x = 0.2", nil, func(t *experiment.Trial) { t.Measure("growth", 1) }},
		{"a wait of 59 minutes that counts as an hour", "poisson", "more than an hour", experiment.Set{"limit": 3450}, nil},
		{"headers without a nonce", "headers", "per year", nil, scale("storage", 76./80)},
		{"a zero bit too few", "proof-of-work", "3 zero bits", experiment.Set{"zeros": 2}, nil},
		{"blocks of three times the target", "base-fee", "rise", experiment.Set{"elasticity": 3}, nil},
		{"a denominator of 9", "base-fee", "fall", experiment.Set{"denominator": 9}, nil},
		{"a repair that takes a tenth longer", "repair", "time to data loss", experiment.Set{"repair_rate": .09}, nil},
	}
	for _, test := range sample.Of(t, tests) {
		t.Run(test.row+": "+test.mistake, func(t *testing.T) {
			rows, err := Select([]string{test.row})
			if err != nil {
				t.Fatal(err)
			}
			watched := 0
			watches := func(f Figure) bool { return strings.Contains(f.Name, test.figure) }
			rows[0].Setups = slices.DeleteFunc(rows[0].Setups, func(s Setup) bool { return !slices.ContainsFunc(s.Figures, watches) })
			spoil(rows[0], test.set)
			for _, o := range reproduce(t, rows, Options{Find: measuring(test.measure)}) {
				if watches(*o.Figure) {
					watched++
					if o.Verdict == Off {
						return
					}
					t.Logf("%s: %g for %g ± %g", o.Figure.Name, o.Ours.Value, o.Figure.Published, o.Tolerance)
				}
			}
			t.Errorf("%d figures with %q, none is off", watched, test.figure)
		})
	}
}

// TestEveryFigureHasASource: a figure says whether others measured it.
func TestEveryFigureHasASource(t *testing.T) {
	for _, r := range Rows() {
		for _, s := range r.Setups {
			for _, f := range s.Figures {
				if f.Source != Measured && f.Source != Theorem && f.Source != Specification && f.Source != Arithmetic {
					t.Errorf("%s, %s: source %q", r.ID, f.Name, f.Source)
				}
			}
		}
	}
}

func TestSelect(t *testing.T) {
	rows, err := Select([]string{"ack-chain", "drift"})
	if err != nil || len(rows) != 2 || rows[0].ID != "drift" {
		t.Errorf("%v, %v", rows, err)
	}
	if _, err := Select([]string{"paxos"}); err == nil || !strings.Contains(err.Error(), "choose from drift, cristian") {
		t.Errorf("error %v", err)
	}
}

func TestOutcomesAsJSON(t *testing.T) {
	rows, _ := Select([]string{"drift"})
	data, err := json.Marshal(reproduce(t, rows, Options{})[1])
	want := `{"id":"drift","paper":"Quartz drift: offset after a day at 50 ppm (s)","published":4.32,"ours":4.32,"ci95":[4.32,4.32],"verdict":"reproduced"}`
	if err != nil || string(data) != want {
		t.Errorf("%s (%v)\nwant %s", data, err, want)
	}
}

func TestProgressCountsEveryRun(t *testing.T) {
	last, calls := "", 0
	reproduce(t, Rows()[:1], Options{Progress: func(done, total int) { calls++; last = fmt.Sprint(done, " of ", total) }})
	if calls != 6 || last != "6 of 6" {
		t.Errorf("%d calls, the last %s", calls, last)
	}
}

func TestInterruptionNamesTheRow(t *testing.T) {
	ctx, stop := context.WithCancel(context.Background())
	stop()
	if _, err := Reproduce(ctx, Rows(), Options{}); err == nil || !strings.HasPrefix(err.Error(), "drift: stopped after 0 of 2 runs") {
		t.Errorf("error %v", err)
	}
}
