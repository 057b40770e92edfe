package tour

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file has the protocols of the notebook's first two chapters.

type Bookkeeper struct {
	lesson.Idle
	spent map[int]bool // by coin
}

func (b *Bookkeeper) Receive(env sim.Env, from sim.ID, message any) {
	payment := message.(Payment)
	if b.spent[payment.Coin] {
		env.Output(Refused{Payment: payment})
		return
	}
	b.spent[payment.Coin] = true
	env.Output(Accepted{Payment: payment})
	if !slices.Contains(env.Peers(), from) {
		sim.Broadcast(env, payment) // it came from a customer, so tell the other shop
	}
}

var doubleSpendCell = newCell(func() {
	Play("double-spend", func(sim.ID) sim.Node {
		return &Bookkeeper{spent: map[int]bool{}}
	})
})

type Stamper struct {
	lesson.Idle
	winner map[int]Payment // by coin
}

func (s *Stamper) Receive(env sim.Env, from sim.ID, message any) {
	payment := message.(Payment)
	if !slices.Contains(env.Peers(), from) { // it came from a customer
		payment.Time = env.Now() // by this computer's own clock
		sim.Broadcast(env, payment)
	}
	if rival, spent := s.winner[payment.Coin]; spent {
		if rival.Time <= payment.Time {
			env.Output(Refused{Payment: payment})
			return
		}
		env.Output(Refused{Payment: rival})
	}
	s.winner[payment.Coin] = payment
	env.Output(Accepted{Payment: payment})
}

var timestampsCell = newCell(func() {
	Play("timestamps", func(sim.ID) sim.Node {
		return &Stamper{winner: map[int]Payment{}}
	})
})

type Bank struct {
	lesson.Idle
	spent map[int]bool // by coin
}

func (b *Bank) Receive(env sim.Env, shop sim.ID, message any) {
	payment := message.(Payment)
	var answer any = Accepted{Payment: payment}
	if b.spent[payment.Coin] {
		answer = Refused{Payment: payment}
	}
	b.spent[payment.Coin] = true
	env.Output(answer)
	env.Send(shop, answer)
}

var oneComputerCell = newCell(func() {
	Play("one-computer", func(sim.ID) sim.Node {
		return &Bank{spent: map[int]bool{}}
	})
})

type Cashier struct {
	lesson.Idle
	numbers bool // whether he numbers the payments
	count   int
	open    []Payment
}

func (c *Cashier) Receive(env sim.Env, _ sim.ID, message any) {
	switch m := message.(type) {
	case Payment: // from a customer
		if c.numbers {
			c.count++
			m.Number = c.count
		}
		c.open = append(c.open, m)
		sim.Broadcast(env, m) // Tokyo is his only peer
		env.SetTimer("retry", time.Second)
	case Accepted: // from Tokyo
		if i := slices.Index(c.open, m.Payment); i >= 0 {
			c.open = slices.Delete(c.open, i, i+1)
			env.Output(m) // he hands over the bike
		}
		if len(c.open) == 0 {
			env.CancelTimer("retry")
		}
	}
}

func (c *Cashier) Timer(env sim.Env, _ string) {
	sim.Broadcast(env, c.open[0])
	env.SetTimer("retry", time.Second)
}

// Accountant is Tokyo. It answers every payment, even one that it ignores.
type Accountant struct {
	lesson.Idle
	ignoresRepeats bool
	seen           map[Payment]bool
}

func (a *Accountant) Receive(env sim.Env, shop sim.ID, message any) {
	payment := message.(Payment)
	if !a.ignoresRepeats || !a.seen[payment] {
		env.Output(Accepted{Payment: payment}) // it moves a coin
	}
	a.seen[payment] = true
	env.Send(shop, Accepted{Payment: payment})
}

var retriesCell = newCell(func() {
	rule := nb.Choice("Tokyo ignores", "nothing", "lookalikes", "known numbers")
	Play("retries", func(id sim.ID) sim.Node {
		if id == 0 {
			seen := map[Payment]bool{}
			return &Accountant{ignoresRepeats: rule != "nothing", seen: seen}
		}
		return &Cashier{numbers: rule == "known numbers"}
	})
})

type Confirmation struct {
	Sale   Payment
	Number int
}

func (c Confirmation) String() string { return fmt.Sprint("message ", c.Number) }

type General struct {
	lesson.Idle
	plan int // the number of messages
}

func (g General) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case Payment: // Alice is at Bob's counter
		sim.Broadcast(env, Confirmation{Sale: m, Number: 1})
	case Confirmation:
		if m.Number < g.plan {
			env.Send(from, Confirmation{Sale: m.Sale, Number: m.Number + 1})
		}
		if m.Number+2 > g.plan { // the plan has no further message for this side
			env.Output(Accepted{Payment: m.Sale})
		}
	}
}

var twoGeneralsCell = newCell(func() {
	plan := nb.Slider("messages in the plan", 2, 6, 3)
	Play("two-generals", func(sim.ID) sim.Node { return General{plan: plan} })
})

type Copy []Payment
type Copied int // how many payments the backup has

