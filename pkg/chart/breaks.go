package chart

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// gap is a time in which nothing happens and no message is under way.
type gap struct{ from, to time.Duration }

func (g gap) length() time.Duration { return g.to - g.from }

const (
	breakWidth = draw.Length(22) // of a gap that is folded
	breakShare = 0.4             // of the picture's width that all of them have at most
	mostBreaks = 24
)

// foldIdle finds the stretches of time that are drawn as breaks: those without
// an event or a message under way, each at least a twentieth of the window and
// three times as long as a message takes, if together they are at least a
// third of it. The same holds for what is left then, and so on. A little is
// left on both sides of each.
func (s *scene) foldIdle(transit time.Duration) {
	if s.view.NoFolds || s.view.Scale > 0 {
		return
	}
	idle := s.idleGaps(transit)
	slices.SortStableFunc(idle, func(a, b gap) int { return cmp.Compare(b.length(), a.length()) })
	idle = idle[:min(len(idle), mostBreaks)]
	left, folded := s.to-s.from, 0
	for {
		n, total := folded, time.Duration(0)
		for n < len(idle) && idle[n].length() >= max(left/20, 3*transit) {
			total += idle[n].length()
			n++
		}
		if n == folded || total < left/3 || left-total < 2 {
			break
		}
		left, folded = left-total, n
	}
	idle = idle[:folded]
	slices.SortFunc(idle, func(a, b gap) int { return cmp.Compare(a.from, b.from) })
	live := left / time.Duration(folded+1)
	for _, g := range idle {
		pad := min(g.length()/8, live/10+1)
		s.breaks = append(s.breaks, gap{g.from + pad, g.to - pad})
	}
}

// idleGaps lists the gaps of the window, in order.
func (s *scene) idleGaps(transit time.Duration) []gap {
	var busy []gap
	moment := func(at time.Duration) { busy = append(busy, gap{at, at}) }
	for _, e := range s.trace.Events {
		if s.inside(e.At) && s.counts(e) {
			moment(e.At)
		}
	}
	for _, f := range s.flights {
		switch {
		case !f.known:
			busy = append(busy, gap{f.ended - transit, f.ended})
		case f.fate == underway || f.stoppedAtOnce():
			busy = append(busy, gap{f.sent, f.sent + transit})
		default:
			busy = append(busy, gap{f.sent, f.ended})
		}
	}
	for _, b := range s.bands {
		moment(b.from)
		moment(b.to)
	}
	for _, c := range s.cuts {
		moment(c.from)
		moment(c.to)
	}
	for _, p := range s.phases {
		moment(p.From)
		moment(p.To)
	}
	for _, m := range s.named {
		moment(m.At)
	}
	for _, v := range s.view.violations() {
		moment(v.At)
	}
	slices.SortFunc(busy, func(a, b gap) int { return cmp.Compare(a.from, b.from) })
	var gaps []gap
	at := s.from
	for _, b := range busy {
		if b.from > s.to {
			break
		}
		if b.from > at {
			gaps = append(gaps, gap{at, b.from})
		}
		at = max(at, b.to)
	}
	if at < s.to {
		gaps = append(gaps, gap{at, s.to})
	}
	return gaps
}

// setScale is how long a moment is on paper, outside of breaks.
func (s *scene) setScale() {
	live := s.to - s.from
	for _, b := range s.breaks {
		live -= b.length()
	}
	inner, n := s.right-s.left-16, draw.Length(len(s.breaks))
	s.breakWidth = min(breakWidth, inner*breakShare/max(n, 1))
	s.scale = float64(inner-s.breakWidth*n) / float64(max(live, s.view.Scale))
	if live < s.view.Scale {
		s.right = s.x(s.to) + 10
	}
}

// wide is how wide a duration is outside of breaks.
func (s *scene) wide(d time.Duration) draw.Length { return draw.Length(s.scale * float64(d)) }

// x is where a moment lies; a little room is left at both ends.
func (s *scene) x(at time.Duration) draw.Length {
	x, begin := s.left+6, s.from
	for _, b := range s.breaks {
		if at <= b.from {
			break
		}
		x += s.wide(b.from - begin)
		if at < b.to {
			return x + s.breakWidth*draw.Length(float64(at-b.from)/float64(b.length()))
		}
		x, begin = x+s.breakWidth, b.to
	}
	return x + s.wide(at-begin)
}

// stretches are the parts of the window between the breaks.
func (s *scene) stretches() []gap {
	var all []gap
	at := s.from
	for _, b := range s.breaks {
		all = append(all, gap{at, b.from})
		at = b.to
	}
	return append(all, gap{at, s.to})
}

// breakBox is the strip of paper that a break takes out.
func (s *scene) breakBox(b gap) draw.Rectangle {
	x, inset := s.x(b.from), min(3, s.breakWidth/7)
	return draw.Rectangle{Min: draw.Point{X: x + inset, Y: s.bottom() - 3}, Max: draw.Point{X: x + s.breakWidth - inset, Y: s.top + headRoom - tinySize - 3}}
}

// writeBreaks says how long each break is, above the process lines.
func (s *scene) writeBreaks(b *board) {
	st := style(tinySize, soft)
	for _, k := range s.breaks {
		text := brief(k.length())
		w, x := st.Width(text), s.breakBox(k).Center().X
		s.put(b, st, text, w, tinySize, []draw.Point{{X: x - w/2, Y: s.top + headRoom - tinySize - 1}}, 0)
	}
}

// paintBreaks tears the paper where time is folded.
func (s *scene) paintBreaks(c draw.Canvas) {
	var edges draw.Path
	for _, b := range s.breaks {
		box := s.breakBox(b)
		paintTear(c, box)
		edges = tear(edges, box.Min.X, box, false)
		edges = tear(edges, box.Max.X, box, false)
	}
	c.Stroke(edges, stroke(middle, 0.75))
}

// paintTear blanks a strip with torn edges.
func paintTear(c draw.Canvas, box draw.Rectangle) {
	path := tear(nil, box.Min.X, box, false)
	path = append(path, tear(nil, box.Max.X, box, true)...)
	path[len(path)/2].Kind = draw.Line
	path.Close()
	c.Fill(path, white)
}

// tear appends a zigzag from the bottom to the top of a box, or down.
func tear(path draw.Path, x draw.Length, box draw.Rectangle, down bool) draw.Path {
	n := 2 * max(1, int(box.Size().Y/10))
	for i := range n + 1 {
		k := i
		if down {
			k = n - i
		}
		p := draw.Point{X: x + 1.5*draw.Length(k%2*2-1), Y: box.Min.Y + box.Size().Y*draw.Length(k)/draw.Length(n)}
		if i == 0 {
			path.Move(p)
		} else {
			path.Line(p)
		}
	}
	return path
}

// brief writes a duration with three digits at most: 1.2 s, 350 ms.
func brief(d time.Duration) string {
	u := unitOf(d)
	return fmt.Sprintf("%.3g %s", float64(d)/u.size, u.name)
}
