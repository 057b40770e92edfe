package experiment

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// regions is a table of one-way delays, from the region of a row to that of a column. Servers are
// dealt out to the regions in turn. An empty table adds no delay.
type regions [][]time.Duration

const (
	mostRegions = 20
	noRegions   = "none"
)

// parseRegions reads the value of a parameter of the kind Table.
func parseRegions(text string) (r regions, err error) {
	if text == noRegions {
		return nil, nil
	}
	entry := Param{Name: "each delay", Unit: "ms", Max: ms(time.Minute)}
	for line := range strings.SplitSeq(text, "/") {
		var row []time.Duration
		for cell := range strings.SplitSeq(line, ",") {
			v, err := entry.Parse(strings.TrimSpace(cell))
			if err != nil {
				return nil, err
			}
			row = append(row, time.Duration(math.Round(v.Number*float64(time.Millisecond))))
		}
		r = append(r, row)
	}
	return r, r.check()
}

func (r regions) check() error {
	if len(r) > mostRegions {
		return fmt.Errorf("the table has %d rows: give at most %d regions", len(r), mostRegions)
	}
	for i, row := range r {
		if len(row) != len(r) {
			return fmt.Errorf("row %d has a length of %d, but the table has a height of %d: give a delay from each region to each region", i+1, len(row), len(r))
		}
		for _, delay := range row {
			if err := within(fmt.Sprint("a delay in row ", i+1), delay, 0, time.Minute); err != nil {
				return err
			}
		}
	}
	return nil
}

// String returns the text that parseRegions reads.
func (r regions) String() string {
	if len(r) == 0 {
		return noRegions
	}
	cell := func(d time.Duration) string { return strconv.FormatFloat(ms(d), 'f', -1, 64) }
	line := func(row []time.Duration) string { return strings.Join(convert.All(row, cell), ",") }
	return strings.Join(convert.All(r, line), "/")
}

// between returns the delay from one server's region to another's.
func (r regions) between(from, to int) time.Duration {
	if len(r) == 0 {
		return 0
	}
	return r[from%len(r)][to%len(r)]
}

// mean returns the mean of the table's entries.
func (r regions) mean() (sum time.Duration) {
	for _, row := range r {
		for _, delay := range row {
			sum += delay
		}
	}
	return sum / time.Duration(max(1, len(r)*len(r)))
}
