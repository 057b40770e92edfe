package task

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/sim"
)

// maxEvents ends a run whose nodes never come to rest, unless its Config has a budget.
const maxEvents = 20_000

// T is one run of a check.
type T struct {
	// Rand varies the inputs and the faults from run to run.
	Rand *sim.Rand

	submission exercise.Submission
	trial      *exercise.Trial // the latest
}

// brokenRun is the panic with which [T.Run] ends a check, after a node has broken down.
type brokenRun struct{}

// Run simulates the nodes for the duration d, and returns the world. There is one node for each
// process, and the last one also stands for all further processes. Run chooses the seed.
//
// The student's node takes the place of each type that was given to [Check.Try]. Any other node
// starts as a shallow copy at each boot. If a node panics, the check fails and Run does not return.
func (t *T) Run(c sim.Config, d time.Duration, nodes ...sim.Node) *sim.World {
	if len(nodes) == 0 {
		panic("t.Run needs at least one node, such as new(Server)")
	}
	c.Seed, c.Record = t.Rand.Uint64(), sim.Everything
	c.Budget.Events = cmp.Or(c.Budget.Events, maxEvents)
	all := exercise.Nodes{}
	maps.Copy(all, t.submission.Nodes)
	roles := make([]string, len(nodes))
	for i, node := range nodes {
		roles[i] = typeName(node)
		if t.submission.Nodes[roles[i]] == nil {
			roles[i] = fmt.Sprintf("%s (the check's node %d)", roles[i], i)
			all[roles[i]] = func() sim.Node { return copyOf(node) }
		} else if !reflect.Indirect(reflect.ValueOf(node)).IsZero() {
			panic(fmt.Sprintf("a student's node starts with empty fields: write new(%s), and send it its inputs in the Config's Requests", roles[i]))
		}
	}
	t.trial = exercise.NewTrial(c, all, func(id sim.ID) string { return roles[min(int(id), len(roles)-1)] })
	if !t.trial.Run(d) {
		panic(brokenRun{})
	}
	return t.trial.World
}

func copyOf(node sim.Node) sim.Node {
	original := reflect.ValueOf(node)
	if original.Kind() != reflect.Pointer {
		return node
	}
	copied := reflect.New(original.Type().Elem())
	copied.Elem().Set(original.Elem())
	return copied.Interface().(sim.Node)
}

// Call calls the student's version of a function that was given to [Check.Try]. The argument and
// the result travel as JSON. If the function panics, the check fails and Call does not return.
func Call[In, Out any](t *T, f func(In) Out, argument In) Out {
	return exercise.Call[Out](t.submission, functionName(f), argument)
}

// Wrong returns an error about an output of the latest run. The debugger opens on that output,
// whereas for any other error it opens at the end of the run.
func Wrong(out sim.Out, format string, args ...any) error {
	return wrongOutput{fmt.Errorf(format, args...), out}
}

type wrongOutput struct {
	error
	out sim.Out
}

func (c Check) perform(s exercise.Submission, seed uint64, _ bool) (outcome exercise.Outcome) {
	t := &T{Rand: sim.NewRand(seed), submission: s}
	defer func() {
		if t.trial != nil && t.trial.Broken() != nil {
			_ = recover() // it is a brokenRun
			outcome = *t.trial.Broken()
		}
	}()
	err := c.Run(t)
	if err == nil {
		return exercise.Outcome{Passed: true}
	}
	sentence := []rune(strings.TrimSuffix(err.Error(), ".") + ".")
	outcome.Message = strings.ToUpper(string(sentence[0])) + string(sentence[1:])
	if t.trial == nil {
		return outcome
	}
	outcome.At = t.trial.World.Now()
	if wrong, ok := errors.AsType[wrongOutput](err); ok {
		outcome.At = wrong.out.At
		outcome.Cause = &exercise.Cause{Process: wrong.out.Node, Step: wrong.out.Step}
	}
	outcome.Trace = exercise.Before(t.trial.World.Trace(), outcome.At)
	return outcome
}
