package quiz

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/sample"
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
	"timeouts": func(_ Question, n, _ []float64) (count float64) {
		for i := 2; i <= 8; i++ {
			if n[i]-n[i-1] > n[9] {
				count++
			}
		}
		return count
	},
	"loss":  func(_ Question, n, _ []float64) float64 { return math.Round((100 - n[1]) * (100 - n[2]) / 100) },
	"drift": func(_ Question, n, _ []float64) float64 { return math.Round((n[0]+n[2])*n[4]/1e5) / 10 },
	"retries": func(q Question, n, _ []float64) float64 {
		return n[0] - n[1]*float64(strings.Count(q.Description, "arrives"))
	},
	"majority": func(_ Question, n, _ []float64) float64 {
		if largest := slices.Max(n[1:4]); 2*largest > n[0] {
			return largest
		}
		return 0
	},
	"byzantine": func(q Question, n, _ []float64) float64 {
		if strings.Contains(q.Text, "smallest") {
			return 3*n[0] + 1
		}
		return math.Floor((n[0] - 1) / 3)
	},
	"latency": func(_ Question, n, _ []float64) float64 {
		return 2 * slices.Sorted(slices.Values(n[1 : len(n)-1]))[int(n[0])/2-1]
	},
	"order": func(q Question, n, _ []float64) float64 {
		_, commands, _ := strings.Cut(q.Description, "Replica 2 receives ")
		balance := n[0]
		for command := range strings.SplitSeq(commands, ", then ") {
			switch command[0] {
			case 'a':
				balance += numbersIn(command)[0]
			case 's':
				balance -= numbersIn(command)[0]
			default:
				balance *= 2
			}
		}
		return balance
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
	"partition": func(q Question, n, _ []float64) float64 {
		if strings.Contains(q.Text, "are not in") {
			return min(n[1], n[3])
		}
		return max(n[1], n[3])
	},
	"risk": func(_ Question, n, d []float64) float64 {
		for i := 1; i < len(d); i += 2 {
			if d[i] <= n[1] {
				return d[i+1]
			}
		}
		return -1
	},
}

// pastOf returns the events that happened before an event, and the event itself, by
// walking backwards through the description of a diagram.
func pastOf(description, event string) map[string]bool {
	previous, senders := map[string]string{}, map[string]string{}
	for line := range strings.SplitSeq(strings.TrimSuffix(description, "."), ". ") {
		name, acts, _ := strings.Cut(line, " ")
		last := ""
		for act := range strings.SplitSeq(acts, ", then ") {
			previous[name+" "+act], last = last, name+" "+act
			if message, ok := strings.CutPrefix(act, "sends "); ok {
				senders[message] = last
			}
		}
	}
	past := map[string]bool{}
	for open := []string{event}; len(open) > 0; open = open[1:] {
		if e := open[0]; e != "" && !past[e] {
			past[e], open = true, append(open, previous[e], senders[strings.Fields(e)[2]])
		}
	}
	return past
}

// accepts say whether an option is right, again from what the student sees.
var accepts = map[string]func(q Question, option string) bool{
	"causality": func(q Question, option string) bool {
		return pastOf(q.Description, regexp.MustCompile(`“(.*)”`).FindStringSubmatch(q.Text)[1])[option]
	},
	"vector": func(q Question, option string) bool {
		m, counts := regexp.MustCompile(`What is (\w+)'s .* (m\d)`).FindStringSubmatch(q.Text), map[string]int{}
		for e := range pastOf(q.Description, m[1]+" receives "+m[2]) {
			counts[e[:3]]++
		}
		return option == fmt.Sprintf("(%d, %d, %d)", counts["Ann"], counts["Ben"], counts["Cem"])
	},
	"history": func(q Question, option string) bool {
		ops := slices.Collect(slices.Chunk(numbersIn(q.Description), 4)) // from, to, client, value
		if strings.HasPrefix(option, "Yes") {
			return canBeOrdered(ops, 0)
		}
		others := slices.DeleteFunc(slices.Clone(ops), func(o []float64) bool { return o[2] == numbersIn(option)[0] })
		return !canBeOrdered(ops, 0) && canBeOrdered(others, 0)
	},
}

// canBeOrdered tries every order of the operations. Client 0 writes, and the others read.
func canBeOrdered(ops [][]float64, value float64) bool {
	for i, o := range ops {
		first := !slices.ContainsFunc(ops, func(other []float64) bool { return other[1] < o[0] })
		if first && (o[2] == 0 || o[3] == value) && canBeOrdered(slices.Delete(slices.Clone(ops), i, i+1), o[3]) {
			return true
		}
	}
	return len(ops) == 0
}

// The simulator's answer is the one that follows from the question, and it varies between students.
func TestGeneratedQuestionsCanBeSolved(t *testing.T) {
	seeds := uint64(25)
	if sample.All() {
		seeds = 300
	}
	for _, topic := range topics {
		if topic.generate == nil {
			continue
		}
		solutions := map[string]bool{}
		for seed := range seeds {
			q := topic.question(seed, false, "")
			solutions[q.Solution()] = true
			for i, option := range q.Options {
				if accepts[q.ID](q, option) != (i == q.Right) {
					t.Fatalf("%s, seed %d: the key is wrong about %q in %+v", q.ID, seed, option, q)
				}
			}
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
	if n := len(PracticeQuiz().Questions); n != 25 || simulated != 12 {
		t.Errorf("there are %d questions, %d of them simulated: correct the title and docs/quiz.md", n, simulated)
	}
}

// Picking the longest option must not be much better than guessing.
func TestLengthDoesNotGiveTheAnswerAway(t *testing.T) {
	longest, all := 0, 0
	for _, topic := range topics {
		for _, c := range topic.bank {
			if all++; !slices.ContainsFunc(c.wrong[:], func(wrong string) bool { return len(wrong) >= len(c.right) }) {
				longest++
			}
		}
	}
	if 3*longest > all {
		t.Errorf("the right option is the longest in %d of %d questions", longest, all)
	}
}
