package program

import (
	"fmt"
	"go/ast"
	"go/parser"
	"regexp"
	"strconv"
	"strings"
	"time"
)

const durationType = "time.Duration"

var numberType = regexp.MustCompile(`^(u?int(8|16|32|64)?|float(32|64)|sim\.ID)$`)

func isFloat(t string) bool { return strings.HasPrefix(t, "float") }

// convert writes x, which is of one type, as a value of another, and says why it
// is done so. It returns "" if no expression does it.
func (c *complaint) convert(x, from, to string) (why, code string) {
	whole := numberType.MatchString(from) && !isFloat(from)
	operand := asOperand(x)
	const ratio = "a ratio of two durations has no unit, and needs only a conversion"
	switch {
	case c.isRatio(x, from) && isFloat(to):
		return ratio, convertOperands(x, to)
	case c.isRatio(x, from) && numberType.MatchString(to):
		return ratio, to + "(" + x + ")"
	case to == durationType && whole:
		return "give the unit, for example", "time.Duration(" + x + ")*time.Millisecond"
	case to == durationType && isFloat(from) && strings.Contains(x, "float64("):
		return "if it counts nanoseconds, convert it back", "time.Duration(" + x + ")"
	case to == durationType && isFloat(from):
		return "give the unit, for example", "time.Duration(" + operand + "*float64(time.Second))"
	case from == durationType && isFloat(to):
		return "convert it to seconds", operand + ".Seconds()"
	case from == durationType && numberType.MatchString(to):
		return "convert it to milliseconds", to + "(" + operand + ".Milliseconds())"
	case isFloat(from) && numberType.MatchString(to) && !isFloat(to):
		return "this drops the fraction", to + "(" + x + ")"
	case whole && isFloat(to) && strings.Contains(x, "/"):
		return "convert before you divide, or the fraction is dropped", convertOperands(x, to)
	case numberType.MatchString(from) && numberType.MatchString(to):
		return "convert it", to + "(" + x + ")"
	case to == "string" && (from == "byte" || from == "rune"):
		return "turn it into a string", "string(" + x + ")"
	case to == "string" && (numberType.MatchString(from) || from == "bool" || from == durationType):
		return "turn it into a string", "fmt.Sprint(" + x + ")"
	}
	return "", ""
}

// isRatio reports whether x, which has the given type, divides one duration by another.
func (c *complaint) isRatio(x, t string) bool {
	if t != durationType {
		return false
	}
	for _, m := range regexp.MustCompile(`/ *(`+anOperand+`)`).FindAllStringSubmatch(x, -1) {
		if !isWhole(`\d+|time\.Duration\(.*`, m[1]) && c.compiles(m[1]+".Seconds()") {
			return true
		}
	}
	return false
}

// convertOperands converts each operand of a calculation to a type, instead of its result.
func convertOperands(x, to string) string {
	e, _ := parser.ParseExpr(x)
	switch e.(type) {
	case *ast.BasicLit:
		return x
	case *ast.ParenExpr:
		return "(" + convertOperands(x[1:len(x)-1], to) + ")"
	}
	if left, op, right := operands(x); op != "" && strings.Contains("+-*/", op) {
		return convertOperands(left, to) + " " + op + " " + convertOperands(right, to)
	}
	return to + "(" + x + ")"
}

// indexForElement is about the only variable of a range loop, which is an element in Python but
// an index in Go. A conversion would compile there, and hide the mistake.
func (c *complaint) indexForElement() string {
	var name, want string
	for _, pattern := range []string{
		`^cannot use (\w+) \(variable of type int\) as (\S+) value`,
		`^invalid operation: (\w+) .*\(mismatched types int and (?:untyped )?(\S+)\)`,
		`^invalid operation: .* (\w+) \(mismatched types (?:untyped )?(\S+) and int\)`,
	} {
		if m := submatch(pattern, c.message); m != nil {
			name = m[1]
			want = m[2]
		}
	}
	if name == "" || c.line == "" {
		return ""
	}
	loop := submatch(`(?s)^.*\bfor `+name+` := range (`+anOperand+`) \{(.*)`, strings.Join(c.lines[:c.at+1], "\n"))
	if loop == nil || isWhole(`\d+|len\(.*`, loop[1]) || strings.Contains(loop[2], loop[1]+"["+name+"]") {
		return ""
	}
	list := loop[1]
	elements := "«for _, " + name + " := range " + list + " {»"
	switch {
	case list == "env.Peers()" || c.compiles("append([]"+want+"{}, "+list+"[:]...)"):
		return "`" + name + "` is only the index; for the elements, give the loop a second variable: " + elements
	case c.trial == nil:
		return "if `" + list + "` is a list and you mean its elements, give the loop a second variable; otherwise convert `" + name + "` to " + want
	}
	return ""
}

