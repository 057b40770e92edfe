package definition

import (
	"go/ast"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// These take the place of a solution.
const (
	statementStub   = `panic("` + exercise.NotImplemented + `")`
	declarationStub = "// Add what you need here."
	textStub        = "*Write your answer here.*"
	// removed stands for a line that students do not get, so that the others keep their numbers.
	removed = "\x00"
)

var (
	// nearMarker matches what may be meant to hide something, such as Otter's "// SOLUTION".
	nearMarker = regexp.MustCompile(`\bSOLUTION\b|HIDDEN TESTS|^\W*(BEGIN|END) SOL|(?i://\W*(begin|end) solution)`)
	// misnamedMarker matches a marker with another word, or with its words in another order.
	misnamedMarker = regexp.MustCompile(strings.NewReplacer(
		"<edge>", `(?:BEGINS?|STARTS?|ENDS?|STOP)`,
		"<subject>", `(?:(?:OF|THE|MODEL|SAMPLE) )*(?:ANSWERS?|SOLN?|SOLU\w*|HIDDEN(?: TESTS?)?|HIDE|SECRET|RUBRIC)`,
	).Replace(`\b<edge>[ _-]*<subject>\b|//\s*<subject>\W*$|(?i)</<subject>>|` +
		`^[\W_]*(?:<edge>[ _-]+<subject>|<subject>[ _-]+<edge>)(?: HERE)?[\W_]*$`))
	// opening matches a line in capitals that begins any region.
	opening = regexp.MustCompile(`^[\W_]*BEGIN[ _-]+(\p{Lu}+)[\P{L}\p{Lu}]*$`)
)

// resemblesMarker reports whether a line may be meant to hide something. SQL's BEGIN TRANSACTION is not.
func resemblesMarker(line string) bool {
	m := opening.FindStringSubmatch(line)
	return m != nil && m[1] != "TRANSACTION" || nearMarker.MatchString(line) || misnamedMarker.MatchString(line)
}

// removeSolution sets the cell's blank lines, and separates its solutions from the rest. Stub returns the replacement for a solution that begins on a line.
func (d *Definition) removeSolution(c *cell, stub func(line int) string) error {
	c.blank = slices.Clone(c.solved)
	begin := 0 // the line of the open marker
	for i, line := range c.solved {
		m := handout.SolutionMarker.FindStringSubmatch(line)
		isEnd := m != nil && strings.EqualFold(m[1], "end")
		switch {
		case m == nil && resemblesMarker(line):
			return d.errorAt(c.number, i+1, "this hides nothing from students: the only markers are BEGIN SOLUTION and END SOLUTION, each on a line of its own")
		case isEnd && begin == 0:
			return d.errorAt(c.number, i+1, "there is no BEGIN SOLUTION before this line")
		case isEnd:
			c.solutions = append(c.solutions, strings.Join(c.solved[begin:i], "\n"))
			c.blank[i], begin = removed, 0
		case m != nil && begin > 0:
			return d.errorAt(c.number, i+1, "the solution that begins on line %d needs its END SOLUTION first", begin)
		case m != nil:
			begin, c.isAnswer = i+1, true
			c.blank[i] = strings.TrimSuffix(line, strings.TrimLeft(line, " \t")) + stub(begin)
		case begin > 0:
			c.blank[i] = removed
		}
	}
	if begin > 0 {
		return d.errorAt(c.number, begin, "there is no END SOLUTION after this line")
	}
	if g, _ := c.Grading(); g != nil && g.Solution && !c.isAnswer {
		return d.errorAt(c.number, 1, "this cell's metadata marks it as a solution for nbgrader, but students would get all of it: put the solution between BEGIN SOLUTION and END SOLUTION, or remove that metadata")
	}
	c.outside = strings.ReplaceAll(strings.Join(c.blank, "\n"), removed, "")
	return nil
}

// stubAt returns the stub that Go allows on a line of a cell.
func stubAt(c *program.Cell, line int) string {
	for _, u := range unitsWithMain(c) {
		s := parse(u)
		for n := range ast.Preorder(s.file) {
			if _, isBlock := n.(*ast.BlockStmt); isBlock && s.line(n.Pos()) < line && line < s.line(n.End()) {
				return statementStub
			}
		}
	}
	return declarationStub
}
