package gradebook

import (
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/faultline-go/faultline/pkg/exercise"
)

func TestMarksInAWorkbookAreItsStoredNumbers(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	read := func(points float64, format string) (Marks, error) {
		f := excelize.NewFile()
		must(f.SetSheetRow("Sheet1", "A1", &[]string{"student", "exercise", "points"}))
		must(f.SetSheetRow("Sheet1", "A2", &[]any{42, "03a", points}))
		for cell, format := range map[string]string{"A2": "00000", "C2": format} {
			style, err := f.NewStyle(&excelize.Style{CustomNumFmt: &format})
			must(err)
			must(f.SetCellStyle("Sheet1", cell, cell, style))
		}
		data, err := f.WriteToBuffer()
		must(err)
		return parseMarks(data.String(), []*exercise.Exercise{{Name: "03a-exactly-once"}})
	}
	for points, format := range map[float64]string{-5: "0.00;[Red]0.00", 17.5: "0"} {
		marks, err := read(points, format)
		must(err)
		if m := marks[0]; m.Student != "00042" || float64(*m.Points)+m.Fraction != points || m.Relative != (points < 0) {
			t.Errorf("%v as %s gives %d and %+v", points, format, *m.Points, m)
		}
	}
	if _, err := read(0.8, "0%"); err == nil || !strings.Contains(err.Error(), `points are "80%"`) {
		t.Errorf("a percentage: %v", err)
	}
}
