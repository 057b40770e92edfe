package tour

import (
	"math"
	"strconv"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
)

func TestMachinesWinBlocksAndNamesDoNot(t *testing.T) {
	checkSettings(t, proofOfWorkCell, "About 2",
		setting{nil, "2 of 8 blocks", nil},
		setting{controls{namesControl: "1000000"}, "2 of 8 blocks", []int{2}},
		setting{controls{machinesControl: "4"}, "5 of 8 blocks", []int{1}},
	)
}

func TestEveryFieldOfABlockChangesItsHash(t *testing.T) {
	seen := map[string]bool{}
	for _, b := range []Block{
		{}, {Previous: "0"}, {Miner: 1}, {Nonce: 1},
		{Payment: Payment{To: bob}}, {Payment: Payment{Coin: 1}},
	} {
		if seen[b.Hash()] {
			t.Errorf("%#v has the hash of another block", b)
		}
		seen[b.Hash()] = true
	}
}

func TestAPartitionRevertsAPayment(t *testing.T) {
	checkSettings(t, longestChainCell, "Only Dave's",
		setting{nil, "Bob's payment has vanished", nil},
		setting{controls{"Berlin": west}, "Dave's payment has vanished", []int{1}},
		setting{controls{repairControl: "5"}, "has paid for it", []int{2}},
		setting{controls{repairControl: "100"}, "Bob's payment has vanished", []int{3}},
	)
}

const waitControl = "confirmations that Bob waits for"

func TestConfirmationsProtectBobFromAMinority(t *testing.T) {
	checkSettings(t, confirmationsCell, "Fewer than 5",
		setting{controls{shareControl: "4"}, "Bob keeps the coin", []int{1}},
		setting{controls{shareControl: "3", waitControl: "1"}, "her coin back", []int{2}},
		setting{controls{shareControl: "6", waitControl: "8"}, "her coin back", []int{3}},
	)
}

// The formula is for an attacker who never gives up, which gains a weak one next to nothing.
func TestTheftsAreAsFrequentAsTheFormulaSays(t *testing.T) {
	for _, wait := range []int{1, 3} {
		p := confirmationsCell.play(t, controls{shareControl: "2", waitControl: strconv.Itoa(wait)})
		_, count, _ := strings.Cut(p.Text, "Alice wins ")
		got, err := strconv.ParseFloat(strings.TrimSuffix(count, "."), 64)
		if err != nil {
			t.Fatalf("%q does not count Alice's wins", p.Text)
		}
		want := moreRaces * nakamoto.DoubleSpend(0.2, wait, nakamoto.Tie)
		if math.Abs(got-want) > 3*math.Sqrt(want) {
			t.Errorf("against %d confirmations, Alice wins %v races, want about %.0f",
				wait, got, want)
		}
	}
}

func TestVotingTakesTwoOrThreeMessages(t *testing.T) {
	checkSettings(t, latencyCell, "",
		setting{controls{tillControl: "Paxos"}, "is 0.1 s", []int{1}},
		setting{controls{tillControl: "Raft"}, "is 0.1 s", []int{1}},
		setting{controls{tillControl: "PBFT"}, "is 0.15 s", []int{1, 2}},
		setting{controls{tillControl: "Tendermint"}, "is 0.15 s", []int{1, 2}},
		setting{controls{tillControl: "Raft", distanceControl: "3"}, "is 2.6 s", []int{3}},
		setting{nil, "is 61 min", nil},
		setting{controls{distanceControl: "0"}, "is 61 min", nil},
	)
	if guess := latencyCell.play(t, nil).Guess; guess != "0.15 s" {
		t.Errorf("the right guess is %s, want 0.15 s", guess)
	}
}
