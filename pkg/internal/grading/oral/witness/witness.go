// Package witness runs beside a student's node in the sandbox, and reports what the node
// knows and does in an event. Each report is a call of Env.Note.
//
// A submission cannot import an internal package, so package own pastes this file into it,
// with a prefix on every package-level name and import. The file may therefore import only
// what graded code may, and no field or method may share a name with one of those.
package witness

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Mark begins a report, and the name of a timer that is an order from the host.
const Mark = "§witness§"

// The orders. Each is followed by a number.
const (
	OrderStart  = 's' // call the node's Start; an event with more steps than that number is taken for an endless loop
	OrderReport = 'r' // report the next event, with the change of that number switched on; 0 is none
)

// The kinds of reports. Each is followed by a name, an equals sign and a text.
const (
	Trigger = 'm' // the message that is received
	Before  = 'b' // a field or a package variable before the event
	After   = 'a' // the same after the event
	Entries = 'n' // how many entries it has after the event
	Sent    = 's' // the name is the receiver
	Emitted = 'o' // a value that is passed to Env.Output
	Given   = 'g' // a result of code that is not the student's; the name is the number of the call
	Unclear = 'u' // the event depends on something that a page cannot show
	Done    = 'd' // the handler has returned; the text is its number of steps
)

// Hidden stands for a value, or a part of one, that cannot be shown.
const Hidden = "…"

// Digest begins the 16 hexadecimal digits that stand for a long string.
const Digest = "¤"

const (
	mostGiven = 20   // reports of one event
	mostText  = 1500 // bytes of one value
	mostDepth = 12
)

// Variable is a package variable of the student's.
type Variable struct {
	Name    string
	Pointer any
}

// Variables are reported like the node's fields.
var Variables []Variable

var (
	reporting     sim.Env // nil except in an event that is reported
	handling      bool
	change        int
	steps, givens int
	mostSteps     int
)

func report(kind byte, name, text string) {
	if reporting != nil {
		reporting.Note("%s", Mark+string(kind)+name+"="+text)
	}
}

// Is reports whether the change of that number is switched on.
func Is(number int) bool { return reporting != nil && number == change }

// Step counts a call of a function or a round of a loop.
func Step() {
	if steps++; handling && steps > mostSteps {
		panic("this does not end")
	}
}

func give(site int, text func() string) {
	if reporting == nil {
		return
	}
	if givens++; givens <= mostGiven {
		report(Given, strconv.Itoa(site), text())
	} else if givens == mostGiven+1 {
		report(Unclear, "", "")
	}
}

// Saw reports a call's result, and returns it.
func Saw[T any](site int, result T) T {
	give(site, func() string { return Show(result) })
	return result
}

// SawTwo is Saw for two results. Go allows no further argument beside such a call.
func SawTwo[A, B any](a A, b B) func(site int) (A, B) {
	return func(site int) (A, B) {
		give(site, func() string { return Show(a) + ", " + Show(b) })
		return a, b
	}
}

// SawRead is Saw for a read from the disk into a variable.
func SawRead[T any](site int, found bool, into *T) bool {
	give(site, func() string {
		if found {
			return "true, and reads " + Show(*into)
		}
		return "false"
	})
	return found
}

// Unordered returns a map whose order of iteration is about to be used.
func Unordered[M ~map[K]V, K comparable, V any](m M) M {
	if len(m) > 1 {
		report(Unclear, "", "")
	}
	return m
}

// Watched is the node N with its reports. It starts only on OrderStart, so that the host
// can ask for a report of Start.
type Watched[N any, P interface {
	*N
	sim.Node
}] struct {
	node    N
	ordered bool
}

// Start does nothing.
func (w *Watched[N, P]) Start(sim.Env) {}

// Receive passes a message on.
func (w *Watched[N, P]) Receive(env sim.Env, from sim.ID, message any) {
	w.handle(env, message, func(env sim.Env) { P(&w.node).Receive(env, from, message) })
}

