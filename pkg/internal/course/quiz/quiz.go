// Package quiz implements the quiz on the module, which needs no programming. A [Quiz]
// has one question on each topic. Some questions come from a bank of concept questions,
// and the others are generated from a seed, some by running the simulator.
//
// [PracticeQuiz] returns the quiz that everybody gets, and [GradedQuiz] derives one for a
// student from a secret. [Quiz.Notebook] writes a quiz, and [Mark] grades a notebook.
// docs/reference/formats.md describes the notebook's format.
// [WriteMoodle], [WritePaper] and [Review] write a quiz for Moodle, for print and for a feedback page.
package quiz

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/secret"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Practice and Graded are the two quizzes as exercises, with one check for each question.
// They are separate because the practice quiz contains its answers, so it must never be
// accepted in place of a graded one.
var (
	Practice = newExercise("00a-quiz", "Quiz: the tour in 25 questions")
	Graded   = newExercise("00b-graded-quiz", "Graded quiz")
)

// Is reports whether an exercise is one of the quizzes.
func Is(e *exercise.Exercise) bool {
	return e != nil && (e.Name == Practice.Name || e.Name == Graded.Name)
}

const pointsPerQuestion = 4

func newExercise(name, title string) *exercise.Exercise {
	e := &exercise.Exercise{Name: name, Title: title, Added: "d25d40fa", Hints: []string{
		"The questions follow the tour. Keep it open in another tab, and read the section on the question's topic again.",
		"Most questions do not state the rule that they test. Find the rule in the tour first, and then work through the numbers on paper.",
		"Judge each statement separately, and ask what the node itself can know. It sees only its own clock and the messages that have reached it.",
	}}
	noCode := func(exercise.Submission, uint64, bool) exercise.Outcome {
		return exercise.Outcome{Message: "A quiz has no code to run. Answer it in its notebook, and press Verdict."}
	}
	for i, t := range topics {
		e.Checks = append(e.Checks, exercise.Check{Name: checkName(i+1, t.id), Points: pointsPerQuestion, Runs: 1, Run: noCode,
			Expect: fmt.Sprintf("Question %d (%s) is answered correctly.", i+1, t.title)})
	}
	return e
}

func checkName(number int, topic string) string { return fmt.Sprintf("%02d-%s", number, topic) }

// topic is a place in the quiz. Its ID is stored in notebooks.
type topic struct {
	id, title string
	draw      drawFunc
}

// topics keep their positions between releases, because those are part of the checks' names.
var topics = []topic{
	{"definition", "Distributed systems", definitionBank.draw},
	{"silence", "Partial failures", silenceBank.draw},
	{"timeouts", "Timeouts", generated(provenCrash)},
	{"loss", "Message loss", lossBank.draw},
	{"retries", "Idempotency", generated(idempotentPayments)},
	{"drift", "Clock drift", timestampsOf("Tokyo", "Berlin")},
	{"links", "Hash links", generated(hashLinks)},
	{"work", "Proof of work", generated(blocksOfManyNames)},
	{"faults", "Kinds of failure", faultsBank.draw},
	{"cap", "The CAP theorem", capBank.draw},
	{"quorum", "More than two thirds", generated(computersToStall)},
	{"majority", "Crashes in Raft", generated(spareCrashes)},
	{"generals", "The Two Generals", generalsBank.draw},
	{"byzantine", "The Byzantine Generals", generated(traitorsTolerated)},
	{"algorithms", "Consensus algorithms", algorithmsBank.draw},
	{"latency", "Waiting at the till", latencyBank.draw},
	{"replication", "Replication", replicationBank.draw},
	{"order", "Atomic broadcast", orderBank.draw},
	{"timing", "Timing models", timingBank.draw},
	{"database", "Choosing a ledger", databaseBank.draw},
	{"third", "Too many malicious nodes", thirdBank.draw},
	{"forks", "Confirmations", generated(confirmationsInForks)},
	{"partition", "Bitcoin in a partition", generated(blocksAfterPartition)},
	{"risk", "How long to wait", generated(expectedWait)},
	{"eventual", "Eventual consistency", eventualBank.draw},
}

// Question is one question with its answer. All texts are plain text, in which a blank
// line separates paragraphs.
type Question struct {
	ID, Title, Text string
	// Picture is nil if the question has none. Description has all that the picture shows.
	Picture     *chart.Picture
	Description string
	// Options are empty if the answer is a number. Right is the index of the right one.
	Options []string
	Right   int
	// Value is the right number. An answer may differ from it by Tolerance.
	Value, Tolerance float64
	// Units are the accepted spellings of the number's unit. The first one is shown.
	Units       []string
	Explanation string
	// Simulated reports that the answer comes from a run of the simulator.
	Simulated bool
}

