package wording

import (
	"strconv"
	"strings"
)

// Count returns a number with a noun whose plural is regular, such as "1 day", "2 days" or
// "2 entries".
func Count(n int, noun string) string {
	if n != 1 {
		if stem, ok := strings.CutSuffix(noun, "y"); ok && strings.TrimRight(stem, "aeiou") == stem {
			noun = stem + "ie"
		}
		noun += "s"
	}
	return strconv.Itoa(n) + " " + noun
}
