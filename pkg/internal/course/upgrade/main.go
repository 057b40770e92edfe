// Command upgrade moves the clone in the working directory to a newer commit, and keeps the
// reader's work. The script upgrade.sh builds it from that commit and runs it.
//
// Git can rarely merge a notebook that has been run. So package update handles the notebooks that
// both the reader and the course have changed, and git handles all other files.
package main

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/update"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/system/backup"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "upgrade needs one commit: see docs/reference/compatibility.md")
		os.Exit(2)
	}
	if err := upgrade(".", os.Args[1], os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "upgrade:", err)
		os.Exit(2)
	}
}

// upgrade changes nothing until it knows that git will accept the result. The branch moves
// last, so an upgrade that was interrupted can be repeated.
func upgrade(dir, target string, out io.Writer) error {
	g := &clone{dir: dir}
	if err := g.unfinished(); err != nil {
		return fmt.Errorf("nothing was changed, because %w", err)
	}
	head, base := g.line("rev-parse", "HEAD"), g.line("merge-base", "HEAD", target)
	if target = g.line("rev-parse", target+"^{commit}"); g.err != nil {
		return g.err
	}
	if base == target {
		fmt.Fprintln(out, "This clone is already up to date.")
		return nil
	}
	p, err := prepare(g, base, head, target)
	if err != nil {
		return fmt.Errorf("nothing was changed: %w", err)
	}
	kept, err := p.backUp()
	if err != nil {
		return fmt.Errorf("nothing was changed: %w", err)
	}
	result, err := update.Folder(dir, p.was, p.fresh)
	result.Print(out)
	if err == nil {
		err = p.moveBranch()
	}
	if err != nil {
		return fmt.Errorf("%w; your work is safe, so fix that and upgrade again", err)
	}
	for _, name := range slices.Sorted(maps.Keys(p.merged)) {
		if p.merged[name] != (entry{}) {
			fmt.Fprintf(out, "Your uncommitted changes to %s were merged with the new version.\n", name)
		}
	}
	for _, name := range slices.Sorted(slices.Values(p.edited)) {
		fmt.Fprintf(out, "Your committed changes to %s were merged with the new version.\n", name)
	}
	if p.hasAddedExercise {
		fmt.Fprintln(out, "If you have written an exercise, generate its notebooks again with: go run . release")
	}
	if kept != "" {
		fmt.Fprintf(out, "The files as you had left them, including the notebooks' outputs, are also in %s.\n", kept)
	}
	fmt.Fprintf(out, "Upgraded to %.8s. Start the lab with: go run ./pkg/lab\n", target)
	return nil
}

// plan is an upgrade that git has agreed to.
type plan struct {
	git        *clone
	head, next string // the commits before and after
	target     string // the course's commit
	rest       string // the tree of next, with the contested and the merged files as in head

	moves            moves
	merged           tree // the new contents of other files that have uncommitted changes
	hasAddedExercise bool // whether the reader has changed the list of exercises

	contested []string          // the notebooks that both sides have changed
	was       map[string]string // their fingerprints in the last common commit
	fresh     map[string][]byte // their new versions
	edited    []string          // the lessons among them that keep committed edits
}

func prepare(g *clone, base, head, target string) (*plan, error) {
	p := &plan{git: g, head: head, next: target, target: target, merged: tree{}, was: map[string]string{}, fresh: map[string][]byte{}}
	g.succeeds("update-index", "-q", "--refresh") // it fails if a file has changed
	before, ours, theirs := g.tree(base), g.tree(head), g.tree(target)
	if slices.ContainsFunc(g.changed(base), func(name string) bool { return !isCourseNotebook(name) }) {
		p.moves = g.moves(base, target) // this takes seconds, and most readers have changed only notebooks
	}
	staged, unstaged := g.changed("--cached"), g.changed()
	p.hasAddedExercise = slices.Contains(g.changed(base), "pkg/course/course.go")
	for _, name := range g.changed(base, target) {
		_, err := os.Lstat(filepath.Join(g.dir, name))
		exists, isNew := err == nil, before[name] == entry{}
		isTouched := ours[name] != before[name] || slices.Contains(staged, name) || slices.Contains(unstaged, name) || isNew && exists
		if !isCourseNotebook(name) || !isTouched {
			continue
		}
		if slices.Contains(staged, name) && slices.Contains(unstaged, name) {
			return nil, changedSinceAdd(name)
		}
		p.contested = append(p.contested, name)
		if !exists && !isLesson(name) {
			continue // an exercise that has been renamed does not get a blank twin
		}
		if !isNew {
			p.was[name] = update.Fingerprint(name, g.content(before[name]))
		}
		if theirs[name] != (entry{}) {
			p.fresh[name] = g.content(theirs[name])
		}
	}
	if head != base {
		merged, err := p.merge(before, ours, theirs)
		if err != nil {
			return nil, err
		}
		p.next = g.line("commit-tree", "-p", head, "-p", target, "-m", fmt.Sprintf("Upgrade Faultline to %.8s", target), g.writeTree(merged))
	}
	rest := g.tree(p.next)
	if err := p.mergeUncommitted(ours, rest, staged, unstaged); err != nil {
		return nil, err
	}
	for _, name := range p.handled() {
		rest[name] = ours[name]
	}
	if p.rest = g.writeTree(rest); g.err != nil {
		return nil, g.err
	}
	if g.run("read-tree", "--dry-run", "-m", "-u", head, p.rest); g.err != nil {
		return nil, fmt.Errorf("%w\nA file of yours is in the way. %s", g.err, p.setAside())
	}
	return p, nil
}

