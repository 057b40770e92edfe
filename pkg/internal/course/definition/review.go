package definition

import (
	"fmt"
	"go/ast"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// Disclosures returns a sentence about each piece of code that students get, and that may give the solution away.
func (d *Definition) Disclosures() (notes []string) {
	for _, u := range d.solutionHelpers() {
		notes = append(notes, d.noteAt(u, "students get %s, although only the solution uses it: put it between the markers, or mention it in the text if it is meant for them"))
	}
	for _, c := range d.cells {
		if line, original := d.copyIn(c.outside); original != nil && !c.isForChecks {
			const format = "students get this, and it repeats most of the solution in cell %d: remove it or put it between the markers, unless it is meant for them"
			notes = append(notes, d.errorAt(c.number, line, format, original.number).Error())
		}
	}
	notes = append(notes, d.unusedVariables()...)
	const readable = "students can read the checks in their sources, and "
	references := slices.DeleteFunc(slices.Clone(d.checkUnits), func(u *program.Unit) bool { return !d.isReference(u) })
	for _, u := range references {
		notes = append(notes, d.noteAt(u, readable+"%s looks like a solution: test properties of the result, or use inputs whose answers you know"))
	}
	if _, original := d.copyIn(string(d.Files[added.ChecksFile])); original != nil && len(references) == 0 {
		notes = append(notes, fmt.Sprintf("%s: "+readable+"their code has most of the solution in cell %d: remove that copy", d.path, original.number))
	}
	return notes
}

// copyIn returns the first cell with a solution that a text repeats, or nil, and the line on which the copy begins.
func (d *Definition) copyIn(text string) (line int, original *cell) {
	for _, c := range d.cells {
		for _, solution := range c.solutions {
			if line := handout.NearCopy(text, solution); line > 0 {
				return line, c
			}
		}
	}
	return 0, nil
}

// Secret returns the solution of each answer cell, and the text that students get anyway. That text
// leaves out the copies of a solution, or one forgotten copy would excuse all others.
func (d *Definition) Secret() (solutions, public *notebook.Notebook) {
	solutions, public = &notebook.Notebook{}, &notebook.Notebook{}
	for _, c := range d.cells {
		if c.isAnswer {
			solutions.Cells = append(solutions.Cells, &notebook.Cell{Type: c.Type, Source: strings.Join(c.solutions, "\n")})
		}
		if _, original := d.copyIn(c.outside); original == nil && !c.isForChecks {
			public.Cells = append(public.Cells, &notebook.Cell{Type: c.Type, Source: c.outside})
		}
	}
	return solutions, public
}

// IsPartlyIn reports whether a notebook has the solution of one of the answer cells, or a model answer.
func (d *Definition) IsPartlyIn(n *notebook.Notebook) bool {
	solutions, public := d.Secret()
	return handout.HasPart(n, solutions.Cells, public)
}

// noteAt returns a sentence about a function, whose name goes into the format.
func (d *Definition) noteAt(u *program.Unit, format string) string {
	s := parse(u)
	return d.errorAt(u.Cell.Number, s.line(s.function().Pos()), format, s.function().Name.Name).Error()
}

// solutionHelpers returns the given functions that the solution uses, and that students' notebooks
// do not mention anywhere else.
func (d *Definition) solutionHelpers() (helpers []*program.Unit) {
	var solution, public strings.Builder
	for _, c := range d.cells {
		for i, line := range c.solved {
			if line != c.blank[i] {
				solution.WriteString(line + "\n")
			} else if c.code == nil || !strings.HasPrefix(strings.TrimSpace(line), "//") {
				public.WriteString(line + "\n")
			}
		}
	}
	for _, c := range d.cells {
		if c.code == nil || c.isForChecks {
			continue
		}
		for _, u := range program.Read(c.number, strings.ReplaceAll(strings.Join(c.blank, "\n"), removed, "")).Units {
			s := parse(u)
			f := s.function()
			if f == nil || d.solutionLine(u) > 0 || u.Receiver != "" && isHandler(u) {
				continue
			}
			name := regexp.MustCompile(`\b` + f.Name.Name + `\b`)
			isMentioned := len(name.FindAllString(public.String(), -1)) > len(name.FindAllString(s.declaration(), -1))
			if !isMentioned && name.MatchString(solution.String()) {
				helpers = append(helpers, u)
			}
		}
	}
	return helpers
}

// isReference reports whether a function of the checks has the signature of one that students
// write, apart from a first parameter of type *task.T.
func (d *Definition) isReference(u *program.Unit) bool {
	f := parse(u).function()
	if f == nil || u.Cell.Number == 0 {
		return false
	}
	shape := strings.Replace(shapeOf(f.Type), "(*task.T;", "(", 1)
	return d.isHidden(u) && slices.ContainsFunc(d.asked, func(a answer) bool { return a.shape == shape })
}

// LostField returns an error if a function's argument or result has a field that does not
// travel between the checks and the student's code.
func (d *Definition) LostField() error {
	var names []string
	for _, a := range d.asked {
		if !a.isNode {
			names = append(names, a.name)
		}
	}
	for _, u := range program.Needed(d.checkUnits, names...) {
		s := parse(u)
		var field *ast.Ident
		if spec := s.typeSpec(); spec != nil {
			field = privateField(spec)
		}
		if field != nil {
			return d.errorAt(u.Cell.Number, s.line(field.Pos()), "the field %s is lost on its way between a check and the student's function: begin it with a capital letter", field.Name)
		}
	}
	return nil
}
