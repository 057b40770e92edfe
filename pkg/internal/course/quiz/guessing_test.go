package quiz

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

var (
	token    = regexp.MustCompile(`\w+`)
	absolute = regexp.MustCompile(`(?i)\b(always|never|all|every|only|no|nothing|exactly|any|cannot|guaranteed)\b`)
)

// shared counts the words of a that are also in b.
func shared(a, b string) (n float64) {
	others := token.FindAllString(strings.ToLower(b), -1)
	for _, word := range token.FindAllString(strings.ToLower(a), -1) {
		if slices.Contains(others, word) {
			n++
		}
	}
	return n
}

// preferences score an option without understanding it. A guesser picks among the best.
var preferences = map[string]func(q Question, i int) float64{
	"longest":           func(q Question, i int) float64 { return float64(len(q.Options[i])) },
	"shortest":          func(q Question, i int) float64 { return -float64(len(q.Options[i])) },
	"like the question": func(q Question, i int) float64 { return shared(q.Options[i], q.Text) },
	"no absolute words": func(q Question, i int) float64 { return -float64(len(absolute.FindAllString(q.Options[i], -1))) },
	"like the other options": func(q Question, i int) (n float64) {
		mine := token.FindAllString(q.Options[i], -1)
		for _, other := range slices.Delete(slices.Clone(q.Options), i, i+1) {
			for j, word := range token.FindAllString(other, len(mine)) {
				if word == mine[j] {
					n++
				}
			}
		}
		return n
	},
}

// guesses returns each strategy's probability of answering a question correctly.
func guesses(q Question) map[string]float64 {
	hits := map[string]float64{}
	if q.Options == nil {
		hits["always "+formatNumber(q.Value)] = 1
		if n := numbersIn(q.Text); n != nil {
			sorted := slices.Sorted(slices.Values(n))
			for name, x := range map[string]float64{"first": n[0], "last": n[len(n)-1], "smallest": sorted[0], "middle": sorted[len(n)/2], "largest": sorted[len(n)-1]} {
				if math.Abs(x-q.Value) <= q.Tolerance {
					hits["the "+name+" number in the text"] = 1
				}
			}
		}
		return hits
	}
	hits["always "+letterOf(q.Right)] = 1
	for name, prefer := range preferences {
		var scores []float64
		for i := range q.Options {
			scores = append(scores, prefer(q, i))
		}
		if best := slices.Max(scores); scores[q.Right] == best {
			hits[name] = 1 / float64(len(slices.DeleteFunc(scores, func(s float64) bool { return s < best })))
		}
	}
	return hits
}

// guessable lists the strategies that beat one in four by more than three standard errors,
// in a topic or overall. A topic has only four situations, so the one strategy that reads
// the situation is allowed one in two there.
func guessable(t *testing.T, topics []topic, variants int) (found []string) {
	const chance = 0.25
	beats := func(rate, limit float64, n int) bool { return rate > limit+3*math.Sqrt(limit*(1-limit)/float64(n)) }
	overall, withOptions := map[string]float64{}, 0
	for i, topic := range topics {
		rates := map[string]float64{}
		for seed := range variants {
			q := topic.question(uint64(i*variants+seed), false, "")
			if q.Options != nil {
				withOptions++
			}
			for name, hit := range guesses(q) {
				if rates[name] += hit / float64(variants); q.Options != nil {
					overall[name] += hit
				}
			}
		}
		for name, rate := range rates {
			if name != "like the question" && beats(rate, chance, variants) || beats(rate, 0.5, variants) {
				found = append(found, fmt.Sprintf("%s: %s (%.0f%%)", topic.id, name, 100*rate))
			}
		}
	}
	for name, hits := range overall {
		rate := hits / float64(withOptions)
		if t.Logf("%s: %.1f%%", name, 100*rate); beats(rate, chance, withOptions) {
			found = append(found, fmt.Sprintf("overall: %s (%.0f%%)", name, 100*rate))
		}
	}
	slices.Sort(found)
	return found
}

func TestGuessingIsNoBetterThanChance(t *testing.T) {
	variants := 100
	if sample.All() {
		variants = 400
	}
	if found := guessable(t, topics, variants); found != nil {
		t.Error(strings.Join(found, "\n"))
	}
}

func TestTheRetiredQuestionsCanBeGuessed(t *testing.T) {
	found := strings.Join(guessable(t, retiredTopics, 50), "\n")
	if t.Log(found); !strings.Contains(found, "vector: like the other options") {
		t.Error("the strategies miss the known weakness of the question on vector clocks")
	}
}
