package program_test

import (
	"errors"
	"go/types"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

// renamed adds a package whose name cannot be guessed from its path.
type renamed struct{ program.Packages }

func (r renamed) Import(path string) (*types.Package, error) {
	if path != "example.org/client-go" {
		return r.Packages.Import(path)
	}
	pkg := types.NewPackage(path, "remote")
	pkg.Scope().Insert(types.NewVar(0, pkg, "Port", types.Typ[types.Int]))
	pkg.MarkComplete()
	return pkg, nil
}

// TestWhatAProgramContains runs cells, which are separated by ---, and looks at the last program.
func TestWhatAProgramContains(t *testing.T) {
	const counter = "var n int\nfunc count(int) int { n++; return n }\n"
	all := renamed{packages(t)}
	for _, c := range []struct{ cells, has, lacks string }{
		{counter + "var a = count(1)---%%\nprintln()", "count(1)", "flag"},
		{counter + "var a = count(1)---var a = count(2)", "count(2)", "count(1)"},
		{counter + "var a, b int = count(\n1), count(2)---var a = 0\n%%\nprintln()", "var _, b int = (\n*new(int)), count(2)", "1)"},
		{counter + "var f, e, m = func() { count(1) }, errors.New(``), make([]int, 1)---%%\nprintln()", "main", "count"},
		{"type A int\ntype B = A\nfunc (B) String() string { return `` }---%%\nfmt.Println(A(1))", "String()", "flag"},
		{"import _ \"embed\"\nvar (\n\t//go:embed a.txt\n\ttext string\n)\n%%\nprintln(text)", "cell-1:3\n//go:embed a.txt\nvar text string", "flag"},
		{"import \"example.org/client-go\"---%%\nprintln(remote.Port)", `import remote "example.org/client-go"`, "flag"},
		{"import \"example.org/client-go\"\n%% -v=2\nprintln(remote.Port)", "Flag.Parse()", "os"},
		{"%% a\nfmt.Println(flag.Args())", "func main() { faultlineFlag.Parse()\nfmt", "os"},
		{"%% -n=1\nn := flag.Int(`n`, 0, ``)\nflag.Parse()\nprintln(*n)", "flag.Parse()", "Flag.Parse"},
		{"%% -n=1\nflag.NewFlagSet(``, flag.ExitOnError).Parse(os.Args)", "NewFlagSet", "Flag.Parse"},
		{"func main() { println(flag.NArg()) }", "NArg", "Parse"},
		{"func TestOld(*testing.T) {}\nfunc Testing() {}---%test\nfunc BenchmarkNew(*testing.B) {}", "TestOld", "Testing"},
	} {
		book := program.Book{Packages: all}
		var out program.Outcome
		for i, source := range strings.Split(c.cells, "---") {
			out = book.Run(program.Run{Number: i + 1, Source: source, Test: strings.HasPrefix(source, "%test")})
		}
		if text := string(out.File); !strings.Contains(text, c.has) || strings.Contains(text, c.lacks) {
			t.Errorf("%q: want %q without %q; problems %v, program:\n%s", c.cells, c.has, c.lacks, out.Problems, text)
		}
	}
}

// Without the test that no longer compiles, %test would print PASS.
func TestATestThatIsSetAsideDoesNotPass(t *testing.T) {
	book := program.Book{Packages: packages(t)}
	book.Run(program.Run{Number: 1, Source: "func quorum() {}\nfunc TestQuorum(t *testing.T) { quorum() }"})
	book.Run(program.Run{Number: 2, Source: "func quorum(int) {}"})
	out := book.Run(program.Run{Number: 3, Source: "%test -test.v", Test: true})
	if len(out.Problems) != 1 || !strings.Contains(out.Problems[0].Message, "`TestQuorum`, from cell [1]") {
		t.Errorf("the problems are %v", out.Problems)
	}
}

func TestPlainTestSelectsTheCellsOwn(t *testing.T) {
	const pattern = "^(TestA|BenchmarkB)$"
	got := program.Read(1, "func TestA() {}\nfunc TestMain() {}\nfunc helper() {}\nfunc BenchmarkB() {}").TestArgs()
	if want := []string{"-test.v", "-test.run=" + pattern, "-test.bench=" + pattern}; !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestEveryDeclarationCanBeForgotten(t *testing.T) {
	book := program.Book{Packages: packages(t)}
	book.Run(program.Run{Number: 1, Source: "import m \"math\"\nconst (\na = iota\nb\n)\nvar _ = m.Pi\ntype T int\nfunc (T) M() {}\nfunc init() {}\nfunc init_x() {}"})
	want := []string{"m", "a", "b", "_", "T", "T~M", "init", "init_x"}
	for ; len(want) > 0; want = want[1:] {
		var keys []string
		for _, d := range book.Declared() {
			keys = append(keys, d.Key)
		}
		if !slices.Equal(keys, want) {
			t.Fatalf("the notebook declares %q, want %q", keys, want)
		}
		book.Forget(func(key string) bool { return key == want[0] })
	}
}

// The name of a package is unknown if its import fails, so the code seems to have a typo.
func TestAFailedImportExplainsAnUndefinedName(t *testing.T) {
	book := program.Book{Packages: unreachable{packages(t)}}
	out := book.Run(program.Run{Number: 1, Source: "import \"example.org/client-go\"\n%%\nprintln(remote.Port)"})
	if len(out.Problems) != 1 || !strings.Contains(out.Problems[0].Cure, `"example.org/client-go", that could not be imported: no network`) {
		t.Errorf("the problems are %+v", out.Problems)
	}
}

type unreachable struct{ program.Packages }

func (unreachable) Import(string) (*types.Package, error) { return nil, errors.New("no network") }
