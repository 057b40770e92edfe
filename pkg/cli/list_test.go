//go:build !windows

package cli

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

func TestListNamesEverything(t *testing.T) {
	t.Chdir(unusedClone(t))
	var out, errs bytes.Buffer
	if code := Main([]string{"list"}, &out, &errs); code != 0 {
		t.Fatalf("exit %d: %s", code, &errs)
	}
	for _, want := range []string{"notebooks/00-start-here.ipynb", "of 100 points in 8 checks", "retransmit"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("no %q in:\n%s", want, &out)
		}
	}
}

// The exercises are still in a window of usual height when the list has ended.
func TestListKeepsExperimentsShort(t *testing.T) {
	var out, errs bytes.Buffer
	if code := Main([]string{"list"}, &out, &errs); code != 0 {
		t.Fatalf("exit %d: %s", code, &errs)
	}
	_, experiments, found := strings.Cut(out.String(), "\nExperiments")
	if lines := strings.Count(experiments, "\n"); !found || lines > 15 {
		t.Errorf("the experiments take %d lines:\n%s", lines, experiments)
	}
	for _, e := range experiment.All() {
		if !slices.Contains(strings.Fields(experiments), e.Name) {
			t.Errorf("the list lacks %s", e.Name)
		}
	}
}

func TestListJSON(t *testing.T) {
	t.Chdir(unusedClone(t))
	var out, errs bytes.Buffer
	if code := Main([]string{"list", "--json"}, &out, &errs); code != 0 {
		t.Fatalf("exit %d: %s", code, &errs)
	}
	var got inventory
	if err := json.Unmarshal(out.Bytes(), &got); err != nil {
		t.Fatal(err)
	}
	if len(got.Notebooks) < 2 || got.Notebooks[0].Title != "Why is a blockchain so hard to build?" || got.Notebooks[1].Title != "Start here" || len(got.Experiments) == 0 || len(got.Experiments[0].Params) == 0 {
		t.Errorf("%+v", got)
	}
	i := slices.IndexFunc(got.Exercises, func(e listedExercise) bool { return e.Name == "03a-exactly-once" })
	if e := got.Exercises[max(i, 0)]; e.Path != "exercises/03a-exactly-once.ipynb" || e.Points < 8 || len(e.Checks) != 8 {
		t.Errorf("%+v", e)
	}
}

func TestReleaseCheck(t *testing.T) {
	if sample.Quick() { // the clone's exercises may hold a reader's answers
		t.Chdir(changedClone(t, ""))
	}
	var out, errs bytes.Buffer
	if code := Main([]string{"release", "--check"}, &out, &errs); code != 0 || !strings.Contains(out.String(), fmt.Sprintf("%[1]d of %[1]d exercises", len(course.Exercises))) {
		t.Errorf("exit %d: %s%s", code, &out, &errs)
	}
	if code := Main([]string{"release", "--check", "--students", "x"}, &out, &errs); code != 2 {
		t.Errorf("exit %d for two contrary flags", code)
	}
}

// TestReleaseCheckFails runs in a copy of the clone's exercises and solutions
// in which an exercise was changed, and one in which it is missing.
func TestReleaseCheckFails(t *testing.T) {
	for change, want := range map[string]string{"change": "does not match its solution", "remove": "is missing"} {
		t.Chdir(changedClone(t, change))
		var out, errs bytes.Buffer
		if code := Main([]string{"release", "--check"}, &out, &errs); code != 1 || !strings.Contains(errs.String(), want) {
			t.Errorf("%s: exit %d: %s%s", change, code, &out, &errs)
		}
		errs.Reset()
		if code := Main([]string{"release"}, &out, &errs); code != 0 || strings.Contains(out.String(), "the previous version is saved as") != (change == "change") {
			t.Errorf("%s: exit %d: %s%s", change, code, &out, &errs)
		}
		out.Reset()
		if code := Main([]string{"release"}, &out, &errs); code != 0 || !strings.Contains(out.String(), "up to date") {
			t.Errorf("%s: a second time: exit %d: %s%s", change, code, &out, &errs)
		}
	}
}
