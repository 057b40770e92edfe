package program

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Text puts the declarations into one text, each with the place it is from.
func Text(units []*Unit) string {
	var b strings.Builder
	for _, u := range units {
		u.write(&b)
	}
	return b.String()
}

func (u *Unit) write(b *strings.Builder) {
	fmt.Fprintf(b, "//line %s%d:%d\n%s\n\n", CellPrefix, u.Cell.Number, u.Line, u.text)
}

// bundle prepares units with their own imports for one file. Where a name means one package
// in one cell and something else in another, the package gets a new name. A name from an import
// with a dot gets a qualifier. It returns copies of the units, and the file's imports.
func bundle(units []*Unit) (renamed []*Unit, imports []Import) {
	meanings := map[string]string{} // the path that a name stands for in the file; "" if it is no package
	for _, u := range units {
		for _, name := range u.Names {
			meanings[name] = ""
		}
		for _, m := range u.mentions {
			if _, isPackage := u.packages[m.name]; !isPackage {
				meanings[m.name] = ""
			}
		}
	}
	nameOf := func(i Import) string {
		name, base := i.Local(), i.Local()
		if i.Name == "." {
			base = "imported"
		}
		for n := 2; !i.guessed && i.Path != cgo; n++ {
			if path, used := meanings[name]; name != "." && (!used || path == i.Path) {
				break
			}
			name = fmt.Sprintf("_%d_%s", n, base)
		}
		meanings[name] = i.Path
		if name != i.Local() {
			i.Name = name
		}
		imports = append(imports, i)
		return name
	}
	renamed = make([]*Unit, len(units))
	for index, u := range slices.Backward(units) { // the cell that runs comes last, and keeps its names
		var text strings.Builder
		done := 0
		for _, m := range u.mentions {
			i, ok := u.packages[m.name]
			if !ok {
				continue
			}
			name := nameOf(i)
			if i.guessed {
				imports = append(imports, i.besides()...)
				continue
			}
			text.WriteString(u.text[done:m.at] + name)
			if done = m.at + len(m.name); i.Name == "." {
				text.WriteString("." + m.name)
			}
		}
		renamed[index] = &Unit{Cell: u.Cell, Line: u.Line, text: text.String() + u.text[done:]}
	}
	return renamed, imports
}

// besides returns all imports with a dot in the cell of this one.
func (i Import) besides() []Import {
	if i.Cell == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(i.Cell.Imports), func(other Import) bool { return other.Name != "." })
}

// blankImports returns the imports that are only there for their effects.
func blankImports(imports []Import) []Import {
	return slices.DeleteFunc(slices.Clone(imports), func(i Import) bool { return i.Name != "_" })
}

// header returns the beginning of a file with these imports, each of them once.
func header(imports []Import) string {
	distinct := map[string]Import{}
	for _, i := range imports {
		distinct[i.Local()+" "+i.Path+" "+i.preamble] = i
	}
	var b strings.Builder
	b.WriteString("package main\n\n")
	for _, key := range slices.Sorted(maps.Keys(distinct)) {
		i := distinct[key]
		switch {
		case i.Cell == nil:
		case i.preamble == "":
			fmt.Fprintf(&b, "//line %s%d:%d\n", CellPrefix, i.Cell.Number, i.Line)
		default: // Without the empty line, the directive would be a part of the C code.
			fmt.Fprintf(&b, "//line %s%d:%d\n\n%s", CellPrefix, i.Cell.Number, max(i.Line-strings.Count(i.preamble, "\n")-1, 1), i.preamble)
		}
		fmt.Fprintf(&b, "import %s %q\n\n", i.Name, i.Path)
	}
	return b.String()
}
