package certificate

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise/internal/bft"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// conversation leads a replica through several views. What the others say comes in any
// order, twice, late or never. Others[0] lies. It alone sends messages for a view too
// early, since a replica may follow two others into a view.
type conversation struct {
	*play.Dialogue
	lies     *bft.Liar
	pending  play.Backlog
	senders  map[any][]sim.ID // of each Prepare and Commit that has come, and of the ViewChanges for each view
	view     uint64
	agreed   string
	prepared string      // the value of its latest Commit
	settled  Certificate // of the two honest others: from then on the value stays
}

// proposal is a valid PrePrepare or NewView, and the Prepare that answers it.
type proposal struct {
	message any
	offers  Prepare
}

func converse(s *play.Stage, lies *bft.Liar, me sim.ID) {
	c := &conversation{Dialogue: newDialogue(s, me), lies: lies, senders: map[any][]sim.ID{}}
	quiet := s.Rand.Uint64N(3) // so many views pass without votes
	for view := uint64(0); view < quiet+6 && s.Problem == nil; view += 1 + s.Rand.Uint64N(5)/4 {
		value, liar := c.open(view), c.Others[0]
		if value == "" || view < quiet {
			continue
		}
		c.pending.Post(Prepare{view, value}, c.Others...)
		if s.Rand.IntN(3) == 0 {
			c.settled = Certificate{view, value, votes(c.Others, view, value)}
			c.pending.Post(Commit{view, value}, c.Others...)
		}
		tricks := []any{Prepare{view, "grey"}, Commit{view, "grey"}, Commit{view, value}, Prepare{view + 1, value}, Commit{view + 1, value}, ViewChange{View: view + 1}}
		for _, i := range s.Rand.Perm(len(tricks))[:3] {
			c.pending.Post(tricks[i], liar)
		}
		c.deliver(min(4+s.Rand.IntN(24), 18)) // view 0 has time for no more
	}
	if s.Problem != nil {
		s.Problem.Kind = "conversation" // the step at which a mistake shows depends on the seed
	}
}

// open takes the replica to a view, by its timer or by the proposal. It returns the
// value that the others agree to there; "": the view has not begun.
func (c *conversation) open(view uint64) string {
	leader, liar := Leader(view), c.Others[0]
	for waits := leader == c.Me || c.Rand.IntN(3) > 0; waits && c.view < view; {
		c.view, c.agreed = c.view+1, ""
		expire(c.Dialogue, c.view)
	}
	asked := changes(c.Others, view, forgery(c.Rand, view), c.settled, c.settled)
	if view > 0 {
		for _, a := range asked {
			c.pending.Post(ViewChange{view, a.Prepared}, a.From)
		}
		c.pending.Post([]any{PrePrepare{"grey"}, NewView{view, asked[:2], "grey"}}[c.Rand.IntN(2)], liar)
	}
	if leader == c.Me {
		if view == 0 {
			c.Reacts("its client's request", PrePrepare{wishes[0]}, c.agree(wishes[0]))
		}
		c.deliver(12)
		return c.agreed
	}
	value := cmp.Or(c.settled.Value, wishes[c.Rand.IntN(2)])
	offer := Prepare{view, value}
	if leader == liar && c.settled.Value == "" && c.Rand.IntN(2) == 0 {
		offer.Value = "grey"
	}
	p := proposal{NewView{view, asked, offer.Value}, offer}
	if view == 0 {
		p.message = PrePrepare{offer.Value}
	}
	c.pending.Post(p, leader)
	if c.view < view {
		overtake(c.Dialogue, c.view, p.message.(NewView))
		c.view = view
		c.agree(offer.Value)
	}
	return value
}

// deliver delivers up to n pending messages.
func (c *conversation) deliver(n int) {
	for ; n > 0 && len(c.pending) > 0 && c.Problem == nil; n-- {
		c.hear(c.pending.Draw(c.Rand))
	}
}

// count notes a vote, and returns it.
func (c *conversation) count(vote any, from sim.ID) any {
	if !slices.Contains(c.senders[vote], from) {
		c.senders[vote] = append(c.senders[vote], from)
	}
	return vote
}

func (c *conversation) agree(value string) any {
	c.agreed = value
	return c.count(Prepare{c.view, value}, c.Me)
}

// hear delivers a message, and expects all that has become due with it.
func (c *conversation) hear(message any, from sim.ID) {
	if from == c.Others[0] && !casts(c.lies, message) {
		return
	}
	var offers Prepare
	var due, ballots []any
	switch m := message.(type) {
	case proposal:
		message, offers = m.message, m.offers
	case Prepare, Commit:
		c.count(m, from)
	case ViewChange:
		c.count(m.View, from)
	}
	if c.agreed == "" && Leader(c.view) == c.Me && len(c.senders[c.view]) == 2 {
		value := cmp.Or(c.settled.Value, c.prepared, wishes[c.Me])
		due = append(due, NewView{View: c.view, Value: value}, c.agree(value))
	} else if c.agreed == "" && offers.Value != "" && offers.View == c.view {
		due = append(due, c.agree(offers.Value))
	}
	commit, _ := message.(Commit)
	if own, ids := (Commit{c.view, c.agreed}), c.senders[Prepare{c.view, c.agreed}]; len(ids) >= 3 && !slices.Contains(c.senders[own], c.Me) {
		commit, c.prepared = own, c.agreed
		due = append(due, c.count(own, c.Me))
		if c.needsLiar(ids) {
			ballots = append(ballots, Prepare{View: c.view})
		}
	}
	// It must decide only in a view in which it commits, since the views never end.
	if ids := c.senders[commit]; len(ids) >= 3 && commit.View == c.view && slices.Contains(ids, c.Me) && len(c.Outputs()) == 0 {
		due = append(due, Decided{commit.Value})
		if c.needsLiar(ids) {
			ballots = append(ballots, Commit{View: c.view})
		}
	}
	c.lies.Relies(c.Stage, func() []any {
		c.Deliver(message, from, fmt.Sprintf("in view %d", c.view), due...)
		return ballots
	})
}

// casts notes a message of the liar, and reports whether to deliver it.
func casts(lies *bft.Liar, message any) bool {
	switch m := message.(type) {
	case Prepare:
		return lies.Casts(Prepare{View: m.View}, m.Value)
	case Commit:
		return lies.Casts(Commit{View: m.View}, m.Value)
	}
	return true
}

// needsLiar reports whether a quorum would be too small without the liar.
func (c *conversation) needsLiar(voters []sim.ID) bool {
	return len(voters) == 3 && slices.Contains(voters, c.Others[0])
}

func votes(from []sim.ID, view uint64, value string) (list []Vote) {
	for _, id := range from {
		list = append(list, Vote{id, view, value})
	}
	return list
}
