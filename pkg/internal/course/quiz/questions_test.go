package quiz

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

func numbersIn(text string) (numbers []float64) {
	for _, digits := range regexp.MustCompile(`\d+(\.\d+)?`).FindAllString(text, -1) {
		numbers = append(numbers, must(strconv.ParseFloat(digits, 64)))
	}
	return numbers
}

// solvers work out a number as a student would, from the text and the picture's
// description alone. n has the numbers in the text, and d those in the description.
var solvers = map[string]func(q Question, n, d []float64) float64{
	"timeouts":  func(_ Question, n, _ []float64) float64 { return 2*n[1] + n[2] },
	"drift":     func(_ Question, n, _ []float64) float64 { return math.Round((n[0]+n[1])*n[3]/1e5) / 10 },
	"majority":  func(_ Question, n, _ []float64) float64 { return n[0] - n[1] - n[2] - math.Floor(n[0]/2) - 1 },
	"partition": func(_ Question, n, _ []float64) float64 { return n[0] + max(n[2], n[3]) + 1 },
	"risk":      func(_ Question, n, _ []float64) float64 { return (n[1] - n[0]) * 1000 / (100 - n[2]) },
	"retries": func(_ Question, n, _ []float64) float64 {
		var amounts [4]float64
		for pair := range slices.Chunk(n[1:], 2) {
			amounts[int(pair[0])] = pair[1]
		}
		return n[0] - amounts[1] - amounts[2] - amounts[3]
	},
	"byzantine": func(q Question, n, _ []float64) float64 {
		if strings.Contains(q.Text, "smallest") {
			return 3*n[0] + 1
		}
		return math.Floor((n[0] - 1) / 3)
	},
	"links": func(q Question, _, _ []float64) (later float64) {
		m := regexp.MustCompile(`Block ` + regexp.MustCompile(`in block (.)`).FindStringSubmatch(q.Text)[1] + `.*? is (\w+)`).FindStringSubmatch(q.Text)
		for later = -1; m != nil; later++ {
			m = regexp.MustCompile(`hash ` + m[1] + `,.*? is (\w+)`).FindStringSubmatch(q.Text)
		}
		return later
	},
	"work": func(_ Question, n, _ []float64) float64 { return n[4] * n[0] * n[1] / (n[0]*n[1] + n[2]*n[3]) },
	"quorum": func(_ Question, n, _ []float64) (silenced float64) {
		for 3*(n[0]-n[1]-silenced) > 2*n[0] {
			silenced++
		}
		return silenced
	},
	"forks": func(_ Question, _, d []float64) float64 {
		parent, height, tip := map[float64]float64{}, map[float64]int{}, 0.0
		for i := 0; i+2 < len(d); i += 2 {
			if parent[d[i]], height[d[i]] = d[i+1], height[d[i+1]]+1; height[d[i]] > height[tip] {
				tip = d[i]
			}
		}
		for block, depth := tip, 1.0; block != 0; block, depth = parent[block], depth+1 {
			if block == d[len(d)-1] {
				return depth
			}
		}
		return 0
	},
}

// The key's answer is the one that follows from the question, and it varies between students.
func TestGeneratedQuestionsCanBeSolved(t *testing.T) {
	seeds := uint64(25)
	if sample.All() {
		seeds = 300
	}
	for _, topic := range topics {
		solutions := map[string]bool{}
		for seed := range seeds {
			q := topic.question(seed, false, "")
			solutions[q.Solution()] = true
			if q.Options == nil {
				answer := formatNumber(solvers[q.ID](q, numbersIn(q.Text), numbersIn(q.Description)))
				if right, err := q.judge(answer); !right {
					t.Fatalf("%s, seed %d: %s is refused (%v) in %+v", q.ID, seed, answer, err, q)
				}
			}
			if all := q.Text + q.Description + q.Explanation; strings.Contains(all, "%!") || strings.ContainsAny(all, "*_$<[]") {
				t.Fatalf("%s, seed %d: the text has a formatting error or markup: %s", q.ID, seed, all)
			}
			if q.Picture != nil && seed < seeds/5 {
				// ForkTree would summarise a long stretch of blocks, which then could not be counted.
				if hidden := regexp.MustCompile(`(?i)<title|<desc|seed|\d+ (more )?blocks`).Find(must(q.SVG())); hidden != nil {
					t.Errorf("%s, seed %d: the picture has %q", q.ID, seed, hidden)
				}
			}
		}
		if len(solutions) < 3 {
			t.Errorf("%s has only the answers %v", topic.id, solutions)
		}
	}
}

func TestThePracticeQuiz(t *testing.T) {
	simulated := 0
	for _, q := range PracticeQuiz().Questions {
		if q.Simulated {
			simulated++
		}
	}
	if n := len(PracticeQuiz().Questions); n != 25 || simulated != 4 {
		t.Errorf("there are %d questions, %d of them simulated: correct the title and docs/teach/quiz.md", n, simulated)
	}
}
