package definition

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// textsKey names the metadata that lists the text cells as they were handed out. It tells an
// answer from a question that the instructor has reworded since.
const textsKey = "texts"

// AsksForText reports whether a text cell has a solution.
func (d *Definition) AsksForText() bool {
	return slices.ContainsFunc(d.cells, func(c *cell) bool { return c.isAnswer && c.code == nil })
}

// shareText follows the last stub if the written answer has a share of the points.
const shareText = " *Your instructor marks your text, which is worth %d of this exercise's %d points.*"

var stubs = regexp.MustCompile(regexp.QuoteMeta(textStub) + "|" + strings.ReplaceAll(regexp.QuoteMeta(shareText[1:]), "%d", `\d+`))

// StateShare makes the blank notebook say what the written answer is worth.
func (d *Definition) StateShare(written, points int) {
	for _, c := range slices.Backward(d.Blank.Cells) {
		if i := strings.LastIndex(c.Source, textStub); i >= 0 && c.Type != notebook.Code {
			end := i + len(textStub)
			c.Source = c.Source[:end] + fmt.Sprintf(shareText, written, points) + c.Source[end:]
			return
		}
	}
}

// WrittenAnswer returns the text cells that a student has changed or added, and any prose in code
// cells, since an answer is not always in the cell that was meant for it. Such prose decides the
// tag only if there is no other text, so that an edited comment leaves an answer's mark valid.
func (d *Definition) WrittenAnswer(submitted *notebook.Notebook) added.WrittenAnswer {
	if !d.AsksForText() {
		return added.WrittenAnswer{}
	}
	handedOut := strings.Fields(textTags(d.Blank) + " " + noted(submitted, textsKey))
	var texts, prose []string
	for _, c := range submitted.Cells {
		switch {
		case words(c.Source) == "" || slices.Contains(handedOut, tagOf(c.Source)):
		case d.mayAnswer(c):
			texts = append(texts, c.Source)
		default:
			prose = append(prose, d.proseIn(c)...)
		}
	}
	text := strings.Join(slices.Concat(texts, prose), "\n\n")
	tagged := cmp.Or(strings.Join(texts, "\n\n"), text)
	return added.WrittenAnswer{Text: text, Tag: tagOf(tagged), IsModel: d.isModel(text)}
}

// mayAnswer reports whether a cell that differs from the given texts may hold a written answer.
func (d *Definition) mayAnswer(c *notebook.Cell) bool {
	for _, given := range d.Blank.Cells {
		switch {
		case given.ID != c.ID:
		case given.Type == notebook.Code:
			return false
		default: // any other change may be the instructor's
			return strings.Contains(given.Source, textStub) || strings.Contains(c.Source, given.Source)
		}
	}
	return c.Type != notebook.Code || d.isNewComment(c.Source)
}

// isNewComment reports whether a code cell was not given, and has only a comment.
func (d *Definition) isNewComment(source string) bool {
	code := program.Read(1, source)
	isEmpty := code.Err == nil && code.Main == nil && code.Units == nil && code.Imports == nil
	isGiven := slices.ContainsFunc(d.Blank.Cells, func(given *notebook.Cell) bool { return words(given.Source) == words(source) })
	return isEmpty && !isGiven && strings.HasPrefix(strings.TrimSpace(source), "/")
}

// isModel reports whether a text has all lines that are withheld from the students' text cells.
func (d *Definition) isModel(text string) bool {
	text = words(text)
	for _, c := range d.cells {
		for i, line := range c.solved {
			if c.code == nil && line != c.blank[i] && !strings.Contains(text, words(line)) {
				return false
			}
		}
	}
	return true
}

// words returns a text without its stubs, and with single spaces.
func words(text string) string {
	return strings.Join(strings.Fields(stubs.ReplaceAllString(text, "")), " ")
}

// tagOf returns a hash of a text's words. It has only letters, so that no spreadsheet takes it for a number.
func tagOf(text string) string {
	sum := sha256.Sum256([]byte(words(text)))
	letters := sum[:8]
	for i := range letters {
		letters[i] = 'a' + letters[i]%26
	}
	return string(letters)
}

func textTags(n *notebook.Notebook) string {
	var tags []string
	for _, c := range n.Cells {
		if c.Type != notebook.Code {
			tags = append(tags, tagOf(c.Source))
		}
	}
	return strings.Join(tags, " ")
}
