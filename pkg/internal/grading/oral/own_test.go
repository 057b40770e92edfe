package oral

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/system/cputime"
	"github.com/faultline-go/faultline/pkg/internal/system/watchdog"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

func TestMain(m *testing.M) {
	switch {
	case os.Getenv("HOME") == stuckHome:
		for start := cputime.Self(); cputime.Self() < start+50*time.Millisecond; {
		}
		time.Sleep(longestWait)
	case len(os.Args) > 1 && os.Args[1] == sandbox.HelperVerb:
		os.Exit(sandbox.Helper(os.Args[2:], course.Exercises))
	case len(os.Args) > 1 && os.Args[1] == HelperVerb:
		if err := Helper(os.Stdin, os.Stdout, course.Exercises); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(2)
		}
	default:
		os.Exit(m.Run())
	}
}

const root = "../../../.."

// stuckHome makes a helper work briefly and then wait, without setting any limit on itself.
// HOME is one of the few variables that a helper inherits.
const stuckHome = "/stuck-helper"

// On macOS, nothing but the examiner limits a helper's memory.
func TestTheExaminerEndsAHelperAtItsLimits(t *testing.T) {
	t.Setenv("HOME", stuckHome)
	for want, limits := range map[string]watchdog.Limits{
		"The code needs too much memory to check or to run.": {Memory: 1},
		"The code takes too long to check or to run.":        {TotalTime: time.Millisecond},
	} {
		x := &Examiner{key: []byte("a key"), limits: limits}
		if sheet, _, err := x.Ask(t.Context(), "eve", nil); err != nil || sheet.Problem != want {
			t.Errorf("with %+v, the problem is %q and the error is %v", limits, sheet.Problem, err)
		}
	}
}

// codeIn returns the code of an exercise's notebook in a folder of the repository.
func codeIn(t *testing.T, folder string, e *exercise.Exercise) []byte {
	t.Helper()
	n, err := collect.Submission{Path: filepath.Join(root, folder, e.Name+".ipynb")}.Read()
	if err != nil {
		t.Fatal(err)
	}
	source, err := verdict.Extract(n, e)
	if err != nil {
		t.Fatal(err)
	}
	return source.Code
}

func ask(t *testing.T, e *exercise.Exercise, student string, code []byte) Sheet {
	t.Helper()
	x, err := Open(t.Context(), root, e, codeIn(t, layout.Blank, e), "four words for tests", nil)
	if err != nil {
		t.Fatal(err)
	}
	sheet, took, err := x.Ask(t.Context(), student, code)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%d questions took %v of processor time", len(sheet.Questions), took.Round(100*time.Millisecond))
	if took > 30*time.Second {
		t.Errorf("the questions took %v, but may take 30 s", took)
	}
	return sheet
}

func TestEverySolutionYieldsQuestions(t *testing.T) {
	sample.Slow(t)
	withNodes := slices.DeleteFunc(slices.Clone(course.Exercises), func(e *exercise.Exercise) bool { return len(e.Roles) == 0 })
	for _, e := range sample.One(t, withNodes) {
		t.Run(e.Name, func(t *testing.T) {
			t.Parallel()
			sheet := ask(t, e, "anna", codeIn(t, "solutions", e))
			want := 3
			switch e.Name {
			case "00c-warm-up":
				want = 2 // only two of its events send anything
			case "13e-finality":
				want = 2 // all its questions are on one short function, so a third often depends on another
			}
			if len(sheet.Questions) < want || (sheet.Problem == "") != (len(sheet.Questions) == 3) {
				t.Errorf("there are %d questions: %s", len(sheet.Questions), sheet.Problem)
			}
			lines := slices.Concat(sheet.Code...)
			for _, q := range sheet.Questions {
				if slices.Contains(q.Ran, 0) {
					t.Errorf("%s: a line that runs is not quoted: %v", q.Kind, q.Ran)
				}
				if q.Kind == changeKind && !lines[q.Line-1].Marked {
					t.Errorf("line %d is not marked", q.Line)
				}
				if q.Kind != senderKind {
					continue
				}
				last := lines[q.Calls[len(q.Calls)-1].First-1].Text
				if !strings.Contains(last, ".Send(") && !strings.Contains(last, ".Broadcast(") && !strings.Contains(last, ".Output(") {
					t.Errorf("%q is said to have sent %s", last, q.Message)
				}
			}
		})
	}
}

