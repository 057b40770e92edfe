package roster

import (
	"cmp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
)

// row is a student on one list.
type row struct {
	rules.Identity
	list         int
	name, number string // folded; the number is "" if the list has none
	person       *person
}

// person has the rows that are known to be of one student, at most one from each list.
type person struct{ rows []*row }

// on returns the person's row on a list, or nil.
func (p *person) on(list int) *row {
	for _, r := range p.rows {
		if r.list == list {
			return r
		}
	}
	return nil
}

// isBeside reports whether some list has both persons, which proves that they are two.
func (p *person) isBeside(other *person) bool {
	return slices.ContainsFunc(other.rows, func(r *row) bool { return p.on(r.list) != nil })
}

func (p *person) absorb(other *person) {
	if !p.isBeside(other) {
		for _, r := range other.rows {
			r.person, p.rows = p, append(p.rows, r)
		}
	}
}

// listedNumber returns a student's number on a list, without Moodle's word for a participant.
func listedNumber(who rules.Identity) string {
	if who.ID == who.Email || who.ID == who.Name || table.IsRounded(who.ID) {
		return ""
	}
	return cmp.Or(table.Digits(who.ID[strings.LastIndex(who.ID, " ")+1:]), strings.ToLower(who.ID))
}

// add adds a list, and finds out with which earlier list it shares its numbers.
func (c *People) add(list []rules.Identity) {
	index := len(c.lists)
	rows, byNumber := make([]*row, len(list)), map[string]*row{}
	for i, who := range list {
		r := &row{Identity: who, list: index, name: table.Fold(who.Name), number: listedNumber(who)}
		r.person = &person{[]*row{r}}
		rows[i], byNumber[r.number] = r, r
	}
	numbering := index
	for i, other := range slices.Backward(c.lists) {
		if sharesNumbers(other, byNumber) {
			numbering = c.numbering[i]
			break
		}
	}
	c.lists, c.numbering = append(c.lists, rows), append(c.numbering, numbering)
}

// sharesNumbers reports whether two lists give somebody the same number, and whether no number has
// passed from one student to another, as happens if the numbers only count the rows.
func sharesNumbers(list []*row, other map[string]*row) (agrees bool) {
	lost := map[string]bool{} // the names that no longer have their number
	var gained []string
	for _, r := range list {
		switch same := other[r.number]; {
		case r.number == "":
		case same == nil:
			lost[r.name] = true
		case same.name == r.name:
			agrees = true
		default:
			lost[r.name], gained = true, append(gained, same.name)
		}
	}
	return agrees && !slices.ContainsFunc(gained, func(name string) bool { return lost[name] })
}

// link joins the persons whose rows have the same key, unless two of them are known to differ.
func (c *People) link(key func(*row) string, differ func(a, b *person) bool) {
	var keys []string
	rows := map[string][]*row{}
	for _, r := range slices.Concat(c.lists...) {
		if k := key(r); k != "" {
			if rows[k] == nil {
				keys = append(keys, k)
			}
			rows[k] = append(rows[k], r)
		}
	}
	for _, k := range keys {
		var persons []*person
		ambiguous := false
		for _, r := range rows[k] {
			if !ambiguous && !slices.Contains(persons, r.person) {
				ambiguous = slices.ContainsFunc(persons, func(p *person) bool { return differ(p, r.person) })
				persons = append(persons, r.person)
			}
		}
		for i := 1; i < len(persons) && !ambiguous; i++ {
			persons[0].absorb(persons[i])
		}
	}
}

// differ reports whether two persons are on one list, or have different numbers of the same kind.
func (c *People) differ(a, b *person) bool {
	return a.isBeside(b) || slices.ContainsFunc(a.rows, func(x *row) bool {
		return slices.ContainsFunc(b.rows, func(y *row) bool {
			return c.numbering[x.list] == c.numbering[y.list] && x.number != "" && y.number != "" && x.number != y.number
		})
	})
}
