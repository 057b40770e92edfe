package fullnode

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/coin"
	"github.com/faultline-go/faultline/pkg/exercise/coin/internal/script"
	"github.com/faultline-go/faultline/pkg/exercise/internal/turns"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// session is one run in which scripted peers talk to the student's node. In its methods,
// an event is a phrase such as "a block on a side branch".
type session struct {
	script.Talk
	chain script.Chain   // what the node must be following
	pool  []coin.Payment // what must be in its pool

	answered time.Duration // when it last answered an Ask
}

func scripted(run func(*session)) func(*play.Stage) *play.Problem {
	return func(stage *play.Stage) *play.Problem {
		run(&session{Talk: script.Talk{Dialogue: stage.Alone(stage.Student, "Node")}})
		return stage.Problem
	}
}

func (s *session) between(least, most int) int { return script.Between(s.Rand, least, most) }

// add returns a chain with one more block of the lowest difficulty.
func (s *session) add(c script.Chain, payments ...coin.Payment) script.Chain {
	return c.Add(s.Rand, coin.MinDifficulty, payments...)
}

// sends delivers a message, and returns what the node sends in reaction.
func (s *session) sends(from sim.ID, message any) []sim.Event {
	return turns.Only(sim.EventSend, s.Reaction(from, message))
}

// ask returns a node's Answer.
func ask(t script.Talk) (answer coin.Answer) {
	outputs := turns.Only(sim.EventOutput, t.Reaction(sim.Outside, coin.Ask{}))
	ok := len(outputs) == 1
	if ok {
		answer, ok = outputs[0].Value.(coin.Answer)
	}
	if !ok {
		t.Fail(t.Now(), "no answer", "the node did not output exactly one Answer for an Ask.")
	}
	return answer
}

func (s *session) ask() coin.Answer {
	answer := ask(s.Talk)
	s.answered = s.Now()
	return answer
}

// believes compares the node's tip, accounts and pool with the session's.
func (s *session) believes(symptom, event string) {
	answer := s.ask()
	if s.onChain(answer, symptom, event); !slices.Equal(answer.Pool, s.pool) {
		s.Fail(s.Now(), symptom+": pool", "the node has the wrong pool after %s. %s.", event, script.Mismatch(answer.Pool, s.pool))
	}
}

func (s *session) onChain(answer coin.Answer, symptom, event string) {
	if answer.Tip != s.chain.Tip() {
		s.Fail(s.Now(), symptom+": tip", "the node has the wrong tip after %s. Expected: %q, at height %d. Yours: %q.", event, s.chain.Tip(), len(s.chain), answer.Tip)
	} else if wrong := script.Difference(answer.State, s.chain.State()); wrong != "" {
		s.Fail(s.Now(), symptom+": state", "after %s, the node has the right tip, but %s.", event, wrong)
	}
}

// only notes a problem if the node has sent anything but these messages, or one of them twice to the same peer.
func (s *session) only(sent []sim.Event, symptom, event string, allowed ...any) {
	for i, e := range sent {
		if !slices.ContainsFunc(allowed, func(m any) bool { return same(m, e.Value) }) || e.Peer == s.Me {
			s.Fail(e.At, symptom+": sends", "after %s, the node should not have sent %s to %s.", event, show(e.Value), s.Name(e.Peer))
		} else if slices.ContainsFunc(sent[:i], func(f sim.Event) bool { return f.Peer == e.Peer && same(f.Value, e.Value) }) {
			s.Fail(e.At, symptom+": repeats", "after %s, the node sent %s to %s twice.", event, show(e.Value), s.Name(e.Peer))
		}
	}
}

// relays notes a problem unless the message has gone to every peer but the one that it came from.
func (s *session) relays(sent []sim.Event, message any, from sim.ID, symptom, event string) {
	for _, id := range s.Others {
		if id != from && !slices.ContainsFunc(sent, func(e sim.Event) bool { return e.Peer == id && same(e.Value, message) }) {
			s.Fail(s.Now(), symptom+": silent", "after %s, the node did not send %s to %s.", event, show(message), s.Name(id))
		}
	}
}

