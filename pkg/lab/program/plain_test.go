package program

import "testing"

func TestPlain(t *testing.T) {
	for _, test := range []struct{ message, want string }{
		{`cannot use 0.5 (untyped float constant) as int value in assignment (truncated)`, `cannot use 0.5 as int value in assignment (truncated)`},
		{`cannot use half (untyped float constant 2.5) as int value in assignment (truncated)`, `cannot use half (= 2.5) as int value in assignment (truncated)`},
		{`cannot use n (variable of type int) as *github.com/faultline-go/faultline/pkg/sim.ID value in assignment`, `cannot use n (variable of type int) as *sim.ID value in assignment`},
		{`cannot use "a.org/b.c" (untyped string constant) as int value in assignment`, `cannot use "a.org/b.c" as int value in assignment`},
		{`expected '{', found in (and 3 more errors)`, `expected '{', found in`},
		{"too many return values\n\thave (int)\n\twant ()", `too many return values; have (int); want ()`},
		{`x (value of type func[S ~[]E, E comparable](s S, v E) bool) is not used`, `x (value of type func(s S, v E) bool) is not used`},
		{`undefined: x`, `undefined: x`},
	} {
		if got := plain(test.message); got != test.want {
			t.Errorf("%s\ngot  %s\nwant %s", test.message, got, test.want)
		}
	}
}
