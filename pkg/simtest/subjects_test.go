package simtest_test

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/blind"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/field"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/reported"
)

// told returns the lines of a story, without the violation.
func told(t *testing.T, spec simtest.Spec) string {
	t.Helper()
	var text strings.Builder
	story := storyOf(t, spec)
	for _, l := range story[:len(story)-1] {
		fmt.Fprintln(&text, l.Text)
	}
	return text.String()
}

func tells(t *testing.T, story string, patterns ...string) {
	t.Helper()
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(story) {
			t.Errorf("nothing matches %s in:\n%s", pattern, story)
		}
	}
}

// hasty lends its pen before it has saved that. The others ask until they get it.
type hasty struct{ hasPen bool }

func (h *hasty) Start(env sim.Env) { h.Timer(env, "") }

func (h *hasty) Timer(env sim.Env, _ string) {
	if env.ID() > 0 && !h.hasPen {
		env.Send(0, claimPen{})
		env.SetTimer("ask", 200*time.Millisecond)
	}
}

func (h *hasty) Receive(env sim.Env, from sim.ID, message any) {
	borrower := from
	if env.Disk().Get("borrower", &borrower); message == (pen{}) {
		h.hasPen = true
		env.Output(env.ID())
		env.Note("writes")
	} else if borrower == from {
		env.Send(from, pen{})
		env.Disk().Put("borrower", from)
		env.Disk().Sync()
		env.Note("has saved that n%d has the pen", from)
	}
}

func TestAStoryTellsAnInterruptedEventOnlyUpToTheCrash(t *testing.T) {
	story := told(t, simtest.Spec{
		Nodes: 3, New: func(sim.ID) sim.Node { return new(hasty) }, Exhaustive: &simtest.Bounds{Timers: 2},
		Faults: simtest.Faults{Crashes: 1, Exempt: sim.Group{1, 2}},
		Invariant: func(s simtest.State) error {
			differs := func(o sim.Out) bool { return o.Node != s.Outputs()[0].Node }
			return lesson.If(slices.ContainsFunc(s.Outputs(), differs), errors.New("two nodes write"), nil)
		},
	})
	tells(t, story, `n0 receives claimPen\{\} from n\d, and sends pen\{\}\.\n.*n0 crashes in the middle of an event`)
	if strings.Count(story, "has saved") != 1 || strings.Count(story, "writes") != 2 {
		t.Errorf("want one saved loan and two writers:\n%s", story)
	}
}

func TestARepeatedBreachIsToldOnce(t *testing.T) {
	spec := simtest.Spec{
		Nodes: 3, New: func(sim.ID) sim.Node { return &fickle{Without: "vote once", votes: 20} }, Timed: true,
		Eventually: func(simtest.State) error { return errors.New("nothing is decided") },
	}
	story := told(t, spec)
	tells(t, story, `n0 handles .*, and votes for blue as number 1\. This breaks the rule "vote once"\. Later, n1 and n2 do the same\.`)
	if strings.Count(story, "vote once") != 1 {
		t.Errorf("the story is:\n%s", story)
	}
}

type (
	news     struct{}
	question struct{}
	gossip   struct{}
)

// crier 0 tells the news to both others. Node 1 then asks node 2, which should have heard it by then.
type crier struct {
	hasHeard bool
	heardAt  time.Duration
}

func (c *crier) Start(env sim.Env) { env.SetTimer("cry", time.Second) }

func (c *crier) Timer(env sim.Env, _ string) {
	if env.ID() == 0 {
		env.Send(2, gossip{}) // which never matters
		sim.Broadcast(env, news{})
		env.Note("cries the news")
	}
}

func (c *crier) Receive(env sim.Env, _ sim.ID, message any) {
	switch {
	case message == (news{}) && env.ID() == 1:
		env.Send(2, question{})
		env.Note("asks n2")
	case message == (news{}):
		c.hasHeard, c.heardAt = true, env.Now()
	case message == (question{}) && !c.hasHeard:
		env.Output("no idea")
		env.Note("has no idea")
	}
}

