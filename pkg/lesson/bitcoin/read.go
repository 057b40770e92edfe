package bitcoin

import (
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	encoding "golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Line is a header and the number of the line on which it was found, counted from 1.
type Line struct {
	Number int
	Header Header
}

const (
	headerDigits = 2 * headerSize
	hashDigits   = 2 * len(Hash{})
	// A line with this many hexadecimal digits in a row is data, and never a title.
	dataDigits = 12
)

// ReadHeaders reads a text in which each header is written as 160 hexadecimal digits.
// It does not check whether the headers are valid.
//
// The text may be in UTF-8, or in UTF-16 with a byte order mark, with any line endings.
// Blank lines, comments that begin with "# ", titles above the first header, quotes, the
// prefix 0x and other columns such as a height are ignored. Several headers may follow each
// other on one line. For any other line, the error gives the line's number and says
// what is wrong.
func ReadHeaders(file []byte) ([]Line, error) {
	// The decoder never fails: what is no UTF-8 becomes U+FFFD, which counts as a separator.
	decoded, _, _ := transform.Bytes(encoding.BOMOverride(encoding.UTF8.NewDecoder()), file)
	text := strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(string(decoded))
	var lines []Line
	for i, line := range strings.Split(text, "\n") {
		line, _, _ = strings.Cut(line+" ", "# ") // a spreadsheet's #N/A is not a comment
		fields := strings.FieldsFunc(line, isSeparator)
		if len(fields) == 0 || len(lines) == 0 && isTitle(fields) {
			continue
		}
		headers, err := headersIn(fields)
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", i+1, err)
		}
		for _, h := range headers {
			lines = append(lines, Line{i + 1, h})
		}
	}
	if len(lines) == 0 {
		return nil, errors.New("there are no headers: write each one on its own line, as 160 hexadecimal digits")
	}
	return lines, nil
}

func isSeparator(r rune) bool {
	return unicode.IsSpace(r) || strings.ContainsRune(",;|:=\"'“”‘’[]\ufeff\ufffd\u200b\x1a", r)
}

func isNotHex(r rune) bool { return !strings.ContainsRune("0123456789abcdefABCDEF", r) }

// isTitle reports whether a line consists of words. A damaged header is not a title, and
// neither is a row that begins with a number.
func isTitle(fields []string) bool {
	runs := strings.FieldsFunc(strings.Join(fields, " "), isNotHex)
	_, notNumber := hexDigits(fields[0])
	return notNumber != nil && !slices.ContainsFunc(runs, func(run string) bool { return len(run) >= dataDigits })
}

// headersIn returns the headers on one line. Every field that is longer than a hash
// must consist of headers, and if there is no such field, the longest one must.
func headersIn(fields []string) (headers []Header, err error) {
	longest := slices.MaxFunc(fields, func(a, b string) int { return len(a) - len(b) })
	for _, field := range fields {
		if field != longest && len(field) <= len("0x")+hashDigits {
			continue
		}
		digits, err := hexDigits(field)
		if err != nil {
			return nil, fmt.Errorf("this is not a header: %w", err)
		}
		if len(digits) == 0 || len(digits)%headerDigits != 0 {
			return nil, fmt.Errorf("a header has %d hexadecimal digits without spaces, but this one has %d", headerDigits, len(digits))
		}
		data, _ := hex.DecodeString(digits) // they have been checked
		for header := range slices.Chunk(data, headerSize) {
			headers = append(headers, parseHeader(header))
		}
	}
	return headers, nil
}

// hexDigits returns the text without the prefix 0x, or an error if the rest is not hexadecimal.
func hexDigits(text string) (string, error) {
	if strings.HasPrefix(text, "0x") || strings.HasPrefix(text, "0X") {
		text = text[2:]
	}
	for i, r := range text {
		if isNotHex(r) {
			return "", fmt.Errorf("digit %d is %q, but only 0 to 9 and a to f are allowed", i+1, r)
		}
	}
	return text, nil
}
