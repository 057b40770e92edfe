package toolchain

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
)

// index says where compiled packages lie: in Go's build cache.
type index struct {
	Stamp string // of the sources that it was made from
	installation
	Directory
	Exports map[string]string // compiled packages by import path
}

func readIndex(file string) (index, error) {
	var known index
	content, err := os.ReadFile(file)
	if err != nil {
		return known, err
	}
	return known, json.Unmarshal(content, &known)
}

// write puts the index in place as a whole, since several kernels may do so.
func (k index) write(file string) error {
	content, err := json.Marshal(k)
	if err != nil {
		return err
	}
	return atomicfile.Write(file, content, 0o644)
}

// indexFor returns the index with all imports of a program, including those that were added
// after its type check. Whatever fails here is reported by the build.
func (t *Toolchain) indexFor(ctx context.Context, file []byte) index {
	t.mu.Lock()
	defer t.mu.Unlock()
	parsed, _ := parser.ParseFile(token.NewFileSet(), "", file, parser.ImportsOnly)
	missing := []string{"runtime"}
	for _, spec := range parsed.Imports {
		path, _ := strconv.Unquote(spec.Path.Value)
		missing = append(missing, path)
	}
	missing = slices.DeleteFunc(missing, func(path string) bool { return path == "unsafe" || t.known.Exports[path] != "" })
	if len(missing) > 0 {
		_ = t.add(ctx, missing...)
	}
	return t.known
}

// old is when Go's build cache may give up what nobody has asked for.
const old = 3 * 24 * time.Hour

// whole says whether all that the index names is there, and will be for a while.
func (k index) whole() bool {
	if len(k.Exports) == 0 {
		return false
	}
	for _, file := range k.Exports {
		if info, err := os.Stat(file); err != nil || time.Since(info.ModTime()) > old {
			return false
		}
	}
	return true
}

// writeConfig writes what compiler and linker want to know.
func (k index) writeConfig(file string) error {
	var b strings.Builder
	for _, path := range slices.Sorted(maps.Keys(k.Exports)) {
		fmt.Fprintf(&b, "packagefile %s=%s\n", path, k.Exports[path])
	}
	return os.WriteFile(file, []byte(b.String()), 0o644)
}

// localReplacement finds the folders that a go.mod uses in place of modules.
var localReplacement = regexp.MustCompile(`(?m)=>\s*(?:"(\.{0,2}/[^"]*)"|(\.{0,2}/\S*))`)

// now is a stamp of all that compiled packages depend on: the sources of the module
// and of local replacements, by name, size and time, its go.mod and the go command.
func (t *Toolchain) now() string {
	sum := sha256.New()
	add := func(path string, info fs.FileInfo, err error) {
		if err == nil {
			fmt.Fprintln(sum, path, info.Size(), info.ModTime().UnixNano())
		}
	}
	info, err := os.Stat(t.options.Go)
	add(t.options.Go, info, err)
	mod, _ := os.ReadFile(cmp.Or(t.options.Modfile, filepath.Join(t.options.Root, "go.mod")))
	sum.Write(mod)
	addSources := func(dir, within string) {
		_ = layout.Walk(os.DirFS(dir), within, func(name string, entry fs.DirEntry) error {
			if strings.HasSuffix(name, ".go") {
				info, err := entry.Info()
				add(filepath.Join(dir, name), info, err)
			}
			return nil
		})
	}
	addSources(t.options.Root, "pkg")
	for _, m := range localReplacement.FindAllStringSubmatch(string(mod), -1) {
		dir := m[1] + m[2]
		if !filepath.IsAbs(dir) {
			dir = filepath.Join(t.options.Root, dir)
		}
		addSources(dir, ".")
	}
	return hex.EncodeToString(sum.Sum(nil))
}
