package lesson

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Ledger is a node that offers payments to a replicated log, and lists those that the log
// confirms. Make the Log with the Ledger as its application.
type Ledger struct {
	consensus.Log
	// Payments are offered in order, one after each period Every. One that the log refuses, because
	// this node does not lead, is offered again after the next period.
	Payments []string
	Every    time.Duration
	// Confirmed lists the payments that the log has delivered, each once.
	Confirmed []string
}

const offerTimer = "offer a payment"

// Start starts the log.
func (l *Ledger) Start(env sim.Env) {
	l.Log.Start(env)
	env.SetTimer(offerTimer, l.Every)
}

// Timer offers the next payment, or passes the timer on to the log.
func (l *Ledger) Timer(env sim.Env, name string) {
	if name != offerTimer {
		l.Log.Timer(env, name)
		return
	}
	if len(l.Payments) > 0 && l.Propose(env, l.Payments[0]) {
		l.Payments = l.Payments[1:]
	}
	if len(l.Payments) > 0 {
		env.SetTimer(offerTimer, l.Every)
	}
}

// Deliver notes a confirmed payment.
func (l *Ledger) Deliver(_ sim.Env, e consensus.Entry) {
	if payment, ok := e.Command.(string); ok && !slices.Contains(l.Confirmed, payment) {
		l.Confirmed = append(l.Confirmed, payment)
	}
}

// Snapshot returns the confirmed payments.
func (l *Ledger) Snapshot() any { return slices.Clone(l.Confirmed) }

// Restore replaces the confirmed payments with a snapshot.
func (l *Ledger) Restore(_ sim.Env, snapshot any) { l.Confirmed, _ = snapshot.([]string) }

// Readable is never called, because a Ledger does not read.
func (*Ledger) Readable(sim.Env, uint64, bool) {}
