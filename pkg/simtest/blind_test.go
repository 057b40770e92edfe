package simtest_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
	"github.com/faultline-go/faultline/pkg/simtest/testdata/blind"
)

func TestEventuallyWaitsForAServiceButNotForever(t *testing.T) {
	sample.Slow(t)
	for i := range uint64(sample.Size(10)) {
		spec := blind.Spec("raft", "", false)
		spec.Eventually, spec.Seed = blind.Level, sample.Seed(t)+i+2
		expect(t, spec, "")
	}
	stuck := blind.Spec("raft", "keep-conflict", false)
	stuck.Eventually = blind.Level
	expect(t, stuck, "server 0 has applied")
}

func TestEventuallyGetsTenTimesTheDurationWithClients(t *testing.T) {
	for wait, want := range map[time.Duration]string{43 * time.Second: "", 50 * time.Second: "too early"} {
		spec := blind.Spec("raft", "", false)
		spec.Faults, spec.Runs = simtest.Faults{}, 3
		spec.Eventually = func(s simtest.State) error {
			if simtest.Now(s) < wait {
				return fmt.Errorf("it is too early")
			}
			return nil
		}
		expect(t, spec, want)
	}
}

// With -tags full and -v, this test prints the rate of the blind trial.
func TestInvariantsFindBugsThatWerePlantedAfterwards(t *testing.T) {
	sample.Slow(t)
	for _, protocol := range []string{"raft", "paxos", "commit"} {
		spec := blind.Spec(protocol, "", true)
		spec.Seed = sample.Seed(t)
		expect(t, spec, "")
	}
	calls, found := 0, 0
	for _, bug := range blind.Bugs {
		for seed := range uint64(sample.Size(5)) {
			spec := blind.Spec(bug[0], bug[1], true)
			spec.Seed = seed
			if fails, err := simtest.FindsFailure(t.Context(), spec); fails && err == nil {
				found++
			} else {
				t.Errorf("%s passes with seed %d: %v", bug, seed, err)
			}
			calls++
		}
	}
	t.Logf("%d of %d calls find their bug", found, calls)
}

func TestAStoryEndsWithTheViolatingEvent(t *testing.T) {
	sample.Slow(t)
	story := told(t, blind.Spec("raft", "forget-vote", true))
	if last := story[strings.LastIndex(strings.TrimSpace(story), "\n")+1:]; !regexp.MustCompile(`outputs Votes`).MatchString(last) {
		t.Errorf("the story goes on after the second vote:\n%s", story)
	}
}

func TestAPassMentionsDrift(t *testing.T) {
	spec := election(true)
	spec.Faults, spec.Runs = simtest.Faults{Drift: 500 * sim.PPM}, 10
	says(t, expect(t, spec, ""), "with clocks that drifted by up to 500 ppm")
}
