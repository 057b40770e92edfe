package roster

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/table"
)

var (
	exerciseNumber = regexp.MustCompile(`^(own)?\d\d[a-z]$`)
	notAlphanum    = regexp.MustCompile(`[^0-9a-z]+`)
	// notPoints matches the totals that Canvas and Blackboard compute, and the columns that Moodle's
	// gradebook exports beside the points.
	notPoints = regexp.MustCompile(`(Current|Final|Override) (Score|Points|Grade)|\((Percentage|Letter|Feedback)\)$|\[Total Pts: up to `)
	// canvasAssignment matches the title of an assignment, unlike that of a column for notes.
	canvasAssignment = regexp.MustCompile(`\(\d+\)$`)
)

func numberOf(c Column) string {
	number, _, _ := strings.Cut(c.Exercise, "-")
	return number
}

// assignmentOf returns the table's column for one of the exercises, or nil. It skips the columns
// that also name an exercise which is not among them, and returns their titles.
func (l *List) assignmentOf(columns []Column, c int) (a *Assignment, skipped []string) {
	titles := l.table.Rows[l.table.Header]
	for at, title := range titles {
		named := exercisesIn(title, columns)
		switch {
		case !slices.Contains(named, c) || notPoints.MatchString(title):
		case l.canvas && !canvasAssignment.MatchString(strings.TrimSpace(title)) && l.possibleIn(at) == "":
		case l.canvas && strings.HasPrefix(l.possibleIn(at), "("): // "(read only)" in any language
		case slices.Contains(named, -1):
			skipped = append(skipped, title)
		case a == nil || len(named) < len(a.summed):
			a = l.assignmentAt(at, title, columns, named)
			a.most, a.Problem = l.maximumOf(at)
		case len(named) == len(a.summed):
			a.Problem = fmt.Errorf("the columns %q and %q both name %s: rename or remove the one that should not get the points", a.title, title, numberOf(columns[c]))
		}
	}
	return a, skipped
}

// gradeColumn returns the only column from which Moodle imports points.
func (l *List) gradeColumn(columns []Column) *Assignment {
	var all []int
	for c := range columns {
		all = append(all, c)
	}
	t, row := l.table, l.rows[0]
	a := l.assignmentAt(-1, "", columns, all)
	a.isCapped = true
	switch a.most, _ = table.Decimal(t.cell(row, most)); {
	case t.columns[grade] == nil:
		a.Problem = errors.New("the worksheet has no column Grade: download it from Moodle again, in English or German")
		return a
	case t.columns[most] == nil:
		a.Problem = errors.New("the worksheet has no column Maximum grade, so the assignment is graded on a scale or not at all: set its grade type to Point, and download the worksheet again")
	case a.most == 0:
		a.Problem = fmt.Errorf("line %d of the worksheet: the maximum grade is %q, so the points cannot be scaled to it: write a number such as 100", t.Lines[row], t.cell(row, most))
	}
	a.at = t.columns[grade][0]
	a.title = t.Rows[t.Header][a.at]
	a.Decimals = decimalsOf(t.cell(row, most))
	for _, row := range l.rows { // a spreadsheet drops the maximum's zeros
		a.Decimals = max(a.Decimals, decimalsOf(t.cell(row, grade)))
	}
	return a
}

func decimalsOf(number string) int {
	if mark := strings.LastIndexAny(number, ".,"); mark >= 0 {
		return len(number) - mark - 1
	}
	return 0
}

// exercisesIn returns the indexes of the exercises that a title names, with -1 for
// any that is not among the columns.
func exercisesIn(title string, columns []Column) (named []int) {
	for _, word := range notAlphanum.Split(strings.ToLower(title), -1) {
		c := slices.IndexFunc(columns, func(c Column) bool { return numberOf(c) == word })
		if (c >= 0 || exerciseNumber.MatchString(word)) && !slices.Contains(named, c) {
			named = append(named, c)
		}
	}
	return named
}

// statedMaximum matches the maximum in a title, as Blackboard, Brightspace and people write it.
var statedMaximum = regexp.MustCompile(`(?i)\[Total Pts: *([\d.,]+)|MaxPoints: *([\d.,]+)|(?:\bout of|\bmax\.?:?|[ (]/) *(\d+(?:[.,]\d+)?)\b|\b(\d+(?:[.,]\d+)?) *(?:points|pts|punkte)\b`)

// notScores matches the title of a column that Blackboard displays in another form than points.
var notScores = regexp.MustCompile(`\[Total Pts: *[\d.,]+ (Percentage|Letter|Text|Complete/Incomplete)\]`)

// maximumOf returns the points that a column of the table is worth, or 0 if it does not say.
func (l *List) maximumOf(at int) (float64, error) {
	title := l.table.Rows[l.table.Header][at]
	if m := notScores.FindStringSubmatch(title); m != nil {
		return 0, fmt.Errorf("the column %q does not hold points: set its primary display in Blackboard to Score, and download the table again", title)
	}
	text, parse := l.possibleIn(at), table.Decimal
	if m := statedMaximum.FindStringSubmatch(title); m != nil && text == "" {
		text, parse = firstOf(m[1:]), table.Number
	}
	limit, ok := parse(text)
	if text != "" && !ok {
		return 0, fmt.Errorf("the Points Possible of %q are %q, so the points cannot be scaled to them: write a number such as 100", title, text)
	}
	return limit, nil
}

// possibleIn returns a column's cell in Canvas's row of maximum points, or "".
func (l *List) possibleIn(column int) string {
	if !l.canvas {
		return ""
	}
	return l.table.Cell(l.table.pointsPossible(), column)
}
