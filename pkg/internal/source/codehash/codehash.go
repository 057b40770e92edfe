// Package codehash identifies the code that a result depends on, so that a stored result can be
// reused until that code changes. Notebooks, the manual, the front end, the commit and the dates
// of files do not count.
package codehash

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"sync"

	"golang.org/x/mod/modfile"

	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
)

const module = "github.com/faultline-go/faultline"

// Running returns a hash of this program's packages with their data, its dependencies, and the Go
// that built it. If the sources that it carries may not be all of its code, as in a test, the hash
// covers the whole executable.
func Running() (string, error) { return running() }

var running = sync.OnceValues(func() (string, error) {
	info, _ := debug.ReadBuildInfo()
	return ofProgram(bundle.Sources, info)
})

func ofProgram(sources fs.FS, info *debug.BuildInfo) (string, error) {
	sum := sha256.New()
	if sources == nil || !isSelfContained(info) {
		err := writeExecutable(sum)
		return hex.EncodeToString(sum.Sum(nil)), err
	}
	fmt.Fprintln(sum, info.GoVersion)
	for _, s := range info.Settings {
		if s.Key == "-tags" || s.Key == "GOEXPERIMENT" {
			fmt.Fprintln(sum, s.Key, s.Value)
		}
	}
	for _, m := range info.Deps {
		fmt.Fprintln(sum, m.Path, checksumOf(m))
	}
	writeModule(sum, sources)
	return hex.EncodeToString(sum.Sum(nil)), nil
}

// isSelfContained reports whether a program is Faultline's own, and has a checksum for each dependency.
func isSelfContained(info *debug.BuildInfo) bool {
	isLocal := func(m *debug.Module) bool { return checksumOf(m) == "" }
	return info != nil && info.Path == module && !slices.ContainsFunc(info.Deps, isLocal)
}

// checksumOf returns "" for a dependency that was built from a folder, which anybody may have edited.
func checksumOf(m *debug.Module) string {
	if m.Replace != nil {
		return m.Replace.Sum
	}
	return m.Sum
}

func writeExecutable(w io.Writer) error {
	name, err := os.Executable()
	if err != nil {
		return err
	}
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer f.Close()
	_, err = io.Copy(w, f)
	return err
}

// At returns a hash of the packages of the module at root, with their data and dependencies.
// It includes the Go files in the folders that its go.mod uses in place of other modules.
func At(root string) string {
	sum := sha256.New()
	writeModule(sum, os.DirFS(root))
	for _, dir := range localModules(root) {
		writeFiles(sum, os.DirFS(dir), ".", isGo)
	}
	return hex.EncodeToString(sum.Sum(nil))
}

// localModules returns the folders that the go.mod at root uses in place of other modules.
func localModules(root string) (dirs []string) {
	data, _ := os.ReadFile(filepath.Join(root, "go.mod")) // nothing can be built without it
	file, err := modfile.Parse("go.mod", data, nil)
	if err != nil {
		return nil
	}
	for _, r := range file.Replace {
		switch dir := r.New.Path; {
		case filepath.IsAbs(dir):
			dirs = append(dirs, dir)
		case modfile.IsDirectoryPath(dir):
			dirs = append(dirs, filepath.Join(root, dir))
		}
	}
	return dirs
}

func writeModule(w io.Writer, files fs.FS) {
	for _, name := range []string{"go.mod", "go.sum", "main.go"} {
		writeFile(w, files, name)
	}
	writeFiles(w, files, "pkg", counts)
}

// counts reports whether a file below pkg can change a result. Package web only shows results.
func counts(name string) bool {
	return layout.IsCode(name) && name != bundle.StampFile && !strings.HasPrefix(name, "pkg/internal/viewer/web/") && !isHidden(name)
}

func isGo(name string) bool { return path.Ext(name) == ".go" || name == "go.mod" }

// isHidden reports whether a file is one that Go ignores, such as an editor's swap file.
func isHidden(name string) bool { return strings.HasPrefix(path.Base(name), ".") }

// writeFiles writes the chosen source files below dir. A folder that cannot be read ends the
// walk. That is written too, so the result differs from that of a complete walk.
func writeFiles(w io.Writer, files fs.FS, dir string, isChosen func(name string) bool) {
	err := layout.Walk(files, dir, func(name string, _ fs.DirEntry) error {
		if isChosen(name) {
			writeFile(w, files, name)
		}
		return nil
	})
	fmt.Fprintln(w, err == nil)
}

// writeFile writes a file's name, whether it can be read, and its content.
func writeFile(w io.Writer, files fs.FS, name string) {
	content, err := fs.ReadFile(files, name)
	fmt.Fprintf(w, "%s %t %d\n%s", name, err == nil, len(content), content)
}
