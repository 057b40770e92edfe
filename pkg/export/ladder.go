package export

import (
	"cmp"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/show"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Ladder writes the last events of a trace as a sequence diagram for a terminal. The trace
// may come from Trace.Select. Each process that takes part is a column, each event is a
// line, and time runs downwards.
//
// A message is drawn when it arrives, as an arrow from its sender's column. If the sender has
// done something else in the meantime, the line says when it was sent. A dropped message is an
// arrow that ends in ✗ and the reason. A message that is in flight at the end of the trace is
// drawn when it is sent, unless the trace is a selection. Duplicates and syncs get no lines.
// The diagram has at most rows events and is at most width characters wide, and it says what
// was left out. A legend below it explains the signs that come without a verb.
func Ladder(w io.Writer, t *sim.Trace, rows, width int) error {
	if err := recorded(t); err != nil {
		return err
	}
	if rows < 1 || width < 2*timeWidth {
		return fmt.Errorf("export: %d rows of %d columns are too small for a diagram: give at least 1 row of %d columns", rows, width, 2*timeWidth)
	}
	events := entries(t)
	left := len(events) - min(rows, len(events))
	l := newLadder(t, events[left:], width)
	var b strings.Builder
	b.WriteString(l.head())
	if left > 0 || t.Dropped > 0 {
		fmt.Fprintf(&b, "%*s  (earlier events are left out)\n", timeWidth, "⋮")
	}
	for _, e := range events[left:] {
		b.WriteString(strings.TrimRight(l.row(e), " ") + "\n")
	}
	b.WriteString(legend(events[left:], width))
	_, err := io.WriteString(w, b.String())
	return err
}

// legend explains the signs of these events, in lines of at most width characters.
func legend(events []entry, width int) string {
	var lines []string
	for _, sign := range []struct {
		kind sim.EventKind
		text string
	}{
		{sim.EventTimer, "○ timer"}, {sim.EventOutput, "◆ output"}, {sim.EventNote, "» note"},
		{sim.EventWrite, "▪ write to disk"}, {sim.EventClock, "◷ change of clock"},
	} {
		if !slices.ContainsFunc(events, func(e entry) bool { return e.Kind == sign.kind }) {
			continue
		}
		if last := len(lines) - 1; last >= 0 && len([]rune(lines[last]+", "+sign.text)) <= width {
			lines[last] += ", " + sign.text
		} else {
			lines = append(lines, "Signs: "+sign.text)
		}
	}
	if lines == nil {
		return ""
	}
	return strings.Join(lines, "\n") + "\n"
}

const timeWidth = 12

func rounded(at time.Duration) time.Duration { return at.Round(100 * time.Microsecond) }

// ladder is the diagram's lanes: the middle of each process's column.
type ladder struct {
	trace *sim.Trace
	lanes map[sim.ID]int
	order []sim.ID
	width int
	down  map[sim.ID]bool
}

func newLadder(t *sim.Trace, events []entry, width int) *ladder {
	l := &ladder{trace: t, lanes: map[sim.ID]int{}, width: width, down: map[sim.ID]bool{}}
	for _, e := range events {
		for _, id := range []sim.ID{e.Node, e.Peer} {
			if id >= 0 && !slices.Contains(l.order, id) {
				l.order = append(l.order, id)
			}
		}
	}
	slices.Sort(l.order)
	column := min(max((width-timeWidth-2)/max(len(l.order), 1), 10), 30)
	for i, id := range l.order {
		l.lanes[id] = timeWidth + 2 + i*column + column/3
	}
	for _, e := range t.Events {
		if len(events) > 0 && e.Step < events[0].Step && (e.Kind == sim.EventCrash || e.Kind == sim.EventStart) {
			l.down[e.Node] = e.Kind == sim.EventCrash
		}
	}
	return l
}

func (l *ladder) head() string {
	line := blank(l.width)
	for _, id := range l.order {
		name := []rune(l.trace.Name(id))
		put(line, l.lanes[id]-len(name)/2, string(name))
	}
	return strings.TrimRight(string(line), " ") + "\n"
}

// row is one event's line.
func (l *ladder) row(e entry) string {
	line := blank(l.width)
	for _, id := range l.order {
		if l.down[id] {
			put(line, l.lanes[id], "·")
		} else {
			put(line, l.lanes[id], "│")
		}
	}
	at := rounded(e.At).String()
	put(line, timeWidth-len([]rune(at)), at)
	switch e.Kind {
	case sim.EventSend:
		l.arrow(line, e.Node, e.Peer, "", e)
	case sim.EventDeliver:
		l.arrow(line, e.Peer, e.Node, "", e)
	case sim.EventDrop:
		l.arrow(line, e.Node, e.Peer, e.Text, e)
	case sim.EventCorrupt:
		l.arrow(line, e.Node, e.Peer, "bit flipped", e)
	case sim.EventFault:
		put(line, timeWidth+2, "~ "+e.Text+" ~")
	default:
		l.mark(line, e.Event)
	}
	return string(line)
}

// arrow draws a message from one lane to another; why says what became of one
// that does not arrive whole.
func (l *ladder) arrow(line []rune, from, to sim.ID, why string, e entry) {
	text := l.value(e.Value)
	if why != "" {
		text = why + ": " + text
	}
	b, known := l.lanes[to]
	a, inside := l.lanes[from]
	switch {
	case !known:
		return
	case from == to && e.Kind == sim.EventSend:
		put(line, b, "● "+text+" (to itself, in flight)")
		return
	case !inside || from == to:
		put(line, b, "◀ "+text)
		return
	}
	step := 1
	if a > b {
		step = -1
	}
	end := b - step
	if why != "" || e.Kind == sim.EventSend {
		end = b - step*max((b-a)*step/4, 1)
	}
	for x := a + step; x != end+step; x += step {
		put(line, x, "─")
	}
	head := "▶"
	if step < 0 {
		head = "◀"
	}
	if why != "" {
		head = "✗"
	} else if e.Kind == sim.EventSend {
		head = "…"
	}
	if remark := "(" + e.remark + ")"; e.remark != "" && !putBeside(line, min(a, b), max(a, b), remark) {
		text = remark + " " + text
	}
	put(line, a, "●")
	put(line, end, head)
	low, room := min(a, end)+2, max(a, end)-min(a, end)-3
	if room >= 4 {
		put(line, low, clip(text, room))
	}
}

// putBeside writes a text to the right or the left of two lanes, and reports whether it has found room.
func putBeside(line []rune, left, right int, text string) bool {
	switch length := len([]rune(text)); {
	case right+2+length <= len(line):
		put(line, right+2, text)
	case left-1-length > timeWidth:
		put(line, left-1-length, text)
	default:
		return false
	}
	return true
}

// mark draws what a process does by itself.
func (l *ladder) mark(line []rune, e sim.Event) {
	signs := map[sim.EventKind]string{sim.EventStart: "▲ starts", sim.EventCrash: "✗ crashes", sim.EventPause: "‖ pauses", sim.EventResume: "▲ resumes",
		sim.EventTimer: "○ " + e.Text, sim.EventOutput: "◆ " + l.value(e.Value), sim.EventNote: "» " + e.Text,
		sim.EventWrite: "▪ " + e.Text + " " + l.value(e.Value), sim.EventClock: "◷ " + e.Text}
	switch e.Kind {
	case sim.EventStart:
		l.down[e.Node] = false
	case sim.EventCrash:
		l.down[e.Node] = true
	}
	if at, ok := l.lanes[e.Node]; ok {
		put(line, at, signs[e.Kind])
	}
}

// value is a message as short as it can be said: its type's name and fields.
func (l *ladder) value(v any) string {
	if v == nil {
		return ""
	}
	name := fmt.Sprintf("%T", v)
	text := show.ValuesWith(v, l.processNames)
	switch v := v.(type) {
	case sim.Opaque:
		name, text = v.Type, ""
	case sim.Shown:
		text = v.Text
	}
	if strings.HasPrefix(text, "{") {
		text = name[strings.LastIndexByte(name, '.')+1:] + text
	}
	if text == "" {
		text = name
	}
	return strings.Join(strings.Fields(text), " ")
}

// processNames writes a sim.ID or a sim.Group with the names of the processes. For any other value, it returns "".
func (l *ladder) processNames(v reflect.Value) string {
	switch v.Type() {
	case reflect.TypeFor[sim.ID]():
		if id := v.Int(); id >= 0 && id < int64(len(l.trace.Names)) {
			return l.trace.Names[id]
		}
	case reflect.TypeFor[sim.Group]():
		var names []string
		for _, member := range v.Seq2() {
			names = append(names, cmp.Or(l.processNames(member), fmt.Sprint(member)))
		}
		return "{" + strings.Join(names, " ") + "}"
	}
	return ""
}

func blank(n int) []rune { return []rune(strings.Repeat(" ", n)) }

// put writes a text into the line, as far as it fits.
func put(line []rune, at int, text string) {
	for i, r := range []rune(text) {
		if x := at + i; x >= 0 && x < len(line) {
			line[x] = r
		}
	}
}

func clip(text string, room int) string {
	if r := []rune(text); len(r) > room {
		return string(r[:room-1]) + "…"
	}
	return text
}
