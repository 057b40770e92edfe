package main

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/course/update"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestMain(m *testing.M) {
	for name, value := range map[string]string{
		"GIT_CONFIG_GLOBAL": os.DevNull, "GIT_AUTHOR_NAME": "A", "GIT_AUTHOR_EMAIL": "a@example.org",
		"GIT_COMMITTER_NAME": "A", "GIT_COMMITTER_EMAIL": "a@example.org",
	} {
		os.Setenv(name, value)
	}
	os.Exit(m.Run())
}

// repository is a clone in a test.
type repository struct {
	t   *testing.T
	dir string
}

func (r repository) git(args ...string) string {
	r.t.Helper()
	g := clone{dir: r.dir}
	out := g.line(args...)
	if g.err != nil {
		r.t.Fatal(g.err)
	}
	return out
}

// put writes files. It removes those whose content is "".
func (r repository) put(files map[string]string) {
	r.t.Helper()
	for name, content := range files {
		path := filepath.Join(r.dir, name)
		err := update.Write(path, []byte(content))
		if err == nil && content == "" {
			err = os.Remove(path)
		}
		if err != nil {
			r.t.Fatal(err)
		}
	}
}

func (r repository) commit() {
	r.git("add", "-A")
	r.git("commit", "-qm", "work")
}

// read returns the contents of the files that match a pattern.
func (r repository) read(pattern string) (text string) {
	names, _ := fs.Glob(os.DirFS(r.dir), pattern)
	for _, name := range names {
		data, _ := os.ReadFile(filepath.Join(r.dir, name))
		text += string(data)
	}
	return text
}

func (r repository) expect(files map[string]string) {
	r.t.Helper()
	for name, want := range files {
		if got := r.read(name); got != want {
			r.t.Errorf("%s is %q, want %q", name, got, want)
		}
	}
}

func cell(source string, count int) string {
	const form = `{"nbformat": 4, "nbformat_minor": 5, "metadata": {}, "cells": [{"cell_type": "code", "metadata": {}, "source": %q, "outputs": [], "execution_count": %d}]}`
	return fmt.Sprintf(form, source, count)
}

var old, fresh, run, edited = cell("old", 1), cell("new", 1), cell("old", 7), cell("mine", 7)

const list = "pkg/course/course.go"

// behind returns a repository whose branch "course" is one commit ahead.
func behind(t *testing.T) repository {
	r := repository{t, t.TempDir()}
	r.git("init", "-q", "-b", "course")
	before := map[string]string{".gitignore": "/.faultline/\n", "pkg/a.go": "old", "README.md": "old", "notebooks/same.ipynb": old}
	after := map[string]string{"pkg/a.go": "new", "notebooks/further/new.ipynb": fresh, "notebooks/clash.ipynb": fresh}
	before[list], after[list] = "old\n1\n2\n3\n", "new\n1\n2\n3\n"
	before[generatedList], after[generatedList] = "old", ""
	before["pkg/gone.go"], after["pkg/gone.go"] = "old", ""
	after["pkg/new.go"] = "new"
	for _, name := range []string{"notebooks/read", "notebooks/run", "notebooks/edited é", "notebooks/deleted", "exercises/run", "exercises/solved", "exercises/renamed"} {
		before[name+".ipynb"], after[name+".ipynb"] = old, fresh
	}
	for _, name := range []string{"notebooks/gone-run", "notebooks/gone-edited", "exercises/gone"} {
		before[name+".ipynb"], after[name+".ipynb"] = old, ""
	}
	r.put(before)
	r.commit()
	r.git("branch", "mine")
	r.put(after)
	r.commit()
	r.git("checkout", "-q", "mine")
	return r
}

