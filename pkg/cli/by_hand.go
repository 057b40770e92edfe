//go:build !windows

package cli

import (
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/grade"
	"github.com/faultline-go/faultline/pkg/grade/class"
	"github.com/faultline-go/faultline/pkg/grade/feedback"
	"github.com/faultline-go/faultline/pkg/internal/classroom/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/classroom/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading"
	"github.com/faultline-go/faultline/pkg/internal/quiz"
	"github.com/faultline-go/faultline/pkg/jupyter"
)

// handFile is a file of points by hand.
type handFile struct {
	path       string
	remembered bool // an earlier run has used it for these submissions
	marks      feedback.Marks
}

// handPath returns the file into which the instructor is to write points by hand, or "".
func (f gradeFlags) handPath(plan coursefile.Course) string {
	switch {
	case f.byHand != "" && f.byHand != none:
		return f.byHand
	case plan.ByHand.Text != "":
		return plan.ByHand.Text
	case f.feedback != "":
		return filepath.Join(f.feedback, feedback.MarksFile)
	}
	return ""
}

// readByHand reads the points by hand. They come from --by-hand, from the course file's table,
// from the folder of --feedback, and from the files that earlier runs have used for these
// submissions, so that no flag undoes an appeal by being given or left out.
func (f gradeFlags) readByHand(h jupyter.Home, plan coursefile.Course, submissions []string, stderr io.Writer) (files []handFile, err error) {
	if f.byHand == none || f.seed != 0 {
		return nil, nil
	}
	add := func(path string, remembered bool) {
		if path != "" && !slices.ContainsFunc(files, func(other handFile) bool { return absolute(other.path) == absolute(path) }) {
			files = append(files, handFile{path: path, remembered: remembered})
		}
	}
	add(f.handPath(plan), false)
	add(plan.ByHand.Text, false)
	if f.feedback != "" {
		add(filepath.Join(f.feedback, feedback.MarksFile), false)
	}
	for _, path := range readHandMemory(h).usedFor(submissions) {
		add(fromHere(path), true)
	}
	for i, file := range files {
		_, err := os.Stat(file.path)
		switch {
		case err == nil || f.feedback != "" && !file.remembered: // --feedback creates the file
		case file.path == f.byHand:
			return nil, fmt.Errorf("the points by hand cannot be read: %w", err)
		default:
			fmt.Fprintf(stderr, "no points by hand are read from %s, because there is no such file\n", file.path)
		}
		if files[i].marks, err = feedback.ReadMarks(file.path, gradable); err != nil {
			return nil, err
		}
	}
	return files, nil
}

// mergeByHand returns the lines of all files, with each student named as in the reports.
// If two files give points for the same work, the first file counts.
func mergeByHand(files []handFile, book *gradebook.Book, reports []grade.Report, stderr io.Writer) (merged feedback.Marks, err error) {
	graded := map[string]bool{}
	for _, r := range reports {
		graded[r.Exercise] = true
	}
	type place struct {
		path  string
		line  int
		index int // into merged
	}
	given := map[[2]string]place{}
	for _, file := range files {
		var used feedback.Marks
		var ungraded []string
		for _, m := range file.marks {
			expected := m.Points != nil && book.Expect(m.Exercise)
			if !graded[m.Exercise] && !expected && !book.TakesOwnCode(m.Exercise) {
				switch listed := book.Course.Names(); {
				case !givesSomething(m):
				case grading.IsOwnCode(m.Exercise):
					fmt.Fprintf(stderr, "%s, line %d is not used: this run has no column %s, because it does not grade that exercise or fills in a worksheet\n", file.path, m.Line, m.Exercise)
				case len(listed) > 0 && !slices.Contains(listed, m.Exercise):
					fmt.Fprintf(stderr, "%s, line %d is not used: %s is not among the exercises of the course file\n", file.path, m.Line, m.Exercise)
				case file.remembered:
				case book.Course.Path == "":
					fmt.Fprintf(stderr, "%s, line %d is not used: %s is not graded in this run\n", file.path, m.Line, m.Exercise)
				case book.WholeClass && !slices.Contains(ungraded, m.Exercise): // one table serves the whole term, so its lines are not listed
					ungraded = append(ungraded, m.Exercise)
				}
				continue
			}
			if m.Student, err = studentOf(m, book); err != nil {
				return nil, fmt.Errorf("%s, line %d: %w", file.path, m.Line, err)
			}
			key := [2]string{m.Student, m.Exercise}
			switch first, twice := given[key]; {
			case !givesSomething(m):
				merged = append(merged, m)
			case !twice:
				given[key], used = place{file.path, m.Line, len(merged)}, append(used, m)
				merged = append(merged, m)
			case first.path == file.path:
				return nil, fmt.Errorf("%s: lines %d and %d are both for %s in %s: leave one", file.path, first.line, m.Line, m.Student, m.Exercise)
			case m.Points == nil || merged[first.index].Points == nil: // a comment hides no points
				used = append(used, m)
				if m.Points != nil {
					given[key] = place{file.path, m.Line, first.index}
				}
				merged[first.index] = combine(merged[first.index], m)
			default:
				fmt.Fprintf(stderr, "%s, line %d is not used: %s, line %d is for the same work\n", file.path, m.Line, first.path, first.line)
			}
		}
		if ungraded != nil {
			fmt.Fprintf(stderr, "%s: the lines for %s are not used, because this run grades only other exercises\n", file.path, strings.Join(ungraded, ", "))
		}
		if file.remembered && len(used) > 0 {
			fmt.Fprintf(stderr, "using the points by hand in %s, as an earlier run on these submissions did (--by-hand none leaves them out)\n", file.path)
		}
		if slices.ContainsFunc(used, func(m feedback.Mark) bool { return m.Relative }) {
			fmt.Fprintf(stderr, "%s: points with a sign, such as +5, adjust the result; only points without a sign replace it\n", file.path)
		}
		if book.WholeClass || len(reports) > 1 {
			for _, m := range (feedback.Class{Reports: book.Reports(asRules(used)), Marks: used}).Unused() {
				fmt.Fprintf(stderr, "%s, line %d is not used: %s\n", file.path, m.Line, whyUnused(m, book.Course))
			}
		}
	}
	return merged, nil
}

