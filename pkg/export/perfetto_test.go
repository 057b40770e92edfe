package export

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protowire"
	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// fields are those of a message that was read: numbers as uint64, all else as
// []byte.
type fields map[protowire.Number][]any

func parse(t interface{ Fatalf(string, ...any) }, data []byte) fields {
	all := fields{}
	for len(data) > 0 {
		number, kind, n := protowire.ConsumeTag(data)
		if n < 0 {
			t.Fatalf("a bad tag: %v", protowire.ParseError(n))
		}
		data = data[n:]
		var value any
		switch kind {
		case protowire.VarintType:
			value, n = protowire.ConsumeVarint(data)
		case protowire.Fixed64Type:
			value, n = protowire.ConsumeFixed64(data)
		case protowire.BytesType:
			value, n = protowire.ConsumeBytes(data)
		default:
			n = -1
		}
		if n < 0 {
			t.Fatalf("a bad field %d: %v", number, protowire.ParseError(n))
		}
		data = data[n:]
		all[number] = append(all[number], value)
	}
	return all
}

func (f fields) number(field protowire.Number) uint64 {
	if len(f[field]) == 0 {
		return 0
	}
	return f[field][0].(uint64)
}

func (f fields) text(field protowire.Number) string {
	if len(f[field]) == 0 {
		return ""
	}
	return string(f[field][0].([]byte))
}

// happening is a track event that was read.
type happening struct {
	at     time.Duration
	track  string
	kind   uint64
	name   string
	value  uint64
	fields fields
}

// timelineOf is what the viewer makes of a trace, read with its own rules:
// each breach is fatal.
type timelineOf struct {
	t        *rapid.T
	tracks   map[uint64]string
	counters map[uint64]bool
	events   []happening
}

func readPerfetto(t *rapid.T, data []byte) *timelineOf {
	l := &timelineOf{t: t, tracks: map[uint64]string{}, counters: map[uint64]bool{}}
	last := uint64(0)
	for i, packet := range parse(t, data)[tracePacket] {
		p := parse(t, packet.([]byte))
		if p.number(packetSequence) != 1 || (p.number(packetFlags) == stateCleared) != (i == 0) {
			t.Fatalf("packet %d: sequence %d, flags %d", i, p.number(packetSequence), p.number(packetFlags))
		}
		if len(p[packetTrack]) > 0 {
			l.describe(parse(t, p[packetTrack][0].([]byte)))
			continue
		}
		if len(p[packetTimestamp]) != 1 || p.number(packetTimestamp) < last {
			t.Fatalf("packet %d: time %v after %d", i, p[packetTimestamp], last)
		}
		last = p.number(packetTimestamp)
		l.happen(time.Duration(last), parse(t, p[packetTrackEvent][0].([]byte)))
	}
	return l
}

func (l *timelineOf) describe(d fields) {
	id, parent := d.number(trackUUID), d.number(trackParent)
	if len(l.events) > 0 || id == 0 || l.tracks[id] != "" || d.text(trackName) == "" || parent != 0 && l.tracks[parent] == "" {
		l.t.Fatalf("track %d, %q below %d, after %d events", id, d.text(trackName), parent, len(l.events))
	}
	l.tracks[id] = d.text(trackName)
	l.counters[id] = len(d[trackCounter]) > 0
}

func (l *timelineOf) happen(at time.Duration, f fields) {
	id, kind := f.number(eventTrack), f.number(eventType)
	if l.tracks[id] == "" || l.counters[id] != (kind == counterValue) || kind == 0 || (kind == instant || kind == sliceBegin) && f.text(eventName) == "" {
		l.t.Fatalf("event %v on track %d (%q)", f, id, l.tracks[id])
	}
	l.events = append(l.events, happening{at, fmt.Sprintf("%d %s", id, l.tracks[id]), kind, f.text(eventName), f.number(eventCounterValue), f})
}

// slices are all spans by track; they must not overlap there, and all end.
func (l *timelineOf) slices() map[string][]span {
	all, open := map[string][]span{}, map[string]bool{}
	for _, e := range l.events {
		switch e.kind {
		case sliceBegin:
			if open[e.track] {
				l.t.Fatalf("%s begins on %s inside another", e.name, e.track)
			}
			all[e.track] = append(all[e.track], span{e.at, -1, e.name})
			open[e.track] = true
		case sliceEnd:
			if !open[e.track] {
				l.t.Fatalf("an end without a beginning on %s at %v", e.track, e.at)
			}
			all[e.track][len(all[e.track])-1].to = e.at
			open[e.track] = false
		case instant:
			if open[e.track] {
				l.t.Fatalf("%s inside a slice of %s", e.name, e.track)
			}
		}
	}
	for track, is := range open {
		if is {
			l.t.Fatalf("a slice of %s never ends", track)
		}
	}
	return all
}

// flows pairs each flow's beginning with its one end.
func (l *timelineOf) flows() map[[2]int]bool {
	pairs, begun := map[[2]int]bool{}, map[uint64]int{}
	for i, e := range l.events {
		for _, id := range e.fields[eventEndedFlows] {
			from, is := begun[id.(uint64)]
			if !is {
				l.t.Fatalf("flow %d ends at %s before it begins", id, e.name)
			}
			delete(begun, id.(uint64))
			pairs[[2]int{from, i}] = true
		}
		for _, id := range e.fields[eventFlows] {
			if _, is := begun[id.(uint64)]; is || id == uint64(0) {
				l.t.Fatalf("flow %d begins twice", id)
			}
			begun[id.(uint64)] = i
		}
	}
	if len(begun) > 0 {
		l.t.Fatalf("flows %v never end", begun)
	}
	return pairs
}