func TestUpgradeKeepsTheReadersWork(t *testing.T) {
	for name, keep := range map[string]func(repository){
		"saved":     func(repository) {},
		"added":     func(r repository) { r.git("add", "-A") },
		"committed": repository.commit,
	} {
		t.Run(name, func(t *testing.T) {
			r := behind(t)
			r.put(map[string]string{
				"README.md": "mine", "notebooks/same.ipynb": edited, "notebooks/own.ipynb": edited, "notebooks/clash.ipynb": edited,
				"notebooks/run.ipynb": run, "notebooks/edited é.ipynb": edited, "notebooks/deleted.ipynb": "",
				"notebooks/gone-run.ipynb": run, "notebooks/gone-edited.ipynb": edited, "exercises/gone.ipynb": edited,
				"exercises/run.ipynb": run, "exercises/solved.ipynb": edited, "exercises/renamed.ipynb": "", "exercises/done.ipynb": edited,
			})
			keep(r)
			for _, want := range []string{"backups/edited é-backup-", "already up to date"} {
				var out strings.Builder
				if err := upgrade(r.dir, "course", &out); err != nil || !strings.Contains(out.String(), want) {
					t.Fatalf("%v: %s", err, &out)
				}
				if strings.Contains(out.String(), "backups/edited") != strings.Contains(out.String(), "links to other lessons") {
					t.Errorf("copies need the note on their links: %s", &out)
				}
			}
			r.expect(map[string]string{
				"pkg/a.go": "new", "README.md": "mine", "notebooks/same.ipynb": edited, "notebooks/own.ipynb": edited,
				"notebooks/read.ipynb": fresh, "notebooks/further/new.ipynb": fresh, "notebooks/deleted.ipynb": fresh,
				"notebooks/run.ipynb": fresh, "backups/run-backup-*": "",
				"notebooks/edited é.ipynb": fresh, "backups/edited é-backup-*": edited,
				"notebooks/clash.ipynb": fresh, "backups/clash-backup-*": edited,
				"notebooks/gone-run.ipynb": "", "backups/gone-run-backup-*": "",
				"notebooks/gone-edited.ipynb": "", "backups/gone-edited-backup-*": edited,
				"exercises/run.ipynb": fresh, "exercises/solved.ipynb": edited, "exercises/gone.ipynb": edited,
				"exercises/renamed.ipynb": "", "exercises/done.ipynb": edited,
			})
			if backups, _ := filepath.Glob(filepath.Join(r.dir, "backups/*/notebooks/run.ipynb")); len(backups) != 1 {
				t.Errorf("the backups of a lesson that was run are %q", backups)
			}
			r.git("merge-base", "--is-ancestor", "course", "HEAD")
			if status := r.git("status", "--porcelain", "pkg", "notebooks/run.ipynb", "notebooks/clash.ipynb", "notebooks/gone-run.ipynb", "exercises/run.ipynb"); status != "" {
				t.Errorf("git reports changes:\n%s", status)
			}
			if name != "committed" {
				return
			}
			if status := r.git("status", "--porcelain"); status != "" || r.git("show", "HEAD:exercises/solved.ipynb") != edited {
				t.Errorf("committed answers must stay committed; the status is:\n%s", status)
			}
		})
	}
}

