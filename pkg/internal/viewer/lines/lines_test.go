package lines

import (
	"slices"
	"testing"
)

const program = "package main\n\n//line cell-1000002:3\n// term has a comment.\nfunc (n *Node) term(i int) int {\n\treturn n.log[i].Term // `a`\n}\n\n" +
	"//line cell-7:1\nfunc (n *Node) Receive() {\n\tfor range all(n) {\n\t\tfunc() { n.term(5) }()\n\t}\n}\n\n//line initialisers:1\nfunc init() {}\n"

const stack = `goroutine 7 [running]:
runtime/debug.Stack()
	/go/src/runtime/debug/stack.go:26 +0x5e
main.(*Node).term(...)
	/tmp/cell-9/cell-1000002:5
main.(*Node).term(...)
	/tmp/cell-9/cell-1000002:5
main.(*Node).Receive-range1.func2.1({0x1, 0x2})
	cell-7:3 +0x1d
main.all[...](0xc000)
	cell-7:40 +0x1d
other.Function()
	/tmp/cell-9/other.go:12
main.main()
	cell-8:2 +0x1d
`

func TestAPanicNamesItsCallsAndTheirText(t *testing.T) {
	listing := Parse(program)
	got := listing.Quote("boom (at 3)" + Chain(Calls(stack)))
	want := "boom (at 3) (code cell 2 from the top, line 5: `return n.log[i].Term // 'a'`). " +
		"term was called by Receive (cell [7], line 3: `func() { n.term(5) }()`), which was called by all (cell [7], line 40)"
	if got != want || listing.Quote(got) != got {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	if places := Mentioned(got); !slices.Equal(places, []Place{{Unnumbered + 2, 5}, {7, 3}, {7, 40}}) {
		t.Errorf("the message mentions %v", places)
	}
}
