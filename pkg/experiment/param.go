package experiment

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/spelling"
)

// Kind is the type of a parameter.
type Kind uint8

// The kinds of parameters. A Number or Integer whose unit is ns, us, ms, s, min
// or h may also be written as a duration, such as 150ms.
const (
	Number Kind = iota
	Integer
	Choice
	// Table is a square table of delays in ms, such as 1,40/40,1 for two rows, or none, which is its default.
	Table
)

// Param is one parameter of an experiment.
type Param struct {
	Name string
	Kind Kind
	Unit string // empty for a plain number
	// Default is the value to use if the parameter is not set. If Same names an earlier
	// parameter, that parameter's value is the default instead. The default of a Choice is the
	// first of its Choices.
	Default float64
	Same    string
	// Min and Max bound a Number or Integer, both included.
	Min, Max float64
	Choices  []string
	About    string // a one-sentence description

	// follow, if set, computes the default from the other parameters, and rule says how. It sees
	// another computed default only if that parameter comes earlier.
	follow func(*Trial) time.Duration
	rule   string
}

// following returns the parameter with a default that is at least so many times the parameter delay.
func (p Param) following(delays time.Duration) Param {
	least := time.Duration(p.Default * float64(units[p.Unit]))
	p.follow = func(t *Trial) time.Duration { return max(least, delays*t.Time("delay")) }
	p.rule = fmt.Sprintf("%v, or %d delays if longer", p.Default, delays)
	return p
}

// Value is a parameter's value. A Number or Integer parameter uses the field Number, in
// the parameter's unit. A Choice or Table uses the field Text.
type Value struct {
	Number float64
	Text   string
}

// String formats the value in the syntax of the flag --set.
func (v Value) String() string {
	if v.Text != "" {
		return v.Text
	}
	if math.Abs(v.Number) < 1e15 && v.Number == math.Trunc(v.Number) {
		return strconv.FormatFloat(v.Number, 'f', -1, 64)
	}
	return strconv.FormatFloat(v.Number, 'g', -1, 64)
}

var units = map[string]time.Duration{
	"ns": time.Nanosecond, "us": time.Microsecond, "ms": time.Millisecond,
	"s": time.Second, "min": time.Minute, "h": time.Hour,
}

// Parse parses and validates a value in the syntax of the flag --set.
func (p Param) Parse(text string) (Value, error) {
	if p.Kind == Choice {
		return p.check(Value{Text: text})
	}
	if p.Kind == Table {
		table, err := parseRegions(text)
		if err != nil {
			return Value{}, fmt.Errorf("%s is %s, not %q: %w", p.Name, p.Range(), text, err)
		}
		return Value{Text: table.String()}, nil
	}
	x, err := strconv.ParseFloat(text, 64)
	if unit, timed := units[p.Unit]; err != nil && timed {
		var d time.Duration
		if d, err = time.ParseDuration(text); err == nil {
			x = float64(d) / float64(unit)
		}
	}
	if err != nil && strings.Contains(text, ",") {
		return Value{}, fmt.Errorf("%s is %s, not %q: write one number without commas, such as 1000 or 0.3", p.Name, p.Range(), text)
	}
	if err != nil {
		return Value{}, fmt.Errorf("%s is %s, not %q", p.Name, p.Range(), text)
	}
	return p.check(Value{Number: x})
}

// of reads a value as Go code gives it: a number, a duration, or text.
func (p Param) of(v any) (Value, error) {
	switch x := v.(type) {
	case string:
		return p.Parse(x)
	case fmt.Stringer:
		return p.Parse(x.String())
	case int:
		return p.number(float64(x))
	case int64:
		return p.number(float64(x))
	case uint64:
		return p.number(float64(x))
	case float32:
		return p.number(float64(x))
	case float64:
		return p.number(x)
	}
	return Value{}, fmt.Errorf("%s is %s, not a %T", p.Name, p.Range(), v)
}

func (p Param) number(x float64) (Value, error) {
	if p.Kind == Choice || p.Kind == Table {
		return Value{}, fmt.Errorf("%s is %s, not %g", p.Name, p.Range(), x)
	}
	return p.check(Value{Number: x})
}

