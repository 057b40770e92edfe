package chart

import (
	"fmt"
	"image/color"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// finality is how a fork tree draws a checkpoint, or a block before a finalised one.
type finality struct {
	name, letter string
	fill, ink    color.RGBA
}

var (
	justifiedCheckpoint = &finality{"justified checkpoint", "J", pale(orange, 0.7), ink}
	finalisedCheckpoint = &finality{"finalised checkpoint", "F", deepGreen, white}
	finalBlock          = &finality{"final", "", pale(green, 0.3), ink}
)

// headWords replace the statuses of blocks in a tree that has Heads.
var headWords = map[string]string{"winning": "current", "replaced": "abandoned"}

// follow finds the final blocks. If there are Heads, it also replaces the result of
// elect: the first head's branch takes the middle lane.
func (t *tree) follow() error {
	n := len(t.Blocks)
	t.followed, t.final = make([]bool, n), make([]bool, n)
	markUpTo := func(marks []bool, i int) {
		for ; i >= 0 && !marks[i]; i = t.parent[i] {
			marks[i] = true
		}
	}
	for i, b := range t.Blocks {
		if b.Finalised {
			markUpTo(t.final, i)
		}
	}
	for k, id := range t.Heads {
		i := slices.IndexFunc(t.Blocks, func(b Block) bool { return b.ID == id })
		if i < 0 {
			return fmt.Errorf("the head %q is not among the blocks: give the ID of a block", clean(id))
		}
		if markUpTo(t.followed, i); k == 0 {
			t.winning, t.reorgs = slices.Clone(t.followed), nil
		}
	}
	for i := 0; i < n && len(t.Heads) > 0; i++ {
		t.replaced[i] = !t.followed[i]
	}
	return nil
}

// statusWord is the block's status as the reader sees it.
func (t *tree) statusWord(i int) string {
	if len(t.Heads) > 0 {
		return headWords[t.statusOf(i)]
	}
	return t.statusOf(i)
}

// finalityOf returns nil for a block that is neither final nor justified.
func (t *tree) finalityOf(i int) *finality {
	switch {
	case t.Blocks[i].Finalised:
		return finalisedCheckpoint
	case t.Blocks[i].Justified && !t.final[i]:
		return justifiedCheckpoint
	case t.final[i]:
		return finalBlock
	}
	return nil
}

func (t *tree) finalityLegend() (list []entry) {
	for _, f := range []*finality{justifiedCheckpoint, finalisedCheckpoint, finalBlock} {
		if slices.ContainsFunc(t.seen, func(i int) bool { return t.finalityOf(i) == f }) {
			list = append(list, entry{f.name, func(c draw.Canvas, box draw.Rectangle) {
				c.Fill(around(box.Center(), 5.5, 5.5).Path(), f.fill)
				if f.letter != "" {
					letters(c, bold(smallSize, f.ink), box.Center(), f.letter)
				}
			}})
		}
	}
	return list
}

func (t *tree) headsText() string {
	abandoned := 0
	for _, replaced := range t.replaced {
		if replaced {
			abandoned++
		}
	}
	return fmt.Sprintf("Fork tree of %s with %s; %d abandoned.", wording.Count(len(t.Blocks), "block"), wording.Count(len(t.Heads), "head"), abandoned)
}

// checkpointsText gives the heights of the latest checkpoints, for the description.
func (t *tree) checkpointsText() (text string) {
	for _, f := range []*finality{finalisedCheckpoint, justifiedCheckpoint} {
		var heights []int
		for i := range t.Blocks {
			if t.finalityOf(i) == f {
				heights = append(heights, t.height[i])
			}
		}
		if len(heights) > 0 {
			text += fmt.Sprintf(" Heights of the latest %ss: %v.", f.name, heights[max(len(heights)-mostSaid, 0):])
		}
	}
	return text
}
