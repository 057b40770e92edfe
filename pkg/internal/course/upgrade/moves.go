package main

import (
	"cmp"
	"go/format"
	"maps"
	"path"
	"regexp"
	"slices"
)

// moves holds the new paths of what the course has moved, by the old ones.
type moves struct {
	// files leaves out the notebooks, whose work stays under the name that the reader knows.
	files map[string]string
	// packages has the folder to which most of a package's files have moved, if none is left.
	packages map[string]string
}

func (g *clone) moves(base, target string) moves {
	m := moves{files: map[string]string{}, packages: map[string]string{}}
	counts := map[[2]string]int{}
	fields := splitNames(g.run("diff", "--name-status", "--find-renames", "-l0", "--diff-filter=R", "-z", base, target, "--"))
	for record := range slices.Chunk(fields, 3) { // the status and the two paths
		if !isCourseNotebook(record[1]) {
			m.files[record[1]] = record[2]
		}
		if path.Ext(record[1]) != ".go" {
			continue
		}
		from, to := path.Dir(record[1]), path.Dir(record[2])
		counts[[2]string{from, to}]++
		if counts[[2]string{from, to}] > counts[[2]string{from, m.packages[from]}] {
			m.packages[from] = to
		}
	}
	for name := range g.tree(target) {
		if path.Ext(name) == ".go" {
			delete(m.packages, path.Dir(name))
		}
	}
	return m
}

// follow returns copies of two trees in which the files that the reader has changed have their new paths.
func (m moves) follow(before, ours tree) (tree, tree) {
	before, ours = maps.Clone(before), maps.Clone(ours)
	for from, to := range m.files {
		if ours[from] == before[from] || ours[from] == (entry{}) || ours[to] != (entry{}) {
			continue
		}
		before[to] = before[from]
		ours[to] = ours[from]
		delete(before, from)
		delete(ours, from)
	}
	return before, ours
}

var ourImport = regexp.MustCompile(`(?m)(^\t.*"github.com/faultline-go/faultline/)(.*)"$`)

// correctImports returns a Go file in which the imports of moved packages have their new paths.
// Git takes changes to adjacent lines for a conflict, and a reader's import may be next to a moved one.
func (m moves) correctImports(source []byte) []byte {
	corrected := ourImport.ReplaceAllStringFunc(string(source), func(line string) string {
		parts := ourImport.FindStringSubmatch(line)
		return parts[1] + cmp.Or(m.packages[parts[2]], parts[2]) + `"`
	})
	sorted, err := format.Source([]byte(corrected))
	if err != nil || corrected == string(source) {
		return source
	}
	return sorted
}
