package fields

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	maxElements = 40  // of a list or a map, the last ones
	maxRows     = 600 // of one value
	maxInline   = 60  // bytes of a struct, list or map that is shown on one row
)

// Row is one line of a value's outline: a field, an element, or an entry of a map.
type Row struct {
	// Parent is the index of the enclosing row, or -1.
	Parent int    `json:"parent"`
	Name   string `json:"name"`
}

// Change gives a row a new text. An empty text means that the row is gone.
type Change struct {
	Row  int
	Text string
}

// Outline numbers the rows of several trees, such as those of all processes. Rows
// with the same path have the same number.
type Outline struct {
	Reader
	Rows    []Row
	numbers map[Row]int
}

// Tree follows one value over time.
type Tree struct {
	outline *Outline
	texts   []string // by row
	seen    []int    // by row: the pass that has last written it
	present []int    // the rows that have a text
	pass    int
	written []int // the rows of this pass, in order
	known   map[Row]expansion
	changes []Change
}

// NewTree returns a tree without rows.
func (o *Outline) NewTree() *Tree { return &Tree{outline: o, pass: 1, known: map[Row]expansion{}} }

func (o *Outline) number(parent int, name string) int {
	row := Row{parent, name}
	n, known := o.numbers[row]
	if !known {
		if o.numbers == nil {
			o.numbers = map[Row]int{}
		}
		n = len(o.Rows)
		o.Rows, o.numbers[row] = append(o.Rows, row), n
	}
	return n
}

// AddFields adds the fields of a node as top-level rows. The fields of embedded
// structs, and of a node inside one of the simulator's wrappers, count as its own.
func (t *Tree) AddFields(node any) {
	if node != nil && !t.described(-1, "", reflect.ValueOf(node)) {
		t.inline(-1, "value", reflect.ValueOf(node), 0)
	}
}

// Add adds a top-level row for a value.
func (t *Tree) Add(name string, value any) { t.value(-1, name, reflect.ValueOf(value), 0) }

// AddLog adds a top-level row for the records first to end-1 of a log.
func (t *Tree) AddLog(name string, first, end int, record func(i int) any) {
	t.elements(-1, name, first, end, 0, func(i int) reflect.Value { return reflect.ValueOf(record(i)) })
}

// Changes returns how the rows that were added since the previous call differ from
// those before it.
func (t *Tree) Changes() []Change {
	kept := t.present[:0]
	for _, row := range t.present {
		if t.seen[row] == t.pass {
			kept = append(kept, row)
		} else {
			t.texts[row] = ""
			t.changes = append(t.changes, Change{Row: row})
		}
	}
	changes := t.changes
	t.present, t.changes, t.written = kept, nil, nil
	t.pass++
	return changes
}

// set gives a row its text and returns its number.
func (t *Tree) set(parent int, name string, text []byte) int {
	row := t.outline.number(parent, name)
	for row >= len(t.texts) {
		t.texts, t.seen = append(t.texts, ""), append(t.seen, 0)
	}
	if t.seen[row] == t.pass { // an embedded struct has a field of the same name
		return t.set(parent, name+"′", text)
	}
	if len(text) == 0 {
		text = []byte(`""`)
	}
	t.seen[row] = t.pass
	t.written = append(t.written, row)
	if t.texts[row] != string(text) {
		if t.texts[row] == "" {
			t.present = append(t.present, row)
		}
		t.texts[row] = string(text)
		t.changes = append(t.changes, Change{row, t.texts[row]})
	}
	return row
}

// follow calls see with the value behind interfaces and pointers, unless that closes a cycle.
func (t *Tree) follow(v reflect.Value, see func(reflect.Value)) (cycle bool) {
	switch {
	case v.Kind() == reflect.Interface && !v.IsNil():
		return t.follow(v.Elem(), see)
	case v.Kind() == reflect.Pointer && !v.IsNil():
		if !t.outline.enter(v) {
			return true
		}
		defer t.outline.leave()
		return t.follow(v.Elem(), see)
	}
	see(v)
	return false
}

