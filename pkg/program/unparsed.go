package program

import (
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
)

// stubs are the declarations of a cell that does not parse, as far as their
// first lines tell.
func stubs(c *Cell) []*Unit {
	text, err := c.parts.declarations(), c.Err
	if problems := c.Syntax(); len(problems) > 0 {
		err = problems[0]
	}
	var units []*Unit
	for _, m := range declares.FindAllStringSubmatch(text, -1) {
		u := &Unit{Cell: c, Names: []string{m[2]}, key: m[2], err: err}
		switch {
		case m[1] != "":
			u.Names, u.Receiver, u.key = nil, m[1], m[1]+"."+m[2]
		case m[2] == "init" || m[2] == "_" || strings.HasPrefix(m[2], "init_"):
			u.Names, u.always = nil, true
			u.assigns = anyWord.FindAllString(text, -1) // it may set up any variable that the cell mentions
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
