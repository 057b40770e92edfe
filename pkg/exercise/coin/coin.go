// Package coin declares what the three parts of the project, 20a to 20c, have in common:
// the payments, blocks and messages of a small blockchain. Graded code of every part may
// import it, so code can be carried from one part to the next unchanged.
//
// This is a toy, and it must never hold anything of value. Its hashes have only 64 bits,
// and its private keys are derived from public names. docs/reference/formats.md specifies the formats.
package coin

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/lightclient"
)

// These types are the same as in exercise 13d.
type (
	Hash   = lightclient.Hash
	Header = lightclient.Header
	Step   = lightclient.Step
)

// Idle does nothing. Embed it, and write the methods one by one.
type Idle = exercise.Idle

const (
	Genesis       = lightclient.Genesis       // what the first block names as Previous
	MinDifficulty = lightclient.MinDifficulty // the lowest difficulty that a block may state

	Subsidy     = 50 // the number of coins that each block creates
	MaxPayments = 20 // the most payments that a block may hold
	MaxPending  = 8  // a pool takes no new payment from a sender who has this many waiting
)

// Join returns the hash of a Merkle tree's node, given those of its two children.
func Join(left, right Hash) Hash { return lightclient.Join(left, right) }

func hashOf(text []byte) Hash {
	sum := sha256.Sum256(text)
	return Hash(hex.EncodeToString(sum[:8]))
}

// Payment moves coins from one account to another. Compare payments with ==.
type Payment struct {
	From, To  Address
	Amount    int
	Fee       int // goes to the miner of the block
	Sequence  int // the number of payments that the sender has made before this one
	Signature Signature
}

// Text returns the bytes that the sender signs. They cover every field but the signature.
func (p Payment) Text() []byte {
	return fmt.Appendf(nil, "pay %q %q %d %d %d", string(p.From), string(p.To), p.Amount, p.Fee, p.Sequence)
}

// Hash returns the hash of the whole payment, including its signature.
func (p Payment) Hash() Hash { return hashOf(fmt.Appendf(p.Text(), " %q", string(p.Signature))) }

// String describes the payment without its signature.
func (p Payment) String() string {
	return fmt.Sprintf("%v pays %v %d (fee %d, sequence %d)", p.From, p.To, p.Amount, p.Fee, p.Sequence)
}

// Block is a header with the contents to which its Root commits. Its Hash method is the
// header's, so two blocks with different contents can have the same hash; at most one is valid.
type Block struct {
	Header
	Miner    Address
	Reward   int // what the miner claims
	Payments []Payment
}

// Leaves returns the leaves of the block's Merkle tree. The first is the hash of the
// miner and the reward, and the hashes of the payments follow in order.
func (b Block) Leaves() []Hash {
	leaves := []Hash{hashOf(fmt.Appendf(nil, "reward %q %d", string(b.Miner), b.Reward))}
	for _, p := range b.Payments {
		leaves = append(leaves, p.Hash())
	}
	return leaves
}

// Equal reports whether two blocks have the same header and the same contents.
func (b Block) Equal(other Block) bool {
	return b.Header == other.Header && b.Miner == other.Miner && b.Reward == other.Reward && slices.Equal(b.Payments, other.Payments)
}

// String names the block by its hash.
func (b Block) String() string { return "block " + string(b.Hash()) }

// Account is what the ledger knows about an address.
type Account struct {
	Balance  int
	Sequence int // the number of payments that it has made
}

// State holds all accounts. An address without an entry has the zero Account.
type State map[Address]Account

// Opening returns the state before the first block, in which Ann, Ben and Eve have 100 coins each.
func Opening() State { return State{Ann: {Balance: 100}, Ben: {Balance: 100}, Eve: {Balance: 100}} }

// Clone returns a copy that can be changed, even if the state is nil.
func (s State) Clone() State {
	clone := make(State, len(s)+1)
	maps.Copy(clone, s)
	return clone
}

// Job describes a block to be mined, and the nonces to try: First, First+1 and so on, Attempts in all.
type Job struct {
	Previous        Hash
	Miner           Address
	Payments        []Payment
	Difficulty      int
	First, Attempts int
}

// Ledger holds the rules of the currency, which exercise 20a asks for. No method changes
// its arguments. If a method returns false, its other result means nothing.
type Ledger interface {
	// Pay returns the state after the payment, if that is valid.
	Pay(s State, p Payment) (State, bool)
	// Root returns the root of the Merkle tree with these leaves, of which there is at least one.
	Root(leaves []Hash) Hash
	// Prove returns the path from the leaf with this index up to the root.
	Prove(leaves []Hash, index int) []Step
	// Mine returns the job's block, if one of its nonces gives enough work.
	Mine(job Job) (Block, bool)
	// Apply returns the state after the block, if that is valid. It is given the state after the block's parent.
	Apply(s State, b Block) (State, bool)
}
