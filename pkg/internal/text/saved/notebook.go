package saved

import "bytes"

// LooksLikeNotebook reports whether a file begins like a JSON object, in any encoding.
func LooksLikeNotebook(head []byte) bool {
	const marksAndSpace = "\ufeff\xff\xfe\x00 \t\r\n"
	return bytes.HasPrefix(bytes.TrimLeft(head, marksAndSpace), []byte("{"))
}

// Notebook returns the [Text] of a file that looks like a notebook, and any other file as it is.
func Notebook(data []byte) []byte {
	if LooksLikeNotebook(data) {
		data, _ = Text(data)
	}
	return data
}
