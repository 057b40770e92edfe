package course

//lint:file-ignore SA1019 Released notebooks call Run, so it is still tested.

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/certificate"
	"github.com/faultline-go/faultline/pkg/exercise/clocksync"
	"github.com/faultline-go/faultline/pkg/exercise/crdt"
	"github.com/faultline-go/faultline/pkg/exercise/doublespend"
	"github.com/faultline-go/faultline/pkg/exercise/failover"
	"github.com/faultline-go/faultline/pkg/exercise/failuredetector"
	"github.com/faultline-go/faultline/pkg/exercise/gossiping"
	"github.com/faultline-go/faultline/pkg/exercise/lamportclock"
	"github.com/faultline-go/faultline/pkg/exercise/locking"
	"github.com/faultline-go/faultline/pkg/exercise/longestchain"
	"github.com/faultline-go/faultline/pkg/exercise/questions"
	"github.com/faultline-go/faultline/pkg/exercise/raftelection"
	"github.com/faultline-go/faultline/pkg/exercise/raftlog"
	"github.com/faultline-go/faultline/pkg/exercise/raftrecovery"
	"github.com/faultline-go/faultline/pkg/exercise/selfishmining"
	"github.com/faultline-go/faultline/pkg/exercise/synod"
	"github.com/faultline-go/faultline/pkg/exercise/totalorder"
	"github.com/faultline-go/faultline/pkg/exercise/vectorclock"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The tests in this file call the functions Check and Run as a notebook does. They share
// one test program, because building one for each exercise takes longer than running them.

func wantNoPoints(t *testing.T, name string, report check.Report) {
	t.Helper()
	if report.Score() != 0 {
		t.Errorf("%s gives %d points: %+v", name, report.Score(), report.Results)
	}
}

// A node that does nothing never violates safety, but it must earn no points for that.
func TestTrivialAnswersEarnNothing(t *testing.T) {
	wantNoPoints(t, "failover", failover.Check(new(exercise.Idle)))
	wantNoPoints(t, "gossiping", gossiping.Check(new(exercise.Idle)))
	wantNoPoints(t, "longestchain", longestchain.Check(new(exercise.Idle)))
	wantNoPoints(t, "doublespend", doublespend.Check(
		func(doublespend.Chase) float64 { return 0 },
		func(doublespend.Attack) float64 { return 0 },
		func(doublespend.Sale) int { return 0 },
	))
	wantNoPoints(t, "selfishmining", selfishmining.Check(
		func(selfishmining.Moment) selfishmining.After { return selfishmining.After{} },
		func(selfishmining.Game) float64 { return 0 },
		func(selfishmining.Crowd) float64 { return 0 },
	))
	wantNoPoints(t, "questions", questions.Check(questions.Answers{
		Believe: func(questions.Heard) questions.Belief { return questions.Belief{} },
		Dangers: func(questions.Cluster) questions.Danger { return questions.Danger{} },
		Undone:  func(questions.Branches) []int { return nil },
		Wait:    func(questions.Sale) int { return 0 },
	}))
}

func TestIdleNodesAreToldWhatHappened(t *testing.T) {
	for name, report := range map[string]check.Report{
		"certificate": certificate.Check(new(exercise.Idle), certificate.Functions{
			Quorum: func(certificate.Group) int { return 0 },
			Proves: func(certificate.Certificate) bool { return false },
			Choose: func(certificate.Asked) certificate.Choice { return certificate.Choice{} },
		}),
		"locking, never consenting":  locking.Check(new(exercise.Idle), func(locking.Case) bool { return false }),
		"locking, always consenting": locking.Check(new(exercise.Idle), func(locking.Case) bool { return true }),
		"raftelection":               raftelection.Check(new(exercise.Idle)),
		"raftlog":                    raftlog.Check(new(exercise.Idle)),
		"raftrecovery":               raftrecovery.Check(new(exercise.Idle)),
		"synod":                      synod.Check(new(exercise.Idle), new(exercise.Idle)),
	} {
		wantNoPoints(t, name, report)
		for _, r := range report.Results {
			if r.Happened == "" {
				t.Errorf("%s, %s: nothing describes the symptom %q", name, r.Name, r.Symptom)
			}
		}
	}
}

func TestIdleNodesGetNoWrongGuess(t *testing.T) {
	want := func(name string, r check.Result, hinted bool, hint string) {
		t.Helper()
		if r.Passed || hinted && strings.Contains(r.Hint, live.Guess) && !strings.Contains(r.Hint, hint) {
			t.Errorf("%s, %s: passed is %v, and the hint is %q", name, r.Name, r.Passed, r.Hint)
		}
	}
	noOffset := func(clocksync.Samples) clocksync.Offset { return clocksync.Offset{} }
	for _, r := range clocksync.Check(exercise.Idle{}, noOffset).Results {
		want("clocksync", r, r.Name == "close", "A Keeper must ask")
		if r.Seed == 0 {
			t.Errorf("clocksync, %s: the failure has no seed", r.Name)
		}
	}
	for _, r := range failuredetector.Check(new(exercise.Idle)).Results {
		want("failuredetector", r, true, "You never suspect any process.")
	}
	for _, r := range lamportclock.Check(exercise.Idle{}, func(lamportclock.Pair) bool { return false }).Results {
		want("lamportclock", r, r.Name != "order", "Every event needs an output")
	}
	for _, r := range totalorder.Check(exercise.Idle{}).Results {
		want("totalorder", r, true, "Nothing was sent")
	}
	noOrder := func(vectorclock.Pair) string { return "" }
	noSurvivors := func([]vectorclock.Copy) []vectorclock.Copy { return nil }
	for _, r := range vectorclock.Check(exercise.Idle{}, noOrder, noSurvivors).Results {
		want("vectorclock", r, r.Name == "causes", "Every event needs an output")
	}
}

// hastyReplica and hastyValidator decide on the same value whatever the others say.
type (
	hastyReplica   struct{ exercise.Idle }
	hastyValidator struct{ exercise.Idle }
)

func (hastyReplica) Start(env sim.Env)   { env.Output(certificate.Decided{Value: "red"}) }
func (hastyValidator) Start(env sim.Env) { env.Output(locking.Decided{Value: "red"}) }

func TestOneValueIsNoAgreement(t *testing.T) {
	if certificate.Check(new(hastyReplica), certificate.Functions{}, "together").Results[0].Passed {
		t.Error("certificate takes deciding without a vote for agreement")
	}
	wantNoPoints(t, "locking", locking.Check(new(hastyValidator), func(locking.Case) bool { return false }))
}

type panicsOnReceive struct{ exercise.Idle }

func (panicsOnReceive) Receive(sim.Env, sim.ID, any) { panic("at the first message") }

// Time stands still when a node has panicked, so a check must not wait for it.
func TestPanicEndsTheRun(t *testing.T) {
	for name, report := range map[string]check.Report{
		"crdt":         crdt.Check(new(panicsOnReceive), nil, nil, "spread", "partition"),
		"raftelection": raftelection.Check(new(panicsOnReceive), "stand"),
	} {
		if len(report.Results) == 0 {
			t.Errorf("%s has no results", name)
		}
		for _, r := range report.Results {
			if !strings.Contains(r.Message, "at the first message") {
				t.Errorf("%s, %s: %s", name, r.Name, r.Message)
			}
		}
	}
}
