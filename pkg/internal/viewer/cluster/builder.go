package cluster

import (
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/fields"
	"github.com/faultline-go/faultline/pkg/internal/viewer/palette"
	"github.com/faultline-go/faultline/pkg/sim"
)

// builder turns trace events into frames and flights.
type builder struct {
	*Recording
	spec    *Spec
	outline fields.Outline
	texts   map[string]Text
	flying  map[copyName]int // indices of Flights
	kinds   []string         // of messages, in the order in which they get their colours
	network []int            // the frame of each fault of the network so far
	// skipping is set while events come before the part that is kept. They all go
	// into the first frame, which then holds the state at the start of that part.
	skipping bool
	line     Line // that has caused the event that is being added
}

type copyName struct {
	sim.MessageName
	copy uint8
}

func newBuilder(spec *Spec, names []string, servers int) *builder {
	b := &builder{
		Recording: &Recording{Version: 1, Title: spec.Title, Goal: spec.Goal, Figure: spec.Figure, Paused: spec.Paused, Texts: []string{""}},
		spec:      spec, texts: map[string]Text{"": 0}, flying: map[copyName]int{},
	}
	b.outline.Names = names
	for id, name := range names {
		b.Processes = append(b.Processes, Process{Name: name, Client: id >= servers})
	}
	return b
}

func checkSize(processes int) error {
	if processes > MaxProcesses {
		return fmt.Errorf("a cluster shows at most %d processes, and this one has %d: use fewer, or draw the run with chart.SpaceTime", MaxProcesses, processes)
	}
	return nil
}

func (b *builder) text(s string) Text {
	t, known := b.texts[s]
	if !known {
		t = Text(len(b.Texts))
		b.Texts, b.texts[s] = append(b.Texts, s), t
	}
	return t
}

func (b *builder) has(id sim.ID) bool { return id >= 0 && int(id) < len(b.Processes) }

func (b *builder) name(id sim.ID) string {
	if !b.has(id) {
		return "outside"
	}
	return b.Processes[id].Name
}

func (b *builder) names(g sim.Group) string {
	names := make([]string, len(g))
	for i, id := range g {
		names[i] = b.name(id)
	}
	return strings.Join(names, ", ")
}

// label returns a message, an output or a record in words.
func (b *builder) label(value any) string {
	if text := describe(b.spec.Label, value); text != "" {
		return fields.Shorten(text, 400)
	}
	if text, ok := value.(string); ok && text != "" {
		return fields.Shorten(text, 400)
	}
	return b.outline.Text(value)
}

// kindOf returns the kind of the message that an event is about.
func (b *builder) kindOf(e sim.Event) string {
	if i, known := b.flying[copyName{e.Message, max(e.Copy, 1)}]; known {
		return b.kinds[b.Flights[i].Kind]
	}
	return b.classify(e.Value, b.label(e.Value))
}

func (b *builder) classify(message any, label string) string {
	if kind := describe(b.spec.Kind, message); kind != "" {
		return fields.Shorten(kind, 40)
	}
	if colour, ok := palette.Mentioned(label); ok {
		return fields.TypeName(message) + " " + colour.Name
	}
	return fields.TypeName(message)
}

// describe calls one of the author's functions. It returns nothing if the function
// is nil or does not expect such a value.
func describe(f func(any) string, value any) (text string) {
	if f != nil {
		defer func() { _ = recover() }()
		text = f(value)
	}
	return text
}

func (b *builder) last() int { return len(b.Frames) - 1 }

func (b *builder) frame() *Frame { return &b.Frames[b.last()] }

// skip starts the first frame of a recording that leaves out the beginning of its run.
func (b *builder) skip(events int) {
	b.Frames = append(b.Frames, Frame{Process: sim.Outside, Kind: "earlier", Text: b.text(fmt.Sprintf("%d earlier events are left out", events))})
	b.skipping = true
}

// resume ends the skipping, and forgets the messages that have ended meanwhile.
func (b *builder) resume() {
	b.skipping = false
	b.Flights = slices.DeleteFunc(b.Flights, func(f Flight) bool { return f.Last >= 0 })
	for i, f := range b.Flights {
		b.flying[f.name()] = i
	}
}

