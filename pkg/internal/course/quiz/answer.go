package quiz

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// This file has a twin, pkg/internal/viewer/web/src/components/quiz/answer.js. Both are tested with
// the cases in testdata/answers.json.

var (
	answerLabel  = regexp.MustCompile(`(?i)^[\s*]*your answer\s*:?`)
	optionLetter = regexp.MustCompile(`^(?:(?:option|answer|choice|letter):? )?\(?([a-z])(?:[.): –—-]+(.*))?$`)
	numberStart  = regexp.MustCompile(`^(?:about |[~≈] ?)?([+-]?) ?([\d.,' ]*\d)[.,]? ?(?:more\b ?)?(.*)$`)
	// Digits may be grouped in threes, by a separator that is not the decimal one.
	withPoint = regexp.MustCompile(`^(\d*|[1-9]\d{0,2}([,' ]\d{3})+)(\.\d+)?$`)
	withComma = regexp.MustCompile(`^(\d*|[1-9]\d{0,2}([.' ]\d{3})+),\d+$`)
	// These words change what a number means, unlike the name of what is counted.
	measure = regexp.MustCompile(`%|\b(percent|m?s|h|k|(milli)?sec(ond)?s?|(min|minute|hour|day|megabyte|third|dozen|hundred|thousand|[mb]illion)s?)\b`)
	// These make it a guess, a fraction or a difference.
	hedge = regexp.MustCompile(`[^a-z ]|\b(or|and|to|than|not|maybe|fewer|less|minus|plus|negative|few|many|much|twice|half|halves|(quarter|fourth|fifth|tenth)s?)\b|` +
		`\b(low|high|short|long|small|larg|bigg|great)er$`)

	ones = strings.Fields("zero one two three four five six seven eight nine ten " +
		"eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen")
	tens       = strings.Fields("twenty thirty forty fifty sixty seventy eighty ninety")
	numberWord = regexp.MustCompile(`\b(?:(` + strings.Join(tens, "|") + `)(?:[ -](` + strings.Join(ones[1:10], "|") + `))?|(` +
		strings.Join(ones, "|") + `))\b`)
)

// longestAnswer is the number of characters of an answer that are read.
const longestAnswer = 200

// answerIn returns what a student has written in an answer cell, on one line.
func answerIn(source string) string {
	text := answerLabel.ReplaceAllString(strings.ReplaceAll(source, "**", ""), "")
	letters := []rune(strings.Trim(strings.Join(strings.Fields(text), " "), " *`"))
	return string(letters[:min(len(letters), longestAnswer)])
}

func fold(text string) string {
	text = strings.NewReplacer("−", "-", "’", "'").Replace(strings.ToLower(norm.NFKC.String(text)))
	return strings.TrimSuffix(strings.Join(strings.Fields(text), " "), ".")
}

// parseOption returns the index of the option that an answer names by its letter or its text.
func parseOption(answer string, options []string) (int, error) {
	text := fold(answer)
	if i := slices.IndexFunc(options, func(option string) bool { return fold(option) == text }); i >= 0 {
		return i, nil
	}
	if m := optionLetter.FindStringSubmatch(text); m != nil {
		i := int(m[1][0] - 'a')
		if i < len(options) && slices.Contains([]string{"", fold(options[i]), "(" + fold(options[i]) + ")"}, m[2]) {
			return i, nil
		}
	}
	return 0, fmt.Errorf("it is not one of the options: give one letter from A to %s", letterOf(len(options)-1))
}

// inDigits replaces the words for 0 to 99 in a text that has no digits.
func inDigits(text string) string {
	if strings.ContainsAny(text, "0123456789") {
		return text
	}
	return numberWord.ReplaceAllStringFunc(text, func(word string) string {
		m := numberWord.FindStringSubmatch(word)
		value := max(slices.Index(ones, m[2]+m[3]), 0)
		if m[1] != "" {
			value += 20 + 10*slices.Index(tens, m[1])
		}
		return strconv.Itoa(value)
	})
}

// parseNumber reads a number in words or with a decimal point or comma, followed by an optional unit.
func parseNumber(answer string, units []string) (float64, error) {
	m := numberStart.FindStringSubmatch(inDigits(fold(answer)))
	if m == nil || strings.ContainsAny(m[3], "0123456789") {
		return 0, errors.New("it is not a number: type one number in digits, such as 12 or 1.5")
	}
	sign, digits, unit := m[1], m[2], m[3]
	switch {
	case !fitsUnit(unit, units):
		return 0, fmt.Errorf("it has an unexpected unit or word: give the answer in %s, or type only the number", units[0])
	case withComma.MatchString(digits): // no key reaches 1,000, so a single comma is the decimal one
		digits = strings.NewReplacer(",", ".", ".", "", "'", "", " ", "").Replace(digits)
	case withPoint.MatchString(digits):
		digits = strings.NewReplacer(",", "", "'", "", " ", "").Replace(digits)
	default:
		return 0, errors.New("it is ambiguous: type a single number, without spaces or separators for thousands")
	}
	return strconv.ParseFloat(sign+digits, 64)
}

// fitsUnit reports whether the words may follow a number. A count may have any name, such as
// "other nodes" for "computers", but a measure needs the question's unit.
func fitsUnit(words string, units []string) bool {
	if words == "" || slices.Contains(units, words) {
		return true
	}
	if measure.MatchString(units[0]) {
		return words == "mins" && units[0] == "minutes"
	}
	return !measure.MatchString(words) && !hedge.MatchString(words)
}

// judge reports whether an answer is right. The error says why it cannot be read.
func (q Question) judge(answer string) (bool, error) {
	if len(q.Options) > 0 {
		option, err := parseOption(answer, q.Options)
		return err == nil && option == q.Right, err
	}
	const rounding = 1e-9
	value, err := parseNumber(answer, q.Units)
	return err == nil && math.Abs(value-q.Value) <= q.Tolerance+rounding, err
}

func formatNumber(x float64) string { return strconv.FormatFloat(x, 'f', -1, 64) }
