package program

import (
	"cmp"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
)

// pythonCalls are functions of Python, and what does the same in Go.
var pythonCalls = map[string]string{
	"str": "write «fmt.Sprint($args)»", "float": "write «$float»",
	"Print": "write «fmt.Println($args)»", "Println": "write «fmt.Println($args)»", "printf": "write «fmt.Printf($args)»",
	"abs":       "write «math.Abs($args)», with a `float64` ‖ use `math.Abs`, which takes and returns a `float64`",
	"round":     "write «math.Round($args)», with a `float64` ‖ `math.Round` rounds a `float64` to a whole number",
	"pow":       "write «math.Pow($args)» ‖ use `math.Pow`, with two `float64` numbers",
	"sqrt":      "write «math.Sqrt($args)» ‖ use `math.Sqrt`, with a `float64`",
	"sum":       "add them up in a loop that starts with «for _, ‹x› := range $args {»",
	"sorted":    "«slices.Sort($args)» sorts the list in place, on its own line",
	"reversed":  "«slices.Reverse($args)» reverses the list in place, on its own line",
	"enumerate": "write `range $args`, which gives the index and the element",
	"list":      "say what the list holds, as in `[]int{}`", "dict": "give the types of the keys and values, as in `map[string]int{}`",
	"set": "use a map as a set: `map[string]bool{}`", "not": "write `!` for `not`", "type": "write `fmt.Printf(\"%T\", $args)` to see the type",
	"isinstance": "write «_, ‹ok› := $first.($second)»",
}

// pythonWords are Python names other than functions.
var pythonWords = map[string]string{
	"True": "write `true`", "False": "write `false`", "None": "write `nil`", "null": "write `nil`",
	"pass": "delete it: a block may be empty", "random": "a process gets random numbers from `env.Rand()`",
	"disk": "write «env.Disk()»", "env": "`env` exists only in the methods of a process",
	"str": "the type is called `string`", "float": "the type is called `float64`", "double": "the type is called `float64`",
	"boolean": "the type is called `bool`", "dict": "give the types of the keys and values, as in `map[string]int`",
}

// undefined is about a name that is not known.
func (c *complaint) undefined() string {
	m := submatch(`^undefined: (\w+)$`, c.message)
	if m == nil {
		return ""
	}
	name := m[1]
	if known := c.otherCase(name); known != "" {
		return "did you mean `" + known + "`?"
	}
	if name == "self" || name == "this" {
		if receiver := c.receiver(); receiver != "" {
			return "in this method it is called `" + receiver + "`"
		}
		return "only a method has one, and must declare it: `func (" + name + " *T) name() { … }`"
	}
	if submatch(`^\s*func .*[(,]\s*`+name+`\s*[,)]`, c.line) != nil {
		return "a parameter needs its type, as in `" + name + " int`"
	}
	if submatch(`^\s*func .*\w (?:list|array)[,)]`, c.line) != nil && (name == "list" || name == "array") {
		return "say what the list holds, as in `[]int`"
	}
	if m := submatch(`^\s*func .*[(,]\s*(int|string|bool|float64|uint64)(\[\])? `+name+`\s*[,)]`, c.line); m != nil {
		return "the type comes after the name: `" + name + " " + m[2] + m[1] + "`"
	}
	if m := submatch(`^\s*(int|string|bool|float64|uint64) `+name+`$`, c.line); m != nil {
		return "the type comes after the name: `" + name + " " + m[1] + "`"
	}
	if m := submatch(`^\s*((?:for |if |switch )?(?:\w+, *)*`+name+`(?:, *\w+)*) = (.+)$`, c.line); m != nil {
		switch field := c.member(name); {
		case field != "":
			return field
		case c.receiver() != "" && c.trial == nil:
			return "a new variable needs `:=`, and a field needs its receiver"
		case wordsIn(strings.Split(m[2], ";")[0])[name] || c.outlivesBlock(name) || slices.ContainsFunc(splitList(m[1]), c.isMentionedAbove):
			return "declare `" + name + "` with `var` first, outside the blocks that use it"
		}
		return "use `:=` to make a new variable: «" + m[1] + " := " + m[2] + "»"
	}
	if args, ok := arguments(c.line, name); ok && pythonCalls[name] != "" && (name != "enumerate" || len(splitList(args)) == 1) {
		return fill(pythonCalls[name], "", args)
	}
	return cmp.Or(pythonWords[name], c.member(name))
}

