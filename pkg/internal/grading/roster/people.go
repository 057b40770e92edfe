package roster

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
)

// People has the rows of all lists, joined into persons.
type People struct {
	lists     [][]*row // the rosters, the present one last, and then the platform's tables
	numbering []int    // equal for the lists that number students alike
	present   int      // the index of the present roster
}

// Follow joins the rows of the rosters and of the platform's tables: by address, by number, as
// the instructor has said, and lastly by name. Renamed has pairs of an ID on the present roster
// and a former ID, name or address.
func Follow(rosters Changes, tables [][]rules.Identity, renamed [][2]string) *People {
	c, versions := &People{}, rosters.versions()
	if versions == nil {
		versions = append(versions, nil)
	}
	c.present = len(versions) - 1
	for _, list := range slices.Concat(versions, tables) {
		c.add(list)
	}
	c.link(func(r *row) string { return fmt.Sprint(r.Identity) }, (*person).isBeside)
	c.link(func(r *row) string { return strings.ToLower(r.Email) }, (*person).isBeside)
	c.link(func(r *row) string {
		if r.number == "" {
			return ""
		}
		return fmt.Sprint(c.numbering[r.list], " ", r.number)
	}, (*person).isBeside)
	for _, pair := range renamed {
		c.link(func(r *row) string {
			if r.list == c.present && r.ID == pair[0] || r.name == table.Fold(pair[1]) || strings.EqualFold(r.Email, pair[1]) || r.list < c.present && r.ID == pair[1] {
				return pair[0]
			}
			return ""
		}, (*person).isBeside)
	}
	c.link(func(r *row) string { return r.name }, c.differ)
	return c
}

// Person is somebody who is or was on the roster.
type Person struct {
	// Identity is that on the last roster that had the student. No two have the same ID.
	rules.Identity
	// Aliases are the student's rows on all lists, without the IDs that mean nothing on the roster.
	Aliases []rules.Identity
	// Formerly is an earlier name or address on the roster, or "".
	Formerly string
	Left     bool
	// Successors are the IDs of those who joined when the student left, and whom nothing tells
	// apart from the student.
	Successors []string
}

// Students returns the students of the present roster, and then those who have left.
func (c *People) Students() (students []Person) {
	seen, taken := map[*person]bool{}, map[string]bool{}
	for _, list := range slices.Backward(c.lists[:c.present+1]) {
		for _, r := range list {
			if seen[r.person] {
				continue
			}
			s := Person{Identity: r.Identity, Left: r.list != c.present, Formerly: formerly(r)}
			for s.ID = cmp.Or(s.ID, s.Email, s.Name); taken[s.ID]; {
				s.ID += " (left)"
			}
			seen[r.person], taken[s.ID] = true, true
			s.Aliases = aliases(r, func(list int) bool { return list <= c.present || c.numbering[list] == c.numbering[c.present] })
			if s.Left {
				s.Successors = c.successors(r)
			}
			students = append(students, s)
		}
	}
	return students
}

// Aliases returns the names and addresses of the students in one of the tables, by their ID there.
func (c *People) Aliases(index int) map[string][]rules.Identity {
	byID := map[string][]rules.Identity{}
	for _, r := range c.lists[c.present+1+index] {
		if all := aliases(r, func(int) bool { return false }); len(all) > 1 {
			byID[r.ID] = all
		}
	}
	return byID
}

func aliases(r *row, keepsID func(list int) bool) (all []rules.Identity) {
	for _, other := range r.person.rows {
		alias := other.Identity
		if !keepsID(other.list) {
			alias.ID, alias.Logins = "", ""
		}
		if !slices.Contains(all, alias) {
			all = append(all, alias)
		}
	}
	return all
}

func formerly(r *row) string {
	for list := range r.list {
		switch old := r.person.on(list); {
		case old == nil:
		case old.name != r.name && old.name != "" && r.name != "":
			return old.Name
		case !strings.EqualFold(old.Email, r.Email) && old.Email != "" && r.Email != "":
			return old.Email
		}
	}
	return ""
}

func (c *People) successors(last *row) (ids []string) {
	for _, next := range c.lists[last.list+1] {
		if now := next.person.on(c.present); now != nil && !c.differ(last.person, next.person) {
			ids = append(ids, now.ID)
		}
	}
	return ids
}
