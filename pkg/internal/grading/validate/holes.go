package validate

import (
	"cmp"
	"context"
	"fmt"
	"go/ast"
	"go/types"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/tools/go/packages"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/course/version"
	"github.com/faultline-go/faultline/pkg/internal/grading/mutation"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/system/parallel"
	"github.com/faultline-go/faultline/pkg/lab/linked/mutant"
	cells "github.com/faultline-go/faultline/pkg/lab/program"
)

// Hole is a changed line with which a right version still earns everything: no
// check looks at what it does.
type Hole struct {
	Line
	Place string // "solution, cell [7], line 3"
	// Unreached says that no run comes to this line, whatever stands there.
	Unreached bool
	// Reason says why nobody can observe the change; "": that is not said.
	Reason string
}

// Holes are what changing single statements of an exercise's right versions shows.
type Holes struct {
	Exercise string
	Changes  int    // how many were tried
	Holes    []Hole // those that nobody notices
	Stale    []Line // those with a reason, though a check notices them or they are gone
	Path     string // of the file with the reasons, from the clone's folder on
}

// Closed says whether every change is noticed, or has a reason.
func (h Holes) Closed() bool {
	return len(h.Stale) == 0 && !slices.ContainsFunc(h.Holes, func(h Hole) bool { return h.Reason == "" })
}

// FindHoles changes single statements of the exercise's right versions: it leaves
// them out, turns conditions, keeps what should be reset, moves numbers by one, and
// takes what is old for new. The versions themselves must earn everything.
func FindHoles(ctx context.Context, root string, e *exercise.Exercise, done func(done, total int)) (Holes, error) {
	t := &trial{exercise: e, root: root}
	found := Holes{Exercise: e.Name}
	path := filepath.Join(t.versions(), equalFile)
	old := filepath.Join(t.versions(), "..", layout.OldVersions, equalFile)
	if _, err := os.Stat(old); err == nil {
		path = old
	}
	reasons, err := readEqual(path)
	if err == nil {
		found.Path, err = filepath.Rel(root, path)
	}
	if err != nil {
		return found, err
	}
	entries, err := t.rights()
	if err != nil {
		return found, err
	}
	rights, err := changed(ctx, root, entries, false)
	if err != nil {
		return found, err
	}
	if t.natives, err = t.compile(ctx, entries); err != nil {
		return found, err
	}
	defer t.natives.close()
	for i, said := range t.natives.broken {
		return found, fmt.Errorf("%s does not compile: %s", entries[i].version.Name, said)
	}
	outcomes, err := t.outcomes(ctx, entries, rights, done)
	if err != nil {
		return found, err
	}
	known := map[Line]bool{}
	for i, r := range rights {
		found.Changes += len(r.Changes)
		for j, c := range r.Changes {
			hole := Hole{Line: lineOf(r, c), Unreached: outcomes[i][j] == unreached}
			if hole.Unreached {
				hole.After = ""
			}
			if outcomes[i][j] == noticed || known[hole.Line] || covered(r, j, outcomes[i]) {
				continue
			}
			known[hole.Line] = true
			hole.Reason, hole.Place = reasons[hole.Line], t.place(entries[i].version, c)
			found.Holes = append(found.Holes, hole)
		}
	}
	for line := range reasons {
		if !known[line] {
			found.Stale = append(found.Stale, line)
		}
	}
	slices.SortFunc(found.Stale, func(a, b Line) int {
		return cmp.Or(cmp.Compare(a.Function, b.Function), cmp.Compare(a.Before, b.Before), cmp.Compare(a.After, b.After))
	})
	return found, nil
}

// rights are the right versions, the solution first.
func (t *trial) rights() ([]*entry, error) {
	solution, err := t.extract(release.Solutions)
	if err != nil {
		return nil, err
	}
	t.solution, t.text = solution, version.Plain(solution.Code)
	versions, err := version.Read(t.versions())
	if err != nil {
		return nil, err
	}
	versions = slices.DeleteFunc(versions, version.Version.Wrong)
	entries := append([]*entry{{job: t.reference(), source: solution}}, t.entries(t.jobs(versions))...)
	for _, e := range entries {
		if e.problem != "" {
			return nil, fmt.Errorf("%s: %s", e.version.Name, e.problem)
		}
	}
	return entries, nil
}

