package wallet

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
	"github.com/faultline-go/faultline/pkg/exercise/internal/turns"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// session is one run in which scripted full nodes talk to the student's wallet. In its
// methods, an event is a phrase such as "a report with a forged proof".
type session struct {
	script.Talk
	owner   string
	address coin.Address
	paid    []coin.Payment   // what the wallet has been told to pay
	counts  []coin.Confirmed // what it must have reported last, without zeros
	tip     coin.Hash        // of the chain that it had to follow last
}

// alone opens the stage with the student's process, under this name, among three full nodes.
func alone(stage *play.Stage, name, role string) script.Talk {
	stage.Config.Names = slices.Insert([]string{"n0", "n1", "n2"}, int(stage.Student), name)
	return script.Talk{Dialogue: stage.Alone(stage.Student, role)}
}

func withWallet(run func(*session)) func(*play.Stage) *play.Problem {
	return func(stage *play.Stage) *play.Problem {
		s := &session{Talk: alone(stage, "wallet", "Wallet"), owner: []string{"Ann", "Ben"}[stage.Config.Seed%2]}
		s.address = script.Address(s.owner)
		s.Reaction(sim.Outside, coin.Open{Owner: s.owner})
		run(s)
		return stage.Problem
	}
}

func (s *session) add(c script.Chain, payments ...coin.Payment) script.Chain {
	return c.Add(s.Rand, coin.MinDifficulty, payments...)
}

// income returns Eve's payment to the wallet's owner.
func (s *session) income(sequence int) coin.Payment {
	return script.Pay("Eve", s.address, 1+s.Rand.IntN(3), 1, sequence)
}

// pays orders a payment, and returns it.
func (s *session) pays(order coin.Pay, symptom, event string) coin.Payment {
	want := script.Pay(s.owner, order.To, order.Amount, order.Fee, len(s.paid))
	s.paid = append(s.paid, want)
	events := s.Reaction(sim.Outside, order)
	for _, id := range s.Others {
		got := script.To[coin.Payment](id, events)
		switch {
		case len(got) != 1:
			s.Fail(s.Now(), "not sent", "after %s, the wallet did not send exactly one payment to %s. It sent %d.", event, s.Name(id), len(got))
		case string(got[0].Text()) != string(want.Text()):
			s.Fail(s.Now(), symptom, "the wallet sent the wrong payment after %s. Expected: %v. Yours: %v.", event, want, got[0])
		case got[0] != want:
			s.Fail(s.Now(), "signature", "the wallet sent [%v], but its Signature is not the owner's signature of its Text in lower-case hexadecimal.", got[0])
		}
	}
	return want
}

// buys orders a small payment, in checks whose subject is something else.
func (s *session) buys() coin.Payment {
	return s.pays(coin.Pay{To: coin.Shop, Amount: 1 + s.Rand.IntN(5), Fee: s.Rand.IntN(2)}, "sequence", "a Pay message")
}

// honest returns what a full node that follows the chain would report.
func (s *session) honest(c script.Chain) coin.Report {
	return coin.Report{Headers: c.Headers(), Proofs: c.Proofs(s.address)}
}

// tells sends a report, after which the wallet must have the counts of the chain c, in which
// it must not have been able to verify the unproved payments.
func (s *session) tells(r coin.Report, c script.Chain, symptom, event string, unproved ...coin.Payment) {
	var counts []coin.Confirmed
	for i, b := range c {
		for _, p := range b.Payments {
			if (p.From == s.address || p.To == s.address) && !slices.Contains(unproved, p) {
				counts = append(counts, coin.Confirmed{Payment: p, Confirmations: len(c) - i})
			}
		}
	}
	due := slices.DeleteFunc(slices.Clone(counts), func(c coin.Confirmed) bool { return slices.Contains(s.counts, c) })
	for _, old := range s.counts {
		if countOf(counts, old.Payment) == 0 {
			due = append(due, coin.Confirmed{Payment: old.Payment})
		}
	}
	s.counts = counts
	if s.Failed() {
		return
	}
	for _, e := range turns.Only(sim.EventOutput, s.Reaction(s.Peer(), r)) {
		got, _ := e.Value.(coin.Confirmed)
		switch i, right := slices.Index(due, got), countOf(counts, got.Payment); {
		case i >= 0:
			due = slices.Delete(due, i, i+1)
		case got.Confirmations == right: // the rules forbid an output that is no change
		default:
			s.Fail(e.At, symptom+": wrong", "the wallet miscounted [%v] after %s. Expected confirmations: %d. Yours: %d.", got.Payment, event, right, got.Confirmations)
		}
	}
	if len(due) > 0 {
		s.Fail(s.Now(), symptom+": silent", "the wallet output nothing for [%v] after %s. Expected confirmations: %d.", due[0].Payment, event, due[0].Confirmations)
	}
	s.explain(r, c)
	s.tip = c.Tip()
}

// explain gives the debugger the fork tree, if the report has made the check fail. A wallet
// does not output its tip, so the tree shows the report's chain beside the expected one.
func (s *session) explain(r coin.Report, expected script.Chain) {
	if s.Problem == nil {
		return
	}
	cluster.Explain(s.Nodes, func() cluster.Cause {
		tips := []cluster.Tip{{ID: string(expected.Tip()), Mark: cluster.Expected}}
		if n := len(r.Headers); n > 0 {
			tips = append(tips, cluster.Tip{ID: string(r.Headers[n-1].Hash()), Mark: "reported"})
		}
		if s.tip != "" && s.tip != expected.Tip() {
			tips = append(tips, cluster.Tip{ID: string(s.tip), Mark: "previous"})
		}
		return cluster.Cause{Process: s.Me, Blocks: script.Blocks(expected, s.Events()), Tips: tips}
	})
}

func countOf(counts []coin.Confirmed, p coin.Payment) int {
	if i := slices.IndexFunc(counts, func(c coin.Confirmed) bool { return c.Payment == p }); i >= 0 {
		return counts[i].Confirmations
	}
	return 0
}

// follows sends an honest report of a chain that the wallet must then be following.
func (s *session) follows(c script.Chain, symptom, event string) {
	s.tells(s.honest(c), c, symptom, event)
}

// retries waits for one period of the wallet's timer. The wallet must ask every peer for a
// report, and resend its unconfirmed payments.
func (s *session) retries(symptom, situation string) {
	want := slices.DeleteFunc(slices.Clone(s.paid), func(p coin.Payment) bool { return countOf(s.counts, p) > 0 })
	s.News()
	s.Run(time.Second)
	sent := s.Said()
	for _, id := range s.Others {
		if got := script.To[coin.Payment](id, sent); !slices.Equal(got, want) {
			s.Fail(s.Now(), symptom, "the wallet did not resend exactly its unconfirmed payments to %s within a second %s. %s.", s.Name(id), situation, script.Mismatch(got, want))
		}
		if !slices.Contains(script.To[coin.Watch](id, sent), coin.Watch{Address: s.address}) {
			s.Fail(s.Now(), "no watch", "within a second %s, the wallet sent %s no Watch for its address.", situation, s.Name(id))
		}
	}
}

// reboots crashes and restarts the wallet, which forgets its chain and its counts.
func (s *session) reboots() {
	s.Reboot(s.Me)
	s.Reaction(sim.Outside, coin.Open{Owner: s.owner})
	s.counts = nil
}
