package table

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
)

func isKnown(name string) bool { return name == "id" }

// written returns a workbook with the cell "id" in A1. Replacements change its XML, for
// what the library cannot write.
func written(t *testing.T, fill func(f *excelize.File) error, replacements ...string) []byte {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	f := excelize.NewFile()
	must(f.SetCellStr("Sheet1", "A1", "id"))
	must(fill(f))
	data, err := f.WriteToBuffer()
	must(err)
	in, err := zip.NewReader(bytes.NewReader(data.Bytes()), int64(data.Len()))
	must(err)
	var changed bytes.Buffer
	out, found := zip.NewWriter(&changed), replacements == nil
	for _, part := range in.File {
		r, err := part.Open()
		must(err)
		text, err := io.ReadAll(r)
		must(err)
		w, err := out.Create(part.Name)
		must(err)
		_, err = strings.NewReplacer(replacements...).WriteString(w, string(text))
		must(err)
		found = found || bytes.Contains(text, []byte(replacements[0]))
	}
	if must(out.Close()); !found {
		t.Fatalf("the workbook has no %s", replacements[0])
	}
	return changed.Bytes()
}

// formatted puts a value with a number format into A2.
func formatted(value any, format string) func(*excelize.File) error {
	return func(f *excelize.File) error {
		style, err := f.NewStyle(&excelize.Style{CustomNumFmt: &format})
		if err == nil {
			err = f.SetCellValue("Sheet1", "A2", value)
		}
		if err != nil {
			return err
		}
		return f.SetCellStyle("Sheet1", "A2", "A2", style)
	}
}

func TestWorkbooksAreReadAsTheyAreShown(t *testing.T) {
	withHiddenSheet := func(f *excelize.File) error {
		index, _ := f.NewSheet("Shown")
		f.SetActiveSheet(index)
		if err := f.SetSheetCol("Shown", "A1", &[]string{"id", "visible"}); err != nil {
			return err
		}
		return f.SetSheetVisible("Sheet1", false)
	}
	for want, data := range map[string][]byte{
		"80%":                 written(t, formatted(0.8, "0%")),
		"0012345":             written(t, formatted(12345, "0000000")),
		"123456789012":        written(t, formatted(123456789012, "0.00E+00")),
		"2026-11-03 23:59:00": written(t, formatted(time.Date(2026, 11, 3, 23, 59, 0, 0, time.UTC), "m/d/yy")),
		"山田":                  written(t, formatted("山田", "@"), "<t>山田</t>", `<t>山田</t><rPh sb="0" eb="2"><t>ヤマダ</t></rPh>`),
		"#N/A":                written(t, formatted(77, "m/d/yy"), "><v>77</v>", ` t="e"><v>#N/A</v>`),
		"visible":             written(t, withHiddenSheet),
	} {
		if got, err := Read(data, isKnown); err != nil || fmt.Sprint(got.Rows) != "[[id] ["+want+"]]" || got.Warning != "" {
			t.Errorf("%s is read as %q (%v) %s", want, got.Rows, err, got.Warning)
		}
	}
}

func TestBadWorkbooksAreRefused(t *testing.T) {
	for want, data := range map[string][]byte{
		"more than 2,000,000 cells": written(t, formatted(77, "0"), `<row r="2"`, `<row r="150000"`, `r="A2"`, `r="XFD150000"`),
		"cannot be read":            written(t, formatted(77, "0"), "><v>77</v>", ` t="s"><v>-1</v>`),
	} {
		if got, err := Read(data, isKnown); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("not refused with %q: %v, %.100q", want, err, got.Rows)
		}
	}
}

func TestAFormulaNeedsAStoredResult(t *testing.T) {
	for cell, stored := range map[string]bool{
		`><f>40+5</f><v>45</v>`:     true,
		` t="str"><f>""</f><v></v>`: true,
		`><f>40+5</f><v />`:         false,
		` t="str"><f>40+5</f>`:      false,
	} {
		_, err := Read(written(t, formatted(77, "0"), "><v>77</v>", cell), isKnown)
		if stored != (err == nil) || err != nil && !strings.HasPrefix(err.Error(), `cell A2 of sheet "Sheet1" has a formula`) {
			t.Errorf("%s: %v", cell, err)
		}
	}
}

func TestPointsAreTheStoredNumbers(t *testing.T) {
	for _, c := range []struct {
		value        any
		format, want string
	}{
		{-5, "0.00;[Red]0.00", "-5"},
		{-5, "0;(0)", "-5"},
		{17.5, "0", "17.5"},
		{4.0 / 3, "0.000", "1.33"},
		{5, "+0;-0", "+5"},
		{5, ";;;", "5"},
		{"+5", "@", "+5"},
		{0.8, "0%", "80%"},
		{time.Date(2026, 5, 17, 0, 0, 0, 0, time.UTC), "d.m", "2026-05-17 00:00:00"},
	} {
		got, err := Read(written(t, formatted(c.value, c.format)), isKnown)
		if got.UseNumbers(0); err != nil || fmt.Sprint(got.Rows) != "[[id] ["+c.want+"]]" {
			t.Errorf("%v as %s is read as %q (%v)", c.value, c.format, got.Rows, err)
		}
	}
}
