package draw

import "unicode"

// unitsPerEm is the size of the font in the units of its widths.
const unitsPerEm = 2048

// block is a range of letters with their widths, regular and bold.
type block struct {
	first         rune
	regular, bold []uint16
}

// advance is how wide a letter is. One that the font lacks comes from another
// font, where most such letters are as wide as they are high.
func advance(r rune, bold bool) int {
	for _, b := range widths {
		i := int(r - b.first)
		if i < 0 || i >= len(b.regular) {
			continue
		}
		width := b.regular[i]
		if bold {
			width = b.bold[i]
		}
		if width > 0 {
			return int(width)
		}
	}
	switch {
	case r == '\u202f': // the thin space in 20 000
		return unitsPerEm / 5
	case unicode.Is(unicode.Mn, r): // an accent over the letter before
		return 0
	}
	return unitsPerEm
}
