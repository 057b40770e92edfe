package mutation

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// outerFirst is the order of changes in the source, one that holds others before them.
func outerFirst(a, b Change) int {
	return cmp.Or(cmp.Compare(a.Start, b.Start), cmp.Compare(b.End, a.End), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.With, b.With))
}

// Wrap is text to insert around a part of the source.
type Wrap struct {
	Span
	Before, After string
}

// Switches returns the wraps that put each of r.Changes behind a call of the function named
// is, which takes the change's number. The first change has the number first.
func (r *Program) Switches(is string, first int) (wraps []Wrap) {
	for i, c := range r.Changes {
		w := Wrap{Span: Span{c.Start, c.End}}
		if c.Kind == "" {
			w.Before, w.After = fmt.Sprintf("if %s(%d) {%s} else {", is, first+i, c.With), "}"
			wraps = append(wraps, w)
			continue
		}
		test := fmt.Sprintf("if %s(%d) { return %s }; return ", is, first+i, c.With)
		if last := len(wraps) - 1; i > 0 && wraps[last].Span == w.Span && r.Changes[i-1].Kind == c.Kind {
			wraps[last].Before = strings.TrimSuffix(wraps[last].Before, "return ") + test
			continue
		}
		w.Before, w.After = "func() "+c.Kind+" {"+test, "}()"
		wraps = append(wraps, w)
	}
	return wraps
}

// Wrapped returns the source with the wraps, which must nest. Of two wraps with the same
// span, the earlier one is outside.
func (r *Program) Wrapped(wraps []Wrap) string {
	wraps = slices.Clone(wraps)
	slices.SortStableFunc(wraps, func(a, b Wrap) int { return cmp.Or(cmp.Compare(a.Start, b.Start), cmp.Compare(b.End, a.End)) })
	var b strings.Builder
	r.write(&b, Span{0, len(r.Source)}, wraps)
	return b.String()
}

// write writes a part of the source with the wraps that it holds.
func (r *Program) write(b *strings.Builder, part Span, wraps []Wrap) {
	for len(wraps) > 0 {
		w, inside := wraps[0], 1
		for inside < len(wraps) && wraps[inside].Start < w.End {
			inside++
		}
		b.WriteString(r.Source[part.Start:w.Start] + w.Before)
		r.write(b, w.Span, wraps[1:inside])
		b.WriteString(w.After)
		part.Start, wraps = w.End, wraps[inside:]
	}
	b.WriteString(r.Source[part.Start:part.End])
}
