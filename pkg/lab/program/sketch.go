package program

import (
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strings"
)

// sketch is a notebook's program while a cell is being written: it need not
// parse.
type sketch struct {
	text string
	at   int // the byte of text at which the cursor is
}

// selected finds the names before a dot, each with the exported name that follows it.
var selected = regexp.MustCompile(`\b([a-z]\w*)\.([A-Z]\w*)?`)

// sketch writes the program with the cell's unfinished source in place of what
// that cell declared before. The cursor is at a byte of source. What it is in
// comes last, so that a brace not yet closed hides nothing.
func (b *Book) sketch(id, source string, cursor int) sketch {
	parts, line := Split(source), strings.Count(source[:cursor], "\n")
	if parts.isCommand(line) {
		return sketch{text: opening, at: len(opening)}
	}
	known := Book{Packages: b.Packages, pages: slices.Clone(b.below)}
	slices.Reverse(known.pages) // so that the nearest declaration below counts, unless there is one above
	known.pages = append(known.pages, b.pages...)
	if id != "" {
		known.Delete(id)
	}
	s := known.read()
	declared := map[string]bool{}
	own := map[string]bool{}
	for _, m := range declares.FindAllStringSubmatch(source, -1) {
		own[strings.TrimPrefix(m[1]+"."+m[2], ".")] = true
	}
	var others strings.Builder
	for _, u := range s.units {
		if own[u.title()] {
			continue
		}
		others.WriteString(u.text + "\n\n")
		for _, name := range u.Names {
			declared[name] = true
		}
	}
	declarations, at := parts.declarations(), parts.main
	column := cursor - (strings.LastIndexByte(source[:cursor], '\n') + 1)
	last := declarations
	if at >= 0 {
		main := "func main() {\n" + strings.Join(parts.lines[at+1:], "\n")
		if line > at {
			others.WriteString(declarations + "\n\n")
			last, line = main, line-at
		} else {
			others.WriteString(main + "\n}\n\n")
		}
	}
	if file, _ := parser.ParseFile(token.NewFileSet(), "", opening+declarations, parser.ImportsOnly); file != nil {
		for _, spec := range file.Imports { // the cell's own imports hide those of other cells
			i := Import{Path: strings.Trim(spec.Path.Value, "`\"")}
			if spec.Name != nil {
				i.Name = spec.Name.Name
			}
			declared[i.Local()] = true
		}
	}
	head := "package main\n\n" + b.guessed(others.String()+last, s.imports, declared) + "\n" + others.String()
	return sketch{text: head + last + "\n", at: len(head) + lineStart(last, line) + column}
}

// lineStart is the byte at which a line begins, counted from 0.
func lineStart(text string, line int) (at int) {
	for range line {
		at += strings.IndexByte(text[at:], '\n') + 1
	}
	return at
}

// guessed are imports for the packages that an unfinished text names: those of
// other cells, and else the likeliest. What is declared is no package.
func (b *Book) guessed(text string, imports []Import, declared map[string]bool) string {
	var lines strings.Builder
	for _, i := range slices.Backward(imports) {
		if name := i.Local(); !declared[name] {
			declared[name] = true
			lines.WriteString("import " + i.Name + " \"" + i.Path + "\"\n")
		}
	}
	selections, members := selected.FindAllStringSubmatch(text, -1), map[string][]string{}
	for _, m := range selections {
		if m[2] != "" {
			members[m[1]] = append(members[m[1]], m[2])
		}
	}
	for _, m := range selections {
		if name := m[1]; !declared[name] {
			declared[name] = true
			if path := likeliest(b.Packages, name, members[name]); path != "" {
				lines.WriteString("import \"" + path + "\"\n")
			}
		}
	}
	return lines.String()
}
