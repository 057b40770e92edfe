package program

import (
	"regexp"
	"slices"
)

var conflictMarker = regexp.MustCompile(`^(<{7}|={7}|>{7})(\s|$)`)

// conflict recognises the lines that git and nbdime put around two versions of the same code.
func (c *complaint) conflict() string {
	if !slices.ContainsFunc(c.lines, conflictMarker.MatchString) {
		return ""
	}
	return "this cell has a merge conflict: keep one of the two versions, and delete the lines `<<<<<<<`, `=======` and `>>>>>>>`"
}

// invisibleSlips are in lines that look right. Go quotes an illegal character only if it is printable.
var invisibleSlips = compileSlips([]slip{
	{`illegal character U\+(?:00A0|200[0-9A]|202F|205F|3000)$`, ``,
		"this line has a special space, from pasted text or Option+Space: replace it with an ordinary space"},
	{`illegal (?:byte order mark|character (?:NUL|U\+\w+$|U\+FE0))`, ``,
		"this line has an invisible character, probably from pasted text: delete it, or type the line again"},
})

// pythonType is a type that Go calls something else.
const pythonType = `(?:str|float|list|dict|set|tuple|None)\b`

const (
	noWhile = "Go writes `while` as `for`: "
	hasKey  = " ‖ «_, ‹found› := ${2}[${1}]» says whether the map has the key"
)

