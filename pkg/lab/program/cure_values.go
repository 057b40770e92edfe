package program

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// help is about Python's help and dir, and IPython's question mark.
func (c *complaint) help() string {
	m := submatch(`^\s*(help|dir)\(([\w.]+)\)$`, c.line)
	if m == nil {
		m = submatch(`^\s*()([\w.]+)\?\??$`, c.line)
	}
	switch {
	case m == nil || submatch(`^(expected declaration|illegal character U\+003F|undefined: (help|dir)$)`, c.message) == nil:
		return ""
	case m[1] == "dir":
		return fmt.Sprintf("to see what it has, type `%s.` and press Tab", m[2])
	}
	return fmt.Sprintf("to read its documentation, put the cursor on `%s` and press Shift+Tab", m[2])
}

// constructor is about a struct type that is called like a Python class.
func (c *complaint) constructor() string {
	m := submatch(`^(?:cannot convert .* to type|(?:too many arguments|missing argument) in conversion to) (?:\S*/)?((?:\w+\.)?[A-Za-z]\w*)$`, c.message)
	if m == nil || submatch(`^(u?int\d*|float\d+|string|bool|byte|rune|time\.Duration|sim\.ID)$`, m[1]) != nil {
		return ""
	}
	args, ok := arguments(c.line, m[1])
	declared := submatch(`(?m)^\s*type `+regexp.QuoteMeta(m[1])+` (\S+)`, strings.Join(c.lines, "\n"))
	switch {
	case !ok:
		return ""
	case declared == nil:
		return fmt.Sprintf("if `%s` is a struct, make a value with braces: «%[1]s{%s}»", m[1], args)
	case strings.HasPrefix(declared[1], "struct"):
		return fmt.Sprintf("make a struct with braces: «%s{%s}»", m[1], args)
	}
	return ""
}

// fieldInMap is about an assignment to a field of a struct that is stored in a map.
func (c *complaint) fieldInMap() string {
	const words = "change a copy and put it back"
	if submatch(`^cannot assign to (struct field .* in map|.+\](\.\w+)+ \(neither addressable)`, c.message) == nil {
		return ""
	}
	assignment := regexp.MustCompile(`^\s*(` + aPlace + `\[(?:` + aString + `|[^()\[\]]|\[[\w.]+\])+\])((?:\.\w+)+ *(?:\+\+|--|[-+*/%&|^<>]*=.+))$`)
	m := assignment.FindStringSubmatch(c.line)
	if m == nil || onlyStatement(c.line) == nil || !c.isValid(fmt.Sprintf("{ _v := %s; _v%s; %[1]s = _v }", m[1], m[2])) {
		return words + ": read the map's value into a variable, change that variable, and store it under the same key"
	}
	earlier := 0 // lines that get the same advice, each with a variable of its own
	for _, line := range c.lines[:c.at] {
		if assignment.MatchString(withoutComment(line)) {
			earlier++
		}
	}
	return fmt.Sprintf(words+": `%s := %s`, `%[1]s%[3]s`, `%[2]s = %[1]s`", freshName("v", c.lines, earlier), m[1], m[2])
}

// distribution is about a single duration where the simulator wants a distribution.
func (c *complaint) distribution() string {
	m := submatch(`^cannot use (.+?) \((?:untyped (int|float) constant[^()]*|[^()]* type time\.Duration)\) as (?:\S*/)?sim\.Law value`, c.message)
	if m == nil {
		return ""
	}
	delay := m[1]
	if m[2] == "float" {
		return "give a distribution of durations, as in `sim.Constant(20*time.Millisecond)`"
	} else if m[2] == "int" {
		delay = asOperand(delay) + "*time.Millisecond"
	}
	return "give a distribution: `sim.Constant(" + delay + ")` is the same delay every time"
}

// otherChart is about a chart of gonum/plot or go-echarts that is passed to nb.Show.
func (c *complaint) otherChart() string {
	m := submatch(`^cannot use (.+) \((?:variable|value) of type \*"?(?:\S*/)?(plot|charts|components)"?\.\w+\) as \S+ value in argument to nb\.Show`, c.message)
	switch {
	case m == nil:
		return ""
	case m[2] == "plot":
		return "show a gonum plot with `gonum.Show(" + m[1] + ")`"
	}
	return "show a go-echarts chart with `echarts.Show(" + m[1] + ")`"
}

// fix returns the lines that say what to do about a crash, or "" if its message is enough.
func (c *Crash) fix() string {
	if c.outOfMemory {
		return wording.MemoryAdvice
	}
	if strings.Contains(c.Message, "assignment to entry in nil map") {
		return "\n  → a map must be created before you write to it, as in `votes = map[int]bool{}`; declaring it is not enough"
	}
	return ""
}
