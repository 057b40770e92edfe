package export

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"google.golang.org/protobuf/encoding/protowire"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Perfetto writes the selected events in Perfetto's native format, a perfetto.protos.Trace
// of track events.
//
// Each process has a track with its events, in nanoseconds of true time. Tracks below it
// show when it was crashed or paused, and its statuses. The network's track shows its
// faults, what it did to messages, and how many messages are in flight. An arrow connects
// each send with each delivery or drop of the message. Clicking an event shows the
// process's own clock, the message and its value.
//
// Sources: protos/perfetto/trace/perfetto_trace.proto and
// docs/reference/synthetic-track-event.md in github.com/google/perfetto.
func Perfetto(w io.Writer, t *sim.Trace, s sim.Selection) error {
	if err := recorded(t); err != nil {
		return err
	}
	for i, e := range t.Events {
		if e.At < 0 {
			return fmt.Errorf("perfetto: event %d of the trace is at %v: time begins at 0", i, e.At)
		}
	}
	p := &perfettoTrace{trace: t, keep: chosen(t, s)}
	p.window(s)
	p.tracks(s)
	p.flows()
	for i, e := range t.Events {
		if p.keep[i] {
			p.event(i, e)
		}
	}
	p.inFlight()
	return p.write(w)
}

type perfettoTrace struct {
	trace    *sim.Trace
	keep     []bool
	from, to time.Duration // the window
	end      time.Duration // of the whole trace
	// The tracks of the processes by ID, of the network, and of its counter.
	process          []uint64
	network, counter uint64
	lastTrack        uint64
	starts, stops    map[int][]uint64 // flows by event
	descriptors      []message
	packets          []timed
}

// timed is a packet and its moment.
type timed struct {
	at    time.Duration
	event message
}

// window is the time that the selection asks for, or, if it counts events, the
// time that they span.
func (p *perfettoTrace) window(s sim.Selection) {
	if n := len(p.trace.Events); n > 0 {
		p.to = max(p.trace.End, p.trace.Events[n-1].At)
	}
	p.end = p.to
	if s.Before > 0 {
		p.to = min(s.Before, p.to)
	}
	if first := slices.Index(p.keep, true); s.Skip+s.Limit > 0 && first >= 0 {
		p.from, p.to = p.trace.Events[first].At, 0
		for i, e := range p.trace.Events {
			if p.keep[i] {
				p.to = e.At
			}
		}
		return
	}
	p.from = s.From
	p.to = max(p.from, p.to)
}

// tracks lays out the processes that are selected, and the network.
func (p *perfettoTrace) tracks(s sim.Selection) {
	stops, others := troubles(p.trace, p.end)
	status := statuses(p.trace, p.end)
	p.process = make([]uint64, len(p.trace.Names))
	used := map[sim.ID]bool{}
	for i, e := range p.trace.Events {
		if p.keep[i] {
			used[e.Node] = true
		}
	}
	for i, name := range p.trace.Names {
		id := sim.ID(i)
		if wanted := len(s.Processes) == 0 || slices.Contains(s.Processes, id); !wanted && !used[id] {
			continue
		}
		p.process[i] = p.track(name, 0, "the events of process "+name, nil)
		p.slices(name+" state", p.process[i], stops[i])
		p.slices(name+" status", p.process[i], status[i])
	}
	p.network = p.track("network", 0, fmt.Sprintf("what the network does to messages; seed %d", p.trace.Seed), nil)
	p.slices("faults", p.network, others)
	unit := message{}
	unit.text(counterUnit, "messages")
	p.counter = p.track("messages in flight", p.network, "sent and neither received nor dropped", unit)
}

// track describes a track and returns its number; parent 0 is none.
func (p *perfettoTrace) track(name string, parent uint64, about string, counter message) uint64 {
	p.lastTrack++
	d := message{}
	d.number(trackUUID, p.lastTrack)
	d.text(trackName, valid(name))
	d.text(trackAbout, valid(about))
	if parent != 0 {
		d.number(trackParent, parent)
	} else {
		d.number(trackMerge, neverMerge)
	}
	if counter != nil {
		d.inner(trackCounter, counter)
	}
	p.descriptors = append(p.descriptors, d)
	return p.lastTrack
}