// Timer carries out an order, or passes a timer on.
func (w *Watched[N, P]) Timer(env sim.Env, name string) {
	switch order, ours := strings.CutPrefix(name, Mark); {
	case !ours:
		w.handle(env, nil, func(env sim.Env) { P(&w.node).Timer(env, name) })
	case order[0] == OrderStart:
		mostSteps, _ = strconv.Atoi(order[1:])
		w.handle(env, nil, P(&w.node).Start)
	default:
		w.ordered = true
		change, _ = strconv.Atoi(order[1:])
	}
}

func (w *Watched[N, P]) handle(env sim.Env, message any, handler func(sim.Env)) {
	handling, steps, givens = true, 0, 0
	defer func() { handling, reporting, w.ordered = false, nil, false }()
	if w.ordered {
		reporting = env
	}
	if w.ordered && message != nil {
		report(Trigger, "", Show(message))
	}
	w.state(Before)
	handler(reporter{env})
	w.state(After)
	report(Done, "", strconv.Itoa(steps))
}

func (w *Watched[N, P]) state(kind byte) {
	if !w.ordered {
		return
	}
	p := &printer{}
	p.fields(kind, "", reflect.ValueOf(&w.node).Elem())
	for _, v := range Variables {
		p.variable(kind, v.Name, reflect.ValueOf(v.Pointer).Elem())
	}
}

// reporter is an Env that reports messages and outputs.
type reporter struct{ sim.Env }

func (r reporter) Send(to sim.ID, message any) {
	if reporting != nil {
		report(Sent, Show(to), Show(message))
	}
	r.Env.Send(to, message)
}

// Note keeps the student's notes from being taken for reports.
func (r reporter) Note(format string, args ...any) { r.Env.Note(" "+format, args...) }

func (r reporter) Output(value any) {
	if reporting != nil {
		report(Emitted, "", Show(value))
	}
	r.Env.Output(value)
}

// Show returns a value on one line. Unlike the debugger, it calls no String method of the
// student's, and shortens long strings so that different ones stay different.
func Show(value any) string { return (&printer{}).text(reflect.ValueOf(value), true) }

type printer struct {
	out  []byte
	seen []uintptr // a page cannot show that two pointers are the same
}

// fields reports a node's fields. Those of an embedded struct count as its own.
func (p *printer) fields(kind byte, prefix string, v reflect.Value) {
	if v.Kind() != reflect.Struct {
		report(Unclear, "", "")
		return
	}
	for i := range v.NumField() {
		switch f := v.Type().Field(i); {
		case f.Anonymous && f.Type.Kind() == reflect.Struct:
			p.fields(kind, prefix+f.Name+".", v.Field(i))
		case f.Type.Size() > 0 && f.Type != reflect.TypeFor[sim.Env]():
			p.variable(kind, prefix+f.Name, v.Field(i))
		}
	}
}

func (p *printer) variable(kind byte, name string, v reflect.Value) {
	report(kind, name, p.text(v, false))
	if kind == After && (v.Kind() == reflect.Slice || v.Kind() == reflect.Map) {
		report(Entries, name, strconv.Itoa(v.Len()))
	}
}

func (p *printer) text(v reflect.Value, named bool) string {
	p.out = p.out[:0]
	p.write(v, named, 0)
	if len(p.out) > mostText {
		name, _, _ := strings.Cut(string(p.out[:mostText]), "{")
		return name + "{" + Hidden + "}"
	}
	return string(p.out)
}

func (p *printer) put(text string) { p.out = append(p.out, text...) }

