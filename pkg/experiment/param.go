package experiment

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Kind is the type of a parameter.
type Kind uint8

// The kinds of parameters. A Number or Integer whose unit is ns, us, ms, s, min
// or h may also be written as a duration, such as 150ms.
const (
	Number Kind = iota
	Integer
	Choice
)

// Param is one parameter of an experiment.
type Param struct {
	Name string
	Kind Kind
	Unit string // empty: a plain number
	// Default is the value used if the parameter is not set. Same, if not empty,
	// names an earlier parameter whose value is the default instead. A Choice's
	// default is the first of its Choices.
	Default float64
	Same    string
	// Min and Max bound a Number or Integer, both included.
	Min, Max float64
	Choices  []string
	About    string // one sentence
}

// Value is a parameter's value: Number for a Number or Integer, in the
// parameter's unit; Text for a Choice.
type Value struct {
	Number float64
	Text   string
}

// String writes the value as --set reads it.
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

// Parse reads a value as --set gives it and checks it.
func (p Param) Parse(text string) (Value, error) {
	if p.Kind == Choice {
		return p.check(Value{Text: text})
	}
	x, err := strconv.ParseFloat(text, 64)
	if unit, timed := units[p.Unit]; err != nil && timed {
		var d time.Duration
		if d, err = time.ParseDuration(text); err == nil {
			x = float64(d) / float64(unit)
		}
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
	if p.Kind == Choice {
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

// Range says what the parameter may be, such as "a number from 0 to 0.95".
func (p Param) Range() string {
	if p.Kind == Choice {
		return "one of " + strings.Join(p.Choices, ", ")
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

// DefaultText is the default as help shows it.
func (p Param) DefaultText() string {
	switch {
	case p.Kind == Choice:
		return p.Choices[0]
	case p.Same != "":
		return "same as " + p.Same
	}
	return Value{Number: p.Default}.String()
}

// Set gives parameters by name: a number, a time.Duration for a parameter with a
// unit of time, or text. Parameters that are left out keep their defaults.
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
	return values, nil
}

func (e *Experiment) fallback(p Param, earlier []Value) Value {
	if p.Kind == Choice {
		return Value{Text: p.Choices[0]}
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
	best, least := "", max(2, len(written)/3)+1
	for _, name := range names {
		d := distance(strings.ToLower(written), name)
		if len(written) > 1 && strings.HasPrefix(name, strings.ToLower(written)) {
			d = 1
		}
		if d < least && d < len(name) {
			best, least = name, d
		}
	}
	if best == "" {
		return ""
	}
	return fmt.Sprintf(" (did you mean %s?)", best)
}

// distance is the Levenshtein distance: how many letters to insert, delete or
// replace.
func distance(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0]
		row[0] = i + 1
		for j := range len(b) {
			replace := diagonal
			if a[i] != b[j] {
				replace++
			}
			diagonal = row[j+1]
			row[j+1] = min(replace, row[j]+1, diagonal+1)
		}
	}
	return row[len(b)]
}
