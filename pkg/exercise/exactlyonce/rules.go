package exactlyonce

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The symptoms, the most serious first.
const (
	unasked    = "unasked"    // the bank has heard of no deposit
	unreadable = "unreadable" // a record that is not an Entry, or matches no deposit
	twice      = "twice"      // one request has two entries
	renumbered = "renumbered" // one deposit has two entries, under two numbers
	taken      = "taken"      // an entry is missing: another client's was mistaken for it
	mistaken   = "mistaken"   // the same, and it was this client's own
	vanished   = "vanished"   // an entry was there before a crash
	missing    = "missing"    // an entry is missing, and the deposit was reported
	repeated   = "repeated"   // a deposit was reported twice
	misread    = "misread"    // a report has another deposit's receipt
	dropped    = "dropped"    // the client did not ask for all, or not again after a restart
	abandoned  = "abandoned"  // it stopped asking without an answer
	unanswered = "unanswered" // the client goes on asking
	unreported = "unreported" // it got its answer, and did not report it
	changed    = "changed"    // two replies to one request have different receipts
	noisy      = "noisy"      // something still sends when all is done
)

// rules are in the order in which they explain a failure best: see audit.
var rules = []play.Rule{
	{From: "perfect", Watch: audit((*books).creditsOnce), Says: "Each Deposit leads to one Entry in the ledger, however often its request arrives."},
	{From: "bank-crash", Watch: audit((*books).keepsEntries), Says: "Once the bank has replied, the entry stays in its ledger, even if the bank crashes."},
	{From: "perfect", Watch: audit(each((*books).lack)), Says: "Each Deposit leads to one Entry in the ledger and one Done."},
	{From: "perfect", Watch: audit(each((*books).reports)), Says: "Each Deposit leads to one Done, with the receipt of its entry."},
	{From: "loss", Watch: audit((*books).sameReceipts), Says: "Every reply to a request has the same receipt, however often and however late the request arrives."},
	{From: "quiet", Watch: audit((*books).fallsSilent), Says: "Nobody keeps sending once all deposits are done."},
}

// audit makes a rule's Watch, which compares what was paid in, what the ledger says, and what was
// reported. One mistake upsets several totals, so the first rule that fails counts, and not the earliest time.
func audit(rule func(*books) *play.Problem) func(*play.Stage) *play.Problem {
	return func(s *play.Stage) *play.Problem {
		if s.Problem != nil {
			return nil
		}
		return rule(&books{Stage: s, ledger: ledger(s), done: outputs(s), late: calm(s) + patience/2})
	}
}

// each applies a rule to every account.
func each(rule func(*books, account) *play.Problem) func(*books) *play.Problem {
	return func(b *books) *play.Problem {
		for client := range sim.ID(clients) {
			for _, amount := range amounts(b.Stage) {
				if p := rule(b, account{1 + client, amount}); p != nil {
					return b.traceBack(p)
				}
			}
		}
		return nil
	}
}

func (b *books) creditsOnce() *play.Problem {
	if firstEvent(b.Stage, func(e sim.Event) bool { return e.Kind == sim.EventDeliver && e.Node == Bank }).Kind == 0 {
		e := firstEvent(b.Stage, func(e sim.Event) bool { return e.Kind == sim.EventDeliver })
		return wrongAt(e, unasked, "%s was given a deposit, but no request ever reached the bank.", nameOf(b.Stage, e.Node))
	}
	for _, e := range b.ledger {
		if len(b.paid(account{e.Client, e.Amount})) == 0 {
			return b.invented(e)
		}
	}
	return each((*books).surplus)(b)
}

func (b *books) keepsEntries() *play.Problem {
	for _, e := range b.Events() {
		entry, ok := e.Value.(Entry)
		if ok && e.Kind == sim.EventWrite && e.Text == Ledger && !slices.Contains(b.ledger, entry) && b.answered(entry, 0) {
			return b.traceBack(wrongAt(e, vanished, "the bank confirmed %s's request %d, but later lost its entry.", nameOf(b.Stage, entry.Client), entry.Number))
		}
	}
	return nil
}

