package cluster

import (
	"fmt"
	"slices"
)

// Block is a block that a check has seen. The genesis block has no Parent.
type Block struct {
	ID, Parent string
	Work       int
	Payments   int // 0 in all blocks if the check does not count them
}

// Tip marks the block with this ID as the end of a branch that is drawn.
type Tip struct {
	ID   string
	Mark string // Expected, Actual, or a word for another branch, such as "previous"
}

// The marks of the tip that a node should follow, and of the one that it does follow.
const (
	Expected = "expected"
	Actual   = "actual"
)

// Fork is a box in a fork tree: a block, or a stretch of blocks without a fork.
type Fork struct {
	Name     string   `json:"name"`
	Parent   int      `json:"parent"` // the index of an earlier box, or -1
	Row      int      `json:"row"`
	Work     int      `json:"work"`
	Total    int      `json:"total"` // the work of the branch up to here, or -1 if it is not connected
	Payments int      `json:"payments,omitempty"`
	Folded   bool     `json:"folded,omitempty"`
	Marks    []string `json:"marks,omitempty"`
}

// WorkOf returns the work of a header with this difficulty, or 0 if no valid header has it.
func WorkOf(difficulty int) int {
	if difficulty < 0 || difficulty > 24 {
		return 0
	}
	return 1 << difficulty
}

// forkTree returns the branches that end in the tips, each on its own row.
func forkTree(blocks []Block, tips []Tip) (tree []Fork) {
	byID, index := map[string]Block{}, map[string]int{}
	for _, b := range slices.Backward(blocks) {
		byID[b.ID] = b
	}
	row := 0
	for _, tip := range tips {
		branch, parent := ancestors(byID, index, tip.ID)
		for _, b := range branch {
			box := Fork{Name: fmt.Sprintf("%.8s", b.ID), Parent: parent, Row: row, Work: b.Work, Total: -1, Payments: b.Payments}
			switch _, known := byID[b.ID]; {
			case !known:
				box.Name = "unknown " + box.Name
			case b.Parent == "":
				box.Name, box.Total = "genesis", 0
			case parent >= 0 && tree[parent].Total >= 0:
				box.Total = tree[parent].Total + b.Work
			}
			if parent >= 0 && !hasChild(tree, parent) {
				box.Row = tree[parent].Row
			}
			parent, index[b.ID] = len(tree), len(tree)
			tree = append(tree, box)
		}
		tree[parent].Marks = append(tree[parent].Marks, tip.Mark)
		row = max(row, tree[parent].Row+1)
	}
	return fold(tree)
}

// ancestors returns a block and those of its ancestors that have no box yet, the oldest first,
// and the box that they follow, or -1.
func ancestors(byID map[string]Block, index map[string]int, id string) (branch []Block, parent int) {
	parent = -1
	for len(branch) <= len(byID) { // a node under test may have made up a cycle
		if i, drawn := index[id]; drawn {
			parent = i
			break
		}
		b := byID[id]
		b.ID = id
		branch = append(branch, b)
		if id = b.Parent; id == "" {
			break
		}
	}
	slices.Reverse(branch)
	return branch, parent
}

func hasChild(tree []Fork, parent int) bool {
	return slices.ContainsFunc(tree, func(box Fork) bool { return box.Parent == parent })
}

// fold joins each stretch of plain blocks into one box, if the tree is too long for a page.
// It keeps the roots, the forks, the marked blocks and the parent of each marked block.
func fold(tree []Fork) (folded []Fork) {
	const longest = 7
	depth, children := make([]int, len(tree)), make([]int, len(tree))
	kept := make([]bool, len(tree))
	for i, box := range tree {
		kept[i] = box.Parent < 0 || box.Marks != nil
		if p := box.Parent; p >= 0 {
			depth[i] = depth[p] + 1
			children[p]++
			kept[p] = kept[p] || box.Marks != nil || children[p] > 1
		}
	}
	if len(tree) == 0 || slices.Max(depth) < longest {
		return tree
	}
	index, count := make([]int, len(tree)), map[int]int{}
	for i, box := range tree {
		p := box.Parent
		if !kept[i] && !kept[p] {
			index[i] = index[p]
			count[index[i]]++
			stretch := &folded[index[i]]
			stretch.Name, stretch.Folded = fmt.Sprint(count[index[i]]+1, " blocks"), true
			stretch.Work, stretch.Total = stretch.Work+box.Work, box.Total
			stretch.Payments += box.Payments
			continue
		}
		if p >= 0 {
			box.Parent = index[p]
		}
		index[i] = len(folded)
		folded = append(folded, box)
	}
	return folded
}
