package program

import (
	"cmp"
	"go/ast"
	"go/token"
	"slices"
	"strconv"
	"strings"
)

// Unit is one declaration: a function, a method, a type, the variables of one
// line, or a group of constants.
type Unit struct {
	Cell     *Cell
	Line     int      // of the cell, where it begins
	Names    []string // that it declares; none for a method
	Receiver string   // the type of a method
	// Dropped says that a later cell declares it again.
	Dropped bool

	kind    string // type, const, var or func
	text    string
	column  int    // of the cell, where text begins, from 0
	key     string // of a function or method; a later one replaces it
	always  bool   // an initialisation: it runs even if nothing refers to it
	renames []rename
	err     error // why it does not compile
	heir    *Unit // of a method: the later declaration of its type that has taken it over

	alias      string   // the type that an alias stands for
	definition ast.Expr // of a type
	effects    bool     // a variable whose initialiser has side effects
	mutable    bool     // a variable that can be changed through a copy or a method
	generated  bool     // a main that stands for %% or %exec
	locals     []string // the variables of a main
	draft      string   // in place of text, if the cell does not parse

	// resolve sets these, once the unit's text is final.
	owner           string          // the defined type that a method belongs to
	mentions        []mention       // in the order of the text
	uses            map[string]bool // the top-level names that it refers to
	members         map[string]bool // the names of the fields and methods that it selects or lists
	assigns, passes []string        // the top-level names that it assigns to, and that it passes to calls

	// bind sets these.
	packages   map[string]Import // by the names that stand for them
	lessonName string            // stands for package lesson where a former name was replaced
	shifts     []shift           // of those replacements
}

// shift says that a piece of a unit's text, which ends at an offset, is so much longer than in the cell.
type shift struct{ end, growth int }

// rename is a piece of a unit's text that is replaced when the unit loses a name.
type rename struct {
	at, size   int
	name, with string
}

// Import is one import of a cell.
type Import struct {
	Cell *Cell
	Line int
	Name string // "" unless the import gives one
	Path string

	preamble string // the C code in the comment above import "C"
	guessed  bool   // it has a dot, and only the compiler can tell which names it provides
}

// Local is the name by which the code calls the package, as far as its path
// tells.
func (i Import) Local() string {
	if i.Name != "" {
		return i.Name
	}
	base := i.Path[strings.LastIndexByte(i.Path, '/')+1:]
	if len(base) > 1 && base[0] == 'v' && base[1] >= '2' && base[1] <= '9' && strings.Contains(i.Path, "/") {
		return Import{Path: i.Path[:len(i.Path)-len(base)-1]}.Local()
	}
	base = strings.TrimPrefix(base, "go-") // as in go-isatty, yaml.v3 and nats.go
	if end := strings.IndexAny(base, ".-"); end > 0 {
		return base[:end]
	}
	return base
}

func (c *Cell) unit(kind token.Token, from ast.Node, doc *ast.CommentGroup, before string) *Unit {
	start := from.Pos()
	if doc != nil && before == "" {
		start = doc.Pos()
	}
	u := &Unit{kind: kind.String(), Cell: c, Line: c.line(start)}
	u.column = c.files.Position(start).Column - 1 - len(before)
	u.text = before + c.text[c.offset(start):c.offset(from.End())]
	return u
}

// line is where a node begins in the cell.
func (c *Cell) line(at token.Pos) int { return c.files.Position(at).Line - 1 }

func (c *Cell) offset(at token.Pos) int { return c.files.Position(at).Offset }

func (c *Cell) function(d *ast.FuncDecl) *Unit {
	u := c.unit(token.FUNC, d, d.Doc, "")
	name := d.Name.Name
	if d.Recv != nil {
		u.Receiver = receiverOf(d)
		u.key = u.Receiver + "." + name
		return u
	}
	u.Names, u.key = []string{name}, name
	if strings.HasPrefix(name, "init_") {
		at := len(u.text) - (c.offset(d.End()) - c.offset(d.Name.Pos()))
		u.text = u.text[:at] + "init" + u.text[at+len(name):]
		u.Names, u.always = nil, true
	}
	if name == "init" || name == "_" {
		u.Names, u.key, u.always = nil, "", true
	}
	return u
}

// at is the place in the cell, both from 1, that is reached after so much of
// the unit's text.
func (u *Unit) at(text string) (line, column int) {
	last := strings.LastIndexByte(text, '\n')
	column = len(text) - last
	if last < 0 {
		column += u.column
	}
	for _, s := range u.shifts {
		if last < s.end && s.end <= len(text) {
			column -= s.growth
		}
	}
	return u.Line + strings.Count(text, "\n"), column
}

