package program

import (
	"go/ast"
	"go/types"
	"regexp"
	"slices"
)

// This file finds what a cell misses in the cells below it. The type checker's errors say
// what that is: a name, or a method as in "Clerk.Add".

var (
	missesName   = regexp.MustCompile(`^undefined(?::| array length) (\w+)`)
	missesMethod = regexp.MustCompile(`(?:has no field or method|missing method) (\w+)`)
)

// lookFurther adds to wanted what the last check has missed and another cell has. It reports
// whether another attempt may find more.
func (b *Book) lookFurther(s *state, wanted map[string]bool) bool {
	available := map[string]bool{}
	for name := range scopeOf(s.unneeded) {
		available[name] = true
	}
	for _, p := range b.below {
		c := b.cell(p)
		for _, i := range c.Imports {
			available[i.Local()] = true
		}
		for _, u := range c.Units {
			available[u.key] = u.key != ""
			for _, name := range u.Names {
				available[name] = true
			}
		}
	}
	want := func(names []string) bool {
		before := len(wanted)
		for _, name := range names {
			if available[name] {
				wanted[name] = true
			}
		}
		return len(wanted) > before
	}
	missing, suspects, mayBePackage := s.missing()
	if len(missing) > 0 {
		missing = append(missing, ".") // an import with a dot may provide any name
	}
	return want(missing) || want(suspects) || mayBePackage && b.learnAllPackageNames()
}

// missing returns the names and methods that the errors miss, and whether one of the names
// may be that of a package. The suspects are the predeclared names and packages in the
// errors' lines, by which the code may mean a declaration below.
func (s *state) missing() (missing, suspects []string, mayBePackage bool) {
	declared := scopeOf(slices.Concat(s.units, s.broken))
	for u, problems := range s.found {
		for _, p := range problems {
			name := ""
			if m := missesName.FindStringSubmatch(p.Message); m != nil {
				name = m[1]
				missing = append(missing, name)
			} else if m := missesMethod.FindStringSubmatch(p.Message); m != nil {
				for _, t := range declared.withEmbedded(anyWord.FindAllString(p.Message, -1)) {
					missing = append(missing, t+"."+m[1])
				}
			}
			for _, m := range u.mentions {
				_, isPackage := u.packages[m.name]
				mayBePackage = mayBePackage || m.name == name && m.member != "" && !isPackage
				if line, _ := u.at(u.text[:m.at]); line == p.Line && declared[m.name] == nil && u.heir == nil {
					suspects = append(suspects, m.name)
				}
			}
		}
	}
	return missing, suspects, mayBePackage
}

// withEmbedded returns those of the words that name types, and the types whose methods these have.
func (s scope) withEmbedded(words []string) (found []string) {
	for ; len(words) > 0; words = words[1:] {
		u := s[words[0]]
		if u == nil || u.kind != "type" || slices.Contains(found, words[0]) {
			continue
		}
		found, words = append(found, words[0]), append(words, u.alias)
		if t, ok := u.definition.(*ast.StructType); ok {
			for _, field := range t.Fields.List {
				if len(field.Names) == 0 {
					words = append(words, rootOf(field.Type))
				}
			}
		}
	}
	return found
}

// learnAllPackageNames is learnPackageNames for all cells. It reports
// whether it has learnt a name.
func (b *Book) learnAllPackageNames() bool {
	known, failed := len(b.packageNames), b.failedImport
	for _, p := range slices.Concat(b.pages, b.below) {
		b.learnPackageNames(p.source)
	}
	b.failedImport = failed
	return len(b.packageNames) > known
}

// addBelow adds to s the nearest declaration below of each name that it lacks. Two kinds could
// change code that compiles, and are added only if they are wanted: a method of a type above,
// and a name that already means a package or something of Go's own.
func (b *Book) addBelow(s *state, wanted map[string]bool) {
	above, taken := scopeOf(slices.Concat(s.units, s.broken)), map[string]bool{}
	note := func(units []*Unit) {
		for _, u := range units {
			taken[u.key] = u.key != ""
			for _, name := range u.Names {
				taken[name] = true
			}
		}
	}
	note(slices.Concat(s.units, s.broken))
	imported := map[string]bool{}
	for _, i := range s.imports {
		imported[i.Local()] = true
	}
	hides := func(name string) bool {
		return types.Universe.Lookup(name) != nil || imported[name] || imported["."] && ast.IsExported(name) || len(b.Packages.Named(name)) > 0
	}
	replaced := map[string]bool{} // the methods from here on belong to a later version of these types
	for _, p := range b.below {
		c := b.cell(p)
		s.imports = append(s.imports, c.Imports...)
		for _, u := range c.Units {
			for _, name := range slices.Clone(u.Names) {
				if taken[name] {
					replaced[name] = true
					u.lose(name)
				}
			}
		}
		for _, u := range c.Units {
			isWanted := wanted[u.key] || slices.ContainsFunc(u.Names, func(name string) bool { return wanted[name] })
			switch {
			case u.Dropped, taken[u.key], replaced[u.Receiver]:
			case !isWanted && (above[u.Receiver] != nil || slices.ContainsFunc(u.Names, hides)):
			default:
				s.units = append(s.units, u)
			}
		}
		note(c.Units)
	}
	s.put(func(u *Unit) bool { return u.err != nil })
}
