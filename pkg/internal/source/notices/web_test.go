package notices

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// bundled lists the libraries that a pinned script contains. Updating fails if a pinned
// package depends on a library that is not here.
var bundled = []string{"claygl@1.3.0", "tslib@2.3.0", "zrender@6.1.0"}

// published lists the Python packages whose scripts JupyterLite puts into a site.
var published = []string{"jupyterlab", "jupyterlite-core", "notebook"}

// pinnedPackages returns the npm packages that any file of pins names, and the wheels.
func pinnedPackages(t *testing.T) (npm, wheels []string) {
	pin := regexp.MustCompile(`"package":\s*"([^"]+@[^"]+)"`)
	err := fs.WalkDir(os.DirFS(root), "pkg", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.Name() == "node_modules" || entry.Name() == "testdata":
			return fs.SkipDir
		case filepath.Ext(name) == ".json":
			for _, m := range pin.FindAllStringSubmatch(read(t, root, name), -1) {
				npm = append(npm, m[1])
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range published {
		wheel := regexp.MustCompile(`(?m)^` + name + `==[\w.]+`).FindString(read(t, root, "requirements.txt"))
		if wheel == "" {
			t.Fatalf("requirements.txt does not pin %s", name)
		}
		wheels = append(wheels, wheel)
	}
	npm = append(npm, bundled...)
	slices.Sort(npm)
	return slices.Compact(npm), wheels
}

// webNotices downloads the packages, and returns their licences.
func webNotices(t *testing.T, npm, wheels []string) (p page) {
	for _, name := range npm {
		p.addNpmPackage(t, name)
	}
	for _, name := range wheels {
		dir := t.TempDir()
		run(t, dir, nil, "python3", "-m", "pip", "download", "--no-deps", "--only-binary=:all:", name)
		run(t, dir, nil, "python3", "-m", "zipfile", "-e", glob(t, dir, "*.whl")[0], ".")
		files := glob(t, dir, "*.dist-info/licenses/LICENSE*")
		if len(files) == 0 {
			t.Fatalf("%s has no licence file", name)
		}
		for _, path := range files {
			p.add(fmt.Sprintf("%s (%s)", name, filepath.Base(path)), read(t, path))
		}
		for _, app := range glob(t, dir, "jupyterlite_core/*.tgz") {
			run(t, dir, nil, "tar", "xzf", app)
			p.addJupyterLite(t, filepath.Join(dir, "package"))
		}
	}
	return p
}

func (p *page) addNpmPackage(t *testing.T, name string) {
	dir := t.TempDir()
	run(t, dir, nil, "npm", "pack", "--ignore-scripts", name)
	run(t, dir, nil, "tar", "xzf", glob(t, dir, "*.tgz")[0])
	dir = filepath.Join(dir, "package")
	var about struct {
		License      string
		Dependencies map[string]string
	}
	decode(t, read(t, dir, "package.json"), &about)
	for dependency := range about.Dependencies {
		if !slices.ContainsFunc(bundled, func(b string) bool { return strings.HasPrefix(b, dependency+"@") }) {
			t.Fatalf("%s contains %s: add it to the list bundled", name, dependency)
		}
	}
	found := false
	for _, path := range slices.Concat(glob(t, dir, "*"), glob(t, dir, "*/*")) {
		file, _ := filepath.Rel(dir, path)
		if licenceFile.MatchString(file) || strings.HasSuffix(file, ".min.js.LICENSE.txt") {
			p.add(fmt.Sprintf("%s (%s)", name, file), read(t, path))
			found = true
		}
	}
	if found {
		return
	}
	p.addDeclared(t, name, about.License)
	for _, path := range glob(t, dir, "src/*.js") {
		if banner := regexp.MustCompile(`(?s)^/\*!.*?\*/`).FindString(read(t, path)); banner != "" {
			p.add(fmt.Sprintf("%s (src/%s)", name, filepath.Base(path)), banner)
		}
	}
}

// addJupyterLite adds the libraries and fonts in JupyterLite, which lists them itself.
func (p *page) addJupyterLite(t *testing.T, dir string) {
	var list struct {
		Packages []struct{ Name, VersionInfo, LicenseID, ExtractedText string }
	}
	decode(t, read(t, dir, "build/third-party-licenses.json"), &list)
	for _, library := range list.Packages {
		if name := library.Name + "@" + library.VersionInfo; library.ExtractedText != "" {
			p.add(name, library.ExtractedText)
		} else {
			p.addDeclared(t, name, library.LicenseID)
		}
	}
}

// addDeclared adds a package that names its licence, but does not contain the text.
func (p *page) addDeclared(t *testing.T, name, licence string) {
	if licence == "" {
		t.Fatalf("%s has no licence", name)
	}
	p.add(name, "Published without a licence file. The declared licence is "+licence+".")
}

func decode(t *testing.T, text string, value any) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), value); err != nil {
		t.Fatal(err)
	}
}
