package gradebook

import (
	"cmp"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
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
		if t := b.teamCalled(x.Student.Text); t != nil {
			x.team = t.Name.Text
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
		isHere := func(m name) bool { return b.is(who.who, m.who) }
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
	_, enrolled := b.Roster.Named(text)
	return enrolled || slices.ContainsFunc(b.teams, func(t team) bool {
		return slices.ContainsFunc(t.members, func(m name) bool { return sameName(m.Text, text) })
	})
}

// teamCalled returns the course file's team with a name, or nil.
func (b *Book) teamCalled(name string) *team {
	if i := slices.IndexFunc(b.teams, func(t team) bool { return sameName(t.Name.Text, name) }); i >= 0 {
		return &b.teams[i]
	}
	return nil
}

// idsOrText is idsOf, but never returns an empty list. The extension of a student who has no
// files in a class without a roster still applies to a team, and still withholds the key.
func (b *Book) idsOrText(n name) []string {
	if ids := b.idsOf(n); ids != nil {
		return ids
	}
	return []string{n.Text}
}

// stateRules returns what the course file and the worksheets have decided.
func (b *Book) stateRules() rules.Rules {
	policy := rules.Rules{PercentPerDay: b.Course.Percent, LateBy: b.Course.LateBy, Resits: map[string]time.Time{}, Now: b.Now}
	for _, listed := range b.Course.Exercises {
		e := listed.Rule(b.Most(listed.Name))
		e.Assigned = b.IsAssigned(e.Name)
		e.LacksDownload = b.lacksDownload(e.Name)
		e.Regrouped = b.regrouped(e.Name)
		policy.Exercises = append(policy.Exercises, e)
		b.addWorksheets(&policy, e.Name)
	}
	for _, t := range b.teams {
		stated := rules.Team{Name: t.Name.Text, Exercises: t.Exercises}
		for _, m := range t.members {
			if b.Roster == nil {
				b.people.add(person{Student: b.canonical(m.who)})
			}
			stated.Members = append(stated.Members, b.idsOrText(m)[0])
		}
		policy.Teams = append(policy.Teams, stated)
	}
	for _, x := range b.extensions {
		students := []string{""}
		if x.team == "" {
			students = b.idsOrText(x.who)
		}
		for _, id := range students {
			policy.Extensions = append(policy.Extensions, rules.Extension{Student: id, Team: x.team, Exercises: x.Exercises, Until: x.Until, Days: x.Days})
		}
	}
	for _, x := range b.resits {
		for _, id := range b.idsOrText(x.who) {
			if x.until.After(policy.Resits[id]) {
				policy.Resits[id] = x.until
			}
		}
	}
	for _, id := range b.people.ids {
		if b.people.byID[id].listed || b.Roster == nil {
			policy.Students = append(policy.Students, id)
		}
	}
	return policy
}

// lacksDownload reports whether an exercise has no work at all, or none from the class's platform.
// A worksheet shows who has handed in, so it takes the place of a download.
func (b *Book) lacksDownload(exercise string) bool {
	hasPlatform := len(b.Exports) > 0 || slices.ContainsFunc(b.assignments, func(a *assignment) bool { return a.sheets != nil })
	isMailed := !hasPlatform || b.Course.Listed(exercise).Punctual
	return b.Sheets(exercise) == nil && !slices.ContainsFunc(b.Attempts, func(w Attempt) bool {
		s := w.Submission
		isCollected := isMailed || s.Origin.Platform != "" || s.Repository != "" || s.Assignment == ""
		return w.Exercise == exercise && s.Path != "" && !w.Elsewhere && isCollected
	})
}

// due returns an exercise's deadline, or else its closing time.
func (b *Book) due(exercise string) time.Time { return b.Course.Listed(exercise).Due() }

// dated reports whether the time of an attempt can matter.
func (b *Book) dated(exercise string) bool { return !b.due(exercise).IsZero() }

// addWorksheets states the groups and the due dates in an exercise's worksheets. If the exercise is
// handed in through Moodle, a student without a readable row may have any extension.
func (b *Book) addWorksheets(policy *rules.Rules, exercise string) {
	scope, groups, hasRow := []string{exercise}, map[string]int{}, map[string]bool{}
	postponed, isAnonymous, unknown := 0, false, ""
	for _, a := range b.assignmentsOf(exercise) {
		unknown = cmp.Or(unknown, a.conflict)
		for _, r := range a.rows {
			id := b.participant(r).ID
			x := rules.Extension{Student: id, Exercises: scope, Until: r.Student.Due, Platform: true}
			if isUnreadable(r) {
				x.Unknown = cannotRead(r)
			}
			policy.Extensions, hasRow[id] = append(policy.Extensions, x), true
			isAnonymous = isAnonymous || anonymous.MatchString(r.Student.String())
			if rules.DaysLate(b.due(exercise), r.Student.Due) > 0 {
				postponed++
			}
			if r.Group == "" {
				continue
			}
			if _, known := groups[r.Group]; !known {
				groups[r.Group], policy.Teams = len(policy.Teams), append(policy.Teams, rules.Team{Name: r.Group, Exercises: scope})
			}
			t := &policy.Teams[groups[r.Group]]
			t.Members = append(t.Members, id)
		}
	}
	if 2*postponed > len(hasRow) && b.IsAssigned(exercise) {
		b.note("the worksheet gives %d of %d students a later due date for %s than the deadline, and that date counts", postponed, len(hasRow), number(exercise))
	}
	isInMoodle := func(w Attempt) bool { return w.Exercise == exercise && w.isFromMoodle() && !w.Elsewhere && !w.Resit }
	switch {
	case unknown != "":
	case len(hasRow) == 0 && slices.ContainsFunc(b.Attempts, isInMoodle):
		unknown = noWorksheet
	case len(hasRow) > 0 && !isAnonymous:
		unknown = "no worksheet has a row for the student, who may have an extension in Moodle; download the worksheet of the whole class, or give points by hand"
	default:
		return
	}
	for _, id := range b.people.ids {
		if p := b.people.byID[id]; !hasRow[id] && (!b.HasLeft(id) && (p.listed || b.Roster == nil) || len(hasRow) == 0) {
			policy.Extensions = append(policy.Extensions, rules.Extension{Student: id, Exercises: scope, Unknown: unknown})
		}
	}
}

// warnOfUnusedNames reports the names in the course file that fit nobody in a class without a roster.
func (b *Book) warnOfUnusedNames() {
	unused := func(n name, what string) {
		if b.idsOf(n) == nil {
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
		if b.Roster == nil && !slices.ContainsFunc(b.Attempts, func(w Attempt) bool {
			return w.Team == t.Name.Text || slices.ContainsFunc(t.members, func(m name) bool { return sameName(m.who.ID, w.Student) })
		}) {
			b.warn("%v", b.Course.Errorf(t.Name.Line, "no submission is from the team %s or from one of its members", t.Name.Text))
		}
	}
}
