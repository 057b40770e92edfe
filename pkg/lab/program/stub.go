package program

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
)

// maxStubs bounds how often one submission is compiled again.
const maxStubs = 20

const stubbed = "replaced by its stub"

const stubBody = ` panic("not implemented") }`

// Stubs replaces what does not compile in a submission's answer cells, so that the
// rest can still be judged. A function gets the body of an unsolved exercise, and any
// other declaration is left out. So is what does not compile in a cell that the answers do
// not use. Lines keep their numbers. The grader and both kernels use it.
type Stubs struct {
	Cells []GradedCell
	// Notes tell the student what was replaced, and why.
	Notes []string
	// InAnswer is set if something in an answer cell was replaced.
	InAnswer bool
	// Lost is set if the code needs an earlier part of the project whose copy the notebook has lost.
	// It says so, and how to restore the copy. Such a submission cannot be judged.
	Lost string

	refusal string // why the grader would refuse the cells, after compile has failed
}

// NewStubs starts from the cells of a submission, and replaces what does not parse.
func NewStubs(cells []GradedCell) *Stubs {
	s := &Stubs{Cells: slices.Clone(cells)}
	for i, c := range s.Cells {
		if c.Solution && Read(c.Number, c.Source).Err != nil {
			s.parse(&s.Cells[i])
		}
	}
	return s
}

// startsPart leaves out var, which is common inside a function that is not indented.
var startsPart = regexp.MustCompile(`^(func|type|const) `)

// parse splits a cell at the lines that begin a declaration, and replaces each part that
// does not parse by itself.
func (s *Stubs) parse(c *GradedCell) {
	lines := linesOf(c.Source)
	end := declarationLines(lines)
	for from, to := 0, 1; from < end && len(s.Notes) < maxStubs; to++ {
		if to < end && !startsPart.MatchString(lines[to]) {
			continue
		}
		if part := Read(c.Number, strings.Repeat("\n", from)+strings.Join(lines[from:to], "\n")); part.Err != nil {
			subject := "A declaration"
			if declared := stubs(part); len(declared) > 0 {
				subject = "`" + declared[0].title() + "`"
			}
			s.replace(c, from, to, subject, part.Syntax()[0])
		}
		from = to
	}
}

// declarationLines returns how many of a cell's lines are above its line %%.
func declarationLines(lines []string) int {
	if main := Split(strings.Join(lines, "\n")).main; main >= 0 {
		return main
	}
	return len(lines)
}

// Replace replaces the declaration that the compiler complains about. It returns false if
// there is none in that line, if too many have been replaced, or if it sets Lost.
func (s *Stubs) Replace(cell, line int, complaint string) bool {
	i := s.index(cell)
	if cell == 0 || i < 0 || len(s.Notes) >= maxStubs {
		return false
	}
	if c := s.Cells[i]; c.from != nil {
		s.replacePart(c.from, Read(cell, c.Source).GradedProblem(line, complaint))
		return true
	}
	for _, c := range s.Cells {
		if lost := c.links[ledgerPart.index].lost; lost != "" && missesLedger.MatchString(complaint) {
			s.Lost = ledgerPart.neededButLost(lost)
			return false
		}
	}
	if u, name := hiding(s.Cells, i, line); u != nil {
		last, _ := u.at(u.text)
		s.Cells[s.index(u.Cell.Number)].write(u.Line-1, last, "")
		s.Notes = append(s.Notes, fmt.Sprintf("`%s`, from %s, hides the `%[1]s` that %[3]s needs, so it was left out for the checks. Give it another name.", name, lines.CellName(u.Cell.Number), Place(cell, line)))
		return true
	}
	c := Read(cell, s.Cells[i].Source)
	for _, u := range c.Units {
		last, _ := u.at(u.text)
		if line < u.Line || line > last {
			continue
		}
		if u.isSecondVersion() {
			s.dropSecondVersion(&s.Cells[i], u)
		} else {
			s.replace(&s.Cells[i], u.Line-1, last, "`"+u.title()+"`", c.GradedProblem(line, complaint))
		}
		return true
	}
	return false
}

// dropSecondVersion leaves out a function that its cell has already declared.
func (s *Stubs) dropSecondVersion(c *GradedCell, u *Unit) {
	const note = "`%s` is declared twice in %s. The checks use the first version, and ignore the one at line %d. Delete the one that you do not want."
	last, _ := u.at(u.text)
	c.write(u.Line-1, last, "")
	s.Notes = append(s.Notes, fmt.Sprintf(note, u.title(), lines.CellName(c.Number), u.Line))
}

// Screen leaves out what graded code may not contain, such as the use of a forbidden package,
// from the cells that the answer cells do not use. It reports whether it has found any.
func (s *Stubs) Screen(exercise string) (found bool) {
	units, imports := incidental(s.Cells, exercise)
	for _, u := range units {
		if refusal := Inspect(submission([]*Unit{u}, imports), exercise); refusal != "" && len(s.Notes) < maxStubs {
			last, _ := u.at(u.text)
			s.Cells[s.index(u.Cell.Number)].write(u.Line-1, last, "")
			s.Notes = append(s.Notes, fmt.Sprintf("`%s`, from %s, was left out for the checks. %s", u.title(), lines.CellName(u.Cell.Number), refusal))
			found = true
		}
	}
	return found
}

