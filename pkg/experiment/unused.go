package experiment

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
)

// usage records, for each parameter, whether any run of a job has read it. A parameter that
// no run reads cannot have had an effect. Experiments should therefore read a parameter
// only where they use it.
type usage []atomic.Bool

func (u usage) mark(param int) {
	if u != nil && !u[param].Load() { // loading first spares the cores from contending for a write
		u[param].Store(true)
	}
}

// warnOfUnused warns of each parameter that the job sets or sweeps, and that no run has read.
// The values are those of any one point.
func (j Job) warnOfUnused(values []Value) {
	e, warn := j.Experiment, j.Warn
	if warn == nil {
		warn = warnOnce
	}
	swept := func(p Param) bool {
		return slices.ContainsFunc(j.Axes, func(a Axis) bool { return a.Param == p.Name })
	}
	given := func(p Param) bool {
		_, set := j.Set[p.Name]
		return set || swept(p)
	}
	for i, p := range slices.Backward(e.Params) {
		if source, err := e.param(p.Same); err == nil && j.used[i].Load() && !given(p) {
			j.used.mark(source) // it has supplied the default
		}
	}
	var choices []string
	for i, p := range e.Params {
		if p.Kind == Choice && j.used[i].Load() && !swept(p) {
			choices = append(choices, p.Name+"="+values[i].Text)
		}
	}
	setting := "these parameters"
	if choices != nil {
		setting = strings.Join(choices, ", ")
	}
	for i, p := range e.Params {
		if !given(p) || j.used[i].Load() {
			continue
		}
		text := fmt.Sprintf("warning: %s has no effect in %s with %s", p.Name, e.Name, setting)
		if p.About != "" {
			text += fmt.Sprintf("\n  %s: %s", p.Name, p.About)
		}
		warn(text)
	}
}

var warned sync.Map

// warnOnce writes a text to standard error, unless it has done so before. Cells often run
// an experiment in a loop.
func warnOnce(text string) {
	if _, before := warned.LoadOrStore(text, true); !before {
		fmt.Fprintln(os.Stderr, text)
	}
}
