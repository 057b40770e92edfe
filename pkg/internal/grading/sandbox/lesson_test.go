package sandbox

import (
	"bytes"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

const voter = `package main

import (
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
)

type Vote struct{ For string }

type Node struct {
	lesson.Idle
	lesson.Without
	votes lesson.Tally
}

func (n *Node) Start(env sim.Env) { lesson.SendAll(env, Vote{lesson.If(true, "a", "b")}) }

func (n *Node) Receive(env sim.Env, from sim.ID, message any) {
	if n.votes.Add(message, from) != n.votes.Count(Vote{"a"}) {
		panic("miscounted")
	}
	if n.Require(env, "a rule", false) || !lesson.Without("a rule").Require(env, "a rule", false) {
		panic("the wrong rule is left out")
	}
}
`

// The helpers need no cold function, which would double the time of a grading.
func TestAGuestGetsOnlyTheLessonsHelpers(t *testing.T) {
	sample.Slow(t)
	wasm, err := workshop(t).Build(t.Context(), Source{Code: []byte(voter), Roles: []string{"Node"}})
	if err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{"sim.(*World).", "pkg/chart", "pkg/clock", "pkg/consensus"} {
		if bytes.Contains(wasm, []byte(text)) {
			t.Errorf("the program contains %s", text)
		}
	}
	runOrdinary(t.Context(), t, withoutCold(wasm, ""), time.Second)
}

func TestTheRestOfPackageLessonIsRefused(t *testing.T) {
	for code, cause := range map[string]string{
		`import "PATH"; var _ = lesson.Run`: "lesson.Run",
		`import l "PATH"; var _ l.Ledger`:   "lesson.Ledger",
		`import . "PATH"; var _ = Pairs`:    "lesson.Pairs",
		`import _ "PATH/tour"`:              "lesson/tour",
		`import _ "` + guestLesson + `"`:    "guest/lesson",
	} {
		_, err := Source{Code: []byte("package main; " + strings.ReplaceAll(code, "PATH", lessonPackage))}.inspect()
		if refused, ok := errors.AsType[*Refused](err); !ok || !strings.Contains(refused.Message, cause) {
			t.Errorf("%s: %v", code, err)
		}
	}
}
