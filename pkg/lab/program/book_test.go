package program_test

import (
	"context"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/program"
	"github.com/faultline-go/faultline/pkg/lab/toolchain"
)

// packages are those of the standard library.
func packages(t testing.TB) program.Packages {
	t.Helper()
	if opened != nil {
		return opened
	}
	goCmd, err := exec.LookPath("go")
	if err != nil {
		t.Fatal(err)
	}
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	none := func(context.Context) ([]string, error) { return nil, nil }
	opened, err = toolchain.Open(t.Context(), toolchain.Options{Go: goCmd, Root: root, Index: filepath.Join(t.TempDir(), "index"), Packages: none})
	if err != nil {
		t.Fatal(err)
	}
	return opened
}

// opened is the toolchain that the tests share, since opening one runs the go command three times.
var opened *toolchain.Toolchain

// What a book says of cells in a live kernel is in pkg/lab/jupyter's sessions; here
// is what they cannot show.

func TestAProgramHoldsOnlyWhatItsCellNeeds(t *testing.T) {
	book := program.Book{Packages: packages(t)}
	book.Run(program.Run{Number: 1, Source: "import \"math/big\"\n\ntype A struct{ b B }\ntype B int\nfunc (B) Used() {}\nfunc helper() { strings.ToUpper(os.Args[0]) }\nvar large big.Int"})
	out := book.Run(program.Run{Number: 2, Source: "%%\nvar a A\na.b.Used()"})
	text := string(out.File)
	for _, want := range []string{"type A struct", "type B int", "func (B) Used()", "//line cell-2:1\nfunc main()"} {
		if !strings.Contains(text, want) {
			t.Errorf("the program lacks %q:\n%s", want, text)
		}
	}
	for _, not := range []string{"helper", "import", "large"} {
		if strings.Contains(text, not) {
			t.Errorf("the program has %q:\n%s", not, text)
		}
	}
}

// Drawing PNG takes long to link, so only a cell that speaks of it has it.
func TestOnlyACellThatWritesPNGLinksIt(t *testing.T) {
	book := program.Book{Packages: packages(t)}
	for source, want := range map[string]bool{"%%\nprintln(\"a.png\")": true, "%%\nprintln(\"a.svg\")": false} {
		if out := book.Run(program.Run{Number: 1, Source: source}); strings.Contains(string(out.File), "pkg/chart/png\"") != want {
			t.Errorf("%s: the program is\n%s", source, out.File)
		}
	}
}

func TestACellThatOnlyDeclaresRunsNothing(t *testing.T) {
	book := program.Book{Packages: packages(t)}
	for source, runs := range map[string]bool{
		"type A int":                    false,
		"func f() {}\nvar x = 3":        false,
		"// only a comment":             false,
		"func init_hello() {}":          true,
		"var _ = fmt.Sprint(1)":         true,
		"func main() { println(1) }":    true,
		"%main\nprintln(1)":             true,
		"//gonb:%%\nprintln(1)":         true,
		"func f() {}\n%exec f\nvar y=1": true,
	} {
		out := book.Run(program.Run{Number: 1, Source: source})
		if len(out.Problems) > 0 || (out.File != nil) != runs {
			t.Errorf("%q: problems %v, a program: %v", source, out.Problems, out.File != nil)
		}
	}
}

// The package meant is the one that has what is taken from it.
func TestPackagesOfOneName(t *testing.T) {
	book := program.Book{Packages: packages(t)}
	for body, path := range map[string]string{
		"rand.IntN(3)": `"math/rand/v2"`,
		"rand.Intn(3)": `"math/rand"`,
		"rand.Text()":  `"crypto/rand"`,
	} {
		out := book.Run(program.Run{Number: 1, Source: "%%\n_ = " + body})
		if !strings.Contains(string(out.File), "import  "+path+"\n") {
			t.Errorf("%s: problems %v, the program is\n%s", body, out.Problems, out.File)
		}
	}
}

func TestSlipsOfTheHand(t *testing.T) {
	book := program.Book{Packages: packages(t)}
	book.Run(program.Run{ID: "a", Number: 1, Source: "func visit() int { return 1 }\n\ntype Clerk struct{ stamped int }\n"})
	for source, want := range map[string]string{
		"%%\nfmt.Println(vist())":                          "did you mean `visit`?",
		"%%\nfmt.Println(strings.ToLower(ToUpper(\"a\")))": "did you mean `strings.ToUpper`?",
		"%%\nfmt.Println(ping.Number)":                     "if another cell declares `ping`, run that cell first",
		"%%\nfmt.Println(receiver)":                        "if another cell declares `receiver`, run that cell first",
		"%%\nfmt.Prntln(visit())":                          "did you mean `Println`?",
		"%%\nvar c Clerk\nc.stmaped = 1":                   "did you mean `stamped`?",
		"%%\namount := 3\nfmt.Println(amuont)":             "did you mean `amount`?",
		"%%\nfmt.Println(Voter{})":                         "if another cell declares `Voter`, run that cell first",
	} {
		problems := book.Run(program.Run{ID: "b", Number: 2, Source: source}).Problems
		if len(problems) == 0 || problems[0].Cure != want {
			t.Errorf("%s: %+v, want %s", source, problems, want)
		}
	}
}