func changedSinceAdd(name string) error {
	return fmt.Errorf("%s has changed again since `git add`: commit it or add it again, and then upgrade again", name)
}

// handled returns the files that the upgrade writes itself, because git would refuse to.
func (p *plan) handled() []string {
	return slices.AppendSeq(slices.Clone(p.contested), maps.Keys(p.merged))
}

func isLesson(name string) bool { return strings.HasPrefix(name, layout.Lessons+"/") }

func isCourseNotebook(name string) bool {
	return strings.HasSuffix(name, ".ipynb") && (isLesson(name) || strings.HasPrefix(name, "exercises/"))
}

// merge returns the files of a merge with the reader's own commits. A committed answer
// stays committed, and so does an edit of a lesson if git can merge it.
func (p *plan) merge(before, ours, theirs tree) (tree, error) {
	before, ours = p.moves.follow(before, ours)
	merged := tree{}
	var conflicts []string
	for _, side := range []tree{ours, theirs} {
		for name := range side {
			if _, isDone := merged[name]; isDone {
				continue
			}
			mine, latest := ours[name], theirs[name]
			switch {
			case mine == before[name]:
				merged[name] = latest
			case latest == before[name] || latest == mine:
				merged[name] = mine
			case !isCourseNotebook(name):
				var fits bool
				if merged[name], fits = p.mergeFile(name, before[name], mine, latest); !fits {
					conflicts = append(conflicts, name)
				}
			case p.hasOnlyBeenRun(name, mine):
				merged[name] = latest
			case isLesson(name):
				merged[name] = p.mergeLesson(name, before[name], mine, latest)
			default:
				merged[name] = mine
			}
		}
	}
	if p.git.err != nil || len(conflicts) == 0 {
		return merged, p.git.err
	}
	slices.Sort(conflicts)
	return nil, fmt.Errorf("your commits conflict with the course's in %s. Commit any other work, and %s", strings.Join(conflicts, ", "), p.mergeByHand())
}

// mergeLesson returns the course's version of a lesson with the reader's committed edits, or
// without them if they do not fit.
func (p *plan) mergeLesson(name string, base, mine, latest entry) entry {
	merged, fits := p.mergeFile(name, base, mine, latest)
	if !fits {
		return latest
	}
	content := p.git.content(merged)
	if _, err := notebook.Parse(content); err != nil {
		return latest
	}
	p.was[name], p.fresh[name] = update.Fingerprint(name, p.git.content(mine)), content
	p.edited = append(p.edited, name)
	return merged
}

func (p *plan) hasOnlyBeenRun(name string, mine entry) bool {
	return mine != entry{} && update.Fingerprint(name, p.git.content(mine)) == p.was[name]
}

// backUp copies the handled files into a new folder, and returns its path, or "" if there are none.
func (p *plan) backUp() (folder string, err error) {
	for _, name := range p.handled() {
		data, err := os.ReadFile(filepath.Join(p.git.dir, name))
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err == nil && folder == "" {
			folder, err = backup.NewFolder(p.git.dir, "upgrade")
		}
		if err == nil {
			err = update.Write(filepath.Join(p.git.dir, folder, name), data)
		}
		if err != nil {
			return "", err
		}
	}
	return folder, nil
}

// moveBranch updates all other files, the index and the branch. It does not touch the contested notebooks.
func (p *plan) moveBranch() error {
	g := p.git
	next, handled := g.tree(p.next), tree{}
	for _, name := range p.handled() {
		handled[name] = next[name]
	}
	g.run("read-tree", "-m", "-u", p.head, p.rest)
	p.writeMerged()
	g.stage(handled)
	g.run("update-ref", "-m", "upgrade", "HEAD", p.next, p.head)
	return g.err
}
