package frontend

import (
	"bytes"
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

var update = flag.Bool("update", false, "regenerate the committed bundles")

const root = "../../../.."

// bundlerOf returns a bundler for a module that has only these sources.
func bundlerOf(t *testing.T, sources map[string]string) Bundler {
	t.Helper()
	b := Bundler{Root: filepath.Join(t.TempDir(), "Ann's clone")}
	for name, source := range sources {
		path := filepath.Join(b.Root, Dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(source), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return b
}

func TestModules(t *testing.T) {
	sources := map[string]string{
		"lab/main.js": `import { Widget } from "@lumino/widgets"; import text from "script:../worker.js"; export const all = [Widget, text, () => import("./late.js")];
			export { other } from "../other/dir/other.js";`,
		"other/dir/other.js": `export { default as other } from "script:../worker.js";`,
		"other/worker.js":    `postMessage("from its namesake");`,
		"lab/late.js":        `export const late = "loaded on demand";`,
		"worker.js":          `import "go:wasm_exec.js"; postMessage("from the worker");`,
	}
	bundle := func() Files {
		b := bundlerOf(t, sources)
		b.Support = []byte(`globalThis.Go = "support"; /*! its licence */`)
		files, err := b.Modules("lab/main.js")
		if err != nil {
			t.Fatal(err)
		}
		return files
	}
	files := bundle()
	main := string(files["main.js"])
	if !strings.HasPrefix(main, `await faultlineShared.load(["@lumino/widgets"]);`) || strings.Contains(main, "loaded on demand") {
		t.Errorf("main.js must load JupyterLab's package first, and leave late.js out:\n%s", main)
	}
	for _, want := range []string{"from the worker", "from its namesake", "support", "its licence"} {
		if !strings.Contains(main, want) {
			t.Errorf("main.js lacks %q:\n%s", want, main)
		}
	}
	if bundle().Version() != files.Version() {
		t.Error("the same sources in another folder give another version")
	}
	sources["lab/late.js"] += "export const more = 1;"
	if bundle().Version() == files.Version() {
		t.Error("a changed source gives the same version")
	}
}

func TestInputsAreTheFilesThatABundleReaches(t *testing.T) {
	b := bundlerOf(t, map[string]string{
		"lab/main.js": `import "@lumino/widgets"; import "script:../worker.js"; import "style:../a.css"; import("../late.js");`,
		"worker.js":   `import "./late.js";`,
		"late.js":     `postMessage(1);`,
		"a.css":       `@import "./b.css";`,
		"b.css":       `p { color: red }`,
		"vscode.js":   `import "./late.js";`,
	})
	b.Inputs = &Inputs{}
	_, err := b.Modules("lab/main.js")
	want := []string{"a.css", "b.css", "lab/main.js", "late.js", "worker.js"}
	if got := b.Inputs.Paths(); err != nil || !slices.Equal(got, want) {
		t.Errorf("the inputs are %q (%v), want %q", got, err, want)
	}
}

func TestAnErrorNamesItsPlace(t *testing.T) {
	b := bundlerOf(t, map[string]string{"a.js": "\nimport { b } from './b.js'; b();", "b.js": "export const c = 1;"})
	if _, err := b.Script("a.js"); err == nil || !strings.Contains(err.Error(), "pkg/internal/viewer/web/src/a.js:2:10") {
		t.Errorf("the error is %v", err)
	}
}

// Cells may import package web, so it embeds finished bundles instead of linking esbuild.
func TestEmbeddedBundlesAreCurrent(t *testing.T) {
	b := Bundler{Root: root, Minify: true}
	for _, file := range []struct {
		name, entry string
		bundle      func(string) ([]byte, error)
	}{
		{"picture.js", "hosts/standalone/picture.js", b.Script},
		{"browser.js", "browser/check.js", b.ES5},
		{"picture.css", "components/picture/picture.css", b.Module},
		{"cluster/viewer.js", "components/cluster/viewer.js", b.Module},
		{"cluster/viewer.css", "components/cluster/viewer.css", b.Module},
		{"../../../lab/setup/export/charts.js", "hosts/standalone/export.js", b.Script},
	} {
		content, err := file.bundle(file.entry)
		if err != nil {
			t.Fatal(err)
		}
		want := append([]byte("/* Code generated from src/"+file.entry+". DO NOT EDIT. */\n"), content...)
		path := filepath.Join(root, "pkg/internal/viewer/web", file.name)
		if *update {
			if err := os.WriteFile(path, want, 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if got, _ := os.ReadFile(path); !bytes.Equal(got, want) {
			t.Errorf("pkg/internal/viewer/web/%s is out of date: run go test ./pkg/internal/viewer/frontend -update", file.name)
		}
	}
}

// Set-up installs the lab's extension from a committed file, so that it does not have to compile esbuild.
func TestTheLabsExtensionIsCurrent(t *testing.T) {
	b := Bundler{Root: root, Inputs: &Inputs{}}
	modules, err := b.Modules("hosts/lab/extension.js", "hosts/lab/style.css")
	if err != nil {
		t.Fatal(err)
	}
	loader, err := b.Script("hosts/lab/remoteEntry.js")
	if err != nil {
		t.Fatal(err)
	}
	want, err := setup.Home{Root: root}.PackExtension(loader, modules, b.Inputs.Paths())
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(root, layout.LabExtension)
	if *update {
		if err := os.WriteFile(path, want, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if got, _ := os.ReadFile(path); !bytes.Equal(got, want) {
		t.Errorf("%s is out of date: run go test ./pkg/internal/viewer/frontend -update", layout.LabExtension)
	}
}

// The type check can only notice a broken override if it sees the JupyterLab that set-up installs.
func TestTypesAreThoseOfTheInstalledJupyter(t *testing.T) {
	var tools struct{ DevDependencies map[string]string }
	data, err := os.ReadFile(filepath.Join(root, "pkg/internal/viewer/web/package.json"))
	if err == nil {
		err = json.Unmarshal(data, &tools)
	}
	if err != nil {
		t.Fatal(err)
	}
	pins, err := os.ReadFile(filepath.Join(root, "requirements.txt"))
	if err != nil {
		t.Fatal(err)
	}
	for python, npm := range map[string]string{"jupyterlab": "@jupyterlab/application", "jupyterlite-core": "@jupyterlite/services"} {
		pinned := regexp.MustCompile(`(?m)^` + python + `==(\d+\.\d+\.)`).FindSubmatch(pins)
		if pinned == nil {
			t.Fatalf("requirements.txt does not pin %s", python)
		}
		if types := tools.DevDependencies[npm]; !strings.HasPrefix(types, string(pinned[1])) {
			t.Errorf("requirements.txt has %s %sx, but pkg/internal/viewer/web/package.json has %s %s: upgrade the types too", python, pinned[1], npm, types)
		}
	}
}
