package program

import (
	"cmp"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"
)

// Each cell has its own imports, as a Go file does. For a package name that a cell
// does not import and that no cell declares, it gets the first of these packages that
// has everything that the cell takes from that name:
//
//  1. the imports of the cells above it, the nearest first;
//  2. the imports of the cells with which it shares one of the package's types;
//  3. the packages that need no import;
//  4. the imports of the cells below it.
//
// In a submission, the packages that graded code may import come before all others,
// and no other package is taken from below. The simulator and the exercise's package keep their names.

// library knows the packages among which imports are chosen.
type library struct {
	// named lists the packages with this name that need no import, the likeliest first.
	named func(name string) []string
	// has reports whether a package exports a name. It may not know.
	has func(path, member string) (has, known bool)
	// allowed, if it is not nil, reports whether graded code may import a package.
	allowed func(path string) bool
	// fixed lists packages whose names no other cell can give another meaning.
	fixed []string
}

// libraryOf returns a kernel's library. The exercise is "" unless a check is being run.
func libraryOf(packages Packages, exercise string) library {
	l := library{named: packages.Named}
	loaded := map[string]*types.Package{} // an import that fails is slow, so it is tried once
	l.has = func(path, member string) (bool, bool) {
		pkg, tried := loaded[path]
		if !tried && path != cgo {
			pkg, _ = packages.Import(path) // the type checker reports the error
			loaded[path] = pkg
		}
		return pkg != nil && pkg.Scope().Lookup(member) != nil, pkg != nil
	}
	if exercise != "" {
		graded := gradedLibrary(exercise)
		l.allowed, l.fixed = graded.allowed, graded.fixed
	}
	return l
}

// cgo is the path of the import through which Go code calls C.
const cgo = "C"

// binder chooses the package that each name in each cell stands for.
type binder struct {
	library
	units   []*Unit
	imports []Import
	scope   scope
	taken   map[*Cell]map[string][]string // the members that a cell selects from a name; "" for a use without a dot
	graph   *graph
}

// bind gives each unit the imports that it needs, and replaces its former names (former.go).
func bind(units []*Unit, imports []Import, l library) {
	b := &binder{library: l.withFormerNames(), units: units, imports: imports, scope: resolve(units), taken: map[*Cell]map[string][]string{}}
	for _, u := range units {
		if b.taken[u.Cell] == nil {
			b.taken[u.Cell] = map[string][]string{}
		}
		for _, m := range u.mentions {
			if taken := b.taken[u.Cell]; !u.Dropped && !slices.Contains(taken[m.name], m.member) {
				taken[m.name] = append(taken[m.name], m.member)
			}
		}
	}
	chosen := map[*Cell]map[string]Import{}
	for _, u := range units {
		if chosen[u.Cell] == nil {
			chosen[u.Cell] = b.importsOf(u.Cell)
		}
	}
	for _, u := range units {
		u.packages = map[string]Import{}
		for _, m := range u.mentions {
			if i, ok := chosen[u.Cell][m.name]; ok {
				u.packages[m.name] = i
				delete(u.uses, m.name)
			}
		}
		b.useSuccessors(u, chosen[u.Cell])
	}
}

// importsOf returns a cell's imports, by the names in its code that stand for them.
func (b *binder) importsOf(c *Cell) map[string]Import {
	chosen := map[string]Import{}
	for _, name := range slices.Sorted(maps.Keys(b.taken[c])) {
		i, ok := b.packageNamed(c, name)
		if !ok && b.scope[name] == nil && token.IsExported(name) {
			i, ok = b.dotImport(c, name)
		}
		if ok {
			chosen[name] = i
		}
	}
	return chosen
}

// explicit returns the imports with a name: the cell's own, and those above and below it, the nearest first.
func (b *binder) explicit(c *Cell, name string) (own, above, below []Import) {
	for _, i := range b.imports {
		switch {
		case i.Local() != name:
		case i.Cell == c:
			own = append(own, i)
		case i.Cell == nil || i.Cell.place <= c.place:
			above = append(above, i)
		case b.allowed == nil || b.allowed(i.Path):
			below = append(below, i)
		}
	}
	slices.Reverse(own)
	slices.Reverse(above)
	return own, above, below
}

func (b *binder) packageNamed(c *Cell, name string) (Import, bool) {
	members, declared := b.taken[c][name], b.scope[name]
	if declared != nil && declared.Cell == c || slices.Equal(members, []string{""}) {
		return Import{}, false
	}
	own, above, below := b.explicit(c, name)
	if len(own) > 0 {
		return own[0], true
	}
	if i := slices.IndexFunc(b.fixed, func(path string) bool { return path != "" && Import{Path: path}.Local() == name }); i >= 0 {
		return Import{Path: b.fixed[i]}, true
	}
	var automatic, shared []Import
	for _, path := range b.named(name) {
		automatic = append(automatic, Import{Path: path})
	}
	sharedMembers := members
	if len(above) == 0 && len(automatic)+len(below) > 1 {
		shared, sharedMembers = b.sharedWith(c, name)
	}
	candidates := b.allowedFirst(slices.Concat(above, shared, automatic, below))
	if len(candidates) == 0 || declared != nil && b.mayHave(declared, name, members) {
		return Import{}, false
	}
	if declared == nil && !slices.ContainsFunc(candidates, func(i Import) bool { return i.Path != candidates[0].Path }) {
		return candidates[0], true
	}
	for _, wanted := range [][]string{sharedMembers, members} {
		if i := slices.IndexFunc(candidates, func(i Import) bool { return b.provides(i, wanted) }); i >= 0 {
			return candidates[i], true
		}
	}
	return candidates[0], declared == nil
}

