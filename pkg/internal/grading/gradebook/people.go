package gradebook

import (
	"cmp"
	"regexp"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
)

// person is somebody who may get a grade.
type person struct {
	roster.Student
	listed bool // on the roster
	// author is the student for whom the quiz of an anonymous participant was written.
	author *quiz.Student
}

// persons are those of a run, in the order in which they became known.
type persons struct {
	ids  []string
	byID map[string]person
}

func (p *persons) add(who person) {
	if _, known := p.byID[who.ID]; !known {
		p.ids, p.byID[who.ID] = append(p.ids, who.ID), who
	}
}

// name is a student whom the course file names.
type name struct {
	coursefile.Value
	who roster.Student // without a roster, its ID is the text
}

// lookUp finds a student whom the course file names.
func (b *Book) lookUp(written coursefile.Value) (name, error) {
	if b.Roster == nil {
		return name{written, roster.Student{ID: written.Text}}, nil
	}
	who, ok := b.Roster.Named(written.Text)
	if !ok {
		return name{}, b.Course.Errorf(written.Line, "%q is not on the roster, or fits several students: use an e-mail address or ID from %s", written.Text, b.Course.Roster.Text)
	}
	return name{written, who}, nil
}

// idsOf returns the IDs of the persons whom a name fits.
func (b *Book) idsOf(n name) (ids []string) {
	if b.Roster != nil {
		return []string{n.who.ID}
	}
	for _, id := range b.people.ids {
		if p := b.people.byID[id]; b.is(p.Student, n.who) || p.author != nil && isCalled(*p.author, n.Text) {
			ids = append(ids, id)
		}
	}
	return ids
}

// onList returns the student of the roster who is s on another list. Without a
// roster, the student gets an ID that is the same in every assignment.
func (b *Book) onList(s roster.Student, from *roster.List) (roster.Student, bool) {
	if b.Roster != nil {
		return b.Roster.Same(s, from)
	}
	if _, unique := from.Named(s.String()); unique || s.Email != "" {
		s.ID = cmp.Or(s.Email, s.String())
	}
	return s, true
}

// canonical gives a member of a team the ID that the course file uses. Without a list,
// the folder and the file may spell it differently.
func (b *Book) canonical(who roster.Student) roster.Student {
	if b.Roster != nil {
		return who
	}
	for _, t := range b.teams {
		if i := slices.IndexFunc(t.members, func(m name) bool { return b.is(who, m.who) }); i >= 0 {
			who.ID = t.members[i].who.ID
			break
		}
	}
	return who
}

// is reports whether a submission's owner is a student whom the course file names.
// Without a list, the file's text is compared with whatever is known of the owner.
func (b *Book) is(owner, named roster.Student) bool {
	if b.Roster != nil {
		return owner.ID != "" && owner.ID == named.ID
	}
	return sameName(owner.ID, named.ID) || sameName(owner.String(), named.ID) || sameName(owner.Email, named.ID)
}

// sameName ignores case, accents and spaces. Punctuation between digits counts, so
// that team 1.1 is not team 11.
func sameName(a, b string) bool {
	key := func(s string) string { return table.Fold(betweenDigits.ReplaceAllString(s, "$1#$2")) }
	return a != "" && key(a) == key(b)
}

var (
	betweenDigits = regexp.MustCompile(`(\d)\W+(\d)`)
	// anonymous matches how Moodle names a student, and a student's folder, in anonymous marking.
	anonymous = regexp.MustCompile(`^(Participant|Teilnehmer\S*?)[ _]?\d+$`)
)