func criers(faults simtest.Faults, latency sim.Law) simtest.Spec {
	return simtest.Spec{
		Nodes: 3, New: func(sim.ID) sim.Node { return new(crier) }, Faults: faults, Latency: latency,
		Invariant: func(s simtest.State) error {
			return lesson.If(len(s.Outputs()) > 0, errors.New("somebody is ignorant"), nil)
		},
	}
}

func TestAStorySaysWhichMessageComesTooLate(t *testing.T) {
	for seed := range uint64(5) {
		spec := criers(simtest.Faults{}, sim.Law{})
		spec.Seed = seed
		story := told(t, spec)
		tells(t, story, `n0 sends news\{\} to n2, but it is still on its way at the end\.\n`)
		if strings.Contains(story, "gossip") {
			t.Errorf("the story blames a message that does not matter:\n%s", story)
		}
	}
}

func TestAStorySaysWhichMessageAnOutageHasDropped(t *testing.T) {
	prompt := sim.Constant(time.Millisecond)
	tells(t, told(t, criers(simtest.Faults{Partitions: 1}, prompt)), `As a result, .* from n0 to n2 .*lost`)
	spec := criers(simtest.Faults{Crashes: 1, Permanent: true, Exempt: sim.Group{0, 1}}, prompt)
	spec.Eventually = func(s simtest.State) error {
		return lesson.If(s.Up(2) && s.Node(2).(*crier).hasHeard, nil, errors.New("the news is unheard"))
	}
	tells(t, told(t, spec), `n2 crashes.*, and it stays down\. As a result, .* to n2 .*lost`)
}

func TestAStorySaysWhichRequestACrashHasDropped(t *testing.T) {
	spec := simtest.Spec{
		Nodes: 3, New: func(sim.ID) sim.Node { return new(crier) },
		Requests: lesson.Requests(2*time.Second, question{}, 0),
		Faults:   simtest.Faults{Crashes: 1},
		Eventually: func(s simtest.State) error {
			return lesson.If(len(s.Outputs()) > 0, nil, errors.New("there is no answer"))
		},
	}
	tells(t, told(t, spec), `n0 crashes.*\. As a result, .*the request question\{\} to n0 .*lost`)
}

func TestAStoryCountsLostMessagesThatReadAlike(t *testing.T) {
	spec := simtest.Spec{
		Nodes: 2, Faults: simtest.Faults{Loss: 1},
		New: func(id sim.ID) sim.Node {
			return lesson.If[sim.Node](id == 0, slices.Repeat(lesson.Sender{{To: 1, Message: question{}}}, 5), new(crier))
		},
		Eventually: func(s simtest.State) error {
			return lesson.If(len(s.Outputs()) > 0, nil, errors.New("there is no answer"))
		},
	}
	result, _ := simtest.Search(t.Context(), spec)
	says(t, result, `The network loses question\{\} from n0 to n1 \(5 times\)\.`)
}

func TestStoriesOfReportedBugsKeepTheirSubject(t *testing.T) {
	sample.Slow(t)
	for name, want := range map[string]struct{ subject, line string }{
		"set/merge-shortcut":         {`(\w+) was removed`, `removes SUBJECT`},
		"chain/reorg-drops-payments": {`payment (\S+) is not`, `(?s)Payment\{Name:SUBJECT\}.*abandons`},
		"tendermint/lock-not-saved":  {`has both (B[0-9.]*\d) and`, `commits SUBJECT at`},
		"gossip/stale-alive-ignored": {`takes (node \d) for dead`, `declares SUBJECT dead`},
	} {
		spec := field.Bugs[slices.IndexFunc(field.Bugs, func(c reported.Case) bool { return c.Name == name })].Spec
		for seed := range uint64(6) {
			spec.Seed = seed
			story := fmt.Sprint(storyOf(t, spec))
			subject := regexp.MustCompile(want.subject).FindStringSubmatch(story)
			if subject == nil || strings.Count(story, "receives Ping") > 4 {
				t.Fatalf("%s, seed %d: the story is %s", name, seed, story)
			}
			tells(t, story, strings.ReplaceAll(want.line, "SUBJECT", regexp.QuoteMeta(subject[1])))
		}
	}
}

func TestTheWorkloadGivesWayToWhatTheServersDo(t *testing.T) {
	sample.Slow(t)
	spec := field.Bugs[0].Spec
	spec.Clients = &simtest.Clients{Operations: 40}
	story := told(t, spec)
	tells(t, story, `becomes the leader`, `installs a snapshot`)
	if strings.Count(story, "asks for") > 3 {
		t.Errorf("the story is:\n%s", story)
	}
}

