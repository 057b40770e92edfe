package game

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/consensus/nakamoto"
	"github.com/faultline-go/faultline/pkg/internal/viewer/palette"
	"github.com/faultline-go/faultline/pkg/sim"
)

// placedBlock is a block in the fork tree.
type placedBlock struct {
	nakamoto.Block
	lane   int
	owner  nakamoto.Account // of the coin, on the branch that ends here
	paid   bool             // the coin changes hands in this block
	miners []string         // whose tip it is
	lives  bool             // it is on some miner's best branch
}

// forkPicture draws the blocks that any miner knows.
func forkPicture(_ *sim.World, nodes []sim.Node) (string, func() ([]byte, error)) {
	var key strings.Builder
	for _, node := range nodes {
		r := node.(*nakamoto.Replica)
		fmt.Fprint(&key, r.Tip().ID, len(r.All()), " ")
	}
	return key.String(), func() ([]byte, error) { return drawForks(placeBlocks(nodes)).svg() }
}

// placeBlocks puts each block into its parent's lane, or else into the first free one. It goes
// by the time at which they were found, so that a block keeps its place as the tree grows.
func placeBlocks(nodes []sim.Node) (tree []*placedBlock, byID map[nakamoto.ID]*placedBlock) {
	byID = map[nakamoto.ID]*placedBlock{}
	for _, node := range nodes {
		for _, b := range node.(*nakamoto.Replica).All() {
			if byID[b.ID] == nil {
				byID[b.ID] = &placedBlock{Block: b}
				tree = append(tree, byID[b.ID])
			}
		}
	}
	slices.SortStableFunc(tree, func(a, b *placedBlock) int {
		return cmp.Or(cmp.Compare(a.Time, b.Time), cmp.Compare(a.Height, b.Height))
	})
	taken := map[[2]int]bool{}
	for _, b := range tree {
		b.owner = alice
		if parent := byID[b.Parent]; parent != nil {
			b.lane, b.owner = parent.lane, parent.owner
		}
		if taken[[2]int{b.lane, int(b.Height)}] {
			for b.lane = 0; taken[[2]int{b.lane, int(b.Height)}]; {
				b.lane++
			}
		}
		taken[[2]int{b.lane, int(b.Height)}] = true
		for _, p := range payments(b.Block) {
			b.owner, b.paid = p.To, true
		}
	}
	for id, node := range nodes {
		b := byID[node.(*nakamoto.Replica).Tip().ID]
		if b != nil {
			b.miners = append(b.miners, fmt.Sprint("n", id))
		}
		for ; b != nil && !b.lives; b = byID[b.Parent] {
			b.lives = true
		}
	}
	return tree, byID
}

// drawForks draws the last heights of the tree.
func drawForks(tree []*placedBlock, byID map[nakamoto.ID]*placedBlock) *sketch {
	const columns, left, top, column, row, width, height = 7, 12, 26, 46, 46, 37, 26
	first, lanes := 1, 3
	for _, b := range tree {
		first = max(first, int(b.Height)-columns+1)
	}
	tree = slices.DeleteFunc(tree, func(b *placedBlock) bool { return int(b.Height) < first })
	for _, b := range tree {
		lanes = max(lanes, b.lane+1)
	}
	const legend = "Blue: Bob is paid. Orange: Carol. Dashed: abandoned."
	s := newSketch(top+row*lanes+18, "The fork tree. "+legend)
	s.text(sketchWidth/2, top+row*lanes+6, 13, softColour, legend, 80)
	for i := range columns {
		s.text(left+i*column+width/2, top-13, 13, softColour, fmt.Sprint(first+i), 6)
	}
	colours := map[nakamoto.Account]string{alice: palette.Grey.Hex(), bob: palette.Styles[0].Hex(), carol: palette.Styles[1].Hex()}
	for _, b := range tree {
		x, y, from := left+(int(b.Height)-first)*column, top+b.lane*row, 0
		if parent := byID[b.Parent]; parent != nil {
			from = parent.lane
		}
		fmt.Fprintf(s, `<path d="M%d %dL%d %d" stroke="%s" stroke-width="1.5"/>`, x-column+width, top+from*row+height/2, x, y+height/2, softColour)
		s.box(x, y, width, height, colours[b.owner], b.lives, chainLabel(b.Block))
		if b.paid {
			s.text(x+width/2, y+height/2, 13, inkColour, accountNames[b.owner], 5)
		} else {
			s.text(x+width/2, y+height/2, 13, softColour, shortID(b.ID), 4)
		}
		if miners := strings.Join(b.miners, " "); len(b.miners) > 2 {
			s.text(x+width/2, y+height+9, 13, inkColour, fmt.Sprint("▲ ", len(b.miners), " miners"), 20)
		} else if miners != "" {
			s.text(x+width/2, y+height+9, 13, inkColour, "▲ "+miners, 20)
		}
	}
	return s
}
