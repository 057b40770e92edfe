package codehash

import (
	"os"
	"path/filepath"
	"runtime/debug"
	"testing"
	"testing/fstest"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
)

// files says of each file whether a change to it counts.
var files = map[string]bool{
	"go.mod":                        true,
	"go.sum":                        true,
	"main.go":                       true,
	"pkg/sim/world.go":              true,
	"pkg/lab/linked/guest/guest.go": true,
	"pkg/internal/grading/sandbox/cold/go1.27.txt": true,
	"pkg/exercise/crdt/checks.go":                  true,
	"pkg/exercise/crdt/answers.json":               true,
	"pkg/exercise/crdt/mistakes.json":              true,
	"pkg/lesson/node.go":                           true,
	"notebooks/10-raft.ipynb":                      false,
	"solutions/03a-exactly-once.ipynb":             false,
	"README.md":                                    false,
	"docs/learn/install.md":                        false,
	"requirements.txt":                             false,
	"pkg/course/blank/pictures.json":               false,
	"pkg/course/blank/00c-warm-up.ipynb":           false,
	"pkg/internal/viewer/web/src/dom.js":           false,
	"pkg/internal/viewer/web/lab.json":             false,
	"pkg/internal/viewer/web/cluster/viewer.js":    false,
	"pkg/sim/world_test.go":                        false,
	"pkg/sim/.world.go.swp":                        false,
	"pkg/exercise/crdt/_versions/right.x":          false,
	bundle.StampFile:                               false,
}

// sources returns the files, of which one has been edited.
func sources(edited string) fstest.MapFS {
	all := fstest.MapFS{}
	for name := range files {
		all[name] = &fstest.MapFile{Data: []byte("// 1\n")}
	}
	if edited != "" {
		all[edited] = &fstest.MapFile{Data: []byte("// 2\n")}
	}
	return all
}

func build() *debug.BuildInfo {
	return &debug.BuildInfo{
		GoVersion: "go1.26.1",
		Path:      module,
		Deps:      []*debug.Module{{Path: "example.com/runtime", Version: "v1.0.0", Sum: "h1:one"}},
	}
}

func program(t *testing.T, files fstest.MapFS, info *debug.BuildInfo) string {
	t.Helper()
	sum, err := ofProgram(files, info)
	if err != nil {
		t.Fatal(err)
	}
	return sum
}

func folder(t *testing.T, files fstest.MapFS) string {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestWhichFilesCount(t *testing.T) {
	built := program(t, sources(""), build())
	onDisk := At(folder(t, sources("")))
	for name, want := range files {
		if got := program(t, sources(name), build()) != built; got != want {
			t.Errorf("editing %s changes the program's hash: %t", name, got)
		}
		if got := At(folder(t, sources(name))) != onDisk; got != want {
			t.Errorf("editing %s changes the folder's hash: %t", name, got)
		}
	}
	if At(folder(t, sources("pkg/sim/new.go"))) == onDisk {
		t.Error("a new file does not count")
	}
}

func TestDatesDoNotCount(t *testing.T) {
	root := folder(t, sources(""))
	before := At(root)
	if err := os.Chtimes(filepath.Join(root, "pkg/sim/world.go"), time.Time{}, time.Unix(1, 0)); err != nil {
		t.Fatal(err)
	}
	if At(root) != before {
		t.Error("the hash has changed")
	}
}

func TestWhichPartsOfABuildCount(t *testing.T) {
	set := func(key string) func(*debug.BuildInfo) {
		return func(b *debug.BuildInfo) { b.Settings = []debug.BuildSetting{{Key: key, Value: "other"}} }
	}
	before := program(t, sources(""), build())
	for _, c := range []struct {
		name   string
		change func(*debug.BuildInfo)
		want   bool
	}{
		{"Go", func(b *debug.BuildInfo) { b.GoVersion = "go1.26.2" }, true},
		{"a dependency", func(b *debug.BuildInfo) { b.Deps[0].Sum = "h1:two" }, true},
		{"a fork", func(b *debug.BuildInfo) { b.Deps[0].Replace = &debug.Module{Sum: "h1:two"} }, true},
		{"a tag", set("-tags"), true},
		{"an experiment", set("GOEXPERIMENT"), true},
		{"the version", func(b *debug.BuildInfo) { b.Main.Version = "v1.0.0+dirty" }, false},
		{"the commit", set("vcs.revision"), false},
		{"-trimpath", set("-trimpath"), false},
	} {
		info := build()
		c.change(info)
		if got := program(t, sources(""), info) != before; got != c.want {
			t.Errorf("%s changes the hash: %t", c.name, got)
		}
	}
}

func TestOtherProgramsAreIdentifiedByTheirExecutable(t *testing.T) {
	executable, err := ofProgram(nil, build())
	if err != nil {
		t.Fatal(err)
	}
	if executable == program(t, sources(""), build()) {
		t.Error("Faultline itself is identified by its executable")
	}
	foreign := build()
	foreign.Path = "example.com/course"
	local := build()
	local.Deps[0].Replace = &debug.Module{Path: "../runtime"}
	for name, info := range map[string]*debug.BuildInfo{"another main package": foreign, "a local module": local, "no record": nil} {
		if program(t, sources(""), info) != executable {
			t.Errorf("with %s, the sources are taken for all of the code", name)
		}
	}
}

func TestALocalModuleCounts(t *testing.T) {
	hash := func(edited string) string {
		all := sources(edited)
		all["go.mod"].Data = []byte("module m\n\nreplace example.com/own => ./own\n")
		all["own/go.mod"] = &fstest.MapFile{}
		return At(folder(t, all))
	}
	if hash("own/own.go") == hash("") {
		t.Error("its code does not count")
	}
	if hash("own/README.md") != hash("") {
		t.Error("its README counts")
	}
}
