package program

// namesSlipped are names that are unknown, new or unused.
var namesSlipped = []slipped{
	{`%%
leader = 2`,
		`undefined: leader`,
		"use `:=` to make a new variable: `leader := 2`"},
	{`%%
for i = 0; i < 3; i++ {
}`,
		`undefined: i`,
		"use `:=` to make a new variable: `for i := 0; i < 3; i++ {`"},
	{`%%
value, found = map[int]int{}[3]`,
		`undefined: value`,
		"use `:=` to make a new variable: `value, found := map[int]int{}[3]`"},
	{`%%
x := 1
x := 2
fmt.Println(x)`,
		`no new variables on left side of :=`,
		"it already exists, so use `=`: `x = 2`"},
	{`type Server struct{ votes int }

func (s *Server) f() {
	votes = 2
}`,
		`undefined: votes`,
		"a field or method needs its receiver: `s.votes`"},
	{`%%
x := 5`,
		`declared and not used: x`,
		"use `x`, or delete it"},
	{`func f(env sim.Env) int {
	first, end := env.Disk().Bounds("log")
	return end
}`,
		`declared and not used: first`,
		"use `first`, or write `_` in its place"},
	{`%%
leader := 1
if leader == 1 {
	leader := 2
}`,
		`declared and not used: leader`,
		"`:=` makes a second `leader` here; use `=` to set the one in line 2"},
	{`%%
for i, x := range []int{1} {
	fmt.Println(x)
}`,
		`declared and not used: i`,
		"write `_` in its place: `for _, x := range []int{1} {`"},
	{`%%
for i, x := range []int{1} {
	fmt.Println(i)
}`,
		`declared and not used: x`,
		"leave it out: `for i := range []int{1} {`"},
	{`func f(message any) {
	switch m := message.(type) {
	case int:
	}
}`,
		`m declared and not used`,
		"use `m` in a case, or leave out `m :=`"},
	{`%%
found := True`,
		`undefined: True`,
		"write `true`"},
	{`%%
var node sim.Node = None`,
		`undefined: None`,
		"write `nil`"},
	{`%%
if not(true) {
}`,
		`undefined: not`,
		"write `!` for `not`"},
	{`func f(message any) {
	if isinstance(message, int) {
	}
}`,
		`undefined: isinstance`,
		"write `_, ok := message.(int)`"},
	{`%%
pass`,
		`undefined: pass`,
		`delete it: a block may be empty`},
	{`func (s *Server) f() {
	self.votes = 2
}

type Server struct{ votes int }`,
		`undefined: self`,
		"in this method it is called `s`"},
	{`%%
env.Send(1, 2)`,
		`undefined: env`,
		"`env` exists only in the methods of a process"},
	{`func f(env sim.Env) {
	disk.Bounds("log")
}`,
		`undefined: disk`,
		"write `env.Disk()`"},
	{`func f(x) {
}`,
		`undefined: x`,
		"a parameter needs its type, as in `x int`"},
	{`func f(int x) {
}`,
		`undefined: x`,
		"the type comes after the name: `x int`"},
	{`func f(ages dict) {
}`,
		`undefined: dict`,
		"give the types of the keys and values, as in `map[string]int`"},
	{`type Letter struct{ To string }
%%
fmt.Println(letter{"Ann"})`,
		`undefined: letter`,
		"did you mean `Letter`?"},
	{`%%
Fmt.Println()`,
		`undefined: Fmt`,
		"did you mean `fmt`?"},
}
