package nb

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"
)

func textsOf[T ~int | ~int64 | ~uint64 | ~float64](t *testing.T, from, to, initial T) []string {
	t.Helper()
	values, texts, err := stops(from, to, initial)
	if err != nil {
		t.Fatal(err)
	}
	if values[0] != from || values[len(values)-1] != to || !slices.Contains(values, initial) || len(values) > maxSteps+3 {
		t.Errorf("from %v to %v, starting at %v: %v", from, to, initial, values)
	}
	if len(slices.Compact(slices.Clone(texts))) != len(texts) {
		t.Errorf("two stops have the same text: %v", texts)
	}
	return texts
}

func TestSlidersStopAtRoundValues(t *testing.T) {
	for want, got := range map[string][]string{
		"0 0.01 0.02 0.03":          textsOf(t, 0, 0.6, 0.1),
		"-1 -0.98 -0.96":            textsOf(t, -1, 1.0, 0),
		"0 0.000001 0.000002":       textsOf(t, 0, 1e-4, 0),
		"0.005 0.01 0.0133 0.02":    textsOf(t, 0.005, 1, 0.0133),
		"3 4 5 6 7":                 textsOf(t, 3, 7, 5),
		"1 10 20":                   textsOf[uint64](t, 1, 1000, 1),
		"1ms 2ms 4ms":               textsOf(t, time.Millisecond, 200*time.Millisecond, 20*time.Millisecond),
		"0s 1m 2m":                  textsOf(t, 0, time.Hour, time.Minute),
		"10s 15m 30m 45m 1h 1h15m ": textsOf(t, 10*time.Second, 24*time.Hour, time.Hour),
		"0s 120h":                   textsOf(t, 0, 365*24*time.Hour, 0),
	} {
		if all := strings.Join(got, " "); !strings.HasPrefix(all, want) {
			t.Errorf("the stops are %.60s, want %s", all, want)
		}
	}
	if texts := textsOf(t, 0, 0.6, 0.1); texts[30] != "0.3" {
		t.Errorf("stop 30 is %s", texts[30])
	}
	textsOf(t, math.MinInt64, math.MaxInt64, int64(0))
}

// shownBy returns what a cell prints outside a notebook, and its exit code.
func shownBy(t *testing.T, cell func()) (text string, code int) {
	t.Helper()
	var out strings.Builder
	oldOut, oldExit := stdout, exit
	stdout, exit, controls = &out, func(c int) { code = c }, map[string]control{}
	defer func() { stdout, exit = oldOut, oldExit }()
	cell()
	return out.String(), code
}

func TestControlsWithoutAFrontEnd(t *testing.T) {
	text, code := shownBy(t, func() {
		for range 2 {
			if loss, name := Slider("loss", 0, 0.6, 0.1), Choice("algorithm", "raft", "pbft"); loss != 0.1 || name != "raft" {
				t.Errorf("the initial values are %v and %v", loss, name)
			}
		}
	})
	if want := "loss: 0.1 (0 to 0.6)\nalgorithm: raft (raft, pbft)\n"; text != want || code != 0 {
		t.Errorf("the cell prints %q and exits with %d, want %q", text, code, want)
	}
}

func TestTextWithoutAFrontEnd(t *testing.T) {
	text, code := shownBy(t, func() {
		if name, again := Text("name", "Ann\n"), Text("name", "Ann\n"); name != "Ann\n" || again != name {
			t.Errorf("the initial texts are %q and %q", name, again)
		}
	})
	if want := `name: "Ann\n"` + "\n"; text != want || code != 0 {
		t.Errorf("the cell prints %q and exits with %d, want %q", text, code, want)
	}
}

func TestADieWithoutAFrontEnd(t *testing.T) {
	var seed uint64
	text, code := shownBy(t, func() { seed = Die("the dice", 7) })
	if want := "the dice: seed 7\n"; text != want || code != 0 || seed != 7 {
		t.Errorf("the die gives %d, and the cell prints %q and exits with %d, want %q", seed, text, code, want)
	}
}

func TestMistakenControlsEndTheCell(t *testing.T) {
	for name, cell := range map[string]func(){
		"the initial value first": func() { Slider("loss", 0.1, 0, 0.6) },
		"outside the range":       func() { Slider("loss", 0, 0.1, 0.6) },
		"not a number":            func() { Slider("loss", 0, 1, math.NaN()) },
		"no label":                func() { Slider(" ", 0, 1, 1) },
		"no options":              func() { Choice[string]("algorithm") },
		"equal options":           func() { Choice("algorithm", "raft", "raft") },
		"a text without a label":  func() { Text("", "Ann") },
		"a text and a choice":     func() { Choice("name", "Ann"); Text("name", "Ann") },
		"one label twice":         func() { Slider("n", 0, 5, 1); Slider("n", 0, 6, 1) },
	} {
		if _, code := shownBy(t, cell); code != 2 {
			t.Errorf("%s: the exit code is %d", name, code)
		}
	}
}

func TestOptionsAreNamedWithoutAddresses(t *testing.T) {
	type network struct {
		Name string
		loss *float64
		next *network
	}
	ring := &network{Name: "ring"}
	ring.next = ring
	above := func(n int) func(int) bool { return func(m int) bool { return m > n } }
	names, err := optionNames([]any{network{"wan", new(0.3), nil}, ring, new(1), new(1), 1, "1", time.Minute, map[string]*int{"b": nil, "a": new(2)},
		math.Sin, make(chan int), nil, []int{1}, []int{1}})
	want := []string{"{wan 0.3 <nil>}", "{ring <nil> {ring … …}}", "1", "1 (2)", "1 (3)", "1 (4)", "1m", "map[a:2 b:<nil>]", "math.Sin", "chan int", "<nil>", "[1]", "[1] (2)"}
	if err != nil || !slices.Equal(names, want) {
		t.Errorf("got %q and %v, want %q", names, err, want)
	}
	if names, err := optionNames([]func(int) bool{above(1), above(2)}); err != nil || strings.Contains(names[0], "0x") {
		t.Errorf("two closures give %q and %v", names, err)
	}
}

func TestASliderFindsItsNearestStop(t *testing.T) {
	if texts := textsOf(t, 0, 0, 0); !slices.Equal(texts, []string{"0"}) {
		t.Errorf("a range of one value has the stops %q", texts)
	}
	for text, want := range map[string]int{"9": 2, "-4": 0, "2.4": 1, "3ns": 1, "1h": 2} {
		if got, ok := nearest([]int{0, 2, 8}, text); got != want || !ok {
			t.Errorf("the stop for %s is %d (%v), want %d", text, got, ok, want)
		}
	}
	if _, ok := nearest([]int{0}, "high"); ok {
		t.Error("a word has a nearest stop")
	}
}
