package finality

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
)

// silent never casts a slashable vote and never convicts an innocent validator.
type silent struct{ lesson.Idle }

// eager votes for every target and accuses every voter.
type eager struct{ lesson.Idle }

func (eager) Receive(env sim.Env, _ sim.ID, message any) {
	switch m := message.(type) {
	case Offer:
		lesson.SendAll(env, Vote{Validator: env.ID(), Target: m.Target})
	case Vote:
		env.Output(Evidence{m, m})
	}
}

func TestConstantAnswersEarnNothing(t *testing.T) {
	for i, node := range []sim.Node{new(silent), new(eager)} {
		report := Check(node, func(Tally) bool { return i == 1 }, func(View) Status { return Status{} }, func(Evidence) bool { return i == 1 })
		if report.Score() != 0 {
			t.Errorf("%T earns %d points", node, report.Score())
		}
	}
}

func TestQuorumIsExactlyTwoThirds(t *testing.T) {
	total := 0
	for _, stake := range Stake() {
		total += stake
	}
	if len(Stake()) != Validators || 3*quorum != 2*total {
		t.Errorf("the stakes are %v, and the quorum is %d", Stake(), quorum)
	}
}

func TestACardSaysThatProgressVaries(t *testing.T) {
	for _, step := range []int{0, 1} {
		epoch := 1
		progress := func(View) Status {
			epoch += step
			return Status{Justified: red(epoch)}
		}
		message := Check(new(silent), func(Tally) bool { return false }, progress, func(Evidence) bool { return false }, "finalise").Results[0].Message
		if strings.Contains(message, "random order") != (step == 1) {
			t.Errorf("with the step %d, the card says: %s", step, message)
		}
	}
}

// forgetful votes from the genesis block, whatever has been justified since.
type forgetful struct{ lesson.Idle }

func (forgetful) Receive(env sim.Env, _ sim.ID, message any) {
	if m, ok := message.(Offer); ok {
		lesson.SendAll(env, Vote{Validator: env.ID(), Target: m.Target})
	}
}

func TestACardExpectsNoForbiddenVote(t *testing.T) {
	s := &play.Stage{Config: repertoire.Config, Rand: sim.NewRand(1), Nodes: Exercise.Nodes(new(forgetful))}
	s.Config.Record = sim.Everything
	playScene(s, "old target", 1, func(c *scene) {
		c.justify(red(3))
		c.offer(blue(3))
	})
	if s.Problem == nil || !strings.Contains(s.Problem.Message, "should have abstained") {
		t.Errorf("the problem is %+v", s.Problem)
	}
}
