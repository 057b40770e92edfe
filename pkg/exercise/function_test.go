package exercise

import (
	"math"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	card "github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

// halve expects a function to halve a number.
var halve = &Exercise{
	Name: "00y-halve", Functions: []Function{Declare[float64, float64]("Halve")},
	Checks: []Check{{Name: "half", Points: 3, Expect: "Half of the number comes back.", Runs: 2, Run: func(s Submission, seed uint64, _ bool) Outcome {
		if got := Call[float64](s, "Halve", float64(seed)); got != float64(seed)/2 {
			return Outcome{Message: "it did not.", Symptom: "wrong"}
		}
		return Outcome{Passed: true}
	}}},
}

func TestNativeFunctions(t *testing.T) {
	if s := halve.Functions[0].Signature; s != "func(float64) float64" {
		t.Error(s)
	}
	for name, c := range map[string]struct {
		code Code
		want string
	}{
		"right":   {CodeOf("Halve", func(x float64) float64 { return x / 2 }), "It held in 2 runs."},
		"wrong":   {CodeOf("Halve", func(x float64) float64 { return x }), "It did not. Expected: "},
		"stub":    {CodeOf("Halve", func(float64) float64 { panic(NotImplemented) }), "Halve is not implemented yet."},
		"panic":   {CodeOf("Halve", func(float64) float64 { panic("oops") }), "Halve panicked in Halve: oops."},
		"NaN":     {CodeOf("Halve", func(float64) float64 { return math.NaN() }), "cannot be written as JSON"},
		"nil":     {CodeOf[float64, float64]("Halve", nil), "The function Halve is nil."},
		"none":    {nil, "There is no function Halve."},
		"another": {CodeOf("Halve", func(float64) string { return "x" }), "which is not a value of type float64"},
	} {
		report := halve.try(Submission{Codes: Codes{"Halve": c.code}}, Options{}, time.Minute)
		if r := report.Results[0]; !strings.Contains(r.Message, c.want) || r.Passed != (name == "right") {
			t.Errorf("%s: %q", name, r.Message)
		}
	}
}

func TestFunctionThatNeverReturns(t *testing.T) {
	stop := make(chan struct{})
	defer close(stop)
	code := CodeOf("Halve", func(x float64) float64 { <-stop; return x })
	report := halve.try(Submission{Codes: Codes{"Halve": code}}, Options{}, 300*time.Millisecond)
	if m := report.Results[0].Happened; m != "Halve did not return within 300ms." {
		t.Error(m)
	}
}

func TestExplain(t *testing.T) {
	e := &Exercise{Mistakes: []Mistake{
		{Name: "a", Hint: "first", Shows: map[string]string{"x": "late"}},
		{Name: "b", Hint: "second", Shows: map[string]string{"x": "late", "y": "lost"}, Specific: map[string]string{"x": "Ann is late."}},
		{Name: "c", Hint: "third", Shows: map[string]string{"y": "twice"}, Specific: map[string]string{"y": "Ben pays twice."}},
	}}
	pass := func(name string) check.Result { return check.Result{Name: name, Passed: true} }
	ann := check.Result{Name: "x", Symptom: "late", Happened: "Ann is late."}
	cleo := check.Result{Name: "x", Symptom: "late", Happened: "Cleo is late."}
	ben := check.Result{Name: "y", Symptom: "twice", Happened: "Ben pays twice."}
	for name, c := range map[string]struct {
		results []check.Result
		want    string
	}{
		"one check alone":              {[]check.Result{ann}, "?second|"},
		"only the symptom is the same": {[]check.Result{cleo}, "|"},
		"after a passed check":         {[]check.Result{pass("x"), ben}, "|?third|"},
		"a later failure":              {[]check.Result{ann, ben}, "?second||"},
	} {
		e.Explain(c.results)
		got := ""
		for _, r := range c.results {
			got += strings.Replace(r.Hint, card.Guess, "?", 1) + "|"
		}
		if got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
	for message, want := range map[string]string{
		"Client panicked in Receive, in settle: runtime error: index out of range [0] with length 0.": "too high by one",
		"Server panicked in Timer: runtime error: index out of range [-1].":                           "while the list is empty",
		"Node 1 (Client) panicked: assignment to entry in nil map.":                                   "Create it in Start",
		"Client panicked in Start: not implemented.":                                                  "",
		"The index out of range was chosen.":                                                          "",
	} {
		broken := []check.Result{{Name: "x", Symptom: "broken", Message: message}}
		if e.Explain(broken); !strings.Contains(broken[0].Hint, want) || (want == "") != (broken[0].Hint == "") {
			t.Errorf("%s: %q", message, broken[0].Hint)
		}
	}
	own := []check.Result{{Name: "x", Symptom: "late", Hint: "its own"}}
	if e.Explain(own); own[0].Hint != "its own" {
		t.Error("a run's own hint was replaced")
	}
}
