package guest

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
)

// reportLines is lines.GuestFunction. A place is two numbers.
func (g *Guest) reportLines(request []byte) (out []byte, err error) {
	switch {
	case len(request) != 1:
	case request[0] == lines.AskSource:
		return []byte(lines.Source), nil
	case request[0] == lines.AskStart:
		lines.Current = &lines.Tracker{}
	case lines.Current != nil && g.env != nil:
		out = AppendNumber(nil, int64(len(g.env.places)))
		for _, p := range slices.Concat(g.env.places, lines.Current.Ran()) {
			out = AppendNumber(AppendNumber(out, int64(p.Cell)), int64(p.Line))
		}
		lines.Current = nil
	}
	return out, nil
}
