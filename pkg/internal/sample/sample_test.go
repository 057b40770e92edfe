package sample

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// isolate hides the variables with which the tests themselves were started.
func isolate(t *testing.T) {
	for _, name := range []string{"FAULTLINE_FULL", "FAULTLINE_SAMPLE", "FAULTLINE_LEFT_OUT"} {
		t.Setenv(name, "")
	}
}

func TestTheSamplesCoverEveryCase(t *testing.T) {
	isolate(t)
	var list []int
	for n := range 20 {
		list = append(list, n)
		var byOf, byHas []int
		for r := range period {
			t.Setenv("FAULTLINE_SAMPLE", strconv.Itoa(r))
			tried := Of(t, list)
			if len(tried) == 0 || len(tried) > n/period+1 {
				t.Errorf("sample %d of %d cases is %v", r, len(list), tried)
			}
			byOf = append(byOf, tried...)
			for i := range list {
				if Has(t, i, "a case") {
					byHas = append(byHas, i)
				}
			}
		}
		slices.Sort(byOf)
		slices.Sort(byHas)
		if !slices.Equal(slices.Compact(byOf), list) || !slices.Equal(byHas, list) {
			t.Errorf("of %d cases, Of tries %v and Has tries %v", len(list), byOf, byHas)
		}
	}
}

func TestOneTakesEachCaseInTurn(t *testing.T) {
	isolate(t)
	list := strings.Split("abcdefghijk", "")
	for r := range 2 * len(list) {
		t.Setenv("FAULTLINE_SAMPLE", strconv.Itoa(r))
		if got := One(t, list); len(got) != 1 || got[0] != list[r%len(list)] {
			t.Errorf("sample %d is %q", r, got)
		}
	}
}

func TestWhatIsLeftOutIsRecorded(t *testing.T) {
	isolate(t)
	path := filepath.Join(t.TempDir(), "left-out")
	t.Setenv("FAULTLINE_LEFT_OUT", path)
	t.Setenv("FAULTLINE_SAMPLE", "1")
	Of(t, []any{"a", "tried", struct{ name string }{"b"}, 7})
	Has(t, 0, "first")
	Has(t, 1, "second")
	t.Setenv("FAULTLINE_FULL", "1")
	if !Has(t, 0, "first") || len(Of(t, []int{10, 11, 12})) != 3 {
		t.Error("FAULTLINE_FULL leaves out a case")
	}
	const want = "sample 1, sample, TestWhatIsLeftOutIsRecorded: 3 of 4 cases (a; b; number 3)\n" +
		"sample 1, sample, TestWhatIsLeftOutIsRecorded: first\n"
	if got, err := os.ReadFile(path); err != nil || string(got) != want {
		t.Errorf("recorded %q, %v", got, err)
	}
}

var _ = flag.Bool("update", false, "is only looked at by the test of EndToEnd")

// TestEndToEndNeedsToBeSelected starts this test program again, in which it is an end-to-end test.
func TestEndToEndNeedsToBeSelected(t *testing.T) {
	const child = "SAMPLE_TEST_CHILD"
	if os.Getenv(child) != "" {
		EndToEnd(t)
		return
	}
	isolate(t)
	for _, c := range []struct{ flags, full, want string }{
		{"", "", "SKIP"},
		{"-test.run=.", "", "PASS"},
		{"-test.run=EndToEnd", "", "PASS"},
		{"-update", "", "PASS"},
		{"", "1", "PASS"},
		{"-test.run=. -test.short", "", "SKIP"},
	} {
		cmd := exec.Command(os.Args[0], strings.Fields("-test.v "+c.flags)...)
		cmd.Env = append(os.Environ(), child+"=1", "FAULTLINE_FULL="+c.full)
		out, err := cmd.CombinedOutput()
		if err != nil || !strings.Contains(string(out), "--- "+c.want+": "+t.Name()) {
			t.Errorf("%+v: %v\n%s", c, err, out)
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
