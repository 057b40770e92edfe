package rules

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// A grade must be known exactly if no mark of an open answer could change it, and must then be
// what the checks alone would give if they had awarded the marks.
func TestWrittenAnswersCountLikePointsOfTheChecks(t *testing.T) {
	deadline := time.Date(2026, 11, 3, 23, 59, 0, 0, time.UTC)
	first := sample.Seed(t)
	for seed := first; seed < first+2000; seed++ {
		random := rand.New(rand.NewPCG(seed, 0))
		rules := Rules{Students: []string{"ann"}, PercentPerDay: 20, Now: deadline}
		rules.Exercises = []Exercise{{Name: "04y-cuts", Points: 10, Deadline: deadline}}
		rules.Teams = []Team{{Name: "red", Members: []string{"ann"}}}
		if random.IntN(3) == 0 {
			rules.Marks = []Mark{{Name: "ann", Exercise: "04y-cuts", Points: float64(random.IntN(5)), Relative: random.IntN(3) > 0}}
		}
		var attempts, worst, best []Attempt
		var marks []Mark
		for _, tag := range []string{"aaa", "bbb", "ccc"}[:1+random.IntN(3)] {
			a := Attempt{Student: "ann", Exercise: "04y-cuts", Score: float64(random.IntN(8))}
			a.When = When{Evidence: Exact, At: deadline.AddDate(0, 0, random.IntN(7)-1)}
			low, high := a, a
			switch points := float64(random.IntN(4)); random.IntN(3) {
			case 0:
				a.AnswerTag = tag
				high.Score += 3
			case 1:
				a.AnswerTag = tag
				low.Score += points
				high.Score += points
				scale := random.IntN(3) // 0 stands for a line without a maximum
				line := WrittenLine{"04y", tag, 3 * scale}
				marks = append(marks, Mark{Name: []string{"ann", "red"}[random.IntN(2)], Exercise: line.String(), Points: points * float64(max(1, scale))})
			}
			attempts = append(attempts, a)
			worst = append(worst, low)
			best = append(best, high)
		}
		want := Range{Grades(rules, worst)[0].Points.Least, Grades(rules, best)[0].Points.Most}
		rules.Exercises[0].Written = 3
		rules.Marks = append(rules.Marks, marks...)
		if got := Grades(rules, attempts)[0]; got.Points != want || (got.Lack == NoMark) == want.Known() {
			t.Fatalf("seed %d: got %+v, want %v", seed, got, want)
		}
	}
}
