package roster

import (
	"maps"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// Identities returns how the list names each of its Students.
//
// It is internal to Faultline, and is exported only for Faultline's other packages.
func (l *List) Identities() (all []rules.Identity) {
	if l == nil {
		return nil
	}
	for i, s := range l.Students {
		logins := slices.DeleteFunc(l.table.all(l.rows[i], id), func(id string) bool { return id == s.ID })
		all = append(all, rules.Identity{ID: s.ID, Name: strings.TrimSpace(s.First + " " + s.Last), Email: s.Email, Logins: strings.Join(logins, " ")})
	}
	return all
}

// With returns a copy of the list that also has the students of some rows, and that knows
// students by their aliases, which are given by ID. An alias never takes a name from its bearer.
//
// It is internal to Faultline, and is exported only for Faultline's other packages.
func (l *List) With(rows []Entry, aliases map[string][]rules.Identity) *List {
	c := *l
	c.Students, c.Warnings, c.worksheet = slices.Clip(l.Students), slices.Clip(l.Warnings), slices.Clip(l.worksheet)
	c.rows, c.table.Rows = slices.Clip(l.rows), slices.Clip(l.table.Rows)
	c.known, c.groups = maps.Clone(l.known), maps.Clone(l.groups)
	for _, e := range rows {
		i := len(c.Students)
		c.knowAs(rules.Identity{ID: e.Student.ID, Name: e.Student.String(), Email: e.Student.Email}, i)
		c.Students = append(c.Students, e.Student)
		c.rows, c.table.Rows = append(c.rows, len(c.table.Rows)), append(c.table.Rows, nil)
		if c.moodle {
			c.worksheet = append(c.worksheet, e)
		}
		if e.Group != "" {
			c.groups[e.Group] = append(slices.Clip(c.groups[e.Group]), i)
		}
	}
	own := maps.Clone(c.known)
	for i, s := range c.Students {
		for _, alias := range aliases[s.ID] {
			c.knowAs(alias, i)
		}
	}
	maps.Copy(c.known, own)
	return &c
}

func (l *List) knowAs(who rules.Identity, student int) {
	login, _, _ := strings.Cut(who.Email, "@")
	keys := append(strings.Fields(who.Logins), who.ID, numericKey(who.ID), who.Email, login)
	if number := digits.FindString(who.ID); number != "" && (l.moodle || number == who.ID) {
		keys = append(keys, "#"+number)
	}
	words := strings.Fields(who.Name)
	for i := range words { // the last name may come first
		keys = append(keys, strings.Join(slices.Concat(words[i:], words[:i]), " "))
	}
	for _, key := range keys {
		l.know(key, student)
	}
}
