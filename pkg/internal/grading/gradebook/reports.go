package gradebook

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// Reports returns the grades, as a report for each attempt and each of its owners. For a
// whole class, there is also one for each assigned exercise that a student has not handed in.
func (b *Book) Reports(marks []rules.Mark) []verdict.Report {
	byAttempt, missing := make([][]verdict.Report, len(b.work)), []verdict.Report(nil)
	for _, g := range b.grades(marks) {
		for _, result := range g.Results {
			i := result.Attempt
			if s := g.Suspect; i < 0 && s >= 0 && !b.work[s].Stranger && b.work[s].report.Exercise == g.Exercise {
				i = s // with only one exercise, the file that cannot be identified stands in its row
			}
			if i >= 0 && b.work[i].later && len(g.Results) > 1 {
				continue // the earlier file's report shows whether it leaves the grade unknown
			}
			if i >= 0 {
				byAttempt[i] = append(byAttempt[i], b.show(b.work[i], g, result))
			} else if b.Class.List != nil || !g.Pending {
				nothing := verdict.Report{Exercise: g.Exercise, MaxScore: b.most(g.Exercise), Error: "nothing was handed in"}
				missing = append(missing, b.show(work{report: nothing}, g, result))
			}
		}
	}
	for i, w := range b.work {
		if byAttempt[i] == nil && !w.later { // it is for no known exercise, or for a team of which nobody is on the list
			byAttempt[i] = append(byAttempt[i], b.ownedBy(w, cmp.Or(w.Student, b.firstMember(w), w.report.Student)))
		}
	}
	reports := append(b.withholdKey(bestRevisions(slices.Concat(append(byAttempt, missing)...))), b.ownCodeReports(marks)...)
	return slices.DeleteFunc(reports, func(r verdict.Report) bool { return b.HasLeft(r.Student) })
}

// grades applies the rules for the students of this run.
func (b *Book) grades(marks []rules.Mark) []rules.Grade {
	policy := b.rules
	policy.Marks = marks
	attempts := convert.All(b.work, func(w work) rules.Attempt { return w.Attempt })
	return slices.DeleteFunc(rules.Grades(policy, attempts), func(g rules.Grade) bool { return strings.HasPrefix(g.Student, absent) })
}

func (b *Book) firstMember(w work) string {
	for _, t := range b.rules.Teams {
		if i := slices.IndexFunc(t.Members, func(id string) bool { return !strings.HasPrefix(id, absent) }); t.Name == w.Team && i >= 0 {
			return t.Members[i]
		}
	}
	return ""
}

// ForFolders is Reports for the pages that go back into Moodle. All members of a group see
// the page in its folder, so its reports leave out what was given to one of them.
func (b *Book) ForFolders(marks []rules.Mark) []verdict.Report {
	forStudent := func(m rules.Mark) bool { _, ok := b.people.byID[m.Name]; return ok }
	groups := map[string]bool{}
	for _, w := range b.work {
		groups[w.Name] = w.group && w.Team != ""
	}
	own := slices.DeleteFunc(b.Reports(marks), func(r verdict.Report) bool { return groups[r.Submission] })
	shared := slices.DeleteFunc(b.Reports(slices.DeleteFunc(slices.Clone(marks), forStudent)), func(r verdict.Report) bool { return !groups[r.Submission] })
	return append(own, shared...)
}

// ownedBy returns the report on some work as that of one student.
func (b *Book) ownedBy(w work, id string) verdict.Report {
	r, who := w.report, b.people.byID[id]
	if id != w.Student && !w.group {
		r.From.Origin.Student = b.FolderOf(who.Student, w.sheet)
	}
	if r.Student, r.From.Student, r.From.Who = id, id, who.Student; !who.listed && b.Class.List != nil {
		r.From.Who = roster.Student{}
	}
	return r
}

// show returns the report that displays a result.
func (b *Book) show(w work, g rules.Grade, result rules.Result) verdict.Report {
	r := b.ownedBy(w, g.Student)
	note := func(text string) { r.Note = strings.TrimSpace(r.Note + " " + text) }
	if r.Team, r.Due = g.Team, g.Due; g.Team != "" && r.Submission != "" {
		note("Handed in by the team " + g.Team + ".")
	}
	// An attempt that cannot change the grade is unknown only by itself.
	if r.Unknown = cmp.Or(g.Unknown, result.Unknown); r.Unknown != "" {
		r.Lack = g.Lack
		return r
	}
	if r.Penalty = result.Penalty; r.Penalty > 0 {
		r.Lateness = result.Lateness
	} else {
		note(result.Lateness)
	}
	if result.Written.Marked {
		result.ByHand = strings.TrimSpace(result.Written.Reason + " " + result.ByHand)
	} else {
		note(result.Written.Reason)
	}
	switch {
	case result.ByHand != "":
		r.Penalty, r.Excused = min(r.Penalty, float64(r.Score)+result.Written.Points.Least), result.Excused
		hundredths := math.Round(100 * (result.Points.Least + r.Penalty))
		r.Score, r.Fraction, r.ByHand = int(hundredths)/100, math.Mod(hundredths, 100)/100, true
		if r.Fraction != 0 {
			result.ByHand += rules.ExactScore(hundredths / 100)
		}
		r.Note = strings.TrimSpace(result.ByHand + " " + r.Note)
	case !r.Judged() && !g.Pending && !r.Broken: // it has 0 points, whatever it contains
		r.Checks = b.failedChecks(r)
	}
	return r
}

func (b *Book) failedChecks(r verdict.Report) (checks []verdict.Check) {
	for _, e := range b.Class.Exercises {
		for _, c := range e.Checks {
			if e.Name == r.Exercise {
				checks = append(checks, verdict.Check{Name: c.Name, Points: c.Points, Message: "Not judged: " + r.Error})
			}
		}
	}
	return checks
}

// withholdKey removes the answers and explanations from the reports on a graded quiz that
// has not closed for everybody.
func (b *Book) withholdKey(reports []verdict.Report) []verdict.Report {
	i := slices.IndexFunc(b.rules.Exercises, func(e rules.Exercise) bool { return e.Name == quiz.Graded.Name })
	for j := range reports {
		r := &reports[j]
		if r.Exercise != quiz.Graded.Name || r.Quiz == nil {
			continue
		}
		e := b.rules.Exercises[i]
		switch closes := b.rules.ClosesForEverybody(e); {
		case !b.rules.WithholdsKey(e):
			if closes.IsZero() {
				b.warn("00b has no dates, so its pages and hints show the key: hand them out only when you accept no more answers, or set closes for it in the course file")
			}
			continue
		case closes.IsZero():
			b.warn("the key of 00b is withheld, because the quiz never closes: set closes for it in the course file")
		case e.UnknownExtensions != "":
			b.warn("the key of 00b is withheld, because the quiz may still be open for somebody: %s", e.UnknownExtensions)
		default:
			b.note("the key of 00b is withheld until the quiz has closed for everybody: grade again after %s", rules.Minute(closes))
		}
		r.Quiz, r.Checks = nil, slices.Clone(r.Checks)
		for k := range r.Checks {
			r.Checks[k].Hint = ""
		}
	}
	return reports
}