func (f *Flight) name() copyName {
	return copyName{sim.MessageName{From: f.From, To: f.To, N: f.N}, f.Copy}
}

// startsFrame reports whether an event starts a frame. The others are effects of the one before.
func startsFrame(e sim.Event, previous *sim.Event) bool {
	switch {
	case previous == nil || e.Step != previous.Step || e.At != previous.At:
		return true
	case e.Kind == sim.EventDeliver:
		return e.Peer != sim.Outside
	}
	return e.Kind == sim.EventStart || e.Kind == sim.EventTimer || isFault(e)
}

func isFault(e sim.Event) bool {
	return e.Kind == sim.EventCrash || e.Kind == sim.EventPause || e.Kind == sim.EventResume || e.Kind == sim.EventFault
}

// open starts the frame of an event.
func (b *builder) open(e sim.Event) {
	if b.skipping {
		b.frame().At, b.frame().Step = e.At, e.Step
		return
	}
	f := Frame{At: e.At, Step: e.Step, Process: processOf(e), Kind: e.Kind.String(), Text: b.text(b.headline(e))}
	b.Frames = append(b.Frames, f)
}

// processOf returns the process of the frame that an event begins.
func processOf(e sim.Event) sim.ID {
	if e.Kind == sim.EventDrop || e.Node == sim.Outside && e.Kind == sim.EventSend {
		return e.Peer
	}
	return e.Node
}

// add enters an event into the current frame.
func (b *builder) add(e sim.Event) {
	switch e.Kind {
	case sim.EventSend, sim.EventDuplicate:
		b.depart(e)
	case sim.EventDeliver, sim.EventDrop:
		b.arrive(e)
	case sim.EventStart, sim.EventResume:
		b.state(e.Node).Life = "up"
	case sim.EventPause:
		b.state(e.Node).Life = "paused"
	case sim.EventCrash:
		s := b.state(e.Node)
		s.Life, s.Status = "down", new(Text)
	case sim.EventStatus:
		b.state(e.Node).Status = new(b.text(fields.Shorten(e.Text, 60)))
	case sim.EventFault:
		if e.Node == sim.Outside {
			b.network = append(b.network, b.last())
		}
	}
	if !b.skipping {
		b.effect(e)
	}
}

func (b *builder) effect(e sim.Event) {
	text := e.Text
	switch e.Kind {
	case sim.EventOutput:
		text = b.label(e.Value)
	case sim.EventWrite:
		if e.Value != nil {
			text += ": " + b.label(e.Value)
		}
	case sim.EventCorrupt:
		text = b.label(e.Value)
	case sim.EventStatus, sim.EventNote, sim.EventSync, sim.EventClock:
	default:
		return
	}
	b.addEffect(e.Kind.String(), text, b.line)
}

func (b *builder) addEffect(kind, text string, line Line) {
	const most = 50
	if f := b.frame(); len(f.Effects) < most {
		f.Effects = append(f.Effects, Effect{kind, b.text(fields.Shorten(text, 1000)), line})
	} else if len(f.Effects) == most {
		f.Effects = append(f.Effects, Effect{Kind: "note", Text: b.text("… (more effects are left out)")})
	}
}

// state returns the current frame's changes to a process.
func (b *builder) state(id sim.ID) *State {
	if !b.has(id) {
		return &State{}
	}
	f := b.frame()
	i := slices.IndexFunc(f.States, func(s State) bool { return s.Process == id })
	if i < 0 {
		i, f.States = len(f.States), append(f.States, State{Process: id})
	}
	return &f.States[i]
}

func (b *builder) depart(e sim.Event) int {
	label := b.label(e.Value)
	kind := b.classify(e.Value, label)
	if !slices.Contains(b.kinds, kind) {
		b.kinds = append(b.kinds, kind)
	}
	f := Flight{
		From: e.Message.From, To: e.Message.To, N: e.Message.N, Copy: max(e.Copy, 1), Kind: slices.Index(b.kinds, kind),
		Text: b.text(label), Line: b.line, Sent: e.At, Due: -1, First: b.last(), Last: -1,
	}
	b.flying[f.name()] = len(b.Flights)
	b.Flights = append(b.Flights, f)
	return len(b.Flights) - 1
}

