package spelling

import "testing"

func TestDistance(t *testing.T) {
	for _, c := range []struct {
		a, b string
		want int
	}{{"", "raft", 4}, {"raft", "raft", 0}, {"rafts", "raft", 1}, {"rift", "raft", 1}, {"rfat", "raft", 1}, {"kitten", "sitting", 3}} {
		if there, back := Distance(c.a, c.b), Distance(c.b, c.a); there != c.want || back != c.want {
			t.Errorf("%q and %q: %d and %d, want %d", c.a, c.b, there, back, c.want)
		}
	}
}

func TestClosest(t *testing.T) {
	names := []string{"n", "out", "seed", "seeds", "replication"}
	for typed, want := range map[string]string{
		"sede": "seed", "SEEDS": "seeds", "repl": "replication", "N": "n", "replicashun": "replication",
		"t": "", "k": "", "colour": "", "": "",
	} {
		if got := Closest(typed, names); got != want {
			t.Errorf("%q is taken for %q, want %q", typed, got, want)
		}
	}
}
