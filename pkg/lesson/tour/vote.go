package tour

import "github.com/faultline-go/faultline/pkg/sim"

// Vote is a computer's statement that a payment should count.
type Vote struct {
	Payment Payment
	// By is the computer that is said to have cast the vote, in a scene where votes are passed on.
	By sim.ID
	// Signature is zero, or that computer's signature of the Payment.
	Signature sim.Signature
}

// voteLabel writes the payee on votes and payments, and hides all other messages.
func voteLabel(message any) string {
	switch m := message.(type) {
	case Vote:
		return "for " + m.Payment.To
	case Payment:
		return "pay " + m.To
	}
	return ""
}