// warmUp returns the solution of 00c with a statement at the start of the server's handler.
func warmUp(t *testing.T, statement string) (*exercise.Exercise, []byte) {
	t.Helper()
	e, err := exercise.Find(course.Exercises, "00c")
	if err != nil {
		t.Fatal(err)
	}
	const first = "ping := message.(warmup.Ping)"
	code := string(codeIn(t, "solutions", e))
	if !strings.Contains(code, first) {
		t.Fatalf("the solution no longer has %q", first)
	}
	return e, []byte(strings.Replace(code, first, statement+"\n"+first, 1))
}

func TestHostileCodeStaysWithinItsTime(t *testing.T) {
	sample.Slow(t)
	doubling := "type T0 struct{ a, b int }\n"
	for i := range 60 {
		doubling += fmt.Sprintf("type T%d struct{ a, b T%d }\n", i+1, i)
	}
	for name, statement := range map[string]string{
		"loop":             "for env != nil {\n}",
		"uncounted loop":   "again:\nif env != nil {\ngoto again\n}",
		"blocked":          "<-make(chan int)",
		"memory":           "for all := []byte{1}; env != nil; {\nall = append(all, all...)\n}",
		"exponential type": doubling + "var x, y T60\n_ = x == y",
		"does not compile": "undefined()",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			e, code := warmUp(t, statement)
			sheet := ask(t, e, "eve", code)
			if t.Log(sheet.Problem); len(sheet.Questions) == 3 || sheet.Problem == "" {
				t.Errorf("there are %d questions, and the problem is %q", len(sheet.Questions), sheet.Problem)
			}
		})
	}
}

func TestOnlyUnambiguousEventsAreAskedAbout(t *testing.T) {
	sample.Slow(t)
	for name, statement := range map[string]string{
		"order of a map":  "for range map[int]int{1: 1, 2: 2} {\n}",
		"function value":  "read := env.Now\n_ = read()",
		"too many rounds": "for range 100 {\n}",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			e, code := warmUp(t, statement)
			sheet := ask(t, e, "anna", code)
			if len(sheet.Questions) == 0 {
				t.Errorf("there is no question on the client: %s", sheet.Problem)
			}
			for _, q := range sheet.Questions {
				if q.Role == "Server" {
					t.Errorf("there is a question on the server: %+v", q.Situation)
				}
			}
		})
	}
}

func TestThePictureShowsTheEventThatIsAskedAbout(t *testing.T) {
	events := []sim.Event{
		{Step: 1, Kind: sim.EventDeliver, Peer: 1},
		{Step: 2, Kind: sim.EventDeliver, Peer: 2},
		{Step: 2, Kind: sim.EventNote, Text: stopped},
		{Step: 3, Kind: sim.EventDeliver, Peer: 3},
	}
	asked := &event{handler: "Receive", from: 2}
	if got, unmarked := stoppedAt(events, asked), stoppedAt(events[:2], asked); got != 1 || unmarked != -1 {
		t.Errorf("the indices are %d and, without the note, %d; want 1 and -1", got, unmarked)
	}
}

func TestThePictureEndsBeforeTheEvent(t *testing.T) {
	const now = 50 * time.Millisecond
	message := func(kind sim.EventKind, at time.Duration, name sim.MessageName, value string) sim.Event {
		e := sim.Event{Kind: kind, At: at, Node: name.From, Peer: name.To, Message: name, Value: value}
		if kind == sim.EventDeliver {
			e.Node, e.Peer = e.Peer, e.Node
		}
		return e
	}
	in, out := sim.MessageName{From: 1, To: 0}, sim.MessageName{From: 0, To: 1}
	trace := sim.Trace{Names: []string{"Ann", "Ben"}, Dropped: 145, Faults: make([]sim.Fault, 1), Events: []sim.Event{
		message(sim.EventSend, now/2, in, "trigger"),
		message(sim.EventSend, now, out, "sent in the same instant"),
		message(sim.EventDeliver, now, in, "trigger"),
		message(sim.EventSend, now, out, "answer"),
	}}
	trace.Faults[0].At = now
	want := []sim.Event{trace.Events[0], trace.Events[2]}
	if excerpt(&trace, 2); !slices.Equal(trace.Events, want) || len(trace.Faults) > 0 || trace.Dropped > 0 {
		t.Errorf("the picture shows %+v", trace)
	}
}

