package program

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// why says what is wrong with a unit that is set aside. It asks the reader to fix a
// cell only if the mistake is certain to be in that cell.
func (s *state) why(u *Unit) string {
	u = s.cause(u)
	subject := fmt.Sprintf("`%s`, from cell [%d],", u.title(), u.Cell.Number)
	p, _ := u.err.(Problem)
	if s.isLost(u) {
		return fmt.Sprintf("%s does not fit the new `%s` of cell [%d] (%s): write the method again for that type", subject, u.Receiver, u.heir.Cell.Number, short(u.err))
	}
	if hidden := u.Cell.hiddenReceiver(p); hidden != "" {
		return fmt.Sprintf("%s does not compile, because %s", subject, hidden)
	}
	if name := missingName(p.Message); name != "" && s.unparsedCure(name) != "" {
		return fmt.Sprintf("%s uses `%s` in line %d, which no cell declares, but %s", subject, name, p.Line, s.unparsedCure(name))
	} else if name != "" && s.complete {
		return fmt.Sprintf("%s uses `%s` in line %d, but no cell declares it: declare it, or check how it is spelt in both places", subject, name, p.Line)
	} else if name != "" {
		return fmt.Sprintf("%s uses `%s` in line %d, but no cell that has run declares it: run the cell that does (Run → Run All Above Selected Cell), or correct that line", subject, name, p.Line)
	}
	if callee := s.callee(u, p.Message); callee != nil {
		return fmt.Sprintf("%s calls `%s`, from cell [%d], and the two do not match (%s): change the declaration or the call", subject, callee.title(), callee.Cell.Number, short(u.err))
	}
	if u.Cell.Err != nil { // the syntax error may be in any of the cell's declarations
		subject = fmt.Sprintf("`%s` is declared in cell [%d], which", u.title(), u.Cell.Number)
	}
	if s.complete {
		return fmt.Sprintf("%s does not compile (%s): fix that cell", subject, short(u.err))
	}
	return fmt.Sprintf("%s does not compile (%s): fix that cell and run it again", subject, short(u.err))
}

// cause follows a unit that only misses another one that is set aside to the unit
// that has a mistake of its own.
func (s *state) cause(u *Unit) *Unit {
	for range s.broken {
		p, _ := u.err.(Problem)
		missed := s.lacks(p.Message)
		if missed == nil {
			break
		}
		u = missed
	}
	return u
}

// syntaxFirst returns only the first problem that comes from a syntax error in another cell, if there is one.
// All declarations of that cell are missing, so the other problems may not be real.
func (s *state) syntaxFirst(problems []Problem) []Problem {
	for _, p := range problems {
		root := p
		if u := s.lacks(p.Message); u != nil {
			if u = s.cause(u); u.Cell.Err != nil {
				return []Problem{p}
			}
			root, _ = u.err.(Problem)
		}
		if s.unparsedCure(missingName(root.Message)) != "" {
			return []Problem{p}
		}
	}
	return problems
}

// missingName returns the name that a message says is not declared, or "".
func missingName(message string) string {
	if m := missesName.FindStringSubmatch(message); m != nil && !strings.HasPrefix(message, m[0]+".") {
		return m[1]
	}
	if m := noMethod.FindStringSubmatch(message); m != nil {
		return m[1] + m[3] + "." + m[2] + m[4]
	}
	return ""
}

// providers returns the declarations that could supply a missing name. For a member such as
// "Server.Log", they are the type, the types that it embeds, and their methods of that name.
func (s *state) providers(name string) []string {
	names := []string{name}
	if owner, member, ok := strings.Cut(name, "."); ok {
		for _, t := range scopeOf(slices.Concat(s.units, s.broken)).withEmbedded([]string{owner}) {
			names = append(names, t+"."+member, t)
		}
	}
	return names
}

// badCall matches the messages about a call that does not fit a function's signature.
var badCall = regexp.MustCompile(`(?:in call to|in argument to) ([\w.]+)|but ([\w.]+) returns|^([\w.]+)\(.*\) \(no value\)`)

// callee returns the function of another cell whose call a message is about, or nil.
func (s *state) callee(caller *Unit, message string) *Unit {
	m := badCall.FindStringSubmatch(message)
	if m == nil {
		return nil
	}
	name := cmp.Or(m[1], m[2], m[3])
	dot := strings.LastIndexByte(name, '.')
	i := slices.IndexFunc(s.units, func(u *Unit) bool {
		return u.Cell != caller.Cell && (u.key == name || dot >= 0 && u.Receiver != "" && strings.HasSuffix(u.key, name[dot:]))
	})
	if i < 0 {
		return nil
	}
	return s.units[i]
}
