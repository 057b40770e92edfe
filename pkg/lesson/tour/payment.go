package tour

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Payment is the message with which a customer pays for a bike.
type Payment struct {
	// From and To are the names of the customer and the shopkeeper.
	From, To string
	// Coin identifies the coin. Two different payments with one coin are a double spend.
	Coin int
	// Number identifies the payment, in the scenes that number them.
	Number int
	// Time is the payment's timestamp, in the scenes that give it one.
	Time time.Duration
}

// String returns a text such as "Alice pays Bob".
func (p Payment) String() string { return fmt.Sprintf("%s pays %s", p.From, p.To) }

// Accepted says that a payment counts. A node outputs it when it enters the payment in its
// ledger, and may send it as an answer.
type Accepted struct{ Payment Payment }

// Refused says that a payment does not count. After an [Accepted], it takes the payment back.
type Refused struct{ Payment Payment }

// ledgerOf returns the payments that a node has accepted and not taken back, in the order of
// its outputs. A payment that it has accepted twice is listed twice.
func ledgerOf(w *sim.World, id sim.ID) []Payment {
	var ledger []Payment
	for _, out := range w.Outputs() {
		if out.Node != id {
			continue
		}
		switch verdict := out.Value.(type) {
		case Accepted:
			ledger = append(ledger, verdict.Payment)
		case Refused:
			ledger = slices.DeleteFunc(ledger, func(p Payment) bool { return p == verdict.Payment })
		}
	}
	return ledger
}

// hasOutput reports whether a node has output a value, such as an Accepted, at any time.
func hasOutput[T comparable](w *sim.World, id sim.ID, value T) bool {
	return slices.ContainsFunc(w.Outputs(), func(out sim.Out) bool {
		got, ok := out.Value.(T)
		return ok && out.Node == id && got == value
	})
}
