package folder

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/report"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// result is a grade, with what it rests on.
type result struct {
	Student, Name, Exercise string
	Points                  string // a number, unknown, excused or noGrade
	Most                    int
	File, Lateness, Team    string
	Score                   int
	Penalty                 float64
	ByHand                  bool
	Checks                  string `json:",omitempty"` // the fingerprint of one of the class's own exercises
	Given                   string `json:",omitempty"` // the fingerprint of its given code
	Written                 int    `json:",omitempty"` // the part of Most that no check gives
	IsHeld                  bool   `json:",omitempty"` // that exercise had a problem
}

// key identifies a grade, even if its exercise has been renamed.
func (r result) key() [2]string { return [2]string{r.Student, Number(r.Exercise)} }

const (
	unknown = "unknown"
	noGrade = "no grade"
	excused = "excused"
)

func resultsOf(reports []report.Report) (results []result) {
	for _, r := range reports {
		one := result{Student: r.Student, Name: r.Name(), Exercise: r.Exercise, Points: noGrade, Most: r.MaxScore,
			File: r.Submission, Lateness: r.Lateness, Team: r.Team, Score: r.Score, Penalty: r.Penalty, ByHand: r.ByHand}
		one.Checks = r.Own.Fingerprint
		one.Given = r.Own.Given
		if r.Own.Reader != nil && len(r.Checks) > 0 {
			one.Written = r.MaxScore - r.Shown().Max()
		}
		one.IsHeld = r.Own.Problem != nil
		if r.Unknown != "" {
			one.Points = unknown
		} else if r.Excused {
			one.Points = excused
		} else if r.Judged() {
			one.Points = rules.Number(r.Points())
		}
		results = append(results, one)
	}
	return results
}

// Number returns the number with which an exercise's name begins.
func Number(exercise string) string {
	number, _, _ := strings.Cut(exercise, "-")
	return number
}

// Changes describes each grade that differs from the last run's. First grades are only counted, apart from zeros for missing work.
func (last LastRun) Changes(reports []report.Report) (changes []string) {
	before, first := map[[2]string]result{}, map[string]int{}
	absent := map[string][]string{}
	for _, old := range last.Grades {
		before[old.key()] = old
	}
	describe := func(old result, points, why string) {
		changes = append(changes, fmt.Sprintf("%s, %s: %s → %s, because %s", old.Name, Number(old.Exercise), old.Points, points, why))
	}
	for _, now := range resultsOf(reports) {
		key := now.key()
		old, known := before[key]
		delete(before, key)
		switch isFirst := !known || old.Points == noGrade; {
		case isFirst && now.Points != noGrade && now.Points != unknown:
			first[now.Exercise]++
			if now.File == "" && !now.ByHand {
				absent[now.Exercise] = append(absent[now.Exercise], now.Name)
			}
		case !isFirst && old.Points != now.Points:
			describe(old, now.Points, reason(old, now))
		}
	}
	for _, old := range last.Grades {
		if _, gone := before[old.key()]; gone && old.Points != noGrade {
			describe(old, noGrade, "the student, the exercise or its files are no longer in the folder")
		}
	}
	for _, exercise := range slices.Sorted(maps.Keys(first)) {
		text := fmt.Sprintf("%s: %s", Number(exercise), wording.Count(first[exercise], "new grade"))
		if names := absent[exercise]; names != nil {
			text += ", with 0 for the missing work of " + strings.Join(names, ", ")
		}
		changes = append(changes, text)
	}
	return changes
}

// reason names what differs between two results.
func reason(old, now result) string {
	switch {
	case now.Points == unknown:
		return "it now needs a decision"
	case now.Points == excused:
		return "a line by hand says so"
	case old.Written != now.Written && old.Most == now.Most && old.File == now.File && !old.IsHeld:
		return fmt.Sprintf("the written answer is now worth %d points instead of %d", now.Written, old.Written)
	case now.ByHand && !old.ByHand && (old.Points != unknown || old.Checks == now.Checks && old.Given == now.Given && !old.IsHeld): // a broken check hides a bonus
		return "points were given by hand"
	case old.ByHand && !now.ByHand:
		return "its points by hand were removed"
	}
	var reasons []string
	add := func(applies bool, text string) {
		if applies {
			reasons = append(reasons, text)
		}
	}
	settled, sameWork := old.Points == unknown, old.File == now.File && old.Most == now.Most
	add(old.Most != now.Most, fmt.Sprintf("the exercise is now worth %d points instead of %d", now.Most, old.Most))
	add(old.Team != now.Team, "the student's team has changed")
	add(old.File != now.File && now.File != "", now.File+" now counts")
	add(old.File != now.File && now.File == "", old.File+" no longer counts")
	add(!settled && old.Penalty != now.Penalty, fmt.Sprintf("the late penalty is now %s instead of %s", rules.Number(now.Penalty), rules.Number(old.Penalty)))
	switch {
	case reasons != nil && (now.ByHand || !sameWork || old.Score == now.Score):
	case settled && old.IsHeld:
		add(true, "the exercise's notebook can be used again")
	case old.Given != "" && old.Given != now.Given && now.File != "":
		add(true, "the exercise's given code has changed")
		add(old.Checks != now.Checks, "so have its checks")
	case old.Checks != now.Checks && now.File != "":
		add(true, "the exercise's checks have changed")
	case settled && now.File == "":
		add(true, "all work has been collected, and there is none from this student")
	case settled:
		add(true, "the missing evidence is now there")
	case now.ByHand:
		add(true, "the points by hand, or the result that they adjust, have changed")
	case now.File == "":
		add(true, "the exercise is open again for this student")
	default:
		add(true, fmt.Sprintf("the checks now give %d instead of %d (the file, the secret or Faultline's version has changed)", now.Score, old.Score))
	}
	return strings.Join(reasons, ", and ")
}

// Unsettled describes the grades that need a decision. Students who share a cause share a line.
func Unsettled(reports []report.Report, now time.Time) (decisions []string) {
	var causes []string
	names := map[string][]string{}
	for _, r := range reports {
		number, name := Number(r.Exercise), r.Name()
		cause := number + " is unknown: " + r.Unknown
		switch {
		case r.Lack == rules.NoChecks, r.Lack == rules.NoMark:
			continue // the exercise has one decision for all of them
		case r.Lack == rules.NoDownload:
			cause = fmt.Sprintf("%s has closed, and no work was found, which would give 0: download or collect the submissions once more, and then write this line under %[1]s in the course file: collected: %s",
				number, now.Local().Format("2006-01-02 15:04"))
		case r.Unknown != "":
			if r.Lack == 0 && len(r.Checks) > 0 && !r.Broken && r.Own.Fingerprint != "" {
				name += fmt.Sprintf(" (the checks now give %d)", r.Score)
			}
		case r.Untouched && !r.ByHand:
			cause = number + " has 0 points, because the notebook seems untouched: ask whether the work is in another file, or confirm the 0 by hand"
		default:
			continue
		}
		if names[cause] == nil {
			causes = append(causes, cause)
		}
		names[cause] = append(names[cause], name)
	}
	for _, cause := range causes {
		decisions = append(decisions, strings.Join(names[cause], ", ")+": "+cause)
	}
	return decisions
}
