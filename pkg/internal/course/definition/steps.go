package definition

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

// withSteps returns a file that also adds the exercise to the table of package steps, so that a
// card blames no placeholder of a later step.
func (d *Definition) withSteps(file []byte) []byte {
	const clause = "package main"
	file = bytes.Replace(file, []byte(clause), fmt.Appendf(nil, "%s\n\nimport faultlineSteps %q", clause, packages+"internal/library/steps"), 1)
	return fmt.Appendf(file, "\nfunc init() { faultlineSteps.Add(%q) }\n", d.steps())
}

// steps returns a line for each check, with the functions that students complete between it and the check before.
func (d *Definition) steps() string {
	var table strings.Builder
	var functions []string
	for _, c := range d.cells {
		if c.check != nil {
			fmt.Fprintf(&table, "%s: %s: %s\n", d.Exercise.Name, c.check.Name, strings.Join(functions, " "))
			functions = nil
		}
		for _, u := range c.unfinished() {
			if slices.Contains(d.Exercise.Roles, u.Receiver) {
				functions = append(functions, namesOf(u)[0])
			} else {
				functions = append(functions, parse(u).function().Name.Name)
			}
		}
	}
	return table.String()
}

// unfinished returns the functions of a cell that students complete.
func (c *cell) unfinished() []*program.Unit {
	if c.code == nil {
		return nil
	}
	units := program.Read(c.number, c.outside).Units
	return slices.DeleteFunc(units, func(u *program.Unit) bool { return parse(u).function() == nil || !parse(u).isUnfinished() })
}
