package chart

import (
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// stateLead is the distance between the two lines of a label.
const stateLead = smallSize + 0.5

// makeRoom adds a column if an outcome does not fit its bar, and makes the rows taller if that labels more bars.
func (l *timeline) makeRoom() {
	l.row = tallRow
	if slices.ContainsFunc(l.trial(), func(b bar) bool { return b.isOutcome && l.labelIn(b) == nil }) {
		width, _ := l.spec.size()
		for _, s := range l.outcomes() {
			l.column = max(l.column, widthOf(bold(smallSize, ink), twoLines(clean(s.State)), width/4)+1)
		}
	}
	if l.column == 0 && !slices.ContainsFunc(l.trial(), func(b bar) bool { return len(l.labelIn(b)) > 1 }) {
		l.row = stateRow
	}
}

// trial returns the bars as they are laid out below the longest legend. A shorter legend leaves them no less room.
func (l *timeline) trial() (bars []bar) {
	s := l.sheet(l.legend(l.states))
	s.body = func(c draw.Canvas) {
		rows := l.drawRows(c)
		bars = l.bars(rows.box, rows.height, rows.x)
	}
	s.picture("").lettering()
	return bars
}

// outcomes returns the last decision of each process that has one.
func (l *timeline) outcomes() map[string]StateSpan {
	last := map[string]StateSpan{}
	for _, s := range l.spans {
		if isDecision(s.State) && s.From >= last[s.Name].From {
			last[s.Name] = s
		}
	}
	return last
}

// unlabelled returns the states that need a key, because one of their bars has no whole label.
func (l *timeline) unlabelled() []string {
	if l.crowded() {
		return l.states
	}
	needsKey := map[string]bool{}
	for _, b := range l.trial() {
		if !b.isOutcome && l.labelIn(b) == nil {
			needsKey[b.state] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(l.states), func(state string) bool { return !needsKey[state] })
}

// labelIn returns a bar's state on one line or two, or nil if it does not fit.
func (l *timeline) labelIn(b bar) []string {
	for _, lines := range [][]string{{clean(b.state)}, twoLines(clean(b.state))} {
		if l.fits(b, lines...) {
			return lines
		}
	}
	return nil
}

func (l *timeline) fits(b bar, lines ...string) bool {
	room := b.box.Size()
	return lines[0] != "" && b.state != manyStates && l.looks[b.state].height >= 0.5 &&
		stateLead*draw.Length(len(lines)) <= room.Y && widthOf(style(smallSize, ink), lines, room.X)+3 < room.X
}

// twoLines breaks a text at the space that makes it narrowest, if it has one.
func twoLines(text string) []string {
	s, best := style(smallSize, ink), []string{text}
	whole := s.Width(text)
	for i, r := range text {
		if r != ' ' {
			continue
		}
		if lines := []string{text[:i], text[i+1:]}; widthOf(s, lines, whole) < widthOf(s, best, whole) {
			best = lines
		}
	}
	return best
}

// drawLabels writes each state into its bar. An outcome that does not fit there stands after the
// rows, which end at right. Any other state is then shortened to its numbers, and has a key.
func (l *timeline) drawLabels(c draw.Canvas, bars []bar, right draw.Length) {
	for _, b := range bars {
		look, lines, at := l.looks[b.state], l.labelIn(b), b.box.Center()
		s := style(smallSize, ink)
		if look.full {
			s.Color = inkOn(look.colour)
		}
		digits := strings.Join(numbers.FindAllString(b.state, -1), " ")
		switch {
		case lines != nil:
		case b.isOutcome:
			s = bold(smallSize, mentionedOr(b.state, ink))
			lines = wrap(s, b.state, l.column, 2)
			at.X = right + 4 + l.column/2
		case l.hasValues && l.fits(b, digits):
			lines = []string{digits}
		}
		for i, line := range lines {
			letters(c, s, at.Add(draw.Point{Y: stateLead * (draw.Length(len(lines)-1)/2 - draw.Length(i))}), line)
		}
	}
}