func (b *binder) allowedFirst(imports []Import) []Import {
	if b.allowed != nil {
		rank := func(i Import) int {
			if b.allowed(i.Path) {
				return 0
			}
			return 1
		}
		slices.SortStableFunc(imports, func(x, y Import) int { return cmp.Compare(rank(x), rank(y)) })
	}
	return imports
}

// provides reports whether a package has all the members. An import that a cell has written
// counts even if it cannot be loaded, so that the reader is told of that failure.
func (b *binder) provides(i Import, members []string) bool {
	return !slices.ContainsFunc(members, func(member string) bool {
		has, known := b.has(i.Path, member)
		return !has && (known || i.Cell == nil && b.allowed == nil)
	})
}

// mayHave reports whether selecting the members from a declaration might compile. If it
// cannot, then a variable named time in one cell does not hide the package from the others.
func (b *binder) mayHave(declared *Unit, name string, members []string) bool {
	if slices.ContainsFunc(members, func(member string) bool { return !token.IsExported(member) }) {
		return true
	}
	reached := b.reach(declared)
	circular := slices.ContainsFunc(reached, func(u *Unit) bool { // its own type would have to come from itself
		return u.kind == "type" && slices.ContainsFunc(u.mentions, func(m mention) bool { return m.name == name && m.member != "" })
	})
	return declared.kind != "func" && !circular && slices.ContainsFunc(reached, func(u *Unit) bool {
		return u.err != nil || slices.ContainsFunc(u.mentions, b.showsImported) || slices.ContainsFunc(members, func(member string) bool {
			return u.members[member] || u.uses[member] || strings.HasSuffix(u.key, "."+member)
		})
	})
}

// showsImported reports whether a mention may give its declaration a type from another package.
func (b *binder) showsImported(m mention) bool {
	return m.public && (m.member != "" || b.scope[m.name] == nil && token.IsExported(m.name))
}

// sharedWith looks at the cells that must agree with c on a package, because the code of one
// uses a declaration of the other that shows the package's types, such as a *rand.Rand.
// It returns their imports, and all that c and those of them without an import take from the name.
func (b *binder) sharedWith(c *Cell, name string) (imports []Import, members []string) {
	shows := func(from, to *Cell) bool {
		return slices.ContainsFunc(b.reach(b.unitsOf(from)...), func(u *Unit) bool {
			return u.Cell == to && slices.ContainsFunc(u.mentions, func(m mention) bool { return m.public && m.name == name })
		})
	}
	members = slices.Clone(b.taken[c][name])
	seen := map[*Cell]bool{c: true}
	for _, u := range b.units {
		other := u.Cell
		if seen[other] || b.taken[other][name] == nil {
			continue
		}
		if seen[other] = true; !shows(c, other) && !shows(other, c) {
			continue
		}
		if own, above, _ := b.explicit(other, name); len(own)+len(above) > 0 {
			imports = append(imports, append(own, above...)[0])
		} else {
			members = append(members, b.taken[other][name]...)
		}
	}
	return imports, members
}

func (b *binder) unitsOf(c *Cell) []*Unit {
	return slices.DeleteFunc(slices.Clone(b.units), func(u *Unit) bool { return u.Cell != c })
}

func (b *binder) reach(from ...*Unit) []*Unit {
	if b.graph == nil {
		b.graph = graphOf(b.units)
	}
	return b.graph.reach(from)
}

// dotImport returns the import with a dot that provides a name. If the library cannot tell,
// it is the nearest one, and it is marked as a guess.
func (b *binder) dotImport(c *Cell, name string) (Import, bool) {
	own, above, below := b.explicit(c, ".")
	candidates := append(own, b.allowedFirst(append(above, below...))...)
	for _, i := range candidates {
		if has, _ := b.has(i.Path, name); has {
			return i, true
		}
	}
	for _, i := range candidates {
		if _, known := b.has(i.Path, name); !known {
			i.guessed = true
			return i, true
		}
	}
	return Import{}, false
}

// likeliest returns the package that a name stands for in unfinished code, or "".
func likeliest(packages Packages, name string, members []string) string {
	b := binder{library: libraryOf(packages, "")}
	paths := packages.Named(name)
	for _, path := range paths {
		if len(paths) == 1 || b.provides(Import{Path: path}, members) {
			return path
		}
	}
	return strings.Join(paths[:min(len(paths), 1)], "")
}
