// Package toolchain compiles the program of a notebook against packages that
// are compiled already. It calls Go's compiler and linker itself: the go
// command, which would first look whether anything else has changed, takes
// longer than both.
//
// Start with [Open]. A [Toolchain] is also the program.Packages of a notebook.
//
// This package is part of Faultline's tooling and is not meant to be imported.
package toolchain

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
)

// Toolchain is Go's compiler and linker with what programs may import. Its
// methods may be called at the same time.
type Toolchain struct {
	options Options

	mu       sync.Mutex
	known    index
	stamp    string // of what the index was made from
	offline  bool   // missing packages are not downloaded
	imported types.Importer
	files    *token.FileSet // the sources of what was imported
}

// Options say where programs are at home.
type Options struct {
	Go string // the go command
	// Root is the module's folder. Programs import its packages and what its
	// go.mod names.
	Root string
	// Modfile, if set, stands in for the module's go.mod: a notebook may require
	// more, or other versions. It ends in .mod.
	Modfile string
	// Index is the file that keeps the list of compiled packages.
	Index string
	// Packages lists those, beside the standard library's, that programs find by
	// name. It is called when the index is made.
	Packages func(context.Context) ([]string, error)
	// Env is the environment of the go command; nil is this process's own.
	Env []string
	// OnDemand applies if there is no index that fits. Each package is then compiled
	// when a program first imports it, and no index is written.
	OnDemand bool
}

// Open reads the index, or makes it where there is none that fits.
func Open(ctx context.Context, o Options) (*Toolchain, error) {
	t := &Toolchain{options: o}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.stamp = t.now()
	installed, err := t.installed(ctx)
	if err != nil {
		return t, err
	}
	if known, err := readIndex(o.Index); err == nil && known.Stamp == t.stamp && known.installation == installed && known.whole() {
		t.use(known)
		return t, nil
	}
	return t, t.list(ctx)
}

// Update makes the index anew if the module's sources have changed.
func (t *Toolchain) Update(ctx context.Context) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if now := t.now(); now != t.stamp {
		t.stamp = now
		return t.list(ctx)
	}
	return nil
}

func (t *Toolchain) use(known index) {
	t.known, t.files = known, token.NewFileSet()
	t.imported = importer.ForCompiler(t.files, "gc", func(path string) (io.ReadCloser, error) {
		file := t.known.Exports[path]
		if file == "" {
			return nil, fmt.Errorf("the package %s is not known", path)
		}
		return os.Open(file)
	})
}

// list asks the go command for what is compiled, which compiles what is not.
func (t *Toolchain) list(ctx context.Context) error {
	installed, err := t.installed(ctx)
	if err != nil {
		return err
	}
	known := index{Stamp: t.stamp, installation: installed, Exports: map[string]string{}}
	said, err := t.goCommand(ctx, "list", "-f", "{{if ne .Name \"main\"}}{{.ImportPath}}{{end}}", "std")
	if err != nil {
		return err
	}
	known.Standard = Importable(strings.Fields(said))
	if known.Packages, err = t.options.Packages(ctx); err != nil {
		return err
	}
	t.use(known)
	if t.options.OnDemand {
		return nil
	}
	if err := t.add(ctx, slices.Concat(Usual, known.Packages)...); err != nil {
		return err
	}
	if t.hasOwnModules() {
		return nil // The index is shared with all other notebooks.
	}
	return t.known.write(t.options.Index)
}

// hasOwnModules reports whether the notebook's go.mod differs from the module's.
func (t *Toolchain) hasOwnModules() bool {
	own, err := os.ReadFile(t.options.Modfile)
	shared, _ := os.ReadFile(filepath.Join(t.options.Root, "go.mod"))
	return err == nil && !bytes.Equal(own, shared)
}

// add compiles packages, with all that they import, and makes them known. One
// that does not compile is left out.
func (t *Toolchain) add(ctx context.Context, packages ...string) error {
	said, err := t.goCommand(ctx, append([]string{"list", "-e", "-export", "-deps", "-f", "{{if .Export}}{{.ImportPath}}\t{{.Export}}{{end}}", "--"}, packages...)...)
	if err != nil {
		return err
	}
	exports := maps.Clone(t.known.Exports)
	for line := range strings.Lines(said) {
		if path, file, ok := strings.Cut(strings.TrimSpace(line), "\t"); ok {
			exports[path] = file
		}
	}
	t.known.Exports = exports
	return nil
}