// receiver returns the name of the receiver if the complaint is in a method, and otherwise "".
func (c *complaint) receiver() string {
	if m := submatch(`^func \((\w+) `, c.function()); m != nil {
		return m[1]
	}
	return ""
}

// member is about a field or method that is used without its receiver.
func (c *complaint) member(name string) string {
	code := c.receiver() + "." + name
	if c.receiver() == "" || c.trial == nil || !c.isValid(code) {
		return ""
	}
	return "a field or method needs its receiver: `" + code + "`"
}

// isMentionedAbove reports whether a name may belong to a variable of an outer block, which := would hide.
func (c *complaint) isMentionedAbove(name string) bool {
	return name != "_" && strings.Contains(c.line, ",") && wordsIn(strings.Join(c.lines[:c.at], "\n"))[name]
}

// outlivesBlock reports whether the function uses a name after the end of the line's block.
func (c *complaint) outlivesBlock(name string) bool {
	hasEnded := false
	for _, line := range c.lines[c.at+1:] {
		if declarationStart.MatchString(line) || startsMain(command(line)) {
			break
		}
		hasEnded = hasEnded || strings.TrimSpace(line) != "" && indentation(line) < indentation(c.line)
		if hasEnded && wordsIn(line)[name] {
			return true
		}
	}
	return false
}

// function is the first line of the function that the complaint is in; it is ""
// in what the cell runs.
func (c *complaint) function() string {
	for i := min(c.at, len(c.lines)-1); i >= 0; i-- {
		if startsMain(command(c.lines[i])) {
			return ""
		}
		if strings.HasPrefix(c.lines[i], "func") {
			return c.lines[i]
		}
	}
	return ""
}

var (
	declaredTypes     = regexp.MustCompile(`(?m)^\s*(?:func|type) (\w+)`)
	declaredVariables = regexp.MustCompile(`(?m)(?:var|const|for|if)? ?\b(\w+)(?:, (\w+))?(?:, (\w+))? :?= `)
)

// otherCase is a known name that differs only in capital letters. A letter of
// type Letter is no slip, so that a name must stand where the known one could.
func (c *complaint) otherCase(name string) string {
	text, pattern := strings.Join(c.lines, "\n"), declaredVariables
	common := []string{"fmt", "time", "math", "strings", "slices", "sim", "env"}
	known := common
	if submatch(`\b`+name+`[({]`, c.line) != nil {
		pattern, known = declaredTypes, c.names
	} else if submatch(`\b`+name+`\.`, c.line) == nil {
		known = nil
	}
	for _, m := range pattern.FindAllStringSubmatch(text, -1) {
		known = append(known, m[1:]...)
	}
	for _, k := range known {
		if k == name || !strings.EqualFold(k, name) {
			continue
		}
		if isVariable := pattern == declaredVariables && !slices.Contains(common, k); !isVariable || c.isValid(k) {
			return k
		}
	}
	return ""
}

// unused is about a variable that nothing reads.
func (c *complaint) unused() string {
	m := submatch(`^(?:declared and not used: (\w+)|(\w+) declared and not used)$`, c.message)
	if m == nil {
		return ""
	}
	name := m[1] + m[2]
	if loop := submatch(`for (?:_, )?`+name+`(?:, _)? := range (.+?) \{`, c.line); loop != nil {
		return "leave it out: «for range " + loop[1] + " {»"
	}
	if loop := submatch(`for (\w+), (\w+) := range (\D.*?) \{`, c.line); loop != nil && loop[1] == name {
		return fmt.Sprintf("write `_` in its place: «for _, %s := range %s {»", loop[2], loop[3])
	} else if loop != nil && loop[2] == name {
		return fmt.Sprintf("leave it out: «for %s := range %s {»", loop[1], loop[3])
	}
	if submatch(`:= [\w.]+\.\(type\)`, c.line) != nil {
		return "use `" + name + "` in a case, or leave out `" + name + " :=`"
	}
	if submatch(`\b`+name+`\b.* := `, c.line) != nil {
		for i := c.at - 1; i >= 0 && !startsMain(command(c.lines[i])) && !strings.HasPrefix(c.lines[i], "}"); i-- {
			outer := indentation(c.lines[i]) < indentation(c.line)
			if outer && submatch(`^\s*(?:var )?(?:\w+, )*`+name+`\b[^(]* :?= `, c.lines[i]) != nil {
				return fmt.Sprintf("`:=` makes a second `%s` here; use `=` to set the one in line %d", name, i+1)
			}
		}
	}
	if submatch(`^\s*(?:\w+, )*`+name+`\b[^=]* := `, c.line) != nil && submatch(`^\s*(?:_, )*[^\W_]\w*, (?:_, )*[^\W_].* := `, c.line) != nil {
		return "use `" + name + "`, or write `_` in its place"
	}
	return "use `" + name + "`, or delete it"
}