// write appends a value. If named is set, it begins with the name of a declared type.
func (p *printer) write(v reflect.Value, named bool, depth int) {
	switch kind := v.Kind(); {
	case !v.IsValid(), (kind == reflect.Pointer || kind == reflect.Slice || kind == reflect.Map) && v.IsNil() && !named:
		p.put("nil")
	case depth > mostDepth:
		p.put(Hidden)
	case kind == reflect.Interface:
		p.write(v.Elem(), true, depth+1)
	case v.Type() == reflect.TypeFor[time.Duration]():
		p.put(time.Duration(v.Int()).String())
	case v.Type() == reflect.TypeFor[sim.ID]() && v.Int() >= 0:
		p.put("n" + strconv.Itoa(int(v.Int())))
	case named && v.Type().PkgPath() != "" && v.Type() != reflect.TypeFor[sim.ID]():
		name, _, _ := strings.Cut(v.Type().Name(), "[")
		if p.put(name); kind == reflect.Struct {
			p.write(v, false, depth)
			return
		}
		p.put("(")
		p.write(v, false, depth)
		p.put(")")
	case kind == reflect.Pointer && !slices.Contains(p.seen, v.Pointer()):
		p.seen = append(p.seen, v.Pointer())
		p.put("&")
		p.write(v.Elem(), false, depth+1)
	case kind == reflect.Struct:
		p.list("{", "}", v.NumField(), func(i int) {
			p.put(v.Type().Field(i).Name + ": ")
			p.write(v.Field(i), false, depth+1)
		})
	case kind == reflect.Slice || kind == reflect.Array:
		p.elements(v, depth)
	case kind == reflect.Map:
		p.entries(v, depth)
	default:
		p.put(scalar(v))
	}
}

func (p *printer) list(opening, closing string, length int, element func(int)) {
	p.put(opening)
	for i := 0; i < length && len(p.out) <= mostText; i++ {
		if i > 0 {
			p.put(", ")
		}
		element(i)
	}
	p.put(closing)
}

func (p *printer) elements(v reflect.Value, depth int) {
	if v.Type().Elem().Kind() != reflect.Uint8 || v.Len() <= shortText {
		p.list("[", "]", v.Len(), func(i int) { p.write(v.Index(i), false, depth+1) })
		return
	}
	data := make([]byte, v.Len())
	for i := range data {
		data[i] = byte(v.Index(i).Uint())
	}
	p.put(digestOf(string(data)) + " (" + strconv.Itoa(len(data)) + " bytes)")
}

// entries appends a map. It sorts the keys first, so that the text does not depend on their order.
func (p *printer) entries(v reflect.Value, depth int) {
	type entry struct {
		key   string
		value reflect.Value
	}
	if v.Len() > mostText/4 {
		p.put("{" + Hidden + "}")
		return
	}
	var list []entry
	for it := v.MapRange(); it.Next(); {
		key := &printer{}
		key.write(it.Key(), false, depth+1)
		list = append(list, entry{string(key.out), it.Value()})
	}
	slices.SortFunc(list, func(a, b entry) int {
		if len(a.key) != len(b.key) {
			return len(a.key) - len(b.key)
		}
		return strings.Compare(a.key, b.key)
	})
	p.list("{", "}", len(list), func(i int) {
		p.put(list[i].key + ": ")
		p.write(list[i].value, false, depth+1)
	})
}

// shortText is the length up to which a string is always shown.
const shortText = 15

func scalar(v reflect.Value) string {
	switch {
	case v.CanInt():
		return strconv.FormatInt(v.Int(), 10)
	case v.CanUint():
		return strconv.FormatUint(v.Uint(), 10)
	case v.CanFloat():
		return strconv.FormatFloat(v.Float(), 'g', -1, v.Type().Bits())
	case v.Kind() == reflect.Bool:
		return strconv.FormatBool(v.Bool())
	case v.Kind() != reflect.String:
		return Hidden
	case v.Len() > shortText && strings.Trim(v.String(), "0123456789abcdef") == "":
		return digestOf(v.String())
	}
	return strconv.QuoteToASCII(v.String())
}

// digestOf uses FNV-1a.
func digestOf(text string) string {
	sum := uint64(14695981039346656037)
	for i := range len(text) {
		sum = (sum ^ uint64(text[i])) * 1099511628211
	}
	return Digest + strconv.FormatUint(sum|1<<63, 16)
}
