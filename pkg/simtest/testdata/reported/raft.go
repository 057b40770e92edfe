package reported

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

type (
	Entry struct {
		Term      int
		Client    sim.ID
		Op        uint64
		Kind, Key string
		N         int64
	}
	Ask    struct{ Term, Len, LastTerm int }
	Vote   struct{ Term int }
	Append struct {
		Term, Prev, PrevTerm, Commit, Round int
		Entries                             []Entry
	}
	Ack struct {
		Term, Len, Round int
		OK               bool
	}
	Elected struct{ Term int }
	read    struct {
		client       sim.ID
		op           uint64
		key          string
		index, round int
	}
)

// Raft is a key-value store with ReadIndex. It is correct if bug is empty.
type Raft struct {
	bug, role                    string
	term, commit, applied, round int
	voted                        sim.ID
	leader                       sim.ID
	votes                        []sim.ID
	log                          []Entry
	next, match, heard           [7]int
	reads                        []read
	data                         map[string]int64
	last                         map[sim.ID]consensus.Reply
}

func (r *Raft) Start(env sim.Env) {
	r.voted, r.leader, r.data, r.last = -1, -1, map[string]int64{}, map[sim.ID]consensus.Reply{}
	env.Disk().Get("term", &r.term)
	if r.bug != "vote-not-saved" {
		env.Disk().Get("voted", &r.voted)
	}
	env.Disk().Get("log", &r.log)
	r.become(env, "follower")
	r.wait(env)
}

func (r *Raft) save(env sim.Env) {
	env.Disk().Put("term", r.term)
	env.Disk().Put("voted", r.voted)
	env.Disk().Put("log", r.log)
	env.Disk().Sync()
}

func (r *Raft) become(env sim.Env, role string) {
	if r.role != role {
		r.role, r.reads = role, nil
		env.Status(role)
	}
}

func (r *Raft) wait(env sim.Env) {
	env.SetTimer("tick", 150*ms+time.Duration(env.Rand().IntN(150))*ms)
}

func (r *Raft) termAt(n int) int {
	if n == 0 {
		return 0
	}
	return r.log[n-1].Term
}

func (r *Raft) Timer(env sim.Env, _ string) {
	if r.role == "leader" {
		r.broadcast(env)
		return
	}
	r.term, r.voted, r.leader, r.votes = r.term+1, env.ID(), -1, []sim.ID{env.ID()}
	r.become(env, "candidate")
	r.save(env)
	for _, p := range env.Peers() {
		env.Send(p, Ask{r.term, len(r.log), r.termAt(len(r.log))})
	}
	r.wait(env)
}

func (r *Raft) broadcast(env sim.Env) {
	r.round++
	for _, p := range env.Peers() {
		r.send(env, p)
	}
	env.SetTimer("tick", 50*ms)
}

// send passes on at most two entries.
func (r *Raft) send(env sim.Env, p sim.ID) {
	n := r.next[p]
	env.Send(p, Append{r.term, n, r.termAt(n), r.commit, r.round, slices.Clone(r.log[n:min(n+2, len(r.log))])})
}

func (r *Raft) see(env sim.Env, term int) {
	if term > r.term {
		if r.role == "leader" {
			r.wait(env)
		}
		r.term, r.voted, r.leader = term, -1, -1
		r.become(env, "follower")
		r.save(env)
	}
}

