package chart

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/sim"
)

// mostOperations bounds a history to what can be told apart.
const mostOperations = 300

// History draws each client's operations as intervals in a row, in the style of Herlihy &
// Wing 1990. "w 1" is a write of 1, and "r → 1" is a read that returned 1. Keys are shown
// if there are several. A pending operation is dashed and has no end.
//
// The verdict is written above the picture, and the offending operation has a thick
// outline and a cross. If the verdict has an order that explains the history, the
// operations are numbered in that order. Spec.X is time. Its range, Marks and Spans are in
// seconds, unless it has another Unit. A range selects the operations that overlap it.
//
// If the history is too large to draw, History shows the operations around the violation.
func History(spec Spec, operations []sim.Operation, verdict check.Verdict) *Picture {
	h := &history{spec: spec, ops: operations, verdict: verdict}
	if err := h.check(); err != nil {
		return failed("history: %w", err)
	}
	h.crop()
	if n := len(h.ops); n == 0 || n > mostOperations && !h.pointsAtViolation() {
		return failed("history: there are %d operations: give 1 to %d, such as those in a range of X, or a verdict that names a violation", n, mostOperations)
	}
	if len(h.ops) <= mostOperations {
		h.gather()
	}
	if h.pointsAtViolation() && (len(h.ops) > mostOperations || len(h.rows) > mostRows) {
		h = h.excerpt()
	}
	if len(h.rows) > mostRows {
		return failed("history: %d rows are needed for operations that overlap: at most %d can be told apart; give fewer clients", len(h.rows), mostRows)
	}
	s := sheet{spec: spec, legend: h.legend(), height: h.wanted(), body: h.draw}
	picture := s.picture(h.describe())
	return picture.redrawnBy(spec, func(s Spec) *Picture { return History(s, operations, verdict) })
}

// history is a picture of operations before it is drawn.
type history struct {
	spec     Spec
	ops      []sim.Operation
	verdict  check.Verdict
	rows     []historyRow
	row      []int // of each operation
	number   []int // of each operation: its place in the order from 1, or 0
	whole    int   // how many operations the history has, if ops are an excerpt
	keyed    bool  // several keys
	from, to time.Duration
}

// historyRow is a client, or the second row of one whose operations overlap.
type historyRow struct {
	client sim.ID
	again  bool
	free   time.Duration // from when on
}

func (h *history) check() error {
	if err := h.spec.check(); err != nil {
		return err
	}
	end := time.Duration(0)
	for i, o := range h.ops {
		end = max(end, o.Invoked, o.Returned)
		if o.Invoked < 0 || !o.Pending && o.Returned < o.Invoked {
			return fmt.Errorf("operation %d goes from %v to %v: it must begin at 0 or later and end after that", i, o.Invoked, o.Returned)
		}
	}
	for _, i := range append([]int{h.verdict.Offending}, h.verdict.Order...) {
		if i >= len(h.ops) && len(h.ops) > 0 {
			return fmt.Errorf("the verdict refers to operation %d, but there are only %d: give the history that was checked", i, len(h.ops))
		}
	}
	return h.spec.checkTime(end)
}

// crop drops the operations outside the range of X. The others keep their numbers.
func (h *history) crop() {
	if !h.spec.X.fixed() || len(h.ops) == 0 {
		return
	}
	from, to := h.spec.X.window(0, 0)
	all, places := h.ops, make([]int, len(h.ops))
	h.ops = nil
	for i, o := range all {
		places[i] = -1
		if o.Invoked < to && (o.Pending || o.Returned >= from) {
			places[i] = len(h.ops)
			h.ops = append(h.ops, o)
		}
	}
	moved := func(i int) int {
		if i < 0 {
			return i
		}
		return places[i]
	}
	h.verdict.Offending, h.verdict.Order = moved(h.verdict.Offending), convert.All(h.verdict.Order, moved)
}

