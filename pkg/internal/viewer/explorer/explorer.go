// Package explorer declares the data of the block explorer that a scene shows below its stage.
// components/explorer in pkg/internal/viewer/web/src draws it, and saves the scene as a page.
package explorer

import "github.com/faultline-go/faultline/pkg/sim"

// Control is the Control of a block on the stage that opens the explorer. Its Option is the block's hash.
const Control = "the block explorer"

// Source is a node that gives its scene an explorer. It must be process 0.
type Source interface {
	// Explore describes the blocks of the finished run.
	Explore(w *sim.World) (*Data, error)
}

// Data is all that the explorer shows.
type Data struct {
	// StandIn reports that the ledger is not the student's own.
	StandIn bool `json:"standIn,omitempty"`
	// Opened is the hash of the block that is shown first.
	Opened string  `json:"opened"`
	Blocks []Block `json:"blocks"`
}

// Block is one page of the explorer. Of the genesis block, only the hash and the balances are known.
type Block struct {
	Name       string `json:"name"`
	Hash       string `json:"hash"`
	Previous   string `json:"previous,omitempty"`
	Root       string `json:"root,omitempty"`
	Difficulty int    `json:"difficulty"`
	Nonce      int    `json:"nonce"`
	// Origin says who has mined the block, and Fate what has become of it when the run ends.
	Origin   string    `json:"origin"`
	Fate     string    `json:"fate"`
	Payments []Payment `json:"payments,omitempty"`
	// Balances are those after the block. There are none if the node has rejected it.
	Balances []Balance `json:"balances,omitempty"`
}

// Payment is a payment with its Merkle proof, which is empty if the node has given none.
type Payment struct {
	Text  string `json:"text"`
	Hash  string `json:"hash"`
	Proof []Step `json:"proof,omitempty"`
}

// Step joins the hash so far with a sibling, and gives Result.
type Step struct {
	Sibling string `json:"sibling"`
	Left    bool   `json:"left,omitempty"`
	Result  string `json:"result"`
}

// Balance is an account after a block, and the change that the block has made.
type Balance struct {
	Name   string `json:"name"`
	Coins  int    `json:"coins"`
	Change int    `json:"change,omitempty"`
}
