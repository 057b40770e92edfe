package program

import (
	"fmt"
	"regexp"
	"strings"
)

// quotes is about texts as Python writes them.
func (c *complaint) quotes() string {
	if m := submatch(`(?:¦f|\bf¦)(`+aString+`)`, c.marked); m != nil {
		return "Go has no f-strings: write «" + sprintf(doubleQuoted(m[1])) + "» ‖ Go has no f-strings: use `fmt.Sprintf`"
	}
	if !strings.HasPrefix(c.message, "illegal rune literal") {
		return ""
	}
	if strings.Contains(c.marked, "¦'''") {
		return "a string of several lines goes between backquotes"
	}
	if m := submatch(`¦(`+aString+`)`, c.marked); m != nil {
		return "put a string in double quotes: «" + doubleQuoted(m[1]) + "»"
	}
	return "put a string in double quotes"
}

// doubleQuoted returns a string literal of Python as one of Go.
func doubleQuoted(literal string) string {
	return `"` + strings.NewReplacer(`\\`, `\\`, `\'`, `'`, `\"`, `\"`, `"`, `\"`).Replace(literal[1:len(literal)-1]) + `"`
}

var placeholder = regexp.MustCompile(`%|\{\{|\}\}|\{([^{}:]+)(?::([^{}]*))?\}`)

// sprintf returns the call that does what an f-string did, or "" if Go lacks one of its formats.
func sprintf(literal string) string {
	var values []string
	isKnown := true
	format := placeholder.ReplaceAllStringFunc(literal, func(field string) string {
		switch field {
		case "%":
			return "%%"
		case "{{", "}}":
			return field[:1]
		}
		m := placeholder.FindStringSubmatch(field)
		values = append(values, m[1])
		if m[2] == "" {
			return "%v"
		}
		isKnown = isKnown && isWhole(`s|[+0]*\d*(\.\d+)?[dfgex]`, m[2])
		return "%" + m[2]
	})
	if !isKnown {
		return ""
	}
	return fmt.Sprintf("fmt.Sprintf(%s)", strings.Join(append([]string{format}, values...), ", "))
}

// loop turns Python's for into Go's.
func (c *complaint) loop() string {
	m := submatch(`^\s*for ([\w, ]+) in (`+anExpression+`?)(?:\s*:|\s+\{|\{$)`, strings.ReplaceAll(c.marked, "¦", ""))
	if m == nil || strings.Contains(c.marked, "¦for") {
		return ""
	}
	names, list := m[1], m[2]
	const words = "write a loop with `range` and braces, as in `for i, x := range list { … }`"
	write := func(head string) string {
		if strings.HasSuffix(m[0], "{") {
			return "write «for " + head + " {» ‖ " + words
		}
		return "write «for " + head + " {», and `}` after the last line ‖ " + words
	}
	isPair := strings.Contains(names, ",")
	_, body, _ := strings.Cut(strings.Join(c.lines[c.at:], "\n"), " in ")
	needsNoName := names == "_" || !isPair && submatch(`\b`+names+`\b`, body) == nil
	if names == "_" {
		names = "‹i›"
	}
	if call := submatch(`^((?:`+anOperand+`\.)?(range|enumerate|items|keys|values|sorted|reversed|zip))\((`+balanced+`)\)$`, list); call != nil {
		of := strings.TrimSuffix(call[1], "."+call[2])
		switch args := splitList(call[3]); {
		case isPair != (call[2] == "enumerate" || call[2] == "items"):
			return words
		case call[2] == "range" && len(args) == 1 && needsNoName:
			return write("range " + args[0])
		case call[2] == "range" && len(args) == 1:
			return write(names + " := range " + args[0])
		case call[2] == "range" && len(args) == 2:
			return write(fmt.Sprintf("%s := %s; %[1]s < %[3]s; %[1]s++", names, args[0], args[1]))
		case call[2] == "range" && len(args) == 3 && isWhole(`-`+anOperand, args[2]):
			return write(fmt.Sprintf("%s := %s; %[1]s > %[3]s; %[1]s -= %[4]s", names, args[0], args[1], args[2][1:]))
		case call[2] == "range" && len(args) == 3 && isWhole(anOperand, args[2]):
			return write(fmt.Sprintf("%s := %s; %[1]s < %[3]s; %[1]s += %[4]s", names, args[0], args[1], args[2]))
		case call[2] == "enumerate" && len(args) == 1:
			return write(names + " := range " + args[0])
		case call[2] == "items", call[2] == "keys":
			return write(names + " := range " + of)
		case call[2] == "values":
			return write("_, " + names + " := range " + of)
		}
		return words
	}
	if isPair {
		return words
	}
	if needsNoName {
		return write("range " + list)
	}
	switch {
	case c.compiles("func() { list := " + list + "; _ = append(list[:]) }"):
		return write("_, " + names + " := range " + list)
	case c.compiles(list + ` + ""`):
		return write("_, " + names + " := range strings.Split(" + list + `, "")`)
	}
	return write(names + " := range " + list) // of a map, Python gives the keys
}

// choice turns Python's a if c else b into an if.
func (c *complaint) choice() string {
	const words = "`if` is a statement, not a value: set a variable in it first"
	if submatch(` ¦if .+ else `, c.marked) == nil {
		return ""
	}
	m := submatch(`^\s*(?:return|(`+aPlace+`) ([-+*/:]?=)) (`+anExpression+`) ¦if (.+) else (`+anExpression+`)$`, c.marked)
	if m == nil {
		return words
	}
	name, op, yes, condition, no := m[1], m[2], m[3], m[4], m[5]
	switch {
	case name == "":
		return fmt.Sprintf("write «if %s { return %s }», and below it «return %s» ‖ "+words, condition, yes, no)
	case op != ":=":
		return fmt.Sprintf("write «if %s { %s %s } else { %[2]s %[4]s }» ‖ "+words, condition, name+" "+op, yes, no)
	case !wordsIn(yes + " " + condition)[name] && (isWhole(`-?\d+ -?\d+`, yes+" "+no) || isWhole(`"[^"]*"|-?\d+\.\d+|[A-Za-z]\w*`, no)):
		// The second value is evaluated in any case, and gives the variable its type.
		first := name + " := " + no
		second := fmt.Sprintf("if %s { %s = %s }", condition, name, yes)
		if c.isValid("{" + first + ";" + second + "}") {
			return "write `" + first + "`, and below it `" + second + "`"
		}
	}
	return words
}

// list is about a list that does not say what it holds.
func (c *complaint) list() string {
	m := submatch(`(?:[=(:]\s*|, )\[([^\[\]]*)\]`, strings.ReplaceAll(c.marked, "¦", ""))
	if m == nil || submatch(`^(unexpected comma; expecting \]|expected type, found newline)`, c.message) == nil {
		return ""
	}
	switch text := strings.TrimSpace(m[1]); {
	case strings.Contains(c.line, "[["):
		return "say what the list holds, as in `[][]int{{1, 2}, {3}}`"
	case text == "":
		return "say what the list will hold, as in `[]int{}`"
	case submatch(`^-?\d+(, ?-?\d+)*$`, text) != nil:
		return "say what the list holds: `[]int{" + text + "}`"
	case submatch(`^-?[\d.]+(, ?-?[\d.]+)*$`, text) != nil:
		return "say what the list holds: «[]float64{" + text + "}»"
	case submatch(`^"[^"]*"(, ?"[^"]*")*$`, text) != nil:
		return "say what the list holds: `[]string{" + text + "}`"
	}
	return "say what the list holds, as in `[]int{1, 2}`"
}
