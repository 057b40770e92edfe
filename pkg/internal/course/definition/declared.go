package definition

import (
	"go/ast"
	"go/token"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// declarationsKey names the metadata that has a tag for each declaration as it was handed out.
// The releases up to 0c77fe24 did not write it.
const declarationsKey = "declarations"

// listing is the code of a notebook.
type listing struct {
	units    []*program.Unit          // that no later cell replaces
	declared map[string]*program.Unit // the same, by each of [namesOf]
	// unread has the words of the cells whose declarations are not among the units.
	unread map[string]bool
}

var (
	// lineDirective matches a comment after which the parser's positions are not those of the cell's lines.
	lineDirective   = regexp.MustCompile(`/[/*]line `)
	declarationLine = regexp.MustCompile(`(?m)^(func|type) .*[{}]$`)
	word            = regexp.MustCompile(`[\pL\d_]+`)
)

// listingOf reads a notebook's cells. It numbers them by their position, from 1.
func listingOf(cells []*notebook.Cell) listing {
	l := listing{declared: map[string]*program.Unit{}, unread: map[string]bool{}}
	for i, c := range cells {
		if c.Type != notebook.Code && !declarationLine.MatchString(c.Source) {
			continue
		}
		if code := program.Read(i+1, c.Source); c.Type == notebook.Code && code.Err == nil && !lineDirective.MatchString(c.Source) {
			l.units = append(l.units, code.Units...)
			continue
		}
		for _, w := range word.FindAllString(c.Source, -1) {
			l.unread[w] = true
		}
	}
	program.Latest(l.units)
	l.units = slices.DeleteFunc(l.units, func(u *program.Unit) bool { return u.Dropped })
	for _, u := range l.units {
		for _, name := range namesOf(u) {
			l.declared[name] = u
		}
	}
	return l
}

// namesOf returns the names that a unit declares. A method is called Type.method. An init function
// has no name of its own, so it is called init, followed by # and its tag.
func namesOf(u *program.Unit) []string {
	switch {
	case u.Receiver != "":
		return []string{u.Receiver + "." + parse(u).function().Name.Name}
	case len(u.Names) == 0:
		return []string{"init#" + parse(u).tag()}
	}
	return u.Names
}

// mayDeclare reports whether a name is declared, or occurs in a cell that cannot be read.
func (l listing) mayDeclare(name string) bool {
	return l.declared[name] != nil || l.unread[name[strings.LastIndex(name, ".")+1:]]
}

// tags returns the tag of each declaration, by its name.
func (l listing) tags() map[string]string {
	tags := map[string]string{}
	for name, u := range l.declared {
		tags[name] = parse(u).tag()
	}
	return tags
}

// Stamp returns a text that changes whenever any given code does.
func (d *Definition) Stamp() string { return tagOf(d.stampedTags()) }

// stampedTags returns the tags of the given code, as the metadata has them.
func (d *Definition) stampedTags() string {
	tags := listingOf(d.handedOut).tags()
	var pairs []string
	for _, name := range slices.Sorted(maps.Keys(tags)) {
		pairs = append(pairs, name+"="+tags[name])
	}
	return strings.Join(pairs, " ")
}

// notedTags returns the tags in a notebook's metadata, or nil if it has none.
func notedTags(n *notebook.Notebook) (tags map[string]string) {
	for pair := range strings.FieldsSeq(noted(n, declarationsKey)) {
		if tags == nil {
			tags = map[string]string{}
		}
		name, tag, _ := strings.Cut(pair, "=")
		tags[name] = tag
	}
	return tags
}

// tag returns a hash of a declaration. It ignores comments and layout, and the names of the
// parameters of a function that students complete.
func (s syntax) tag() string {
	if f := s.function(); f != nil && s.isUnfinished() {
		return tagOf(shapeOf(f.Type) + strings.Join(s.givenParts(), "|"))
	}
	return tagOf(tokensOf(s.declaration()))
}

var (
	codeStub = regexp.MustCompile(regexp.QuoteMeta(statementStub) + "|" + regexp.QuoteMeta(declarationStub))
	// discard matches a statement that only keeps a variable from being unused.
	discard = regexp.MustCompile(`(?m)^\s*_ = \w+\s*(//.*)?$`)
)

// isUnfinished reports whether students complete a declaration, other than by adding fields to a struct.
func (s syntax) isUnfinished() bool {
	return s.structType() == nil && codeStub.MatchString(s.declaration())
}

// givenParts returns the tokens around the stubs. Of a function, it returns only those in the body.
func (s syntax) givenParts() (parts []string) {
	text := s.declaration()
	if f := s.function(); f != nil && f.Body != nil {
		text = s.text(f.Body.Lbrace+1, f.Body.Rbrace)
	}
	for _, part := range codeStub.Split(text, -1) {
		parts = append(parts, tokensOf(discard.ReplaceAllString(part, "")))
	}
	return parts
}

// includes reports whether a student's declaration has all that a given one has.
func (s syntax) includes(given syntax) bool {
	switch {
	case s.structType() != nil && given.structType() != nil:
		wanted := given.fields()
		return slices.EqualFunc(wanted, slices.DeleteFunc(s.fields(), given.lacks), func(a, b field) bool { return a.shape == b.shape })
	case !given.isUnfinished():
		return s.tag() == given.tag()
	}
	rest := tokensOf(discard.ReplaceAllString(s.declaration(), ""))
	for _, part := range given.givenParts() {
		var found bool
		if _, rest, found = strings.Cut(rest, part); !found {
			return false
		}
	}
	return true
}

// fieldsBeyond returns the fields of a student's struct that a given one lacks.
func (s syntax) fieldsBeyond(given syntax) (fields []field) {
	for _, f := range s.fields() {
		if given.structType() != nil && given.lacks(f) {
			fields = append(fields, f)
		}
	}
	return fields
}

// field is one field of a struct. The name of an embedded one is its type.
type field struct{ name, shape, source string }

func (s syntax) fields() (fields []field) {
	if s.structType() == nil {
		return nil
	}
	for _, f := range s.structType().Fields.List {
		source := s.text(f.Type.Pos(), f.End())
		if f.Names == nil {
			fields = append(fields, field{shapeOf(f.Type), shapeOf(f.Type), source})
		}
		for _, id := range f.Names {
			fields = append(fields, field{id.Name, id.Name + " " + shapeOf(f.Type), id.Name + " " + source})
		}
	}
	return fields
}

func (s syntax) lacks(f field) bool {
	return !slices.ContainsFunc(s.fields(), func(own field) bool { return own.name == f.name })
}

// without returns a student's declaration, and what remains of it if it loses some names. Both
// have the same number of lines.
func (s syntax) without(isLost map[string]bool) (before, after string) {
	before = s.declaration()
	g, ok := s.file.Decls[0].(*ast.GenDecl)
	empty := strings.Repeat("\n", strings.Count(before, "\n"))
	if !ok || g.Tok == token.TYPE {
		return before, empty
	}
	at, isKept := g.Pos(), false
	for _, spec := range g.Specs {
		for _, id := range spec.(*ast.ValueSpec).Names {
			if isLost[id.Name] {
				after += s.text(at, id.Pos()) + "_"
				at = id.End()
			}
			isKept = isKept || !isLost[id.Name] && id.Name != "_"
		}
	}
	if !isKept {
		return before, empty
	}
	return before, after + s.text(at, g.End())
}
