package program

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"sync"
)

func (s *simulation) parse(units []*Unit, imports []Import) []*ast.File {
	if slices.ContainsFunc(units, func(u *Unit) bool { return u.packages == nil }) {
		bind(units, imports, gradedLibrary(""))
	}
	for i, u := range units {
		s.order[u] = i
		if u.Dropped {
			continue
		}
		head := "package main"
		for name, i := range u.packages {
			if i.Name != "." {
				head += fmt.Sprintf("; import %s %q", name, i.Path)
			}
		}
		file, err := parser.ParseFile(s.files, "", head+"\n"+u.text, parser.SkipObjectResolution)
		if err == nil {
			s.units[s.files.File(file.Package)] = u
			s.parsed = append(s.parsed, file)
		}
	}
	return s.parsed
}

// check finds out what names refer to. It ignores errors: the types of other
// packages are unknown here, and an unknown type leads to no warning.
func (s *simulation) check(files []*ast.File) {
	s.info = types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{},
		Selections: map[*ast.SelectorExpr]*types.Selection{},
	}
	config := types.Config{Importer: outlines{}, Error: func(error) {}, DisableUnusedImportCheck: true}
	_, _ = config.Check("main", s.files, files, &s.info)
	for _, file := range files {
		for _, d := range file.Decls {
			switch d := d.(type) {
			case *ast.FuncDecl:
				s.declared[s.info.Defs[d.Name]] = d
			case *ast.GenDecl:
				for _, spec := range d.Specs {
					if v, ok := spec.(*ast.ValueSpec); ok && d.Tok == token.VAR {
						for _, name := range v.Names {
							s.declared[s.info.Defs[name]] = v
						}
					}
				}
			}
		}
	}
}

// outlines imports of other packages only what has to be recognised by its type.
type outlines struct{}

func (outlines) Import(path string) (*types.Package, error) {
	if p := outlined()[path]; p != nil {
		return p, nil
	}
	return nil, errors.New("not needed")
}

var outlined = sync.OnceValue(func() map[string]*types.Package {
	packages := map[string]*types.Package{}
	for path, text := range map[string]string{
		simulator: "package sim; type Env interface{}",
		"sync": `package sync
			type Locker interface { Lock(); Unlock() }
			type Mutex struct{ _ int }
			func (*Mutex) Lock() {}
			func (*Mutex) Unlock() {}
			type RWMutex struct{ _ int }
			func (*RWMutex) Lock() {}
			func (*RWMutex) Unlock() {}
			func (*RWMutex) RLock() {}
			func (*RWMutex) RUnlock() {}
			type Once struct{ _ int }
			func (*Once) Do(func()) {}
			type WaitGroup struct{ _ int }
			func (*WaitGroup) Add(int) {}
			func (*WaitGroup) Done() {}
			func (*WaitGroup) Go(func()) {}
			func (*WaitGroup) Wait() {}
			type Cond struct{ L Locker }
			func NewCond(Locker) *Cond { return nil }
			func (*Cond) Wait() {}`,
	} {
		files := token.NewFileSet()
		file, err := parser.ParseFile(files, "", text, 0)
		if err != nil {
			panic(err)
		}
		config := types.Config{}
		if packages[path], err = config.Check(path, files, []*ast.File{file}, nil); err != nil {
			panic(err)
		}
	}
	return packages
})