// Tags is the flag with which the go command finds the packages that are compiled.
// Under it gonum's plot leaves out the writers of formats that no notebook
// shows, and with them a fifth of what a chart's cell links.
const Tags = layout.ChartTags

// flags adds to a go command what is true of all programs.
func (t *Toolchain) flags(args []string) []string {
	if args[0] == "env" {
		return args
	}
	flags := []string{Tags}
	if t.options.Modfile != "" {
		flags = append(flags, "-modfile="+t.options.Modfile)
	}
	return slices.Insert(slices.Clone(args), 1, flags...)
}

func (t *Toolchain) goCommand(ctx context.Context, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, t.options.Go, t.flags(args)...)
	cmd.Dir, cmd.Env = t.options.Root, t.options.Env
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go %s: %w: %s", args[0], err, strings.TrimSpace(stderr.String()))
	}
	return string(out), nil
}

// Named is [Directory.Named].
func (t *Toolchain) Named(name string) []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.known.Named(name)
}

// Names is [Directory.Names].
func (t *Toolchain) Names() []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.known.Names()
}

// Source is where something that was imported is declared; what Go itself
// declares, such as len, is in package builtin, at line 0.
func (t *Toolchain) Source(object types.Object) (file string, line int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	root := filepath.Join(t.known.Tools, "..", "..", "..")
	if object.Pkg() == nil {
		return filepath.Join(root, "src", "builtin", "builtin.go"), 0
	}
	at := t.files.Position(object.Pos())
	return strings.Replace(at.Filename, "$GOROOT", root, 1), at.Line
}

// Import returns a package for the type checker. One that is not compiled yet
// is compiled now, and one that no module provides is downloaded, where the
// notebook has a go.mod of its own for it.
func (t *Toolchain) Import(path string) (*types.Package, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if path == "unsafe" {
		return types.Unsafe, nil
	}
	if path == "C" {
		if err := t.cgoProblem(); err != nil {
			return nil, err
		}
		return types.NewPackage(path, path), nil
	}
	if err := t.known.readable(); err != nil {
		return nil, err
	}
	if t.known.Exports[path] == "" {
		if err := t.fetch(context.Background(), path); err != nil {
			return nil, err
		}
	}
	return t.imported.Import(path)
}

// cgoProblem returns nil if programs can call C.
func (t *Toolchain) cgoProblem() error {
	enabled, err := t.goCommand(context.Background(), "env", "CGO_ENABLED")
	if err == nil && strings.TrimSpace(enabled) != "1" {
		return errors.New("cgo is turned off: install a C compiler such as gcc, unset CGO_ENABLED, and start the lab again")
	}
	return err
}

// AutoGet says whether [Toolchain.Import] downloads missing packages. At first it does.
func (t *Toolchain) AutoGet(on bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.offline = !on
}

func (t *Toolchain) fetch(ctx context.Context, path string) error {
	// This also fails if go.mod knows the module only as a dependency of a dependency.
	err := t.add(ctx, path)
	if t.known.Exports[path] != "" {
		return nil
	}
	if err != nil && slices.Contains(t.known.Packages, path) {
		return err // The go command was stopped, and the steps below would start it again.
	}
	if first, _, _ := strings.Cut(path, "/"); !strings.Contains(first, ".") {
		return cmp.Or(err, errors.New("there is no such package in the standard library"))
	}
	if _, err := t.goCommand(ctx, "list", "-deps", path); err != nil && t.options.Modfile != "" {
		if t.offline {
			return fmt.Errorf("the package is not downloaded, because of %%noautoget: run `!*go get %s`, or %%autoget", path)
		}
		if err := t.require(ctx, path); err != nil {
			return fmt.Errorf("the package could not be downloaded: check its path, and the network (%s)", lastLine(err.Error()))
		}
		t.stamp = t.now()
		if err := t.add(ctx, path); err != nil || t.known.Exports[path] != "" {
			return err
		}
	}
	_, err = t.goCommand(ctx, "build", path)
	return fmt.Errorf("the package does not compile: %w", err)
}

