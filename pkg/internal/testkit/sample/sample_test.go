package sample

import (
	"flag"
	"os"
	"os/exec"
	"strings"
	"testing"
)

var _ = flag.Bool("update", false, "is only looked at by the test of Slow")

// TestSlowTestsRunWhenAskedFor starts this test program again, in which it is a slow test.
func TestSlowTestsRunWhenAskedFor(t *testing.T) {
	const child = "SAMPLE_TEST_CHILD"
	if os.Getenv(child) != "" {
		Slow(t)
		return
	}
	for flags, runs := range map[string]bool{"": slow, "-test.run=AskedFor": true, "-update": true} {
		cmd := exec.Command(os.Args[0], strings.Fields("-test.v "+flags)...)
		cmd.Env = append(os.Environ(), child+"=1")
		out, err := cmd.CombinedOutput()
		if err != nil || strings.Contains(string(out), "--- PASS: "+t.Name()) != runs {
			t.Errorf("with the flags %q: %v\n%s", flags, err, out)
		}
	}
}

func TestASampleDependsOnlyOnItsList(t *testing.T) {
	for _, c := range []struct{ list, of, one string }{
		{"", "", ""},
		{"a", "a", "a"},
		{"abc", "b", "b"},
		{"abcdefghijklmnopqrst", "dlt", "j"},
	} {
		if full {
			c.of, c.one = c.list, c.list
		}
		of, one := string(Of(t, []byte(c.list))), string(One(t, []byte(c.list)))
		if of != c.of || one != c.one {
			t.Errorf("of %q, Of tries %q and One tries %q", c.list, of, one)
		}
	}
}

func TestSeed(t *testing.T) {
	for text, want := range map[string]uint64{"": 1, "20261226000000": 20261226000000} {
		t.Setenv("FAULTLINE_SEED", text)
		if got := Seed(t); got != want {
			t.Errorf("FAULTLINE_SEED=%s gives the seed %d", text, got)
		}
	}
}
