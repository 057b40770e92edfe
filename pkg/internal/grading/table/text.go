package table

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// cellText returns a cell without the surrounding space and without the two forms of
// protection against spreadsheets: a leading apostrophe, and ="text".
func cellText(cell string) string {
	cell = strings.TrimSpace(cell)
	if inner, ok := strings.CutPrefix(cell, `="`); ok && strings.HasSuffix(inner, `"`) {
		return strings.TrimSuffix(inner, `"`)
	}
	if rest, ok := strings.CutPrefix(cell, "'"); ok && IsFormula(rest) {
		return rest
	}
	return cell
}

// IsFormula reports whether a spreadsheet may evaluate the cell.
func IsFormula(cell string) bool {
	cell = strings.TrimLeft(cell, " \n")
	return cell != "" && strings.ContainsRune("=+-@\t\r", rune(cell[0]))
}

var letters = strings.NewReplacer("ß", "ss", "ł", "l", "ø", "o", "đ", "d", "æ", "ae", "œ", "oe", "ı", "i")

// Fold returns a key for comparing names. It ignores accents, case, spaces and
// punctuation other than "#".
func Fold(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) || r == '#' {
			return r
		}
		return -1
	}, letters.Replace(strings.ToLower(norm.NFKD.String(s))))
}

var (
	decimal = regexp.MustCompile(`^(\d{1,9}([.,]\d*)?|[.,]\d+)$`)
	// thousand matches numbers such as 1,250, whose separator has two readings.
	thousand = regexp.MustCompile(`^[1-9][.,]\d{3}$`)
	// grouped matches numbers such as 1,250.00, as Canvas writes them.
	grouped = regexp.MustCompile(`^\d{1,3}(,\d{3}\.|\.\d{3},)\d\d$`)
)

// Number parses an unsigned number with a decimal point or a decimal comma.
func Number(text string) (float64, bool) {
	if thousand.MatchString(text) {
		return 0, false
	}
	return Decimal(text)
}

// Decimal is [Number] for a platform's cell, in which the last point or comma is always the
// decimal mark.
func Decimal(text string) (float64, bool) {
	if grouped.MatchString(text) {
		text = text[:len(text)-7] + text[len(text)-6:]
	}
	if !decimal.MatchString(text) {
		return 0, false
	}
	n, err := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64)
	return n, err == nil
}
