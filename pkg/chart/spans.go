package chart

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	"github.com/faultline-go/faultline/pkg/sim"
)

// trouble is what is wrong with a process for a while.
type trouble uint8

const (
	isDown       trouble = iota // crashed, and not yet restarted
	isPaused                    // it handles nothing, and what arrives waits
	isSlow                      // each of its events takes longer
	omitsSend                   // some of its messages are not sent
	omitsReceive                // some messages to it are not received
)

func (k trouble) words() string {
	return [...]string{"down", "paused", "slow", "omits to send", "omits to receive"}[k]
}

// band is a time in which a process is in trouble: from is the first moment,
// to the first after it, or sim.Forever. Text says how much, as in slow ×10.
type band struct {
	id       sim.ID
	kind     trouble
	from, to time.Duration
	text     string
}

// bandsOf finds when processes were down, paused, slow or omitted messages.
func bandsOf(t *sim.Trace) []band {
	var all []band
	for _, f := range t.Troubles() {
		b := band{id: f.Node, from: f.At, to: f.Until}
		switch f.Kind {
		case sim.FaultCrash:
			b.kind, b.text = isDown, isDown.words()
		case sim.FaultPause:
			b.kind, b.text = isPaused, isPaused.words()
		case sim.FaultSlow:
			b.kind, b.text = isSlow, slowness(f.Fault)
		case sim.FaultOmitSend:
			b.kind, b.text = omitsSend, omitsSend.words()+" "+percent(f.Chance)
		case sim.FaultOmitReceive:
			b.kind, b.text = omitsReceive, omitsReceive.words()+" "+percent(f.Chance)
		default:
			continue
		}
		all = append(all, b)
	}
	return all
}

func slowness(f sim.Fault) string {
	text := "slow"
	if f.Factor > 1 {
		text += fmt.Sprintf(" ×%.3g", f.Factor)
	}
	if f.By > 0 {
		text += fmt.Sprintf(" +%v", f.By)
	}
	return text
}

func percent(p float64) string { return fmt.Sprintf("%.3g %%", 100*p) }

// span is a time in which the network is cut between two groups, with a short
// text: both ways, or from a to b only.
type span struct {
	from, to time.Duration
	text     string
	a, b     sim.Group
	oneWay   bool
}

// cutsOf finds the partitions and one-way cuts.
func cutsOf(t *sim.Trace) []span {
	var all []span
	for _, f := range t.Troubles() {
		between, oneWay := " | ", f.Kind == sim.FaultOneWay
		if oneWay {
			between = " → "
		}
		if oneWay || f.Kind == sim.FaultPartition {
			all = append(all, span{f.At, f.Until, clean("cut: " + names(t, f.A) + between + names(t, f.B)), f.A, f.B, oneWay})
		}
	}
	for i, cut := range all {
		if others := onNeitherSide(t, cut, all); len(others) > 0 && !cut.oneWay {
			all[i].text += clean(" (neither side: " + names(t, others) + ")")
		}
	}
	return all
}

// onNeitherSide returns the servers that no cut involves when a partition begins. They reach both sides.
func onNeitherSide(t *sim.Trace, partition span, cuts []span) (others sim.Group) {
	for id := range sim.ID(t.Servers) {
		involves := func(s span) bool {
			return s.from <= partition.from && partition.from <= s.to && (slices.Contains(s.a, id) || slices.Contains(s.b, id))
		}
		if !slices.ContainsFunc(cuts, involves) {
			others = append(others, id)
		}
	}
	return others
}

// severs says whether the cut stops messages from one process to another.
func (s span) severs(from, to sim.ID) bool {
	is := func(a, b sim.Group) bool { return slices.Contains(a, from) && slices.Contains(b, to) }
	return is(s.a, s.b) || !s.oneWay && is(s.b, s.a)
}

// change is a moment at which the network's laws changed.
type change struct {
	at   time.Duration
	text string
}

// changesOf finds the times at which a link's settings changed.
func changesOf(t *sim.Trace) []change {
	var all []change
	for _, f := range t.Faults {
		if f.Kind == sim.FaultLink {
			all = append(all, change{f.At, clean("messages " + route(t, f.A, f.B) + " " + cluster.DescribeLink(f.Link))})
		}
	}
	return all
}

// route names the links from one group to another.
func route(t *sim.Trace, from, to sim.Group) string {
	senders, receivers := strings.Join(nameRanges(t, from), " and "), strings.Join(nameRanges(t, to), " and ")
	if slices.Equal(from, to) {
		return "between " + senders
	}
	return "from " + senders + " to " + receivers
}