// gather finds the rows, the numbers and the range of time.
func (h *history) gather() {
	h.from, h.to = h.ops[0].Invoked, h.ops[0].Invoked
	keys := map[string]bool{}
	for _, o := range h.ops {
		h.from, h.to = min(h.from, o.Invoked), max(h.to, o.Invoked, o.Returned)
		if key, known := keyOf(o.Input); known {
			keys[key] = true
		}
	}
	h.keyed = len(keys) > 1
	if h.whole > 0 {
		h.zoom()
	}
	h.to += max((h.to-h.from)/25, 1) // so that a pending operation is seen to go on
	h.from, h.to = h.spec.X.window(h.from, h.to)
	h.number, h.row = make([]int, len(h.ops)), make([]int, len(h.ops))
	if h.verdict.Passed() {
		for n, i := range h.verdict.Order {
			if i >= 0 {
				h.number[i] = n + 1
			}
		}
	}
	order := upTo(len(h.ops))
	slices.SortStableFunc(order, func(a, b int) int {
		return cmp.Or(cmp.Compare(h.ops[a].Client, h.ops[b].Client), cmp.Compare(h.ops[a].Invoked, h.ops[b].Invoked))
	})
	for _, i := range order {
		h.row[i] = h.place(h.ops[i])
	}
}

// place finds a row of the operation's client that is free, or adds one.
func (h *history) place(o sim.Operation) int {
	end := o.Returned
	if o.Pending {
		end = math.MaxInt64
	}
	known := false
	for i := range h.rows {
		r := &h.rows[i]
		if r.client != o.Client {
			continue
		}
		known = true
		if r.free <= o.Invoked {
			r.free = end
			return i
		}
	}
	h.rows = append(h.rows, historyRow{o.Client, known, end})
	return len(h.rows) - 1
}

func (r historyRow) name() string {
	if r.again {
		return ""
	}
	return fmt.Sprintf("client %d", r.client)
}

func keyOf(input any) (key string, known bool) {
	switch input := input.(type) {
	case check.Read:
		return input.Key, true
	case check.Write:
		return input.Key, true
	}
	return "", false
}

// label is an operation in a few letters.
func (h *history) label(i int) string {
	o := h.ops[i]
	text := ""
	switch input := o.Input.(type) {
	case check.Write:
		text = fmt.Sprintf("w %v", input.Value)
		if h.keyed {
			text = fmt.Sprintf("w %s=%v", input.Key, input.Value)
		}
	case check.Read:
		text = "r"
		if h.keyed {
			text = "r " + input.Key
		}
		if !o.Pending {
			text += fmt.Sprintf(" → %v", o.Output)
		}
	default:
		text = fmt.Sprint(o.Input)
		if !o.Pending && o.Output != nil {
			text += fmt.Sprintf(" → %v", o.Output)
		}
	}
	if h.number[i] > 0 {
		text = strconv.Itoa(h.number[i]) + ": " + text
	}
	return cutTo(clean(text), 2*longest)
}

// sentence is the verdict in words.
func (h *history) sentence() string {
	switch {
	case h.verdict.Property == "":
		return ""
	case h.verdict.Outcome == check.Holds && len(h.verdict.Order) > 0:
		return capital(h.verdict.Property) + " holds: run one at a time in the numbered order, the operations give these answers."
	case h.verdict.Outcome == check.Holds:
		return capital(h.verdict.Property) + " holds."
	}
	return capital(h.verdict.String())
}

// capital is a text, fit to be drawn, that begins with a capital letter.
func capital(text string) string {
	runes := []rune(clean(text))
	if len(runes) > 0 {
		runes[0] = unicode.ToUpper(runes[0])
	}
	return string(runes)
}

func (h *history) describe() string {
	clients, pending := map[sim.ID]bool{}, 0
	for _, o := range h.ops {
		clients[o.Client] = true
		if o.Pending {
			pending++
		}
	}
	text := fmt.Sprintf("History of %d operations by %d clients from %v to %v, %d of them pending.", len(h.ops), len(clients), h.from, h.to, pending)
	if s := h.sentence(); s != "" {
		text += " " + s
	}
	if h.whole > 0 {
		text += " " + h.excerptNote()
	}
	if h.verdict.Passed() && len(h.verdict.Order) > 0 && len(h.ops) <= 20 {
		var order []string
		for _, i := range h.verdict.Order {
			if i >= 0 {
				order = append(order, h.label(i))
			}
		}
		text += " The order: " + strings.Join(order, ", ") + "."
	}
	return headline(h.spec) + text
}