// fallsSilent blames a client if one still sends, since the bank may only be answering.
func (b *books) fallsSilent() (p *play.Problem) {
	deadline := calm(b.Stage) + grace
	for _, out := range b.done {
		deadline = max(deadline, out.At+grace)
	}
	for _, e := range b.Events() {
		if e.Kind == sim.EventSend && e.At > deadline && (p == nil || p.Cause.Process == Bank) {
			p = wrongAt(e, noisy, "%s is still sending messages more than %v after all deposits were done.", nameOf(b.Stage, e.Node), grace)
		}
	}
	return p
}

// sameReceipts compares the bank's replies with each other, since a client discards the late
// ones. A wrong first reply, or a lost entry, shows in the books.
func (b *books) sameReceipts() *play.Problem {
	receipts := map[numbered]int{}
	for _, e := range b.Events() {
		r, ok := sent[Reply](e)
		if !ok || e.Node != Bank {
			continue
		}
		request := numbered{e.Peer, r.Number}
		if first, again := receipts[request]; again && first != r.Receipt {
			return wrongAt(e, changed, "the bank answered %s's request %d again, with another receipt. Expected: %d. Yours: %d.",
				nameOf(b.Stage, e.Peer), r.Number, first, r.Receipt)
		}
		receipts[request] = r.Receipt
	}
	return nil
}

// amounts returns the different amounts of a run's deposits, in ascending order.
func amounts(s *play.Stage) (list []int64) {
	for _, r := range s.Config.Requests {
		list = append(list, r.Message.(Deposit).Amount)
	}
	slices.Sort(list)
	return slices.Compact(list)
}

func outputs(s *play.Stage) []sim.Out {
	return slices.DeleteFunc(slices.Clone(s.Outputs()), func(out sim.Out) bool { _, ok := out.Value.(Done); return !ok })
}

func ledger(s *play.Stage) []Entry {
	disk := s.Disk(Bank)
	_, end := disk.Bounds(Ledger)
	list := make([]Entry, end)
	for i := range list {
		read(disk, i, &list[i])
	}
	return list
}

// read leaves the entry empty if the record is of another type.
func read(disk sim.Stored, i int, into *Entry) {
	defer func() { _ = recover() }()
	disk.At(Ledger, i, into)
}

// account is a client's deposits of one amount.
type account struct {
	client sim.ID
	amount int64
}

// books hold the results of a run.
type books struct {
	*play.Stage
	ledger []Entry
	done   []sim.Out
	late   time.Duration // a client that still asks after this time is getting no answer
}

// paid is when each of the account's deposits was accepted.
func (b *books) paid(a account) (at []time.Duration) {
	for _, m := range b.Trial.Accepted {
		if m.Node == a.client && m.Message == (Deposit{a.amount}) {
			at = append(at, m.At)
		}
	}
	return at
}

func (b *books) entries(a account) (list []Entry) {
	for _, e := range b.ledger {
		if e.Client == a.client && e.Amount == a.amount {
			list = append(list, e)
		}
	}
	return list
}

func (b *books) reported(a account) (list []sim.Out) {
	for _, out := range b.done {
		if out.Node == a.client && out.Value.(Done).Amount == a.amount {
			list = append(list, out)
		}
	}
	return list
}

// invented describes a record of the ledger that belongs to no deposit.
func (b *books) invented(entry Entry) *play.Problem {
	write := firstEvent(b.Stage, func(e sim.Event) bool {
		written, _ := e.Value.(Entry)
		return e.Kind == sim.EventWrite && e.Node == Bank && e.Text == Ledger && written == entry
	})
	if _, ok := write.Value.(Entry); !ok {
		return wrongAt(write, unreadable, "the bank appended something other than an Entry to its ledger.")
	}
	return b.traceBack(wrongAt(write, unreadable, "the bank appended %s, but that client made no deposit of that amount.", sim.Show(entry)))
}

// surplus reports a problem if there are more entries than deposits.
func (b *books) surplus(a account) *play.Problem {
	paid, entries := b.paid(a), b.entries(a)
	if len(entries) <= len(paid) {
		return nil
	}
	for _, entry := range entries {
		copies := slices.DeleteFunc(slices.Clone(entries), func(e Entry) bool { return e != entry })
		if len(copies) > 1 {
			return wrongAt(b.write(entry, len(copies)-1), twice, "the bank credited %s's request %d more than once. Expected credit: %d. Yours: %d.",
				b.name(a), entry.Number, a.amount, a.amount*int64(len(copies)))
		}
	}
	return wrongAt(b.write(entries[len(paid)], 1), renumbered, "the bank credited %s's deposit of %d again under another number. Expected entries: %d. Yours: %d.",
		b.name(a), a.amount, len(paid), len(entries))
}