// misfit is about a value of the wrong type.
func (c *complaint) misfit() string {
	m := submatch(`^cannot use (.+?) \((?:variable|value|constant .+|field) of (?:\w+ )?type (.+?)\) as (\S+) value in`, c.message)
	if m == nil {
		return c.constant()
	}
	x, from, to := m[1], m[2], m[3]
	if why := submatch(`: \*?(\w+) does not implement (\S+) \((.*)\)?`, c.message); why != nil {
		return lacking(x, why[1], why[2], why[3])
	}
	switch {
	case from == "string" && to == "int":
		return "convert the string: «‹n›, err := strconv.Atoi(" + x + ")»"
	case from == "string" && to == "float64":
		return "convert the string: «‹x›, err := strconv.ParseFloat(" + x + ", 64)»"
	}
	why, code := c.convert(x, from, to)
	if code == "" {
		return ""
	}
	if made := c.madeOf(x); isFloat(to) && made != "" {
		return fmt.Sprintf("write `%s.0` instead of `%[1]s` where you declare `%s`, or write «%s» here ‖ convert it to `%s`", made, x, code, to)
	}
	return why + ": «" + code + "» ‖ convert it to `" + to + "`"
}

// madeOf is the whole number that the cell makes a variable of, or "".
func (c *complaint) madeOf(name string) string {
	for _, line := range c.lines {
		m := submatch(`^\s*([\w, ]+) := (.+)$`, line)
		if m == nil {
			continue
		}
		names, values := splitList(m[1]), splitList(m[2])
		for i := range names {
			if names[i] == name && len(names) == len(values) && submatch(`^-?\d+$`, values[i]) != nil {
				return values[i]
			}
		}
	}
	return ""
}

// constant is about a number, a text or nil that is written where another type
// is due.
func (c *complaint) constant() string {
	if m := submatch(`^cannot use '(.)' \(untyped rune constant.*\) as string value`, c.message); m != nil {
		return "put a string in double quotes: `" + strconv.Quote(m[1]) + "`"
	}
	if submatch(`^cannot use ".*" \(untyped string constant\) as (rune|byte) value`, c.message) != nil {
		return "a single character goes in single quotes; a longer string needs the type `string`"
	}
	if m := submatch(`^cannot use nil as (\S+) value`, c.message); m != nil {
		return "`nil` is not a `" + m[1] + "`: choose a value to stand for \"none\""
	}
	m := submatch(`^(?:cannot use )?(.+?) \(untyped float constant.*?\) (?:as (\S+) value in .*\(truncated\)|truncated to (\S+))`, c.message)
	if m == nil {
		return ""
	}
	x := regexp.QuoteMeta(m[1])
	if unit := submatch(beforeOperand+x+` ?\* ?time\.(Hour|Minute|Second|Millisecond|Microsecond)\b`, c.line); unit != nil {
		return exact(m[1], timeUnits[unit[1]])
	}
	if m[2] == durationType && submatch(`[*/]= `, c.line) == nil {
		return exact(m[1], time.Second)
	}
	if m[3] != "" {
		return c.scaled(m[1], m[3])
	}
	return "`" + m[2] + "` is for whole numbers: use a `float64`, or drop the fraction"
}

// scaled is about a calculation with a fraction and a whole number, whose underlying type is given.
func (c *complaint) scaled(fraction, whole string) string {
	x := regexp.QuoteMeta(fraction)
	if v := submatch(`^\s*(`+aPlace+`) ([*/])= `+x+`$`, c.line); v != nil {
		back := func(to string) string {
			return fmt.Sprintf("convert to `float64` and back: «%s = %s(float64(%[1]s) %[3]s %[4]s)»", v[1], to, v[2], asOperand(fraction))
		}
		if whole == "int64" {
			return back(durationType) + " ‖ " + back(whole)
		}
		return back(whole)
	}
	var number, code string
	if v := submatch(beforeWhole+`(`+anOperand+`) ?([*/]) ?`+x+afterWhole, c.line); v != nil {
		number, code = v[1], fmt.Sprintf("float64(%s) %s %s", v[1], v[2], fraction)
	} else if v := submatch(beforeWhole+x+` ?([*/]) ?(`+anOperand+`)`+afterWhole, c.line); v != nil && (whole != "int64" || v[1] == "*") {
		number, code = v[2], fmt.Sprintf("%s %s float64(%s)", fraction, v[1], v[2])
	}
	const words = "to calculate with a fraction, convert each whole number to `float64` first"
	switch {
	case code == "" || strings.Contains(number, "/"):
		return words
	case whole == "int64" && c.compiles(number+".Seconds()"):
		return "for a duration, convert to `float64` and back: «time.Duration(" + code + ")»"
	}
	return fmt.Sprintf("convert first: «%s» ‖ convert to `float64` and back, which drops the fraction: «%s(%[1]s)» ‖ "+words, code, whole)
}

var timeUnits = map[string]time.Duration{
	"Hour": time.Hour, "Minute": time.Minute, "Second": time.Second, "Millisecond": time.Millisecond, "Microsecond": time.Microsecond,
}

// exact writes a part of a unit as a whole number of a smaller one.
func exact(part string, unit time.Duration) string {
	value, err := strconv.ParseFloat(part, 64)
	if err != nil {
		return ""
	}
	d := time.Duration(value * float64(unit))
	for _, name := range []string{"Minute", "Second", "Millisecond", "Microsecond"} {
		if d != 0 && d%timeUnits[name] == 0 {
			return fmt.Sprintf("give a duration in whole units: `%d*time.%s`", d/timeUnits[name], name)
		}
	}
	return ""
}
