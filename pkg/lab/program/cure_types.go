package program

// invalid begins some messages about an expression.
const invalid = `(?:invalid operation: )?`

const (
	takeBoth = "take both values, with `_` for the one that you do not need: "
	compare  = "write a comparison: "
	noPower  = "Go has no `**`: multiply, or use `math.Pow`, which takes and returns `float64` numbers"
)

// typeSlips are what the type checker complains about.
var typeSlips = compileSlips([]slip{
	{`no new variables on left side of :=`, `^\s*([\w, ]+) := (.+)$`, "it already exists, so use `=`: «${1} = ${2}» ‖ it already exists: use `=` for a value of the same type, or choose another name"},
	{`"(.+)" imported and not used`, ``, "delete the import"},
	{`(?:label|int|u?int64|float64|string|bool)\b.*`, `^\s*\w+: ` + pythonType + ` = `, "write `var`, the name, and Go's name for the type, without a colon"},
	{`(?:label|int|u?int64|float64|string|bool)\b.*`, `^\s*(\w+): ([\w.]+) = (.+)$`, "the type comes after the name, without a colon: «var ${1} ${2} = ${3}»"},
	{`label (?:try|except|finally) `, ``, "Go has no exceptions: a function returns an `error`, and the caller checks `if err != nil { … }`"},
	{`missing return`, ``, "every path through the function must end with `return` and a value"},
	{`cannot use _ as value`, `^\s*case _`, "write `default:` for all other cases"},
	{`use of untyped nil in`, `^\s*(?:var )?(\w+) :?= nil`, "`nil` has no type of its own: write `var ${1}`, followed by the type"},

	{`(append\((` + aPlace + `), .*\)) \(value of .* is not used`, ``, "`append` returns the new list, so keep it: «${2} = ${1}»"},
	{`append\(.* is not used`, ``, "`append` returns the new list, so keep it"},
	{`(` + aPlace + `) == ([^&|=]+) \(.*bool value\) is not used`, ``, "use `=` to set it: «${1} = ${2}»"},
	{`(.+) \((?:value|variable) of type func\(\).* is not used`, ``, "call it with parentheses: «${1}()»"},
	{`(.+) \((?:value|variable) of type func\(.* is not used`, ``, "call it with parentheses: `${1}(…)`"},
	{`(.+) \(no value\) used as value`, ``, "`${1}` returns nothing: call it on its own line"},
	{`assignment mismatch: 1 variable but .+ returns 2 values`, `^\s*([\w.]+) (:?=) (` + anExpression + `)$`, takeBoth + "«${1}, _ ${2} ${3}» or «_, ${1} ${2} ${3}»"},
	{`multiple-value (?P<same>.+) \(value of type \([^,]+, [^,]+\)\) in single`, `^\s*var (\w+) = (?P<same>.+)$`, takeBoth + "«var ${2}, _ = ${1}» or «var _, ${2} = ${1}»"},
	{`(?:not enough|too many) arguments in call to sim\.Disk\.(\w+)`, ``, "ask the process for its disk: `env.Disk().${1}`"},
	{`(?:not enough|too many) arguments in call to (\S+); .*want \(\)`, ``, "pass it nothing: «${1}()»"},
	{`(?:not enough|too many) arguments in call to (\S+); .*want (\(.*\))`, ``, "`${1}` takes `${2}`"},
	{invalid + `not enough arguments for delete\((` + anOperand + `)\[(` + anExpression + `)\]\)`, ``, "separate the map and the key with a comma: «delete(${1}, ${2})»"},
	{invalid + `cannot call (?:non-function )?(len|cap|max|min|append|copy|print|make|new|delete)\b`, ``, "your variable `${1}` hides Go's own `${1}`: give it another name"},

	{`env\.Broadcast undefined`, `(?:env\.Broadcast\((` + anExpression + `)\)|$)`, "write «sim.Broadcast(env, ${1})» ‖ use the function `sim.Broadcast`"},
	{`cannot use env\.Peers\(\) .* as sim\.ID value in argument to env\.Send`, `(?:env\.Send\(env\.Peers\(\), *(` + anExpression + `)\)|$)`, "send to all of them with «sim.Broadcast(env, ${1})» ‖ send to all of them with `sim.Broadcast`"},
	{`cannot use (\S+) \((?:variable|value) of type \[\](?P<same>\S+)\) as (?P<same>\S+) value in argument to append`, `append\(` + anExpression + `,` + anExpression + `\)`, "three dots append each element: `${1}...`"},
	{`invalid argument: index (\S+) \((?:variable|value) of type float`, ``, "an index is a whole number: «int(${1})»"},
	{`invalid argument: index -(?P<same>\d+)`, `^[^-]*?` + beforeOperand + `(` + aPlace + `)\[([\w.]*:)?-(?P<same>\d+)(:?)\][^-]*$`, "count from the end with `len`: «${2}[${3}len(${2})-${1}${5}]»"},
	{`invalid argument: index -\d`, ``, "count from the end with `len`: the last index is the length minus 1"},
	{`cannot slice (\S+) \(variable of type map`, ``, "a map has no order: look up one key, or go through all of them with `for ‹key›, ‹value› := range ${1} {`"},
	{`range over .+ permits only one iteration variable`, `for (?:_, (\w+)|(\w+), _) := range (.+?) \{`, "this `range` has only one variable: «for ${1}${2} := range ${3} {»"},
	{`cannot range over (.+) \((?:value|variable) of type func\(\) (?:\[|map|u?int|string|iter)`, ``, "call it with parentheses: `range ${1}()`"},
	{`cannot range over (.+) \(variable of type float`, ``, "count with a whole number: `range int(${1})`"},

	{`non-boolean condition in`, `if ([\w.]+\[[^\]]+\]) \{`, "compare the value with something; to ask whether a map has the key, write «if _, ‹found› := ${1}; ‹found› {» ‖ compare the value with something"},
	{`non-boolean condition in`, `(?:if|for) ([\w.]+) \{`, compare + "«${1} != 0» ‖ " + compare + "«len(${1}) > 0» ‖ " + compare + "«${1} != nil»"},
	{invalid + `operator ! not defined on`, `!` + anOperand + ` *[-+*/%<>=!]`, "`!` applies only to the value next to it: put parentheses around the whole comparison"},
	{invalid + `operator ! not defined on (\S+) \(variable of type (?:u?int|float)`, ``, "compare it: `${1} == 0`"},
	{invalid + `operator ! not defined on (\S+) \(variable of type string`, ``, "compare it: `${1} == \"\"`"},
	{invalid + `operator ! not defined on (\S+) \(variable of type (?:\[\]|map)`, ``, "compare its length: `len(${1}) == 0`"},
	{invalid + `operator ! not defined on (\S+) \(variable of type \*`, ``, "compare it: `${1} == nil`"},
	{invalid + `operator % not defined on (?P<same>\S+) \(variable of type float`, beforeOperand + `(?P<same>` + anOperand + `) ?% ?(` + anOperand + `)`, "for `float64` numbers, write «math.Mod(${1}, ${3})»"},
	{invalid + `operator % not defined on \S+ \(variable of type float`, `^\s*(` + aPlace + `) %= (.+)$`, "for `float64` numbers, write «${1} = math.Mod(${1}, ${2})»"},
	{invalid + `operator \+ not defined on \S+ \(variable of type \[\]`, beforeWhole + `(` + aPlace + `) \+= (` + anOperand + `)` + afterWhole, "add them to the list with «${1} = append(${1}, ${2}...)»"},
	{invalid + `operator \+ not defined on (?P<same>\S+) \(variable of type \[\]`, beforeWhole + `(?P<same>` + anOperand + `) ?\+ ?(` + anOperand + `)` + afterWhole, "join lists with «slices.Concat(${1}, ${3})»"},
	{invalid + `operator \+ not defined on \S+ \(variable of type \[\]`, ``, "join lists with `slices.Concat`"},
	{invalid + `(` + anOperand + `) == (` + anOperand + `) \(slice can only be compared to nil`, ``, "compare lists with «slices.Equal(${1}, ${2})»"},
	{invalid + `(` + anOperand + `) != (` + anOperand + `) \(slice can only be compared to nil`, ``, "compare lists with «!slices.Equal(${1}, ${2})»"},
	{invalid + `cannot indirect`, `\*\*.*\*\*`, noPower},
	{invalid + `cannot indirect`, `[/%] ?-?(` + aPlace + `) ?\*\* ?2(?:$|[^\w.])`, "write «(${1} * ${1})»"},
	{invalid + `cannot indirect`, beforeOperand + `(` + aPlace + `) ?\*\* ?2(?:$|[^\w.])`, "write «${1} * ${1}»"},
	{invalid + `cannot indirect`, beforeOperand + `(` + anOperand + `) ?\*\* ?(-?` + anOperand + `)`, "write «math.Pow(${1}, ${2})», with `float64` numbers ‖ " + noPower},
	{invalid + `(\S+) (<=?|>=?) (` + aPlace + `|len\(` + aPlace + `\)) (<=?|>=?) (\S+) \(mismatched types untyped bool`, ``, "compare twice: «${1} ${2} ${3} && ${3} ${4} ${5}»"},
	{invalid + `(` + aPlace + `) == (\S+) \|\| (?P<same>[-\d"A-Z]\S*) \(mismatched types untyped bool and`, `^[^|]*\|\| (?P<same>-?` + anOperand + `)[^|&]*$`, "write both comparisons in full: «${1} == ${2} || ${1} == ${3}»"},
	{invalid + `(` + aPlace + `) != (\S+) && (?P<same>[-\d"A-Z]\S*) \(mismatched types untyped bool and`, `^[^&]*&& (?P<same>-?` + anOperand + `)[^|&]*$`, "write both comparisons in full: «${1} != ${2} && ${1} != ${3}»"},
	{invalid + `.* (?:\|\||&&) .* \(mismatched types untyped bool and`, ``, "each side of `&&` and `||` must be a full comparison"},

	{`cannot convert "(0|-?[1-9]\d*)" \(untyped string constant\) to type u?int`, ``, "write a number without quotes: `${1}`"},
	{`cannot convert "(-?\d*\.\d+)" \(untyped string constant\) to type float`, ``, "write a number without quotes: `${1}`"},
	{`cannot convert "-?[\d.]+" \(untyped string constant\) to type (?:u?int|float)`, ``, "write a number without quotes"},
	{`cannot convert (.+) \((?:variable|value) of type string\) to type int$`, ``, "convert the string with «‹n›, err := strconv.Atoi(${1})»"},
	{`cannot convert (.+) \((?:variable|value) of type string\) to type float64`, ``, "convert the string with «‹x›, err := strconv.ParseFloat(${1}, 64)»"},
	{`conversion from .* to string yields a string of one rune`, `string\(([\w.]+)\)`, "write `fmt.Sprint(${1})` for its digits"},

	{`(time|fmt|math|strings|slices|sim|lesson|chart|nb)\.([A-Z]\w*) undefined \(type`, ``, "your variable `${1}` hides the package: give it another name"},
	{`(\S+)\.(\w+) undefined \(type func\(\)`, ``, "call it with parentheses: «${1}().${2}»"},
	{`(\S+)\.\w+ undefined .*but does have (?:field|method) (\w+)`, ``, "write «${1}.${2}»"},
	{`unknown field \w+ in struct literal .*but does have (\w+)`, ``, "write `${1}`"},
	{invalid + `(\S+) \(variable of type (\S+)\) is not an interface`, ``, "`${1}` is known to be a `${2}`: leave out the type assertion"},
})
