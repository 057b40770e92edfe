package report

import (
	"encoding/csv"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// markIndex finds the lines of a large table of points by hand.
type markIndex struct {
	gradebook.Marks
	at      map[[2]string]int   // by student and exercise
	written map[[2]string][]int // the marks of written answers, by student and the exercise's number
}

// index prefers the first line that gives something.
func index(m gradebook.Marks) markIndex {
	x := markIndex{m, make(map[[2]string]int, len(m)), map[[2]string][]int{}}
	for i, one := range m {
		key := [2]string{roster.Plain(one.Student), one.Exercise}
		if first, seen := x.at[key]; one.Student != "" && (!seen || m[first].IsEmpty()) {
			x.at[key] = i
		}
		if line, ok := rules.WrittenFor(one.Exercise); ok {
			key[1] = line.Number
			x.written[key] = append(x.written[key], i)
		}
	}
	return x
}

// lines returns the indexes of the lines for a report, the most specific first. A line
// may name the student as the class list does or as the path does, or name the team.
func (m markIndex) lines(r Report) (found []int) {
	for _, name := range []string{r.Student, r.From.Origin.Owner(), r.Team} {
		if i, ok := m.at[[2]string{roster.Plain(name), r.Exercise}]; ok && !slices.Contains(found, i) {
			found = append(found, i)
		}
	}
	return found
}

// allLines is lines, followed by those that mark the report's written answers.
func (m markIndex) allLines(r Report) []int {
	found := m.lines(r)
	number, _, _ := strings.Cut(r.Exercise, "-")
	for _, name := range slices.Compact([]string{r.Student, r.Team}) {
		found = append(found, m.written[[2]string{roster.Plain(name), number}]...)
	}
	return found
}

// comment joins the comments for a report, beginning with the team's.
func (m markIndex) comment(r Report) (text string) {
	for _, i := range m.allLines(r) {
		text = strings.TrimSpace(m.Marks[i].Comment + "\n" + text)
	}
	return text
}

// Blanks returns the lines that the table of points by hand lacks.
func (c Class) Blanks() (lines []gradebook.Blank) {
	marks := index(c.Marks)
	for _, r := range c.Reports {
		if len(marks.lines(r)) == 0 {
			lines = append(lines, gradebook.Blank{Student: r.Student, Name: r.Who.String(), Exercise: r.Exercise})
		}
	}
	return lines
}

// missing returns those lines as text.
func (c Class) missing() string {
	var out strings.Builder
	rows := convert.All(c.Blanks(), func(line gradebook.Blank) []string {
		return []string{roster.Plain(line.Student), line.Exercise, "", ""}
	})
	_ = csv.NewWriter(&out).WriteAll(rows) // writing to memory cannot fail
	return out.String()
}

// Unused are the lines that give something and match no student.
func (c Class) Unused() (unused gradebook.Marks) {
	if !slices.ContainsFunc(c.Marks, func(m gradebook.Mark) bool { return !m.IsEmpty() }) {
		return nil
	}
	used, marks := map[int]bool{}, index(c.Marks)
	for _, r := range c.Reports {
		for _, i := range marks.allLines(r) {
			used[i] = true
		}
	}
	for i, m := range c.Marks {
		if !used[i] && !m.IsEmpty() {
			unused = append(unused, m)
		}
	}
	return unused
}