func receiverOf(d *ast.FuncDecl) string {
	if len(d.Recv.List) == 0 {
		return ""
	}
	t := d.Recv.List[0].Type
	for {
		switch inner := t.(type) {
		case *ast.StarExpr:
			t = inner.X
		case *ast.ParenExpr:
			t = inner.X
		case *ast.IndexExpr:
			t = inner.X
		case *ast.IndexListExpr:
			t = inner.X
		case *ast.Ident:
			return inner.Name
		default:
			return ""
		}
	}
}

func (c *Cell) constants(d *ast.GenDecl) *Unit {
	u := c.unit(token.CONST, d, d.Doc, "")
	start := c.offset(d.End()) - len(u.text)
	for _, spec := range d.Specs {
		u.declare(c, spec.(*ast.ValueSpec).Names, start)
	}
	return u
}

// declare notes the names and where they stand, so that one can be renamed.
func (u *Unit) declare(c *Cell, names []*ast.Ident, start int) {
	for _, name := range names {
		if name.Name == "_" {
			u.always = true
			continue
		}
		u.Names = append(u.Names, name.Name)
		u.renames = append(u.renames, rename{c.offset(name.Pos()) - start, len(name.Name), name.Name, "_"})
	}
}

func (c *Cell) specs(d *ast.GenDecl) []*Unit {
	var units []*Unit
	for _, spec := range d.Specs {
		before, doc := d.Tok.String()+" ", (*ast.CommentGroup)(nil)
		node := ast.Node(spec)
		if !d.Lparen.IsValid() {
			before, doc, node = "", d.Doc, d
		}
		u := c.unit(d.Tok, node, doc, before)
		if s, ok := spec.(*ast.ValueSpec); ok && before != "" && s.Doc != nil {
			u.keepDirectives(s.Doc)
		}
		start := c.offset(node.End()) - len(u.text)
		switch s := spec.(type) {
		case *ast.TypeSpec:
			u.Names, u.definition = []string{s.Name.Name}, definitionOf(s)
			if s.Assign.IsValid() {
				u.alias = rootOf(s.Type)
			}
		case *ast.ValueSpec:
			u.declare(c, s.Names, start)
			u.initialise(c, s, start)
		}
		units = append(units, u)
	}
	return units
}

// keepDirectives keeps the //go:embed lines above a variable that is taken out of a group.
func (u *Unit) keepDirectives(doc *ast.CommentGroup) {
	for _, comment := range slices.Backward(doc.List) {
		if strings.HasPrefix(comment.Text, "//go:") {
			u.text, u.Line, u.column = comment.Text+"\n"+u.text, u.Line-1, 0
		}
	}
}

func (c *Cell) imports(d *ast.GenDecl) []Import {
	var list []Import
	for _, spec := range d.Specs {
		s := spec.(*ast.ImportSpec)
		path, err := strconv.Unquote(s.Path.Value)
		if err != nil {
			continue
		}
		i := Import{Cell: c, Line: c.line(s.Pos()), Path: path}
		if s.Name != nil {
			i.Name = s.Name.Name
		}
		if doc := cmp.Or(s.Doc, d.Doc); path == cgo && doc != nil {
			i.preamble = c.text[c.offset(doc.Pos()):c.offset(doc.End())] + "\n"
		}
		list = append(list, i)
	}
	return list
}

// Latest drops what a later cell declares again: a whole declaration, or single
// names of a line of variables or a group of constants.
func Latest(units []*Unit) {
	names := scope{}
	for _, u := range units {
		for _, name := range u.Names {
			if old := names[name]; old != nil && old.Cell != u.Cell {
				old.lose(name)
			}
			names[name] = u
		}
	}
	keys := map[string]*Unit{}
	for _, u := range units {
		key := names.unalias(u.Receiver) + strings.TrimPrefix(u.key, u.Receiver)
		if old := keys[key]; key != "" && old != nil && old.Cell != u.Cell {
			old.Dropped = true
		}
		keys[key] = u
	}
}

// lose gives up one name.
func (u *Unit) lose(name string) {
	u.Names = slices.DeleteFunc(u.Names, func(n string) bool { return n == name })
	if len(u.Names) == 0 {
		u.Dropped = true
		return
	}
	u.uses, u.mentions, u.assigns, u.passes = nil, nil, nil, nil // the text changes
	for i := range u.renames {
		r := u.renames[i]
		if r.name != name {
			continue
		}
		u.text = u.text[:r.at] + r.with + u.text[r.at+r.size:]
		for j := range u.renames {
			if u.renames[j].at > r.at {
				u.renames[j].at += len(r.with) - r.size
			}
		}
	}
	u.renames = slices.DeleteFunc(u.renames, func(r rename) bool { return r.name == name })
}