// names lists a group: n0 n1, or n0–n4 where the IDs follow one another.
func names(t *sim.Trace, g sim.Group) string { return strings.Join(nameRanges(t, g), " ") }

func nameRanges(t *sim.Trace, g sim.Group) (parts []string) {
	for i := 0; i < len(g); {
		k := i
		for k+1 < len(g) && g[k+1] == g[k]+1 {
			k++
		}
		if k-i < 2 {
			k = i
			parts = append(parts, t.Name(g[i]))
		} else {
			parts = append(parts, t.Name(g[i])+"–"+t.Name(g[k]))
		}
		i = k + 1
	}
	return parts
}

// verb is the text as the end of a sentence about the process.
func (b band) verb() string {
	if b.kind == omitsSend || b.kind == omitsReceive {
		return b.text
	}
	return "is " + b.text
}

// bandBox is what a band covers: the process line for its time.
func (s *scene) bandBox(d band) draw.Rectangle {
	x1, x2 := max(s.x(d.from), s.left), s.right
	if d.to <= s.to {
		x2 = s.x(d.to)
	}
	half := draw.Length(7)
	if !d.stops() {
		half = 4
	}
	y := s.y(d.id)
	return draw.Rectangle{Min: draw.Point{X: x1, Y: y - half}, Max: draw.Point{X: max(x2, x1+1), Y: y + half}}
}

// stops tells whether the process handles nothing.
func (d band) stops() bool { return d.kind == isDown || d.kind == isPaused }

// paintBand draws a band into a box: grey for down, a dashed frame for paused,
// stripes for slow, a ladder for omissions.
func paintBand(c draw.Canvas, box draw.Rectangle, kind trouble) {
	switch kind {
	case isDown:
		c.Fill(box.Path(), dark)
	case isPaused:
		c.Fill(box.Path(), white)
		c.Stroke(box.Path(), stroke(middle, 0.75, 2, 2))
	case isSlow:
		stripes(c, box, box.Size().Y)
	default:
		stripes(c, box, 0)
	}
}

// stripes draws a frame with strokes that lean by so much.
func stripes(c draw.Canvas, box draw.Rectangle, lean draw.Length) {
	const apart = 4
	c.Fill(box.Path(), white)
	var lines [][]draw.Point
	for x := box.Min.X - lean + apart/2; x < box.Max.X && len(lines) < 400; x += apart {
		from, to := draw.Point{X: x, Y: box.Min.Y}, draw.Point{X: x + lean, Y: box.Max.Y}
		if lean > 0 && from.X < box.Min.X {
			from.Y, from.X = box.Min.Y+(box.Min.X-from.X), box.Min.X
		}
		if lean > 0 && to.X > box.Max.X {
			to.Y, to.X = box.Max.Y-(to.X-box.Max.X), box.Max.X
		}
		lines = append(lines, []draw.Point{from, to})
	}
	c.Stroke(draw.Lines(lines...), stroke(middle, 0.5))
	c.Stroke(box.Path(), stroke(middle, 0.5))
}

// paintBands draws the bands in which processes stop, or the others.
func (s *scene) paintBands(c draw.Canvas, stop bool) {
	word := style(smallSize, soft)
	word.XAlign, word.YAlign = draw.XCenter, draw.YCenter
	for _, d := range s.bands {
		if d.stops() != stop {
			continue
		}
		box := s.bandBox(d)
		paintBand(c, box, d.kind)
		if t := d.kind.words(); stop && word.Width(t)+8 <= box.Size().X && s.clear(box) {
			c.Write(word, box.Center(), t)
		}
	}
}

// clear tells whether no arrow ends in the middle of a box.
func (s *scene) clear(box draw.Rectangle) bool {
	core := around(box.Center(), 14, 7)
	for _, b := range s.breaks {
		if overlap(core, s.breakBox(b)) {
			return false
		}
	}
	for _, a := range s.arrows {
		for i := 1; i < len(a.path); i++ {
			if through([2]draw.Point{a.path[i-1], a.path[i]}, core) {
				return false
			}
		}
	}
	return true
}

// writeBands says above a line how slow a process is, or how much it omits.
func (s *scene) writeBands(b *board) {
	st := style(smallSize, soft)
	for _, d := range s.bands {
		if d.stops() {
			continue
		}
		box, w := s.bandBox(d), st.Width(d.text)
		var spots []draw.Point
		for _, x := range []draw.Length{box.Min.X, box.Center().X - w/2, box.Max.X - w} {
			spots = append(spots, draw.Point{X: x, Y: box.Max.Y + 1}, draw.Point{X: x, Y: box.Min.Y - 1 - smallSize})
		}
		s.put(b, st, d.text, w, smallSize, spots, 3)
	}
}
