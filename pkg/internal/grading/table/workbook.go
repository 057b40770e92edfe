package table

import (
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"math"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
)

// The limits of a workbook.
const (
	maxUnpacked = 100 << 20 // bytes
	maxCells    = 2_000_000 // in all visible sheets, including empty cells before and above a full one
)

var errUncomputed = errors.New("has a formula whose result is not stored in the file: open the file in a spreadsheet program and save it, or type the value")

var errTooManyCells = errors.New("this spreadsheet has more than 2,000,000 cells, counting the empty ones between them: export the sheet as CSV, or delete its distant cells")

// readWorkbook returns the first of the visible sheets with the most known column names.
func readWorkbook(data []byte, known func(string) bool) (best Table, err error) {
	defer func() {
		if reason := recover(); reason != nil { // the library does not check every index in a file
			err = fmt.Errorf("it is damaged: %v", reason)
		}
		if err != nil && !errors.Is(err, errTooManyCells) && !errors.Is(err, errUncomputed) {
			err = fmt.Errorf("this spreadsheet cannot be read (%w): save it as .xlsx, or export it as CSV", err)
		}
	}()
	file, err := excelize.OpenReader(bytes.NewReader(data), excelize.Options{UnzipSizeLimit: maxUnpacked, UnzipXMLSizeLimit: maxUnpacked})
	if err != nil {
		return Table{}, err
	}
	defer file.Close()
	book := workbook{File: file}
	if err := book.standardizeDates(); err != nil {
		return Table{}, err
	}
	best.Header = -1
	var candidates []string
	chosen := ""
	for _, name := range file.GetSheetList() {
		if visible, _ := file.GetSheetVisible(name); !visible {
			continue
		}
		t, err := book.readSheet(name)
		if err != nil {
			return Table{}, fmt.Errorf("sheet %q: %w", name, err)
		}
		if t.findHeader(known); t.known > 0 {
			candidates = append(candidates, strconv.Quote(name))
		}
		if best.Rows == nil || t.known > best.known {
			best, chosen = t, name
		}
	}
	if chosen == "" {
		return Table{}, errors.New("it has no visible sheet")
	}
	if len(candidates) > 1 {
		best.Warning = fmt.Sprintf("the sheets %s all have suitable columns, and only %q is read", strings.Join(candidates, ", "), chosen)
	}
	if err := book.checkFormulas(chosen); err != nil {
		return Table{}, err
	}
	return best, book.checkStrings()
}

type workbook struct {
	*excelize.File
	cells int // read so far
}

// readSheet returns the cells as a spreadsheet program displays them.
func (b *workbook) readSheet(name string) (Table, error) {
	t := Table{Separator: ',', Marked: true, numbers: map[[2]int]string{}} // Excel recognizes UTF-8 in a CSV file by the mark
	stored, err := b.rows(name, true)
	if err != nil {
		return t, err
	}
	shown, err := b.rows(name, false)
	if err != nil {
		return t, err
	}
	for i, row := range shown {
		// A format can hide a number, and empty cells at the end of a row are left out.
		row = append(row, make([]string, max(0, len(stored[i])-len(row)))...)
		for j := range stored[i] {
			if row[j] == stored[i][j] {
				continue
			}
			if number, ok := asPoints(stored[i][j], row[j]); ok {
				t.numbers[[2]int{len(t.Rows), j}] = number
			}
			row[j] = withoutExponent(stored[i][j], row[j])
		}
		if len(row) > 0 {
			t.Rows, t.Lines = append(t.Rows, row), append(t.Lines, i+1)
		}
	}
	return t, nil
}

// rows returns the stored values of a sheet, which count towards the limit, or the displayed ones.
func (b *workbook) rows(sheet string, stored bool) (all [][]string, err error) {
	rows, err := b.Rows(sheet)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	width := 1
	for rows.Next() {
		row, err := rows.Columns(excelize.Options{RawCellValue: stored})
		if err != nil {
			return nil, err
		}
		// A table that is written again pads every row to the widest.
		if width = max(width, len(row)); stored && b.cells+width*(len(all)+1) > maxCells {
			return nil, errTooManyCells
		}
		all = append(all, row)
	}
	if stored {
		b.cells += width * len(all)
	}
	return all, rows.Error()
}

// withoutExponent replaces the display of a long number, such as an ID, that loses digits.
func withoutExponent(stored, shown string) string {
	number, err := strconv.ParseFloat(stored, 64)
	if _, notShown := strconv.ParseFloat(shown, 64); err == nil && notShown == nil && strings.ContainsAny(shown, "eE") {
		return strconv.FormatFloat(number, 'f', -1, 64)
	}
	return shown
}