func (b *builder) arrive(e sim.Event) {
	name := copyName{e.Message, max(e.Copy, 1)}
	i, known := b.flying[name]
	if !known { // the trace begins after it was sent
		i = b.depart(e)
		b.Flights[i].First, b.Flights[i].Sent = 0, b.Frames[0].At
	}
	delete(b.flying, name)
	f := &b.Flights[i]
	if f.Last = b.last(); f.Due < 0 {
		f.Due = e.At
	}
	if e.Kind == sim.EventDrop {
		f.Fate = e.Text
	}
	if frame := b.frame(); frame.Flight == 0 && !b.skipping && (f.First < f.Last || f.From == sim.Outside) {
		frame.Flight = i + 1
	}
}

// find returns the index of a copy of a message in Flights, or -1.
func (b *builder) find(name sim.MessageName, copy int) int {
	return slices.IndexFunc(b.Flights, func(f Flight) bool { return f.name() == copyName{name, uint8(copy)} })
}

// markCuts notes in the frames which links are cut, and rewrites the headlines of
// the network's faults with the names of the processes.
func (b *builder) markCuts(faults []sim.Fault) {
	faults = slices.DeleteFunc(slices.Clone(faults), func(f sim.Fault) bool { return !ofNetwork(f) })
	var cuts [][2]sim.ID
	for i, f := range faults {
		frame := &b.Frames[0] // if the trace has lost its event
		if at := i + len(b.network) - len(faults); at >= 0 {
			frame = &b.Frames[b.network[at]]
		}
		cuts = cutsAfter(cuts, f)
		frame.Cuts = new(append([][2]sim.ID{}, cuts...))
		if frame.Kind == "fault" {
			frame.Text = b.text(b.describeFault(f))
		}
		if f.Kind == sim.FaultPartition && (i+1 == len(faults) || faults[i+1].At > f.At) {
			b.noteNeitherSide(f, cuts)
		}
	}
	if i := slices.IndexFunc(b.Frames, func(f Frame) bool { return f.At >= b.GST }); b.GST > 0 && i >= 0 {
		for ; i < len(b.Frames); i++ {
			if b.Frames[i].Cuts != nil || i == 0 || b.Frames[i-1].At < b.GST {
				b.Frames[i].Cuts = &[][2]sim.ID{}
			}
		}
	}
}

// noteNeitherSide names the servers that a partition leaves out. The cut of a single link needs no note.
func (b *builder) noteNeitherSide(partition sim.Fault, cuts [][2]sim.ID) {
	var others []string
	for id, p := range b.Processes {
		if !p.Client && !slices.ContainsFunc(cuts, func(c [2]sim.ID) bool { return c[0] == sim.ID(id) }) {
			others = append(others, p.Name)
		}
	}
	note := "During the partition, " + strings.Join(others, ", ") + " can still reach both sides."
	if len(others) > 0 && len(partition.A)+len(partition.B) > 2 && !slices.Contains(b.Notes, note) {
		b.Notes = append(b.Notes, note)
	}
}

func ofNetwork(f sim.Fault) bool {
	return slices.Contains([]sim.FaultKind{sim.FaultPartition, sim.FaultOneWay, sim.FaultHeal, sim.FaultLink, sim.FaultOmitSend, sim.FaultOmitReceive}, f.Kind)
}

func cutsAfter(cuts [][2]sim.ID, f sim.Fault) [][2]sim.ID {
	if f.Kind == sim.FaultHeal && len(f.A) == 0 {
		return nil
	}
	set := func(link [2]sim.ID) {
		if cuts = slices.DeleteFunc(cuts, func(c [2]sim.ID) bool { return c == link }); f.Kind != sim.FaultHeal {
			cuts = append(cuts, link)
		}
	}
	for _, from := range f.A {
		for _, to := range f.B {
			if f.Kind != sim.FaultLink {
				set([2]sim.ID{from, to})
			}
			if f.Kind == sim.FaultPartition || f.Kind == sim.FaultHeal {
				set([2]sim.ID{to, from})
			}
		}
	}
	return cuts
}
