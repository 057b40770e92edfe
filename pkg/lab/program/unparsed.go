package program

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"regexp"
	"slices"
	"strings"
)

var (
	declares = regexp.MustCompile(`(?m)^(?:func\s+(?:\(\s*(?:\w+\s+)?\*?(\w+)[^)\n]*\)\s*)?|type\s+|var\s+|const\s+)(\w+)`)

	group     = regexp.MustCompile(`(?m)^(?:type|var|const)\s*\(.*((?:\n(?:[ \t].*)?$)*)`)
	groupLine = regexp.MustCompile(`(?m)^(?:\t| {1,4})(\w+(?:, *\w+)*)`)
	nameList  = regexp.MustCompile(`(?m)^(?:var|const)\s+\w+((?:, *\w+)+)`)
	anyWord   = regexp.MustCompile(`\w+`)

	declarationStart = regexp.MustCompile(`(?m)^(?:func|type|var|const)\b`)
	// likeInitialiser also matches what stubs cannot read, such as fun init() and ok := add().
	likeInitialiser = regexp.MustCompile(`(?m)\binit(?:_\w*)?\s*[({]|(?:^\w|\A\s*|};\s*var )[\w ,:]*=.*[()]`)
)

// stubs are the declarations of a cell that does not parse, as far as their
// first lines tell.
func stubs(c *Cell) []*Unit { return stubsIn(c, c.parts.declarations(), c.firstError()) }

func (c *Cell) firstError() error {
	if problems := c.Syntax(); len(problems) > 0 {
		return problems[0]
	}
	return c.Err
}

// drafts returns a cell's stubs for a kernel: each uses every name in its own text, and may have side effects.
func drafts(c *Cell) (units []*Unit) {
	text, err, from := c.parts.declarations(), c.firstError(), 0
	for _, next := range append(declarationStart.FindAllStringIndex(text, -1), []int{len(text)}) {
		draft := text[from:next[0]]
		effects := draftHasEffects(draft)
		for _, u := range stubsIn(c, draft, err) {
			u.draft, u.effects = draft, effects
			units = append(units, u)
		}
		from = next[0]
	}
	return units
}

// draftHasEffects reports whether the parser can make out a variable whose initialiser has side effects.
func draftHasEffects(draft string) bool {
	if !strings.HasPrefix(draft, "var") {
		return false
	}
	file, _ := parser.ParseFile(token.NewFileSet(), "", opening+draft, parser.SkipObjectResolution) // a partial tree will do
	return hasEffects(file)
}

// stubsIn returns a unit for each name that a part of a cell's text declares.
func stubsIn(c *Cell, text string, err error) (units []*Unit) {
	for _, m := range declares.FindAllStringSubmatch(text, -1) {
		u := &Unit{Cell: c, Names: []string{m[2]}, key: m[2], err: err}
		switch {
		case m[1] != "":
			u.Names, u.Receiver, u.key = nil, m[1], m[1]+"."+m[2]
		case m[2] == "init" || m[2] == "_" || strings.HasPrefix(m[2], "init_"):
			u.Names, u.always = nil, true
			u.assigns = anyWord.FindAllString(text, -1) // it may set up any variable that it mentions
			if !strings.HasPrefix(m[2], "init_") {
				u.key = ""
			}
		}
		units = append(units, u)
	}
	lists := nameList.FindAllStringSubmatch(text, -1)
	for _, m := range group.FindAllStringSubmatch(text, -1) {
		lists = slices.Concat(lists, groupLine.FindAllStringSubmatch(m[1], -1))
	}
	for _, m := range lists {
		for _, name := range anyWord.FindAllString(m[1], -1) {
			units = append(units, &Unit{Cell: c, Names: []string{name}, key: name, err: err})
		}
	}
	return units
}

// unparsed returns the other cells of a view whose declarations do not parse, in the order in which
// names are looked up. The cells below are read only if s misses something or has taken something from them.
func (b *Book) unparsed(s *state) []*Cell {
	cells := slices.Clone(s.cells[:len(s.cells)-1])
	slices.Reverse(cells)
	if len(s.found) > 0 || slices.ContainsFunc(s.units, s.isBelow) {
		for _, p := range b.below {
			cells = append(cells, b.cell(p))
		}
	}
	return slices.DeleteFunc(cells, func(c *Cell) bool { return c.Err == nil })
}