func (Copy) String() string   { return "copy" }
func (Copied) String() string { return "got it" }

type Primary struct {
	waits    bool // whether a payment must be copied before it is confirmed
	shop     sim.ID
	ledger   []Payment
	answered int
}

func (p *Primary) Start(env sim.Env) {
	env.Status("primary")
	env.SetTimer("copy", time.Second)
}

func (p *Primary) Timer(env sim.Env, _ string) {
	sim.Broadcast(env, Copy(slices.Clone(p.ledger)))
	env.SetTimer("copy", time.Second)
}

func (p *Primary) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case Payment:
		p.shop = from
		p.ledger = append(p.ledger, m)
		env.Output(Accepted{Payment: m})
		if !p.waits {
			p.confirm(env, len(p.ledger))
		}
	case Copied:
		p.confirm(env, int(m))
	}
}

// confirm says "paid" to the payments among the first n that have no answer yet.
func (p *Primary) confirm(env sim.Env, n int) {
	for ; p.answered < n; p.answered++ {
		env.Send(p.shop, Accepted{Payment: p.ledger[p.answered]})
	}
}

type Backup struct{ payments int }

func (b *Backup) Start(env sim.Env) {
	env.Status("backup")
	env.SetTimer("silence", 1500*time.Millisecond)
}

func (b *Backup) Receive(env sim.Env, from sim.ID, message any) {
	for ledger := message.(Copy); b.payments < len(ledger); b.payments++ {
		env.Output(Accepted{Payment: ledger[b.payments]})
	}
	env.Send(from, Copied(b.payments))
	b.Start(env)
}

func (b *Backup) Timer(env sim.Env, _ string) { env.Status("primary") }

var backupCell = newCell(func() {
	when := nb.Choice("Tokyo says “paid”", "at once", "after the copy")
	Play("backup", func(id sim.ID) sim.Node {
		if id == 0 {
			return &Primary{waits: when == "after the copy"}
		}
		return &Backup{}
	})
})

type Replica struct {
	lesson.Ledger                    // connects the node to its Log
	owner         map[int]Payment    // by coin
	askedBy       map[Payment]sim.ID // the shops that wait for this node's answer
}

func (r *Replica) Receive(env sim.Env, from sim.ID, message any) {
	payment, ok := message.(Payment)
	if !ok {
		r.Log.Receive(env, from, message) // one of Raft's own messages
	} else if r.Log.Propose(env, payment) { // only the leader can propose
		r.askedBy[payment] = from
	}
}

// Deliver is called for each entry of the log, in order, once a majority has it.
func (r *Replica) Deliver(env sim.Env, entry consensus.Entry) {
	payment, ok := entry.Command.(Payment)
	if !ok {
		return
	}
	if _, spent := r.owner[payment.Coin]; !spent {
		r.owner[payment.Coin] = payment
		env.Output(Accepted{Payment: payment})
	}
	if shop, ok := r.askedBy[payment]; ok && r.owner[payment.Coin] == payment {
		env.Send(shop, Accepted{Payment: payment})
	}
}

var raftCell = newCell(func() {
	const patience time.Duration = 330 * time.Millisecond // the shortest wait for a leader
	Play("raft", func(sim.ID) sim.Node {
		r := &Replica{owner: map[int]Payment{}, askedBy: map[Payment]sim.ID{}}
		r.Log = raft.New(raft.Config{ElectionMin: patience, Heartbeat: patience * 3 / 4}, r)
		return r
	})
})

type ShopComputer struct {
	lesson.Idle
	keepsSelling bool
	spent        map[int]bool // by coin
	sale         Payment      // of the customer at the counter
	votes        map[any]int
}

// vote is for the first payment with a coin, and against all later ones.
func (c *ShopComputer) vote(payment Payment) any {
	if c.spent[payment.Coin] {
		return Refused{Payment: payment}
	}
	c.spent[payment.Coin] = true
	return Accepted{Payment: payment}
}

func (c *ShopComputer) Receive(env sim.Env, from sim.ID, message any) {
	const majority = 2
	payment, isPayment := message.(Payment)
	switch {
	case !isPayment: // a vote
		if c.votes[message]++; c.votes[message] == majority {
			env.CancelTimer("give up")
			env.Output(message)
		}
	case slices.Contains(env.Peers(), from): // another computer asks
		env.Send(from, c.vote(payment))
	default: // a customer pays
		c.sale = payment
		sim.Broadcast(env, payment)
		env.Send(env.ID(), c.vote(payment))
		env.SetTimer("give up", 600*time.Millisecond)
	}
}

func (c *ShopComputer) Timer(env sim.Env, _ string) {
	if c.keepsSelling {
		env.Output(Accepted{Payment: c.sale})
	} else {
		env.Output(Refused{Payment: c.sale})
	}
}

var capCell = newCell(func() {
	rule := nb.Choice("without a majority, a shop", "refuses", "keeps selling")
	Play("cap", func(sim.ID) sim.Node {
		c := &ShopComputer{spent: map[int]bool{}, votes: map[any]int{}}
		c.keepsSelling = rule == "keeps selling"
		return c
	})
})
