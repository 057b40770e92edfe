package notices

import (
	"flag"
	"fmt"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

var update = flag.Bool("update", false, "regenerate NOTICES.txt")

const root = "../../../.."

const introduction = `Licences of Faultline and of the code that is distributed with it

This page covers the program, its kernel, the web version, the slides, the
extension for VS Code and the container image. Each of them contains only some
of the components below. The image also contains Debian's packages, Python
packages and the sources of Go modules, which keep their own licence files.
The source code of each component is available from its publisher, as a Go
module, an npm package or a Python package with the name and version given here.

Portions of this software are copyright (c) The FreeType Project
(www.freetype.org). All rights reserved. Freetype-Go is used under the FreeType
License.

`

const (
	goHeading  = "PART 1: FAULTLINE, GO AND THE GO MODULES\n\n"
	webHeading = "PART 2: SCRIPTS AND FONTS FOR THE BROWSER\n\n"
)

// TestEveryDependencyHasItsNotice generates the first part again, and checks that the second
// was made from the packages that are pinned now. Only updating the second needs a network.
func TestEveryDependencyHasItsNotice(t *testing.T) {
	sample.Slow(t)
	const remedy = "run go test ./pkg/internal/source/notices -update"
	first, second, _ := strings.Cut(Text, webHeading)
	wantFirst := introduction + goHeading + goNotices(t).String()
	npm, wheels := pinnedPackages(t)
	sources := "This part was generated from these packages:\n\n  " + strings.Join(slices.Concat(npm, wheels), "\n  ") + "\n\n"
	if *update {
		if !strings.HasPrefix(second, sources) {
			second = sources + webNotices(t, npm, wheels).String()
		}
		if err := os.WriteFile("NOTICES.txt", []byte(wantFirst+webHeading+second), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	if first != wantFirst {
		missing := slices.DeleteFunc(strings.Split(wantFirst, "\n"), func(line string) bool { return strings.Contains(first, line+"\n") })
		t.Errorf("the notices of the Go modules are out of date, and lack %q: %s", missing[:min(5, len(missing))], remedy)
	}
	if !strings.HasPrefix(second, sources) {
		t.Errorf("the notices were not generated from %v and %v: %s", npm, wheels, remedy)
	}
}

// page collects licence texts. Texts that differ only in white space appear once.
type page []section

type section struct {
	owners []string
	text   string
	words  []string // of the text
}

func (p *page) add(owner, text string) {
	text = strings.NewReplacer("\r", "", "\f", "", "\ufeff", "").Replace(strings.ToValidUTF8(text, "?"))
	text = strings.Trim(regexp.MustCompile(`(?m)[ \t]+$`).ReplaceAllString(text, ""), "\n")
	words := strings.Fields(text)
	i := slices.IndexFunc(*p, func(s section) bool { return slices.Equal(s.words, words) })
	if i < 0 {
		i, *p = len(*p), append(*p, section{text: text, words: words})
	}
	(*p)[i].owners = append((*p)[i].owners, owner)
}

func (p page) String() string {
	var b strings.Builder
	for _, s := range p {
		fmt.Fprintf(&b, "%s\n%s\n%s\n%s\n\n", strings.Repeat("=", 79), strings.Join(s.owners, "\n"), strings.Repeat("-", 79), s.text)
	}
	return b.String()
}

// licenceFile matches the paths of licences and notices, relative to a package's folder.
// It leaves out Freetype-Go's licenses/gpl.txt, because we choose its other licence.
var licenceFile = regexp.MustCompile(`(?i)^((licen[cs]e|copying|notice|patents)(-\w+)?(\.txt|\.md)?|\w*licenses/(.*license.*|ftl\.txt))$`)

// goNotices returns the licences of Faultline, of Go, and of every module that a package of
// ours or the kernel links on any platform.
func goNotices(t *testing.T) (p page) {
	p.add("Faultline", read(t, root, "LICENSE"))
	goRoot := strings.TrimSpace(run(t, root, nil, "go", "env", "GOROOT"))
	if _, err := os.Stat(filepath.Join(goRoot, "LICENSE")); err != nil {
		t.Skip("this distribution of Go keeps its licence elsewhere")
	}
	for _, name := range []string{"LICENSE", "PATENTS"} {
		p.add("Go: its runtime, library, compiler, linker and wasm_exec.js ("+name+")", read(t, goRoot, name))
	}
	for _, m := range linkedModules(t) {
		var files []string
		for _, folder := range m.folders {
			for _, path := range slices.Concat(glob(t, m.dir, folder, "*"), glob(t, m.dir, folder, "*", "*")) {
				if name, _ := filepath.Rel(filepath.Join(m.dir, folder), path); licenceFile.MatchString(filepath.ToSlash(name)) {
					files = append(files, filepath.Join(folder, name))
				}
			}
			if folder == filepath.FromSlash("font/gofont") {
				files = append(files, filepath.Join(folder, "ttfs", "README")) // the licence of the Go fonts
			}
		}
		if len(files) == 0 {
			t.Errorf("%s has no licence file", m.name)
		}
		for _, name := range files {
			p.add(fmt.Sprintf("%s (%s)", m.name, filepath.ToSlash(name)), read(t, m.dir, name))
		}
	}
	return p
}

type module struct {
	name, dir string
	folders   []string // those of the linked packages and all above them, relative to dir
}

func linkedModules(t *testing.T) (modules []module) {
	// The kernel is a module of its own with our requirements, so its imports stand for it.
	packages := []string{"./..."}
	for _, path := range glob(t, root, "pkg/lab/jupyter/gonb/*.go.txt") {
		packages = append(packages, importsOf(t, path)...)
	}
	const format = `{{with .Module}}{{if not .Main}}{{.Path}} {{.Version}}|{{.Dir}}|{{$.Dir}}{{"\n"}}{{end}}{{end}}`
	var lines []string
	for _, platform := range []string{"linux/amd64", "darwin/arm64", "windows/amd64", "js/wasm", "wasip1/wasm"} {
		goos, goarch, _ := strings.Cut(platform, "/")
		// -e lets the list include packages that do not build on this platform.
		argv := append([]string{"go", "list", "-e", "-deps", "-f", format}, packages...)
		lines = slices.AppendSeq(lines, strings.Lines(run(t, root, []string{"GOOS=" + goos, "GOARCH=" + goarch, "CGO_ENABLED=0"}, argv...)))
	}
	slices.Sort(lines)
	for _, line := range slices.Compact(lines) {
		fields := strings.Split(strings.TrimSpace(line), "|")
		if len(modules) == 0 || modules[len(modules)-1].name != fields[0] {
			modules = append(modules, module{name: fields[0], dir: fields[1], folders: []string{"."}})
		}
		m := &modules[len(modules)-1]
		folder, err := filepath.Rel(m.dir, fields[2])
		if err != nil {
			t.Fatal(err)
		}
		for ; !slices.Contains(m.folders, folder); folder = filepath.Dir(folder) {
			m.folders = append(m.folders, folder)
		}
	}
	return modules
}

func importsOf(t *testing.T, path string) (imports []string) {
	file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ImportsOnly)
	if err != nil {
		t.Fatal(err)
	}
	for _, spec := range file.Imports {
		imports = append(imports, strings.Trim(spec.Path.Value, `"`))
	}
	return imports
}

func read(t *testing.T, elements ...string) string {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(elements...))
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// glob returns the paths below dir that match a pattern.
func glob(t *testing.T, dir string, pattern ...string) []string {
	t.Helper()
	paths, err := fs.Glob(os.DirFS(dir), filepath.ToSlash(filepath.Join(pattern...)))
	if err != nil {
		t.Fatal(err)
	}
	for i := range paths {
		paths[i] = filepath.Join(dir, paths[i])
	}
	return paths
}

func run(t *testing.T, dir string, env []string, argv ...string) string {
	t.Helper()
	var stderr strings.Builder
	cmd := exec.CommandContext(t.Context(), argv[0], argv[1:]...)
	cmd.Dir, cmd.Env, cmd.Stderr = dir, append(os.Environ(), env...), &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s", argv[0], err, &stderr)
	}
	return string(out)
}
