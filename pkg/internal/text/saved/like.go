package saved

import (
	"bytes"
	"errors"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

// Like converts UTF-8 text to the encoding in which [Text] reads a file. It adds no byte
// order mark.
func Like(file, text []byte) ([]byte, error) {
	if order, ok := utf16(file); ok {
		return unicode.UTF16(order, unicode.IgnoreBOM).NewEncoder().Bytes(text)
	}
	file = bytes.TrimPrefix(file, []byte("\ufeff"))
	if whole, broken := characters(file); utf8.Valid(file) || whole > broken {
		return text, nil
	}
	text, err := charmap.Windows1252.NewEncoder().Bytes(text)
	if err != nil {
		return nil, errors.New("its encoding lacks letters that are needed: save it as CSV in UTF-8")
	}
	return text, nil
}
