package quiz

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/sim"
)

// These questions are retired, and kept only to grade the quizzes of 7caf8003. Do not change them; see retired.go.

// statements is a situation with two statements about it. Each statement is shown in its true
// or its false wording at random, so the options are always the same and equally likely.
type statements struct {
	situation     string
	first, second claim
	// explanation must fit both wordings of each statement.
	explanation string
}

// claim is a statement in its true wording and in its false one.
type claim [2]string

// verdicts are the options of a question on two statements.
var verdicts = []string{"1 is true, and 2 is true", "1 is true, and 2 is false", "1 is false, and 2 is true", "1 is false, and 2 is false"}

// fromStatements draws the bank's first question for the practice quiz, and otherwise one of the others.
func fromStatements(bank []statements) drawFunc {
	return func(r *sim.Rand, practice bool, asked string) Question {
		c := bank[0]
		if !practice {
			c = pick(r, slices.DeleteFunc(slices.Clone(bank[1:]), func(c statements) bool { return strings.HasPrefix(asked, c.situation) })...)
		}
		right := r.IntN(len(verdicts))
		return Question{
			Text:    fmt.Sprintf("%s Which of these statements are true?\n\nStatement 1: %s\n\nStatement 2: %s", c.situation, c.first[right/2], c.second[right%2]),
			Options: verdicts, Right: right, Explanation: c.explanation,
		}
	}
}
