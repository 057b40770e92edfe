package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// generatedList is a file that releases up to 7caf8003 rewrote for each new exercise.
// It holds nobody's work, so it may leave the course even if the reader has changed it.
const generatedList = "embedded.go"

// mergeFile merges two versions of a file that is not a notebook, and reports whether they fit together.
func (g *git) mergeFile(name string, base, mine, latest entry) (entry, bool) {
	switch {
	case mine == base, name == generatedList && latest == entry{}:
		return latest, true
	case latest == base, latest == mine:
		return mine, true
	case !base.isRegular() || !mine.isRegular() || !latest.isRegular():
		return entry{}, false
	}
	text, isClean := g.mergeText(base, mine, latest)
	if !isClean {
		return entry{}, false
	}
	merged := entry{latest.mode, strings.TrimSpace(g.runWith(text, "hash-object", "-w", "--stdin"))}
	if mine.mode != base.mode {
		merged.mode = mine.mode
	}
	return merged, true
}

// mergeText merges line by line. A binary file counts as a conflict.
func (g *git) mergeText(base, mine, latest entry) (text string, isClean bool) {
	dir, err := os.MkdirTemp("", "faultline-upgrade-")
	if err != nil {
		g.err = err
		return "", false
	}
	defer os.RemoveAll(dir)
	for name, e := range map[string]entry{"base": base, "mine": mine, "latest": latest} {
		if err := os.WriteFile(filepath.Join(dir, name), g.content(e), 0o600); err != nil {
			g.err = err
		}
	}
	trial := git{dir: dir, err: g.err}
	text = trial.run("merge-file", "-p", "mine", "base", "latest")
	return text, trial.err == nil
}

// mergeUncommitted fills p.merged with the files, other than notebooks, that the upgrade
// changes and that have uncommitted changes. Those changes stay uncommitted.
func (p *plan) mergeUncommitted(ours, next tree, staged, unstaged []string) error {
	g := p.git
	var names []string
	for _, name := range slices.Compact(slices.Sorted(slices.Values(slices.Concat(staged, unstaged)))) {
		_, err := os.Lstat(filepath.Join(g.dir, name))
		if err != nil || isCourseNotebook(name) || ours[name] == next[name] {
			continue
		}
		if slices.Contains(staged, name) && slices.Contains(unstaged, name) && name != generatedList {
			return changedSinceAdd(name)
		}
		names = append(names, name)
	}
	if len(names) == 0 {
		return nil
	}
	saved := g.tree(g.writeTree(ours, names...))
	var conflicts []string
	for _, name := range names {
		merged, fits := g.mergeFile(name, ours[name], saved[name], next[name])
		if !fits {
			conflicts = append(conflicts, name)
		}
		p.merged[name] = merged
	}
	if g.err != nil || len(conflicts) == 0 {
		return g.err
	}
	return fmt.Errorf("your changes to %s conflict with the course's. %s", strings.Join(conflicts, ", "), p.setAside())
}

// setAside returns the advice for uncommitted work that is in the way.
func (p *plan) setAside() string {
	return "Move your version out of the clone, run `git reset`, upgrade again, and repeat your changes in the new version. " +
		"Or commit your work, and " + p.mergeByHand()
}

// mergeByHand returns the advice for a real conflict.
func (p *plan) mergeByHand() string {
	return fmt.Sprintf("run `git merge %.8s` and resolve the conflicts; `git show %.8[1]s:docs/reference/compatibility.md` has the steps", p.target)
}

// writeMerged puts the merged files into the working directory.
func (p *plan) writeMerged() {
	g := p.git
	g.stage(p.merged)
	for name, e := range p.merged {
		if e != (entry{}) {
			g.run("checkout-index", "--force", "--", name)
		} else if g.err == nil {
			g.err = os.Remove(filepath.Join(g.dir, name))
		}
	}
}
