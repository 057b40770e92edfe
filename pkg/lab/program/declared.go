package program

import (
	"fmt"
	"go/token"
	"maps"
	"slices"
	"strings"
)

// Declared is a declaration of the notebook.
type Declared struct {
	Kind string // import, type, const, var or func
	Key  string // its name; Clerk~Add for a method
}

// Declared lists what the cells declare now, with one entry for each name.
func (b *Book) Declared() []Declared {
	s := b.read()
	return declarations(s.imports, s.units)
}

// Forget gives up declarations until their cells are run again.
func (b *Book) Forget(gone func(key string) bool) {
	for i, p := range b.pages {
		c := b.cell(p)
		for _, d := range declarations(c.Imports, c.Units) {
			if gone(d.Key) {
				if b.pages[i].without == nil {
					b.pages[i].without = map[string]bool{}
				}
				b.pages[i].without[d.Key] = true
			}
		}
	}
}

func declarations(imports []Import, units []*Unit) (list []Declared) {
	seen := map[Declared]bool{}
	add := func(d Declared) {
		if !seen[d] {
			seen[d], list = true, append(list, d)
		}
	}
	for _, i := range imports {
		add(Declared{"import", i.key()})
	}
	for _, u := range units {
		for _, key := range u.keys() {
			add(Declared{u.kind, key})
		}
	}
	return list
}

// key returns the name by which %ls and %rm know an import.
func (i Import) key() string {
	if i.Name == "_" || i.Name == "." {
		return i.Name + "~" + i.Path
	}
	return i.Local()
}

// keys returns the names by which %ls and %rm know a declaration.
func (u *Unit) keys() []string {
	switch {
	case len(u.Names) > 0:
		return u.Names
	case u.key != "":
		return []string{strings.Replace(u.key, ".", "~", 1)}
	case u.kind == "func":
		return []string{"init"}
	}
	return []string{"_"}
}

// cell reads a page, without the declarations that were forgotten.
func (b *Book) cell(p page) *Cell {
	c := Read(p.number, p.source)
	c.id, c.place = p.id, p.place
	if c.Err != nil {
		c.Units = drafts(c)
	}
	for n, i := range c.Imports {
		if i.Name == "" {
			c.Imports[n].Name = b.packageNames[i.Path]
		}
	}
	c.Imports = slices.DeleteFunc(c.Imports, func(i Import) bool { return p.without[i.key()] })
	c.Units = slices.DeleteFunc(c.Units, func(u *Unit) bool {
		if len(u.Names) == 0 {
			return p.without[u.keys()[0]]
		}
		for _, name := range slices.Clone(u.Names) {
			if p.without[name] {
				u.lose(name)
			}
		}
		return u.Dropped
	})
	return c
}

// learnPackageNames looks up the names of the packages that a cell imports from other
// modules, because a package need not be named like its folder. A package that cannot
// be loaded is reported later, if the code uses it or has an undefined name.
func (b *Book) learnPackageNames(source string) {
	b.failedImport = ""
	if !strings.Contains(source, "import") {
		return
	}
	for _, i := range Read(0, source).Imports {
		if i.Name != "" || !i.isForeign() || slices.Contains(b.Packages.Named(i.Local()), i.Path) {
			continue
		}
		if pkg, err := b.Packages.Import(i.Path); err != nil {
			b.failedImport = fmt.Sprintf("if it is the package %q, that could not be imported: %v", i.Path, err)
		} else if pkg.Name() != i.Local() && token.IsIdentifier(pkg.Name()) {
			names := map[string]string{i.Path: pkg.Name()} // a clone of the book shares the old map
			maps.Copy(names, b.packageNames)
			b.packageNames = names
		}
	}
}

// isForeign reports whether a package belongs neither to Go nor to this project.
func (i Import) isForeign() bool {
	host, _, _ := strings.Cut(i.Path, "/")
	return strings.Contains(host, ".") && !strings.HasPrefix(i.Path, "github.com/faultline-go/faultline/")
}
