// Package generals is the Byzantine Generals Problem: a commander sends an order
// to his lieutenants, some of the generals are traitors, and the loyal ones must
// do the same (Lamport, Shostak and Pease 1982, here LSP; Dolev and Strong 1983,
// here DS).
//
// [Oral] is the algorithm OM(m) of LSP, [Signed] is their SM(m), and [DolevStrong]
// is the variant that never passes on more than two orders. A [Battle] describes one
// run, including everything that the traitors do. [Protocol.Battles] lists all
// possible battles. For any protocol without signatures, [Defeat] finds a battle
// that it loses when a third of the generals are traitors.
//
//	battle, err := generals.Defeat(generals.Oral(1), 3)
//	fmt.Println(battle)
//	outcome, err := battle.Run()
//	fmt.Println(outcome.Broken()) // IC1 or IC2
//
// [Voter] is for generals who do not know how long a message takes.
package generals

import (
	"fmt"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Order is what a general can be told to do.
type Order string

// The two orders of the paper. Who is told nothing retreats.
const (
	Attack  Order = "attack"
	Retreat Order = "retreat"
)

// Commander is the general who gives the order; all others are his lieutenants.
const Commander sim.ID = 0

// Obeys is a general's output: what he does in the end.
type Obeys struct{ Order Order }

func init() { sim.Messages(Obeys{}, Hearsay{}, Letter{}, Vote{}) }

// Protocol is a plan for the loyal generals.
type Protocol struct {
	// Name is short: "OM(1)".
	Name string
	// Rounds is how many rounds of messages there are, at least 1: what is sent
	// in round r, from 0, is heard in round r + 1, and in round Rounds all decide.
	Rounds int
	// General makes a loyal general. The order is the commander's, and "" for a
	// lieutenant. He outputs one Obeys.
	General func(order Order) sim.RoundNode
	// Treason makes up something that the traitors of a battle can do, by asking
	// choose for one of 0 … k−1 at each turn. All its choices together must
	// cover all that a loyal general does not ignore. Nil: only Defeat can tell.
	Treason func(b Battle, choose func(k int) int) Treason
}

// How long a round and a messenger's way take. No messenger is lost, and all
// generals know how long they take (LSP §3, assumptions A1 and A3; §6).
const (
	Round = time.Second
	March = 600 * time.Millisecond
)

// decide ends every protocol.
func decide(env sim.Env, order Order) { env.Output(Obeys{order}) }

// Label is the order in a message or an output of this package, with the
// signatures if it has any: for a diagram.
func Label(value any) string {
	switch v := value.(type) {
	case Hearsay:
		return string(v.Order)
	case Letter:
		var by []sim.ID
		for _, s := range v.Signatures {
			by = append(by, s.Signer())
		}
		return string(v.Order) + ":" + strings.ReplaceAll(list(by), ", ", ":")
	case Vote:
		return string(v.Order)
	case Obeys:
		return string(v.Order)
	}
	return fmt.Sprint(value)
}

// list is "0, 2".
func list(ids []sim.ID) string {
	return strings.Trim(strings.ReplaceAll(fmt.Sprint(ids), " ", ", "), "[]")
}
