package program

// blocksSlipped are loops, conditions, functions and their braces.
var blocksSlipped = []slipped{
	{`fmt.Println("hello")`,
		`expected declaration, found fmt`,
		"put a line `%%` above the statements that should run"},
	{`leader := 2`,
		`expected declaration, found leader`,
		"put a line `%%` above the statements that should run"},
	{`leader := 2
%%
fmt.Println(leader)`,
		`expected declaration, found leader`,
		"move it below the line `%%`, where statements run"},
	{`%%
for i in range(10):
    fmt.Println(i)`,
		`expected '{', found in`,
		"write `for i := range 10 {`, and `}` after the last line"},
	{`%%
for peer in peers:
    fmt.Println(peer)`,
		`expected '{', found in`,
		"write `for _, peer := range peers {`, and `}` after the last line"},
	{`%%
for i, peer in enumerate(peers):
    fmt.Println(peer)`,
		`expected 1 expression`,
		"write `for i, peer := range peers {`, and `}` after the last line"},
	{`%%
for name, age in ages.items():
    fmt.Println(name)`,
		`expected 1 expression`,
		"write `for name, age := range ages {`, and `}` after the last line"},
	{`%%
for i := 0; i < 3; i++:
    fmt.Println(i)`,
		`expected '{', found ':'`,
		"use braces instead of the colon: `for i := 0; i < 3; i++ {`, and `}` after the last line"},
	{`%%
x := range(3)`,
		`expected operand, found 'range'`,
		"`range` works only in a loop, as in `for i := range 3 {`"},
	{`%%
while x < 3:
    x++`,
		`expected ';', found x`,
		"Go writes `while` as `for`: `for x < 3 {`"},
	{`%%
while True {
}`,
		`expected ';', found True`,
		"write an endless loop as `for {`"},
	{`%%
if x == 1:
    x = 2`,
		`illegal label declaration`,
		"use braces instead of the colon: `if x == 1 {`, and `}` after the last line"},
	{`%%
if x == 1: x = 2`,
		`illegal label declaration`,
		"use braces instead of the colon: `if x == 1 { x = 2 }`"},
	{`%%
if x == 1 {
} elif x == 2 {
}`,
		`expected ';', found elif`,
		"Go writes `elif` as `else if`: `} else if x == 2 {`"},
	{`%%
if x == 1 {
}
else {
}`,
		`expected statement, found 'else'`,
		"put `else` on the line of the closing brace: `} else {`"},
	{`%%
if x == 1 {
} else:
    x = 2`,
		`expected if statement or block, found ':'`,
		"use braces instead of the colon: `} else {`"},
	{`%%
if x == 1 fmt.Println(x)`,
		`expected ';', found fmt`,
		"put braces around the body: `if x == 1 { fmt.Println(x) }`"},
	{`def f(x):
    return x`,
		`expected declaration, found def`,
		"give the parameters and the result a type, and use braces, as in `func f(x int) int { … }`"},
	{`def receive(self, message):
    pass`,
		`expected declaration, found def`,
		"write a method outside the type: `func (t *T) receive() { … }`"},
	{`func f() {
	def g(x):
		return x
}`,
		`expected ';', found g`,
		"inside a function, or below `%%`, write `g := func(x int) int { … }`"},
	{`func f(x int):
    return`,
		`expected ';', found ':'`,
		"use braces instead of the colon: `func f(x int) {`, and `}` after the last line"},
	{`func f(x int) -> int {
	return x
}`,
		`expected ';', found '-'`,
		"leave out the arrow: `func f(x int) int {`"},
	{`func f {
}`,
		`expected '(', found '{'`,
		"a function needs parentheses, even empty ones: `func f() {`"},
	{`Func f() {
}`,
		`expected declaration, found Func`,
		"did you mean `func`?"},
	{`class Server:
    pass`,
		`expected declaration, found class`,
		"Go has no classes: put the fields in `type Server struct { … }`, and write each method as `func (t *Server) name() { … }`"},
	{`type Server struct {
	N int,
	M int
}`,
		`expected ';', found ','`,
		`put each field on its own line, without a comma`},
	{`%%
square := lambda x: x * x`,
		`expected ';', found x`,
		"write out an anonymous function, as in `func(x int) int { return x * x }`"},
	{`%%
except ValueError as e:
    x = 2`,
		`expected ';', found ValueError`,
		"Go has no exceptions: a function returns an `error`, and the caller checks `if err != nil { … }`"},
	{`%%
var x := 3`,
		`expected type, found ':='`,
		"`var` takes no colon: `var x = 3`"},
	{`%%
ages := {"Ann": 3}`,
		`expected operand, found '{'`,
		"write the type before the brace, as in `map[string]int{…}`"},
	{`type Letter struct{ To string }
%%
l := Letter{To = "Ann"}`,
		`expected '==', found '='`,
		"set a field with a colon: `To: \"Ann\"`"},
	{`%%
list := []int{
	1,
	2
}`,
		`missing ',' before newline in composite literal`,
		"end this line with a comma, or put the closing `}` on it"},
	{`%%
fmt.Println(1`,
		`missing ',' before newline in argument list`,
		"end this line with `)`, or with a comma if the next line continues it"},
	{`func f() {
	for i := range 3 {
		fmt.Println(i)
}`,
		`expected '}', found 'EOF'`,
		"the `{` in line 2 is never closed: `for i := range 3 {`"},
	{`%%
for i := range 3 {
	fmt.Println(i)`,
		`expected '}', found 'EOF'`,
		"the `{` in line 2 is never closed: `for i := range 3 {`"},
	{`type T struct{}

func (t T) f() {
	if true {
		fmt.Println()
}

func (t T) g() {
}`,
		`expected ';', found '{'`,
		"a `}` is missing above: the `{` in line 4 is never closed"},
	{`func f() {
	func g() {
	}
}`,
		`expected '(', found g`,
		"inside a function, write `g := func(…) { … }`"},
	{`%%
func g() {
}`,
		`expected '(', found g`,
		"move the function `g` above the line `%%`"},
	{`func f() {
	if true {
	}
	}
	fmt.Println()
}`,
		`expected declaration, found fmt`,
		"the `}` in line 4 already closes the function: there is one too many"},
	{`func f() {
}
}`,
		`expected declaration, found '}'`,
		"there is one `}` too many"},
}
