package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/system/git"
)

// clone runs git commands in a folder. After one has failed, it keeps the error and runs no more.
type clone struct {
	dir string
	env []string
	err error
}

func (g *clone) runWith(input string, args ...string) string {
	if g.err != nil {
		return ""
	}
	runner := git.Runner{Dir: g.dir, Env: append(os.Environ(), g.env...), Input: strings.NewReader(input)}
	out, err := runner.Output(args...)
	g.err = err
	return string(out)
}

func (g *clone) run(args ...string) string { return g.runWith("", args...) }

func (g *clone) line(args ...string) string { return strings.TrimSpace(g.run(args...)) }

// succeeds runs a command whose failure is an answer and not an error.
func (g *clone) succeeds(args ...string) bool {
	trial := *g
	trial.run(args...)
	return trial.err == nil
}

func splitNames(out string) []string {
	return strings.FieldsFunc(out, func(r rune) bool { return r == 0 })
}

// changed returns the paths that git diff names for these arguments.
func (g *clone) changed(args ...string) []string {
	return splitNames(g.run(append(append([]string{"diff", "--name-only", "--no-renames", "-z"}, args...), "--")...))
}

// entry is a file in a commit. The zero value stands for no file.
type entry struct{ mode, object string }

func (e entry) isRegular() bool { return strings.HasPrefix(e.mode, "100") }

// tree holds files by their paths.
type tree map[string]entry

func (g *clone) tree(commit string) tree {
	files := tree{}
	for _, line := range splitNames(g.run("ls-tree", "-r", "-z", commit)) {
		about, name, _ := strings.Cut(line, "\t")
		fields := strings.Fields(about) // the mode, the type and the object
		files[name] = entry{fields[0], fields[2]}
	}
	return files
}

func (g *clone) content(e entry) []byte { return []byte(g.run("cat-file", "blob", e.object)) }

// stage sets entries of the index, and leaves the files alone.
func (g *clone) stage(files tree) {
	var present, absent strings.Builder
	for name, e := range files {
		if e == (entry{}) {
			fmt.Fprintf(&absent, "%s\x00", name)
		} else {
			fmt.Fprintf(&present, "%s %s\t%s\x00", e.mode, e.object, name)
		}
	}
	g.runWith(absent.String(), "update-index", "--force-remove", "-z", "--stdin")
	g.runWith(present.String(), "update-index", "-z", "--index-info")
}

// writeTree stores a tree and returns its name. It takes the files that are named in
// saved from the working directory instead, and uses an index of its own.
func (g *clone) writeTree(files tree, saved ...string) string {
	if g.err != nil {
		return ""
	}
	dir, err := os.MkdirTemp("", "faultline-upgrade-")
	if err != nil {
		g.err = err
		return ""
	}
	defer os.RemoveAll(dir)
	scratch := clone{dir: g.dir, env: []string{"GIT_INDEX_FILE=" + filepath.Join(dir, "index")}}
	scratch.stage(files)
	if len(saved) > 0 {
		scratch.runWith(strings.Join(saved, "\x00")+"\x00", "update-index", "--add", "-z", "--stdin")
	}
	name := scratch.line("write-tree")
	g.err = scratch.err
	return name
}
