package gradebook

import (
	"cmp"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// team, extension and resit are entries of the course file, with their students looked up.
type (
	team struct {
		coursefile.Team
		members []name
	}
	extension struct {
		coursefile.Extension
		who  name
		team string // if this is set, who is not
	}
	resit struct {
		who   name
		until time.Time
	}
)

func (b *Book) readCourse() (err error) {
	for _, written := range b.Course.Teams {
		if err := b.readTeam(written); err != nil {
			return err
		}
	}
	for _, t := range b.teams {
		if b.fitsStudent(t.Name.Text) {
			return b.Course.Errorf(t.Name.Line, "%q is the name of a team and also fits a student, so a folder, an extension or points by hand could be meant for either: rename the team, for example to team-%[1]s", t.Name.Text)
		}
	}
	for _, written := range b.Course.Extensions {
		x := extension{Extension: written}
		if i := slices.IndexFunc(b.teams, func(t team) bool { return sameName(t.Name.Text, x.Student.Text) }); i >= 0 {
			x.team = b.teams[i].Name.Text
		} else if x.who, err = b.lookUp(x.Student); err != nil {
			return err
		}
		b.extensions = append(b.extensions, x)
	}
	for _, written := range b.Course.Resits {
		who, err := b.lookUp(written.Student)
		if err != nil {
			return err
		}
		b.resits = append(b.resits, resit{who, written.Until})
	}
	for _, written := range b.Course.Renamed {
		if err := b.readRename(written); err != nil {
			return err
		}
	}
	return nil
}

func (b *Book) readTeam(written coursefile.Team) error {
	t := team{Team: written}
	for _, text := range written.Members {
		who, err := b.lookUp(text)
		if err != nil {
			return err
		}
		isHere := func(m name) bool { return b.is(who.here, m.here) }
		if slices.ContainsFunc(t.members, isHere) {
			continue
		}
		for _, other := range b.teams {
			if slices.ContainsFunc(other.members, isHere) && other.Exercises.Overlaps(t.Exercises) {
				return b.Course.Errorf(text.Line, "%s is also in the team %s (line %d): remove one, or limit each team to its exercises", text.Text, other.Name.Text, other.Name.Line)
			}
		}
		t.members = append(t.members, who)
	}
	if slices.Contains(t.Exercises, quiz.Graded.Name) {
		b.warn("%v", b.Course.Errorf(t.Name.Line, "the team %s has no effect on 00b, because the graded quiz is individual", t.Name.Text))
	}
	b.teams = append(b.teams, t)
	return nil
}

func (b *Book) fitsStudent(text string) bool {
	_, listed := b.Class.List.Named(text)
	_, enrolled := b.Roster.Named(text)
	return listed || enrolled || slices.ContainsFunc(b.teams, func(t team) bool {
		return slices.ContainsFunc(t.members, func(m name) bool { return sameName(m.Text, text) })
	})
}

// absent prefixes the ID of a student who gets no grade in this run. Such a student's
// extension still applies to a team, and still withholds the key.
const absent = "\x00"

// idsOrAbsent is idsOf, but never returns an empty list.
func (b *Book) idsOrAbsent(n name) []string {
	if ids := b.idsOf(n); ids != nil {
		return ids
	}
	if n.onRoster.ID != "" {
		return []string{absent + n.onRoster.ID}
	}
	return []string{absent + n.Text}
}

// stateRules returns what the course file, the flags and the worksheets have decided.
func (b *Book) stateRules() rules.Rules {
	policy := rules.Rules{PercentPerDay: b.Class.Late.Percent, Resits: map[string]time.Time{}, Now: b.Now}
	for _, e := range b.Class.Exercises {
		policy.Exercises = append(policy.Exercises, rules.Exercise{Name: e.Name, Points: float64(e.Max()), Deadline: b.Class.Late.Deadline(e.Name), Closes: b.closes(e.Name),
			Assigned: b.WholeClass && slices.Contains(b.kept, e.Name), Individual: e.Name == quiz.Graded.Name, UnknownExtensions: b.unknownExtensions(e.Name),
			Uncollected: b.isUncollected(e.Name), Written: float64(b.Course.Listed(e.Name).Written)})
		b.addWorksheet(&policy, e.Name)
	}
	for _, t := range b.teams {
		stated := rules.Team{Name: t.Name.Text, Exercises: t.Exercises}
		for _, m := range t.members {
			if b.Class.List == nil {
				b.people.add(person{Student: b.canonical(m.here)})
			}
			stated.Members = append(stated.Members, b.idsOrAbsent(m)[0])
		}
		policy.Teams = append(policy.Teams, stated)
	}
	for _, x := range b.extensions {
		students := []string{""}
		if x.team == "" {
			students = b.idsOrAbsent(x.who)
		}
		for _, id := range students {
			policy.Extensions = append(policy.Extensions, rules.Extension{Student: id, Team: x.team, Exercises: x.Exercises, Until: x.Until, Days: x.Days})
		}
	}
	for _, x := range b.resits {
		for _, id := range b.idsOrAbsent(x.who) {
			if x.until.After(policy.Resits[id]) {
				policy.Resits[id] = x.until
			}
		}
	}
	for _, id := range b.people.ids {
		if b.people.byID[id].listed || b.Class.List == nil {
			policy.Students = append(policy.Students, id)
		}
	}
	return policy
}

func (b *Book) closes(exercise string) time.Time { return b.Course.Listed(exercise).Closes }

// due returns an exercise's deadline, or else its closing time.
func (b *Book) due(exercise string) time.Time {
	return cmp.Or(b.Class.Late.Deadline(exercise), b.closes(exercise))
}

// dated reports whether the time of an attempt can matter.
func (b *Book) dated(exercise string) bool {
	return !b.Class.Late.Deadline(exercise).IsZero() || !b.closes(exercise).IsZero()
}

// unknownExtensions returns the advice for an exercise that was handed in through Moodle
// and has no worksheet, or "".
func (b *Book) unknownExtensions(exercise string) string {
	isFromMoodle := func(w work) bool { return w.Exercise == exercise && w.isFromMoodle() && showsWork(w.report) }
	if b.sheetOf(exercise) != nil || !slices.ContainsFunc(b.work, isFromMoodle) {
		return ""
	}
	if b.Times != nil {
		return NoWorksheet
	}
	return "only the grading worksheet shows the extensions that were granted in Moodle; name it as the worksheet of " + number(exercise) + " in the course file, or use grade --roster"
}

// addWorksheet states the groups and the due dates in an exercise's worksheet.
func (b *Book) addWorksheet(policy *rules.Rules, exercise string) {
	sheet, scope, groups := b.sheetOf(exercise), []string{exercise}, map[string]int{}
	postponed := 0
	for _, e := range sheet.Worksheet() {
		id := b.participant(e, sheet).ID
		if !e.Student.Due.IsZero() {
			policy.Extensions = append(policy.Extensions, rules.Extension{Student: id, Exercises: scope, Until: e.Student.Due, Platform: true})
		}
		if roster.DaysLate(b.Class.Late.Deadline(exercise), e.Student.Due) > 0 {
			postponed++
		}
		if e.Group == "" {
			continue
		}
		if _, known := groups[e.Group]; !known {
			groups[e.Group], policy.Teams = len(policy.Teams), append(policy.Teams, rules.Team{Name: e.Group, Exercises: scope})
		}
		t := &policy.Teams[groups[e.Group]]
		t.Members = append(t.Members, id)
	}
	if n := len(sheet.Worksheet()); 2*postponed > n && slices.Contains(b.kept, exercise) {
		b.note("the worksheet gives %d of %d students a later due date for %s than the deadline, and that date counts", postponed, n, number(exercise))
	}
}

// warnOfUnusedNames reports the names in the course file that fit nobody in this run.
func (b *Book) warnOfUnusedNames() {
	unused := func(n name, what string) {
		switch {
		case b.idsOf(n) != nil:
		case b.Class.List != nil && anonymous.MatchString(b.Class.List.Students[0].String()):
			b.warn("%v", b.Course.Errorf(n.Line, "the %s is not used, because the worksheet is anonymous and does not show which participant is %q: set it in Moodle, or reveal the identities first", what, n.Text))
		case b.Class.List != nil:
			b.warn("%v", b.Course.Errorf(n.Line, "%q is not used, because the class list of this run has no such student, or several", n.Text))
		case b.WholeClass:
			b.warn("%v", b.Course.Errorf(n.Line, "the %s is not used, because no submission is from %q: check the name, or add a class list", what, n.Text))
		}
	}
	for _, x := range b.extensions {
		if x.team == "" {
			unused(x.who, "extension")
		}
	}
	for _, x := range b.resits {
		unused(x.who, "resit")
	}
	for _, t := range b.teams {
		for _, m := range t.members {
			unused(m, "team")
		}
		if b.Class.List == nil && b.WholeClass && !slices.ContainsFunc(b.work, func(w work) bool {
			return w.Team == t.Name.Text || slices.ContainsFunc(t.members, func(m name) bool { return sameName(m.here.ID, w.Student) })
		}) {
			b.warn("%v", b.Course.Errorf(t.Name.Line, "no submission is from the team %s or from one of its members", t.Name.Text))
		}
	}
}
