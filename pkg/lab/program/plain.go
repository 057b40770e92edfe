package program

import (
	"regexp"
	"strconv"
	"strings"
)

// clutter is what a message can do without, and what stands there instead.
var clutter = []struct {
	pattern *regexp.Regexp
	instead string
}{
	{regexp.MustCompile(` \(untyped (?:int|float|string|rune|bool) constant\)`), ""},
	{regexp.MustCompile(` \(untyped (?:int|float|string|rune|bool) constant (.+?)\)`), " (= $1)"},
	{regexp.MustCompile(` \(missing parentheses around composite literal\?\)`), ""},
	{regexp.MustCompile(` \(declared at [^()]*\)`), ""},
	{regexp.MustCompile(`\bfunc\[(?:[^\[\]]|\[[^\[\]]*\])*\]\(`), "func("},
	{regexp.MustCompile(`(?:[\w~-]+(?:\.[\w~-]+)*/)+([\w-]+\.[A-Za-z_])`), "$1"},
	{regexp.MustCompile(`\binterface ?\{\}`), "any"},
	{regexp.MustCompile(`'IDENT'`), "a name"},
}

// quoted are the texts in a message: they are the student's.
var quoted = regexp.MustCompile("\"(?:[^\"\\\\]|\\\\.)*\"")

// plain says what a message of Go's parser or type checker says, on one line and
// without what means nothing to a beginner. No fact is lost.
func plain(message string) string {
	message = oneLine(message)
	var texts []string
	message = quoted.ReplaceAllStringFunc(message, func(text string) string {
		texts = append(texts, text)
		return strconv.Quote(strconv.Itoa(len(texts) - 1))
	})
	for _, c := range clutter {
		message = c.pattern.ReplaceAllString(message, c.instead)
	}
	message = compiledPlace.ReplaceAllStringFunc(message, placeInCell)
	return quoted.ReplaceAllStringFunc(message, func(text string) string {
		i, _ := strconv.Atoi(strings.Trim(text, `"`))
		return texts[i]
	})
}

// compiledPlace is a position inside a message. The compiler adds the one in the generated file, in brackets.
var compiledPlace = regexp.MustCompile(`(?:\S*/)?\b` + CellPrefix + `(\d+):(\d+)(?::\d+)?(?:\[[^\]]*\]?)?`)

// placeInCell returns a compiledPlace as the reader knows it.
func placeInCell(compiled string) string {
	m := compiledPlace.FindStringSubmatch(compiled)
	cell, _ := strconv.Atoi(m[1]) // the pattern admits only digits
	line, _ := strconv.Atoi(m[2])
	return Place(cell, line)
}

var (
	moreErrors = regexp.MustCompile(` \(and \d+ more errors?\)$`)
	newLines   = regexp.MustCompile(`:?\s*\n\s*`)
)

// oneLine puts the lines of a message, such as have and want, behind each other.
func oneLine(message string) string {
	return newLines.ReplaceAllString(moreErrors.ReplaceAllString(strings.TrimSpace(message), ""), "; ")
}
