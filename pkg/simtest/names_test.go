package simtest_test

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/library/claim"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

// anonymous returns the same property with an error that names nothing.
func anonymous(property func(simtest.State) error) func(simtest.State) error {
	if property == nil {
		return nil
	}
	return func(s simtest.State) error { return lesson.If(property(s) != nil, errors.New("it is wrong"), nil) }
}

func TestANameOnlyAddsLinesToAStory(t *testing.T) {
	sample.Slow(t)
	compared, added := 0, 0
	for i := range uint64(40 + sample.Size(200)) {
		seed := sample.Seed(t)*1000 + i
		spec := babblers(seed)
		named, _ := claim.Search(spec)
		spec.Invariant, spec.Eventually = anonymous(spec.Invariant), anonymous(spec.Eventually)
		plain, _ := claim.Search(spec)
		for _, l := range plain.Story {
			// A name may choose the example in a line on lost messages, and with it that line's event.
			isSame := func(other cluster.StoryLine) bool { return other.Event == l.Event }
			if !slices.ContainsFunc(named.Story, isSame) && !strings.Contains(l.Text, "such messages") {
				t.Errorf("seed %d: with a name, the story lacks %q", seed, l.Text)
			}
		}
		compared += min(1, len(plain.Story))
		added += len(named.Story) - len(plain.Story)
	}
	if compared < 20 || added == 0 {
		t.Errorf("names have added %d lines to %d stories, so the test shows too little", added, compared)
	}
}

type (
	payment  struct{ To string }
	spent    struct{}
	accepted struct{ To string }
)

// shop accepts a coin unless it has heard that the coin is spent.
type shop struct {
	lesson.Idle
	isSpent bool
}

func (s *shop) Receive(env sim.Env, _ sim.ID, message any) {
	if p, is := message.(payment); is && !s.isSpent {
		env.Output(accepted(p))
		env.Send(1-env.ID(), spent{})
	}
	s.isSpent = true
}

func TestADoubleSpendHasBothPayments(t *testing.T) {
	for _, complaint := range []string{"the coin is spent twice", "Dave accepts a coin that is already spent"} {
		story := told(t, simtest.Spec{
			Nodes: 2, New: func(sim.ID) sim.Node { return new(shop) }, Faults: simtest.Faults{Loss: 0.3}, Latency: sim.Constant(10 * time.Millisecond),
			Requests:  append(lesson.Requests(10*time.Millisecond, payment{"Bob"}, 0), lesson.Requests(500*time.Millisecond, payment{"Dave"}, 1)...),
			Invariant: func(s simtest.State) error { return lesson.If(len(s.Outputs()) > 1, errors.New(complaint), nil) },
		})
		tells(t, story, `outputs accepted\{To:Bob\}`, `outputs accepted\{To:Dave\}`)
	}
}

// announcer outputs some values when its timer fires.
type announcer struct {
	lesson.Idle
	values []any
}

func (a announcer) Start(env sim.Env) {
	env.SetTimer("announce", time.Duration(1+env.ID())*time.Second)
}

func (a announcer) Timer(env sim.Env, _ string) {
	for _, value := range a.values {
		env.Output(value)
	}
}

func TestDifferentValuesNeverReadAlike(t *testing.T) {
	type block struct {
		Parent   string
		Payments []int
		Miner    string
	}
	hash, many := fmt.Sprintf("%x", sha256.Sum256(nil)), make([]int, 50)
	for _, c := range []struct {
		first, second []any
		want          string
	}{
		{[]any{block{hash, nil, "Ann"}}, []any{block{hash, nil, "Ben"}}, `(?s)n0 .*\{Parent:e3b0\w+ … Miner:Ann\}.*n1 .* … Miner:Ben\}`},
		{[]any{block{"", append(many, 7), "Ann"}}, []any{block{"", append(many, 8), "Ann"}}, `(?s)n0 .* … 7\] …\}.*n1 .* … 8\] …\}`},
		{[]any{block{hash, []int{1, 2}, "Ann"}}, []any{block{hash, []int{1, 3}, "Ann"}}, `(?s)n0 .* … Payments:… 2\] …\}.*n1 .* … Payments:… 3\] …\}`},
		{[]any{hash + "é"}, []any{hash + "è"}, `(?s)n0 .*855é\..*n1 .*855è\.`},
		{[]any{[]string{"a b", "c"}}, []any{[]string{"a", "b c"}}, `(?s)n0 handles.*n1 handles`},
		{[]any{"\xff\n\x02"}, []any{"\xfe\n\x02"}, `(?s)n0 .*outputs \\xff\\n\\x02\..*n1 .*outputs \\xfe`},
		{[]any{1, 2, 3, 4}, []any{1, 2, 3, 5}, `(?s)n0 handles.*n1 handles`},
		{[]any{block{hash, nil, "Ann"}}, []any{block{hash, nil, "Ann"}}, `n0 \(and later n1\) outputs block\{Parent:e3b0\w+ …\}`},
	} {
		tells(t, told(t, simtest.Spec{
			Nodes: 2, New: func(id sim.ID) sim.Node { return announcer{values: lesson.If(id == 0, c.first, c.second)} },
			Eventually: func(simtest.State) error { return errors.New("the tips differ") },
		}), c.want)
	}
}

// sealer packs its pool into a block, and announces the block only once.
type sealer struct{ pool, chain []string }

func (*sealer) Start(sim.Env) {}

func (s *sealer) Receive(env sim.Env, _ sim.ID, message any) {
	switch m := message.(type) {
	case payment:
		s.pool = append(s.pool, m.To)
		env.SetTimer("seal", 100*time.Millisecond)
	case word:
		s.chain = append(s.chain, m.Text)
	}
}

func (s *sealer) Timer(env sim.Env, _ string) {
	s.chain = append(s.chain, strings.Join(s.pool, ","))
	s.pool = nil
	env.Send(1, word{s.chain[len(s.chain)-1]})
}

func TestAStoryDoesNotGuessWhatANodeHolds(t *testing.T) {
	story := told(t, simtest.Spec{
		Nodes: 2, New: func(sim.ID) sim.Node { return new(sealer) }, Faults: simtest.Faults{Loss: 0.3}, Latency: sim.Constant(10 * time.Millisecond),
		Requests: append(lesson.Requests(10*time.Millisecond, payment{"p1"}, 0), lesson.Requests(20*time.Millisecond, payment{"p2"}, 0)...),
		Eventually: func(s simtest.State) error {
			isMissing := len(s.Node(0).(*sealer).chain) > len(s.Node(1).(*sealer).chain)
			return lesson.If(isMissing, errors.New("payment p1 is in the chain of n0, but not of n1"), nil)
		},
	})
	if tells(t, story, `payment\{To:p1\}`, `loses word\{Text:p1,p2\}`); strings.Contains(story, "memory") {
		t.Errorf("the story is:\n%s", story)
	}
}