func TestUpgradeKeepsANewExercise(t *testing.T) {
	for name, keep := range map[string]func(repository){
		"saved":     func(repository) {},
		"added":     func(r repository) { r.git("add", "-A") },
		"committed": repository.commit,
		"partly committed": func(r repository) {
			r.put(map[string]string{list: "old\n1\n2\n3\ndraft\n"})
			r.commit()
			r.put(map[string]string{list: "old\n1\n2\n3\nmine\n", generatedList: "again"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := behind(t)
			r.put(map[string]string{list: "old\n1\n2\n3\nmine\n", generatedList: "mine", "pkg/skew/skew.go": "mine"})
			keep(r)
			var out strings.Builder
			if err := upgrade(r.dir, "course", &out); err != nil || !strings.Contains(out.String(), "go run . release") {
				t.Fatalf("%v: %s", err, &out)
			}
			r.expect(map[string]string{list: "new\n1\n2\n3\nmine\n", generatedList: "", "pkg/skew/skew.go": "mine", "pkg/a.go": "new"})
			r.git("merge-base", "--is-ancestor", "course", "HEAD")
			want := "M " + list
			if name == "committed" {
				want = ""
			}
			if status := r.git("status", "--porcelain", "--", ":!pkg/skew"); status != want {
				t.Errorf("the status is %q, want %q", status, want)
			}
		})
	}
}

func TestUpgradeFollowsMovedFiles(t *testing.T) {
	const from, to, lines = "pkg/steps/steps.txt", "pkg/library/steps/steps.txt", "1\n2\n3\n4\n5\n6\n"
	source := func(packages ...string) string {
		text := "package course\n\nimport (\n"
		for _, name := range packages {
			text += fmt.Sprintf("\t\"github.com/faultline-go/faultline/pkg/%s\"\n", name)
		}
		return text + ")\n"
	}
	for name, keep := range map[string]func(repository){
		"saved":     func(repository) {},
		"added":     func(r repository) { r.git("add", "-A") },
		"committed": repository.commit,
		"partly committed": func(r repository) {
			r.put(map[string]string{from: "old\n" + lines + "draft\n"})
			r.commit()
			r.put(map[string]string{from: "old\n" + lines + "mine\n"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := repository{t, t.TempDir()}
			r.git("init", "-q", "-b", "course")
			r.put(map[string]string{from: "old\n" + lines, "pkg/quiz/quiz.go": "package quiz\n", list: source("a", "quiz"), packageTable: "old"})
			r.commit()
			r.put(map[string]string{
				from: "", to: "new\n" + lines, "pkg/quiz/quiz.go": "", "pkg/course/quiz/quiz.go": "package quiz\n",
				list: source("a", "course/quiz"), packageTable: "",
			})
			r.commit()
			r.git("checkout", "-q", "-b", "mine", "HEAD~")
			r.put(map[string]string{from: "old\n" + lines + "mine\n", list: source("a", "b", "quiz"), packageTable: "mine"})
			keep(r)
			if err := upgrade(r.dir, "course", io.Discard); err != nil {
				t.Fatal(err)
			}
			r.expect(map[string]string{from: "", to: "new\n" + lines + "mine\n", list: source("a", "b", "course/quiz"), packageTable: ""})
			want := map[string]string{"committed": "", "partly committed": to}
			if _, ok := want[name]; !ok {
				want[name] = list + "\n" + to
			}
			if changed := r.git("diff", "--name-only", "HEAD"); changed != want[name] {
				t.Errorf("the uncommitted changes are in %q, want %q", changed, want[name])
			}
		})
	}
}

func TestAdviceAfterAConflictWorks(t *testing.T) {
	r := behind(t)
	r.put(map[string]string{"pkg/a.go": "mine", "pkg/new.go": "mine"})
	r.git("add", "-A")
	if err := upgrade(r.dir, "course", io.Discard); err == nil || !strings.Contains(err.Error(), "out of the clone, run `git reset`") {
		t.Fatal(err)
	}
	r.put(map[string]string{"pkg/a.go": "", "pkg/new.go": ""})
	r.git("reset")
	if err := upgrade(r.dir, "course", io.Discard); err != nil {
		t.Fatal(err)
	}
	r.expect(map[string]string{"pkg/a.go": "new", "pkg/new.go": "new"})
}

func TestAdviceAfterGitHasStoppedWorks(t *testing.T) {
	sample.Slow(t)
	const commit, stash = "git commit -qam work; ", "git stash; git merge course; git stash pop"
	for _, script := range []string{
		commit + "git merge course",
		commit + "git rebase course",
		commit + "git rebase --apply course",
		commit + "git cherry-pick course",
		commit + "git format-patch -1 --stdout course | git am -3",
		commit + "git revert --no-commit HEAD",
		stash,
		"rm notebooks/deleted.ipynb; " + stash,
		"git merge --autostash course",
	} {
		t.Run(script, func(t *testing.T) {
			t.Parallel()
			r := behind(t)
			shell := func(script string) ([]byte, error) {
				cmd := exec.Command("sh", "-c", script)
				cmd.Dir = r.dir
				return cmd.CombinedOutput()
			}
			r.put(map[string]string{"exercises/solved.ipynb": edited, "exercises/gone.ipynb": edited, "notebooks/edited é.ipynb": run})
			said, _ := shell(script) // most of them fail
			refusal := upgrade(r.dir, "course", io.Discard)
			if refusal == nil {
				t.Fatalf("the upgrade went ahead after:\n%s", said)
			}
			for _, advice := range regexp.MustCompile("`(.*?)`").FindAllStringSubmatch(refusal.Error(), -1) {
				if said, err := shell("cd notebooks && " + advice[1]); err != nil {
					t.Fatalf("%s: %v\n%s", advice[1], err, said)
				}
			}
			if err := upgrade(r.dir, "course", io.Discard); err != nil {
				t.Fatal(err)
			}
			r.expect(map[string]string{"pkg/a.go": "new", "exercises/solved.ipynb": edited, "exercises/gone.ipynb": edited})
			if _, err := notebook.Read(filepath.Join(r.dir, "notebooks/edited é.ipynb")); err != nil {
				t.Error(err)
			}
		})
	}
}

func TestRefusedUpgradeChangesNothing(t *testing.T) {
	for want, obstruct := range map[string]func(repository){
		"A file of yours is in the way":        func(r repository) { r.put(map[string]string{"pkg/new.go": "mine"}) },
		"your changes to pkg/gone.go conflict": func(r repository) { r.put(map[string]string{"pkg/gone.go": "mine"}) },
		"your changes to pkg/a.go conflict":    func(r repository) { r.put(map[string]string{"pkg/a.go": "mine"}) },
		"conflict with the course's in pkg/a.go. ": func(r repository) {
			r.put(map[string]string{"pkg/a.go": "mine"})
			r.commit()
		},
		"git merge --abort": func(r repository) {
			r.commit()
			(&clone{dir: r.dir}).run("merge", "course")
		},
		"since `git add`": func(r repository) {
			r.git("add", "-A")
			r.put(map[string]string{"notebooks/run.ipynb": run})
		},
	} {
		r := behind(t)
		r.put(map[string]string{"notebooks/run.ipynb": edited})
		obstruct(r)
		state := func() string {
			return r.git("rev-parse", "HEAD") + r.git("status", "--porcelain", "--ignored") + r.git("diff", "HEAD")
		}
		before := state()
		if err := upgrade(r.dir, "course", io.Discard); err == nil || !strings.Contains(err.Error(), want) || state() != before {
			t.Errorf("want an error with %q and no change, got %v", want, err)
		}
	}
}

func TestACommittedEditOfALessonStays(t *testing.T) {
	const name, kept = "notebooks/03-loss.ipynb", "backups/03-loss-backup-*"
	lesson := func(first, last string) string {
		return strings.Replace(cell("TEXT", 1), `"TEXT"`, fmt.Sprintf("[\n%q,\n\"a\",\n\"b\",\n%q\n]", first, last), 1)
	}
	for title, c := range map[string]struct{ committed, saved, want, copied string }{
		"elsewhere":     {lesson("old", "mine"), lesson("old", "mine"), lesson("new", "mine"), ""},
		"edited again":  {lesson("old", "mine"), lesson("old", "later"), lesson("new", "mine"), lesson("old", "later")},
		"the same line": {lesson("mine", "old"), lesson("mine", "old"), lesson("new", "old"), lesson("mine", "old")},
	} {
		t.Run(title, func(t *testing.T) {
			r := repository{t, t.TempDir()}
			r.git("init", "-q", "-b", "course")
			for _, first := range []string{"old", "new"} {
				r.put(map[string]string{name: lesson(first, "old")})
				r.commit()
			}
			r.git("checkout", "-q", "-b", "mine", "HEAD~")
			r.put(map[string]string{name: c.committed})
			r.commit()
			r.put(map[string]string{name: c.saved})
			if err := upgrade(r.dir, "course", io.Discard); err != nil {
				t.Fatal(err)
			}
			r.expect(map[string]string{name: c.want, kept: c.copied})
			if status := r.git("status", "--porcelain", name); status != "" {
				t.Errorf("the lesson differs from the commit: %s", status)
			}
		})
	}
}