// slices draws spans on tracks of one name, as many as they need so as not to
// overlap; the viewer shows tracks of one name as one.
func (p *perfettoTrace) slices(name string, parent uint64, all []span) {
	for _, lane := range lanes(within(all, p.from, p.to)) {
		track := p.track(name, parent, name, nil)
		for _, x := range lane {
			begin := event(track, sliceBegin)
			begin.text(eventCategory, "state")
			begin.text(eventName, valid(x.text))
			p.packets = append(p.packets, timed{x.from, begin}, timed{x.to, event(track, sliceEnd)})
		}
	}
}

// event begins a track event.
func event(track, kind uint64) message {
	m := message{}
	m.number(eventType, kind)
	m.number(eventTrack, track)
	return m
}

// write puts the packets in the order of time.
func (p *perfettoTrace) write(w io.Writer) error {
	slices.SortStableFunc(p.packets, func(a, b timed) int { return int(min(max(a.at-b.at, -1), 1)) })
	out := bufio.NewWriter(w)
	put := func(packet message) {
		m := message{}
		m.inner(tracePacket, packet)
		out.Write(m)
	}
	for i, d := range p.descriptors {
		packet := message{}
		packet.number(packetSequence, 1)
		if i == 0 {
			packet.number(packetFlags, stateCleared)
		}
		packet.inner(packetTrack, d)
		put(packet)
	}
	for _, x := range p.packets {
		packet := message{}
		packet.number(packetTimestamp, uint64(x.at))
		packet.number(packetSequence, 1)
		packet.inner(packetTrackEvent, x.event)
		put(packet)
	}
	return out.Flush()
}

// flows numbers the ways from a sending to each delivery or drop of it, in the
// order of their ends.
func (p *perfettoTrace) flows() {
	p.starts, p.stops = map[int][]uint64{}, map[int][]uint64{}
	messages, last := p.trace.Messages(), uint64(0)
	slices.SortFunc(messages, func(a, b sim.Message) int { return a.End - b.End })
	for _, m := range messages {
		if m.Send >= 0 && m.End >= 0 && p.keep[m.Send] && p.keep[m.End] {
			last++
			p.starts[m.Send] = append(p.starts[m.Send], last)
			p.stops[m.End] = append(p.stops[m.End], last)
		}
	}
}

// event draws an event of the trace on its track.
func (p *perfettoTrace) event(i int, e sim.Event) {
	track := p.network
	if !e.OfNetwork() && e.Node >= 0 {
		track = p.process[e.Node]
	}
	m := event(track, instant)
	m.text(eventCategory, e.Kind.String())
	m.text(eventName, valid(short(title(p.trace, e))))
	for _, id := range p.starts[i] {
		m.fixed(eventFlows, id)
	}
	for _, id := range p.stops[i] {
		m.fixed(eventEndedFlows, id)
	}
	p.annotate(&m, e)
	p.packets = append(p.packets, timed{e.At, m})
}

// annotate adds what a click on the event shows.
func (p *perfettoTrace) annotate(m *message, e sim.Event) {
	add := func(name, text string) {
		a := message{}
		a.text(annotationName, name)
		a.text(annotationText, valid(text))
		m.inner(eventAnnotation, a)
	}
	step := message{}
	step.text(annotationName, "step")
	step.number(annotationNumber, e.Step)
	m.inner(eventAnnotation, step)
	add("what", words(p.trace, e))
	if !e.OfNetwork() && e.Node >= 0 {
		add("own clock", e.Local.String())
	}
	if e.Message.N > 0 {
		add("message", e.Message.String())
		add("from", p.trace.Name(e.Message.From))
		add("to", p.trace.Name(e.Message.To))
	}
}

