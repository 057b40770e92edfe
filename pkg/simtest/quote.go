package simtest

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/faultline-go/faultline/pkg/internal/library/twins"
	"github.com/faultline-go/faultline/pkg/internal/text/show"
)

// The narrator compares and selects lines that have whole values. It shortens those only at the end.

// longestValue is the number of bytes beyond which a value is shortened.
const longestValue = 60

// These control characters enclose a long value until it is shortened.
const openValue, closeValue = "\x02", "\x03"

var longValue = regexp.MustCompile(openValue + "[^" + openValue + closeValue + "]*" + closeValue)

// quote returns a whole value with the names of its fields.
func quote(value any) string {
	text := printable(show.Named(twins.Content(value)))
	if len(text) <= longestValue {
		return text
	}
	return openValue + text + closeValue
}

// printable escapes control characters and bytes that are not UTF-8, as in a hash that is kept in a string.
func printable(text string) string {
	if utf8.ValidString(text) && !strings.ContainsFunc(text, unicode.IsControl) {
		return text
	}
	quoted := strconv.Quote(text)
	return quoted[1 : len(quoted)-1]
}

// abbreviator returns a function that shortens the long values in one of these sentences. Besides a value's
// beginning, it keeps the parts that have one of the names, or in which the value differs from one that begins alike.
func abbreviator(sentences, names []string) func(sentence string) string {
	unquote := func(quoted string) string { return strings.Trim(quoted, openValue+closeValue) }
	alike := map[string][]string{}
	for _, quoted := range longValue.FindAllString(strings.Join(sentences, "\n"), -1) {
		value := unquote(quoted)
		alike[beginning(value)] = append(alike[beginning(value)], value)
	}
	abbreviate := func(quoted string) string {
		value := unquote(quoted)
		var places []int
		for _, other := range alike[beginning(value)] {
			if other != value {
				places = append(places, firstDifference(value, other))
			}
		}
		for _, name := range names {
			if at := regexp.MustCompile(`\b` + regexp.QuoteMeta(name) + `\b`).FindStringIndex(value); at != nil {
				places = append(places, at[0])
			}
		}
		return excerpt(value, places)
	}
	return func(sentence string) string { return longValue.ReplaceAllStringFunc(sentence, abbreviate) }
}

// beginning cuts a long value, after a whole word if it can.
func beginning(value string) string {
	text := strings.ToValidUTF8(value[:longestValue], "")
	if i := strings.LastIndexByte(text, ' '); i > 0 {
		return text[:i]
	}
	return text
}

// firstDifference returns the offset of the first byte of a that b does not have, or else that of its last.
func firstDifference(a, b string) (at int) {
	for at < len(a)-1 && at < len(b) && a[at] == b[at] {
		at++
	}
	return at
}

var fieldName = regexp.MustCompile(`\w+:`)

// excerpt returns the beginning of a value, and the word at each of some offsets, with the name of its field.
func excerpt(value string, places []int) string {
	const around = 30 // bytes of a very long word
	text := beginning(value)
	end := len(text)
	slices.Sort(places)
	for _, at := range places {
		if at < end {
			continue
		}
		start := max(end, at-around, strings.LastIndexByte(value[:at], ' ')+1)
		skipped := value[end:start]
		switch fields := fieldName.FindAllString(skipped, -1); {
		case strings.TrimSpace(skipped) == "":
			text += skipped
		case fields != nil && !fieldName.MatchString(value[start:at+1]+wordAt(value, at+1)):
			text += " … " + fields[len(fields)-1] + "… "
		default:
			text += " … "
		}
		end = min(at+around, at+1+len(wordAt(value, at+1)))
		text += strings.ToValidUTF8(value[start:end], "")
	}
	switch {
	case end == len(value):
		return text
	case strings.Contains(text, "{"):
		return text + " …}"
	}
	return text + " …"
}

// wordAt returns the text from an offset up to the next space.
func wordAt(text string, at int) string {
	word, _, _ := strings.Cut(text[at:], " ")
	return word
}
