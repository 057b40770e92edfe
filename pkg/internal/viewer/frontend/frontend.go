// Package frontend bundles the scripts and styles in pkg/internal/viewer/web/src with esbuild. It reads them
// from disk, so editing one does not change any Go package. Start with [Bundler].
package frontend

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

// Dir is the folder of the sources, below the root of the module.
const Dir = "pkg/internal/viewer/web/src"

// Bundler bundles entries, which are named by their paths below [Dir].
type Bundler struct {
	Root string // of the module
	// Support is Go's wasm_exec.js. Only the entries that run Go programs need it.
	Support []byte
	// Pako is the library that browser/gzip.js loads in old browsers. Without it, they get an error.
	Pako []byte
	// Minify makes the bundles smaller, and unreadable in a debugger.
	Minify bool
	// Inputs, if it is set, collects the sources that the bundles are made from.
	Inputs *Inputs
}

// Files holds the content of files by their paths, which have slashes.
type Files map[string][]byte

// Version returns a hash of the files. In the name of their folder, it keeps a browser's
// cache from mixing two versions.
func (f Files) Version() string {
	sum := sha256.New()
	for _, name := range slices.Sorted(maps.Keys(f)) {
		fmt.Fprintf(sum, "%q %d\n%s", name, len(f[name]), f[name])
	}
	return fmt.Sprintf("%.8x", sum.Sum(nil))
}

// Write writes the files below dir, and creates the folders that they need.
func (f Files) Write(dir string) error {
	for name, content := range f {
		path := filepath.Join(dir, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(path, content, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// Modules returns ES modules and style sheets that have the base names of the entries.
// Code that they share or import on demand is in further files beside them. Only the first
// entry may import JupyterLab's packages.
func (b Bundler) Modules(entries ...string) (Files, error) {
	var shared sharedPackages
	files, err := b.build(api.BuildOptions{EntryPoints: entries, Format: api.FormatESModule, Splitting: true, Plugins: []api.Plugin{shared.plugin()}})
	if err != nil {
		return nil, err
	}
	first := path.Base(entries[0])
	files[first] = append(shared.preamble(), files[first]...)
	return files, nil
}

// Module returns an entry and all that it imports as one ES module, or as one style sheet.
func (b Bundler) Module(entry string) ([]byte, error) { return b.single(entry, api.FormatESModule) }

// Script returns an entry and all that it imports as one classic script.
func (b Bundler) Script(entry string) ([]byte, error) { return b.single(entry, api.FormatIIFE) }

// CommonJS returns an entry and all that it imports as one module for Node, which provides
// its own modules and those named as external.
func (b Bundler) CommonJS(entry string, external ...string) ([]byte, error) {
	files, err := b.build(api.BuildOptions{EntryPoints: []string{entry}, Format: api.FormatCommonJS, Platform: api.PlatformNode, External: external})
	return files[path.Base(entry)], err
}

func (b Bundler) single(entry string, format api.Format) ([]byte, error) {
	options := api.BuildOptions{EntryPoints: []string{entry}, Format: format}
	if format == api.FormatIIFE {
		options.Banner = map[string]string{"js": `"use strict";`} // as the modules were
	}
	files, err := b.build(options)
	return files[path.Base(entry)], err
}

func (b Bundler) build(options api.BuildOptions) (Files, error) {
	dir, err := filepath.Abs(filepath.Join(b.Root, filepath.FromSlash(Dir)))
	if err == nil {
		dir, err = filepath.EvalSymlinks(dir) // as esbuild does
	}
	if err != nil {
		return nil, fmt.Errorf("the front end cannot be read (%w): restore %s with git", err, Dir)
	}
	options.AbsWorkingDir, options.Outdir, options.EntryNames = dir, "out", "[name]" // nothing is written there
	options.Bundle, options.Charset = true, api.CharsetASCII
	if options.Target == api.DefaultTarget {
		options.Target = api.ES2022
	}
	if options.Engines, err = engines(); err != nil {
		return nil, err
	}
	options.MinifyWhitespace, options.MinifyIdentifiers, options.MinifySyntax = b.Minify, b.Minify, b.Minify
	options.TsconfigRaw = "{}" // the settings of the type checker must not change a bundle
	options.Plugins = append(options.Plugins, b.scriptPlugin(), b.es5Plugin(), b.stylePlugin(), b.supportPlugin(), b.pakoPlugin(), oldestPlugin())
	if b.Inputs != nil {
		options.Plugins = append(options.Plugins, b.Inputs.plugin())
	}
	result := api.Build(options)
	if len(result.Errors) > 0 {
		return nil, describe(result.Errors[0])
	}
	files := Files{}
	for _, f := range result.OutputFiles {
		if filepath.Ext(f.Path) == ".css" {
			f.Contents = []byte(addFallbacks(string(f.Contents)))
		}
		files[filepath.Base(f.Path)] = f.Contents
	}
	return files, nil
}

func describe(m api.Message) error {
	place := Dir
	if l := m.Location; l != nil {
		place = fmt.Sprintf("%s/%s:%d:%d", Dir, l.File, l.Line, l.Column+1)
	}
	return fmt.Errorf("%s cannot be bundled (%s): fix the file, or restore it with git", place, strings.TrimSuffix(m.Text, "."))
}
