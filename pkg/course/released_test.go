package course

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// wrongSolutions has the one check that an exercise's solution fails in all releases up to 4a4bc7aa.
var wrongSolutions = map[string]string{
	"06a-cap-register":   "cp-loss", // every request postpones the retransmissions
	"15a-primary-backup": "power",   // a restarted server accepts an old view
}

// The notebooks of these releases have other provided code, and some have their functions in other cells.
func TestReleasedNotebooksEarnEveryPoint(t *testing.T) {
	sample.Slow(t)
	for _, release := range []string{"e4734a0", "b3b278f", "d25d40fa", "7caf8003", "03a3186e", "7866d0fa", "0c77fe24", "85d0e9af", "4a4bc7aa"} {
		t.Run(release, func(t *testing.T) { gradeRelease(t, release) })
	}
}

func gradeRelease(t *testing.T, release string) {
	if exec.Command("git", "cat-file", "-e", release+"^{commit}").Run() != nil {
		t.Skip("this copy does not have the history")
	}
	g, err := verdict.Open(t.Context(), "../..", Exercises)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range sample.One(t, withCode()) {
		t.Run(e.Name, func(t *testing.T) {
			solved, err := exec.Command("git", "show", release+":solutions/"+e.Name+".ipynb").Output()
			if err != nil {
				t.Skip("the release does not have this exercise")
			}
			path := filepath.Join(t.TempDir(), e.Name+".ipynb")
			if err := os.WriteFile(path, solved, 0o644); err != nil {
				t.Fatal(err)
			}
			reports, err := g.Grade(t.Context(), []verdict.Submission{{Name: path, Path: path}})
			if err != nil {
				t.Fatal(err)
			}
			want := e.Max()
			fails := wrongSolutions[e.Name]
			if release == "e4734a0" && e.Name == "08a-byzantine-generals" {
				want = 85 // this solution is wrong: a commander's second order splits its lieutenants
			}
			for _, c := range reports[0].Checks {
				if c.Name == fails {
					want -= c.Points
					if c.Passed {
						t.Errorf("it passes %s", fails)
					}
				}
			}
			if v := reports[0].Verdict(); v.Score() != want {
				t.Errorf("it earns %d points: %s %+v", v.Score(), v.Problem, v.Results)
			}
		})
	}
}
