package hotstuff

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// add puts a node into the tree, and on the disk.
func (r *Replica) add(env sim.Env, b Node) consensus.Digest {
	h := b.digest()
	if _, known := r.nodes[h]; !known {
		r.nodes[h] = b
		env.Disk().Append(logNodes, b)
	}
	return h
}

// has says whether a node is known; the root always is.
func (r *Replica) has(h consensus.Digest) bool {
	_, known := r.nodes[h]
	return known || h == 0
}

// tree has all known nodes but the root, by their digests.
type tree map[consensus.Digest]Node

// extends says whether a node is known to have that one before it.
func (t tree) extends(b Node, ancestor consensus.Digest) bool {
	least := t[ancestor].View
	for b.Parent != ancestor {
		parent, known := t[b.Parent]
		if !known || parent.View <= least {
			return false
		}
		b = parent
	}
	return true
}

// branch has the nodes from to back to the last executed one, the latest first.
// If one of them is not known, the list ends there, and missing is its digest.
func (r *Replica) branch(to consensus.Digest) (list []Node, missing consensus.Digest) {
	done := r.nodes[r.executed].View
	for h := to; h != r.executed; {
		b, known := r.nodes[h]
		if !known && h != 0 {
			return list, h
		}
		if b.View <= done || h == r.deadEnd {
			return nil, 0 // executed before, or never to be
		}
		list = append(list, b)
		h = b.Parent
	}
	return list, 0
}

// decide notes that a node of a view, and all before it, are decided.
func (r *Replica) decide(env sim.Env, view uint64, h consensus.Digest) {
	if view > r.through {
		r.decided, r.through = h, view
		r.execute(env)
	}
}

// execute delivers what is decided, as soon as all its nodes are known.
func (r *Replica) execute(env sim.Env) {
	list, missing := r.branch(r.decided)
	if missing != 0 {
		r.want(env, r.otherReplica(), missing)
		return
	}
	if len(list) == 0 {
		r.deadEnd = r.decided // or each message would walk a fork back to its start
		return
	}
	r.executed, r.failures = r.decided, 0
	r.wait(env)
	for _, b := range slices.Backward(list) {
		for _, command := range b.Commands {
			r.pool.remove(command)
			r.index++
			r.app.Deliver(env, consensus.Entry{Index: r.index, Command: command})
		}
	}
}

// want asks a replica for a node, once in each view.
func (r *Replica) want(env sim.Env, from sim.ID, h consensus.Digest) {
	if r.wanted[h] != r.curView && from != r.id {
		r.wanted[h] = r.curView
		env.Send(from, Want{h, r.nodes[r.executed].View})
	}
}

// otherReplica is one of the other replicas, a different one in each view.
func (r *Replica) otherReplica() sim.ID {
	return sim.ID((uint64(r.id) + 1 + r.curView%uint64(max(r.n-1, 1))) % uint64(r.n))
}

// most is how many nodes an answer holds.
const most = 64

// onWant answers with nodes.
func (r *Replica) onWant(env sim.Env, to sim.ID, m Want) {
	var list []Node
	for h := m.Node; len(list) < most; {
		b, known := r.nodes[h]
		if !known || b.View <= m.After {
			break
		}
		list = append(list, b)
		h = b.Parent
	}
	if len(list) > 0 {
		env.Send(to, Nodes{list})
	}
}

// onNodes adds a node that this replica has asked for, and those before it. Their
// digests prove that they are the right ones. In a chain, they also show what
// is decided.
func (r *Replica) onNodes(env sim.Env, m Nodes) {
	if len(m.List) == 0 || r.wanted[m.List[0].digest()] == 0 {
		return
	}
	next := m.List[0].digest()
	delete(r.wanted, next)
	for _, b := range m.List {
		if b.digest() != next {
			return
		}
		r.add(env, b)
		next = b.Parent
	}
	for _, b := range append(m.List[:len(m.List):len(m.List)], Node{Justify: r.prepareQC}) {
		r.update(env, b)
	}
}

// pool has the commands that clients have asked for and that are not executed
// yet, in the order in which they came.
type pool struct{ list []request }

type request struct {
	digest  consensus.Digest
	command any
}

func (p *pool) place(command any) (int, consensus.Digest) {
	d := consensus.DigestOf(command)
	return slices.IndexFunc(p.list, func(r request) bool { return r.digest == d }), d
}

func (p *pool) add(command any) {
	if i, d := p.place(command); i < 0 {
		p.list = append(p.list, request{d, command})
	}
}

func (p *pool) remove(command any) {
	if i, _ := p.place(command); i >= 0 {
		p.list = slices.Delete(p.list, i, i+1)
	}
}

// holds says whether all these commands are there.
func (p *pool) holds(commands []any) bool {
	for _, command := range commands {
		if i, _ := p.place(command); i < 0 {
			return false
		}
	}
	return true
}

// next has the first commands, at most so many, that no node of a branch has.
func (p *pool) next(most int, branch []Node) (commands []any) {
	taken := map[consensus.Digest]bool{}
	for _, b := range branch {
		for _, command := range b.Commands {
			taken[consensus.DigestOf(command)] = true
		}
	}
	for _, r := range p.list {
		if len(commands) < most && !taken[r.digest] {
			commands = append(commands, r.command)
		}
	}
	return commands
}
