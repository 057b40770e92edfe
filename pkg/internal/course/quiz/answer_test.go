package quiz

import (
	"encoding/json"
	"math"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// answer.test.js gives the same cases to answer.js.
func TestReadingAnswers(t *testing.T) {
	var cases []struct {
		Source, Problem string
		Options, Units  []string
		Value           float64
	}
	must(0, json.Unmarshal(must(os.ReadFile("testdata/answers.json")), &cases))
	for _, c := range cases {
		q := Question{Options: c.Options, Right: int(c.Value), Units: c.Units, Value: c.Value}
		right, err := q.judge(answerIn(c.Source))
		if right != (c.Problem == "") || err != nil && !strings.Contains(err.Error(), c.Problem) {
			t.Errorf("%q: right is %v, with the error %v; want %v or %q", c.Source, right, err, c.Value, c.Problem)
		}
	}
}

func TestTolerance(t *testing.T) {
	q := Question{Value: 1.44, Tolerance: 0.1, Units: []string{"seconds"}}
	for answer, want := range map[string]bool{"1.4": true, "1,5": true, "1.54": true, "1.34": true, "1.6": false, "1": false, "-1.44": false} {
		if got, err := q.judge(answer); got != want || err != nil {
			t.Errorf("%s: %v, %v", answer, got, err)
		}
	}
}

// parseNumber reads "1,500" as 1.5, which would be unfair if an answer could be 1500.
func TestNoKeyReachesAThousand(t *testing.T) {
	sample.Slow(t)
	for _, topic := range slices.Concat(topics, retiredTopics, statementTopics) {
		for seed := range uint64(sample.Size(800)) {
			if q := topic.question(seed, false, ""); math.Abs(q.Value)+q.Tolerance >= 1000 {
				t.Errorf("%s has the key %v with the seed %d", q.Title, q.Value, seed)
			}
		}
	}
}
