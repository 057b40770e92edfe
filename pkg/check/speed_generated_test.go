//go:build speed && unix

package check_test

import (
	"fmt"
	"runtime"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/testkit/bench"
	"github.com/faultline-go/faultline/pkg/sim"
)

// object is a model with a source of random commands for it.
type object struct {
	name  string
	model check.Model
	draw  func(r *sim.Rand) any
}

func generatedObjects() []object {
	letter := func(r *sim.Rand, n int) string { return string(rune('a' + r.IntN(n))) }
	counter := check.Model{Initial: 0, Apply: func(state, input any) (any, any) {
		if n := input.(int); n > 0 {
			return state.(int) + n, nil
		}
		return state, state
	}}
	queue := check.Model{Initial: "", Apply: func(state, input any) (any, any) {
		items := state.(string)
		if input != "" {
			return items + input.(string), nil
		}
		return items[min(1, len(items)):], items[:min(1, len(items))]
	}}
	return []object{
		{"register", etcdRegister(), func(r *sim.Rand) any { return etcdInput{"rwc"[r.IntN(3)], r.IntN(5), r.IntN(5)} }},
		{"counter", counter, func(r *sim.Rand) any { return r.IntN(3) }},
		{"queue", queue, func(r *sim.Rand) any { return []string{"", "", "", letter(r, 4), letter(r, 4)}[r.IntN(5)] }},
		{"store", stringStore(), func(r *sim.Rand) any {
			return command{[]string{"get", "get", "put", "append"}[r.IntN(4)], letter(r, 3), letter(r, 26)}
		}},
	}
}

// history returns 200 operations, of which about so many overlap, and a share never returns.
// If it is to be wrong, one late answer is replaced with one that the model never gives.
func (o object) history(r *sim.Rand, overlap int, pending float64, wrong bool) (history []sim.Operation) {
	states := map[string]any{}
	for i := range 200 {
		input, key := o.draw(r), ""
		if o.model.Key != nil {
			key = o.model.Key(input)
		}
		if states[key] == nil {
			states[key] = o.model.Initial
		}
		at := time.Duration(10 * (overlap + i))
		operation := sim.Operation{Client: sim.ID(i), Input: input, Invoked: at - time.Duration(r.IntN(10*overlap))}
		states[key], operation.Output = o.model.Apply(states[key], input)
		operation.Returned = at + time.Duration(r.IntN(10*overlap))
		if r.Bool(pending) {
			operation.Pending, operation.Returned, operation.Output = true, 0, nil
		} else if wrong && i >= 150 && operation.Output != nil {
			operation.Output, wrong = "?", false
		}
		history = append(history, operation)
	}
	return history
}

// TestPorcupineSpeedOnGeneratedHistories requires a lead on each of twelve sets, in which every
// second history has a violation. Our time includes naming the operation that completes it.
func TestPorcupineSpeedOnGeneratedHistories(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	for _, o := range generatedObjects() {
		for _, set := range []struct {
			overlap int
			pending float64
		}{{2, 0}, {5, 0}, {3, 0.02}} {
			r := sim.NewRand(1)
			histories := make([][]sim.Operation, 20)
			for i := range histories {
				histories[i] = o.history(r, set.overlap, set.pending, i%2 == 1)
			}
			name := fmt.Sprintf("%s, %d overlap, %.0f%% pending", o.name, set.overlap, 100*set.pending)
			measure := func() float64 {
				ours, peer := compareWithPorcupine(t, name, o.model, histories)
				return peer.Seconds() / ours.Seconds()
			}
			bench.Lead(t, name+": the lead over porcupine", measure(), measure)
		}
	}
}
