package gradebook

import (
	"maps"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// followPeople teaches all lists the other names of their students. Those who have left return to
// the roster, so that their files, teams and extensions mean what they did. They get no reports.
func (b *Book) followPeople() {
	if b.History == nil {
		return
	}
	b.Exports = slices.Clone(b.Exports)
	var lists []*collect.Table
	for _, a := range b.assignments {
		for i := range a.sheets {
			lists = append(lists, &a.sheets[i])
		}
	}
	for i := range b.Exports {
		lists = append(lists, &b.Exports[i])
	}
	tables := convert.All(lists, func(t *collect.Table) []rules.Identity { return t.List.Identities() })
	var renamed [][2]string
	for _, r := range b.Course.Renamed {
		if now, ok := b.Roster.Named(r.Student.Text); ok {
			renamed = append(renamed, [2]string{now.ID, r.Former.Text})
		}
	}
	all := roster.Follow(b.History, append(tables, b.recordedParticipants()...), renamed)
	for i, t := range lists {
		t.List = t.List.With(nil, all.Aliases(i))
	}
	if b.Roster != nil {
		b.enrol(all.Students(), renamed)
	}
}

func (b *Book) enrol(students []roster.Person, renamed [][2]string) {
	b.enrolment = map[string]roster.Person{}
	aliases := map[string][]rules.Identity{}
	var left []roster.Entry
	for _, s := range students {
		b.enrolment[s.ID], aliases[s.ID] = s, s.Aliases
		switch who := (roster.Student{ID: s.ID, Last: s.Name, Email: s.Email}); {
		case s.Left:
			left = append(left, roster.Entry{Student: who})
			b.note("%s has left the class list and gets no grades; the student's files and lines can stay where they are", who)
		case s.Formerly != "":
			b.note("%s was earlier listed as %s, and keeps that work and those points", who, s.Formerly)
		}
	}
	for _, pair := range renamed {
		aliases[pair[0]] = append(aliases[pair[0]], rules.Identity{ID: pair[1]})
	}
	b.Roster = b.Roster.With(left, aliases)
}

// recordedParticipants returns Moodle's numbers from the paths in the record of times, with a list
// for each exercise. These outlast a worksheet that a later download has replaced.
func (b *Book) recordedParticipants() (lists [][]rules.Identity) {
	byExercise, seen := map[string][]rules.Identity{}, map[[2]string]bool{}
	for _, line := range b.Times {
		o := collect.ReadOrigin(line.File)
		if key := [2]string{line.Exercise, o.Number}; o.Platform == collect.Moodle && o.Number != "" && !seen[key] {
			seen[key] = true
			byExercise[line.Exercise] = append(byExercise[line.Exercise], rules.Identity{ID: o.Number, Name: o.Name})
		}
	}
	for _, exercise := range slices.Sorted(maps.Keys(byExercise)) {
		lists = append(lists, byExercise[exercise])
	}
	return lists
}

// HasLeft reports whether a student was on an earlier roster only.
func (b *Book) HasLeft(id string) bool { return b.enrolment[id].Left }

// IsRenamed reports whether an earlier roster had a student under another name or address.
func (b *Book) IsRenamed(id string) bool { return b.enrolment[id].Formerly != "" }

// isIrrelevant reports whether a student's work counts for nobody, because the student has left
// and had no team.
func (b *Book) isIrrelevant(id string) bool {
	return b.HasLeft(id) && !b.isInTeam(id)
}

func (b *Book) isInTeam(id string) bool {
	return slices.ContainsFunc(b.teams, func(t team) bool {
		return slices.ContainsFunc(t.members, func(m name) bool { return m.who.ID == id })
	})
}

// wasCalled reports whether a quiz was written for a student as an earlier roster had them.
func (b *Book) wasCalled(id string, author quiz.Student) bool {
	return slices.ContainsFunc(b.enrolment[id].Aliases, func(alias rules.Identity) bool {
		return alias.ID == author.ID && alias.Name == author.Name && (author.Email == "" || alias.Email == author.Email)
	})
}

// narrowStrangers decides whose missing work a file may be if its owner is not in the class. It
// is never that of a student who has another row in the platform's table.
func (b *Book) narrowStrangers() {
	unlisted := map[*roster.List][]string{}
	for i := range b.Attempts {
		w := &b.Attempts[i]
		if b.HasLeft(w.Student) && !w.Verdict.Untouched {
			w.Candidates = b.enrolment[w.Student].Successors
		} else if table := b.tableOfStranger(*w); table != nil {
			if _, known := unlisted[table]; !known {
				unlisted[table] = b.absentFrom(table)
			}
			w.Candidates = unlisted[table]
		} else {
			continue
		}
		w.Stranger = w.Candidates != nil
	}
}

// tableOfStranger returns the platform's table that has a stranger's number, or nil.
func (b *Book) tableOfStranger(w Attempt) *roster.List {
	switch origin := w.Submission.Origin; {
	case !w.Stranger:
	case w.rows != nil && !anonymous.MatchString(origin.Owner()):
		return w.rows[0].sheet.List
	case origin.Platform == collect.Canvas:
		for _, export := range slices.Backward(b.Exports) {
			s, found, _ := export.List.Find(origin.Owner())
			if _, listed := b.Roster.Same(s, export.List); found && !listed {
				return export.List
			}
		}
	}
	return nil
}

func (b *Book) absentFrom(table *roster.List) (ids []string) {
	for _, s := range b.Enrolled.Students {
		if _, ok := table.Same(s, b.Roster); !ok {
			ids = append(ids, s.ID)
		}
	}
	return ids
}
