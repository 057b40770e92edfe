package program

import (
	"fmt"
	"regexp"
	"strings"
)

// shown is about a value that a cell ends with, as in Python, to see it.
func (c *complaint) shown() string {
	m := submatch(`^(.+) \((?:variable|value|constant|untyped|map index).* is not used$`, c.message)
	if m == nil || !c.runs() {
		return ""
	}
	return "print it to see it: «fmt.Println(" + m[1] + ")»"
}

// returns is about results that do not fit the function's first line.
func (c *complaint) returns() string {
	m := submatch(`^(?:not enough|too many) return values; have \((.*)\); want \((.*)\)`, c.message)
	if m == nil {
		return ""
	}
	have, want, head := m[1], m[2], c.function()
	method := submatch(`^func \([^()]*\) (Start|Receive|Timer)\(`, head)
	switch {
	case want == "" && c.isInLiteral():
		return "name the result's type in the anonymous function's first line, as in `func(x int) int {`"
	case want == "" && method != nil:
		return fmt.Sprintf("`%s` returns nothing: pass the value to `env.Send` or `env.Output`, and write `return` alone", method[1])
	case want != "":
		return fmt.Sprintf("return what the function's first line declares: `(%s)`", want)
	case head == "":
		return "nothing can be returned below `%%`: print it with `fmt.Println`"
	case submatch(`\) \{`, head) == nil || submatch(`number|nil|unknown type|invalid type`, have) != nil:
		return "name the result's type in the function's first line, as in `func f(x int) int {`"
	case strings.Contains(have, ","):
		have = "(" + have + ")"
	}
	before, _, _ := strings.Cut(head, " {")
	return fmt.Sprintf("name the result's type in the function's first line: `%s %s {`", before, have)
}

// isInLiteral reports whether the indentation puts the line inside an anonymous function.
func (c *complaint) isInLiteral() bool {
	depth := indentation(c.line) + 1
	for i := min(c.at, len(c.lines)-1); i >= 0; i-- {
		if line := c.lines[i]; strings.TrimSpace(line) != "" && indentation(line) < depth {
			if submatch(`\Wfunc\(`+balanced+`\) \{`, line) != nil {
				return true
			}
			depth = indentation(line)
		}
	}
	return false
}

// hiddenReceiver is about a member that is missing from a variable with the receiver's name, but of another type.
func (c *complaint) hiddenReceiver() string {
	m := unknownMember.FindStringSubmatch(c.message)
	receiver := submatch(`^func \((\w+) \*?(\w+)`, c.function())
	if m == nil || receiver == nil || m[1] != receiver[1] || isWhole(receiver[2]+`(\[.*)?`, m[3]) {
		return ""
	}
	declaration := regexp.MustCompile(`\b` + m[1] + `(, *\w+)* *:=|(var |func\((.*, )?)` + m[1] + `\b`)
	for i := min(c.at, len(c.lines)-1); i >= 0; i-- {
		if declaration.MatchString(c.lines[i]) {
			return fmt.Sprintf("the variable `%s` of line %d hides the receiver `%[1]s`, which is the `%[3]s`: give that variable another name", m[1], i+1, receiver[2])
		}
		if strings.HasPrefix(c.lines[i], "func") {
			break
		}
	}
	return ""
}

// hiddenReceiver returns the cure for a problem of the cell if a variable hides the receiver there, and otherwise "".
func (c *Cell) hiddenReceiver(p Problem) string {
	return newComplaint(p.Message, strings.Join(c.lines, "\n"), p.Line, p.Column).hiddenReceiver()
}

// nodeMethods are what a process must have.
var nodeMethods = map[string]string{
	"Start": "(env sim.Env)", "Receive": "(env sim.Env, from sim.ID, message any)", "Timer": "(env sim.Env, name string)",
}

// lacking is about a value that lacks a method.
func lacking(x, name, of, why string) string {
	method := submatch(`method (\w+)`, why)
	switch {
	case method == nil:
		return ""
	case strings.Contains(why, "pointer receiver"):
		return "pass a pointer, so that its methods can change it: «&" + x + "»"
	case of == "sim.Node":
		head := fmt.Sprintf("func (%s *%s) %s%s", strings.ToLower(name[:1]), name, method[1], nodeMethods[method[1]])
		if strings.HasPrefix(why, "missing") && !strings.Contains(why, "have") {
			return fmt.Sprintf("write the method%s: `%s`", orRunItsCell, head)
		}
		return fmt.Sprintf("start the method with `%s`", head)
	case strings.Contains(why, "missing method") && !strings.Contains(why, "have"):
		return fmt.Sprintf("write the method `%s`%s", method[1], orRunItsCell)
	}
	return ""
}

// orRunItsCell is the part of a cure that is dropped if the whole notebook is known.
const orRunItsCell = ", or run the cell that has it"
