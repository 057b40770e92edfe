package scorecard

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	pollTimer     = "poll"
	silenceTimer  = "silence"
	patienceTimer = "patience"

	pollInterval = 20 * time.Minute
	pollTimeout  = 2 * time.Second
)

// customer asks for a bike.
type customer struct {
	Payment  nakamoto.Payment
	Patience time.Duration
}

// Kind says what has happened at a till.
type Kind int

// The kinds of events.
const (
	Arrived     Kind = iota // a customer has paid, and waits
	Sold                    // the customer has got a bike
	Refused                 // the coin is spent, or the payment is a repeated one
	Left                    // the customer has waited too long
	CutOff                  // the shop reaches too few computers
	Reconnected             // it reaches enough of them again
	Recorded                // the shop's ledger has a new owner for Alice's coin, or none
)

// report is what a till outputs.
type report struct {
	kind          Kind
	payment       nakamoto.Payment
	confirmations int
	waited        time.Duration
	reach         int // how many computers answered the latest poll, with the shop's own
	isCutOff      bool
	isRepeated    bool
}

// till serves a shop's customers by the design's rule. It offers their payments to all
// computers until the ledger has them.
type till struct {
	design Design
	chain  chain
	visits []*visit

	polls, answers, reach int
	isPolling, isCutOff   bool
	alicePaid             nakamoto.Account // according to the latest report
}

type visit struct {
	customer
	since      time.Duration
	isRepeated bool
	isPolled   bool // the till has checked its connection since the customer arrived
	isOver     bool
}

func (t *till) welcome(env sim.Env, c customer) {
	isSame := func(v *visit) bool { return v.Payment == c.Payment }
	v := &visit{customer: c, since: env.Elapsed(), isRepeated: slices.ContainsFunc(t.visits, isSame)}
	t.visits = append(t.visits, v)
	t.report(env, Arrived, v, 0)
	t.poll(env)
}

// poll offers the payments of waiting customers, and those that the ledger lacks.
func (t *till) poll(env sim.Env) {
	var open []nakamoto.Payment
	for _, v := range t.visits {
		if _, confirmations := t.chain.owner(v.Payment.From); confirmations == 0 || !v.isOver {
			open = append(open, v.Payment)
		}
	}
	if open == nil {
		return
	}
	t.polls++
	t.answers, t.isPolling = 1, true
	for id := range sim.ID(Computers) {
		if id != env.ID() {
			env.Send(id, offer{t.polls, open})
		}
	}
	env.SetTimer(silenceTimer, pollTimeout)
	env.SetTimer(pollTimer, pollInterval)
}

func (t *till) count(env sim.Env, r receipt) {
	if r.Poll != t.polls || !t.isPolling {
		return
	}
	t.answers++
	if t.answers >= t.design.needs() {
		t.conclude(env)
	}
}

// conclude ends a poll, because enough computers have answered or the time is up.
func (t *till) conclude(env sim.Env) {
	env.CancelTimer(silenceTimer)
	wasCutOff := t.isCutOff
	t.isPolling, t.reach, t.isCutOff = false, t.answers, t.answers < t.design.needs()
	switch {
	case t.isCutOff && !wasCutOff:
		env.Output(report{kind: CutOff, reach: t.reach})
	case wasCutOff && !t.isCutOff:
		env.Output(report{kind: Reconnected, reach: t.reach})
	}
	for _, v := range t.visits {
		v.isPolled = true
	}
	t.watchPatience(env)
}

// watchPatience sets a timer for the moment at which the next customer leaves.
func (t *till) watchPatience(env sim.Env) {
	next := sim.Forever
	for _, v := range t.visits {
		if !v.isOver {
			next = min(next, v.since+v.Patience-env.Elapsed())
		}
	}
	if next == sim.Forever {
		env.CancelTimer(patienceTimer)
		return
	}
	env.SetTimer(patienceTimer, max(next, 0))
}

// serve applies the rule to every customer who waits.
func (t *till) serve(env sim.Env) {
	if to, _ := t.chain.owner(alicesCoin); to != t.alicePaid {
		t.alicePaid = to
		env.Output(report{kind: Recorded, payment: payment(alicesCoin, to)})
	}
	for _, v := range t.visits {
		if v.isOver || !v.isPolled {
			continue
		}
		to, confirmations := t.chain.owner(v.Payment.From)
		switch {
		case confirmations > 0 && to != v.Payment.To:
			t.report(env, Refused, v, 0)
		case t.design.Sell(confirmations, t.isCutOff, v.isRepeated):
			t.report(env, Sold, v, confirmations)
		case v.isRepeated:
			t.report(env, Refused, v, confirmations)
		case env.Elapsed() >= v.since+v.Patience:
			t.report(env, Left, v, confirmations)
		default:
			continue
		}
		v.isOver = true
		t.watchPatience(env)
	}
}

func (t *till) report(env sim.Env, kind Kind, v *visit, confirmations int) {
	env.Output(report{
		kind: kind, payment: v.Payment, confirmations: confirmations, waited: env.Elapsed() - v.since,
		reach: t.reach, isCutOff: t.isCutOff, isRepeated: v.isRepeated,
	})
}
