package prebuilt

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// cellsFolder is where the go command sees the cells' packages. It exists only in an overlay. It is
// inside the module, so that cells can import our packages, and always the same, so that Go's cache works.
const cellsFolder = "prebuilt-cells"

// linker makes programs from units. It calls Go's linker itself, because the go command
// lets no package import one that is called main.
type linker struct {
	home     setup.Home
	dir      string            // for temporary files
	archives map[string]string // the files of the units that have compiled, by their entries
}

func (l *linker) importConfig() string { return filepath.Join(l.dir, "importcfg") }

// compile compiles the units and what they import. It sets the Err of those that fail.
func (l *linker) compile(ctx context.Context, units []*unit) error {
	listed, err := l.list(ctx, units)
	if err != nil {
		return err
	}
	var config []byte
	for name, p := range listed {
		if p.Export != "" {
			config = fmt.Appendf(config, "packagefile %s=%s\n", name, p.Export)
		}
	}
	l.archives = map[string]string{}
	for _, u := range units {
		p := listed[path.Join(setup.Module, cellsFolder, u.Entry)]
		if p.Export == "" {
			u.Err = fmt.Errorf("code cell %d does not compile for the browser: %s", u.number, p.problems())
			continue
		}
		l.archives[u.Entry] = p.Export
		if !u.alone {
			config = fmt.Appendf(config, "packagefile %s=%s\n", u.importPath(), p.Export)
		}
	}
	return os.WriteFile(l.importConfig(), config, 0o644)
}

// listedPackage is what go list says.
type listedPackage struct {
	ImportPath, Export string
	Error              struct{ Err string }
	DepsErrors         []struct{ Err string }
}

func (p listedPackage) problems() string {
	text := p.Error.Err
	for _, problem := range p.DepsErrors {
		text += "\n" + problem.Err
	}
	return strings.TrimSpace(text)
}

// list has the go command compile the units, and returns all packages by its import paths.
func (l *linker) list(ctx context.Context, units []*unit) (map[string]listedPackage, error) {
	overlay := filepath.Join(l.dir, "overlay.json")
	args := []string{"list", "-e", "-export", "-deps", "-json=ImportPath,Export,Error,DepsErrors", "-overlay", overlay}
	packages, replace := []string{"os"}, map[string]string{}
	for _, u := range units {
		folder, file := "./"+cellsFolder+"/"+u.Entry, filepath.Join(l.dir, u.Entry+".go")
		if err := os.WriteFile(file, u.source, 0o644); err != nil {
			return nil, err
		}
		replace[folder+"/main.go"] = file
		packages = append(packages, folder)
		args = append(args, "-gcflags="+folder+"=-dwarf=false -p="+u.importPath())
	}
	data, err := json.Marshal(map[string]any{"Replace": replace})
	if err := errors.Join(err, os.WriteFile(overlay, data, 0o644)); err != nil {
		return nil, err
	}
	said, err := Go(ctx, l.home, append(args, packages...)...)
	listed := map[string]listedPackage{}
	for in := json.NewDecoder(strings.NewReader(said)); err == nil && in.More(); {
		var p listedPackage
		err = in.Decode(&p)
		listed[p.ImportPath] = p
	}
	return listed, err
}

// link returns the module for a group of units that have compiled.
func (l *linker) link(ctx context.Context, group []*unit) ([]byte, error) {
	dir, err := os.MkdirTemp(l.dir, "")
	if err != nil {
		return nil, err
	}
	module, archive := filepath.Join(dir, "cells"), l.archives[group[0].Entry]
	if !group[0].alone {
		archive = module + ".a"
		if err := os.WriteFile(module+".go", dispatcher(group), 0o644); err != nil {
			return nil, err
		}
		// Without -l, the cells' code would be inlined here, and its closures would get other names.
		_, err := Go(ctx, l.home, "tool", "compile", "-l", "-p=main", "-trimpath", dir, "-importcfg", l.importConfig(), "-o", archive, module+".go")
		if err != nil {
			return nil, err
		}
	}
	// The tool would store where Go is installed, which the go command prevents under -trimpath.
	if _, err := Go(ctx, l.home, "tool", "link", "-s", "-w", "-X=runtime.defaultGOROOT=", "-importcfg", l.importConfig(), "-o", module, archive); err != nil {
		return nil, err
	}
	return os.ReadFile(module)
}