// pythonMethods are those of Python's lists, maps and texts.
var pythonMethods = map[string]map[string]string{
	"[]": {
		"append": "write «$x = append($x, $args)» ‖ use the function `append`, and keep its result",
		"extend": "write «$x = append($x, $args...)»",
		"pop":    "«$x[len($x)-1]» is the last element, and «$x = $x[:len($x)-1]» removes it",
		"pop(0)": "«$x[0]» is the first element, and «$x = $x[1:]» removes it",
		"insert": "write «$x = slices.Insert($x, $args)»", "index": "write «slices.Index($x, $args)»",
		"remove":  "write `$x = slices.Delete($x, ‹i›, ‹i›+1)`, where `‹i›` is its index",
		"sort":    "write «slices.Sort($x)» ‖ use `slices.SortFunc`, with a function that compares two elements",
		"reverse": "write «slices.Reverse($x)»", "copy": "write «slices.Clone($x)»",
		"clear": "write «$x = nil»", "contains": "write «slices.Contains($x, $args)»",
	},
	"map": {
		"get": "write «$x[$first]»", "keys": "go through the keys with «for ‹key› := range $x {»",
		"items": "go through it with «for ‹key›, ‹value› := range $x {»", "values": "go through the values with «for _, ‹value› := range $x {»",
		"pop":    "«$x[$first]» is the value, and «delete($x, $first)» removes it",
		"delete": "write «delete($x, $first)»", "remove": "write «delete($x, $first)»",
		"update": "write «maps.Copy($x, $args)»", "copy": "write «maps.Clone($x)»", "clear": "write «clear($x)»",
	},
	"string": {
		"upper": "write «strings.ToUpper($x)»", "lower": "write «strings.ToLower($x)»", "strip": "write «strings.TrimSpace($x)»",
		"split()": "write «strings.Fields($x)»",
		"split":   "write «strings.Split($x, $args)»", "join": "write «strings.Join($args, $x)»", "replace": "write «strings.ReplaceAll($x, $args)»",
		"startswith": "write «strings.HasPrefix($x, $args)»", "endswith": "write «strings.HasSuffix($x, $args)»",
		"find": "write «strings.Index($x, $args)»", "format": "use `fmt.Sprintf`, with `%v` for each `{}`",
	},
}

// method is about a method that Python's lists, maps and texts have.
func (c *complaint) method() string {
	m := submatch(`^(.+)\.(\w+) undefined \(type (?:untyped )?(\[\]|map|string)\S* has no field or method`, c.message)
	if m == nil {
		return ""
	}
	args, isCall := arguments(c.line, m[1]+"."+m[2])
	if strings.Contains(" len length size count __len__ ", " "+m[2]+" ") && args == "" {
		return "write «len(" + m[1] + ")» ‖ use the function `len`"
	}
	if special := pythonMethods[m[3]][m[2]+"("+args+")"]; special != "" && isCall {
		return fill(special, m[1], args)
	}
	template, list := pythonMethods[m[3]][m[2]], splitList(args)
	loop := submatch(`for (?:_, )?([^\W_]\w*)(?:, (\w+))? := range `, c.line)
	switch {
	case !isCall:
		args = "…" // which is not valid, so only the words remain
	case m[3] == "string" && m[2] == "format" && isWhole(`"([^{}]|\{\})*"`, m[1]) && strings.Count(m[1], "{}") == len(list):
		return "write «fmt.Sprintf(" + strings.NewReplacer("%", "%%", "{}", "%v").Replace(m[1]) + ", " + args + ")»"
	case m[3] == "map" && loop != nil && (m[2] == "items") == (loop[2] != ""): // the loop's body needs its own variables
		template = strings.NewReplacer("‹key›", loop[1], "‹value›", cmp.Or(loop[2], loop[1])).Replace(template)
	case m[3] == "map" && len(list) == 2 && template != "" && !isWhole(`0|""|false|nil`, list[1]):
		return "a missing key gives the zero value; «‹value›, ‹found› := " + m[1] + "[" + list[0] + "]» also says whether the map has it"
	case m[3] != "map" && args != "" && isWhole(`pop|sort|strip`, m[2]), m[2] == "insert" && strings.HasPrefix(args, "-"):
		return "" // Go's function would do something else with these arguments
	}
	return fill(template, m[1], args)
}

