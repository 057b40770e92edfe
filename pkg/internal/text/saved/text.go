// Package saved reads text files as people's programs save them.
package saved

import (
	"bytes"
	"unicode"

	"golang.org/x/net/html/charset"
)

// Text returns the content of a text file as UTF-8 without a byte order mark. It decodes as a
// browser does: a mark names the encoding, and a file without one is UTF-8 or Windows-1252.
// Only the last is a guess.
func Text(data []byte) (text []byte, guessed bool) {
	encoding, _, certain := charset.DetermineEncoding(withoutASCII(data), "")
	text, _ = encoding.NewDecoder().Bytes(data) // these decoders accept all bytes
	return bytes.TrimPrefix(text, []byte("\ufeff")), !certain && !bytes.Equal(text, data)
}

// withoutASCII replaces each stretch of ASCII by a space. DetermineEncoding looks at only
// 1,024 bytes, and a file's first accent may come much later.
func withoutASCII(data []byte) (rest []byte) {
	for letters := range bytes.FieldsFuncSeq(data, func(r rune) bool { return r <= unicode.MaxASCII }) {
		rest = append(rest, letters...)
		rest = append(rest, ' ')
	}
	return rest
}
