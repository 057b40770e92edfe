package chart

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// labelled returns the blocks that have a label.
func (t *tree) labelled() (blocks []int) {
	for i, b := range t.Blocks {
		if clean(b.Label) != "" {
			blocks = append(blocks, i)
		}
	}
	return blocks
}

// labelRanges returns the heights of the labelled blocks, which are folded last.
func (t *tree) labelRanges() (list [][2]int) {
	blocks := t.labelled()
	for _, i := range blocks[:min(len(blocks), maxSpans)] {
		list = append(list, [2]int{t.height[i], t.height[i]})
	}
	return list
}

// drawLabels writes each block's label on a tag above or below it. A label that
// finds no room remains in the block's tip.
func (t *tree) drawLabels(c draw.Canvas, box draw.Rectangle, half draw.Length, b *board) {
	for _, i := range t.labelled() {
		if !t.shown[i] {
			continue
		}
		at, text := t.at(i, box), cutTo(clean(t.Blocks[i].Label), 2*longest)
		colour := mentionedOr(text, ink)
		st := bold(smallSize, colour)
		w, h := st.Width(text)+8, smallSize+5
		heights := []draw.Length{at.Y + half + 6, at.Y - half - 6 - h}
		if t.lane[i] < 0 || t.lane[i] == 0 && t.low == 0 && t.high > 0 {
			slices.Reverse(heights) // away from the other branches
		}
		var spots []draw.Point
		for _, y := range heights {
			for _, dx := range []draw.Length{-w / 2, -half, half - w} {
				spots = append(spots, draw.Point{X: at.X + dx, Y: y})
			}
		}
		tag, _, found := b.find(spots, w, h, apart, 0)
		if !found {
			continue
		}
		c.StrokeLine(stroke(colour, 1), at.X, at.Y+half*sideOf(tag.Min.Y > at.Y), at.X, tag.Center().Y)
		c.Fill(rounded(tag, 3), white)
		c.Stroke(rounded(tag, 3), stroke(colour, 1))
		letters(c, st, tag.Center().Add(draw.Point{Y: 1.5}), text)
	}
}

// labelsText says where the first labelled blocks are, for the description.
func (t *tree) labelsText() (text string) {
	blocks := t.labelled()
	for _, i := range blocks[:min(len(blocks), mostSaid)] {
		status := t.statusWord(i)
		block := "a " + status
		if strings.IndexAny(status, "aeiou") == 0 {
			block = "an " + status
		}
		text += fmt.Sprintf(" %s: in %s block at height %d.", clean(t.Blocks[i].Label), block, t.height[i])
	}
	return text
}