func TestNoQuestionTakesThePathOfTheGivenMessage(t *testing.T) {
	question := func(q Question, score float64, ran ...int) *draft {
		return &draft{Question: q, score: score, versions: []*event{{run: &run{}, ran: ran}}}
	}
	sender := question(Question{Kind: senderKind, Message: "Want", Receiver: "n1", Calls: []Lines{{2, 2}, {9, 9}}}, 0, 1, 2, 7, 8, 9)
	revealed, other := question(Question{Kind: nextKind}, 20, 1, 2, 7, 9), question(Question{Kind: nextKind}, 0, 1, 3, 12)
	if got := choose([]*draft{revealed, other}, []*draft{sender}, nil, func(*draft) bool { return true }); !slices.Equal(got, []*draft{other, sender}) {
		t.Errorf("%d questions were chosen, and the first runs the lines %v", len(got), got[0].versions[0].ran)
	}
}

func TestLongValuesKeepOnlyTheFieldsThatMatter(t *testing.T) {
	const code = `package main
type Header struct{ Height, Nonce int }
type Block struct {
	Header
	Miner string
}
var blocks map[int]Block
func height() int {
	return blocks[0].Height
}
func equal() bool {
	return blocks[0] == blocks[1]
}`
	s, err := readSource([]byte(code), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	const first, second = `n0: {Header: {Height: 1, Nonce: 7}, Miner: "a, \"}"}`, `n1: {Header: {Height: 2, Nonce: 8}, Miner: ""}`
	for statement, want := range map[string]string{
		"\treturn blocks[0].Height":       "{\nn0: {Header: {Height: 1, …}, …},\nn1: {Header: {Height: 2, …}, …}}",
		"\treturn blocks[0] == blocks[1]": "{\n" + first + ",\n" + second + "}",
	} {
		d := &draft{versions: []*event{{ran: []int{slices.Index(s.lines, statement)}}}}
		if got := s.readable(d, []Fact{{"blocks", "{" + first + ", " + second + "}"}})[0].Value; got != want {
			t.Errorf("for %s, the value is\n%s\nbut should be\n%s", statement, got, want)
		}
	}
}

func TestAnswersNeedNoCalculator(t *testing.T) {
	const situation = "3600833751972 1.452011616s"
	for answer, want := range map[string]bool{"17": true, "1.452011616s": true, "3600833751972": false, "3600833751973": false, "1.452011617s": false} {
		if writable(answer, situation) != want {
			t.Errorf("writable(%s) should be %v", answer, want)
		}
	}
}

func TestStudentsTextStaysText(t *testing.T) {
	const text = `="></style><script>alert(1)</script>`
	facts, parts := []Fact{{text, text}}, []Part{{text, text, text, text}}
	p := Paper{ID: text, Name: text + "2", Submission: text, Sheet: Sheet{Code: [][]Line{{{1, text, true}}}, Constants: facts, Problem: text}}
	for _, kind := range []string{nextKind, senderKind, changeKind} {
		p.Questions = append(p.Questions, Question{Kind: kind, Parts: parts, Message: text, Receiver: text, Becomes: text, Failure: text,
			Situation: Situation{text, text, text, text, text, text, facts, facts}})
	}
	var page, key, marks bytes.Buffer
	for _, err := range []error{WritePage(&page, p), WriteKey(&key, []Paper{p}), WriteMarks(&marks, []Paper{p})} {
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, html := range []string{page.String(), key.String()} {
		if strings.Contains(html, "<script") || !strings.Contains(html, "&lt;script") {
			t.Errorf("the text is not escaped:\n%s", html)
		}
	}
	if rows, err := csv.NewReader(&marks).ReadAll(); err != nil || rows[1][0] != "'"+text {
		t.Errorf("a spreadsheet would evaluate %q (%v)", rows, err)
	}
}