// same compares a message of the script with any message.
func same(ours, other any) bool {
	switch ours := ours.(type) {
	case coin.Block:
		b, ok := other.(coin.Block)
		return ok && ours.Equal(b)
	case coin.Payment, coin.Want:
		return other == ours
	}
	return false
}

func show(message any) string {
	if p, ok := message.(coin.Payment); ok {
		return fmt.Sprintf("the payment [%v]", p)
	}
	if _, ok := message.(coin.Report); ok {
		return "a Report"
	}
	return sim.Show(message)
}

// anybody returns a peer, or sim.Outside.
func (s *session) anybody() sim.ID {
	if s.Rand.Bool(.3) {
		return sim.Outside
	}
	return s.Peer()
}

// admits sends payments that the node must add to its pool and relay.
func (s *session) admits(symptom, event string, payments ...coin.Payment) {
	for _, p := range payments {
		from := s.anybody()
		sent := s.sends(from, p)
		s.pool = append(slices.Clip(s.pool), p)
		s.believes(symptom, event)
		s.relays(sent, p, from, symptom, event)
		s.only(sent, symptom, event, p)
	}
}

// ignores sends a message that must have no effect.
func (s *session) ignores(message any, symptom, event string) {
	sent := s.sends(s.Peer(), message)
	s.believes(symptom, event)
	s.only(sent, symptom, event)
}

// switches sends a block after which the node must follow the chain, and have the pool.
// The node may also relay the other blocks that have been connected.
func (s *session) switches(b coin.Block, to script.Chain, pool []coin.Payment, symptom, event string, connected ...coin.Block) {
	from := s.Peer()
	sent := s.sends(from, b)
	s.chain, s.pool = to, pool
	s.believes(symptom, event)
	s.relays(sent, to.Last(), from, symptom, event)
	allowed := []any{b, to.Last()}
	for _, b := range connected {
		allowed = append(allowed, b)
	}
	s.only(sent, symptom, event, allowed...)
}

// adopts sends the last block of a chain, which must become the tip.
func (s *session) adopts(c script.Chain, pool []coin.Payment, symptom, event string) {
	s.switches(c.Last(), c, pool, symptom, event)
}

// extend makes the node's chain one block longer, in checks whose subject is something else.
func (s *session) extend(payments ...coin.Payment) {
	s.adopts(s.add(s.chain, payments...), s.pool, "extend", "a valid block on top of its tip")
}

// lengthen extends the node's chain to the given length. The first new block empties the pool,
// whose signatures the node would otherwise verify again for every block.
func (s *session) lengthen(length int) {
	s.adopts(s.add(s.chain, s.pool[:min(len(s.pool), coin.MaxPayments)]...), nil, "confirmed", "a block with all payments in its pool")
	long := s.chain.Grow(s.Rand, length-len(s.chain))
	for _, b := range long[len(s.chain):] {
		s.sends(s.Peer(), b)
	}
	s.chain = long
}

// keeps sends valid blocks that do not give their branch more work than the node's chain has.
func (s *session) keeps(event string, blocks ...coin.Block) {
	for i, b := range blocks {
		sent := s.sends(s.Peer(), b)
		if i < 4 || i == len(blocks)-1 {
			s.believes("side branch", event)
		}
		s.only(sent, "side branch", event, b)
	}
}

// holds sends a block whose parent the node has not connected. It must ask for the missing block.
func (s *session) holds(b coin.Block, missing coin.Hash, symptom, event string) {
	from, want := s.Peer(), coin.Want{Block: missing}
	sent := s.sends(from, b)
	if len(sent) == 0 {
		s.Fail(s.Now(), symptom+": silent", "the node asked for nothing after %s. Expected: %s.", event, show(want))
	} else if !same(want, sent[0].Value) {
		s.Fail(sent[0].At, symptom+": sends", "the node sent the wrong message after %s. Expected: %s. Yours: %s.", event, show(want), show(sent[0].Value))
	} else if s.only(sent, symptom, event, want); len(sent) > 1 || sent[0].Peer != from {
		s.Fail(s.Now(), "asks others", "after %s, the node sent a Want to a peer other than the sender, %s.", event, s.Name(from))
	}
}