// syntaxSlips are what the parser complains about. In the line, ¦ stands before
// what it did not expect.
var syntaxSlips = compileSlips([]slip{
	{`illegal character U\+0023`, ``, "start a comment with `//`"},
	{`illegal character U\+003F`, ``, "Go has no `? :`; write `if … { … } else { … }`"},
	{`illegal character U\+005C`, ``, "delete the `\\`: a line that ends with an operator, a comma or `(` continues on the next"},
	{`illegal character U\+(?:201[0-5]|2212)`, ``, "use a plain minus sign: `-`"},
	{`string literal not terminated`, ``, "close the string with `\"` on the same line"},
	{``, `(?:""¦"|¦""")`, "start a comment with `//`; a string of several lines goes between backquotes"},
	{``, `^\s*¦?(type|func|range|case|map|var|go|select|default|switch|package|chan|defer|interface|struct) ?¦?:?= `, "`${1}` is a Go keyword: choose another name"},

	{`expected declaration`, `¦def (\w+)\(self\b`, "write a method outside the type: `func (t *T) ${1}() { … }`"},
	{`expected declaration`, `¦(?:def|function|fn) (\w+)\(\s*\)`, "write `func ${1}() { … }`"},
	{`expected declaration`, `¦(?:def|function|fn) (\w+)\(\s*(\w+)`, "give the parameters and the result a type, and use braces, as in `func ${1}(${2} int) int { … }`"},
	{``, `^\s*def ¦(\w+)\(`, "inside a function, or below `%%`, write `${1} := func(x int) int { … }`"},
	{``, `^\s*¦?class ¦?(\w+)`, "Go has no classes: put the fields in `type ${1} struct { … }`, and write each method as `func (t *${1}) name() { … }`"},
	{``, `^\s*¦?(?:import\b|from ¦?[\w.]+ import)`, "delete this line: packages need no import here"},
	{``, `^\s*¦?(?:try|except|catch|finally)\b`, "Go has no exceptions: a function returns an `error`, and the caller checks `if err != nil { … }`"},
	{``, `^\s*(?:raise|throw) ¦`, "return an `error` instead; to stop at once, call `panic(\"…\")`"},
	{``, `^\s*assert ¦(` + anExpression + `)(?:,.*)?$`, "write «if !(${1}) { panic(\"…\") }» ‖ Go has no `assert`: call `panic` in an `if`"},
	{``, `^\s*del ¦(` + aPlace + `)\[("[^"]*"|` + aPlace + `|\d+)\]$`, "write «delete(${1}, ${2})» ‖ write «${1} = slices.Delete(${1}, ${2}, ${2}+1)»"},
	{``, `^\s*del ¦`, "use `delete` for a map, or `slices.Delete` for a list"},
	{``, `^\s*(?:global|nonlocal) ¦`, "delete this line: a function can change a variable that is declared outside it"},
	{``, `^\s*print ¦(.+)$`, "write «fmt.Println(${1})» ‖ print with `fmt.Println`"},

	{``, `^\s*while ¦?(?:True|true|1)\s*[:{]`, "write an endless loop as `for {`"},
	{``, `^\s*while ¦(` + anOperand + `) *(?::| \{)$`, noWhile + "«for ${1} {» ‖ " + noWhile + "«for ${1} != 0 {» ‖ " + noWhile + "«for len(${1}) > 0 {»"},
	{``, `^\s*while\s*¦?(.+?)[\s¦]*[:{][\s}]*$`, noWhile + "«for ${1} {»"},
	{`expected '\)', found ':='`, `for \((.+)\)\s*\{`, "leave out the parentheses: «for ${1} {»"},
	{``, `for (?:int|let) ¦(\w+) = (.+)$`, "write «for ${1} := ${2}» ‖ use `:=` to make a new variable"},
	{``, `¦elif (.+?)\s*[:{]\s*$`, "Go writes `elif` as `else if`: «} else if ${1} {»"},
	{``, `else\s*¦:`, "use braces instead of the colon: `} else {`"},
	{`expected statement, found 'else'`, `¦(else.*)$`, "put `else` on the line of the closing brace: «} ${1}»"},
	{`expected if statement or block`, `else ¦(\w.*?)\s*\{`, "`else` with a condition needs an `if`: «} else if ${1} {»"},
	{``, `^\s*((?:} else )?(?:if|for|switch) .+?)¦:\s*$`, "use braces instead of the colon: «${1} {», and `}` after the last line"},
	{``, `^\s*((?:} else )?(?:if|for) .+?)¦:\s*([^\s=][^{]*)$`, "use braces instead of the colon: «${1} { ${2} }»"},
	{`expected switch expression`, `(switch .+?)\s*:$`, "use braces instead of the colon: «${1} {», and `}` after the last line"},
	{``, `^\s*match ¦(.+?)\s*:$`, "Go writes `match` as «switch ${1} {» ‖ Go writes `match` as `switch`"},
	{`expected boolean expression, found assignment`, `(if|for) ¦([\w.\[\]]+) = (.+?)\s*\{`, "use `==` to compare: «${1} ${2} == ${3} {»"},
	{`expected ';', found '\{'`, `[=!]= ([\w.]+\{[^{}]*\}) ¦\{`, "put parentheses around the value: «(${1})»"},
	{`unexpected newline, expecting \{`, ``, "put the `{` at the end of this line"},
	{`unexpected semicolon or newline before \{`, ``, "put the `{` at the end of the line above"},

	{``, `¦and\b`, "write `&&` for `and`"},
	{``, `¦or\b`, "write `||` for `or`"},
	{``, `¦is not (?:None|nil)\b`, "write `!= nil` for `is not None`"},
	{``, `¦is (?:None|nil)\b`, "write `== nil` for `is None`"},
	{``, `¦is not\b`, "write `!=` for `is not`"},
	{``, `¦is\b`, "write `==` for `is`"},
	{``, beforeWhole + `(-?` + anOperand + `) ¦not in (` + aPlace + `(?:\(\))?)` + afterWhole, "write «!slices.Contains(${2}, ${1})» ‖ write «!strings.Contains(${2}, ${1})»" + hasKey},
	{``, beforeWhole + `(-?` + anOperand + `) ¦in (` + aPlace + `(?:\(\))?)` + afterWhole, "write «slices.Contains(${2}, ${1})» ‖ write «strings.Contains(${2}, ${1})»" + hasKey},
	{``, `¦(?:not )?in\b`, "`slices.Contains` says whether a list has a value; a map's second result says whether it has a key"},
	{``, `\bnot ¦` + anOperand + ` *[-+*/%<>=!]`, "write `!` for `not`, and put parentheses around the comparison"},
	{``, `\bnot ¦`, "write `!` for `not`"},
	{``, beforeOperand + `(` + aPlace + `)¦(\+\+|--)`, "`${1}${2}` is a statement, not a value: put it on its own line"},
	{``, `(?:^|[;{])\s*¦(\+\+|--)(` + aPlace + `)\s*(?:$|[;{}])`, "write «${2}${1}»"},
	{``, `¦(\+\+|--)\w`, "`${1}` follows its variable, in a statement of its own"},
	{``, `^\s*(` + aPlace + `) \*¦\*= ?(.+)$`, "write «${1} = math.Pow(${1}, ${2})», with `float64` numbers ‖ " + noPower},
	{``, `\blambda ¦?(\w+)¦?: (` + anExpression + `)`, "write out an anonymous function, as in «func(${1} int) int { return ${2} }»"},
	{``, `\blambda\b`, "write out an anonymous function, as in `func(x int) int { return x + 1 }`"},
	{`expected '\]', found 'for'`, ``, "start with an empty list, and `append` to it in a loop"},

	{``, `^\s*(?:let|auto) ¦(\w+) = (.+)$`, "use `:=` to make a new variable: «${1} := ${2}»"},
	{``, `^\s*(?:float|double) ¦(\w+) = (.+)$`, "the type comes after the name: «var ${1} float64 = ${2}»"},
	{``, `^\s*(int|u?int\d+|string|bool|float64) ¦(\w+) = (.+)$`, "the type comes after the name: «var ${2} ${1} = ${3}»"},
	{``, `(var|const) (\w+) ¦:= (.+)$`, "`${1}` takes no colon: «${1} ${2} = ${3}»"},
	{`expected type, found newline`, `^\s*var (\w+)¦`, "give it a type, as in `var ${1} int`"},
	{``, `: ¦= `, "write `:=` without a space in it"},
	{`expected '==', found '='`, `\{[^{}()]*?(\w+) *¦= *(` + anExpression + `)(?:$|[,}])`, "set a field with a colon: `${1}: ${2}`"},
	{`expected '==', found '='`, `\b((?:\w+\.)?[A-Z]\w*)\((\w+) *¦= *(` + anExpression + `)\)`, "arguments have no names; if `${1}` is a struct, write «${1}{${2}: ${3}}»"},
	{`expected '==', found '='`, `\b((?:\w+\.)?[A-Z]\w*)\(\w+ *¦=`, "arguments have no names; if `${1}` is a struct, use braces, and a colon after each field's name"},
	{`expected '==', found '='`, `\w\((?:.*, *)?\w+ *¦=.*\)`, "arguments have no names: pass only the values, in order"},
	{`expected '==', found '='`, `^\s*[\w.]+ :?= [\w.]+ ¦= `, "set one variable at a time"},

	{`expected '\)', found ','`, `return \((.+)\)$`, "leave out the parentheses: «return ${1}»"},
	{`expected '\)', found ','`, `^\s*\((.+?)\) (:?=) (.+)$`, "leave out the parentheses: «${1} ${2} ${3}»"},
	{`expected '\)', found ','`, `[=,] ?\([^()]*¦,`, "Go has no tuples: use a list, as in `[]int{1, 2}`, or a struct"},
	{`expected operand, found '\{'`, `(?:[=(:] ?¦\{|, ¦\{.)`, "write the type before the brace, as in `map[string]int{…}`"},
	{`expected '\['`, `map¦\{`, "give the types of the keys and values, as in `map[string]int{…}`"},
	{``, `¦type\(([\w.]+)\)`, "check the type with «switch ‹m› := ${1}.(type) {» and a `case` for each"},
	{`expected \w+, found 'range'`, ``, "`range` works only in a loop, as in `for i := range 3 {`"},
	{``, `(?:\.|[/%] ?)\d+¦m?s\b`, "a duration is a whole number times a unit, as in `(1500*time.Millisecond)`"},
	{``, `(\d+)¦ms\b`, "write `${1}*time.Millisecond`"},
	{``, `(\d+)¦s\b`, "write `${1}*time.Second`"},

	{``, `(?:^\s*\w+¦:|func .*¦(?::|->)) *` + pythonType, "write Go's name for the type, such as `string`, `float64` or `[]int`, without a colon or an arrow"},
	{`missing ',' in parameter list`, `(\w+)¦: ?([\w.\[\]*]+)`, "leave out the colon before the type: `${1} ${2}`"},
	{`missing ',' in parameter list`, `¦=`, "a parameter has no default value: each call passes all arguments"},
	{``, `(func .*\)) ¦-> ?(.+?)\s*[:{]`, "leave out the arrow: `${1} ${2} {`"},
	{``, `^\s*(func .+?)¦:\s*$`, "use braces instead of the colon: `${1} {`, and `}` after the last line"},
	{`expected '\(', found '\{'`, `(func .*\w) ?¦\{`, "a function needs parentheses, even empty ones: `${1}() {`"},
	{`expected '\(', found '\.'`, `func (\w+)¦\.(\w+)`, "write the type before the method's name: `func (t *${1}) ${2}`"},
	{``, `type (\w+) ¦\{`, "say that the type is a struct: `type ${1} struct {`"},
	{`expected declaration`, `¦struct (\w+)`, "write `type ${1} struct {`"},
	{`expected type, found ':'`, `(\w+)¦: *([\w.\[\]*]+)`, "leave out the colon before the type: `${1} ${2}`"},
	{`expected ';', found ','`, `^\s*\w+ [\w.\[\]*]+¦,|struct ?\{.*¦,`, "put each field on its own line, without a comma"},

	{`missing ',' before newline`, beforeOperand + `(` + anOperand + `) // ?(` + anOperand + `)\)`, "`//` starts a comment; to divide, write «${1} / ${2}» ‖ `//` starts a comment; to divide, use `/`"},
	{`missing ',' before newline in argument list`, ``, "end this line with `)`, or with a comma if the next line continues it"},
	{`missing ',' before newline in composite literal`, `^\s*(?:[\w.]+|"[^"]*"|[\w.]*\{.*\}|[\w."]+: .*)¦?$`, "end this line with a comma, or put the closing `}` on it"},
	{`expected ';', found \w`, `^\s*(if [^{]+?) ¦(\w+[.(][^{]*)$`, "put braces around the body: «${1} { ${2} }»"},
})
