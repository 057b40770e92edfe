package tour

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Block is one entry of a [Chain]. In the tour, it holds one payment at most.
type Block struct {
	// Previous is the hash of the block on which this one builds.
	Previous string
	// Payment is zero if the block holds none.
	Payment Payment
	// Miner is the name under which the block was mined.
	Miner sim.ID
	// Nonce is the number that a miner changes to get another hash.
	Nonce uint64
}

// Hash returns the SHA-256 hash of all of the block's fields, in hexadecimal digits.
func (b Block) Hash() string {
	return fmt.Sprintf("%x", sha256.Sum256(fmt.Appendf(nil, "%#v", b)))
}

// Chain is a list of blocks, from the oldest to the newest.
type Chain []Block

// extends reports whether a chain begins with all the blocks of another.
func (c Chain) extends(other Chain) bool {
	return len(c) >= len(other) && slices.Equal(c[:len(other)], other)
}

// pays reports whether a chain has a payment to this person.
func (c Chain) pays(name string) bool {
	return slices.ContainsFunc(c, func(b Block) bool { return b.Payment.To == name })
}

// chainOf returns the latest chain that a node has output.
func chainOf(w *sim.World, id sim.ID) Chain {
	chain, _ := latestOutput[Chain](w, id)
	return chain
}

// drawn returns the blocks of a branch, in the colour of the person whom it pays.
func (c Chain) drawn(isDropped bool) []nb.Block {
	var blocks []nb.Block
	payee := ""
	for i, b := range c {
		block := nb.Block{Text: fmt.Sprint(i + 1)}
		if b.Payment.To != "" {
			payee = b.Payment.To
			block.Text = "pay\n" + payee
		}
		block.By = payee
		if isDropped {
			block.State = "dropped"
		}
		blocks = append(blocks, block)
	}
	return blocks
}
