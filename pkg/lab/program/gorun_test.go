package program_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"math/rand/v2"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// realProgram is a package of Go's own library, which becomes a part of package main, and code that uses it.
type realProgram struct{ name, main string }

var realPrograms = []realProgram{
	{"regexp/syntax", "re, _ := Parse(`(a|b\\d+)*?[[:alpha:]x-z]{2,3}\\b`, Perl); prog, err := Compile(re.Simplify()); fmt.Println(re, prog, err)"},
	{"text/template/parse", "trees, err := Parse(`t`, `{{range $i, $e := .A}}{{if $e}}x{{else}}{{1.5}}{{end}}{{end}}`, ``, ``); fmt.Println(trees[`t`].Root, err)"},
	{"encoding/csv", "rows, err := NewReader(strings.NewReader(\"a,\\\"b,c\\\"\\n1,2\\n3\")).ReadAll(); fmt.Println(rows, err); NewWriter(os.Stdout).WriteAll([][]string{{`x y`, `\"`}})"},
	{"compress/lzw", "var packed strings.Builder; w := NewWriter(&packed, LSB, 8); fmt.Fprint(w, strings.Repeat(`to be `, 9)); w.Close(); io.Copy(os.Stdout, NewReader(strings.NewReader(packed.String()), LSB, 8))"},
}

// moreFiles add what a library rarely has: packages of one name, initialisers whose order
// shows, methods on aliases, an import with a dot, and keys that are named like variables.
var moreFiles = []string{`package main
import "text/template"
import "os"
var arrivals []string
func arrive(name string) int { arrivals = append(arrivals, name); return len(arrivals) }
var firstArrival = arrive("first")
type Term int
type Ballot = Term
func init() { arrive("init 1") }
var lateArrival = arrive("late") + secondArrival
func plainText(s string) { template.Must(template.New("").Parse("{{.}}\n")).Execute(os.Stdout, s) }
`, `package main
import "html/template"
import "math/rand"
import "os"
var secondArrival = arrive("second")
type View = Ballot
func (v View) String() string { return "a term" }
func init() { arrive("init 2") }
func htmlText(s string) { template.Must(template.New("").Parse("{{.}}\n")).Execute(os.Stdout, s) }
func oldDice() int { return rand.New(rand.NewSource(1)).Intn(1000) }
`, `package main
import "math/rand/v2"
import . "math"
var _ = arrive("blank")
const width, depth = 2, 3
type Box struct{ width int }
type Sizes map[int]Box
func newDice() int { return rand.New(rand.NewPCG(1, 2)).IntN(1000) }
func sizes() []Sizes { template := Sqrt(Pi); return []Sizes{{depth: {width: int(template)}}} }
`}

const mainFile = `package main
import ("fmt"; "io"; "os"; "strings")
func main() {
	%s
	io.Copy(os.Stdout, strings.NewReader("\n"))
	plainText("a<b"); htmlText("a<b")
	fmt.Println(arrivals, Term(1), oldDice(), newDice(), sizes())
}`

// TestCellsDoWhatGoRunDoes cuts programs of several files into cells, gives their imports
// names that clash, runs the cells again in a random order, and compares the output with go run's.
func TestCellsDoWhatGoRunDoes(t *testing.T) {
	sample.Slow(t)
	packages(t)
	for _, p := range realPrograms {
		t.Run(p.name, func(t *testing.T) {
			files := slices.Concat(libraryFiles(t, p.name), moreFiles, []string{fmt.Sprintf(mainFile, p.main)})
			want := goRun(t, files)
			for round := range uint64(sample.Size(8)) {
				seed := sample.Seed(t) + round
				random := rand.New(rand.NewPCG(seed, 0))
				cells := cutIntoCells(t, random, files)
				got, source := runAndRerun(t, random, cells)
				if got != want {
					t.Fatalf("seed %d: the cells print\n%s\nand go run prints\n%s", seed, got, want)
				}
				if !strings.Contains(source, "import _2_") {
					t.Errorf("seed %d: no two imports clashed, which tests too little", seed)
				}
			}
		})
	}
}