// require adds the module of a package to the notebook's go.mod.
func (t *Toolchain) require(ctx context.Context, path string) error {
	_, err := t.goCommand(ctx, "get", path)
	if mod, _ := os.ReadFile(t.options.Modfile); err != nil && localReplacement.Match(mod) {
		// go get asks the network even about a module that a local folder replaces.
		_, err = t.goCommand(ctx, "list", "-mod=mod", "-deps", path)
	}
	return err
}

func lastLine(text string) string {
	text = strings.TrimSpace(text)
	return strings.TrimSpace(text[strings.LastIndexByte(text, '\n')+1:])
}

// Took is where the time of a build went.
type Took struct{ Compile, Link time.Duration }

// Build compiles and links a program, the one file of package main, into out.
// The folder dir is for what lies between; it is inside the module. The files of
// //go:embed and #include are looked for in the working directory.
func (t *Toolchain) Build(ctx context.Context, dir string, file []byte, out string) (Took, error) {
	start, took := time.Now(), Took{}
	source := filepath.Join(dir, "main.go")
	if err := os.WriteFile(source, file, 0o644); err != nil {
		return took, err
	}
	if bytes.Contains(file, []byte("//go:embed")) || bytes.Contains(file, []byte(`import  "C"`)) {
		return took, t.besideFiles(ctx, dir, out)
	}
	known := t.indexFor(ctx, file)
	compile, link, direct := known.toolFlags(file)
	if !direct {
		return took, t.slowly(ctx, dir, out, "main.go")
	}
	config, object := filepath.Join(dir, "importcfg"), filepath.Join(dir, "main.a")
	if err := known.writeConfig(config); err != nil {
		return took, err
	}
	if err := t.tool(ctx, known, dir, "compile", append(compile, "-importcfg="+config, "-o="+object, source)...); err != nil {
		return took, t.slowly(ctx, dir, out, "main.go")
	}
	took.Compile = time.Since(start)
	if err := t.tool(ctx, known, dir, "link", append(link, "-importcfg="+config, "-o="+out, object)...); err != nil {
		return took, t.slowly(ctx, dir, out, "main.go")
	}
	took.Link = time.Since(start) - took.Compile
	return took, nil
}

func (t *Toolchain) tool(ctx context.Context, known index, dir, name string, args ...string) error {
	cmd := exec.CommandContext(ctx, filepath.Join(known.Tools, name), args...)
	cmd.Dir, cmd.Env = dir, t.options.Env
	return cmd.Run()
}

// besideFiles builds the program as if its file were in the working directory, without writing there.
func (t *Toolchain) besideFiles(ctx context.Context, dir, out string) error {
	here, err := os.Getwd()
	if err != nil {
		return err
	}
	source, overlay := filepath.Join(here, "faultline-cell.go"), filepath.Join(dir, "overlay.json")
	replace, _ := json.Marshal(map[string]any{"Replace": map[string]string{source: filepath.Join(dir, "main.go")}}) // strings cannot fail
	if err := os.WriteFile(overlay, replace, 0o644); err != nil {
		return err
	}
	err = t.slowly(ctx, dir, out, "-overlay="+overlay, source)
	if err != nil && strings.Contains(err.Error(), ": pattern ") {
		return fmt.Errorf("%w\n//go:embed looks for files in %s", err, here)
	}
	return err
}

var (
	packageLine = regexp.MustCompile(`(?m)^# (\[?command-line-arguments\]?)\n`)
	cellLine    = regexp.MustCompile(`(?m)^(?:.*[/\\])?cell-(\d+):(\d+)(?::\d+)?`)
)

// slowly leaves the work to the go command: it knows all cases, and whatever
// is wrong. The arguments end with the program's file.
func (t *Toolchain) slowly(ctx context.Context, dir, out string, args ...string) error {
	cmd := exec.CommandContext(ctx, t.options.Go, t.flags(append([]string{"build", "-o", out}, args...))...)
	cmd.Dir, cmd.Env = dir, t.options.Env
	said, err := cmd.CombinedOutput()
	if err != nil && ctx.Err() == nil {
		said = cellLine.ReplaceAll(packageLine.ReplaceAll(said, nil), []byte("Cell [$1], line $2"))
		return errors.New(strings.TrimSpace(string(said)))
	}
	return err
}
