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

// Append returns the file from which the table was read, followed by more rows. They have
// the file's separator, line ends and encoding, and no byte of the file changes.
func (t Table) Append(file []byte, rows [][]string) ([]byte, error) {
	text, _ := saved.Text(file)
	more, err := t.lines(file, rows)
	if err != nil || len(rows) == 0 {
		return file, err
	}
	if !bytes.HasSuffix(text, []byte("\n")) && !bytes.HasSuffix(text, []byte("\r")) {
		more = append([]byte(lineEnd(text)), more...)
	}
	more, err = saved.Like(file, more)
	return slices.Concat(file, more), err
}

// Rewrite returns the table's rows as a file with the separator, line ends and encoding of
// the file from which it was read.
func (t Table) Rewrite(file []byte) ([]byte, error) {
	text, err := t.lines(file, t.Rows)
	if err != nil {
		return nil, err
	}
	return encodeLike(file, text)
}

// DeleteLines returns a CSV file without the lines, counted from 1, for which drop returns true.
// It returns the file unchanged if the other lines' bytes cannot be kept.
func DeleteLines(file []byte, drop func(number int, line string) bool) []byte {
	text, _ := saved.Text(file)
	if same, err := encodeLike(file, text); err != nil || !bytes.Equal(same, file) {
		return file
	}
	var kept []byte
	end := lineEnd(text)
	for i, line := range bytes.SplitAfter(text, []byte(end[len(end)-1:])) {
		if !drop(i+1, string(line)) {
			kept = append(kept, line...)
		}
	}
	kept, _ = encodeLike(file, kept) // the whole text could be encoded
	return kept
}

// encodeLike returns a text with the encoding and the byte order mark of a file.
func encodeLike(file, text []byte) ([]byte, error) {
	text, err := saved.Like(file, text)
	for _, mark := range []string{"\ufeff", "\xff\xfe", "\xfe\xff"} {
		if bytes.HasPrefix(file, []byte(mark)) {
			text = append([]byte(mark), text...)
		}
	}
	return text, err
}

func (t Table) lines(file []byte, rows [][]string) ([]byte, error) {
	if bytes.HasPrefix(file, []byte("PK\x03\x04")) {
		return nil, ErrWorkbook
	}
	var out bytes.Buffer
	w := csv.NewWriter(&out)
	w.Comma = t.Separator
	err := w.WriteAll(rows)
	text, _ := saved.Text(file)
	return bytes.ReplaceAll(out.Bytes(), []byte("\n"), []byte(lineEnd(text))), err
}

func lineEnd(text []byte) string {
	for _, end := range []string{"\r\n", "\n", "\r"} {
		if bytes.Contains(text, []byte(end)) {
			return end
		}
	}
	return "\n"
}