// write returns the nth write of an entry, counting from the end because crashes may have undone earlier ones.
func (b *books) write(entry Entry, n int) (write sim.Event) {
	for _, e := range slices.Backward(b.Events()) {
		if e.Kind == sim.EventWrite && e.Text == Ledger && e.Value == any(entry) && n > 0 {
			write, n = e, n-1
		}
	}
	return write
}

// lack reports a problem if there are fewer entries than deposits.
func (b *books) lack(a account) *play.Problem {
	paid, entries, reports := b.paid(a), b.entries(a), b.reported(a)
	if len(entries) >= len(paid) {
		return nil
	}
	kind, at := missing, paid[len(paid)-1]
	if len(reports) <= len(entries) {
		kind = b.undone(a.client)
	}
	for _, e := range b.Events() {
		// An answer may name another deposit's entry.
		if r, ok := e.Value.(Reply); ok && e.Kind == sim.EventDeliver && e.Node == a.client && r.Receipt >= 0 && r.Receipt < len(b.ledger) {
			switch entry := b.ledger[r.Receipt]; {
			case entry.Client != a.client:
				kind, at = taken, e.At
			case entry.Number != r.Number && kind != taken:
				kind, at = mistaken, e.At
			}
		}
	}
	return play.Wrong(at, kind, "a deposit of %d by %s was never credited. Expected entries: %d. Yours: %d.",
		a.amount, b.name(a), len(paid), len(entries)).Blame(a.client, play.LastStep)
}

// answered says whether the bank has told the client that the entry is made, in a step or later.
func (b *books) answered(entry Entry, step uint64) bool {
	return slices.ContainsFunc(b.Events(), func(e sim.Event) bool {
		r, ok := e.Value.(Reply)
		return ok && e.Kind == sim.EventSend && e.Step >= step && e.Peer == entry.Client && r.Number == entry.Number
	})
}

// reports checks that there is exactly one correct Done for each deposit.
func (b *books) reports(a account) *play.Problem {
	paid, reports, seen := b.paid(a), b.reported(a), map[int]bool{}
	if len(reports) > len(paid) {
		extra := reports[len(paid)]
		return play.Wrong(extra.At, repeated, "%s output Done too often for deposits of %d. Expected: %d. Yours: %d.",
			b.name(a), a.amount, len(paid), len(reports)).Blame(a.client, extra.Step)
	}
	for _, out := range reports {
		i := out.Value.(Done).Receipt
		if i < 0 || i >= len(b.ledger) || seen[i] || b.ledger[i].Client != a.client || b.ledger[i].Amount != a.amount {
			return play.Wrong(out.At, misread, "%s reported a deposit of %d with receipt %d, which is not the index of that deposit's entry.",
				b.name(a), a.amount, i).Blame(a.client, out.Step)
		}
		seen[i] = true
	}
	if len(reports) < len(paid) {
		return play.Wrong(paid[len(paid)-1]+time.Second, b.undone(a.client), "%s never output Done for a deposit of %d that is in the ledger.",
			b.name(a), a.amount).Blame(a.client, play.LastStep)
	}
	return nil
}

// undone works out from the client's messages why a deposit was not completed.
func (b *books) undone(client sim.ID) string {
	asked, latest, answered, restarted := map[Request]bool{}, time.Duration(0), false, false
	for _, e := range b.Events() {
		r, ok := e.Value.(Request)
		if ok && e.Kind == sim.EventSend && e.Node == client {
			asked[r], latest, answered, restarted = true, e.At, false, false
		}
		restarted = restarted || e.Kind == sim.EventStart && e.Node == client && len(asked) > 0
		answered = answered || e.Kind == sim.EventDeliver && e.Node == client && e.Peer == Bank
	}
	accepted := 0
	for _, m := range b.Trial.Accepted {
		if m.Node == client {
			accepted++
		}
	}
	switch {
	case latest >= b.late:
		return unanswered
	case restarted:
		return dropped
	case !answered:
		return abandoned
	case len(asked) < accepted:
		return dropped
	}
	return unreported
}

func (b *books) name(a account) string { return nameOf(b.Stage, a.client) }
