package layout

import (
	"bytes"
	"encoding/json"
	"go/doc"
	"go/parser"
	"go/token"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

const module = "github.com/faultline-go/faultline"

// listed is a package as go list describes it.
type listed struct {
	ImportPath, Name                            string
	GoFiles, Imports, TestImports, XTestImports []string
}

// goList leaves out other folders of the clone, because the README invites readers to put their programs there.
var goList = sync.OnceValues(func() ([]byte, error) {
	const fields = "-json=ImportPath,Name,GoFiles,Imports,TestImports,XTestImports"
	return exec.Command("go", "list", fields, module, module+"/pkg/...", module+"/examples/...").Output()
})

// packages returns the module's packages by their relative paths.
func packages(t *testing.T) map[string]listed {
	t.Helper()
	out, err := goList()
	if err != nil {
		t.Fatal(err)
	}
	all := map[string]listed{}
	for in := json.NewDecoder(bytes.NewReader(out)); in.More(); {
		var p listed
		if err := in.Decode(&p); err != nil {
			t.Fatal(err)
		}
		if len(p.GoFiles) > 0 {
			all[relative(p.ImportPath)] = p
		}
	}
	return all
}

func relative(path string) string {
	if path == module {
		return "."
	}
	return strings.TrimPrefix(path, module+"/")
}

func TestLibraryPackagesHaveRunnableExamples(t *testing.T) {
	for name := range strings.FieldsSeq("sim simtest check explore consensus consensus/trial experiment chart export nb realnet") {
		names, _ := filepath.Glob(root + "pkg/" + name + "/*_test.go")
		if !slices.ContainsFunc(names, func(name string) bool {
			file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ParseComments)
			return err == nil && slices.ContainsFunc(doc.Examples(file), func(e *doc.Example) bool { return e.Output != "" })
		}) {
			t.Errorf("%s has no Example with an output", name)
		}
	}
}

func TestCellsOf(t *testing.T) {
	for path, want := range map[string]Cells{
		"pkg/sim": LabAndWeb, "pkg/exercise/raftlog": LabAndWeb, "pkg/nb/gonbui": LabOnly, "pkg/exercise/internal/bft": Nowhere,
		"pkg/lab/linked/guest": Nowhere, "pkg/lab/linked/lineprobe": LabAndWeb,
		// Packages that an instructor might add.
		"pkg/mine": LabAndWeb, "pkg/exercise/mine/parts": LabAndWeb, "pkg/internal/mine": Nowhere, "pkg/cli/mine": Nowhere,
	} {
		if got := CellsOf(path); got != want {
			t.Errorf("CellsOf(%q) = %d, want %d", path, got, want)
		}
	}
	for path := range exceptions {
		if _, exists := packages(t)[path]; !exists {
			t.Errorf("there is an exception for %s, which does not exist", path)
		}
	}
}

func TestUpdateWorksWithDatadriven(t *testing.T) {
	datadriven := []string{"github.com/cockroachdb/datadriven", module + "/pkg/internal/testkit/converse", module + "/pkg/internal/testkit/sessiontest"}
	for path, p := range packages(t) {
		imports := slices.Concat(p.TestImports, p.XTestImports)
		if slices.ContainsFunc(imports, func(imp string) bool { return slices.Contains(datadriven, imp) }) &&
			!slices.Contains(imports, module+"/pkg/internal/testkit/updateflag") {
			t.Errorf("the tests of %s use datadriven: import pkg/internal/testkit/updateflag, so that -update works", path)
		}
	}
}

// TestOnlyNbImportsGoNB keeps the display protocol behind pkg/nb.
func TestOnlyNbImportsGoNB(t *testing.T) {
	for path, p := range packages(t) {
		for _, imp := range p.Imports {
			if strings.HasPrefix(imp, "github.com/janpfeifer/gonb") && !strings.HasPrefix(path, "pkg/nb") {
				t.Errorf("%s imports %s: only pkg/nb does", path, imp)
			}
		}
	}
}

// TestRealRaftStaysOutside checks that go.etcd.io/raft is only compared with, and not built on.
func TestRealRaftStaysOutside(t *testing.T) {
	const adapter = "pkg/consensus/etcdraft"
	for path, p := range packages(t) {
		for _, imp := range p.Imports {
			if relative(imp) == adapter || strings.HasPrefix(imp, "go.etcd.io/") && path != adapter {
				t.Errorf("%s imports %s: only tests and a notebook use it", path, imp)
			}
		}
	}
}

// TestACellWithTheSimulatorLinksLittle limits the imports of pkg/sim, because linking
// takes most of a cell's time. A cell that prints links fmt anyway.
func TestACellWithTheSimulatorLinksLittle(t *testing.T) {
	const limit = 22 // of which encoding/json brings most
	if more := linked(t, "fmt", module+"/pkg/sim") - linked(t, "fmt"); more > limit {
		t.Errorf("pkg/sim adds %d packages to a cell, more than %d: do without one of its new imports", more, limit)
	}
}

func TestACellWithoutASpecLinksNoSearch(t *testing.T) {
	const nb = module + "/pkg/nb"
	if linked(t, nb, module+"/pkg/explore") == linked(t, nb) {
		t.Error("pkg/nb imports the searches: reach them through pkg/internal/library/claim")
	}
}

func linked(t *testing.T, packages ...string) int {
	t.Helper()
	out, err := exec.Command("go", append([]string{"list", "-deps"}, packages...)...).Output()
	if err != nil {
		t.Fatal(err)
	}
	return strings.Count(string(out), "\n")
}
