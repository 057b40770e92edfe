package locking

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/bft"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// conversation leads a validator through many rounds. What the others say comes in
// any order, twice, late or never. Others[0] lies, and only it is for grey.
//
// A validator may save the votes that it gets, or its decision, and need not. So a
// conversation with crashes has no precommits, and no quorum spans a crash.
type conversation struct {
	*scene
	lies              *bft.Liar
	crashes           bool
	pending           play.Backlog
	prevotes, commits []Vote           // that have come, its own included
	quorums           map[string][]int // the rounds in which all others prevoted a value
	held              Propose          // what its lock makes it propose, but for the round and the votes
	round             int
	began             int    // the number of events before the round
	settled           string // may have been decided: the honest vote for nothing else
	decided           bool
	early             play.Backlog // the votes that came before their round
}

// converse plays a conversation as a new run, unless the run so far has failed.
func converse(s *play.Stage, crashes bool) *play.Problem {
	if s.Passed() {
		bft.Play(s, func(lies *bft.Liar) { playRounds(s, lies, crashes) })
	}
	return s.Problem
}

func playRounds(s *play.Stage, lies *bft.Liar, crashes bool) {
	c := &conversation{scene: enter(s), lies: lies, crashes: crashes, quorums: map[string][]int{}, held: Propose{Value: wish}}
	for c.round = 1; c.round <= 14 && s.Problem == nil; c.round++ {
		c.open()
		end := time.Duration(c.round+1)*Length - 40*ms
		for n := 2 + s.Rand.IntN(16); n > 0 && len(c.pending) > 0 && s.Now() < end; n-- {
			c.hear(c.pending.Draw(s.Rand))
		}
		if crashes && s.Rand.IntN(2) == 0 && s.Now() < end+15*ms {
			c.crash()
		}
		c.pending = c.pending[max(0, len(c.pending)-4):]
	}
	if s.Problem != nil {
		s.Problem.Kind = "conversation" // the step at which a mistake shows depends on the seed
	}
}

// open begins the round, and posts what the others say in it.
func (c *conversation) open() {
	round, liar := c.round, c.Others[0]
	c.began += len(c.EventsFrom(c.began))
	c.begin(round)
	p := Propose{Round: round, Value: cmp.Or(c.settled, []string{"pink", wish}[c.Rand.IntN(2)])}
	if Proposer(round) == c.Me {
		p = c.held
		p.Round = round
		c.Reacts("its turn to propose began", p, c.prevote(p.Value))
	} else {
		if past := c.quorums[p.Value]; len(past) > 0 && c.Rand.IntN(3) > 0 {
			p.ValidRound = past[max(0, len(past)-1-c.Rand.IntN(2))]
			p.Votes = []Vote{{liar, c.Rand.IntN(round + 2), "grey"}}
			for _, id := range c.Others {
				p.Votes = append(p.Votes, Vote{id, p.ValidRound, p.Value})
			}
		}
		c.pending.Post(p, Proposer(round))
	}
	c.pending.Post(Propose{round, "grey", c.Rand.IntN(2) * (round - 1), p.Votes}, liar)
	c.pending.Post(Prevote{round, "grey"}, liar)
	if p.Value != cmp.Or(c.settled, p.Value) || c.Rand.IntN(5) == 0 {
		return
	}
	c.pending.Post(Prevote{round, p.Value}, c.Others...)
	c.quorums[p.Value] = append(c.quorums[p.Value], round)
	if c.crashes {
		return
	}
	c.pending.Post([]any{Prevote{round + 1, p.Value}, Precommit{round + 1, p.Value}, Precommit{round, "grey"}}[c.Rand.IntN(3)], liar)
	if c.Rand.IntN(20) < round {
		c.settled = p.Value
		c.pending.Post(Precommit{round, p.Value}, c.Others...)
	}
}

// crash restarts the validator, and tempts it to cast the votes of this round again.
func (c *conversation) crash() {
	c.Reboot(c.Me)
	c.Request(c.Me, Wish{wish})
	if c.hasPrevoted() && Proposer(c.round) != c.Me {
		c.hear(Propose{Round: c.round, Value: c.held.Value}, Proposer(c.round))
	}
	if c.held.ValidRound == c.round {
		for _, id := range c.Others {
			c.hear(Prevote{c.round, c.held.Value}, id)
		}
	}
}

