package sample

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"os/exec"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// TestAPropertyTestRepeats starts this test program again, in which it prints what rapid draws.
func TestAPropertyTestRepeats(t *testing.T) {
	const child = "SAMPLE_TEST_DRAWS"
	if os.Getenv(child) != "" {
		rapid.Check(Seeded(t), func(t *rapid.T) { fmt.Println(rapid.Uint64().Draw(t, "n")) })
		return
	}
	draws := func(seed string, flags ...string) string {
		cmd := exec.Command(os.Args[0], append(flags, "-test.run="+t.Name())...)
		cmd.Env = append(os.Environ(), child+"=1", "RAPID_SEED=0", "FAULTLINE_SEED="+seed)
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		return string(out)
	}
	usual, fresh := draws(""), draws("77")
	if draws("") != usual || draws("77") != fresh {
		t.Error("two runs with the same seed draw different values")
	}
	if fresh == usual {
		t.Error("FAULTLINE_SEED does not change the values")
	}
	if draws("", "-rapid.seed=77") != fresh {
		t.Error("the flag by which rapid repeats a failure is ignored")
	}
}

func TestEveryPropertyTestIsSeeded(t *testing.T) {
	module := os.DirFS("../../../..")
	users := 0
	for _, folder := range []string{"examples", "pkg"} {
		err := fs.WalkDir(module, folder, func(name string, entry fs.DirEntry, err error) error {
			switch {
			case err != nil:
				return err
			case entry.Name() == "node_modules", entry.Name() == "testdata", name == "pkg/internal/testkit/sample":
				return fs.SkipDir
			case !strings.HasSuffix(name, ".go"):
				return nil
			}
			content, err := fs.ReadFile(module, name)
			if source := string(content); strings.Contains(source, rapidPath) || strings.Contains(source, quickPath) {
				users++
				for _, place := range unseededIn(t, name, source) {
					t.Errorf("%s: a failure would not repeat: write rapid.Check(sample.Seeded(t), …)", place)
				}
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if users == 0 {
		t.Error("no property test was found")
	}
}

func TestUnseededPropertiesAreFound(t *testing.T) {
	for source, want := range map[string]int{
		"import " + rapidPath + "; func f() { rapid.Check(sample.Seeded(t), p) }": 0,
		"import " + rapidPath + "; func f() { rapid.Check(t, p) }":                1,
		"import " + rapidPath + "; func f() { t.Run(s, rapid.MakeCheck(p)) }":     1,
		"import " + rapidPath + "; var check = rapid.Check":                       1,
		"import . " + rapidPath: 1,
		"import " + quickPath:   1,
	} {
		if got := unseededIn(t, "a.go", "package a; "+source); len(got) != want {
			t.Errorf("%s is unseeded at %q, want %d places", source, got, want)
		}
	}
}

const rapidPath, quickPath = `"pgregory.net/rapid"`, `"testing/quick"`

// unseededIn returns the places where a file may start a property test with a random seed.
func unseededIn(t *testing.T, name, source string) (places []string) {
	t.Helper()
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, name, source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	ast.Inspect(file, func(node ast.Node) bool {
		isUnseeded := false
		switch n := node.(type) {
		case *ast.ImportSpec: // another name for rapid would hide its calls
			isUnseeded = n.Path.Value == quickPath || n.Path.Value == rapidPath && n.Name != nil
		case *ast.CallExpr:
			if types.ExprString(n.Fun) == "rapid.Check" && strings.HasPrefix(types.ExprString(n.Args[0]), "sample.Seeded(") {
				return false
			}
		case *ast.SelectorExpr:
			isUnseeded = types.ExprString(n) == "rapid.Check" || types.ExprString(n) == "rapid.MakeCheck"
		}
		if isUnseeded {
			places = append(places, files.Position(node.Pos()).String())
		}
		return true
	})
	return places
}
