//go:build !windows

package cli

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// submission writes the solution of exactly-once as a notebook of that name;
// with wrong, its bank forgets to sync.
func submission(t *testing.T, name string, wrong bool) string {
	t.Helper()
	n, err := notebook.Read("../../solutions/03a-exactly-once.ipynb")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range n.Cells {
		if wrong && c.ID == "server" {
			c.Source = strings.Replace(c.Source, "env.Disk().Sync()", "", 1)
		}
	}
	path := filepath.Join(filepath.Dir(t.TempDir()), "03a-exactly-once-"+name+".ipynb")
	if err := n.Write(path); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestGrade(t *testing.T) {
	sample.Slow(t)
	right, wrong := submission(t, "right", false), submission(t, "nosync", true)
	results := filepath.Join(t.TempDir(), "results.json")
	tests := []struct {
		args   []string
		code   int
		stdout string // a part
		stderr string // a part
	}{
		{[]string{right}, 0, "100 of 100 points", ""},
		{[]string{right, wrong, "--csv"}, 1, ",nosync,,,,50,0,50,100,", ""},
		{[]string{right, wrong, "--exercise", "04a"}, 2, "", "there is no submission of 04a-clock-sync"},
		{[]string{wrong}, 1, "replay: go run . grade", ""},
		{[]string{wrong, "--seed", "1"}, 1, "        | ", ""},
		{[]string{right, "--junit"}, 0, `<testsuites tests="8" failures="0" errors="0">`, ""},
		{[]string{right, "--gradescope", results}, 0, "", ""},
		{[]string{"--csv"}, 2, "", "grade needs a notebook"},
		{[]string{"99z"}, 2, "", "99z: there is no such notebook, folder or exercise"},
		{[]string{"none.ipynb"}, 2, "", "none.ipynb: there is no such notebook"},
		{[]string{right, "--json", "--csv"}, 2, "", "csv"},
		{[]string{right, "--seed", "0"}, 2, "", "seeds begin at 1"},
		{[]string{wrong, right, "--gradescope", results}, 0, "100 of 100 points", ""},
		{[]string{right, "--gradescope", t.TempDir()}, 2, "", "it is not a file"},
	}
	for _, x := range tests {
		var stdout, stderr bytes.Buffer
		code := Main(append([]string{"grade"}, x.args...), &stdout, &stderr)
		if code != x.code || !strings.Contains(stdout.String(), x.stdout) || !strings.Contains(stderr.String(), x.stderr) {
			t.Errorf("grade %v: exit %d\n%s%s", x.args, code, &stdout, &stderr)
		}
		if x.code == 2 && (stdout.Len() > 0 || strings.Count(stderr.String(), "\n") != 1) {
			t.Errorf("grade %v: not one sentence on stderr: %q %q", x.args, stdout.String(), stderr.String())
		}
	}
}

// TestGradeJSON holds what is written to what the design says.
func TestGradeJSON(t *testing.T) {
	sample.Slow(t)
	var stdout, stderr bytes.Buffer
	if code := Main([]string{"grade", submission(t, "nosync", true), "--json"}, &stdout, &stderr); code != 1 {
		t.Fatalf("exit %d: %s", code, &stderr)
	}
	var reports []struct {
		Submission string `json:"submission"`
		Exercise   string `json:"exercise"`
		Score      int    `json:"score"`
		MaxScore   int    `json:"max_score"`
		Checks     []struct {
			Name    string `json:"name"`
			Points  int    `json:"points"`
			Passed  bool   `json:"passed"`
			Message string `json:"message"`
			Hint    string `json:"hint"`
			Seed    uint64 `json:"seed"`
		} `json:"checks"`
		Error      string    `json:"error"`
		Student    string    `json:"student"`
		HandedIn   time.Time `json:"handed_in"`
		HandedInBy string    `json:"handed_in_by"`
		Penalty    float64   `json:"late_submission_penalty"`
		Version    string    `json:"faultline_version"`
	}
	in := json.NewDecoder(&stdout)
	in.DisallowUnknownFields()
	if err := in.Decode(&reports); err != nil || len(reports) != 1 {
		t.Fatalf("%v, %d reports", err, len(reports))
	}
	r := reports[0]
	if r.Exercise != "03a-exactly-once" || r.Score != 50 || r.MaxScore != 100 || len(r.Checks) != 8 || r.Error != "" || r.Student != "nosync" || !r.HandedIn.IsZero() {
		t.Errorf("%+v", r)
	}
	for _, c := range r.Checks {
		if c.Name == "" || c.Points == 0 || c.Message == "" || c.Passed != (c.Seed == 0) || (c.Name == "bank-crash") == (c.Hint == "") { // only the first failure gets a guess
			t.Errorf("%+v", c)
		}
	}
}

func TestGradeJSONHasOneReportForEachStudent(t *testing.T) {
	sample.Slow(t)
	dir := t.TempDir()
	for name, isWrong := range map[string]bool{"ann/first": true, "ann/second": false, "ben/only": true} {
		path := filepath.Join(dir, name+".ipynb")
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.Rename(submission(t, "moved", isWrong), path)); err != nil {
			t.Fatal(err)
		}
	}
	var stdout, stderr bytes.Buffer
	Main([]string{"grade", dir, "--json"}, &stdout, &stderr)
	var reports []struct {
		Student string
		Score   int
	}
	if err := json.Unmarshal(stdout.Bytes(), &reports); err != nil || fmt.Sprint(reports) != "[{ann 100} {ben 50}]" {
		t.Errorf("the reports are %v (%v): %s", reports, err, &stderr)
	}
}

// TestGradescopeAlwaysWritten grades what cannot be graded.
func TestGradescopeAlwaysWritten(t *testing.T) {
	dir := t.TempDir()
	bad, results := filepath.Join(dir, "03a-exactly-once.ipynb"), filepath.Join(dir, "results.json")
	if err := os.WriteFile(bad, []byte("{"), 0o644); err != nil {
		t.Fatal(err)
	}
	for path, code := range map[string]int{bad: 1, filepath.Join(dir, "none.ipynb"): 2} {
		if err := os.WriteFile(results, []byte(`{"score": 100}`), 0o644); err != nil {
			t.Fatal(err)
		}
		var stdout, stderr bytes.Buffer
		if got := Main([]string{"grade", path, "--gradescope", results}, &stdout, &stderr); got != code {
			t.Errorf("exit %d: %s", got, &stderr)
		}
		data, err := os.ReadFile(results)
		if err != nil || !strings.Contains(string(data), `"score": 0,`) || !strings.Contains(string(data), `"tests": []`) {
			t.Errorf("%s, %v", data, err)
		}
	}
}
