package dates

import (
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

func TestReadingsOfTimesAsSpreadsheetsSaveThem(t *testing.T) {
	for want, cells := range map[string][]string{
		"2026-11-13 at 18:30": {"2026-11-13 at 18:30", "2026-11-13T18:30:00", "11/13/2026 18:30", "11/13/26 6:30\u202fPM", "13/11/2026 06:30:00 p. m.",
			"13.11.26 18:30", "13-11-2026 18:30", "13.11.2026 18.30", "2026. 11. 13. 18:30", "2026-11-13 오후 6:30", "2026年11月13日 18:30",
			"13-Nov-26 18:30", "Nov 13, 2026, 6:30 pm", "46339.7708333333", "46339,7708333333"},
		"2026-11-03 at 00:30":                     {"3.11.2026 0:30", "2026/11/3 12:30 AM"},
		"2026-03-11 at 18:30|2026-11-03 at 18:30": {"11/3/2026 18:30", "03-11-26 18:30"},
		"2026-11-13 at 00:00|2026-11-13 at 23:59": {"2026-11-13", "13.11.2026", "46339"},
		"": {"", "soon", "########", "2026-11-31 18:30", "2026-11-13 25:30", "2026-11-13 18:30 CET", "1899-12-30 18:30", "18:30"},
	} {
		for _, cell := range cells {
			if got := strings.Join(convert.All(Readings(cell), Format), "|"); got != want {
				t.Errorf("%q is read as %q, not %q", cell, got, want)
			}
		}
	}
}

func TestExactReadsMoodlesLanguages(t *testing.T) {
	for want, cells := range map[string][]string{
		"2026-11-05 at 00:30": {"Thursday, 5 November 2026, 12:30 AM", "Thursday, November 5, 2026, 12:30 AM", "Thursday, November 05 2026, 12:30\u202fam",
			"Donnerstag, 5. November 2026, 00:30", "jeudi 5 novembre 2026, 00:30", "jueves, 5 de noviembre de 2026, 00:30", "05.11.2026 00:30"},
		"2026-03-03 at 20:00": {"Tuesday, 3 March 2026, 8:00 PM", "Dienstag, 3. März 2026, 20:00", "2026-03-03 20:00:00", "3/3/2026 20:00"},
	} {
		for _, cell := range cells {
			if got := Format(Exact(cell)); got != want {
				t.Errorf("%q is read as %q, not %q", cell, got, want)
			}
		}
	}
	for _, cell := range []string{"", "-", "11/5/2026 0:30", "2026-11-05"} {
		if got := Exact(cell); !got.IsZero() {
			t.Errorf("%q is read as %v", cell, got)
		}
	}
}

func TestDeadline(t *testing.T) {
	zone := time.FixedZone("", -5*60*60)
	for want, texts := range map[string][]string{
		"2026-11-04 04:59:59": {"2026-11-03", "2026/11/3", "3.11.2026", "3 nov 2026", "November 3, 2026"},
		"2026-11-03 22:30:00": {"2026-11-03 17:30", "Nov 3, 2026, 5:30pm", "2026-11-03T22:30:00Z", "2026-11-03T12:30-10:00", "2026-11-03 23:30 +01:00"},
		"is ambiguous":        {"03/11/2026", "11-3-2026 17:30", "26.11.27", "46339", "Monday, 3 November 2026", "2026-11-31", ""},
		"the time of day":     {"2026-11-03 5pm", "2026-11-03 pm", "2026-11-03 09:00-10:00", "2026-11-03 24:00", "2026-11-03 17:30 CET", "2026-11-03 17:30 PM"},
	} {
		for _, text := range texts {
			at, err := Deadline(text, zone)
			got := at.UTC().Format(time.DateTime)
			if err != nil {
				got = err.Error()
			}
			if !strings.Contains(got, want) {
				t.Errorf("%q gives %s, want %s", text, got, want)
			}
		}
	}
}
