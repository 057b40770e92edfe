package definition

import (
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

var (
	// commentBlock matches a comment on lines of its own. Its second group is the empty line that may follow.
	commentBlock = regexp.MustCompile(`(?m)((?:^[ \t]*//.*\n)+|^[ \t]*/\*(?s:.*?)\*/.*\n)([ \t]*\n)?`)
	answerLabel  = regexp.MustCompile(`(?im)^\W*((my|written) )?(answer|explain|explanation)( \d+)?:`)
	// sentence matches four words, or fewer that end like a sentence.
	sentence   = regexp.MustCompile(`(\pL\S*\s+){3}\pL|[\pL\pN][.!](\s|$)`)
	codeSymbol = regexp.MustCompile(`[{}()\[\]="]`)
)

// proseIn returns what may be a written answer in a code cell that is new or has the student's
// code: the whole cell if it is text instead of Go, or else the comments that do not describe code.
func (d *Definition) proseIn(c *notebook.Cell) (texts []string) {
	isGiven := slices.ContainsFunc(d.cells, func(given *cell) bool { return c.ID != "" && given.ID == c.ID && !given.isAnswer })
	if c.Type != notebook.Code || isGiven {
		return nil
	}
	if program.Read(1, c.Source).Syntax() != nil && !looksLikeCode(c.Source) {
		return []string{c.Source}
	}
	for _, m := range commentBlock.FindAllStringSubmatch(strings.Join(linesOf(c.Source), "\n")+"\n\n", -1) {
		standsAlone := strings.HasPrefix(m[1], "/") && m[2] != ""
		text := d.withoutGivenLines(m[1])
		if answerLabel.MatchString(text) || standsAlone && sentence.MatchString(text) && !looksLikeCode(text) {
			texts = append(texts, text)
		}
	}
	return texts
}

// looksLikeCode reports whether a text has more brackets and similar symbols than prose with a formula would.
func looksLikeCode(text string) bool {
	return 3*len(codeSymbol.FindAllString(text, -1)) > len(strings.Fields(text))
}

// withoutGivenLines removes the lines that the blank notebook has.
func (d *Definition) withoutGivenLines(text string) string {
	isGiven := map[string]bool{}
	for _, c := range d.Blank.Cells {
		for _, line := range linesOf(c.Source) {
			isGiven[strings.TrimSpace(line)] = true
		}
	}
	lines := slices.DeleteFunc(linesOf(strings.TrimSpace(text)), func(line string) bool { return isGiven[strings.TrimSpace(line)] })
	return strings.Join(lines, "\n")
}
