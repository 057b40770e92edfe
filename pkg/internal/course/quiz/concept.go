package quiz

import (
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/sim"
)

// bank holds the concept questions on a topic. They share the question and the options, and
// differ in the situation. Each option is right in one situation of the graded quizzes, so
// the wording of an option says nothing about whether it is right.
type bank struct {
	question string
	cases    [4]option
	// practice is the situation of the practice quiz, and practiceRight the index of its case.
	practice      situation
	practiceRight int
}

// option is an answer, and the situation in which it is right.
type option struct {
	text string
	situation
}

type situation struct{ story, explanation string }

// drawFunc draws a question. It does not repeat the concept question whose text is asked.
type drawFunc func(r *sim.Rand, practice bool, asked string) Question

func (b bank) draw(r *sim.Rand, practice bool, asked string) Question {
	right, told := b.practiceRight, b.practice
	if !practice {
		isAsked := func(i int) bool { return strings.HasPrefix(asked, b.cases[i].story) }
		right = pick(r, slices.DeleteFunc([]int{0, 1, 2, 3}, isAsked)...)
		told = b.cases[right].situation
	}
	order := r.Perm(len(b.cases))
	q := Question{Text: told.story + "\n\n" + b.question, Right: slices.Index(order, right), Explanation: told.explanation}
	for _, i := range order {
		q.Options = append(q.Options, b.cases[i].text)
	}
	return q
}

// generated calls a generator until it accepts its draw. A generator returns false if the
// question would be unclear or trivial.
func generated(generate func(*sim.Rand) (Question, bool)) drawFunc {
	return func(r *sim.Rand, _ bool, _ string) Question {
		for {
			if q, ok := generate(r); ok {
				return q
			}
		}
	}
}