func (r *Raft) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case consensus.Request:
		if r.role == "leader" {
			r.request(env, from, m)
		} else if r.leader >= 0 {
			env.Send(r.leader, consensus.Forward{Client: from, Request: m})
		}
	case consensus.Forward:
		if r.role == "leader" {
			r.request(env, m.Client, m.Request)
		}
	case Ask:
		r.see(env, m.Term)
		mine := r.termAt(len(r.log))
		upToDate := m.LastTerm > mine || m.LastTerm == mine && m.Len >= len(r.log)
		if m.Term == r.term && (r.voted < 0 || r.voted == from) && upToDate {
			r.voted = from
			r.save(env)
			r.wait(env)
			env.Send(from, Vote{r.term})
		}
	case Vote:
		stale := m.Term != r.term && r.bug != "stale-vote"
		repeated := slices.Contains(r.votes, from) && r.bug != "vote-counted-twice"
		if r.role != "candidate" || stale || repeated {
			return
		}
		if r.votes = append(r.votes, from); len(r.votes) >= majority(env) {
			r.become(env, "leader")
			env.Output(Elected{r.term})
			for _, p := range env.Peers() {
				r.next[p], r.match[p], r.heard[p] = len(r.log), 0, 0
			}
			r.log = append(r.log, Entry{Term: r.term})
			r.save(env)
			r.broadcast(env)
		}
	case Append:
		r.see(env, m.Term)
		if m.Term < r.term {
			env.Send(from, Ack{Term: r.term, Len: len(r.log)})
			return
		}
		r.become(env, "follower")
		r.leader = from
		r.wait(env)
		if m.Prev > len(r.log) || r.termAt(m.Prev) != m.PrevTerm {
			env.Send(from, Ack{r.term, r.commit, m.Round, false})
			return
		}
		for i, e := range m.Entries {
			if at := m.Prev + i; at >= len(r.log) || r.log[at].Term != e.Term {
				r.log = append(r.log[:at], m.Entries[i:]...)
				r.save(env)
				break
			}
		}
		known := m.Prev + len(m.Entries)
		env.Send(from, Ack{r.term, known, m.Round, true})
		if r.bug == "commits-unchecked" {
			known = len(r.log)
		}
		r.commit = max(r.commit, min(m.Commit, known))
		r.apply(env)
	case Ack:
		r.see(env, m.Term)
		if r.role != "leader" || m.Term != r.term || m.Round == 0 {
			return
		}
		r.heard[from] = max(r.heard[from], m.Round)
		if !m.OK {
			r.next[from] = min(r.next[from], max(r.match[from], m.Len))
		} else if m.Len > r.match[from] {
			if r.match[from], r.next[from] = m.Len, m.Len; m.Len < len(r.log) {
				r.send(env, from)
			}
		}
		for n := r.commit + 1; n <= len(r.log); n++ {
			if r.termAt(n) == r.term && reached(env, r.match, n) {
				r.commit = n
			}
		}
		r.apply(env)
		r.reads = slices.DeleteFunc(r.reads, func(q read) bool {
			ready := reached(env, r.heard, q.round) && r.applied >= q.index
			if ready {
				env.Send(q.client, consensus.Reply{Op: q.op, Answer: consensus.Value{Value: r.data[q.key]}})
			}
			return ready
		})
	}
}

// reached reports whether a majority, with this node, has a value of at least n.
func reached(env sim.Env, of [7]int, n int) bool {
	count := 1
	for _, p := range env.Peers() {
		if of[p] >= n {
			count++
		}
	}
	return count >= majority(env)
}

func (r *Raft) request(env sim.Env, client sim.ID, q consensus.Request) {
	switch c := q.Command.(type) {
	case consensus.Get:
		if r.termAt(r.commit) != r.term && r.bug != "early-read" {
			return
		}
		r.reads = append(r.reads, read{client, q.Op, c.Key, r.commit, r.round + 1})
	case consensus.Put:
		r.log = append(r.log, Entry{r.term, client, q.Op, "put", c.Key, c.Value})
		r.save(env)
	case consensus.Add:
		r.log = append(r.log, Entry{r.term, client, q.Op, "add", c.Key, c.Amount})
		r.save(env)
	}
	r.broadcast(env)
}

func (r *Raft) apply(env sim.Env) {
	for ; r.applied < r.commit; r.applied++ {
		e := r.log[r.applied]
		if e.Op > r.last[e.Client].Op {
			if e.Kind == "put" {
				r.data[e.Key] = 0
			}
			r.data[e.Key] += e.N
			r.last[e.Client] = consensus.Reply{Op: e.Op, Answer: consensus.Value{Value: r.data[e.Key]}}
		}
		if e.Op > 0 && r.role == "leader" && r.last[e.Client].Op == e.Op {
			env.Send(e.Client, r.last[e.Client])
		}
	}
}

// raftSpec checks linearizability, one leader in a term, and equal committed entries.
func raftSpec(bug string, nodes int) simtest.Spec {
	return simtest.Spec{
		Nodes: nodes, New: func(sim.ID) sim.Node { return &Raft{bug: bug} },
		Faults: everything, Clients: &simtest.Clients{},
		Invariant: func(s simtest.State) error {
			var terms []Elected
			for _, out := range s.Outputs() {
				if e, ok := out.Value.(Elected); ok {
					if slices.Contains(terms, e) {
						return fmt.Errorf("term %d has two leaders", e.Term)
					}
					terms = append(terms, e)
				}
			}
			var longest []Entry
			for id := range sim.ID(nodes) {
				if !s.Up(id) {
					continue
				}
				r := s.Node(id).(*Raft)
				if n := min(r.commit, len(longest)); r.commit > len(r.log) || n > 0 && r.log[n-1] != longest[n-1] {
					return fmt.Errorf("node %d has other committed entries", id)
				}
				if r.commit > len(longest) {
					longest = r.log[:r.commit]
				}
			}
			return nil
		},
	}
}
