package table

import (
	"bytes"
	"encoding/csv"
	"errors"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/text/saved"
)

// ErrWorkbook is returned for an attempt to write to a workbook, whose formulas and
// formats could be lost.
var ErrWorkbook = errors.New("a workbook is never changed")

// mark begins every table that is written back, so that a spreadsheet recognises UTF-8.
const mark = "\ufeff"

// Append returns the text from which the table was read, followed by more rows with its
// separator and line ends. The result is UTF-8 with a byte order mark.
func (t Table) Append(rows [][]string) ([]byte, error) {
	more, err := t.lines(rows)
	if err != nil {
		return nil, err
	}
	if !bytes.HasSuffix(t.text, []byte("\n")) && !bytes.HasSuffix(t.text, []byte("\r")) {
		more = append([]byte(lineEnd(t.text)), more...)
	}
	return slices.Concat([]byte(mark), t.text, more), nil
}

// Rewrite returns the table's rows with the separator and line ends of the file from which
// it was read. The result is UTF-8 with a byte order mark.
func (t Table) Rewrite() ([]byte, error) {
	text, err := t.lines(t.Rows)
	if err != nil {
		return nil, err
	}
	return append([]byte(mark), text...), nil
}

// DeleteLines returns a CSV file without the lines, counted from 1, for which drop returns true,
// as UTF-8 with a byte order mark. If no line is dropped, it returns the file unchanged.
func DeleteLines(file []byte, drop func(number int, line string) bool) []byte {
	text, _ := saved.Text(file)
	var kept []byte
	end := lineEnd(text)
	for i, line := range bytes.SplitAfter(text, []byte(end[len(end)-1:])) {
		if !drop(i+1, string(line)) {
			kept = append(kept, line...)
		}
	}
	if len(kept) == len(text) {
		return file
	}
	return append([]byte(mark), kept...)
}

func (t Table) lines(rows [][]string) ([]byte, error) {
	if t.isWorkbook {
		return nil, ErrWorkbook
	}
	var out bytes.Buffer
	w := csv.NewWriter(&out)
	w.Comma = t.Separator
	err := w.WriteAll(rows)
	return bytes.ReplaceAll(out.Bytes(), []byte("\n"), []byte(lineEnd(t.text))), err
}

func lineEnd(text []byte) string {
	for _, end := range []string{"\r\n", "\n", "\r"} {
		if bytes.Contains(text, []byte(end)) {
			return end
		}
	}
	return "\n"
}
