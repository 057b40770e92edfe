package chart

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"errors"
	"math"
	"slices"
	"strconv"
)

// csv returns the points of a picture's series, one in each row.
func (p *Picture) csv() ([]byte, error) {
	if err := p.Err(); err != nil {
		return nil, err
	}
	if p.frame == nil || slices.ContainsFunc(p.frame.panes, func(p *pane) bool { return p.series == nil }) {
		return nil, errors.New("chart: only Lines, CDF and Panels of them can be saved as CSV: end the name in .svg or .png")
	}
	panes := p.frame.panes
	xName, yName := panes[0].spec.X.name(), panes[0].spec.Y.name()
	mixed := slices.ContainsFunc(panes, func(p *pane) bool { return p.spec.Y.name() != yName })
	if mixed {
		yName = ""
	}
	rows := [][]string{{"panel", "series", cmp.Or(xName, "x"), cmp.Or(yName, "y"), "measure", "low", "high", "finished"}}
	hasInterval, hasHollow := false, false
	for k, one := range panes {
		for i, s := range one.series {
			hasInterval, hasHollow = hasInterval || len(s.Low) > 0, hasHollow || len(s.Hollow) > 0
			panel, name := called(one.spec.Title, "panel", k), called(s.Name, "series", i)
			for n := range s.X {
				finished := s.hasValue(n) && (len(s.Hollow) == 0 || !s.Hollow[n])
				rows = append(rows, []string{
					panel, name, csvNumber(s.X, n), csvNumber(s.Y, n), one.spec.Y.name(),
					csvNumber(s.Low, n), csvNumber(s.High, n), strconv.FormatBool(finished),
				})
			}
		}
	}
	needed := []bool{len(panes) > 1, true, true, true, mixed, hasInterval, hasInterval, hasHollow}
	for i, row := range rows {
		rows[i] = nil
		for k, cell := range row {
			if needed[k] {
				rows[i] = append(rows[i], cell)
			}
		}
	}
	var out bytes.Buffer
	err := csv.NewWriter(&out).WriteAll(rows)
	return out.Bytes(), err
}

// csvNumber returns a value with all its digits, or "" if it is missing.
func csvNumber(values []float64, i int) string {
	if i >= len(values) || math.IsNaN(values[i]) {
		return ""
	}
	return strconv.FormatFloat(values[i], 'g', -1, 64)
}