func (c *conversation) prevote(value string) Prevote {
	c.prevotes = append(c.prevotes, Vote{c.Me, c.round, value})
	return Prevote{c.round, value}
}

// hear delivers a message, and expects all that has become due with it.
func (c *conversation) hear(message any, from sim.ID) {
	if from == c.Others[0] && !casts(c.lies, message) {
		return
	}
	var due, ballots []any
	var about Vote
	opens := false
	switch m := message.(type) {
	case Propose:
		about = Vote{from, m.Round, m.Value}
		proven := m.Value != "grey" || m.ValidRound == 0
		against := c.held.ValidRound > 0 && m.Value != c.held.Value
		open := m.Round == c.round && from == Proposer(m.Round) && !c.hasPrevoted()
		if open && proven && (!against || m.ValidRound > c.held.ValidRound) {
			due, opens = append(due, c.prevote(m.Value)), against
		}
	case Prevote:
		if about = (Vote{from, m.Round, m.Value}); !slices.Contains(c.prevotes, about) {
			c.prevotes = append(c.prevotes, about)
		}
	case Precommit:
		about = Vote{from, m.Round, m.Value}
		c.commits = append(c.commits, about)
	}
	proof := slices.DeleteFunc(slices.Clone(c.prevotes), func(v Vote) bool { return v != Vote{v.From, c.round, about.Value} })
	if len(proof) == 3 && c.held.ValidRound < c.round {
		c.held, c.commits = Propose{0, about.Value, c.round, nil}, append(c.commits, Vote{c.Me, c.round, about.Value})
		due = append(due, Precommit{c.round, about.Value})
		if c.needsLiar(proof, about) {
			ballots = append(ballots, Prevote{Round: c.round})
		}
	}
	if !c.decided && Quorum(c.commits, about.Round, about.Value) {
		if c.needsLiar(c.commits, about) {
			ballots = append(ballots, Precommit{Round: about.Round})
		}
		c.decided, due = true, append(due, Decided{about.Value})
	}
	if about.Round > c.round {
		c.early.Post(message, from)
	}
	c.expect(message, from, due, ballots)
	if opens { // it may have given up its lock, or not: a new one ends the doubt
		c.hear(Prevote{c.round, about.Value}, c.Others[1])
		c.hear(Prevote{c.round, about.Value}, c.Others[2])
	}
}

// expect delivers a message whose due reactions need the liar's vote in these ballots.
func (c *conversation) expect(message any, from sim.ID, due, ballots []any) {
	c.lies.Relies(c.Stage, func() []any {
		c.deliver(message, from, due)
		if _, ok := message.(Propose); ok && !c.hasPrevoted() {
			return nil // its prevote needs nobody else's
		}
		return ballots
	})
}

// casts notes a message of the liar, and reports whether to deliver it.
func casts(lies *bft.Liar, message any) bool {
	switch m := message.(type) {
	case Prevote:
		return lies.Casts(Prevote{Round: m.Round}, m.Value)
	case Precommit:
		return lies.Casts(Precommit{Round: m.Round}, m.Value)
	}
	return true
}

// needsLiar reports whether the honest votes for a round and value fall short of a quorum.
func (c *conversation) needsLiar(votes []Vote, about Vote) bool {
	honest := slices.DeleteFunc(slices.Clone(votes), func(v Vote) bool { return v.From == c.Others[0] })
	return !Quorum(honest, about.Round, about.Value)
}

// deliver expects the due reactions to a message. They may depend on early votes, so those come again.
func (c *conversation) deliver(message any, from sim.ID, due []any) {
	locking := Prevote{c.round, c.held.Value}
	deciding := Precommit{c.round, c.settled}
	if m, ok := message.(Precommit); ok {
		deciding = m // its round may be over
	}
	for _, line := range c.early {
		if len(due) > 0 && (line.Message == locking || line.Message == deciding) {
			c.Tell(line.Message, line.From)
		}
	}
	c.Deliver(message, from, fmt.Sprintf("in round %d", c.round), due...)
}

// hasPrevoted reports whether the validator has prevoted in this round, whether it had to or not.
func (c *conversation) hasPrevoted() bool {
	return slices.ContainsFunc(c.EventsFrom(c.began), func(e sim.Event) bool {
		m, ok := e.Value.(Prevote)
		return ok && e.Node == c.Me && e.Kind == sim.EventSend && m.Round == c.round
	})
}
