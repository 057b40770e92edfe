package wording

import "testing"

func TestCount(t *testing.T) {
	for _, c := range []struct {
		n          int
		noun, want string
	}{
		{0, "block", "0 blocks"},
		{1, "block", "1 block"},
		{2, "day", "2 days"},
		{1, "entry", "1 entry"},
		{21, "conflicting entry", "21 conflicting entries"},
	} {
		if got := Count(c.n, c.noun); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}
