package nb

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"
)

// This file estimates the room that one actor needs. The front end measures the real labels.

// span holds three widths: the least that will do if rows and texts wrap, the one at
// which no row wraps, and the one at which no text wraps either.
type span [3]int

const (
	least = iota
	unwrapped
	wanted
)

func (s span) plus(t span) span    { return span{s[0] + t[0], s[1] + t[1], s[2] + t[2]} }
func (s span) wider(by int) span   { return s.plus(span{by, by, by}) }
func (s span) atLeast(t span) span { return span{max(s[0], t[0]), max(s[1], t[1]), max(s[2], t[2])} }

// extent is the room above and below the line on which the centres of a row lie.
type extent struct{ above, below int }

func (e extent) height() int { return e.above + e.below }

func (e extent) atLeast(f extent) extent { return extent{max(e.above, f.above), max(e.below, f.below)} }

func centred(height int) extent { return extent{(height + 1) / 2, (height + 1) / 2} }

const (
	gap        = 8  // between neighbours
	textMargin = 16 // on both sides of a text in a bubble or a frame, together
)

func (a Actor) isShape() bool { return slices.Contains(shapes, a.Kind) }

func (a Actor) isPile() bool { return a.Kind == "area" && (a.Blocks > 0 || a.Coins > 0) }

// textWidth is the width of the longest line in a wide, bold font.
func (s stageLayout) textWidth(text string) int {
	letters := 0
	for line := range strings.SplitSeq(text, "\n") {
		letters = max(letters, utf8.RuneCountInString(line))
	}
	return letters * s.Font * 64 / 100
}

// wrap breaks a text into lines at its spaces.
func (s stageLayout) wrap(text string, width int) []string {
	var lines []string
	for paragraph := range strings.SplitSeq(text, "\n") {
		for i, word := range strings.Fields(paragraph) {
			if last := len(lines) - 1; i > 0 && s.textWidth(lines[last]+" "+word) <= width {
				lines[last] += " " + word
			} else {
				lines = append(lines, word)
			}
		}
	}
	return lines
}

func (s stageLayout) lineHeight() int { return s.Font * 13 / 10 }

func (s stageLayout) textHeight(text string, width int) int {
	return len(s.wrap(text, width)) * s.lineHeight()
}

// textSpan lets a text wrap into about three lines at most, and prefers one line of up to so many letters.
func (s stageLayout) textSpan(text string, letters, margin int) span {
	if text == "" {
		return span{}
	}
	whole := s.textWidth(text)
	narrow := s.textWidth(strings.Join(s.wrap(text, whole*2/5), "\n"))
	narrow = min(narrow, s.Width/2)
	return span{narrow, narrow, max(narrow, min(whole, letters*s.Font*64/100))}.wider(margin)
}

func (s stageLayout) figureSize(a Actor) int {
	if a.Small {
		return s.Figure * 6 / 10
	}
	if a.Beside != "" && a.Name == "" {
		return s.Prop
	}
	return s.Figure
}

// bodyWidth is the width of a drawing with its coins, its ring, its flag or its pick.
func (s stageLayout) bodyWidth(a Actor) int {
	if a.Coins > 0 || a.hasRing || slices.Contains([]string{"general", "miner", "shop", "link", "mountain"}, a.Kind) {
		return s.figureSize(a) * 7 / 5
	}
	return s.figureSize(a)
}

// spanOf returns the widths of an actor that holds nothing.
func (s stageLayout) spanOf(a Actor) span {
	var own span
	switch {
	case a.Kind == "sign":
		own = s.textSpan(cmp.Or(a.Says, a.Name), 60, textMargin+gap)
	case a.isShape():
		own = span{s.Figure, s.Figure * 3 / 2, 2 * s.Figure}
		if a.Kind == "heap" || a.Kind == "bridge" {
			own = own.wider(s.Figure)
		}
		own = own.atLeast(span{}.wider(min(s.textWidth(a.Name)+2*textMargin, s.Width/2)))
		if a.Kind != "heap" {
			own = own.atLeast(s.textSpan(a.Says, 30, textMargin+gap))
		}
	default:
		own = s.textSpan(a.Says, 22, textMargin).atLeast(s.textSpan(a.Name, 18, 0))
		own = own.atLeast(span{}.wider(max(s.bodyWidth(a), min(s.textWidth(a.Name), 2*s.Figure))))
	}
	if a.Drag {
		own = own.plus(span{2 * s.Figure, 2 * s.Figure, 5 * s.Figure})
	}
	return own.wider(gap)
}

// extentOf returns the height of an actor that holds nothing, if it has this width.
func (s stageLayout) extentOf(a Actor, width int) extent {
	width -= gap
	dots := 0
	if a.Needs > 0 {
		dots = 12
	}
	switch {
	case a.Kind == "sign":
		return centred(s.textHeight(cmp.Or(a.Says, a.Name), width-textMargin-gap) + dots + 16)
	case a.isPile():
		return centred(max(s.Figure, 16*min(a.Blocks, 12), 5*min(a.Coins, 28)))
	case a.Kind == "heap":
		return centred(2 * s.Figure)
	case a.Kind == "bridge":
		return centred(s.Figure / 3)
	case a.isShape():
		return centred(max(s.Figure, s.textHeight(a.Says, width-textMargin-gap)+2*s.lineHeight()+gap))
	}
	e := centred(s.figureSize(a))
	if a.Says != "" {
		e.above += s.textHeight(a.Says, width-textMargin) + 6
	}
	e.above += headroom(a)
	if a.hasRing {
		e = extent{max(e.above, s.figureSize(a)*7/10), e.below + s.figureSize(a)/5}
	}
	e.below += s.textHeight(a.Name, width) + dots + 2
	return e
}

// headroom is the height of a crown, horns or a hat.
func headroom(a Actor) int {
	if a.Mood == "leader" || a.Mood == "lying" || a.Kind == "miner" || a.Kind == "general" {
		return 11
	}
	return 0
}
