package sandbox

import (
	"fmt"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// double is a small Function exercise.
var double = &exercise.Exercise{
	Name: "98-double", Title: "Double", Functions: []exercise.Function{exercise.Declare[[]int, []int]("Double")},
	Checks: []exercise.Check{{Name: "twice", Points: 5, Expect: "Every number comes back doubled.", Runs: 3, Run: runDouble}},
	Mistakes: []exercise.Mistake{
		{Name: "square", Hint: "A square is no double.", Shows: map[string]string{"twice": "wrong"},
			Specific: map[string]string{"twice": "A number was not doubled."}},
	},
}

// runDouble wants the first number doubled. The second one chooses a case of TestFunctions.
func runDouble(s exercise.Submission, seed uint64, _ bool) exercise.Outcome {
	n := 3 + sim.NewRand(seed).IntN(10)
	got := exercise.Call[[]int](s, "Double", []int{n, int(seed / 100)})
	if len(got) != 1 || got[0] != 2*n {
		return exercise.Outcome{Message: "a number was not doubled.", Symptom: "wrong"}
	}
	return exercise.Outcome{Passed: true}
}

// TestFunctions judges functions that are right, wrong, or gone: each failure
// is a sentence that names the function. All are cases of one program, compiled once.
func TestFunctions(t *testing.T) {
	sample.Slow(t)
	cases := []struct{ name, body, want, hint string }{
		{"right", "return []int{2*in[0]}", "It held in 3 runs.", ""},
		{"square", "return []int{in[0]*in[0]}", "A number was not doubled. Expected: ", "A square is no double."},
		{"stub", `panic("not implemented")`, "Double is not implemented yet.", ""},
		{"index", "return in[7:]", "Double panicked: runtime error: slice bounds out of range [7:2] (cell [1], line 4).", ""},
		{"exit", "os.Exit(0); return in", "Double called os.Exit(0).", exitHint},
		{"nil", "return nil", "A number was not doubled.", "A square"},
		{"for ever", "for {}; return in", "Double did not return within", ""},
		{"remembers", "calls++; if calls > 1 { return nil }; return []int{2*in[0]}", "It held in 3 runs.", ""},
	}
	code := "package main\nimport \"os\"\nvar calls int\nfunc Double(in []int) []int {\n"
	for i, c := range cases {
		code += fmt.Sprintf("//line cell-1:4\nif in[1] == %d { %s }\n", i, c.body)
	}
	w := workshop(t)
	wasm, err := w.Build(t.Context(), Source{Code: []byte(code + "panic(in)\n}\n"), Functions: double.Functions})
	if err != nil {
		t.Fatal(err)
	}
	for i, c := range cases {
		verdicts, err := Judge(t.Context(), Job{Exercise: double, WASM: wasm, Compiled: w.Compiled(), First: uint64(100*i + 1), EventTime: eventTime / 4})
		if err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
		v := verdicts[0]
		if !strings.Contains(v.Message, c.want) || !strings.Contains(v.Hint, c.hint) || v.Passed != strings.Contains(c.want, "held") {
			t.Errorf("%s: %v %q, hint %q", c.name, v.Passed, v.Message, v.Hint)
		}
	}
}

func TestFunctionOfAnotherType(t *testing.T) {
	code := "package main\n\n//line cell-1:1\nfunc Double(in int) []int { return nil }\n"
	_, err := workshop(t).Build(t.Context(), Source{Code: []byte(code), Functions: double.Functions})
	if err == nil || !strings.Contains(err.Error(), "Double has the type func(in int) []int; this exercise needs a func([]int) []int") {
		t.Error(err)
	}
}
