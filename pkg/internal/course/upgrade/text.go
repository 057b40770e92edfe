package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// generatedList is a file that releases up to 7caf8003 rewrote for each new exercise, and packageTable
// is one in which those up to b5dc9634 needed a row for each new package.
const (
	generatedList = "embedded.go"
	packageTable  = "pkg/internal/layout/table.go"
)

// isObsolete reports whether a file holds nobody's work, so that it may leave the course even if
// the reader has changed it.
func isObsolete(name string) bool { return name == generatedList || name == packageTable }

// mergeFile merges two versions of a file that is not a notebook, and reports whether they fit together.
func (p *plan) mergeFile(name string, base, mine, latest entry) (entry, bool) {
	g := p.git
	switch {
	case mine == base, isObsolete(name) && latest == entry{}:
		return latest, true
	case latest == base, latest == mine:
		return mine, true
	case !base.isRegular() || !mine.isRegular() || !latest.isRegular():
		return entry{}, false
	}
	text, isClean := g.mergeText(g.content(base), g.content(mine), g.content(latest))
	if !isClean && strings.HasSuffix(name, ".go") {
		text, isClean = g.mergeText(p.moves.correctImports(g.content(base)), p.moves.correctImports(g.content(mine)), g.content(latest))
	}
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
func (g *clone) mergeText(base, mine, latest []byte) (text string, isClean bool) {
	dir, err := os.MkdirTemp("", "faultline-upgrade-")
	if err != nil {
		g.err = err
		return "", false
	}
	defer os.RemoveAll(dir)
	for name, content := range map[string][]byte{"base": base, "mine": mine, "latest": latest} {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			g.err = err
		}
	}
	trial := clone{dir: dir, err: g.err}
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
		if slices.Contains(staged, name) && slices.Contains(unstaged, name) && !isObsolete(name) {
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
		to := p.newPath(name, next)
		merged, fits := p.mergeFile(to, ours[name], saved[name], next[to])
		if !fits {
			conflicts = append(conflicts, name)
		}
		p.merged[name] = entry{}
		p.merged[to] = merged
	}
	if g.err != nil || len(conflicts) == 0 {
		return g.err
	}
	return fmt.Errorf("your changes to %s conflict with the course's. %s", strings.Join(conflicts, ", "), p.setAside())
}

// newPath returns where a file is after the upgrade. It does not follow a move onto a file of the reader's.
func (p *plan) newPath(name string, next tree) string {
	to, hasMoved := p.moves.files[name]
	if !hasMoved || next[name] != (entry{}) {
		return name
	}
	if _, err := os.Lstat(filepath.Join(p.git.dir, to)); err == nil {
		return name
	}
	return to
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
