package kernel

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/toolchain"
)

// Index says which packages a site has, and in which of its files.
type Index struct {
	toolchain.Directory
	Compiled map[string]Package // by import path; with all that they import
}

// Package is one package of a site.
type Package struct {
	Archive string `json:",omitempty"` // for the linker
	Export  string `json:",omitempty"` // for the compiler and the type checker; if it is empty, they read Archive
	Sources string `json:",omitempty"` // for Shift-Tab: a JSON object of texts by file name
	Imports []string
}

func (p Package) exportFile() string { return cmp.Or(p.Export, p.Archive) }

// Library is the program.Packages of a site. It loads a file when it is needed.
type Library struct {
	Index
	load     func(file string) ([]byte, error)
	sources  string
	files    *token.FileSet
	importer types.Importer
}

// NewLibrary returns a Library that unpacks sources into the folder given.
func NewLibrary(index Index, load func(file string) ([]byte, error), sources string) *Library {
	l := &Library{Index: index, load: load, sources: sources, files: token.NewFileSet()}
	l.importer = importer.ForCompiler(l.files, "gc", func(path string) (io.ReadCloser, error) {
		file := index.Compiled[path].exportFile()
		if file == "" {
			return nil, errors.New("this web page does not have the package: check its path, or " + inTheLab)
		}
		data, err := load(file)
		return io.NopCloser(bytes.NewReader(data)), err
	})
	return l
}

// Import returns a package for the type checker.
func (l *Library) Import(path string) (*types.Package, error) {
	if path == "C" {
		return nil, errors.New("this web page has no C compiler: to use cgo, " + inTheLab)
	}
	return l.importer.Import(path)
}

// embeds reports whether a program has a //go:embed directive.
func embeds(source []byte) bool {
	const directive = "//go:embed "
	if !bytes.Contains(source, []byte(directive)) {
		return false
	}
	file, _ := parser.ParseFile(token.NewFileSet(), "", source, parser.ParseComments|parser.SkipObjectResolution) // it has been checked
	return slices.ContainsFunc(file.Comments, func(group *ast.CommentGroup) bool {
		return slices.ContainsFunc(group.List, func(c *ast.Comment) bool { return strings.HasPrefix(c.Text, directive) })
	})
}

// Source is where something that was imported is declared. If the file cannot be
// had, help goes without its comments.
func (l *Library) Source(object types.Object) (file string, line int) {
	pkg, at := "builtin", token.Position{Filename: "builtin.go"}
	if object.Pkg() != nil {
		pkg, at = object.Pkg().Path(), l.files.Position(object.Pos())
	}
	dir := filepath.Join(l.sources, pkg)
	if err := l.unpack(l.Compiled[pkg].Sources, dir); err != nil {
		return "", 0
	}
	return filepath.Join(dir, path.Base(at.Filename)), at.Line
}

func (l *Library) unpack(file, dir string) error {
	if file == "" {
		return os.ErrNotExist
	}
	data, err := l.load(file)
	if err != nil {
		return err
	}
	var texts map[string]string
	err = errors.Join(json.Unmarshal(data, &texts), os.MkdirAll(dir, 0o755))
	for name, text := range texts {
		err = errors.Join(err, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
	}
	return err
}

// Needs returns the archives that a program is built from, by import path. The
// compiler reads those that it imports, the linker also all that they import.
func (x Index) Needs(source []byte) (compiler, linker map[string]string, err error) {
	file, err := parser.ParseFile(token.NewFileSet(), "main.go", source, parser.ImportsOnly)
	if err != nil {
		return nil, nil, err
	}
	compiler, linker = map[string]string{}, map[string]string{}
	var link func(path string)
	link = func(path string) {
		if p := x.Compiled[path]; p.Archive != "" && linker[path] == "" {
			linker[path] = p.Archive
			for _, path := range p.Imports {
				link(path)
			}
		}
	}
	link("runtime")
	for _, spec := range file.Imports {
		path, _ := strconv.Unquote(spec.Path.Value) // the parser has accepted it
		if link(path); linker[path] != "" {
			compiler[path] = x.Compiled[path].exportFile()
		}
	}
	return compiler, linker, nil
}
