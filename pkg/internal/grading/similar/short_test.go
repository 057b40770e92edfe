package similar

import (
	"slices"
	"strings"
	"testing"
)

func TestShortWorksAreNamedAndOnlyTheirExactCopiesReported(t *testing.T) {
	handedOut := []Cell{{1, given}}
	work := func(student, body string) Work {
		return Work{student, []Cell{{1, strings.Replace(given, `panic("not implemented")`, body, 1)}}}
	}
	const plain, commented = "env.Send(from, Pong{})", "// Answer at once.\n\tenv.Send(from, Pong{})"
	const switchedOff = "// panic(\"not implemented\")\n\tenv.Send(from, Pong{})"
	works := []Work{
		work("a", commented), work("b", commented), work("c", plain), work("d", plain),
		work("e", switchedOff), work("f", switchedOff), work("g", "// My own words.\n\t"+plain),
		{"untouched", handedOut}, {"unreadable", nil}, {"long", []Cell{{1, own}}},
	}
	if short := Short(works, handedOut); !slices.Equal(short, []int{0, 1, 2, 3, 4, 5, 6}) {
		t.Errorf("the short works are %v", short)
	}
	found := Find(works, handedOut)
	if len(found) != 1 || len(found[0]) != 1 || found[0][0].A != 0 || found[0][0].B != 1 {
		t.Fatalf("got %+v, want only a and b", found)
	}
	if p := found[0][0]; p.Share != 1 || len(p.Places) != 1 || p.Places[0].B != (Passage{1, 4, "\t" + commented}) {
		t.Errorf("got %+v", p)
	}
	copies := Closest(works, []Work{work("published", commented)}, handedOut)
	if len(copies) != 2 || copies[0].A != 0 || copies[1].A != 1 {
		t.Errorf("the copies of the published solution are %+v", copies)
	}
}