func libraryFiles(t *testing.T, name string) (files []string) {
	list, err := exec.Command("go", "list", "-f", `{{range .GoFiles}}{{$.Dir}}/{{.}}{{"\n"}}{{end}}`, name).Output()
	if err != nil {
		t.Fatal(err)
	}
	for file := range strings.Lines(string(list)) {
		text, err := os.ReadFile(strings.TrimSpace(file))
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, strings.Replace(string(text), "\npackage "+path.Base(name), "\npackage main", 1))
	}
	return files
}

func goRun(t *testing.T, files []string) string {
	run := exec.Command("go", "run")
	run.Dir = t.TempDir()
	for i, text := range files {
		name := fmt.Sprintf("%02d.go", i)
		if err := os.WriteFile(filepath.Join(run.Dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		run.Args = append(run.Args, name)
	}
	printed, err := run.CombinedOutput()
	if err != nil {
		t.Fatalf("go run: %v\n%s", err, printed)
	}
	return string(printed)
}

// cutIntoCells makes up to three cells of each file. Most files name their imports from one small
// set. The first cell of a file has its imports, and the others may rely on inheriting them.
func cutIntoCells(t *testing.T, random *rand.Rand, files []string) (cells []string) {
	for _, text := range files {
		set := token.NewFileSet()
		file, err := parser.ParseFile(set, "", text, 0)
		if err != nil {
			t.Fatal(err)
		}
		offset, imports, names := set.File(file.Package).Offset, "", map[string]string{}
		keepNames, numbers := random.IntN(4) == 0, random.Perm(len(file.Imports))
		for i, spec := range file.Imports {
			imported := program.Import{Path: strings.Trim(spec.Path.Value, `"`)}
			if spec.Name != nil {
				imported.Name = spec.Name.Name
			} else if !keepNames {
				names[imported.Local()] = fmt.Sprint("pkg", numbers[i])
				imported.Name = fmt.Sprint("pkg", numbers[i])
			}
			imports += fmt.Sprintf("import %s %q\n", imported.Name, imported.Path)
		}
		cells = append(cells, imports)
		cuts := []int{random.IntN(len(file.Decls) + 1), random.IntN(len(file.Decls) + 1)}
		for i, d := range file.Decls {
			if group, ok := d.(*ast.GenDecl); ok && group.Tok == token.IMPORT {
				continue
			}
			if slices.Contains(cuts, i) {
				cells = append(cells, []string{"", imports}[random.IntN(2)])
			}
			var b strings.Builder
			done := offset(d.Pos())
			for _, id := range file.Unresolved {
				if name := names[id.Name]; name != "" && d.Pos() <= id.Pos() && id.End() < d.End() && text[offset(id.End())] == '.' {
					b.WriteString(text[done:offset(id.Pos())] + name)
					done = offset(id.End())
				}
			}
			cells[len(cells)-1] += b.String() + text[done:offset(d.End())] + "\n"
		}
	}
	return cells
}

// runAndRerun runs all cells, some of them again, and then the last one. A front end that sends the
// notebook's text may run them in any order from the start. It returns the output and the program.
func runAndRerun(t *testing.T, random *rand.Rand, cells []string) (printed, source string) {
	var sequence []int
	var text *program.Notebook
	for i := range cells {
		sequence = append(sequence, i)
	}
	if random.IntN(2) == 0 {
		text = &program.Notebook{Ungraded: true}
		for i, source := range cells {
			text.Cells = append(text.Cells, program.NotebookCell{ID: fmt.Sprint(i), Number: i + 1, Source: source})
		}
		sequence = random.Perm(len(cells))
	}
	book := program.Book{Packages: opened}
	var out program.Outcome
	for number, i := range slices.Concat(sequence, random.Perm(len(cells))[:len(cells)/2], []int{len(cells) - 1}) {
		out = book.Run(program.Run{ID: fmt.Sprint(i), Number: number + 1, Source: cells[i], Notebook: text})
	}
	if len(out.Problems) > 0 {
		return program.Report(0, out.Problems), ""
	}
	return built(t, out.File), string(out.File)
}

// built returns what a program prints, or why it cannot be built.
func built(t *testing.T, source []byte) string {
	dir := t.TempDir()
	binary := filepath.Join(dir, "cell")
	if _, err := opened.Build(t.Context(), dir, source, binary); err != nil {
		return err.Error()
	}
	printed, _ := exec.Command(binary).CombinedOutput() // the output says how it failed
	return string(printed)
}
