package verdict

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// edited is the solution of exactly-once with a text replaced in one cell, and the
// place where the last line that holds mark then is.
func edited(t *testing.T, old, replacement, mark string) (s collect.Submission, place string) {
	t.Helper()
	n, err := notebook.Read(filepath.Join(repository, "solutions", "03a-exactly-once.ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	for i, c := range n.CodeCells() {
		if !strings.Contains(c.Source, old) {
			continue
		}
		c.Source = strings.Replace(c.Source, old, replacement, 1)
		before := c.Source[:strings.LastIndex(c.Source, mark)]
		place = fmt.Sprintf("Code cell %d from the top, line %d: ", i+1, strings.Count(before, "\n")+1)
		break
	}
	if place == "" {
		t.Fatalf("the solution does not contain %q", old)
	}
	return submit(t, append(n.Cells, solutionCell("var lock sync.Mutex"))...), place
}

// TestUnsimulated grades what people write who know Go from servers. The hint of
// each failed check begins with the cause; a check that passes has none.
func TestUnsimulated(t *testing.T) {
	sample.Slow(t)
	const timer, count = `env.SetTimer("retry", 200*time.Millisecond)`, "c.Last++"
	tests := []struct {
		name, old, replacement string
		mark                   string // which is to be found; "" if the submission is right
		says                   string
	}{
		{"sleeps in a goroutine", timer, "go func() {\n\t\t\ttime.Sleep(200 * time.Millisecond)\n\t\t\tc.transmit(env)\n\t\t}()", "go func", "A goroutine has no place in a simulated process"},
		{"sleeps", timer, "time.Sleep(200 * time.Millisecond)\n\t\tenv.Send(exactlyonce.Bank, c.Waiting[0])", "time.Sleep", "`time.Sleep` does not wait in a simulated process: use `env.SetTimer`"},
		{"after func", timer, "time.AfterFunc(200*time.Millisecond, func() { c.transmit(env) })", "time.AfterFunc", "`time.AfterFunc` does not run in a simulated process: use `env.SetTimer`."},
		{"locks twice", count, "lock.Lock()\n\tlock.Lock()\n\tc.Last++", "lock.Lock", "`lock.Lock` waits for ever, because `lock` is locked already"},
		{"map order", count, "for k := range map[int]int{1: 1, 2: 2, 3: 3, 4: 4, 5: 5} {\n\t\tif k == 3 {\n\t\t\tenv.Send(exactlyonce.Bank, exactlyonce.Request{Number: 1 << 40})\n\t\t}\n\t\tbreak\n\t}\n\tc.Last++", "for k", "The order of a map differs from run to run"},
		{"looks at the clock, and is right", count, "fmt.Println(time.Now())\n\tlock.Lock()\n\tdefer lock.Unlock()\n\tc.Last++", "", ""},
	}
	tests = sample.Of(t, tests)
	submissions, places := make([]collect.Submission, len(tests)), make([]string, len(tests))
	for i, x := range tests {
		submissions[i], places[i] = edited(t, x.old, x.replacement, x.mark)
	}
	reports, err := grader(t).Grade(t.Context(), submissions)
	if err != nil {
		t.Fatal(err)
	}
	for i, x := range tests {
		r := reports[i]
		if r.Error != "" || r.Full() != (x.mark == "") {
			t.Errorf("%s: %d of %d points, %s", x.name, r.Score, r.MaxScore, r.Error)
		}
		for _, c := range r.Checks {
			if c.Passed && c.Hint != "" || !c.Passed && !strings.HasPrefix(c.Hint, places[i]+x.says) {
				t.Errorf("%s, %s, passed %v: %s", x.name, c.Name, c.Passed, c.Hint)
			}
		}
	}
}

// TestUnsimulatedElsewhere leaves hints alone where only code that the submission
// does not need sleeps, and where processes would share a variable in a notebook.
func TestUnsimulatedElsewhere(t *testing.T) {
	sample.Slow(t)
	counting := strings.Replace(changed(t, "noretry"), "c.Last++", "if calls++; calls > 1<<20 {\n\t\treturn\n\t}\n\tc.Last++", 1) + "\nvar calls int\n"
	scratch := code("type Other struct{}\nfunc (Other) Start(env sim.Env) { time.Sleep(1) }\nfunc (Other) Receive(env sim.Env, from sim.ID, m any) {}")
	r := graded(t, submit(t, solutionCell(counting), scratch))
	if r.Full() || r.Error != "" {
		t.Errorf("%+v", r)
	}
	for _, c := range r.Checks {
		if strings.HasPrefix(c.Hint, "Cell") {
			t.Errorf("%s: %s", c.Name, c.Hint)
		}
	}
}
