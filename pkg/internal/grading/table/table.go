// Package table reads tables as learning platforms, spreadsheets and people save
// them: CSV in any common encoding and with any common separator, or an Excel
// workbook. Start with [Read].
package table

import (
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/text/saved"
)

// Table is the content of a file, and how the file was written.
type Table struct {
	Rows  [][]string
	Lines []int // the line in the file on which each row starts
	// Header is the index of the row with the column names, or -1 if there is none.
	Header    int
	Separator rune
	Marked    bool // the file begins with a byte order mark
	Guessed   bool // the file does not reveal its encoding
	// Warning describes a choice that the user should check. It is usually empty.
	Warning string

	isWorkbook bool
	text       []byte // the decoded file, if it is no workbook
	known      int    // the number of known names in the header
	// numbers has the numbers that a workbook displays differently, by row and column.
	numbers map[[2]int]string
}

// maxTitleRows is the number of rows that may precede the header.
const maxTitleRows = 20

// Read parses a file. It chooses the separator or sheet, and the header row, that
// yield the most column names for which known returns true.
func Read(data []byte, known func(name string) bool) (Table, error) {
	switch {
	case bytes.HasPrefix(data, []byte("PK\x03\x04")):
		t, err := readWorkbook(data, known)
		t.isWorkbook = true
		return t, err
	case bytes.HasPrefix(data, []byte("\xd0\xcf\x11\xe0")):
		return Table{}, errors.New("this is an old or encrypted Excel file: save it as .xlsx without a password, or export it as CSV")
	}
	decoded, guessed := saved.Text(data)
	if bytes.Count(decoded, []byte{0}) > len(decoded)/4 {
		return Table{}, errors.New("this is not text, or it is UTF-16 without a byte order mark: save it as CSV in UTF-8")
	}
	text := strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(string(decoded))
	if strings.HasPrefix(text, "sep=") { // Excel's hint; the empty line keeps the line numbers
		_, text, _ = strings.Cut(text, "\n")
		text = "\n" + text
	}
	var best Table
	var problem error
	for i, separator := range ",;\t|" {
		t, err := readCSV(text, separator)
		t.findHeader(known)
		if i == 0 || t.known > best.known || t.known == best.known && t.Width() > best.Width() {
			best, problem = t, err
		}
	}
	best.text, best.Marked, best.Guessed = decoded, bytes.HasPrefix(data, []byte(mark)), guessed
	return best, problem
}

// readCSV accepts a quotation mark inside an unquoted field. It reports a quoted
// field that does not end properly, because that field would swallow the next rows.
func readCSV(text string, separator rune) (Table, error) {
	reader := func(lazy bool) *csv.Reader {
		in := csv.NewReader(strings.NewReader(text))
		in.Comma, in.LazyQuotes, in.FieldsPerRecord = separator, lazy, -1
		return in
	}
	t := Table{Separator: separator}
	for in := reader(true); ; {
		row, err := in.Read()
		if err != nil {
			break
		}
		line, _ := in.FieldPos(0)
		t.Rows, t.Lines = append(t.Rows, row), append(t.Lines, line)
	}
	for in := reader(false); ; {
		_, err := in.Read()
		if errors.Is(err, io.EOF) {
			return t, nil
		}
		if bad := (*csv.ParseError)(nil); errors.As(err, &bad) && errors.Is(err, csv.ErrQuote) {
			return t, fmt.Errorf("line %d: a field starts with a quotation mark but does not end with one: add or remove the mark", bad.StartLine)
		}
	}
}

func (t *Table) findHeader(known func(string) bool) {
	t.Header = -1
	for i, row := range t.Rows[:min(len(t.Rows), maxTitleRows)] {
		n := len(slices.DeleteFunc(slices.Clone(row), func(name string) bool { return !known(name) }))
		if n > t.known {
			t.Header, t.known = i, n
		}
	}
}

// Width returns the length of the longest row.
func (t Table) Width() int {
	width := 0
	for _, row := range t.Rows {
		width = max(width, len(row))
	}
	return width
}

// Cell returns the cellText of a cell, or "" if the row has no such column.
func (t Table) Cell(row, column int) string {
	if column < 0 || column >= len(t.Rows[row]) {
		return ""
	}
	return cellText(t.Rows[row][column])
}

// UseNumbers makes a column of a workbook hold its stored numbers instead of their display,
// which may round them or show their sign as a colour. Percentages and dates stay as displayed.
func (t Table) UseNumbers(column int) {
	for row := range t.Rows {
		if number, ok := t.numbers[[2]int{row, column}]; ok {
			t.Rows[row][column] = number
		}
	}
}