func (s *Stubs) index(cell int) int {
	return slices.IndexFunc(s.Cells, func(c GradedCell) bool { return c.Number == cell })
}

// replace stubs or empties a cell's lines from index from up to, but not including, to.
func (s *Stubs) replace(c *GradedCell, from, to int, subject string, why Problem) {
	s.InAnswer = s.InAnswer || c.Solution
	text := strings.Join(linesOf(c.Source)[from:to], "\n")
	stub, fate := stubOf(text), stubbed
	if stub == "" || !c.Solution || stub == strings.TrimRight(text, "\n") { // the mistake is not in the body of an answer
		stub, fate = "", "left out"
	}
	c.write(from, to, stub)
	start := fmt.Sprintf("%s, from %s, does not compile, so it was ", subject, lines.CellName(c.Number))
	s.Notes = slices.DeleteFunc(s.Notes, func(note string) bool { return subject[0] == '`' && strings.HasPrefix(note, start+stubbed) }) // its stub has failed too
	s.Notes = append(s.Notes, start+fate+" for the checks. "+why.Sentence())
}

// write puts text in place of some lines, and keeps the numbers of all others.
func (c *GradedCell) write(from, to int, text string) {
	lines := linesOf(c.Source)
	clear(lines[from:to])
	copy(lines[from:to], strings.Split(text, "\n"))
	c.Source = strings.Join(lines, "\n")
}

func linesOf(source string) []string {
	return strings.Split(strings.ReplaceAll(source, "\r\n", "\n"), "\n")
}

// stubOf returns the function that text begins with, with a stub as its body. It
// returns "" if text does not begin with a function's signature, and for an init
// function, whose stub would end the program.
func stubOf(text string) string {
	const braces = 20 // the comment and the signature may have some before the body's
	at := 0
	for range braces {
		next := strings.IndexByte(text[at:], '{')
		if next < 0 {
			break
		}
		at += next + 1
		if c := Read(0, text[:at]+stubBody); c.Err == nil && len(c.Units) == 1 && c.Units[0].kind == "func" && !c.Units[0].always {
			return text[:at] + stubBody
		}
	}
	return ""
}

// GradedProblem is [Cell.Problem] for graded code, which cannot use every package.
func (c *Cell) GradedProblem(line int, complaint string) Problem {
	p := c.Problem(line, complaint)
	if name, ok := strings.CutPrefix(complaint, "undefined: "); ok && p.Cure == "" && strings.Contains(p.Source, name+".") {
		p.Cure = "if `" + name + "` is a package, do without it: graded code may use only `sim`, the exercise's own package and the common standard packages"
	}
	return p
}

// compile replaces declarations until the type checker accepts the file that the grader
// would build for these names. It reports whether that has succeeded.
func (s *Stubs) compile(packages Packages, exercise string, names []string) bool {
	for {
		var cells []*Cell
		for _, c := range s.Cells {
			cells = append(cells, Read(c.Number, c.Source))
		}
		units, imports := Answer(cells, exercise, names...)
		code, err := Submission(units, imports, exercise)
		if s.refusal = Inspect(code, exercise); err != nil || s.refusal != "" {
			if s.Screen(exercise) {
				continue
			}
			return false
		}
		first, found := firstComplaint(packages, code)
		if !found {
			return true
		}
		if !s.Replace(first.Cell, first.Line, first.Message) {
			return false
		}
	}
}

// firstComplaint returns the type error that comes first in a submission's file.
func firstComplaint(packages Packages, code []byte) (first Problem, found bool) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "submission.go", code, parser.SkipObjectResolution)
	if err != nil {
		return first, true
	}
	var all []types.Error
	config := types.Config{Importer: packages, Error: func(err error) {
		if e := err.(types.Error); !strings.HasPrefix(e.Msg, "\t") { // a tab continues the previous error
			all = append(all, e)
		}
	}}
	if _, err := config.Check("main", files, []*ast.File{file}, nil); err == nil || len(all) == 0 {
		return first, false
	}
	e := slices.MinFunc(all, func(a, b types.Error) int { return cmp.Compare(a.Pos, b.Pos) })
	if i := slices.IndexFunc(all, func(e types.Error) bool { return strings.HasPrefix(e.Msg, "field and method with the same name") }); i >= 0 {
		e = all[i] // it causes an error wherever the field is used
	}
	at := files.Position(e.Pos)
	first.Line = at.Line
	first.Message, _, _ = strings.Cut(e.Msg, "\n")
	_, _ = fmt.Sscanf(at.Filename, CellPrefix+"%d", &first.Cell) // it stays 0 outside of cells
	return first, true
}
