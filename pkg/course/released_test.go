package course

import (
	"fmt"
	"go/scanner"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
	"github.com/faultline-go/faultline/pkg/lab/setup"
	"github.com/faultline-go/faultline/pkg/lab/toolchain"
)

// releases are the released commits, the oldest first.
var releases = []string{"e4734a0", "b3b278f", "d25d40fa", "7caf8003", "03a3186e", "7866d0fa", "0c77fe24", "85d0e9af", "4a4bc7aa", "b5dc9634"}

// released returns a file as a release has it.
func released(t *testing.T, release, path string) []byte {
	t.Helper()
	if exec.Command("git", "cat-file", "-e", release+"^{commit}").Run() != nil {
		t.Skip("this copy does not have the history")
	}
	content, err := exec.Command("git", "show", release+":"+path).Output()
	if err != nil {
		t.Skip("the release does not have", path)
	}
	return content
}

// wrongSolutions has the one check that an exercise's solution fails in all releases up to 4a4bc7aa.
var wrongSolutions = map[string]string{
	"06a-cap-register":   "cp-loss", // every request postpones the retransmissions
	"15a-primary-backup": "power",   // a restarted server accepts an old view
}

// The notebooks of these releases have other provided code, and some have their functions in other cells.
// Each notebook is read as the grader reads it, and each distinct program is graded once.
func TestReleasedNotebooksEarnEveryPoint(t *testing.T) {
	sample.Slow(t)
	graded := map[string]bool{}
	for _, release := range releases {
		t.Run(release, func(t *testing.T) { gradeRelease(t, release, graded) })
	}
}

// programOf returns the tokens of the code that the grader takes from a notebook.
func programOf(t *testing.T, e *exercise.Exercise, text []byte) string {
	t.Helper()
	n, err := notebook.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	source, err := verdict.Extract(n, e)
	if err != nil {
		return string(text) // the grader may still complete it
	}
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(source.Code)), source.Code, nil, 0)
	var tokens strings.Builder
	for _, kind, literal := s.Scan(); kind != token.EOF; _, kind, literal = s.Scan() {
		fmt.Fprintln(&tokens, kind, literal)
	}
	return tokens.String()
}

// gradeRelease grades the solutions of a release whose programs are not in graded, and adds them to it.
func gradeRelease(t *testing.T, release string, graded map[string]bool) {
	g, err := verdict.Open(t.Context(), "../..", Exercises)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range sample.One(t, withCode()) {
		t.Run(e.Name, func(t *testing.T) {
			text := released(t, release, "solutions/"+e.Name+".ipynb")
			code := programOf(t, e, text)
			if graded[code] {
				t.Skip("an earlier release has the same program")
			}
			graded[code] = true
			report := gradeText(t, g, e.Name, text)
			want, fails := e.Max(), ""
			if slices.Index(releases, release) <= slices.Index(releases, "4a4bc7aa") {
				fails = wrongSolutions[e.Name]
			}
			if release == "e4734a0" && e.Name == "08a-byzantine-generals" {
				want = 85 // this solution is wrong: a commander's second order splits its lieutenants
			}
			for _, c := range report.Checks {
				if c.Name == fails {
					want -= c.Points
					if c.Passed {
						t.Errorf("it passes %s", fails)
					}
				}
			}
			if v := report.Shown(); v.Score() != want {
				t.Errorf("it earns %d points: %s %+v", v.Score(), v.Problem, v.Results)
			}
		})
	}
}

func gradeText(t *testing.T, g *verdict.Grader, name string, text []byte) verdict.Verdict {
	t.Helper()
	path := filepath.Join(t.TempDir(), name+".ipynb")
	if err := os.WriteFile(path, text, 0o644); err != nil {
		t.Fatal(err)
	}
	reports, err := g.Grade(t.Context(), []collect.Submission{{Name: path, Path: path}})
	if err != nil {
		t.Fatal(err)
	}
	return reports[0]
}

// An exercise invites students to change its provided cells, and to try their nodes out.
func TestAnEditedOldNotebookEarnsEveryPoint(t *testing.T) {
	sample.Slow(t)
	const (
		name     = "03a-exactly-once"
		client   = "type Client struct {"
		transmit = "func (c *Client) transmit(env sim.Env) {"
		run      = "exactlyonce.Run(`loss`, 1, new(Client), new(Server))"
	)
	solved := string(released(t, "03a3186e", "solutions/"+name+".ipynb"))
	g, err := verdict.Open(t.Context(), "../..", Exercises)
	if err != nil {
		t.Fatal(err)
	}
	for edit, pairs := range map[string][]string{
		"an added field":                {client, client + " sent int;", transmit, transmit + " c.sent++;"},
		"a demonstration in a variable": {transmit, "var trace = " + run + "; " + transmit},
		"a demonstration in a method":   {transmit, `func (c *Client) show() { ` + run + ` }\n` + transmit},
	} {
		t.Run(edit, func(t *testing.T) {
			for i := 0; i < len(pairs); i += 2 {
				if !strings.Contains(solved, pairs[i]) {
					t.Fatalf("the solution lacks %q", pairs[i])
				}
			}
			if report := gradeText(t, g, name, []byte(strings.NewReplacer(pairs...).Replace(solved))); !report.Full() {
				t.Errorf("it earns %d points: %s %s", report.Score, report.Error, report.Note)
			}
		})
	}
}

// Released exercises use names that no page of the manual shows, and this test keeps them exported.
func TestEveryCellOfAReleasedExerciseTypeChecks(t *testing.T) {
	sample.Slow(t)
	goCommand, err := exec.LookPath("go")
	if err != nil {
		t.Fatal(err)
	}
	home := setup.Home{Root: rootOf(t)}
	tools, err := toolchain.Open(t.Context(), toolchain.Options{
		Go: goCommand, Root: home.Root, Index: filepath.Join(t.TempDir(), "index"), Packages: home.CellImports,
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, release := range releases {
		for _, e := range withCode() {
			t.Run(release+"/"+e.Name, func(t *testing.T) {
				n, err := notebook.Parse(released(t, release, "exercises/"+e.Name+".ipynb"))
				if err != nil {
					t.Fatal(err)
				}
				kernel, sent := program.Book{Packages: tools}, sentToKernel(t, n, "")
				for i, c := range sent.Cells {
					if c.Text {
						continue
					}
					if out := kernel.Run(program.Run{ID: c.ID, Number: i + 1, Source: c.Source, Notebook: sent}); len(out.Problems) > 0 {
						t.Errorf("cell %s: %v", c.ID, out.Problems)
					}
				}
			})
		}
	}
}
