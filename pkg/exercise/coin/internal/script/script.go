// Package script makes the payments and blocks that the project's checks send.
// Whether they are valid follows from how they are made; nothing here validates them.
package script

import (
	"crypto/ed25519"
	"encoding/hex"
	"fmt"
	"maps"
	"math/bits"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Large reports whether the run with this seed includes the large cases. Among any four
// consecutive seeds, one does.
func Large(seed uint64) bool { return largecase.In(seed, 4) }

// Hardest is the highest difficulty in the checks of 20b and 20c. The notebooks state it.
const Hardest = 12

// Between returns a random number from least to most.
func Between(r *sim.Rand, least, most int) int { return least + r.IntN(most-least+1) }

// Pow2 returns 2 to the power of n, for n from 30 to 62. Where an int has only 32 bits, it
// returns a power that is as far below the limit, but at least 2 to the 16th.
func Pow2(n int) int {
	if bits.UintSize == 32 {
		n = max(n-32, 16)
	}
	return 1 << n
}

// Address returns the address of the person with this name.
func Address(name string) coin.Address { return coin.AddressOf(coin.Key(name)) }

// Signed returns the payment with the named person's signature, whoever its sender is.
func Signed(name string, p coin.Payment) coin.Payment {
	p.Signature = coin.Signature(hex.EncodeToString(ed25519.Sign(coin.Key(name), p.Text())))
	return p
}

// Pay returns a payment that its sender has signed.
func Pay(from string, to coin.Address, amount, fee, sequence int) coin.Payment {
	return Signed(from, coin.Payment{From: Address(from), To: to, Amount: amount, Fee: fee, Sequence: sequence})
}

// Theft returns a payment to Mallory that she has signed in the victim's place.
func Theft(victim coin.Address, s coin.State) coin.Payment {
	return Signed("Mallory", coin.Payment{From: victim, To: coin.Mallory, Amount: 1, Sequence: s[victim].Sequence})
}

// Difference describes the first account in which a state differs from the right one.
// It returns "" if there is none. A missing account counts as the zero Account.
func Difference(got, want coin.State) string {
	addresses := slices.Concat(slices.Collect(maps.Keys(got)), slices.Collect(maps.Keys(want)))
	slices.Sort(addresses)
	for _, a := range addresses {
		if got[a] == want[a] {
			continue
		}
		owner := a.String()
		if slices.Contains(miners, a) {
			owner = "the miner " + owner
		}
		if got[a].Balance != want[a].Balance {
			return fmt.Sprintf("the balance of %s is wrong. Expected: %d. Yours: %d", owner, want[a].Balance, got[a].Balance)
		}
		return fmt.Sprintf("the Sequence of %s is wrong. Expected: %d. Yours: %d", owner, want[a].Sequence, got[a].Sequence)
	}
	return ""
}

// Mismatch describes where a list of payments first differs from the right one.
func Mismatch(got, want []coin.Payment) string {
	i := 0
	for i < len(got) && i < len(want) && got[i] == want[i] {
		i++
	}
	at := func(payments []coin.Payment) string {
		if i == len(payments) {
			return "none"
		}
		return payments[i].String()
	}
	return fmt.Sprintf("Expected payment %d: %s. Yours: %s", i+1, at(want), at(got))
}
