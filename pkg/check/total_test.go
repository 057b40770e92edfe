package check_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
	"pgregory.net/rapid"
)

// sequence is what a process has delivered, a letter each.
func sequence(process sim.ID, letters string, correct bool) check.Sequence {
	s := check.Sequence{Process: process, Correct: correct}
	for _, letter := range letters {
		s.Messages = append(s.Messages, string(letter))
	}
	return s
}

func broadcasts(letters string) (list []check.Broadcast) {
	for i, letter := range letters {
		list = append(list, check.Broadcast{Process: sim.ID(i % 2), Message: string(letter), Correct: true})
	}
	return list
}

func broken(verdicts []check.Verdict) (list []string) {
	for _, v := range verdicts {
		if !v.Passed() {
			list = append(list, v.Property)
		}
	}
	return list
}

// TestAtomicBroadcast expects each crafted history to break what it is made to
// break, and nothing that does not follow from it.
func TestAtomicBroadcast(t *testing.T) {
	for name, c := range map[string]struct {
		sent      []check.Broadcast
		sequences []check.Sequence
		broken    []string
		reason    string
	}{
		"all is well": {broadcasts("abc"), []check.Sequence{sequence(0, "bac", true), sequence(1, "bac", true)}, nil, ""},
		"one that fails stops early": {broadcasts("abc"), []check.Sequence{sequence(0, "bac", true), sequence(1, "b", false), sequence(1, "bac", true)},
			nil, ""},
		"its sender never delivers c, nor does anybody": {broadcasts("abc"), []check.Sequence{sequence(0, "ab", true), sequence(1, "ab", true)},
			[]string{check.BroadcastValidity}, "Process 0 broadcast c but never delivered it"},
		"a sender that failed may be forgotten": {[]check.Broadcast{{Process: 2, Message: "a"}}, []check.Sequence{sequence(0, "", true), sequence(2, "", false)}, nil, ""},
		"one that fails delivers what the others do not": {[]check.Broadcast{{Process: 2, Message: "a"}}, []check.Sequence{sequence(0, "", true), sequence(2, "a", false)},
			[]string{check.BroadcastAgreement}, "Process 2 delivered a, but process 0 never did"},
		"twice": {broadcasts("ab"), []check.Sequence{sequence(0, "aba", true), sequence(1, "aba", true)},
			[]string{check.BroadcastIntegrity}, "delivered a twice, as its 1st and as its 3rd message"},
		"invented": {broadcasts("a"), []check.Sequence{sequence(0, "ax", true), sequence(1, "ax", true)},
			[]string{check.BroadcastIntegrity}, "delivered x, which no process had broadcast"},
		"two orders": {broadcasts("abc"), []check.Sequence{sequence(0, "abc", true), sequence(1, "acb", true)},
			[]string{check.TotalOrder, check.PrefixOrder}, "delivered c before b, but process 0 delivered them in the opposite order"},
		"a gap in the sequence of one that fails": {broadcasts("abc"), []check.Sequence{sequence(0, "abc", true), sequence(1, "abc", true), sequence(2, "ac", false)},
			[]string{check.PrefixOrder}, "The 2nd message of process 2 is c, but that of process 0 is b"},
	} {
		t.Run(name, func(t *testing.T) {
			verdicts := check.AtomicBroadcast(c.sent, c.sequences)
			if got := broken(verdicts); !slices.Equal(got, c.broken) {
				t.Errorf("broken: %v, want %v", got, c.broken)
			}
			for _, v := range verdicts {
				if !v.Passed() && strings.Contains(v.Reason, c.reason) {
					return
				}
			}
			if c.broken != nil {
				t.Errorf("%v do not say %q", verdicts, c.reason)
			}
		})
	}
}

// TestOneOrderPasses lets every process deliver a beginning of one sequence,
// the correct ones all of it; any swap of two neighbours is then found.
func TestOneOrderPasses(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		order := "abcdefgh"[:rapid.IntRange(2, 8).Draw(t, "messages")]
		sequences := []check.Sequence{sequence(0, order, true), sequence(1, order, true)}
		for range rapid.IntRange(0, 3).Draw(t, "failing") {
			sequences = append(sequences, sequence(2, order[:rapid.IntRange(0, len(order)).Draw(t, "delivered")], false))
		}
		if b := broken(check.AtomicBroadcast(broadcasts(order), sequences)); b != nil {
			t.Fatal(b)
		}
		i := rapid.IntRange(0, len(order)-2).Draw(t, "swapped")
		m := sequences[1].Messages
		m[i], m[i+1] = m[i+1], m[i]
		if b := broken(check.AtomicBroadcast(broadcasts(order), sequences)); !slices.Equal(b, []string{check.TotalOrder, check.PrefixOrder}) {
			t.Fatal(b)
		}
	})
}