func (p Param) check(v Value) (Value, error) {
	bad := false
	switch p.Kind {
	case Choice:
		for _, c := range p.Choices {
			if c == v.Text {
				return v, nil
			}
		}
		return Value{}, fmt.Errorf("%s is %s, not %q%s", p.Name, p.Range(), v.Text, suggest(v.Text, p.Choices))
	case Integer:
		bad = v.Number != math.Trunc(v.Number)
	}
	if bad || !(v.Number >= p.Min && v.Number <= p.Max) {
		return Value{}, fmt.Errorf("%s is %s, not %v", p.Name, p.Range(), v)
	}
	return v, nil
}

// Range describes the allowed values, such as "a number from 0 to 0.95".
func (p Param) Range() string {
	if p.Kind == Choice {
		return "one of " + strings.Join(p.Choices, ", ")
	}
	if p.Kind == Table {
		return "a table of ms, such as 1,40/40,1"
	}
	noun := "a number"
	if p.Kind == Integer {
		noun = "a whole number"
	}
	if p.Unit != "" {
		noun += " of " + p.Unit
	}
	return fmt.Sprintf("%s from %v to %v", noun, Value{Number: p.Min}, Value{Number: p.Max})
}

// DefaultText returns the default value as it appears in help texts.
func (p Param) DefaultText() string {
	switch {
	case p.Kind == Choice:
		return p.Choices[0]
	case p.Kind == Table:
		return noRegions
	case p.follow != nil:
		return p.rule
	case p.Same != "":
		return "same as " + p.Same
	}
	return Value{Number: p.Default}.String()
}

// Set maps the names of parameters to values. A value is a number, a string, or a
// time.Duration if the parameter's unit is one of time. Parameters that are left out keep
// their defaults.
type Set map[string]any

// ParseSet reads settings of the form name=value; naming one twice is an
// error. Names and values are checked when the job starts.
func ParseSet(settings []string) (Set, error) {
	set := Set{}
	for _, s := range settings {
		name, value, ok := strings.Cut(s, "=")
		if name = strings.TrimSpace(name); !ok || name == "" {
			return nil, fmt.Errorf("cannot read the setting %q: write name=value, such as loss=0.3", s)
		}
		if _, twice := set[name]; twice {
			return nil, fmt.Errorf("%s is set twice: set it once", name)
		}
		set[name] = strings.TrimSpace(value)
	}
	return set, nil
}

// Resolve returns the value of every parameter, in the order of Params.
func (e *Experiment) Resolve(set Set) ([]Value, error) {
	given := make([]bool, len(e.Params))
	values := make([]Value, len(e.Params))
	for _, name := range slices.Sorted(maps.Keys(set)) {
		i, err := e.param(name)
		if err != nil {
			return nil, err
		}
		if values[i], err = e.Params[i].of(set[name]); err != nil {
			return nil, fmt.Errorf("%s: %w", e.Name, err)
		}
		given[i] = true
	}
	for i, p := range e.Params {
		if !given[i] {
			values[i] = e.fallback(p, values[:i])
		}
	}
	for i, p := range e.Params {
		if !given[i] && p.follow != nil {
			var err error
			if values[i], err = e.followed(p, values); err != nil {
				return nil, fmt.Errorf("%s: %w", e.Name, err)
			}
		}
	}
	return values, nil
}

// followed computes the default of a parameter that follows others, within its range.
func (e *Experiment) followed(p Param, values []Value) (v Value, err error) {
	err = attempt(func() error {
		d := p.follow(&Trial{experiment: e, values: values})
		v.Number = min(max(float64(d)/float64(units[p.Unit]), p.Min), p.Max)
		return nil
	})
	return v, err
}

// follows reports whether parameter i has the value that it would take from the others.
func (e *Experiment) follows(i int, values []Value) bool {
	p := e.Params[i]
	if p.follow == nil {
		return p.Same != "" && values[i] == e.fallback(p, values[:i])
	}
	v, err := e.followed(p, values)
	return err == nil && v == values[i]
}

func (e *Experiment) fallback(p Param, earlier []Value) Value {
	if p.Kind == Choice || p.Kind == Table {
		return Value{Text: p.DefaultText()}
	}
	for i, v := range earlier {
		if e.Params[i].Name == p.Same {
			return v
		}
	}
	return Value{Number: p.Default}
}

// suggest is " (did you mean X?)" if one of the names is close to what was
// written, else nothing.
func suggest(written string, names []string) string {
	best := spelling.Closest(written, names)
	if best == "" {
		return ""
	}
	return fmt.Sprintf(" (did you mean %s?)", best)
}
