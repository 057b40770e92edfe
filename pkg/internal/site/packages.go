package site

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/site/kernel"
	"github.com/faultline-go/faultline/pkg/internal/site/prebuilt"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/system/parallel"
	"github.com/faultline-go/faultline/pkg/lab/setup"
	"github.com/faultline-go/faultline/pkg/lab/toolchain"
)

// packed ends the names of files that the page decompresses by itself, since plain
// servers compress nothing. It is not .gz, which some servers declare an encoding.
const packed = ".bin"

// index is the page's go.json.
type index struct {
	kernel.Index
	Programs map[string]string // the files of compile, link, first, and wasm, which is the kernel
	First    string            // the source of the program first
	Sizes    map[string]int    // of all files, as they are sent
}

// builder compiles for the browser, into dir.
type builder struct {
	home      setup.Home
	dir       string
	list      *handout.List
	exercises []*exercise.Exercise

	mutex sync.Mutex
	index index
}

// writeGo writes Go's compiler and linker, the kernel, and what cells may import.
func writeGo(ctx context.Context, h setup.Home, dir string, list *handout.List, exercises []*exercise.Exercise) error {
	b := &builder{home: h, dir: dir, list: list, exercises: exercises, index: index{
		Index: kernel.Index{Compiled: map[string]kernel.Package{}}, Programs: map[string]string{}, Sizes: map[string]int{},
	}}
	for _, step := range []func(context.Context) error{b.programs, b.packages, b.firstProgram} {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return writeJSON(filepath.Join(dir, "go.json"), b.index)
}

func (b *builder) goCommand(ctx context.Context, args ...string) (string, error) {
	return prebuilt.Go(ctx, b.home, args...)
}

func (b *builder) programs(ctx context.Context) error {
	built := filepath.Join(b.home.Dir(), "site") // kept: Go links only what has changed
	goroot, err := b.goCommand(ctx, "env", "GOROOT")
	if err != nil {
		return err
	}
	if err := buildTools(ctx, goroot, built); err != nil {
		return err
	}
	if _, err := b.goCommand(ctx, "build", "-ldflags=-s -w", "-o", filepath.Join(built, "wasm"), "./pkg/internal/site/kernel/wasm"); err != nil {
		return err
	}
	for _, name := range []string{"compile", "link", "wasm"} {
		module, err := os.ReadFile(filepath.Join(built, name))
		if err == nil && name != "wasm" {
			module, err = importMemory(module)
		}
		if err == nil {
			b.index.Programs[name], err = b.store(module)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// listedPackage is what go list says.
type listedPackage struct {
	ImportPath, Export, Dir string
	GoFiles, Imports        []string
	DepOnly                 bool
}

func (b *builder) packages(ctx context.Context) error {
	ours, err := b.home.CellPackages(ctx)
	if err != nil {
		return err
	}
	ours = slices.DeleteFunc(ours, func(path string) bool {
		return layout.CellsOf(strings.TrimPrefix(path, setup.Module+"/")) != layout.LabAndWeb
	})
	overlay := filepath.Join(b.dir, "overlay.json")
	defer os.Remove(overlay)
	own, err := b.writeOverlay(overlay)
	if err != nil {
		return err
	}
	ours = slices.Concat(ours, own, layout.ChartPackages)
	standard, err := b.goCommand(ctx, "list", "std")
	if err != nil {
		return err
	}
	b.index.Directory = toolchain.Directory{Packages: ours, Standard: toolchain.Importable(strings.Fields(standard))}
	list := []string{"list", "-overlay=" + overlay, "-export", "-deps", "-json=ImportPath,Export,Dir,GoFiles,Imports,DepOnly"}
	said, err := b.goCommand(ctx, slices.Concat(list, ours, toolchain.Usual, sandbox.Imports, []string{"builtin"})...)
	if err != nil {
		return err
	}
	var listed []listedPackage
	for in := json.NewDecoder(strings.NewReader(said)); in.More(); {
		var p listedPackage
		if err := in.Decode(&p); err != nil {
			return err
		}
		listed = append(listed, p)
	}
	if _, err = parallel.Each(ctx, 0, len(listed), nil, func(i int) error { return b.add(listed[i]) }); err != nil {
		return err
	}
	return ctx.Err()
}

// writeOverlay writes the overlay that adds the class's own exercises to the sources, and returns their packages.
func (b *builder) writeOverlay(path string) (packages []string, err error) {
	replace := map[string]string{}
	for _, e := range b.exercises {
		if own, ok := added.Of(e); ok {
			packages = append(packages, e.Package)
			maps.Copy(replace, own.Overlay(b.home.Root, e.Package))
		}
	}
	return packages, writeJSON(path, map[string]any{"Replace": replace})
}

func (b *builder) add(listed listedPackage) (err error) {
	p := kernel.Package{Imports: listed.Imports}
	if listed.Export != "" {
		if p.Export, p.Archive, err = b.storeArchive(listed.Export); err != nil {
			return err
		}
	}
	if !listed.DepOnly {
		if p.Sources, err = b.storeSources(listed); err != nil {
			return err
		}
	}
	b.mutex.Lock()
	defer b.mutex.Unlock()
	b.index.Compiled[listed.ImportPath] = p
	return nil
}

func (b *builder) storeArchive(path string) (exportName, objectsName string, err error) {
	archive, err := os.ReadFile(path)
	if err != nil {
		return "", "", err
	}
	export, objects, err := splitArchive(archive)
	if err != nil {
		return "", "", err
	}
	if objects, err = byColumns(objects, tablesOf(objects)); err != nil {
		return "", "", err
	}
	if exportName, err = b.store(export); err != nil {
		return "", "", err
	}
	objectsName, err = b.store(objects)
	return exportName, objectsName, err
}

func (b *builder) storeSources(p listedPackage) (string, error) {
	for _, e := range b.exercises {
		if own, ok := added.Of(e); ok && e.Package == p.ImportPath {
			p.Dir = own.Dir
		}
	}
	texts := map[string]string{}
	for _, name := range p.GoFiles {
		text, err := os.ReadFile(filepath.Join(p.Dir, name))
		if err != nil {
			return "", err
		}
		texts[name] = string(text)
	}
	data, err := json.Marshal(texts)
	if err != nil {
		return "", err
	}
	return b.store(data)
}

func (b *builder) storeFile(path string) (string, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return "", err
	}
	return b.store(data)
}

// store writes data under a name that its content decides, so that no cache can
// mix two versions of a site.
func (b *builder) store(data []byte) (name string, err error) {
	data = compress(data)
	name = fmt.Sprintf("go/%.8x%s", sha256.Sum256(data), packed)
	b.mutex.Lock()
	defer b.mutex.Unlock()
	b.index.Sizes[name] = len(data)
	return name, write(filepath.Join(b.dir, name), data)
}
