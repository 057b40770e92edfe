package blind

import (
	"math/bits"
	"slices"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

type (
	Vote struct { // also an output; a ballot B is a round times N plus the proposer, and 0 is none
		Slot, B int
		Cmd     Cmd
	}
	Prepare struct{ B, From int }
	Promise struct {
		B     int
		Votes []Vote
	}
	Accept   Vote
	Accepted struct{ Slot, B int }
	Refuse   struct{ B int }
	Beat     struct{ B, Chosen int }
	Fetch    struct{ From int }
	Teach    struct {
		From int
		Cmds []Cmd
	}
	// Outputs.
	Promises struct{ B int }
	Learns   struct {
		Slot int
		Cmd  Cmd
	}
)

type proposal struct {
	cmd  Cmd
	acks uint
}

type Paxos struct {
	Bug      string
	Promised int    // on disk
	Votes    []Vote // on disk, by slot
	Chosen   []Cmd  // the applied prefix
	M        Machine
	Role     string
	B, seen  int
	promises uint
	best     []Vote
	open     []proposal // by slot
}

func put(votes []Vote, v Vote) []Vote {
	for len(votes) <= v.Slot {
		votes = append(votes, Vote{Slot: len(votes)})
	}
	votes[v.Slot] = v
	return votes
}

func (p *Paxos) Start(env sim.Env) {
	env.Disk().Get("promised", &p.Promised)
	_, end := env.Disk().Bounds("votes")
	for i := range end {
		var v Vote
		env.Disk().At("votes", i, &v)
		p.Votes = put(p.Votes, v)
	}
	p.M = p.M.clone()
	p.become(env, "follower")
	patience(env)
}

func (p *Paxos) become(env sim.Env, role string) {
	if p.Role != role {
		p.Role = role
		env.Status(role)
	}
}

// promise reports whether ballot b may go on, and makes sure that no lower one can.
func (p *Paxos) promise(env sim.Env, from sim.ID, b int) bool {
	if b < p.Promised {
		env.Send(from, Refuse{p.Promised})
		return false
	}
	if b > p.Promised {
		p.Promised = b
		env.Disk().Put("promised", b)
		env.Disk().Sync()
		env.Output(Promises{b})
	}
	if b != p.B {
		p.become(env, "follower")
	}
	patience(env)
	return true
}

func (p *Paxos) Timer(env sim.Env, name string) {
	if name == "beat" && p.Role == "leader" {
		broadcast(env, Beat{p.B, len(p.Chosen)})
		for s := len(p.Chosen); s < len(p.open); s++ {
			broadcast(env, Accept{s, p.B, p.open[s].cmd})
		}
		env.SetTimer("beat", 100*ms)
	} else if name == "election" {
		if patience(env); p.Role != "leader" {
			p.B = (max(p.Promised, p.seen)/N+1)*N + int(env.ID())
			p.promises, p.best = 0, nil
			p.become(env, "candidate")
			p.all(env, Prepare{p.B, len(p.Chosen)})
		}
	}
}

// all handles a message itself, and then sends it to the others.
func (p *Paxos) all(env sim.Env, m any) {
	p.Receive(env, env.ID(), m)
	broadcast(env, m)
}

func (p *Paxos) reply(env sim.Env, to sim.ID, m any) {
	if to == env.ID() {
		p.Receive(env, to, m)
	} else {
		env.Send(to, m)
	}
}

func (p *Paxos) propose(env sim.Env, c Cmd) {
	p.open = append(p.open, proposal{cmd: c})
	p.all(env, Accept{len(p.open) - 1, p.B, c})
}

func (p *Paxos) learn(env sim.Env, c Cmd) {
	env.Output(Learns{len(p.Chosen), c})
	p.Chosen = append(p.Chosen, c)
	p.M.apply(env, c, p.Role == "leader")
}

func (p *Paxos) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case consensus.Request:
		if leader := sim.ID(p.Promised % N); p.Role == "leader" {
			p.propose(env, command(from, m))
		} else if p.Promised > 0 && leader != env.ID() {
			env.Send(leader, Forward{command(from, m)})
		}
	case Forward:
		if p.Role == "leader" {
			p.propose(env, m.Cmd)
		}
	case Prepare:
		if before := p.Promised; p.promise(env, from, m.B) {
			votes := slices.Clone(p.Votes[min(m.From, len(p.Votes)):])
			for i, v := range votes {
				if p.Bug == "one-ballot" && v.B > 0 {
					votes[i].B = before // as if one variable held both ballots
				}
			}
			p.reply(env, from, Promise{m.B, votes})
		}
	case Promise:
		if p.Role != "candidate" || m.B != p.B {
			return
		}
		shift := 0
		if p.Bug == "misaligned" && len(m.Votes) > 0 { // a shorter log is compared from its newest end
			shift = max(0, len(p.best)-1-m.Votes[len(m.Votes)-1].Slot)
		}
		for _, v := range m.Votes {
			v.Slot += shift
			if v.Slot >= len(p.best) || v.B > p.best[v.Slot].B {
				p.best = put(p.best, v)
			}
		}
		if p.promises |= 1 << from; bits.OnesCount(p.promises) > N/2 {
			p.become(env, "leader")
			env.Note("leads ballot %d", p.B)
			p.open = make([]proposal, len(p.Chosen))
			for s := len(p.Chosen); s < len(p.best); s++ {
				p.propose(env, p.best[s].Cmd)
			}
			env.SetTimer("beat", 0)
		}
	case Accept:
		if p.promise(env, from, m.B) {
			if m.Slot >= len(p.Votes) || p.Votes[m.Slot] != Vote(m) {
				p.Votes = put(p.Votes, Vote(m))
				env.Disk().Append("votes", Vote(m))
				if p.Bug != "no-sync" {
					env.Disk().Sync()
				}
			}
			env.Output(Vote(m))
			p.reply(env, from, Accepted{m.Slot, m.B})
		}
	case Accepted:
		if p.Role != "leader" || m.B != p.B {
			return
		}
		p.open[m.Slot].acks |= 1 << from
		for s := len(p.Chosen); s < len(p.open) && bits.OnesCount(p.open[s].acks) > N/2; s++ {
			env.Note("learns that slot %d is %v", s, p.open[s].cmd)
			p.learn(env, p.open[s].cmd)
		}
	case Refuse:
		if p.seen = max(p.seen, m.B); m.B > p.B {
			p.become(env, "follower")
		}
	case Beat:
		if !p.promise(env, from, m.B) {
			return
		}
		for s := len(p.Chosen); s < min(m.Chosen, len(p.Votes)) && p.Votes[s].B == m.B; s++ {
			p.learn(env, p.Votes[s].Cmd)
		}
		if len(p.Chosen) < m.Chosen {
			env.Send(from, Fetch{len(p.Chosen)})
		}
	case Fetch:
		if m.From < len(p.Chosen) {
			env.Send(from, Teach{m.From, slices.Clone(p.Chosen[m.From:])})
		}
	case Teach:
		for k, c := range m.Cmds {
			if p.Role == "follower" && m.From+k == len(p.Chosen) {
				p.learn(env, c)
			}
		}
	}
}
