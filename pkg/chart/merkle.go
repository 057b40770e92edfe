package chart

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// MerkleTree is a Merkle tree, and a verifier's attempt to check one of its leaves.
type MerkleTree struct {
	// Leaves describe the items, such as payments.
	Leaves []string
	// Levels are the tree's hashes, from those of the leaves up to the root. Each level
	// has half as many as the one before it, rounded up.
	Levels [][]string
	// Index is the leaf that the proof is for.
	Index int
	// Computed are the hashes that the verifier computes, one for each level.
	Computed []string
	// Field is the label of a text control that edits the leaf, as in [ChainBlock].
	Field string
}

const (
	mostLeaves = 32
	merkleRow  = draw.Length(24)
	merkleNode = draw.Length(34) // the width of a node
)

// MerkleProof draws a Merkle tree with its leaves on the left. The hashes that make up
// the proof are in square boxes, and those that the verifier computes are in round ones.
// A line below says whether the verifier arrives at the root. Only Title, Note and Width
// of spec are used; the default width is 420 pixels.
func MerkleProof(spec Spec, t MerkleTree) *Picture {
	if err := spec.check(); err != nil {
		return failed("Merkle proof: %w", err)
	}
	if err := t.check(); err != nil {
		return failed("Merkle proof: %w", err)
	}
	key := func(paint func(draw.Canvas, draw.Rectangle)) func(draw.Canvas, draw.Rectangle) {
		return func(c draw.Canvas, box draw.Rectangle) { paint(c, around(box.Center(), 8, 4.5)) }
	}
	legend := []entry{{"sent as the proof", key(drawSibling)}, {"computed by the verifier", key(drawComputed)}}
	spec.Width = max(spec.Width, narrowWidth+64*(len(t.Levels)-4))
	s := sheet{spec: narrow(spec), legend: legend, height: merkleRow * draw.Length(len(t.Leaves)+1), body: t.draw}
	verdict, _ := t.verdict()
	return s.picture(fmt.Sprintf("%sA Merkle tree of %d leaves, with a proof for leaf %d. %s.", headline(spec), len(t.Leaves), t.Index, verdict))
}

func (t MerkleTree) check() error {
	n := len(t.Leaves)
	if n == 0 || n > mostLeaves {
		return fmt.Errorf("there are %d leaves: give 1 to %d", n, mostLeaves)
	}
	if t.Index < 0 || t.Index >= n {
		return fmt.Errorf("the index is %d: there are leaves 0 to %d", t.Index, n-1)
	}
	levels := 0
	for done := false; !done; levels++ {
		if levels >= len(t.Levels) || len(t.Levels[levels]) != n {
			return fmt.Errorf("level %d must have %d hashes", levels, n)
		}
		done, n = n == 1, (n+1)/2
	}
	if len(t.Levels) != levels || len(t.Computed) != levels {
		return fmt.Errorf("there are %d levels and %d computed hashes: give %d of each", len(t.Levels), len(t.Computed), levels)
	}
	return nil
}

func (t MerkleTree) verdict() (text string, valid bool) {
	top := len(t.Levels) - 1
	if root := t.Levels[top][0]; t.Computed[top] != root {
		return fmt.Sprintf("Rejected: the root in the header is %.4s, not %.4s", root, t.Computed[top]), false
	}
	return fmt.Sprintf("Accepted: %.4s is the root in the header", t.Computed[top]), true
}

// box returns the place of a node. It is centred on the leaves below it.
func (t MerkleTree) box(c draw.Canvas, level, i int) draw.Rectangle {
	first, end := i<<level, min((i+1)<<level, len(t.Leaves))
	x := c.Max.X - 1 - merkleNode/2 - draw.Length(len(t.Levels)-1-level)*(merkleNode+14)
	return around(draw.Point{X: x, Y: c.Max.Y - merkleRow*draw.Length(first+end)/2}, merkleNode/2, 8.5)
}

func (t MerkleTree) draw(c draw.Canvas) {
	for level, hashes := range t.Levels {
		for i := range hashes {
			if level+1 < len(t.Levels) {
				t.drawEdge(c, level, i)
			}
			t.drawNode(c, level, i)
		}
	}
	for i, leaf := range t.Leaves {
		node := t.box(c, 0, i)
		if box := boxAt(c.Min.X+1, node.Min.Y, node.Min.X-5, node.Max.Y); i == t.Index {
			drawField(c, box, leaf, t.Field)
		} else {
			writeLeft(c, style(labelSize, soft), box.Min.X+4, box.Center().Y, leaf, box.Size().X-4)
		}
	}
	text, valid := t.verdict()
	at := draw.Point{X: c.Min.X + 6, Y: c.Min.Y + merkleRow/3}
	writeLeft(c, bold(labelSize, drawVerdict(c, at, valid)), at.X+10, at.Y, text, c.Size().X-16)
}

func (t MerkleTree) drawEdge(c draw.Canvas, level, i int) {
	from, to := t.box(c, level, i), t.box(c, level+1, i/2)
	line := stroke(dark, 1)
	switch i {
	case t.Index >> level:
		line = stroke(blue, 2)
	case t.Index>>level ^ 1:
		line = stroke(orange, 2)
	}
	bend, y1, y2 := (from.Max.X+to.Min.X)/2, from.Center().Y, to.Center().Y
	c.Stroke(draw.Lines([]draw.Point{{X: from.Max.X, Y: y1}, {X: bend, Y: y1}, {X: bend, Y: y2}, {X: to.Min.X, Y: y2}}), line)
}

func (t MerkleTree) drawNode(c draw.Canvas, level, i int) {
	box, hash, role, s := t.box(c, level, i), t.Levels[level][i], "not needed", style(labelSize, soft)
	switch i {
	case t.Index >> level:
		drawComputed(c, box)
		role, s = "computed by the verifier", bold(labelSize, ink)
		if hash != t.Computed[level] {
			hash, role, s.Color = t.Computed[level], role+", and different from the tree's", deepRed
		}
	case t.Index>>level ^ 1:
		drawSibling(c, box)
		role, s = "sent as the proof", bold(labelSize, ink)
	}
	letters(c, s, box.Center(), fit(s, fmt.Sprintf("%.4s", clean(hash)), merkleNode))
	c.Tell(box.Path(), role+"\n"+clean(hash))
}

func drawSibling(c draw.Canvas, box draw.Rectangle) {
	c.Fill(box.Path(), pale(orange, 0.3))
	c.Stroke(box.Path(), stroke(orange, 1.5))
}

func drawComputed(c draw.Canvas, box draw.Rectangle) {
	path := rounded(box, box.Size().Y/2)
	c.Fill(path, pale(blue, 0.12))
	c.Stroke(path, stroke(blue, 1.5))
}