// changed puts all changes into the entries' code. In the solution, what students
// get is left as it is; in a version, the functions that are the solution's.
func changed(ctx context.Context, root string, entries []*entry, slips bool) ([]*mutation.Program, error) {
	rights := make([]*mutation.Program, len(entries))
	for i, e := range entries {
		var err error
		if rights[i], err = mutation.Read(e.source.Code); err != nil {
			return nil, fmt.Errorf("%s: %w", e.version.Name, err)
		}
		rights[i].Slips = slips
	}
	imports, err := imported(ctx, root, rights)
	if err != nil {
		return nil, err
	}
	own, solutions, number := writtenIn(rights[0]), map[string]bool{}, 1
	for i, r := range rights {
		if err := r.Find(imports, own); err != nil {
			return nil, fmt.Errorf("%s: %w", entries[i].version.Name, err)
		}
		entries[i].source.Code = switched(r, number)
		number += len(r.Changes)
		if i > 0 {
			continue
		}
		for _, d := range r.File.Decls {
			solutions[version.Plain([]byte(r.Text(d)))] = true
		}
		own = func(r *mutation.Program, f *ast.FuncDecl, _ ast.Node) bool {
			return !solutions[version.Plain([]byte(r.Text(f)))]
		}
	}
	return rights, nil
}

// writtenIn says what of the solution students write. That excludes the code which they bring
// from an earlier exercise, because the checks of that exercise are responsible for it.
func writtenIn(r *mutation.Program) func(*mutation.Program, *ast.FuncDecl, ast.Node) bool {
	var written []mutation.Span
	for _, group := range r.File.Comments {
		for _, c := range group.List {
			if strings.Contains(c.Text, "SOLUTION FROM") {
				continue
			}
			if strings.Contains(c.Text, "BEGIN SOLUTION") {
				written = append(written, mutation.Span{Start: r.Offset(c.Pos()), End: len(r.Source)})
			} else if strings.Contains(c.Text, "END SOLUTION") && len(written) > 0 {
				written[len(written)-1].End = r.Offset(c.Pos())
			}
		}
	}
	return func(_ *mutation.Program, _ *ast.FuncDecl, n ast.Node) bool {
		at := r.Offset(n.Pos())
		return slices.ContainsFunc(written, func(s mutation.Span) bool { return s.Start <= at && at < s.End })
	}
}

// importer has the packages that versions import, compiled.
type importer map[string]*types.Package

func (i importer) Import(path string) (*types.Package, error) {
	if i[path] == nil {
		return nil, fmt.Errorf("the package %s was not loaded", path)
	}
	return i[path], nil
}

// outcome is what comes of a change.
type outcome int

const (
	noticed outcome = iota
	unnoticed
	unreached
)

// stuck is how long a change may be judged. Nearly all endless loops come to a
// switch, and end there: see mutant.Is.
const stuck = 10 * time.Minute

// outcomes judges every version with each of its changes.
func (t *trial) outcomes(ctx context.Context, entries []*entry, rights []*mutation.Program, done func(done, total int)) ([][]outcome, error) {
	type work struct {
		entry, change int
		args          []string
	}
	var todo []work
	outcomes, number := make([][]outcome, len(rights)), 1
	for i, r := range rights {
		var v mutant.Verdict
		if err := t.natives.run(ctx, &v, slices.Concat([]string{mutant.Verb, "0", strconv.Itoa(i), "0"}, t.exercise.Names())...); err != nil {
			return nil, fmt.Errorf("%s: %w", entries[i].version.Name, err)
		}
		if !v.Passed {
			return nil, fmt.Errorf("%s does not earn everything: run validate without --holes first", entries[i].version.Name)
		}
		outcomes[i] = make([]outcome, len(r.Changes))
		for j := range r.Changes {
			args := []string{mutant.Verb, strconv.Itoa(number), strconv.Itoa(i), strconv.Itoa(1000 + 10*v.Most)}
			for _, name := range t.exercise.Names() {
				if v.Reached[name][number] {
					args = append(args, name)
				}
			}
			if outcomes[i][j] = unreached; len(args) > 4 {
				todo = append(todo, work{i, j, args})
			}
			number++
		}
	}
	_, err := parallel.Each(ctx, 0, len(todo), done, func(i int) error {
		w, v := todo[i], mutant.Verdict{}
		outcomes[w.entry][w.change] = noticed // also by a program that crashes, or never ends
		ctx, cancel := context.WithTimeout(ctx, stuck)
		defer cancel()
		if err := t.natives.run(ctx, &v, w.args...); err == nil && v.Passed {
			outcomes[w.entry][w.change] = unnoticed
		}
		return nil
	})
	return outcomes, cmp.Or(err, ctx.Err())
}

