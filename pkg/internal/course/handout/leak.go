package handout

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const (
	// shortest is the length of the shortest line that counts. Shorter ones occur in any program.
	shortest = 24
	// fewest is how many lines a file must share with a solution before it is reported, unless it has them all.
	fewest = 4
)

// SolutionMarker matches a line that begins or ends a solution, and its group is the first word. It is
// lenient, because a marker that went unnoticed would publish a solution.
var SolutionMarker = regexp.MustCompile(`(?i)^[\W_]*(begin|start|end)[\s_-]*(?:of\s+)?solutions?[\W_]*$`)

// HasMarker reports whether a text marks a part of itself as a solution.
func HasMarker(text string) bool {
	return strings.Contains(text, "BEGIN SOLUTION") || slices.ContainsFunc(strings.Split(text, "\n"), SolutionMarker.MatchString)
}

// FindLeaks returns a sentence for each file that has at least half of the lines of one of the
// solutions in the clone at root. It does not count lines that the blank exercise also has.
// It notices copies, with any indentation, and not solutions that were written independently.
func FindLeaks(root string, files fs.FS) (found []string, err error) {
	secrets, err := readSolutions(root)
	if err == nil && len(secrets) == 0 {
		err = fmt.Errorf("there are no solutions in %s", root)
	}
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
		for _, what := range secrets.in(linesOf(name, data)) {
			found = append(found, name+" "+what+".")
		}
		return nil
	})
	return found, err
}

// Solutions are what is secret about a course's exercises.
type Solutions []secret

// InNotebook returns a phrase, such as "has 8 of the 9 lines of solutions/a.ipynb", for each
// solution that has been copied into a notebook's cells of any kind, or printed by them.
func (secrets Solutions) InNotebook(n *notebook.Notebook) []string {
	return secrets.in(longLines(textOf(n.Cells) + printedBy(n)))
}

func (secrets Solutions) in(present map[string]bool) (found []string) {
	for _, s := range secrets {
		shared := 0
		for line := range s.lines {
			if present[line] {
				shared++
			}
		}
		isWhole := shared == len(s.lines) && shared > 1
		if isWhole || shared >= fewest && 2*shared >= len(s.lines) {
			found = append(found, fmt.Sprintf("has %d of the %d lines of %s", shared, len(s.lines), s.name))
		}
	}
	return found
}

// secret holds the lines that only the solution of an exercise has.
type secret struct {
	name  string
	lines map[string]bool
}

// givenIn names the later exercises that deliberately begin with a solution of an earlier one.
var givenIn = map[string][]string{"10a-raft-election.ipynb": {"10b-raft-log.ipynb"}}

// readSolutions returns the solutions in the clone at root, apart from those that have no blank exercise yet.
func readSolutions(root string) (secrets Solutions, err error) {
	names, _ := fs.Glob(os.DirFS(root), "solutions/[^.]*.ipynb") // the pattern is valid
	for _, name := range names {
		solution, err := os.ReadFile(filepath.Join(root, name))
		if err != nil {
			return nil, err
		}
		lines := linesOf(name, solution)
		for _, public := range append(givenIn[path.Base(name)], path.Base(name)) {
			blank, err := os.ReadFile(filepath.Join(root, layout.Blank, public))
			if errors.Is(err, fs.ErrNotExist) {
				clear(lines)
			} else if err != nil {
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

// SolutionsOf returns what is secret about one exercise, given the cells of its solution and those that are public.
func SolutionsOf(name string, solved, public *notebook.Notebook) Solutions {
	lines := longLines(textOf(solved.CodeCells()))
	for line := range longLines(textOf(public.CodeCells())) {
		delete(lines, line)
	}
	return Solutions{{name, lines}}
}

// HasPart reports whether a notebook has all secret lines of one of the cells of a solution. One line of code is too little to tell.
func HasPart(n *notebook.Notebook, solved []*notebook.Cell, blank *notebook.Notebook) bool {
	public := longLines(textOf(blank.Cells))
	text := quotation.ReplaceAllString(comment.ReplaceAllString(textOf(n.Cells)+printedBy(n), ""), "")
	text = strings.Join(strings.Fields(text), "") // a line may have been wrapped, or be part of a longer one
	for _, c := range solved {
		lines := longLines(c.Source)
		maps.DeleteFunc(lines, func(line string, _ bool) bool { return public[line] })
		isEnough := len(lines) > 1 || len(lines) == 1 && c.Type != notebook.Code
		maps.DeleteFunc(lines, func(line string, _ bool) bool { return strings.Contains(text, line) })
		if isEnough && len(lines) == 0 {
			return true
		}
	}
	return false
}

var quotation = regexp.MustCompile(`(?m)^[> ]+`)

var comment = regexp.MustCompile(`//.*`)

// linesOf returns the long lines of a file, or of a notebook's code, without comments and spaces.
func linesOf(name string, data []byte) map[string]bool {
	if strings.HasSuffix(name, ".ipynb") {
		if n, err := notebook.Parse(data); err == nil {
			return longLines(textOf(n.CodeCells()))
		}
	}
	return longLines(string(data))
}

func textOf(cells []*notebook.Cell) string {
	var text strings.Builder
	for _, cell := range cells {
		text.WriteString(cell.Source + "\n")
	}
	return text.String()
}

// printedBy returns the text in a notebook's saved outputs, which students get with a lesson.
func printedBy(n *notebook.Notebook) string {
	var text strings.Builder
	for _, cell := range n.Cells {
		for _, output := range cell.Outputs {
			text.WriteString(output.Text + output.String("text/plain") + "\n")
		}
	}
	return text.String()
}

func longLines(text string) map[string]bool {
	lines := map[string]bool{}
	for line := range strings.Lines(comment.ReplaceAllString(text, "")) {
		if line = strings.Join(strings.Fields(line), ""); len(line) >= shortest {
			lines[line] = true
		}
	}
	return lines
}