// Whatever is selected, the trace obeys the viewer's rules: times ascend,
// tracks are described before they are used, slices nest, flows pair. Each
// selected event is there, and each message whose ends are selected is a flow.
func TestPerfettoObeysTheRules(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		trace := run(t, rapid.Uint64Range(0, 50).Draw(t, "seed"), sim.Recording(rapid.SampledFrom([]int{1, 30, 100000}).Draw(t, "record")))
		s := anySelection(t)
		l := readPerfetto(t, written(t, func(w *bytes.Buffer) error { return Perfetto(w, trace, s) }))
		l.slices()
		page, _ := trace.Select(s)
		var got, want []string
		for _, e := range l.events {
			if e.kind == instant {
				got = append(got, fmt.Sprintf("%v %s", e.at, e.fields.text(eventCategory)))
			}
		}
		sent, pairs := map[sim.MessageName]bool{}, 0
		for _, e := range page.Events {
			want = append(want, fmt.Sprintf("%v %v", e.At, e.Kind))
			sent[e.Message] = sent[e.Message] || e.Kind == sim.EventSend
			if (e.Kind == sim.EventDeliver || e.Kind == sim.EventDrop) && sent[e.Message] {
				pairs++
			}
		}
		if !slices.Equal(got, want) {
			t.Fatalf("events\n%v\nwant\n%v", got, want)
		}
		if n := len(l.flows()); n != pairs {
			t.Fatalf("%d flows, want %d", n, pairs)
		}
	})
}

func TestPerfettoShowsTheTroubles(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		trace := run(t, 1, sim.Everything)
		l := readPerfetto(t, written(t, func(w *bytes.Buffer) error { return Perfetto(w, trace, sim.Selection{}) }))
		got := map[string]bool{}
		for track, all := range l.slices() {
			for _, x := range all {
				_, name, _ := strings.Cut(track, " ")
				got[fmt.Sprintf("%s: %s %v-%v", name, x.text, x.from, x.to)] = true
			}
		}
		for _, want := range []string{
			"faults: partition ada | bob b bob_b 20ms-40ms", "faults: cut bob b → bob_b 25ms-40ms", "bob b state: crashed 45ms-60ms",
			"ada state: paused 62ms-70ms", "bob_b state: paused 72ms-75ms", "bob b status: fresh 0s-", "bob b status: fresh 60ms-",
			"faults: node 0 omits to send with chance 0.5 78ms-", "faults: node 0 at 1/2 speed, 1ms more an event 76ms-", "faults: partition ada | bob b 80ms-",
		} {
			if !slices.ContainsFunc(keys(got), func(s string) bool { return strings.HasPrefix(s, want) }) {
				t.Errorf("%s is missing in\n%s", want, strings.Join(keys(got), "\n"))
			}
		}
		wantCount(t, trace, l)
	})
}

// wantCount compares the counter with what is in flight after each moment.
func wantCount(t *rapid.T, trace *sim.Trace, l *timelineOf) {
	now, flying, values := map[time.Duration]int{}, 0, 0
	for _, e := range trace.Events {
		switch {
		case e.Message.From == sim.Outside:
		case e.Kind == sim.EventSend, e.Kind == sim.EventDuplicate:
			flying++
		case e.Kind == sim.EventDeliver, e.Kind == sim.EventDrop:
			flying--
		}
		now[e.At] = flying
	}
	for _, e := range l.events {
		if e.kind == counterValue {
			values++
			if int(e.value) != now[e.at] {
				t.Fatalf("%d in flight at %v, want %d", e.value, e.at, now[e.at])
			}
		}
	}
	if values < 10 {
		t.Errorf("%d values of the counter", values)
	}
}

func keys(m map[string]bool) (all []string) {
	for k := range m {
		all = append(all, k)
	}
	slices.Sort(all)
	return all
}

func TestPerfettoRefusesATimeBeforeTheBeginning(t *testing.T) {
	trace := &sim.Trace{Names: []string{"a"}, Events: []sim.Event{{At: -1, Kind: sim.EventNote}}}
	if err := Perfetto(&bytes.Buffer{}, trace, sim.Selection{}); err == nil || !strings.Contains(err.Error(), "time begins at 0") {
		t.Errorf("error %v", err)
	}
}

func TestAStatusLastsUntilTheRunEnds(t *testing.T) {
	trace := &sim.Trace{Names: []string{"a"}, Servers: 1, End: 5 * time.Second}
	trace.Events = []sim.Event{{Kind: sim.EventStatus, Text: "prepared"}}
	data := written(t, func(w *bytes.Buffer) error { return Perfetto(w, trace, sim.Selection{}) })
	packets := parse(t, data)[tracePacket]
	if end := time.Duration(parse(t, packets[len(packets)-1].([]byte)).number(packetTimestamp)); end != trace.End {
		t.Errorf("the last slice ends at %v, want %v", end, trace.End)
	}
}
