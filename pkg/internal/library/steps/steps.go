// Package steps says in which order an exercise's notebook asks for its functions and runs its
// checks. A check cell and the sandbox have no blank notebook to read, so they use a generated table.
package steps

import (
	_ "embed"
	"slices"
	"strconv"
	"strings"
)

// table has a line for each check cell: its exercise, its checks, and the functions and number of its Step.
//
//go:embed steps.txt
var table string

// Step is one check cell, with the functions that the student writes between it and the one before.
type Step struct {
	Checks []string
	// Functions have the form "Server.vote" if they are methods of a role, and else "vote".
	Functions []string
	// Number is that of the heading "Step N" above the cell, or 0. Several cells may share it.
	Number int
}

// List holds the steps of an exercise, in order.
type List []Step

// Add extends the table by some lines. The package that is generated from an instructor's notebook
// calls it during its initialisation.
func Add(lines string) { table += lines }

// Of returns the steps of an exercise, or none if it is not in the table.
func Of(exercise string) (list List) {
	for line := range strings.Lines(table) {
		if rest, ok := strings.CutPrefix(line, exercise+":"); ok {
			checks, rest, _ := strings.Cut(rest, ":")
			functions, heading, _ := strings.Cut(rest, ":")
			number, _ := strconv.Atoi(strings.TrimSpace(heading)) // a line may have none
			list = append(list, Step{strings.Fields(checks), strings.Fields(functions), number})
		}
	}
	return list
}

// OfCheck returns the index of the step that runs a check, or -1.
func (l List) OfCheck(name string) int {
	return slices.IndexFunc(l, func(s Step) bool { return slices.Contains(s.Checks, name) })
}

// NumberOf returns the Number of the step that runs a check, or 0.
func (l List) NumberOf(check string) int {
	if i := l.OfCheck(check); i >= 0 {
		return l[i].Number
	}
	return 0
}

// OfFunction returns the index of the step that asks for a function which a role has called, or -1.
func (l List) OfFunction(role, name string) int {
	return slices.IndexFunc(l, func(s Step) bool {
		return slices.Contains(s.Functions, role+"."+name) || slices.Contains(s.Functions, name)
	})
}

// Sorted returns the checks in the order of the steps, which may differ from the grader's order.
func (l List) Sorted(checks []string) []string {
	return slices.SortedStableFunc(slices.Values(checks), func(a, b string) int { return l.OfCheck(a) - l.OfCheck(b) })
}
