// Package wallet is the exercise 20c-wallet, the last part of the project: a light client that
// pays and counts confirmations, and an attacker who undoes a payment with a secret branch.
//
// Package [coin] declares the wallet's messages. [Check] judges a Wallet and an Attacker,
// and [Race] lets an attacker try a double spend against a full node.
package wallet

import (
	_ "embed"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/launch"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Attack comes from outside, and makes the attacker begin a secret branch after the block Fork.
type Attack struct {
	Fork   coin.Hash
	Refund coin.Payment // conflicts with the payment to the shop
}

// Delivered comes from outside, and tells the attacker that the shop has handed over the goods.
type Delivered struct{}

func init() { sim.Messages(Attack{}, Delivered{}) }

//go:embed mistakes.json
var mistakes []byte

var repertoire = play.Repertoire{
	Config: sim.Config{Nodes: 4},
	Runs:   4,
	Rules:  rules,
	Scenarios: []play.Scenario{
		{Name: "pay", Points: 10, Play: withWallet(pay), Expect: "The wallet signs each payment with the next sequence number, and sends it to all peers."},
		{Name: "confirm", Points: 15, Play: withWallet(confirm), Expect: "The wallet outputs each change in the confirmations of its owner's payments."},
		{Name: "lies", Points: 15, Play: withWallet(lies), Expect: "Invalid headers and forged or missing proofs change no count."},
		{Name: "reorganise", Points: 15, Play: withWallet(reorganise), Expect: "The counts follow every reorganisation, and the wallet resends its payments while they have no confirmations."},
		{Name: "restart", Points: 15, Play: withWallet(restart), Expect: "The wallet saves a payment before it sends it, never uses a sequence number twice, and still counts and retries correctly after restarts."},
		{Name: "secret", Points: 15, Play: withAttacker(secret), Expect: "The attacker mines the refund in secret, and publishes its branch once the goods are delivered and that branch has more work."},
		{Name: "race", Points: 15, Play: withAttacker(races), Expect: "In every race, the attacker publishes at the first moment at which it has won, and at no other."},
	},
}

// Exercise is the exercise as data.
var Exercise = &exercise.Exercise{
	Name:   "20c-wallet",
	Lesson: "project",
	Added:  "7caf8003",
	Cluster: exercise.Cluster{
		Servers: 3, ServerRole: "Node", Clients: 2, ClientRole: "Wallet",
		Host: launch.Real, Messages: []any{launch.HashRate(0), launch.MineNow{}},
	},
	Title:      "The wallet and the attack",
	Package:    "github.com/faultline-go/faultline/pkg/exercise/coin/wallet",
	Roles:      []string{"Wallet", "Attacker"},
	Checks:     repertoire.Checks(),
	Mistakes:   exercise.Known(mistakes),
	Hints:      hints,
	CheckHints: checkHints,
	LaterHints: laterHints,
}

// Check judges the types of wallet and attacker, such as new(Wallet) and new(Attacker).
// It runs the named checks, or all of them if none is named.
func Check(wallet, attacker sim.Node, names ...string) check.Report {
	return Exercise.Try(exercise.Submission{Nodes: Exercise.Nodes(wallet, attacker)}, exercise.Options{Only: names})
}