// words returns the names that a cell which does not parse may be meant to declare.
func (c *Cell) words() map[string]bool {
	list, ok := c.strayStatements()
	if !ok {
		return wordsIn(c.parts.declarations())
	}
	words := map[string]bool{}
	for _, statement := range list {
		if _, declares := statement.(*ast.DeclStmt); declares {
			continue
		}
		assignment, ok := statement.(*ast.AssignStmt)
		if !ok { // the cell is meant to run, so its variables are local
			return nil
		}
		for _, left := range assignment.Lhs {
			if id, ok := left.(*ast.Ident); ok {
				words[id.Name] = true
			}
		}
	}
	return words
}

// strayStatements returns the statements with which a cell's declarations end, if the cell only lacks
// a line %% above them. A lone call counts even if it is unfinished.
func (c *Cell) strayStatements() (list []ast.Stmt, ok bool) {
	found, _ := errors.AsType[scanner.ErrorList](c.Err)
	if len(found) == 0 || !strings.HasPrefix(found[0].Msg, "expected declaration") {
		return nil, false
	}
	rest := (opening + c.parts.declarations())[found[0].Pos.Offset:]
	list = statements(rest)
	return list, list != nil || isWhole(`[\w.]+\([^{=]*`, rest)
}

// wordsIn returns the identifiers in code, without selectors. It needs no valid syntax.
func wordsIn(code string) map[string]bool {
	text, words := []byte(code), map[string]bool{}
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(text)), text, nil, 0)
	for previous := token.ILLEGAL; previous != token.EOF; {
		_, kind, word := s.Scan()
		if kind == token.IDENT && previous != token.PERIOD {
			words[word] = true
		}
		previous = kind
	}
	return words
}

// unparsedCure points to the nearest cell that does not parse and may be meant to declare a
// name, or a method such as "Clerk.Add". It returns "" if there is none.
func (s *state) unparsedCure(name string) string {
	for _, c := range s.unparsed {
		words := c.words()
		if slices.ContainsFunc(s.providers(name), func(provider string) bool {
			owner, member, isMember := strings.Cut(provider, ".")
			return words[owner] && (words[member] || !isMember && provider == name)
		}) {
			return fmt.Sprintf("cell [%d] mentions it and does not parse (%s): fix that cell", c.Number, short(c.Syntax()[0]))
		}
	}
	return ""
}

// unreadInitialisers returns a note for each cell above that seems to have an initialiser, although none of its stubs is one.
func (s *state) unreadInitialisers() (notes []string) {
	for _, c := range s.cells {
		if c.Err != nil && likeInitialiser.MatchString(c.parts.declarations()) && !slices.ContainsFunc(drafts(c), (*Unit).initialises) && !s.isScratch(c) {
			notes = append(notes, fmt.Sprintf("This cell runs without any initialiser of cell [%d], which does not parse (%s).", c.Number, short(c.Syntax()[0])))
		}
	}
	return notes
}

// isScratch reports whether a cell has statements without %% that cannot be meant to set up a variable
// of the current cell. Assignments alone may be declarations that lack their var.
func (s *state) isScratch(c *Cell) bool {
	if _, ok := c.strayStatements(); !ok {
		return false
	}
	if len(c.words()) == 0 {
		return true
	}
	all := slices.Concat(s.checked(), s.unneeded)
	g, declared := graphOf(all), scopeOf(all)
	var mentioned []*Unit
	for word := range wordsIn(c.parts.declarations()) {
		if u := declared[word]; u != nil {
			mentioned = append(mentioned, u)
		}
	}
	used := setOf(g.reach(s.own()))
	return !slices.ContainsFunc(g.reach(mentioned), func(u *Unit) bool { return u.kind == "var" && used[u] })
}

// passedOver returns a note for each cell that does not parse and may be meant to replace a declaration
// that the current cell uses, because it mentions the name and is nearer than that declaration.
func (s *state) passedOver() (notes []string) {
	if len(s.unparsed) == 0 {
		return nil
	}
	current := s.current()
	used := setOf(graphOf(s.checked()).reach(s.own()))
	for _, c := range s.unparsed {
		words := c.words()
		var names []string
		for _, u := range s.units {
			isNearer := u.Cell.place < c.place && c.place < current.place || s.isBelow(u) && c.place < u.Cell.place
			for _, name := range u.Names {
				if used[u] && isNearer && words[name] {
					names = append(names, fmt.Sprintf("`%s` from cell [%d]", name, u.Cell.Number))
				}
			}
		}
		if len(names) > 0 {
			notes = append(notes, fmt.Sprintf("Cell [%d] is left out, because it does not parse (%s). This cell uses %s, which that cell may be meant to replace.",
				c.Number, short(c.Syntax()[0]), and(names)))
		}
	}
	return notes
}
