// Package leak finds the code of solutions in files that are given to students.
package leak

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/layout"
	"github.com/faultline-go/faultline/pkg/notebook"
)

const (
	// shortest is the length of the shortest line that counts. Shorter ones occur in any program.
	shortest = 24
	// fewest is how many lines a file must share with a solution before it is reported.
	fewest = 4
)

// Find returns a sentence for each file that has at least half of the lines of one of the
// solutions in the clone at root. It does not count lines that the blank exercise also has.
// It notices copies, with any indentation, and not solutions that were written independently.
func Find(root string, files fs.FS) (found []string, err error) {
	secrets, err := secretLines(root)
	if err != nil {
		return nil, err
	}
	err = fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := fs.ReadFile(files, name)
		if err != nil {
			return err
		}
		present := linesOf(name, data)
		for _, s := range secrets {
			shared := 0
			for line := range s.lines {
				if present[line] {
					shared++
				}
			}
			if shared >= fewest && 2*shared >= len(s.lines) {
				found = append(found, fmt.Sprintf("%s has %d of the %d lines of %s.", name, shared, len(s.lines), s.name))
			}
		}
		return nil
	})
	return found, err
}

// secret holds the lines that only the solution of an exercise has.
type secret struct {
	name  string
	lines map[string]bool
}

// givenIn names the later exercises that deliberately begin with a solution of an earlier one.
var givenIn = map[string][]string{"10a-raft-election.ipynb": {"10b-raft-log.ipynb"}}

func secretLines(root string) (secrets []secret, err error) {
	names, err := fs.Glob(os.DirFS(root), "solutions/*.ipynb")
	if err != nil || len(names) == 0 {
		return nil, fmt.Errorf("there are no solutions in %s", root)
	}
	for _, name := range names {
		solution, err := os.ReadFile(filepath.Join(root, name))
		if err != nil {
			return nil, err
		}
		lines := linesOf(name, solution)
		for _, public := range append(givenIn[path.Base(name)], path.Base(name)) {
			blank, err := os.ReadFile(filepath.Join(root, layout.Blank, public))
			if err != nil {
				return nil, err
			}
			for line := range linesOf(public, blank) {
				delete(lines, line)
			}
		}
		secrets = append(secrets, secret{name, lines})
	}
	return secrets, nil
}

var comment = regexp.MustCompile(`//.*`)

// linesOf returns the long lines of a file, or of a notebook's code, without comments and spaces.
func linesOf(name string, data []byte) map[string]bool {
	text := string(data)
	if strings.HasSuffix(name, ".ipynb") {
		if n, err := notebook.Parse(data); err == nil {
			text = ""
			for _, cell := range n.CodeCells() {
				text += cell.Source + "\n"
			}
		}
	}
	lines := map[string]bool{}
	for line := range strings.Lines(comment.ReplaceAllString(text, "")) {
		if line = strings.Join(strings.Fields(line), ""); len(line) >= shortest {
			lines[line] = true
		}
	}
	return lines
}
