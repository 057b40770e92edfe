package sim

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"
)

const traceVersion = 1

// WriteJSON writes the trace as JSON Lines, which ReadTrace can read. The first line
// describes the run, and each further line is an event with all its fields, exact to the
// nanosecond. A value is written as its type's name, its canonical bytes, and the text
// from Show.
func (t *Trace) WriteJSON(to io.Writer) error { return t.write(to, object) }

// WriteLog writes the same information as WriteJSON in the logfmt format, whose name=value
// pairs suit grep and awk. ReadTrace can read it.
func (t *Trace) WriteLog(to io.Writer) error { return t.write(to, logLine) }

func (t *Trace) write(to io.Writer, line func([]jsonField) json.RawMessage) error {
	w, out := writer{showing: true}, bufio.NewWriter(to)
	head := *t
	head.Events = nil
	list, err := w.members("", reflect.ValueOf(head))
	if err != nil {
		return fmt.Errorf("trace: %w", err)
	}
	list = append([]jsonField{{"Trace", strconv.AppendInt(nil, traceVersion, 10)}, {"Count", strconv.AppendInt(nil, int64(len(t.Events)), 10)}}, list...)
	for i := -1; i < len(t.Events); i++ {
		if i >= 0 {
			if list, err = w.members(fmt.Sprintf("Events[%d]", i), reflect.ValueOf(t.Events[i])); err != nil {
				return fmt.Errorf("trace: %w", err)
			}
		}
		if _, err := fmt.Fprintf(out, "%s\n", line(list)); err != nil {
			return err
		}
	}
	return out.Flush()
}

// ReadTrace reads a trace that WriteJSON or WriteLog wrote. Writing the result again, also
// with WriteText, gives the same bytes as the original trace.
//
// Values of basic or registered types are restored, and all others become [Shown].
// Signatures in them no longer verify. Blank lines are skipped. For invalid or truncated
// input, the error names the line and the field.
//
// Several registered types may share the short name in a file; see [Messages]. The name then
// means Faultline's type if the data decodes as that type and agrees with the value's text.
// Otherwise it means the only other type that fits in this way. If none or several do, a trace
// keeps only the text, and DecodeSchedule returns an error. A full name can always be read.
func ReadTrace(from io.Reader) (*Trace, error) {
	in := &traceLines{in: bufio.NewReader(from), recent: map[string]any{}}
	list, err := in.next()
	if err != nil {
		return nil, in.wrong(err)
	}
	t := &Trace{}
	count, err := in.head(list, t)
	if err != nil {
		return nil, in.wrong(err)
	}
	for i := range count {
		list, err := in.next()
		if errors.Is(err, io.EOF) {
			return nil, fmt.Errorf("trace: it ends after %d of its %d events: part of it is missing", i, count)
		}
		e := Event{}
		if err = first(err, in.former().structureOf(list, &e)); err == nil {
			err = t.fits(e)
		}
		if err != nil {
			return nil, in.wrong(err)
		}
		if i == cap(t.Events) {
			t.Events = append(make([]Event, 0, nextCapacity(i, count)), t.Events...)
		}
		t.Events = append(t.Events, e)
	}
	if _, err := in.next(); !errors.Is(err, io.EOF) {
		return nil, in.wrong(fmt.Errorf("there are more than the %d events that the first line promises: keep each trace in its own file", count))
	}
	return t, nil
}

// nextCapacity returns room for more than the events that have been read. It reaches the
// promised count in large steps, so that little is copied, but a false count cannot make it
// much larger than the file justifies.
func nextCapacity(read, promised int) int {
	const step = 8
	n := promised
	for n/step > max(read, 128) {
		n /= step
	}
	return n
}

func (f former) structureOf(list []jsonField, into any) error {
	return f.structure("", list, reflect.ValueOf(into).Elem())
}

// fits says whether an event has a kind, and whether its processes are in the trace.
func (t *Trace) fits(e Event) error {
	if e.Kind == 0 {
		return wrong("Kind is missing: give one of %s", strings.Join(eventNames[1:], ", "))
	}
	return t.known(e.Node, e.Peer, e.Message.From, e.Message.To)
}

func (t *Trace) known(ids ...ID) error {
	for _, id := range ids {
		if id < Outside || int(id) >= len(t.Names) {
			return fmt.Errorf("process %d is not among the %d of the trace", id, len(t.Names))
		}
	}
	return nil
}

// traceLines reads a trace's lines, in either form.
type traceLines struct {
	in     *bufio.Reader
	number int
	recent map[string]any // see former
}

func (l *traceLines) former() former { return former{showing: true, recent: l.recent} }

func (l *traceLines) wrong(err error) error {
	if errors.Is(err, io.EOF) {
		err = errors.New("it is empty")
	}
	return fmt.Errorf("trace, line %d: %w", l.number, err)
}

// next is the next line that is not blank, taken apart; io.EOF after the last.
func (l *traceLines) next() ([]jsonField, error) {
	var line []byte
	for len(bytes.TrimSpace(line)) == 0 {
		var err error
		line, err = l.in.ReadBytes('\n')
		if err != nil && (len(line) == 0 || !errors.Is(err, io.EOF)) {
			return nil, err
		}
		l.number++
	}
	line = bytes.TrimRight(line, "\r\n")
	switch {
	case !utf8.Valid(line):
		return nil, errors.New("it is not UTF-8: save it as UTF-8")
	case len(line) > 0 && line[0] == '{':
		return membersOf("", line)
	}
	return parseLogLine(string(line))
}

// head reads the first line, and how many events follow.
func (l *traceLines) head(list []jsonField, t *Trace) (count int, err error) {
	own := map[string]string{}
	list = slices.DeleteFunc(list, func(m jsonField) bool {
		mine := m.name == "Trace" || m.name == "Count"
		if mine {
			own[m.name] = string(m.form)
		}
		return mine
	})
	if own["Trace"] != strconv.Itoa(traceVersion) {
		return 0, fmt.Errorf("this is not a trace of version %d: it must begin with Trace and the version", traceVersion)
	}
	if count, err = strconv.Atoi(own["Count"]); err != nil || count < 0 {
		return 0, wrong("Count is %s: give the number of events", excerpt([]byte(own["Count"])))
	}
	if err := l.former().structureOf(list, t); err != nil {
		return 0, err
	}
	switch {
	case t.Events != nil:
		return 0, wrong("Events belong on the lines that follow, one per line")
	case t.End < 0:
		return 0, wrong("End is %v: time begins at 0", t.End)
	case t.Servers < 0 || t.Servers > len(t.Names):
		return 0, wrong("Servers is %d, but the trace has %d processes", t.Servers, len(t.Names))
	}
	for i, f := range t.Faults {
		if err := t.known(slices.Concat([]ID{f.Node}, f.A, f.B)...); err != nil {
			return 0, wrong("Faults[%d]: %w", i, err)
		}
	}
	return count, nil
}
