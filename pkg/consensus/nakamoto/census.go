package nakamoto

import "time"

// Census counts the blocks that one node knows, up to a height.
type Census struct {
	Heights int           // of the best branch
	Blocks  int           // all, up to that height
	Forked  int           // heights with more than one block
	Counted int           // blocks that an attacker must outweigh: those of the branch; with GHOST its first block and all after it
	Span    time.Duration // from the first of these heights to the last one, on its finders' clocks
}

// Stale is how many blocks are not in the branch.
func (c Census) Stale() int { return c.Blocks - c.Heights }

// Census counts the replica's blocks. It leaves out the last few heights, where the
// race is still on.
func (r *Replica) Census(last uint32) Census {
	var c Census
	if r.height() <= last {
		return c
	}
	highest := r.height() - last
	at := make([]int, highest+1)
	for _, g := range r.blocks[1:] {
		if g.height <= highest {
			at[g.height]++
			c.Blocks++
		}
	}
	c.Counted = r.counted(highest)
	for _, n := range at[1:] {
		if n > 1 {
			c.Forked++
		}
	}
	c.Heights = int(highest)
	c.Span = r.at(r.ancestor(highest)).Time - r.at(r.ancestor(1)).Time
	return c
}

// counted returns how many blocks up to a height an attacker must outweigh if it
// forks before the branch's first block.
func (r *Replica) counted(highest uint32) int {
	if r.rule != GHOST {
		return int(highest)
	}
	behind, n := make([]bool, len(r.blocks)), 0
	behind[r.ancestor(1)] = true
	for place, g := range r.blocks {
		behind[place] = behind[place] || behind[g.parent]
		if behind[place] && g.height <= highest {
			n++
		}
	}
	return n
}
