package exercise

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"sync"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Question is what a check asks of a function that has one right answer to each
// input. Nothing here can work the answers out: an exercise's answers.json has
// the right ones, and those of known mistakes, and validate writes it from the
// solution and its wrong versions, which students do not get. Where the solution
// is at hand (Submission.Solution), it answers inputs that are drawn from the seed.
type Question[In, Out any] struct {
	Function string
	// Input makes an input. A String method on its type makes messages readable.
	Input func(*sim.Rand) In
	// Inputs is how many of them the function is asked about. Zero: 200.
	Inputs int
	// Same says whether two answers are equally good. Nil: if they are equal.
	Same func(a, b Out) bool
}

// Recorded are the answers to the inputs of one check, by the inputs' numbers.
type Recorded struct {
	Right []json.RawMessage `json:"right"`
	// Wrong are the answers of each wrong version where they are others.
	Wrong map[string]map[int]json.RawMessage `json:"wrong"`
}

// Check makes the check; answers is the content of answers.json. Its runs share
// the inputs between them.
func (q Question[In, Out]) Check(answers []byte, name string, points int, expect string) Check {
	if q.Inputs == 0 {
		q.Inputs = 200
	}
	if q.Same == nil {
		q.Same = func(a, b Out) bool { return reflect.DeepEqual(a, b) }
	}
	recorded := sync.OnceValue(func() Recorded {
		all := map[string]Recorded{}
		if err := json.Unmarshal(answers, &all); err != nil {
			panic(fmt.Sprintf("answers.json is damaged (%v): write {} into it, and run validate", err))
		}
		return all[name]
	})
	runs := min(q.Inputs, 20)
	return Check{
		Name: name, Points: points, Expect: expect, Runs: runs,
		Run: func(s Submission, seed uint64, record bool) Outcome {
			return q.judge(recorded(), s, seed, uint64(runs), record)
		},
		Record: q.record,
	}
}

func (q Question[In, Out]) input(number int) In { return q.Input(sim.NewRand(uint64(number))) }

// judge asks about every input whose number leaves the same rest as the seed, or
// about as many new ones. A recorded failure also asks about all recorded inputs,
// to find its symptom and the smallest input that shows it.
func (q Question[In, Out]) judge(known Recorded, s Submission, seed, runs uint64, record bool) Outcome {
	if len(known.Right) != q.Inputs {
		return Outcome{Message: "The right answers are not recorded yet: run validate."}
	}
	r := sim.NewRand(seed)
	for i := int(seed % runs); i < q.Inputs; i += int(runs) {
		in, right := q.input(i), decode[Out](known.Right[i])
		if s.Solution != nil {
			in = q.Input(r)
			right = Call[Out](Submission{Codes: s.Solution}, q.Function, in)
		}
		if got := Call[Out](s, q.Function, in); !q.Same(got, right) {
			if !record {
				return Outcome{Message: q.describe(in, got, right)}
			}
			wrong := q.wrong(known.Right, s)
			if len(wrong) > 0 {
				n := q.smallest(wrong)
				in, got, right = q.input(n), decode[Out](wrong[n]), decode[Out](known.Right[n])
			}
			return Outcome{Message: q.describe(in, got, right), Symptom: q.symptom(known, wrong)}
		}
	}
	return Outcome{Passed: true}
}

// smallest returns the number of the shortest input that has one of these answers.
func (q Question[In, Out]) smallest(answers map[int]json.RawMessage) int {
	return slices.MinFunc(slices.Sorted(maps.Keys(answers)), func(a, b int) int {
		return len(encode(q.input(a))) - len(encode(q.input(b)))
	})
}

// describe states a wrong answer. It rounds numbers, unless that would hide their difference.
func (q Question[In, Out]) describe(in In, got, right Out) string {
	part, yours, expected := q.difference(got, right)
	if _, isFloat := yours.(float64); isFloat {
		if y, e := fmt.Sprintf("%.6g", yours), fmt.Sprintf("%.6g", expected); y != e {
			yours, expected = y, e
		}
	} else if _, isString := yours.(string); isString {
		yours, expected = fmt.Sprintf("%q", yours), fmt.Sprintf("%q", expected)
	}
	return fmt.Sprintf("%s gives the wrong answer for %+v. Expected %s: %+v. Yours: %+v.", q.Function, in, part, expected, yours)
}

// difference returns the first field that alone makes an answer wrong, or else the whole result.
func (q Question[In, Out]) difference(got, right Out) (part string, yours, expected any) {
	g, r := reflect.ValueOf(&got).Elem(), reflect.ValueOf(&right).Elem()
	for i := 0; g.Kind() == reflect.Struct && i < g.NumField(); i++ {
		mixed, field := right, g.Type().Field(i)
		if !field.IsExported() {
			continue
		}
		reflect.ValueOf(&mixed).Elem().Field(i).Set(g.Field(i))
		if !q.Same(mixed, right) {
			return field.Name, g.Field(i).Interface(), r.Field(i).Interface()
		}
	}
	return "result", got, right
}

// symptom is the wrong version that gives the same wrong answers. Empty: none
// does, so that no known mistake explains them.
func (q Question[In, Out]) symptom(known Recorded, wrong map[int]json.RawMessage) string {
	for _, version := range slices.Sorted(maps.Keys(known.Wrong)) {
		if maps.EqualFunc(wrong, known.Wrong[version], func(a, b json.RawMessage) bool {
			return q.Same(decode[Out](a), decode[Out](b))
		}) {
			return version
		}
	}
	return ""
}

// wrong are the submission's wrong answers. One that does not come, because the
// function panics, is left out.
func (q Question[In, Out]) wrong(right []json.RawMessage, s Submission) map[int]json.RawMessage {
	answers := map[int]json.RawMessage{}
	for i, right := range right {
		if got, ok := q.answer(s, i); ok && !q.Same(got, decode[Out](right)) {
			answers[i] = encode(got)
		}
	}
	return answers
}

func (q Question[In, Out]) answer(s Submission, number int) (out Out, ok bool) {
	defer func() { _ = recover() }() // ok stays false
	return Call[Out](s, q.Function, q.input(number)), true
}

// record gives the answers to all inputs: the submission named "" is right.
func (q Question[In, Out]) record(all map[string]Submission) Recorded {
	known := Recorded{Wrong: map[string]map[int]json.RawMessage{}}
	for i := range q.Inputs {
		known.Right = append(known.Right, encode(Call[Out](all[""], q.Function, q.input(i))))
	}
	for name, s := range all {
		if wrong := q.wrong(known.Right, s); len(wrong) > 0 {
			known.Wrong[name] = wrong
		}
	}
	return known
}

func encode(v any) json.RawMessage {
	data, err := json.Marshal(v)
	if err != nil {
		panic(fmt.Sprintf("exercise: an answer of its own: %v", err))
	}
	return data
}

func decode[Out any](data json.RawMessage) (out Out) {
	if err := json.Unmarshal(data, &out); err != nil {
		panic(fmt.Sprintf("answers.json is damaged (%v): write {} into it, and run validate", err))
	}
	return out
}
