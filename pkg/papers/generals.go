package papers

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/experiment"
)

// longest is the longest chain of messengers whose loss patterns are all tried.
const longest = 8

func ackChain() *Row {
	row := &Row{ID: "ack-chain", Source: Arithmetic, Paper: "Gray 1978", Place: "Two Generals, a chain of r messages"}
	row.run("ack-chain", experiment.Set{"loss": .3, "messages": 3}, 30_000, 100_000,
		average("both", .343, proportion(1), "both attack, p = 0.3, r = 3"),
		average("disagree", .147, proportion(1), "one attacks alone, p = 0.3, r = 3").sharp(.06))
	row.run("ack-chain", experiment.Set{"loss": .3, "messages": 3, "copies": 2}, 15_000, 50_000,
		average("both", .753571, proportion(1), "both attack, two messengers a message, (1 − p²)³"))
	defeated := func(r *experiment.Result) bool { return r.Mean("disagree") > 0 }
	row.sweep("ack-chain", nil, []experiment.Axis{{Param: "messages", Values: upTo(longest)[1:]}, {Param: "pattern", Values: upTo(1<<longest - 1)}}, 1, 1,
		Figure{Name: "chain lengths r = 1…8 that some loss pattern defeats", Published: longest, Source: Theorem, Of: valuesWith("messages", defeated), Judge: exactly})
	return row
}

// coordinated tries every pattern of caught messengers, for an enemy who does
// not see the key, and computes the probability over all keys. It then makes
// runs with a random key.
func coordinated() *Row {
	row := &Row{ID: "coordinated", Source: Theorem, Paper: "Varghese and Lynch 1996", Place: "r rounds and a random key from 1 … r: disagreement with probability 1/r"}
	for r := 1; r <= 5; r++ {
		row.sweep("coordinated", experiment.Set{"rounds": r, "enemy": "pattern"}, []experiment.Axis{
			{Param: "wants", Values: []any{"both", "neither", "A", "B"}},
			{Param: "pattern", Values: upTo(1<<(2*r) - 1)},
			{Param: "key", Values: upTo(r)[1:]},
		}, 1, 1,
			Figure{Name: fmt.Sprintf("worst disagreement of all losses and inputs, r = %d", r), Published: 1 / float64(r), Of: worst, Judge: exactly},
			Figure{Name: fmt.Sprintf("battles without validity, r = %d", r), Of: invalid, Judge: exactly})
	}
	row.run("coordinated", experiment.Set{"rounds": 4, "enemy": "last"}, 20_000, 60_000,
		average("disagree", .25, proportion(1), "disagreement, A's last messenger caught, key drawn, r = 4"))
	row.run("coordinated", experiment.Set{"rounds": 4, "enemy": "seer"}, 1000, 10_000,
		exact("disagree", 1, "disagreement if the enemy sees the key, r = 4"))
	return row
}

// worst computes, for each loss pattern and input, the share of keys with which
// one general attacks alone, and returns the largest share.
func worst(rs experiment.Results) Estimate {
	type choice struct {
		wants   string
		pattern float64
	}
	split, keys := map[choice]float64{}, map[choice]float64{}
	most := 0.0
	for _, r := range rs {
		c := choice{r.Param("wants").Text, r.Param("pattern").Number}
		split[c] += r.Mean("disagree")
		keys[c]++
	}
	for c := range split {
		most = max(most, split[c]/keys[c])
	}
	return count(most, rs)
}

// invalid counts the battles that break validity: a general attacks although
// neither wants to, or they do not both attack although both want to and no
// messenger is caught.
func invalid(rs experiment.Results) Estimate {
	broken := 0.0
	for _, r := range rs {
		switch wants := r.Param("wants").Text; {
		case wants == "neither":
			broken += 1 - r.Mean("neither")
		case wants == "both" && r.Param("pattern").Number == 0:
			broken += 1 - r.Mean("both")
		}
	}
	return count(broken, rs)
}
