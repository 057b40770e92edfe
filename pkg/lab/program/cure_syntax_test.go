package program

const (
	specialSpace = "this line has a special space, from pasted text or Option+Space: replace it with an ordinary space"
	invisible    = "this line has an invisible character, probably from pasted text: delete it, or type the line again"
)

// syntaxSlipped are words and signs of Python, and characters that cannot be seen.
var syntaxSlipped = []slipped{
	{"func f()\u00a0{\n}", `illegal character U+00A0`, specialSpace},
	{"%%\nfor i := range\u202f3 {\n}", `illegal character U+202F`, specialSpace},
	{"%%\n\u3000x := 1", `illegal character U+3000`, specialSpace},
	{"%%\nx := 1\n\u00a0\n", `illegal character U+00A0`, specialSpace},
	{"%%\nfmt.Print\u200bln(1)", `illegal character U+200B`, invisible},
	{"\u2060type T struct{}", `illegal character U+2060`, invisible},
	{"%%\nx := 1\u00ad0", `illegal character U+00AD`, invisible},
	{"%%\nx := 1\ufe0f", "illegal character U+FE0F '\ufe0f'", invisible},
	{"type T int\n\ufefffunc f() {}", `illegal byte order mark`, invisible},
	{"%%\nx := 1 // o\ufeffne", `illegal byte order mark`, invisible},
	{"%%\nx := 1 € 2", `illegal character U+20AC '€'`, ""},
	{`%%
fmt.Println('hello')`,
		`illegal rune literal`,
		"put a string in double quotes: `\"hello\"`"},
	{`%%
s := ''`,
		`illegal rune literal`,
		"put a string in double quotes: `\"\"`"},
	{`%%
fmt.Println(f"{n} of {total:.1f}")`,
		`missing ',' in argument list`,
		"Go has no f-strings: write `fmt.Sprintf(\"%v of %.1f\", n, total)`"},
	{`%%
s := f'{n}'`,
		`illegal rune literal`,
		"Go has no f-strings: write `fmt.Sprintf(\"%v\", n)`"},
	{`%%
x := 3 # three`,
		`illegal character U+0023 '#'`,
		"start a comment with `//`"},
	{`%%
for i in range(1, n):
    fmt.Println(i)`,
		`expected '{', found in`,
		"write `for i := 1; i < n; i++ {`, and `}` after the last line"},
	{`%%
for i in range(10, 0, -2):
    fmt.Println(i)`,
		`expected '{', found in`,
		"write `for i := 10; i > 0; i -= 2 {`, and `}` after the last line"},
	{`%%
for (i := 0; i < 3; i++) {
}`,
		`expected ')', found ':='`,
		"leave out the parentheses: `for i := 0; i < 3; i++ {`"},
	{`%%
if x == 1
{
}`,
		`unexpected newline, expecting { after if clause`,
		"put the `{` at the end of this line"},
	{`%%
if x = 1 {
}`,
		`expected boolean expression, found assignment`,
		"use `==` to compare: `if x == 1 {`"},
	{`func f(x: int) {
}`,
		`missing ',' in parameter list`,
		"leave out the colon before the type: `x int`"},
	{`func f(x int = 3) {
}`,
		`missing ',' in parameter list`,
		`a parameter has no default value: each call passes all arguments`},
	{`func f()
{
}`,
		`unexpected semicolon or newline before {`,
		"put the `{` at the end of the line above"},
	{`type Server {
	N int
}`,
		`expected type, found '{'`,
		"say that the type is a struct: `type Server struct {`"},
	{`type Server struct {
	N: int
}`,
		`expected type, found ':'`,
		"leave out the colon before the type: `N int`"},
	{`import math as m`,
		`import path must be a string`,
		`delete this line: packages need no import here`},
	{`from math import sqrt`,
		`expected declaration, found from`,
		`delete this line: packages need no import here`},
	{`%%
import math`,
		`expected statement, found 'import'`,
		`delete this line: packages need no import here`},
	{`%%
if a and b {
}`,
		`expected ';', found and`,
		"write `&&` for `and`"},
	{`%%
fmt.Println(a or b)`,
		`missing ',' in argument list`,
		"write `||` for `or`"},
	{`%%
if not found {
}`,
		`expected ';', found found`,
		"write `!` for `not`"},
	{`%%
if leader is None {
}`,
		`expected ';', found is`,
		"write `== nil` for `is None`"},
	{`%%
if leader is not None {
}`,
		`expected ';', found is`,
		"write `!= nil` for `is not None`"},
	{`%%
if 3 in votes {
}`,
		`expected ';', found in`,
		"write `slices.Contains(votes, 3)`"},
	{`%%
if 3 not in votes {
}`,
		`expected ';', found not`,
		"write `!slices.Contains(votes, 3)`"},
	{`%%
y := x++`,
		`expected ';', found '++'`,
		"`x++` is a statement, not a value: put it on its own line"},
	{`%%
fmt.Println(x++)`,
		`missing ',' in argument list`,
		"`x++` is a statement, not a value: put it on its own line"},
	{`%%
++x`,
		`expected statement, found '++'`,
		"write `x++`"},
	{`%%
x **= 2`,
		`expected operand, found '*='`,
		"write `x = math.Pow(x, 2)`, with `float64` numbers"},
	{`%%
fmt.Println(x // 2)`,
		`missing ',' before newline in argument list`,
		"`//` starts a comment; to divide, write `x / 2`"},
	{`%%
y := 1 if x > 2 else 3`,
		`expected ';', found 'if'`,
		"write `y := 3`, and below it `if x > 2 { y = 1 }`"},
	{`func f(x int) int {
	return 1 if x > 2 else 3
}`,
		`expected ';', found 'if'`,
		"write `if x > 2 { return 1 }`, and below it `return 3`"},
	{`%%
y := x > 2 ? 1 : 3`,
		`illegal character U+003F '?'`,
		"Go has no `? :`; write `if … { … } else { … }`"},
	{`%%
squares := [x*x for x in list]`,
		`expected ']', found 'for'`,
		"start with an empty list, and `append` to it in a loop"},
	{`%%
raise ValueError("no leader")`,
		`expected ';', found ValueError`,
		"return an `error` instead; to stop at once, call `panic(\"…\")`"},
	{`%%
assert x == 2, "why"`,
		`expected ';', found x`,
		"write `if !(x == 2) { panic(\"…\") }`"},
	{`%%
del ages["Ann"]`,
		`expected ';', found ages`,
		"write `delete(ages, \"Ann\")`"},
	{`%%
print x`,
		`expected ';', found x`,
		"write `fmt.Println(x)`"},
	{`%%
int x = 3`,
		`expected ';', found x`,
		"the type comes after the name: `var x int = 3`"},
	{`%%
type := 3`,
		`expected a name, found ':='`,
		"`type` is a Go keyword: choose another name"},
	{`%%
list := [1, 2]`,
		`unexpected comma; expecting ]`,
		"say what the list holds: `[]int{1, 2}`"},
	{`%%
list := []`,
		`expected type, found newline`,
		"say what the list will hold, as in `[]int{}`"},
	{`%%
pair := (1, 2)`,
		`expected ')', found ','`,
		"Go has no tuples: use a list, as in `[]int{1, 2}`, or a struct"},
	{`%%
a, b := f(n=1)`,
		`expected '==', found '='`,
		`arguments have no names: pass only the values, in order`},
	{`type Letter struct{ To string }
%%
l := Letter(To="Ann")`,
		`expected '==', found '='`,
		"arguments have no names; if `Letter` is a struct, write `Letter{To: \"Ann\"}`"},
	{`type Number struct{ N int }

func f(message any) {
	if type(message) == Number {
	}
}`,
		`expected operand, found 'type'`,
		"check the type with `switch m := message.(type) {` and a `case` for each"},
	{`type Number struct{ N int }

func f(message any) {
	if message == Number{} {
	}
}`,
		`expected ';', found '{'`,
		"put parentheses around the value: `(Number{})`"},
	{`func f(env sim.Env) {
	env.SetTimer("retry", 20ms)
}`,
		`missing ',' in argument list`,
		"write `20*time.Millisecond`"},
	{`func f() {
	"""Does nothing."""
}`,
		`expected ';', found "Does nothing."`,
		"start a comment with `//`; a string of several lines goes between backquotes"},
}
