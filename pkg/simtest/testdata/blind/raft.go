package blind

import (
	"math/bits"
	"slices"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

type (
	Entry struct {
		Term int
		Cmd  Cmd
	}
	Snapshot struct {
		Index, Term int
		M           Machine
	}
	Hard struct {
		Term int
		Vote sim.ID
	}
	AskVote struct{ Term, Last, LastTerm int }
	Ballot  struct {
		Term int
		Yes  bool
	}
	Append struct {
		Term, Prev, PrevTerm, Commit int
		Entries                      []Entry
	}
	Install struct {
		Term int
		Snap Snapshot
	}
	Ack struct {
		Term  int
		OK    bool
		Index int // what matches, or where to try again
	}
	// Outputs.
	Leads   struct{ Term int }
	Votes   Hard
	Applies struct {
		Index  int
		Entry  Entry
		InTerm int
	}
)

// Durable is what a Raft server keeps on its disk.
type Durable struct {
	Hard
	Snap Snapshot
	Log  []Entry // the entries after the snapshot
}

func (d *Durable) last() int      { return d.Snap.Index + len(d.Log) }
func (d *Durable) at(i int) Entry { return d.Log[i-d.Snap.Index-1] }
func (d *Durable) termAt(i int) int {
	if i == d.Snap.Index {
		return d.Snap.Term
	} else if i < d.Snap.Index || i > d.last() {
		return -1
	}
	return d.at(i).Term
}

func load(disk sim.Stored) (d Durable) {
	d.Vote = -1
	disk.Get("hard", &d.Hard)
	disk.Get("snap", &d.Snap)
	first, end := disk.Bounds("log") // record i is entry i+1
	var e Entry
	if d.Snap.Index > first && disk.At("log", d.Snap.Index-1, &e) && e.Term != d.Snap.Term {
		return d // the log is from before an installed snapshot
	}
	for i := d.Snap.Index; i < end; i++ {
		var e Entry
		if !disk.At("log", i, &e) {
			break
		}
		d.Log = append(d.Log, e)
	}
	return d
}

type Raft struct {
	Bug string
	Durable
	Role            string
	Commit, Applied int
	M               Machine
	leader          sim.ID
	votes           uint
	clash           int
	next, match     [N]int
}

func (r *Raft) Start(env sim.Env) {
	r.Durable = load(env.Disk())
	env.Disk().Get("clash", &r.clash)
	r.trim(env)
	r.M, r.Commit, r.Applied, r.leader = r.Snap.M.clone(), r.Snap.Index, r.Snap.Index, -1
	r.become(env, "follower")
	patience(env)
}

func (r *Raft) trim(env sim.Env) {
	if len(r.Log) == 0 {
		first, _ := env.Disk().Bounds("log")
		env.Disk().Keep("log", first, first)
	}
	env.Disk().Keep("log", r.Snap.Index, r.last())
	env.Disk().Sync()
}

func (r *Raft) become(env sim.Env, role string) {
	if r.Role != role {
		r.Role = role
		env.Status(role)
	}
}

func (r *Raft) save(env sim.Env) {
	env.Disk().Put("hard", r.Hard)
	env.Disk().Sync()
}

func (r *Raft) see(env sim.Env, term int) {
	if term > r.Term {
		if r.Role == "leader" {
			patience(env)
			if r.Bug == "roll-back" {
				r.Log = r.Log[:r.Commit-r.Snap.Index]
				r.trim(env)
			}
		}
		r.Hard, r.leader = Hard{term, -1}, -1
		r.save(env)
		r.become(env, "follower")
	}
}

func (r *Raft) add(env sim.Env, e Entry) {
	r.Log = append(r.Log, e)
	env.Disk().Append("log", e)
}

func (r *Raft) Timer(env sim.Env, name string) {
	if name == "beat" && r.Role == "leader" {
		r.replicateAll(env)
	} else if name == "election" && r.Role != "leader" {
		r.Hard, r.votes, r.leader = Hard{r.Term + 1, env.ID()}, 1<<env.ID(), -1
		r.save(env)
		env.Output(Votes(r.Hard))
		r.become(env, "candidate")
		broadcast(env, AskVote{r.Term, r.last(), r.termAt(r.last())})
		patience(env)
	}
}

func (r *Raft) replicateAll(env sim.Env) {
	for _, p := range env.Peers() {
		r.replicate(env, p)
	}
	env.SetTimer("beat", 100*ms)
}

func (r *Raft) replicate(env sim.Env, p sim.ID) {
	prev := r.next[p] - 1
	if prev < r.Snap.Index {
		env.Send(p, Install{r.Term, r.Snap})
		return
	}
	rest := r.Log[prev-r.Snap.Index:]
	env.Send(p, Append{r.Term, prev, r.termAt(prev), r.Commit, slices.Clone(rest[:min(len(rest), 2)])})
}

func (r *Raft) propose(env sim.Env, c Cmd) {
	r.add(env, Entry{r.Term, c})
	env.Disk().Sync()
	r.match[env.ID()] = r.last()
	r.replicateAll(env)
}

func (r *Raft) follow(env sim.Env, from sim.ID, term int) bool {
	if r.see(env, term); term < r.Term {
		env.Send(from, Ack{Term: r.Term, Index: r.last()})
		return false
	}
	r.become(env, "follower")
	if r.Bug == "forget-vote" && r.leader != from {
		r.Vote = -1
		r.save(env)
	}
	r.leader = from
	patience(env)
	return true
}

func (r *Raft) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case consensus.Request:
		if r.Role == "leader" {
			r.propose(env, command(from, m))
		} else if r.leader >= 0 {
			env.Send(r.leader, Forward{command(from, m)})
		}
	case Forward:
		if r.Role == "leader" {
			r.propose(env, m.Cmd)
		}
	case AskVote:
		r.see(env, m.Term)
		mine := r.termAt(r.last())
		fresh := m.LastTerm > mine || m.LastTerm == mine && m.Last >= r.last()
		yes := m.Term == r.Term && (r.Vote < 0 || r.Vote == from) && fresh
		if yes {
			r.Vote = from
			r.save(env)
			env.Output(Votes(r.Hard))
			patience(env)
		}
		env.Send(from, Ballot{r.Term, yes})
	case Ballot:
		if r.see(env, m.Term); r.Role != "candidate" || m.Term != r.Term || !m.Yes {
			return
		}
		if r.votes |= 1 << from; bits.OnesCount(r.votes) > N/2 {
			r.become(env, "leader")
			env.Note("becomes the leader of term %d", r.Term)
			env.Output(Leads{r.Term})
			for p := range N {
				r.next[p], r.match[p] = r.last()+1, 0
			}
			r.propose(env, Cmd{})
		}
	case Append:
		if !r.follow(env, from, m.Term) {
			return
		}
		if m.Prev < r.Snap.Index {
			env.Send(from, Ack{r.Term, true, r.Commit})
			return
		}
		if r.termAt(m.Prev) != m.PrevTerm || r.clash > 0 && r.clash == m.Prev {
			if r.Bug == "commit-unchecked" {
				r.commit(env, min(m.Commit, r.last()))
			}
			env.Send(from, Ack{r.Term, false, min(m.Prev-1, r.last())})
			return
		}
		for k, e := range m.Entries {
			i := m.Prev + 1 + k
			if i <= r.last() && r.termAt(i) != e.Term {
				env.Note("drops its entries from %d on", i)
				r.Log = r.Log[:i-r.Snap.Index-1]
				env.Disk().Keep("log", r.Snap.Index, i-1)
			}
			if i > r.last() {
				r.add(env, e)
			}
		}
		env.Disk().Sync()
		end := m.Prev + len(m.Entries)
		r.commit(env, min(m.Commit, end))
		env.Send(from, Ack{r.Term, true, end})
	case Install:
		if !r.follow(env, from, m.Term) {
			return
		}
		if m.Snap.Index > r.Commit || r.Bug == "stale-snapshot" && m.Snap.Index >= r.Snap.Index {
			env.Note("installs a snapshot up to entry %d", m.Snap.Index)
			if t := r.termAt(m.Snap.Index); r.Bug == "keep-conflict" && t > 0 && t != m.Snap.Term {
				r.clash = m.Snap.Index // its own entry stays there, and fails every later check
				env.Disk().Put("clash", r.clash)
			}
			r.adopt(env, m.Snap)
			r.Commit = max(r.Commit, m.Snap.Index)
			r.M, r.Applied = m.Snap.M.clone(), r.Commit
		}
		env.Send(from, Ack{r.Term, true, m.Snap.Index})
	case Ack:
		if r.see(env, m.Term); r.Role != "leader" || m.Term != r.Term {
			return
		}
		if !m.OK {
			if n := max(r.match[from], m.Index) + 1; n < r.next[from] {
				r.next[from] = n
				r.replicate(env, from)
			}
			return
		}
		if m.Index > r.match[from] {
			r.match[from], r.next[from] = m.Index, m.Index+1
			sorted := r.match
			slices.Sort(sorted[:])
			if i := sorted[N/2]; r.termAt(i) == r.Term || r.Bug == "old-term" {
				r.commit(env, i)
			}
			if m.Index < r.last() {
				r.replicate(env, from)
			}
		}
	}
}

// adopt stores a snapshot, and keeps the entries after it if the log agrees with it.
func (r *Raft) adopt(env sim.Env, s Snapshot) {
	var rest []Entry
	if r.termAt(s.Index) == s.Term {
		rest = r.Log[s.Index-r.Snap.Index:]
	}
	r.Snap, r.Log = s, rest
	env.Disk().Put("snap", s)
	r.trim(env)
}

func (r *Raft) commit(env sim.Env, upTo int) {
	if upTo > r.Commit && r.Role == "leader" {
		env.Note("commits up to entry %d", upTo)
	}
	r.Commit = max(r.Commit, upTo)
	for r.Applied < r.Commit {
		r.Applied++
		env.Output(Applies{r.Applied, r.at(r.Applied), r.Term})
		r.M.apply(env, r.at(r.Applied).Cmd, r.Role == "leader")
	}
	if r.Applied-r.Snap.Index >= 4 {
		env.Note("takes a snapshot up to entry %d", r.Applied)
		r.adopt(env, Snapshot{r.Applied, r.termAt(r.Applied), r.M.clone()})
	}
}