// fill writes the student's own words into a cure.
func fill(cure, x, args string) string {
	list := append(splitList(args), "", "")
	own := map[string]string{"x": x, "args": args, "first": list[0], "second": list[1], "float": "float64(" + args + ")"}
	if strings.Contains(args, "/") {
		own["float"] = asOperand(convertOperands(args, "float64"))
	}
	return os.Expand(cure, func(name string) string { return own[name] })
}

// dynamic is about a value of type any, and about types where a value is due.
func (c *complaint) dynamic() string {
	if m := submatch(`^(\S+)\.(\w+) undefined \(type (?:any|interface ?\{\}) has no`, c.message); m != nil {
		if c.above(`\b` + regexp.QuoteMeta(m[1]) + ` := .*\.\(type\)`) {
			return fmt.Sprintf("`%s` has a known type only in a `case` for a single type", m[1])
		}
		named := submatch(`(?s)^.*\bswitch (\w+) := `+regexp.QuoteMeta(m[1])+`\.\(type\)`, strings.Join(c.linesAbove(), "\n"))
		if named != nil && c.compiles(named[1]+"."+m[2]) {
			return "use the switch's variable, whose type is known: `" + named[1] + "." + m[2] + "`"
		}
		if c.above(`switch ` + regexp.QuoteMeta(m[1]) + `\.\(type\)`) {
			return fmt.Sprintf("give the value a name in the switch: `switch ‹m› := %s.(type) {`, then `‹m›.%s`", m[1], m[2])
		}
		if submatch(regexp.QuoteMeta(m[0][:len(m[1])+1+len(m[2])])+`\b`, c.line) != nil && c.isType(m[2]) {
			return fmt.Sprintf("put the type in parentheses: «%s.(%s)»", m[1], m[2])
		}
		if t := regexp.MustCompile(`type (\w+) struct ?\{[^}]*\b`+m[2]+`\b`).FindAllStringSubmatch(strings.Join(c.lines, "\n"), -1); len(t) == 1 {
			return fmt.Sprintf("state its type first: «%s.(%s).%s»", m[1], t[0][1], m[2])
		}
		return fmt.Sprintf("state its type first, as in `%s.(T).%[2]s`, where `T` is the name of that type", m[1], m[2])
	}
	if m := submatch(`^(\S+) \(type\) is not an expression`, c.message); m != nil {
		if v := submatch(beforeOperand+`(`+anOperand+`) [!=]= `+regexp.QuoteMeta(m[1])+`\b`, c.line); v != nil {
			return fmt.Sprintf("check the type with «_, ‹ok› := %s.(%s)», or with `switch ‹m› := %[1]s.(type) {`", strings.TrimSuffix(v[1], ".type"), m[1])
		}
		if c.above(`type ` + regexp.QuoteMeta(m[1]) + ` struct\b`) {
			return fmt.Sprintf("`%s` is a type: write `%[1]s{…}` for a value", m[1])
		}
	}
	if submatch(`^use of \.\(type\) outside type switch`, c.message) != nil {
		return "use it in a switch, as in `switch ‹m› := message.(type) {`, with a `case` for each type"
	}
	if m := submatch(`^cannot (?:use|range over|index) (\S+) \(variable of interface type any\)(?: as (\S+) value)?`, c.message); m != nil && m[2] != "" {
		return fmt.Sprintf("state its type first: «%s.(%s)»", m[1], m[2])
	} else if m != nil {
		return fmt.Sprintf("state its type first, as in `%s.([]int)`", m[1])
	}
	return ""
}

// isType says whether the cell or another one declares a type of that name.
func (c *complaint) isType(name string) bool {
	return submatch(`(?m)^\s*type `+name+`\b`, strings.Join(c.lines, "\n")) != nil || submatch(` `+name+` `, " "+strings.Join(c.names, " ")+" ") != nil
}