// combine joins two lines for the same work, of which at most one gives points.
func combine(first, second feedback.Mark) feedback.Mark {
	if first.Points == nil {
		first, second = second, first
	}
	if second.Comment != first.Comment {
		first.Comment = strings.TrimSpace(first.Comment + "\n" + second.Comment)
	}
	return first
}

// whyUnused explains why a line fits no report.
func whyUnused(m feedback.Mark, plan coursefile.Course) string {
	switch isTeam := slices.ContainsFunc(plan.Teams, func(t coursefile.Team) bool { return t.Name.Text == m.Student }); {
	case isTeam && m.Exercise == quiz.Graded.Name:
		return fmt.Sprintf("%q is a team, and the graded quiz is individual; write a line for each member", m.Student)
	case isTeam:
		return fmt.Sprintf("the team %q has no row for %s; write a line for each member", m.Student, m.Exercise)
	}
	return fmt.Sprintf("%q has no row for %s; write the student as the class list or the folder does", m.Student, m.Exercise)
}

// asRules returns the lines that give points.
func asRules(marks feedback.Marks) (rules []grading.Mark) {
	for _, m := range marks {
		if m.Points != nil {
			rules = append(rules, grading.Mark{Name: m.Student, Exercise: m.Exercise, Points: float64(*m.Points) + m.Fraction, Relative: m.Relative})
		}
	}
	return rules
}

func givesSomething(m feedback.Mark) bool { return m.Points != nil || m.Comment != "" }

// studentOf returns the name under which the reports know the student of a line.
func studentOf(m feedback.Mark, book *gradebook.Book) (string, error) {
	id, known := book.Student(m.Student, m.Exercise)
	byName, named := book.Student(m.Name, m.Exercise)
	switch {
	case book.Ambiguous(m.Student, m.Exercise) && givesSomething(m):
		return "", fmt.Errorf("%q fits both a group and a student: name the student by e-mail address, or write a line for each member of the group", m.Student)
	case known && named && id != byName && givesSomething(m):
		return "", fmt.Errorf("%q and %q are different students: correct one of them", m.Student, m.Name)
	case known:
		return id, nil
	case named:
		return byName, nil
	}
	return m.Student, nil
}

// handChange describes a grade that points by hand have changed.
type handChange struct {
	text string
	// tooHigh reports that the points are above the maximum, even without any bonus.
	tooHigh bool
}

// changesByHand returns each change that points by hand have made.
func changesByHand(marks feedback.Marks, before, after []grade.Report) (changes []handChange) {
	was := map[[2]string]grade.Report{}
	for _, r := range grade.Best(before) {
		was[[2]string{r.Student, r.Exercise}] = r
	}
	replacing := map[[2]string]float64{} // the numbers under points that have no sign
	for _, m := range marks {
		if m.Points != nil && !m.Relative {
			replacing[[2]string{m.Student, m.Exercise}] = math.Round(100*(float64(*m.Points)+m.Fraction-grading.BonusOf(m))) / 100
		}
	}
	for _, r := range grade.Best(after) {
		if !r.ByHand {
			continue
		}
		old, name := was[[2]string{r.Student, r.Exercise}], r.Student
		if r.From.Who.ID != "" {
			name = r.From.Who.String()
		}
		instead := "no score"
		if old.Judged() {
			instead = class.Number(old.Points())
		}
		given, replaced := replacing[[2]string{r.Student, r.Exercise}]
		if !replaced {
			given, replaced = replacing[[2]string{r.Team, r.Exercise}]
		}
		change := handChange{tooHigh: given > float64(r.MaxScore)}
		change.text = fmt.Sprintf("a line by hand gives %s %s of %d points in %s instead of %s", name, class.Number(r.Points()), r.MaxScore, r.Exercise, instead)
		switch {
		case change.tooHigh:
			change.text += ": lower them unless that is a bonus, which belongs in a column called bonus"
		case replaced && given > 0 && r.Points() < old.Points()/2:
			change.text += ": if that is meant as a bonus, note that spreadsheets drop the sign of +5, and use a column called bonus"
		}
		changes = append(changes, change)
	}
	return changes
}

// absolute returns a path without symbolic links, as far as it exists.
func absolute(path string) string {
	path, _ = filepath.Abs(path) // it fails only without a working directory, which findHome reports
	if real, err := filepath.EvalSymlinks(path); err == nil {
		return real
	}
	return path
}