// inline adds a struct's fields directly below the parent, and any other value under the name.
func (t *Tree) inline(parent int, name string, v reflect.Value, depth int) {
	t.follow(v, func(v reflect.Value) {
		if v.Kind() != reflect.Struct {
			t.value(parent, name, v, depth)
			return
		}
		if inner := wrapped(v); inner.IsValid() {
			t.inline(parent, name, inner, depth)
			return
		}
		for _, f := range t.outline.layout(v.Type()).fields {
			if f.embedded && depth < maxDepth {
				t.inline(parent, f.name, v.Field(f.index), depth+1)
			} else {
				t.value(parent, f.name, v.Field(f.index), depth+1)
			}
		}
	})
}

// wrapped returns the node inside a wrapper such as sim.Mutate's, if v is one.
func wrapped(v reflect.Value) reflect.Value {
	if node := reflect.TypeFor[sim.Node](); v.Type().PkgPath() == node.PkgPath() && v.NumField() > 0 && v.Field(0).Type() == node {
		return v.Field(0)
	}
	return reflect.Value{}
}

// value adds a row, and rows for the value's parts if it is too long for one.
func (t *Tree) value(parent int, name string, v reflect.Value, depth int) {
	if len(t.written) >= maxRows && parent >= 0 {
		if row := t.outline.number(parent, "…"); row >= len(t.seen) || t.seen[row] != t.pass {
			t.set(parent, "…", []byte("the rest is left out"))
		}
		return
	}
	if t.described(parent, name, v) {
		return
	}
	named := v.Kind() == reflect.Interface
	cycle := t.follow(v, func(v reflect.Value) {
		if v.IsValid() && t.outline.layout(v.Type()).hidden {
			return
		}
		// Elements stay on one row as long as nothing is cut off.
		limit := maxInline
		if strings.HasPrefix(name, "[") {
			limit = maxText
		}
		text := t.outline.line(v, named)
		if len(text) <= limit || depth >= maxDepth || !t.repeat(Row{parent, name}, text) && !t.expand(Row{parent, name}, v, text, depth) {
			t.set(parent, name, text)
		}
	})
	if cycle && parent >= 0 { // at the top, it only points back at the node
		t.set(parent, name, []byte("(cycle)"))
	}
}

// expansion is the text of a value, and the rows that it had in a pass.
type expansion struct {
	text string
	rows []int
	pass int
}

// repeat keeps a value's rows from the previous pass if its text is the same, which
// is much faster than reading its parts.
func (t *Tree) repeat(at Row, text []byte) bool {
	e := t.known[at]
	if e.pass != t.pass-1 || e.text != string(text) || t.seen[e.rows[0]] == t.pass {
		return false
	}
	for _, row := range e.rows {
		t.seen[row] = t.pass
	}
	t.written, e.pass = append(t.written, e.rows...), t.pass
	t.known[at] = e
	return true
}

// expand calls parts, and remembers the result if the text shows the whole value.
func (t *Tree) expand(at Row, v reflect.Value, text []byte, depth int) bool {
	first, whole := len(t.written), string(text)
	if !t.parts(at.Parent, at.Name, v, text, depth) {
		return false
	}
	if !strings.Contains(whole, "…") && len(t.written) < maxRows {
		t.known[at] = expansion{whole, slices.Clone(t.written[first:]), t.pass}
	}
	return true
}

// parts adds a row with a row for each part. It returns false if the value has no parts.
func (t *Tree) parts(parent int, name string, v reflect.Value, text []byte, depth int) bool {
	switch v.Kind() {
	case reflect.Struct:
		t.inline(t.set(parent, name, []byte(Shorten(string(text), maxInline))), name, v, depth)
	case reflect.Slice, reflect.Array:
		t.elements(parent, name, 0, v.Len(), depth, v.Index)
	case reflect.Map:
		entries := t.outline.entries(v, depth)
		row := t.set(parent, name, summary(len(entries)))
		for _, e := range entries[max(len(entries)-maxElements, 0):] {
			t.value(row, "["+e.name+"]", e.value, depth+1)
		}
	default:
		return false
	}
	return true
}

func (t *Tree) elements(parent int, name string, first, end, depth int, at func(int) reflect.Value) {
	row := t.set(parent, name, summary(end-first))
	for i := max(first, end-maxElements); i < end; i++ {
		t.value(row, "["+strconv.Itoa(i)+"]", at(i), depth+1)
	}
}

func summary(n int) []byte {
	text := strconv.Itoa(n) + " entries"
	if n == 1 {
		text = "1 entry"
	} else if n > maxElements {
		text += " (the last " + strconv.Itoa(maxElements) + " are shown)"
	}
	return []byte(text)
}