// clerk 0 numbers twenty jobs, and hands each to node 1, which is busy with it for a while.
type clerk struct {
	lesson.Idle
	jobs int
}

func (c *clerk) Start(env sim.Env) { env.SetTimer("job", 100*time.Millisecond) }

func (c *clerk) Timer(env sim.Env, _ string) {
	if c.jobs++; env.ID() == 0 && c.jobs <= 20 {
		env.Send(1, word{fmt.Sprint("j", c.jobs)})
		env.Note("hands out j%d", c.jobs)
		c.Start(env)
	}
}

func (c *clerk) Receive(env sim.Env, _ sim.ID, message any) {
	env.Output(message.(word).Text)
	env.Disk().Put("job", message)
	env.Disk().Put("log", message)
	env.Busy(80 * time.Millisecond)
	env.Disk().Sync()
	env.Output(message)
	env.Note("finishes %s", message.(word).Text)
}

func TestAStoryOfOneJobTellsWhatInterruptsIt(t *testing.T) {
	story := told(t, simtest.Spec{
		Nodes: 2, New: func(sim.ID) sim.Node { return new(clerk) }, Faults: simtest.Faults{Crashes: 1, Exempt: sim.Group{0}},
		Latency: sim.Constant(time.Millisecond), Duration: 280 * time.Millisecond,
		Eventually: func(s simtest.State) error {
			has := func(value any) bool {
				return slices.ContainsFunc(s.Outputs(), func(o sim.Out) bool { return o.Value == value })
			}
			return lesson.If(has(word{"j1"}) && has("j2") && !has(word{"j2"}), errors.New("j2 is not finished after j1"), nil)
		},
	})
	tells(t, story, `At 181ms, n1 has been busy since 101ms, and finishes j1`, `hands out j2`, `Progress stops at 2\.08s`,
		`n1 crashes in the middle of an event.* n1 had not synced what it wrote to "job" and "log"`)
	if strings.Contains(story, "finishes j2.") || strings.Contains(story, "hands out j9") {
		t.Errorf("the story is:\n%s", story)
	}
}

func TestAnyDelayCanBeTheCauseIfNothingElseIs(t *testing.T) {
	spec := criers(simtest.Faults{}, sim.Law{})
	spec.Invariant = func(s simtest.State) error {
		crier := s.Node(2).(*crier)
		return lesson.If(crier.hasHeard && crier.heardAt > 1020*time.Millisecond, errors.New("the news is stale"), nil)
	}
	tells(t, told(t, spec), `n0 sends news\{\} to n2, but it takes [0-9.]+ms to arrive\.`)
}

// turncoat votes in 30 polls, and then in the first one again.
type turncoat struct {
	lesson.Idle
	lesson.Without
	polls      int
	hasChanged bool
}

func (v *turncoat) Start(env sim.Env) { env.SetTimer("vote", time.Millisecond) }

func (v *turncoat) Timer(env sim.Env, _ string) {
	if v.polls++; v.polls <= 30 {
		env.Note("votes for red in poll %d", v.polls)
		v.Start(env)
	} else if v.Require(env, "vote once", false) {
		env.Note("votes for blue in poll 1")
		v.hasChanged = true
	}
}

func TestAStoryHasTheVoteThatABreachContradicts(t *testing.T) {
	story := told(t, simtest.Spec{
		Nodes: 1, New: func(sim.ID) sim.Node { return &turncoat{Without: "vote once"} },
		Invariant: func(s simtest.State) error {
			return lesson.If(s.Node(0).(*turncoat).hasChanged, errors.New("it has voted twice"), nil)
		},
	})
	if !strings.Contains(story, "red in poll 1.") {
		t.Errorf("the first vote is missing:\n%s", story)
	}
}

func TestAStoryHasTheWriteThatWasLost(t *testing.T) {
	sample.Slow(t)
	spec := blind.Spec("paxos", "no-sync", false)
	spec.Seed = 4
	tells(t, told(t, spec), `asks for Put\{Key:x Value:1001\}`)
}
