package table

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

func TestTimesAsSpreadsheetsSaveThem(t *testing.T) {
	for want, cells := range map[string][]string{
		"2026-11-13 at 18:30": {"2026-11-13 at 18:30", "2026-11-13T18:30:00", "11/13/2026 18:30", "11/13/26 6:30\u202fPM", "13/11/2026 06:30:00 p. m.",
			"13.11.26 18:30", "13-11-2026 18:30", "13.11.2026 18.30", "2026. 11. 13. 18:30", "2026-11-13 오후 6:30", "2026年11月13日 18:30",
			"13-Nov-26 18:30", "Nov 13, 2026, 6:30 pm", "46339.7708333333", "46339,7708333333"},
		"2026-11-03 at 00:30":                     {"3.11.2026 0:30", "2026/11/3 12:30 AM"},
		"2026-03-11 at 18:30|2026-11-03 at 18:30": {"11/3/2026 18:30", "03-11-26 18:30"},
		"2026-11-13 at 00:00|2026-11-13 at 23:59": {"2026-11-13", "13.11.2026", "46339"},
		"": {"", "soon", "########", "2026-11-31 18:30", "2026-11-13 25:30", "2026-11-13 18:30 CET", "18:30"},
	} {
		for _, cell := range cells {
			if got := strings.Join(convert.All(Times(cell), FormatTime), "|"); got != want {
				t.Errorf("%q is read as %q, not %q", cell, got, want)
			}
		}
	}
}
