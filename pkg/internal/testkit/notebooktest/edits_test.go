package notebooktest

import (
	"errors"
	"flag"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

var editCount = flag.Int("edits", 8, "how many edits to try in each lesson")

// editKinds are the values that readers change. The first group of a pattern is the value.
var editKinds = []struct {
	pattern *regexp.Regexp
	others  func(old string) []string
}{
	{regexp.MustCompile(`(?m)\w *(?::=|=|:) +([1-9]\d*) *(?:[,}]|//|$)`), func(count string) []string {
		n, _ := strconv.Atoi(count)
		return texts(1, n-1, n+1, 2*n, min(5*n, 20))
	}},
	{regexp.MustCompile(`\b([1-9]\d*) ?\* ?(?:ms\b|epoch\b|time\.[A-Z])`), func(duration string) []string {
		n, _ := strconv.Atoi(duration)
		return texts(max(n/10, 1), max(n/2, 1), 2*n, 5*n)
	}},
	{regexp.MustCompile(`\b(0\.\d+)\b`), func(string) []string {
		return []string{"0.0", "0.1", "0.5", "1.0"} // loss rates and other shares
	}},
	{regexp.MustCompile(`sim\.Group\{([\d, ]+)\}`), func(group string) []string {
		ids := strings.Split(group, ", ")
		return []string{ids[0], "1", "2", group + ", 4", strings.Join(ids[1:], ", ")}
	}},
}

func texts(numbers ...int) (list []string) {
	for _, n := range numbers {
		list = append(list, strconv.Itoa(n))
	}
	return list
}

// edit gives a code cell another source.
type edit struct {
	cell         int
	source, line string
}

// possibleEdits returns the edits of each kind that the visible cells allow.
func possibleEdits(cells []*notebook.Cell) (kinds [][]edit) {
	for _, kind := range editKinds {
		var edits []edit
		for i, cell := range cells {
			if isFolded(cell) {
				continue
			}
			for _, at := range kind.pattern.FindAllStringSubmatchIndex(cell.Source, -1) {
				before, old, after := cell.Source[:at[2]], cell.Source[at[2]:at[3]], cell.Source[at[3]:]
				start := before[strings.LastIndex(before, "\n")+1:]
				end, _, _ := strings.Cut(after, "\n")
				for _, other := range kind.others(old) {
					if other != old && !strings.Contains(start, "//") {
						edits = append(edits, edit{i, before + other + after, strings.TrimSpace(start + other + end)})
					}
				}
			}
		}
		if len(edits) > 0 {
			kinds = append(kinds, edits)
		}
	}
	return kinds
}

func isFolded(cell *notebook.Cell) bool {
	settings, _ := cell.Metadata["jupyter"].(map[string]any)
	return settings["source_hidden"] == true
}

// unexplained matches what leaves a reader without a cause: Go's own panics, and results that are no numbers.
var unexplained = regexp.MustCompile(`.{0,200}(runtime error|fatal error|interface conversion|slices\.M(in|ax): empty|\bNaN\b|[+-]Inf\b|%!\w\().{0,200}`)

// A reader who changes a count, a duration, a loss rate or a group gets a result, or an error that names the cause.
func TestEditsGiveAResultOrACause(t *testing.T) {
	sample.Slow(t)
	tools := packages(t)
	for _, path := range sample.One(t, lessons(t)) {
		t.Run(filepath.Base(path), func(t *testing.T) {
			n := read(t, path)
			if !slices.ContainsFunc(n.CodeCells(), func(c *notebook.Cell) bool { return !isFolded(c) }) {
				t.Skip("the lesson shows no code")
			}
			original, kinds := programs(t, tools, codeOf(t, path)), possibleEdits(n.CodeCells())
			if len(kinds) == 0 {
				t.Fatal("the lesson has nothing to change")
			}
			random := rand.New(rand.NewPCG(uint64(crc32.ChecksumIEEE([]byte(filepath.Base(path)))), 0))
			for i := range *editCount {
				edits := kinds[i%len(kinds)]
				e := edits[random.IntN(len(edits))]
				cells := codeOf(t, path)
				cells[e.cell] = e.source
				changed, files := changedPrograms(tools, cells, original)
				if len(changed) == 0 {
					continue // the compiler has named the cause
				}
				k := changed[random.IntN(len(changed))]
				shown, err := runProgram(t, tools, files[k])
				where := fmt.Sprintf("with `%s` in cell %s, cell %s", e.line, n.CodeCells()[e.cell].ID, n.CodeCells()[k].ID)
				switch problem := unexplained.FindString(shown); {
				case errors.Is(err, errHangs):
					t.Errorf("%s hangs", where)
				case problem != "":
					t.Errorf("%s shows: %s", where, problem)
				case strings.Contains(shown, "has measured nothing"):
					t.Errorf("%s has a bet without an answer, and names no cause", where)
				case err != nil:
					t.Logf("%s is refused: %.300s", where, shown[max(strings.LastIndex(shown, "panic: "), 0):])
				}
			}
		})
	}
}

// changedPrograms returns the indexes of the cells whose programs differ from the original ones, and all programs.
func changedPrograms(from program.Packages, cells, original []string) (changed []int, files []string) {
	book := program.Book{Packages: from}
	for i, source := range cells {
		files = append(files, string(book.Run(program.Run{Number: i + 1, Source: source}).File))
		if files[i] != "" && files[i] != original[i] {
			changed = append(changed, i)
		}
	}
	return changed, files
}

// lessons returns the paths of Start here and of the lessons 01 to 18.
func lessons(t *testing.T) []string {
	t.Helper()
	return slices.DeleteFunc(paths(t), func(path string) bool {
		name := filepath.Base(path)
		return filepath.Dir(path) != home(t).Notebooks() || name >= "19" || name == "00-blockchain-tour.ipynb"
	})
}
