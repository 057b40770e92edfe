package dates

import (
	"regexp"
	"slices"
	"strings"
	"time"
)

var (
	separators = regexp.MustCompile(`[-/., 年月日]+`)
	fullYear   = regexp.MustCompile(`\d{4}`)

	// otherNames has each month's names in German, French and Spanish, where Go would not read them.
	otherNames = [12][]string{
		{"januar", "jänner", "janvier", "enero"},
		{"februar", "février", "fevrier", "febrero"},
		{"märz", "mars", "marzo"},
		{"avril", "abril"},
		{"mai", "mayo"},
		{"juni", "juin", "junio"},
		{"juli", "juillet", "julio"},
		{"août", "aout", "agosto"},
		{"septembre", "septiembre"},
		{"oktober", "octobre", "octubre"},
		{"novembre", "noviembre"},
		{"dezember", "décembre", "decembre", "diciembre"},
	}
)

// days returns the days that a text may mean.
func days(text string) (found []time.Time) {
	layouts := []string{"2006 1 2", "2 1 2006", "2 1 06", "2 Jan 2006", "2 Jan 06", "2 January 2006", "Jan 2 2006", "January 2 2006"}
	if !strings.Contains(text, ".") { // no country that uses dots begins with the month
		layouts = append(layouts, "1 2 2006", "1 2 06", "06 1 2")
	}
	text = inEnglish(separators.ReplaceAllString(text, " "))
	for _, layout := range layouts {
		if d, err := time.Parse(layout, text); err == nil && !slices.ContainsFunc(found, d.Equal) {
			found = append(found, d)
		}
	}
	return found
}

func inEnglish(day string) string {
	words := strings.Fields(strings.ReplaceAll(strings.ToLower(day), " de ", " "))
	for month, names := range otherNames {
		if i := slices.IndexFunc(words, func(word string) bool { return slices.Contains(names, word) }); i >= 0 {
			words[i] = time.Month(month + 1).String()
		}
	}
	return strings.Join(words, " ")
}

// onlyDay returns the day of a text that has one reading and a year of four digits.
func onlyDay(text string) (day time.Time, ok bool) {
	found := days(text)
	if len(found) != 1 || !fullYear.MatchString(text) {
		return time.Time{}, false
	}
	return found[0], true
}

// beginsWithDay reports whether a text has such a day before a space or a T.
func beginsWithDay(text string) bool {
	for end, next := range text {
		if !strings.ContainsRune(" Tt", next) {
			continue
		}
		if _, ok := onlyDay(text[:end]); ok {
			return true
		}
	}
	return false
}