// covered says whether nobody notices either when all that the change is in goes.
func covered(r *mutation.Program, number int, outcomes []outcome) bool {
	c := r.Changes[number]
	for i, other := range r.Changes {
		whole := other.Gone.Holds(mutation.Span{Start: c.Start, End: c.End})
		if i != number && outcomes[i] != noticed && whole && (c.Gone != other.Gone || i < number && outcomes[i] == unreached) {
			return true
		}
	}
	return false
}

// place says where a change is: in a cell of the solution, or in the version's file.
func (t *trial) place(v version.Version, c mutation.Change) string {
	if cell, ok := strings.CutPrefix(c.At.Filename, cells.CellPrefix); ok && v.Name == t.reference().version.Name {
		number, _ := strconv.Atoi(cell)
		return "solution, " + cells.Place(number, c.At.Line)
	}
	return v.Name
}

// Write writes the holes for people. What has a reason is only counted.
func (h Holes) Write(w io.Writer) error {
	var b strings.Builder
	equal, never := 0, 0
	for _, hole := range h.Holes {
		if hole.Unreached {
			never++
			hole.Place += ": no run comes here"
		}
		if hole.Reason != "" {
			equal++
			continue
		}
		fmt.Fprintf(&b, "\n%s (%s)\n%s", hole.Function, hole.Place, hole.lines())
	}
	for _, l := range h.Stale {
		fmt.Fprintf(&b, "\n%s (has a reason, but is noticed or gone)\n%s", l.Function, l.lines())
	}
	head := fmt.Sprintf("%s: %d changes, of which %d earn everything, %d of these with a reason; %d are in lines that never run\n",
		h.Exercise, h.Changes, len(h.Holes), equal, never)
	if b.Len() > 0 {
		fmt.Fprintf(&b, "\nWrite a check that fails for each of them, or copy it into %s and say below it why no process can observe it.\n", h.Path)
	}
	_, err := io.WriteString(w, head+b.String())
	return err
}

func (l Line) lines() string {
	if l.After == "" {
		return fmt.Sprintf("- %s\n", l.Before)
	}
	return fmt.Sprintf("- %s\n+ %s\n", l.Before, l.After)
}

// lineOf returns the line of a change. One that is spread over several is shown as one.
func lineOf(r *mutation.Program, c mutation.Change) Line {
	first := strings.LastIndexByte(r.Source[:c.Start], '\n') + 1
	end := c.End + strings.IndexByte(r.Source[c.End:]+"\n", '\n')
	rest, _, _ := strings.Cut(r.Source[c.End:end], "//")
	show := func(text string) string {
		return strings.Join(strings.Fields(r.Source[first:c.Start]+text+rest), " ")
	}
	return Line{c.Function, show(r.Source[c.Start:c.End]), show(c.With)}
}

// imported has the types of all packages that the versions import.
func imported(ctx context.Context, root string, rights []*mutation.Program) (importer, error) {
	var paths []string
	for _, r := range rights {
		for _, spec := range r.File.Imports {
			paths = append(paths, strings.Trim(spec.Path.Value, `"`))
		}
	}
	list, err := packages.Load(&packages.Config{Context: ctx, Dir: root, Mode: packages.LoadTypes}, paths...)
	if err != nil {
		return nil, fmt.Errorf("the types of packages cannot be loaded: %w", err)
	}
	known := importer{}
	for _, p := range list {
		known[p.PkgPath] = p.Types
	}
	return known, nil
}