// Paragraphs splits a text of a question into its paragraphs.
func Paragraphs(text string) []string { return strings.Split(text, "\n\n") }

// letterOf returns the label of the option with that index.
func letterOf(option int) string { return string(rune('A' + option)) }

// Solution returns the right answer as a student would write it.
func (q Question) Solution() string {
	if len(q.Options) > 0 {
		return letterOf(q.Right)
	}
	if singular := strings.TrimSuffix(q.Units[0], "s"); q.Value == 1 && slices.Contains(q.Units, singular) {
		return "1 " + singular
	}
	return formatNumber(q.Value) + " " + q.Units[0]
}

// version identifies what a student sees of a question. It reveals nothing of the answer.
// A correction of the wording keeps the version, so that stored answers stay valid.
func (q Question) version() string {
	q = q.asFirstWorded()
	return fmt.Sprintf("%.6x", sha256.Sum256(fmt.Appendf(nil, "%q %q %q %q", q.Text, q.Description, q.Options, q.Units)))
}

// question draws the topic's question. A graded quiz avoids the concept question with the text asked.
func (t topic) question(seed uint64, practice bool, asked string) Question {
	q := t.draw(sim.NewRand(seed), practice, asked)
	q.ID, q.Title = t.id, t.title
	return q
}

// Student is the person for whom a graded quiz is written.
type Student struct {
	ID    string `json:"id"`
	Name  string `json:"name"`
	Email string `json:"email"`
	// Resit selects the student's second quiz, which repeats no concept question of the first.
	Resit bool `json:"resit,omitempty"`
}

// Quiz is a list of questions, one for each check of its exercise.
type Quiz struct {
	Questions []Question
	// Student is nil in the practice quiz.
	Student *Student
	// signature ties a graded quiz to its student and its secret.
	signature string
}

// version identifies what a student sees of all questions.
func (z Quiz) version() string {
	sum := sha256.New()
	for _, q := range z.Questions {
		fmt.Fprintln(sum, q.ID, q.version())
	}
	return fmt.Sprintf("%.6x", sum.Sum(nil))
}

// PracticeQuiz returns the quiz that is the same for everybody. Callers must not change it.
// Its key is not that of the retired ones, so that any one answer cell identifies its quiz.
var PracticeQuiz = sync.OnceValue(func() Quiz { return derive(topics, []byte("practice on the story"), true, Quiz{}) })

// GradedQuiz returns the quiz of a student. The same secret and student always give the
// same quiz, as long as the questions have not changed.
func GradedQuiz(secret string, s Student) Quiz { return graded(topics, secret, s) }

func graded(topics []topic, secret string, s Student) Quiz {
	var first Quiz
	if s.Resit {
		first = graded(topics, secret, Student{ID: s.ID, Name: s.Name, Email: s.Email})
	}
	key := studentKey(secret, s)
	z := derive(topics, key, false, first)
	z.Student, z.signature = &s, signature(key)
	return z
}

// Medium is the form in which a quiz is exported.
type Medium string

// Moodle shows students the explanations, so an exam on paper must not have its variants.
const (
	Moodle Medium = "moodle"
	Paper  Medium = "paper"
)

// Variant returns the quiz with that number for an export. It is not any student's graded quiz.
func Variant(words string, m Medium, number int) Quiz {
	return derive(topics, secret.Derive(secret.Key(words), fmt.Sprintf("%s variant %d", m, number)), false, Quiz{})
}

// derive gives each question a seed of its own, so that one question says nothing about
// another. It avoids the concept questions of an earlier quiz, which may be empty.
func derive(topics []topic, key []byte, practice bool, earlier Quiz) (z Quiz) {
	asked := map[string]string{}
	for _, q := range earlier.Questions {
		asked[q.ID] = q.Text
	}
	for _, t := range topics {
		z.Questions = append(z.Questions, t.question(binary.BigEndian.Uint64(secret.Derive(key, "question "+t.id)), practice, asked[t.id]))
	}
	return z
}

func studentKey(words string, s Student) []byte {
	text := fmt.Sprintf("student %q %q %q", s.ID, s.Name, s.Email)
	if s.Resit {
		text += " resit"
	}
	return secret.Derive(secret.Key(words), text)
}

func signature(key []byte) string { return fmt.Sprintf("%.12x", secret.Derive(key, "signature")) }

// must is for errors that only a bug in this package can cause.
func must[T any](value T, err error) T {
	if err != nil {
		panic("quiz: " + err.Error())
	}
	return value
}
