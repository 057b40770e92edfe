package chart

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/sim"
)

// excerptOperations is how many operations around a violation are drawn, few enough for
// their labels to fit.
const excerptOperations = 24

func (h *history) pointsAtViolation() bool {
	return h.verdict.Outcome == check.Violated && h.verdict.Offending >= 0
}

// excerpt returns the operations around the violation: those on its key that are nearest
// in time, and the writes that explain what a read returned and should have returned.
func (h *history) excerpt() *history {
	wrong := h.ops[h.verdict.Offending]
	key, keyed := keyOf(wrong.Input)
	near := slices.DeleteFunc(upTo(len(h.ops)), func(i int) bool {
		other, known := keyOf(h.ops[i].Input)
		return keyed && known && other != key
	})
	distance := func(i int) time.Duration {
		switch o := h.ops[i]; {
		case o.Invoked > max(wrong.Invoked, wrong.Returned):
			return 4 * (o.Invoked - max(wrong.Invoked, wrong.Returned)) // what came later explains less
		case o.Pending:
			return max(wrong.Invoked-o.Invoked, 0)
		default:
			return max(wrong.Invoked-o.Returned, 0)
		}
	}
	chosen := append(h.witnesses(near), h.verdict.Offending)
	slices.SortStableFunc(near, func(a, b int) int { return cmp.Compare(distance(a), distance(b)) })
	for _, i := range near {
		if len(chosen) < excerptOperations && !slices.Contains(chosen, i) {
			chosen = append(chosen, i)
		}
	}
	slices.Sort(chosen)
	chosen = slices.Compact(chosen)
	part := &history{spec: h.spec, verdict: h.verdict, whole: len(h.ops)}
	for _, i := range chosen {
		part.ops = append(part.ops, h.ops[i])
	}
	part.verdict.Offending, part.verdict.Order = slices.Index(chosen, h.verdict.Offending), nil
	part.gather()
	return part
}

// witnesses returns, if the violation is a read, the last write to finish before it began
// and the last one of the value that it returned.
func (h *history) witnesses(among []int) (list []int) {
	read := h.ops[h.verdict.Offending]
	if _, is := read.Input.(check.Read); !is {
		return nil
	}
	latest, source, value := -1, -1, fmt.Sprint(read.Output)
	for _, i := range among {
		o := h.ops[i]
		w, writes := o.Input.(check.Write)
		if writes && o.Precedes(read) && (latest < 0 || o.Returned > h.ops[latest].Returned) {
			latest = i
		}
		if writes && (source < 0 || o.Invoked <= read.Returned) && fmt.Sprint(w.Value) == value {
			source = i
		}
	}
	return slices.DeleteFunc([]int{latest, source}, func(i int) bool { return i < 0 })
}

// zoom narrows the range of time if the first few operations of an excerpt are so old
// that the others would be squeezed together. Those are then drawn at the left edge.
func (h *history) zoom() {
	ops := slices.SortedFunc(slices.Values(h.ops), func(a, b sim.Operation) int { return cmp.Compare(a.Invoked, b.Invoked) })
	if len(ops) < excerptOperations {
		return
	}
	rest := min(ops[2].Invoked, h.ops[h.verdict.Offending].Invoked)
	if rest-h.from > 2*(h.to-rest) {
		h.from = rest - (h.to-rest)/5
	}
}

func (h *history) excerptNote() string {
	text := fmt.Sprintf("Shown are %d of the %d operations, those nearest to the violation", len(h.ops), h.whole)
	if key, known := keyOf(h.ops[h.verdict.Offending].Input); known && key != "" {
		text += " on " + cutTo(clean(key), longest)
	}
	if slices.ContainsFunc(h.ops, func(o sim.Operation) bool { return o.Invoked < h.from }) {
		text += "; earlier ones are at the left edge"
	}
	return text + "."
}