// serves asks for a block, which the node must send back.
func (s *session) serves(b coin.Block, symptom, which string) {
	from, event := s.Peer(), "a Want for "+which
	sent := s.sends(from, coin.Want{Block: b.Hash()})
	if s.only(sent, symptom, event, b); len(sent) != 1 || sent[0].Peer != from {
		s.Fail(s.Now(), symptom+": silent", "the node did not reply to %s, and only to that peer, when it got %s.", s.Name(from), event)
	}
}

// mines orders a block, which must hold the payments. The rest must stay in the pool.
func (s *session) mines(payments, rest []coin.Payment, symptom, event string) {
	order := coin.Mine{Miner: []coin.Address{coin.Ben, coin.Eve}[s.Rand.IntN(2)], Difficulty: s.between(4, 6), First: s.between(script.Pow2(30), script.Pow2(31)), Attempts: 1 << 20}
	sent := s.sends(sim.Outside, order)
	defer func(before script.Chain) {
		if s.Failed() {
			s.chain = s.add(before) // the rest of the script counts on this block
		}
	}(s.chain)
	blocks := script.To[coin.Block](s.Others[0], sent)
	if len(blocks) == 0 {
		s.Fail(s.Now(), "no block", "the node sent %s no new block after %s, although it had enough attempts.", s.Name(s.Others[0]), event)
		return
	}
	switch b := blocks[0]; {
	case b.Previous != s.chain.Tip():
		s.Fail(s.Now(), "mines elsewhere", "after %s, the new block does not extend the node's tip.", event)
	case deviation(b, order) != "":
		s.Fail(s.Now(), "ignores the order", "after %s, the new block's %s.", event, deviation(b, order))
	case !slices.Equal(b.Payments, payments):
		s.Fail(s.Now(), symptom+": contents", "after %s, the new block holds the wrong payments. %s.", event, script.Mismatch(b.Payments, payments))
	default:
		s.chain, s.pool = s.chain.With(b), rest
		s.believes("mined", event)
		s.relays(sent, b, sim.Outside, "mined", event)
		s.only(sent, "mined", event, b)
	}
}

// deviation describes the first field in which a block does not follow the order, or returns "".
func deviation(b coin.Block, order coin.Mine) string {
	switch {
	case b.Miner != order.Miner:
		return fmt.Sprintf("Miner is %v, but the Mine message asked for %v", b.Miner, order.Miner)
	case b.Difficulty != order.Difficulty:
		return fmt.Sprintf("Difficulty is %d, but the Mine message asked for %d", b.Difficulty, order.Difficulty)
	case b.Nonce < order.First:
		return fmt.Sprintf("Nonce is %d, but the Mine message asked for one from %d up", b.Nonce, order.First)
	}
	return ""
}

// reboots crashes and restarts the node, which must come back with its chain. It may have lost its pool.
func (s *session) reboots(symptom, event string) {
	s.Reboot(s.Me)
	answer := s.ask()
	s.onChain(answer, symptom, event)
	s.pool = answer.Pool
}

// interrupts crashes the node after so many effects of a new block, and lets all its writes
// survive. The node may lose that block, but must keep it when it arrives again.
func (s *session) interrupts(effects int) {
	const event = "a crash in the middle of handling a block"
	next := s.add(s.chain)
	s.Apply(sim.Fault{Kind: sim.FaultCrash, Node: s.Me, Effects: effects, Kept: &effects})
	s.Reaction(s.Peer(), next.Last())
	s.Reboot(s.Me)
	answer := s.ask()
	if answer.Tip == next.Tip() {
		s.chain = next
	}
	s.onChain(answer, "interrupted", event)
	s.sends(s.Peer(), next.Last())
	s.chain = next
	s.reboots("interrupted", event+", that block again, and another restart")
}
