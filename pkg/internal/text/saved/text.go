// Package saved reads text files as people's programs save them.
package saved

import (
	"bytes"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

// Text is the content of a text file as UTF-8 without a byte order mark. What is
// neither UTF-8 nor UTF-16 is taken for Windows-1252, or for UTF-8 with broken
// characters if there are more whole ones, and said to be guessed.
func Text(data []byte) (text []byte, guessed bool) {
	if order, ok := utf16(data); ok {
		if text, err := unicode.UTF16(order, unicode.UseBOM).NewDecoder().Bytes(data); err == nil {
			return text, false
		}
	}
	data = bytes.TrimPrefix(data, []byte("\ufeff"))
	if utf8.Valid(data) {
		return data, false
	}
	if whole, broken := characters(data); whole > broken {
		return bytes.ToValidUTF8(data, []byte("\ufffd")), true
	}
	text, err := charmap.Windows1252.NewDecoder().Bytes(data)
	if err != nil {
		return data, true
	}
	return text, true
}

// utf16 tells UTF-16 by its mark or, without one, by the zero byte that each
// ASCII character has, here the first.
func utf16(data []byte) (unicode.Endianness, bool) {
	switch {
	case len(data) < 2:
		return unicode.LittleEndian, false
	case data[0] == 0xfe && data[1] == 0xff, data[0] == 0 && data[1] != 0:
		return unicode.BigEndian, true
	}
	return unicode.LittleEndian, data[0] == 0xff && data[1] == 0xfe || data[0] != 0 && data[1] == 0
}

// characters counts those beyond ASCII that are UTF-8, and the bytes that are not.
func characters(data []byte) (whole, broken int) {
	for len(data) > 0 {
		r, size := utf8.DecodeRune(data)
		if r == utf8.RuneError && size == 1 {
			broken++
		} else if size > 1 {
			whole++
		}
		data = data[size:]
	}
	return whole, broken
}
