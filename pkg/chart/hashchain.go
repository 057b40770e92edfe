package chart

import (
	"fmt"
	"image/color"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// ChainBlock is one block in a [HashChain].
type ChainBlock struct {
	// Previous is the hash that the block stores for the block before it, and Hash is
	// its own. The picture shows their first digits, and all of them under the mouse.
	Previous, Hash string
	// Content is what the block contains, such as a payment.
	Content string
	// Field is the label of a text control in the same cell (nb.Text), or empty. In a
	// notebook, that control appears in place of Content, so the reader can type into the block.
	Field string
	// Note is shown beside the block's number. Use it for the nonce.
	Note string
	// Problem says in a few words why the block is invalid. It is empty for a valid block.
	Problem string
}

const (
	mostChained = 12
	narrowWidth = 420 // pixels; text is still legible when a phone shrinks the picture

	chainRow   = draw.Length(17)
	chainBlock = 4*chainRow + 6
	chainGap   = draw.Length(22)
	chainLabel = draw.Length(80) // the width of the column of labels
)

// HashChain draws blocks from the genesis block downwards. A link is intact if a block
// stores the hash of the block above it, and is drawn broken otherwise. If tip is not
// empty, it is the hash that the last block is known to have, and gets a link as well.
// Only Title, Note and Width of spec are used; the default width is 420 pixels.
func HashChain(spec Spec, tip string, blocks ...ChainBlock) *Picture {
	if err := spec.check(); err != nil {
		return failed("hash chain: %w", err)
	}
	if len(blocks) == 0 || len(blocks) > mostChained {
		return failed("hash chain: there are %d blocks: give 1 to %d", len(blocks), mostChained)
	}
	h := hashChain{tip, blocks}
	height := draw.Length(len(blocks))*(chainBlock+chainGap) - chainGap + 2
	if tip != "" {
		height += chainGap + chainRow + 6
	}
	return sheet{spec: narrow(spec), height: height, body: h.draw}.picture(headline(spec) + h.describe())
}

// narrow returns the spec of a picture that is at least narrowWidth wide, and as high as its content.
func narrow(spec Spec) Spec {
	spec.Width, spec.Height = max(spec.Width, narrowWidth), 0
	return spec
}

type hashChain struct {
	tip    string
	blocks []ChainBlock
}

// link reports whether a link leads on from block i, and whether it is intact.
func (h hashChain) link(i int) (exists, intact bool) {
	if i+1 < len(h.blocks) {
		return true, h.blocks[i+1].Previous == h.blocks[i].Hash
	}
	return h.tip != "", h.tip == h.blocks[i].Hash
}

func (h hashChain) describe() string {
	var parts []string
	for i, b := range h.blocks {
		part := fmt.Sprintf("Block %d: %s, hash %s", i, shortened(b.Content, 80), shortened(b.Hash, 8))
		if b.Problem != "" {
			part += ", " + b.Problem
		}
		if exists, intact := h.link(i); exists && !intact {
			part += ", link broken"
		}
		parts = append(parts, part+".")
	}
	return strings.Join(parts, " ")
}

func (h hashChain) draw(c draw.Canvas) {
	top := c.Max.Y - 1
	for i := range h.blocks {
		h.drawBlock(c, i, boxAt(c.Min.X+1, top, c.Max.X-1, top-chainBlock))
		top -= chainBlock
		if exists, intact := h.link(i); exists {
			drawLink(c, draw.Point{X: c.Min.X + chainLabel + 24, Y: top}, intact)
		}
		top -= chainGap
	}
	if h.tip != "" {
		box := boxAt(c.Min.X+1, top, c.Max.X-1, top-chainRow-6)
		c.Stroke(rounded(box, 5), stroke(middle, 1))
		_, intact := h.link(len(h.blocks) - 1)
		drawHashRow(c, box, box.Center().Y, "known tip hash", h.tip, intact)
	}
}

func (h hashChain) drawBlock(c draw.Canvas, i int, box draw.Rectangle) {
	b := h.blocks[i]
	colour, line := blue, stroke(blue, 1.2)
	if b.Problem != "" {
		colour, line = vermillion, stroke(vermillion, 1.6, 5, 3)
	}
	c.Fill(rounded(box, 5), pale(colour, 0.08))
	c.Stroke(rounded(box, 5), line)
	row := func(n draw.Length) draw.Length { return box.Max.Y - 3 - (n+0.5)*chainRow }

	name := fmt.Sprint("Block ", i)
	if i == 0 {
		name += " (genesis)"
	}
	left, right := box.Min.X+7, box.Max.X-7
	left += writeLeft(c, bold(labelSize, ink), left, row(0), name, right-left) + 8
	if b.Problem != "" {
		s := bold(tickSize, deepRed)
		problem := fit(s, clean(b.Problem), right-left-14)
		right -= s.Width(problem)
		writeLeft(c, s, right, row(0), problem, box.Size().X)
		drawVerdict(c, draw.Point{X: right - 8, Y: row(0)}, false)
		right -= 18
	}
	writeLeft(c, style(tickSize, soft), left, row(0), b.Note, right-left)

	drawHashRow(c, box, row(1), "previous hash", b.Previous, i == 0 || b.Previous == h.blocks[i-1].Hash)
	writeLeft(c, style(labelSize, soft), box.Min.X+7, row(2), "content", chainLabel)
	drawField(c, boxAt(box.Min.X+chainLabel, row(2)-chainRow/2, box.Max.X-7, row(2)+chainRow/2), b.Content, b.Field)
	exists, intact := h.link(i)
	drawHashRow(c, box, row(3), "hash", b.Hash, (intact || !exists) && b.Problem == "")
}

// drawHashRow writes a label and as much of a hash as fits, with its leading zeros in bold.
func drawHashRow(c draw.Canvas, box draw.Rectangle, y draw.Length, label, hash string, good bool) {
	writeLeft(c, style(labelSize, soft), box.Min.X+7, y, label, chainLabel)
	colour := ink
	if !good {
		colour = deepRed
	}
	shown, x := shortened(clean(hash), 24), box.Min.X+chainLabel+4
	rest := strings.TrimLeft(shown, "0")
	x += writeLeft(c, bold(labelSize, colour), x, y, shown[:len(shown)-len(rest)], box.Max.X-x)
	writeLeft(c, style(labelSize, colour), x, y, rest, box.Max.X-x-4)
	c.Tell(boxAt(box.Min.X, y-chainRow/2, box.Max.X, y+chainRow/2).Path(), label+": "+clean(hash))
}

// drawLink draws the link below a block: an arrow to it, or two loose ends and a cross.
func drawLink(c draw.Canvas, top draw.Point, intact bool) {
	x, bottom, centre := top.X, top.Y-chainGap, top.Y-chainGap/2
	if intact {
		c.StrokeLine(stroke(deepGreen, 2), x, bottom, x, top.Y-6)
		c.Fill(draw.Area([]draw.Point{top, {X: x - 4.5, Y: top.Y - 8}, {X: x + 4.5, Y: top.Y - 8}}), deepGreen)
		writeLeft(c, style(tickSize, deepGreen), x+12, centre, "the hashes match", 200)
		return
	}
	c.StrokeLine(stroke(deepRed, 2), x, top.Y, x, top.Y-4)
	c.StrokeLine(stroke(deepRed, 2), x, bottom, x, bottom+4)
	drawVerdict(c, draw.Point{X: x, Y: centre}, false)
	writeLeft(c, bold(tickSize, deepRed), x+12, centre, "broken link: the hashes differ", 200)
}

// drawVerdict draws a tick or a cross, and returns its colour.
func drawVerdict(c draw.Canvas, at draw.Point, good bool) color.RGBA {
	if !good {
		c.Stroke(cross(nil, at, 3.5), stroke(deepRed, 2))
		return deepRed
	}
	c.Stroke(draw.Lines([]draw.Point{{X: at.X - 4, Y: at.Y}, {X: at.X - 1, Y: at.Y - 3}, {X: at.X + 4, Y: at.Y + 4}}), stroke(deepGreen, 2))
	return deepGreen
}

// drawField writes a text in a box. If there is a label, a notebook puts the text
// control with that label over the box.
func drawField(c draw.Canvas, box draw.Rectangle, text, label string) {
	c.Fill(rounded(box, 2), white)
	c.Stroke(rounded(box, 2), stroke(middle, 0.75))
	writeLeft(c, style(labelSize, ink), box.Min.X+4, box.Center().Y, text, box.Size().X-8)
	if label != "" {
		c.Tip(draw.Tip{Shape: box.Path(), Text: label, Field: true})
	}
}

// writeLeft writes a text from x onwards, centred on y and cut to a width. It returns the width used.
func writeLeft(c draw.Canvas, s draw.TextStyle, x, y draw.Length, text string, width draw.Length) draw.Length {
	text = fit(s, shortened(clean(text), 200), width)
	s.YAlign = draw.YCenter
	c.Write(s, draw.Point{X: x, Y: y}, text)
	return s.Width(text)
}
