// Package blind has Raft, Multi-Paxos and two-phase commit, each with its safety argument as an
// invariant. A language model wrote them, and planted reported bugs only afterwards, so do not
// change the nodes or the invariants.
package blind

import (
	"fmt"
	"math/bits"

	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

var faults = simtest.Faults{Crashes: 3, Partitions: 2, Pauses: 1, Loss: 0.1, Duplication: 0.1, Reordering: 0.1}

// Bugs lists the safety bugs by protocol. The comments name the project and the number of the report.
var Bugs = [][2]string{
	{"raft", "commit-unchecked"}, // ra 508
	{"raft", "old-term"},         // PySyncObj 169
	{"raft", "roll-back"},        // CCF 5674
	{"raft", "stale-snapshot"},   // NuRaft 407
	{"raft", "forget-vote"},      // camunda 5356
	{"paxos", "misaligned"},      // OCons 21
	{"paxos", "one-ballot"},      // epaxos 20
	{"paxos", "no-sync"},         // epaxos 28
	{"commit", "eager-recovery"}, // citus 1030
	{"commit", "expiry"},         // horizontal-scaling-convex 151
}

// Spec returns a protocol's Spec, with or without the invariant that says why it is safe.
func Spec(protocol, bug string, why bool) simtest.Spec {
	s := simtest.Spec{Nodes: N, Faults: faults, Clients: &simtest.Clients{}}
	switch protocol {
	case "raft":
		s.New = func(sim.ID) sim.Node { return &Raft{Bug: bug} }
		if why {
			s.Invariant = raftIsSafe
		}
	case "paxos":
		s.New = func(sim.ID) sim.Node { return &Paxos{Bug: bug} }
		if why {
			s.Invariant = paxosIsSafe
		}
	case "commit":
		s.Nodes, s.Clients, s.Names = Parts+1, nil, []string{"coordinator", "a", "b", "c"}
		s.New = func(id sim.ID) sim.Node {
			if id == 0 {
				return &Coordinator{Bug: bug}
			}
			return &Participant{Bug: bug}
		}
		s.Invariant, s.Eventually = atomic, settled
		if why {
			s.Invariant = commitIsSafe
		}
	}
	return s
}

// fresh returns the index of the first output of the latest event that had any.
func fresh(outs []sim.Out) int {
	i := len(outs)
	for i > 0 && outs[i-1].Step == outs[len(outs)-1].Step {
		i--
	}
	return i
}

// Raft is safe because a server votes once in a term, so a term has one leader; logs that share an
// entry share all before it; and a committed entry is on a majority that elects nobody who lacks it.
func raftIsSafe(s simtest.State) error {
	outs := s.Outputs()
	for i := fresh(outs); i < len(outs); i++ {
		for _, old := range outs[:i] {
			switch n := outs[i].Value.(type) {
			case Leads:
				if o, ok := old.Value.(Leads); ok && o == n {
					return fmt.Errorf("server %d and server %d both lead term %d", old.Node, outs[i].Node, n.Term)
				}
			case Votes:
				if o, ok := old.Value.(Votes); ok && old.Node == outs[i].Node && (o.Term > n.Term || o.Term == n.Term && o != n) {
					return fmt.Errorf("server %d votes for %d in term %d after voting for %d in term %d", old.Node, n.Vote, n.Term, o.Vote, o.Term)
				}
			case Applies:
				if o, ok := old.Value.(Applies); ok && o.Index == n.Index && o.Entry != n.Entry {
					return fmt.Errorf("entry %d is applied as %v by server %d and as %v by server %d", n.Index, o.Entry, old.Node, n.Entry, outs[i].Node)
				}
			}
		}
	}
	var top Applies // the latest committed entry
	for i := range outs {
		if a, ok := outs[i].Value.(Applies); ok && a.Index > top.Index {
			top = a
		}
	}
	var d [N]*Durable
	var up [N]*Raft
	for id := range sim.ID(N) {
		if s.Up(id) {
			up[id] = s.Node(id).(*Raft)
			d[id] = &up[id].Durable
		} else {
			stored := load(s.Disk(id))
			d[id] = &stored
		}
	}
	holders := 0
	for a, x := range d {
		holds := x.Snap.Index > top.Index || x.termAt(top.Index) == top.Entry.Term
		voters := 0
		for b, y := range d {
			if tx, ty := x.termAt(x.last()), y.termAt(y.last()); tx > ty || tx == ty && x.last() >= y.last() {
				voters++
			}
			if b <= a {
				continue
			}
			same := false
			for i := min(x.last(), y.last()); i > max(x.Snap.Index, y.Snap.Index); i-- {
				if same = same || x.termAt(i) == y.termAt(i); same && x.at(i) != y.at(i) {
					return fmt.Errorf("the logs of server %d and server %d differ at entry %d, but agree on a term there or later", a, b, i)
				}
			}
			if p, q := up[a], up[b]; p != nil && q != nil && p.Applied == q.Applied && !p.M.equal(q.M) {
				return fmt.Errorf("server %d and server %d have different states after entry %d", a, b, p.Applied)
			}
		}
		if holds {
			holders++
		} else if voters > N/2 {
			return fmt.Errorf("server %d could be elected without the committed entry %d", a, top.Index)
		} else if up[a] != nil && up[a].Role == "leader" && x.Term >= top.InTerm {
			return fmt.Errorf("server %d leads term %d without the committed entry %d", a, x.Term, top.Index)
		}
	}
	if holders <= N/2 {
		return fmt.Errorf("the committed entry %d is on only %d servers", top.Index, holders)
	}
	return nil
}

// Paxos is safe because an acceptor keeps its promises and its votes, a ballot has one value for a
// slot, every ballot after one that has chosen has the chosen value, and only chosen values are learnt.
func paxosIsSafe(s simtest.State) error {
	outs := s.Outputs()
	for i := fresh(outs); i < len(outs); i++ {
		who := outs[i].Node
		switch n := outs[i].Value.(type) {
		case Promises:
			for _, old := range outs[:i] {
				if o, ok := old.Value.(Promises); ok && old.Node == who && o.B > n.B {
					return fmt.Errorf("server %d promises ballot %d after ballot %d", who, n.B, o.B)
				}
			}
		case Vote:
			b, value := chosen(outs[:i+1], n.Slot)
			for _, old := range outs[:i+1] {
				if o, ok := old.Value.(Promises); ok && old.Node == who && o.B > n.B {
					return fmt.Errorf("server %d votes in ballot %d after promising ballot %d", who, n.B, o.B)
				}
				if o, ok := old.Value.(Vote); ok && o.Slot == n.Slot {
					if o.B == n.B && o.Cmd != n.Cmd {
						return fmt.Errorf("ballot %d has both %v and %v for slot %d", n.B, o.Cmd, n.Cmd, n.Slot)
					} else if b > 0 && o.B > b && o.Cmd != value {
						return fmt.Errorf("ballot %d has %v for slot %d, but ballot %d has chosen %v", o.B, o.Cmd, n.Slot, b, value)
					}
				}
			}
		case Learns:
			if b, value := chosen(outs[:i], n.Slot); b == 0 || value != n.Cmd {
				return fmt.Errorf("server %d learns %v for slot %d, which no majority has chosen", who, n.Cmd, n.Slot)
			}
		}
	}
	var up [N]*Paxos
	for id := range sim.ID(N) {
		if s.Up(id) {
			up[id] = s.Node(id).(*Paxos)
		}
	}
	for i := range outs {
		if who := outs[i].Node; who < N && up[who] != nil {
			switch o := outs[i].Value.(type) {
			case Promises:
				if up[who].Promised < o.B {
					return fmt.Errorf("server %d has forgotten its promise for ballot %d", who, o.B)
				}
			case Vote:
				if v := up[who].Votes; o.Slot >= len(v) || v[o.Slot].B < o.B {
					return fmt.Errorf("server %d has forgotten its vote of ballot %d for slot %d", who, o.B, o.Slot)
				}
			}
		}
	}
	return nil
}

// chosen returns the lowest ballot in which a majority has voted for a slot, or 0.
func chosen(outs []sim.Out, slot int) (b int, value Cmd) {
	voters := map[int]uint{}
	for i := range outs {
		if v, ok := outs[i].Value.(Vote); ok && v.Slot == slot {
			if voters[v.B] |= 1 << outs[i].Node; bits.OnesCount(voters[v.B]) > N/2 && (b == 0 || v.B < b) {
				b, value = v.B, v.Cmd
			}
		}
	}
	return b, value
}

func outcomes(s simtest.State) (committed, aborted [Txs + 1]bool) {
	for _, out := range s.Outputs() {
		if d := out.Value.(Decision); d.Commit {
			committed[d.Tx] = true
		} else {
			aborted[d.Tx] = true
		}
	}
	return
}

func stateOf(s simtest.State, id sim.ID) States {
	if !s.Up(id) {
		return states(s.Disk(id))
	} else if id == 0 {
		return s.Node(0).(*Coordinator).State
	}
	return s.Node(id).(*Participant).State
}

// atomic is what users of two-phase commit see.
func atomic(s simtest.State) error {
	committed, aborted := outcomes(s)
	for tx := range committed {
		if committed[tx] && aborted[tx] {
			return fmt.Errorf("transaction %d is both committed and aborted", tx)
		}
	}
	return nil
}

func settled(s simtest.State) error {
	committed, _ := outcomes(s)
	for id := sim.ID(1); id <= Parts; id++ {
		for tx, state := range stateOf(s, id) {
			if state == "working" || state == "prepared" || committed[tx] && state != "committed" {
				return fmt.Errorf("transaction %d is %q at participant %d", tx, state, id)
			}
		}
	}
	return nil
}

// Two-phase commit is safe because, once anybody commits, every participant is prepared or has
// committed, and the coordinator remembers the decision for as long as one is only prepared.
func commitIsSafe(s simtest.State) error {
	if err := atomic(s); err != nil {
		return err
	}
	committed, _ := outcomes(s)
	boss := stateOf(s, 0)
	for id := sim.ID(1); id <= Parts; id++ {
		for tx, state := range stateOf(s, id) {
			if !committed[tx] && boss[tx] != "committed" || state == "committed" {
				continue
			} else if state != "prepared" {
				return fmt.Errorf("transaction %d is committed, but is %q at participant %d", tx, state, id)
			} else if boss[tx] != "committed" {
				return fmt.Errorf("transaction %d is committed and participant %d is in doubt, but the coordinator has no record", tx, id)
			}
		}
	}
	return nil
}

// Level says that every Raft server has caught up. The bug "keep-conflict" (hashicorp/raft 697) prevents that.
func Level(s simtest.State) error {
	for id := range sim.ID(N) {
		if !s.Up(id) {
			return fmt.Errorf("server %d is down", id)
		}
		if a, b := s.Node(0).(*Raft), s.Node(id).(*Raft); a.Applied != b.Applied || a.last() != b.last() {
			return fmt.Errorf("server 0 has applied entry %d, and server %d entry %d", a.Applied, id, b.Applied)
		}
	}
	return nil
}
