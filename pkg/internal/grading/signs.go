package grading

import (
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// strippedLine is a line by hand whose number may be an adjustment that has lost its sign, as
// spreadsheets turn +5 into 5.
type strippedLine struct {
	student, exercise string
	number            int
	points            float64
}

// removeStripped clears the points of the lines that may have lost a sign, and returns one such
// line for each student whom it concerns. A number is in doubt if the last run added just that
// much, or if it is at most a quarter of the maximum and has not counted before.
func (c *Class) removeStripped(file handFile) (stripped []strippedLine) {
	adjusted, counted := c.lastLines()
	checked := c.checked
	for i, m := range file.Marks {
		if m.Points == nil || m.Relative || m.HasUnit {
			continue
		}
		total := float64(*m.Points) + m.Fraction
		points := math.Round(100*(total-m.Bonus)) / 100
		owner, _ := studentOf(m, c.Book) // giveByHand reports the error
		for _, r := range checked {
			if r.Exercise != m.Exercise || r.Student != owner && r.Team != owner || points <= 0 || r.Points() == 0 {
				continue
			}
			key := [2]string{r.Student, folder.Number(r.Exercise)}
			wasAdded := isNear(adjusted[key], points) || isNear(adjusted[key], total)
			switch {
			case c.mayBeMisplaced(file, m): // the line is not used, and has its own decision
				c.question(r.Student, r.Exercise)
			case wasAdded, 4*points <= float64(r.MaxScore) && !isNear(counted[key], total):
				stripped = append(stripped, strippedLine{r.Student, r.Exercise, m.Line, points})
				file.Marks[i].Points = nil
			}
		}
	}
	return stripped
}

func isNear(a, b float64) bool { return math.Abs(a-b) < 0.005 }

// lastLines returns how much the lines by hand added to each result in the last run, and the grades
// that they gave. Both are indexed by student and exercise number.
func (c *Class) lastLines() (adjusted, counted map[[2]string]float64) {
	adjusted, counted = map[[2]string]float64{}, map[[2]string]float64{}
	last, _ := c.dir.LastRun().Follow(c.present)
	for _, old := range last.Grades {
		if points, err := strconv.ParseFloat(old.Points, 64); err == nil && old.ByHand {
			counted[[2]string{old.Student, folder.Number(old.Exercise)}] = points
		}
	}
	for _, old := range last.Earnings {
		key := [2]string{c.present(old.Student), old.Number}
		adjusted[key] = old.Stripped
		if grade, isByHand := counted[key]; isByHand && old.Line == "" && old.Points > 0 {
			adjusted[key] = math.Abs(grade - old.Points)
		}
	}
	return adjusted, counted
}

// questionStripped makes the grades of these lines unknown, and records the lines for the next run.
func (c *Class) questionStripped(path string, lines []strippedLine) {
	for _, line := range lines {
		for i, r := range c.Reports {
			if r.Student == line.student && r.Exercise == line.exercise {
				c.Reports[i].Unknown = fmt.Sprintf(`line %d of %s has %[3]s under points, which may have been +%[3]s, because spreadsheets drop that sign; move it to a column called bonus to add it, or write "%[3]s points" to replace the result`,
					line.number, c.dir.Short(path), rules.Number(line.points))
			}
		}
		isSame := func(e folder.Earning) bool {
			return e.Student == line.student && e.Number == folder.Number(line.exercise)
		}
		if i := slices.IndexFunc(c.earnings, isSame); i >= 0 {
			c.earnings[i].Stripped = line.points
		}
	}
}
