package main

import (
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/course/update"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// The documented command takes a used clone of a release to the last commit of this repository.
func TestUpgradeFromTheRelease(t *testing.T) {
	sample.Slow(t)
	for _, release := range []string{"7caf8003", "03a3186e", "7866d0fa", "0c77fe24", "85d0e9af", "4a4bc7aa", "b5dc9634"} {
		t.Run(release, func(t *testing.T) { upgradeFrom(t, release) })
	}
}

func upgradeFrom(t *testing.T, release string) {
	here := repository{t, "../../../.."}
	if !(&clone{dir: here.dir}).succeeds("cat-file", "-e", release+"^{commit}") {
		t.Skip("this copy does not have the history")
	}
	command := regexp.MustCompile("```sh\n(.*)\n```").FindStringSubmatch(here.read("docs/reference/compatibility.md"))[1]
	origin, r := repository{t, t.TempDir()}, repository{t, t.TempDir()}
	here.git("clone", "-q", "--bare", "--shared", ".", origin.dir)
	origin.git("update-ref", "refs/heads/course", release)
	r.git("clone", "-q", "--shared", "--branch", "course", origin.dir, ".")
	origin.git("update-ref", "refs/heads/course", here.git("rev-parse", "HEAD"))

	lessons := strings.Fields(r.git("ls-files", "notebooks/*.ipynb"))
	written := map[string][]string{}
	for i, name := range lessons {
		written[name] = use(t, filepath.Join(r.dir, name), i)
	}
	const exercise = "exercises/03a-exactly-once.ipynb"
	solved := r.read("solutions/03a-exactly-once.ipynb")
	r.put(map[string]string{exercise: solved})

	cmd := exec.Command("sh", "-c", command)
	cmd.Dir = filepath.Join(r.dir, "notebooks")
	if out, err := cmd.CombinedOutput(); err != nil || r.git("rev-parse", "HEAD") != here.git("rev-parse", "HEAD") {
		t.Fatalf("%v: %s", err, out)
	}
	r.expect(map[string]string{exercise: solved})
	if status := r.git("status", "--porcelain", "--", ":!notebooks", ":!"+exercise); status != "" {
		t.Errorf("git reports changes:\n%s", status)
	}
	text := func(commit, name string) string {
		return update.Fingerprint(name, []byte((&clone{dir: r.dir}).run("show", commit+":"+name)))
	}
	for _, name := range lessons {
		now, kept := r.read(name), r.read("backups/"+strings.TrimSuffix(filepath.Base(name), ".ipynb")+"-backup-*")
		if latest := text("HEAD", name); latest != text(release, name) && update.Fingerprint(name, []byte(now)) != latest {
			t.Errorf("%s has not been updated", name)
		}
		if len(written[name]) == 0 && kept != "" {
			t.Errorf("%s had only been run, but was copied", name)
		}
		for _, mark := range written[name] {
			if !strings.Contains(now+kept, mark) {
				t.Errorf("%s has lost %q", name, mark)
			}
		}
	}
}

// use runs a lesson. It bets, and by its number also edits or guesses. It returns what it has written.
func use(t *testing.T, path string, number int) (marks []string) {
	n, err := notebook.Read(path)
	if err != nil {
		t.Fatal(err)
	}
	mark := func(c *notebook.Cell) string {
		marks = append(marks, "mine in "+c.ID+".")
		return marks[len(marks)-1]
	}
	question := regexp.MustCompile(`"question":"([^"\\]*)"`)
	for i, c := range n.Cells {
		if c.Type == notebook.Code {
			c.ExecutionCount += 100
		}
		switch {
		case number%3 == 1 && i == 0:
			c.Source += mark(c)
		case number%3 == 0 && strings.Contains(c.Source, notebook.Predict):
			c.Metadata = map[string]any{"faultline_guess": mark(c)}
		}
		for _, output := range c.Outputs {
			m := question.FindStringSubmatch(output.String("application/vnd.faultline.scene+json"))
			if m != nil && number != 2 { // one lesson is only run
				c.Metadata = map[string]any{"faultline_scenes": map[string]any{m[1]: map[string]any{"guess": mark(c), "goals": []any{}}}}
			}
		}
	}
	if err := n.Write(path); err != nil {
		t.Fatal(err)
	}
	return marks
}
