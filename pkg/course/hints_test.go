package course

import (
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestEveryCheckHasAHint(t *testing.T) {
	for _, e := range Exercises {
		names := e.Names()
		for _, name := range slices.AppendSeq(slices.Collect(maps.Keys(e.CheckHints)), maps.Keys(e.LaterHints)) {
			if !slices.Contains(names, name) {
				t.Errorf("%s has a hint for %q, which is not one of its checks", e.Name, name)
			}
		}
		if e.Name == "00a-quiz" { // its questions are explained after they are answered
			continue
		}
		for _, name := range names {
			if strings.TrimSpace(e.CheckHints[name]) == "" {
				t.Errorf("%s has no entry in CheckHints for the check %q", e.Name, name)
			}
			if len(e.LaterHints[name]) < 2 {
				t.Errorf("%s needs the idea and the recipe in LaterHints for the check %q", e.Name, name)
			}
		}
	}
}

// Hint helps with the first check that has not passed, so the steps must begin in the order of the checks.
func TestHintsKeepToTheirStep(t *testing.T) {
	for _, e := range Exercises {
		if e.LaterHints == nil {
			continue
		}
		n, err := notebook.Read(filepath.Join(rootOf(t), "solutions", e.Name+".ipynb"))
		if err != nil {
			t.Fatal(err)
		}
		sections := sectionsOf(n)
		begun := []int{0}
		for _, check := range e.Names() {
			step := slices.IndexFunc(sections, func(s *section) bool { return strings.Contains(s.checks, strconv.Quote(check)) })
			if step < slices.Max(begun) && !slices.Contains(begun, step) {
				t.Errorf("%s: the check %s is not in the order of the steps", e.Name, check)
			}
			begun = append(begun, step)
			hints := e.CheckHints[check] + " " + strings.Join(e.LaterHints[check], " ")
			for _, later := range sections[step+1:] {
				for _, name := range later.stubs {
					isDue := slices.ContainsFunc(sections[:step+1], func(s *section) bool { return slices.Contains(s.stubs, name) })
					if !isDue && strings.Contains(hints, "In `"+name+"`") {
						t.Errorf("%s: a hint for %s has the recipe of %s, from %q", e.Name, check, name, later.heading)
					}
				}
			}
		}
	}
}
