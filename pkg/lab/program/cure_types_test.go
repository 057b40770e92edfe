package program

// typesSlipped are lists, maps, strings and operators as in Python.
var typesSlipped = []slipped{
	{`%%
s := str(5)`,
		`undefined: str`,
		"write `fmt.Sprint(5)`"},
	{`%%
n := int("5")`,
		`cannot convert "5" to type int`,
		"write a number without quotes: `5`"},
	{`func f(s string) int {
	return int(s)
}`,
		`cannot convert s (variable of type string) to type int`,
		"convert the string with `n, err := strconv.Atoi(s)`"},
	{`%%
n := 5
fmt.Println(string(n))`,
		`conversion from int to string yields a string of one rune, not a string of digits`,
		"write `fmt.Sprint(n)` for its digits"},
	{`%%
list := []int{1}
list.append(2)`,
		`list.append undefined (type []int has no field or method append)`,
		"write `list = append(list, 2)`"},
	{`%%
list := []int{1}
append(list, 2)`,
		`append(list, 2) (value of type []int) is not used`,
		"`append` returns the new list, so keep it: `list = append(list, 2)`"},
	{`%%
list := []int{1}
last := list.pop()`,
		`list.pop undefined (type []int has no field or method pop)`,
		"`list[len(list)-1]` is the last element, and `list = list[:len(list)-1]` removes it"},
	{`type Client struct{ Waiting []int }

func (c *Client) f() {
	c.Waiting.pop(0)
}`,
		`c.Waiting.pop undefined (type []int has no field or method pop)`,
		"`c.Waiting[0]` is the first element, and `c.Waiting = c.Waiting[1:]` removes it"},
	{`%%
list := []int{1}
fmt.Println(list.len())`,
		`list.len undefined (type []int has no field or method len)`,
		"write `len(list)`"},
	{`%%
list := []int{1}
fmt.Println(list[-1])`,
		`invalid argument: index -1 (constant of type int) must not be negative`,
		"count from the end with `len`: `list[len(list)-1]`"},
	{`%%
list := []int{1}
fmt.Println(list[:-1])`,
		`invalid argument: index -1 (constant of type int) must not be negative`,
		"count from the end with `len`: `list[:len(list)-1]`"},
	{`%%
list := []int{1}
list += 2`,
		`invalid operation: list += 2 (mismatched types []int and untyped int)`,
		"add to a list with `list = append(list, 2)`"},
	{`%%
a, b := []int{1}, []int{2}
fmt.Println(a + b)`,
		`invalid operation: operator + not defined on a (variable of type []int)`,
		"join lists with `slices.Concat(a, b)`"},
	{`%%
a, b := []int{1}, []int{2}
fmt.Println(a == b)`,
		`invalid operation: a == b (slice can only be compared to nil)`,
		"compare lists with `slices.Equal(a, b)`"},
	{`%%
n := 1
if n {
}`,
		`non-boolean condition in if statement`,
		"write a comparison: `n != 0`"},
	{`%%
list := []int{1}
if !list {
}`,
		`invalid operation: operator ! not defined on list (variable of type []int)`,
		"compare its length: `len(list) == 0`"},
	{`%%
ages := map[string]int{}
fmt.Println(ages[1:3])`,
		`cannot slice ages (variable of type map[string]int)`,
		"a map has no order: look up one key, or go through all of them with `for key, value := range ages {`"},
	{`%%
ages := map[string]int{}
fmt.Println(ages.get("Ann", 0))`,
		`ages.get undefined (type map[string]int has no field or method get)`,
		"write `ages[\"Ann\"]`"},
	{`%%
ages := map[string]int{}
for name, age := range ages.items() {
	fmt.Println(name, age)
}`,
		`ages.items undefined (type map[string]int has no field or method items)`,
		"go through it with `for name, age := range ages {`"},
	{`%%
ages := map[string]int{}
if ages["Ann"] {
}`,
		`non-boolean condition in if statement`,
		"compare the value with something; to ask whether a map has the key, write `if _, found := ages[\"Ann\"]; found {`"},
	{`type Peer struct{ Heard int }
%%
peers := map[string]Peer{}
peers["Ann"].Heard = 3`,
		`cannot assign to struct field peers["Ann"].Heard in map`,
		"change a copy and put it back: `v := peers[\"Ann\"]`, `v.Heard = 3`, `peers[\"Ann\"] = v`"},
	{`%%
name := "Ann"
fmt.Println(name.upper())`,
		`name.upper undefined (type string has no field or method upper)`,
		"write `strings.ToUpper(name)`"},
	{`%%
n := 3
fmt.Println("n is " + n)`,
		`invalid operation: "n is " + n (mismatched types untyped string and int)`,
		"turn it into a string: `\"n is \" + fmt.Sprint(n)`"},
	{`%%
s := "a"
s += 5`,
		`invalid operation: s += 5 (mismatched types string and untyped int)`,
		"turn it into a string: `s += fmt.Sprint(5)`"},
	{`%%
s := "a"
fmt.Println(s == 'a')`,
		`invalid operation: s == 'a' (mismatched types string and untyped rune)`,
		"put a string in double quotes: `s == \"a\"`"},
	{`%%
s := "a"
fmt.Println(s[0] == "a")`,
		`invalid operation: s[0] == "a" (mismatched types byte and untyped string)`,
		"put a single character in single quotes: `s[0] == 'a'`"},
	{`%%
s := 'a'
s = "b"`,
		`cannot use "b" as rune value in assignment`,
		"a single character goes in single quotes; a longer string needs the type `string`"},
	{`%%
fmt.Println("ab" * 3)`,
		`invalid operation: "ab" * 3 (mismatched types untyped string and untyped int)`,
		"write `strings.Repeat(\"ab\", 3)`"},
	{`%%
fmt.Println("%d" % 3)`,
		`invalid operation: "%d" % 3 (mismatched types untyped string and untyped int)`,
		"write `fmt.Sprintf(\"%d\", 3)`"},
	{`%%
x := 3
fmt.Println(x ** 2)`,
		`invalid operation: cannot indirect 2`,
		"write `x * x`"},
	{`%%
x := 3.5
fmt.Println(x ** 0.5)`,
		`invalid operation: cannot indirect 0.5`,
		"write `math.Pow(x, 0.5)`, with `float64` numbers"},
	{`%%
x := 3
fmt.Println(0 < x < 5)`,
		`invalid operation: 0 < x < 5 (mismatched types untyped bool and untyped int)`,
		"compare twice: `0 < x && x < 5`"},
	{`%%
x := 3
fmt.Println(x == 1 || 2)`,
		`invalid operation: x == 1 || 2 (mismatched types untyped bool and untyped int)`,
		"write both comparisons in full: `x == 1 || x == 2`"},
	{`%%
x := 3
x == 4`,
		`x == 4 (untyped bool value) is not used`,
		"use `=` to set it: `x = 4`"},
	{`%%
x := 3
x + 1`,
		`x + 1 (value of type int) is not used`,
		"print it to see it: `fmt.Println(x + 1)`"},
	{`%%
a, b := []int{1}, []int{2}
a += b`,
		`invalid operation: operator + not defined on a (variable of type []int)`,
		"add them to the list with `a = append(a, b...)`"},
}