// inFlight counts the messages on their way, where that changes.
func (p *perfettoTrace) inFlight() {
	change := make([]int, len(p.trace.Events))
	for _, m := range p.trace.Messages() {
		if m.From != sim.Outside && m.Send >= 0 {
			change[m.Send]++
			if m.End >= 0 {
				change[m.End]--
			}
		}
	}
	flying, before := 0, -1
	for i, e := range p.trace.Events {
		flying += change[i]
		last := i+1 == len(p.trace.Events) || p.trace.Events[i+1].At > e.At
		if last && e.At >= p.from && e.At <= p.to && flying != before {
			before = flying
			m := event(p.counter, counterValue)
			m.number(eventCounterValue, uint64(flying))
			p.packets = append(p.packets, timed{e.At, m})
		}
	}
}

// title is what an event is called in the timeline.
func title(t *sim.Trace, e sim.Event) string {
	switch e.Kind {
	case sim.EventSend:
		if e.Node == sim.Outside {
			return "request " + sim.Show(e.Value)
		}
		return "send " + sim.Show(e.Value)
	case sim.EventDeliver:
		return "receive " + sim.Show(e.Value)
	case sim.EventDrop:
		return e.Text + " " + sim.Show(e.Value)
	case sim.EventDuplicate, sim.EventCorrupt:
		return e.Kind.String() + " " + sim.Show(e.Value)
	}
	return words(t, e)
}

const longest = 60 // letters of a name in the timeline

func short(text string) string {
	if utf8.RuneCountInString(text) <= longest {
		return text
	}
	return string([]rune(text)[:longest-1]) + "…"
}

// valid is a text that a protobuf string may hold.
func valid(text string) string { return strings.ToValidUTF8(text, "\uFFFD") }

// message is a protobuf message being written.
type message []byte

// number adds a field of any type that is written as a varint.
func (m *message) number(field protowire.Number, n uint64) {
	*m = protowire.AppendVarint(protowire.AppendTag(*m, field, protowire.VarintType), n)
}

func (m *message) text(field protowire.Number, s string) {
	*m = protowire.AppendString(protowire.AppendTag(*m, field, protowire.BytesType), s)
}

func (m *message) fixed(field protowire.Number, n uint64) {
	*m = protowire.AppendFixed64(protowire.AppendTag(*m, field, protowire.Fixed64Type), n)
}

func (m *message) inner(field protowire.Number, of message) {
	*m = protowire.AppendBytes(protowire.AppendTag(*m, field, protowire.BytesType), of)
}

// The fields of Perfetto's messages that we write, with the numbers of
// protos/perfetto/trace/perfetto_trace.proto in github.com/google/perfetto.
const (
	tracePacket = 1

	packetTimestamp  = 8
	packetSequence   = 10 // trusted_packet_sequence_id
	packetTrackEvent = 11
	packetFlags      = 13 // sequence_flags
	packetTrack      = 60 // track_descriptor

	trackUUID    = 1
	trackName    = 2
	trackParent  = 5
	trackCounter = 8
	trackAbout   = 14 // description
	trackMerge   = 15 // sibling_merge_behavior

	counterUnit = 6 // unit_name

	eventAnnotation   = 4 // debug_annotations
	eventType         = 9
	eventTrack        = 11 // track_uuid
	eventCategory     = 22
	eventName         = 23
	eventCounterValue = 30
	eventFlows        = 47 // flow_ids
	eventEndedFlows   = 48 // terminating_flow_ids

	annotationNumber = 3 // uint_value
	annotationText   = 6 // string_value
	annotationName   = 10
)

// Values of enumerations there.
const (
	sliceBegin   = 1
	sliceEnd     = 2
	instant      = 3
	counterValue = 4

	stateCleared = 1 // SEQ_INCREMENTAL_STATE_CLEARED: the sequence begins
	neverMerge   = 2 // SIBLING_MERGE_BEHAVIOR_NONE
)