// asPoints returns a stored number in hundredths, with the plus sign that its display may have.
// It reports false for a percentage, a date, a time or a truth value.
func asPoints(stored, shown string) (string, bool) {
	number, err := strconv.ParseFloat(stored, 64)
	if err != nil || strings.ContainsAny(shown, "%:") || shown == "TRUE" || shown == "FALSE" {
		return "", false
	}
	text := strconv.FormatFloat(math.Round(100*number)/100, 'f', -1, 64)
	if number >= 0 && strings.HasPrefix(strings.TrimSpace(shown), "+") {
		text = "+" + text
	}
	return text, true
}

// standardizeDates gives all dates one format, because a date is shown differently in each
// country. Asking for the style of a cell instead would load its sheet without any limit.
func (b *workbook) standardizeDates() error {
	standard, err := b.NewStyle(&excelize.Style{CustomNumFmt: new("yyyy-mm-dd hh:mm:ss")})
	if err != nil {
		return err
	}
	styles := b.Styles.CellXfs.Xf
	for i := range styles {
		if style, err := b.GetStyle(i); err == nil && isDate(style) {
			styles[i].NumFmtID = styles[standard].NumFmtID
		}
	}
	return nil
}

// checkFormulas finds a formula that has never been computed, which the library reads as
// empty. Programs other than spreadsheets write such files.
func (b *workbook) checkFormulas(sheet string) error {
	data := b.sheetXML(sheet)
	for in := xml.NewDecoder(bytes.NewReader(data)); ; {
		token, err := in.Token()
		if err != nil { // the library has already accepted the sheet
			return nil
		}
		var cell struct {
			Name    string  `xml:"r,attr"`
			Type    string  `xml:"t,attr"`
			Formula *string `xml:"f"`
			Value   *string `xml:"v"`
			Inline  *string `xml:"is"`
		}
		start, ok := token.(xml.StartElement)
		if !ok || start.Name.Local != "c" || in.DecodeElement(&cell, &start) != nil || cell.Formula == nil || cell.Inline != nil {
			continue
		}
		if cell.Value == nil || *cell.Value == "" && cell.Type != "str" { // only a text can be empty
			return fmt.Errorf("cell %s of sheet %q %w", cell.Name, sheet, errUncomputed)
		}
	}
}

// sheetXML returns the part of the file that has a sheet, or nil if it is not in the usual place.
func (b *workbook) sheetXML(sheet string) []byte {
	part := func(name string) []byte {
		content, _ := b.Pkg.Load(name)
		data, _ := content.([]byte)
		return data
	}
	var links struct {
		Relationship []struct {
			ID     string `xml:"Id,attr"`
			Target string `xml:",attr"`
		}
	}
	_ = xml.Unmarshal(part("xl/_rels/workbook.xml.rels"), &links) // an error leaves no links
	for _, s := range b.WorkBook.Sheets.Sheet {
		for _, link := range links.Relationship {
			if s.Name == sheet && s.ID == link.ID {
				return part("xl/worksheets/" + path.Base(link.Target))
			}
		}
	}
	return nil
}

// sharedString matches a cell that refers to its text by an index.
var sharedString = regexp.MustCompile(`\bt="s"[^>]*><v>([^<]+)<`)

// checkStrings finds a cell whose text is lost, which the library reads as empty.
func (b *workbook) checkStrings() (err error) {
	b.Pkg.Range(func(name, content any) bool {
		if data, _ := content.([]byte); strings.HasPrefix(name.(string), "xl/worksheets/") {
			for _, m := range sharedString.FindAllSubmatch(data, -1) {
				if i, _ := strconv.Atoi(string(m[1])); i < 0 || b.SharedStrings != nil && i >= len(b.SharedStrings.SI) {
					err = errors.New("the text of a cell is missing from the file")
				}
			}
		}
		return err == nil
	})
	return err
}

var (
	// dateFormats are the numbers of the built-in formats with a date (ECMA-376, part 1, 18.8.30).
	dateFormats = []int{14, 15, 16, 17, 22, 27, 28, 29, 30, 31, 36, 50, 51, 52, 53, 54, 57, 58}
	// literal matches the parts of a custom format that stand for themselves, or for a colour or locale.
	literal = regexp.MustCompile(`"[^"]*"|\[[^\]]*\]|[\\_*].`)
)

func isDate(style *excelize.Style) bool {
	if style.CustomNumFmt != nil {
		return strings.ContainsAny(literal.ReplaceAllString(*style.CustomNumFmt, ""), "dyDY")
	}
	return slices.Contains(dateFormats, style.NumFmt)
}
