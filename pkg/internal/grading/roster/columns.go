package roster

import (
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

// columnOf returns the table's column for an exercise, or -1, and the exercises that
// are summed in that column.
func (f *filling) columnOf(c int) (at int, summed []int, err error) {
	titles := f.table.Rows[f.table.Header]
	at = -1
	for i, title := range titles {
		named := f.exercisesIn(title)
		switch {
		case !slices.Contains(named, c) || notPoints.MatchString(title):
		case f.canvas && !canvasAssignment.MatchString(strings.TrimSpace(title)) && f.possibleIn(i) == "":
		case f.canvas && fold(f.possibleIn(i)) == "readonly":
		case slices.Contains(named, -1):
			f.notices.Note("the column %q is left as it is, because it also names an exercise that was not graded", title)
		case at < 0 || len(named) < len(summed):
			at, summed, err = i, named, nil
		case len(named) == len(summed):
			err = fmt.Errorf("the columns %q and %q both name %s: rename or remove the one that should not get the points", titles[at], title, numberOf(f.columns[c]))
		}
	}
	return at, summed, err
}

// exercisesIn returns the indexes of the exercises that a title names, with -1 for
// any that is not among the columns.
func (f *filling) exercisesIn(title string) (named []int) {
	for _, word := range notAlphanum.Split(strings.ToLower(title), -1) {
		c := slices.IndexFunc(f.columns, func(c Column) bool { return numberOf(c) == word })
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
func (f *filling) maximumOf(at int) (float64, error) {
	title := f.out[f.table.Header][at]
	if m := notScores.FindStringSubmatch(title); m != nil {
		return 0, fmt.Errorf("the column %q does not hold points: set its primary display in Blackboard to Score, and download the table again", title)
	}
	text := f.possibleIn(at)
	if m := statedMaximum.FindStringSubmatch(title); m != nil && text == "" {
		text = firstOf(m[1:])
	}
	limit, ok := table.Number(text)
	if text != "" && !ok {
		return 0, fmt.Errorf("the Points Possible of %q are %q, so the points cannot be scaled to them: write a number such as 100", title, text)
	}
	return limit, nil
}

// possibleIn returns a column's cell in Canvas's row of maximum points, or "".
func (f *filling) possibleIn(column int) string {
	if f.possible < 0 {
		return ""
	}
	return f.table.Cell(f.possible, column)
}
