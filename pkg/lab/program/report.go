package program

import (
	"fmt"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
)

// mostReported is how many complaints a reader gets at once: those that follow
// are often only their consequences.
const mostReported = 5

// Report tells the reader of a cell why it does not run: each complaint once,
// with its line and what to do.
func Report(cell int, problems []Problem) string {
	var b strings.Builder
	for i, p := range problems {
		if i == mostReported {
			fmt.Fprintf(&b, "and %d more\n", len(problems)-i)
			break
		}
		p.report(&b, cell)
	}
	return strings.TrimSuffix(b.String(), "\n")
}

func (p Problem) report(b *strings.Builder, cell int) {
	b.WriteString(upper(p.Said(cell)) + "\n")
	if p.Source != "" {
		source := strings.TrimLeft(p.Source, " \t")
		if at := p.Column - 1 - (len(p.Source) - len(source)); p.Column > 0 && at >= 0 && at <= len(source) {
			b.WriteString(withCaret([]rune(source[:at]), []rune(source[at:])))
		} else {
			fmt.Fprintf(b, "    %s\n", strings.TrimRight(source, " \t"))
		}
	}
	if p.Cure != "" {
		fmt.Fprintf(b, "  → %s\n", p.Cure)
	}
	if p.related != "" {
		fmt.Fprintf(b, "  %s\n", p.related)
	}
}

// withCaret returns a line of code, and a caret below the start of its second part.
// It shortens a long line, since the caret would be misplaced if that wrapped.
func withCaret(before, after []rune) string {
	const width, leastAfter = 90, 30
	if room := width - min(len(after), leastAfter); len(before) > room {
		before = append([]rune("…"), before[len(before)-room+1:]...)
	}
	if room := width - len(before); len(after) > room {
		after = append(after[:room-1], '…')
	}
	return fmt.Sprintf("    %s\n    %*s^\n", strings.TrimRight(string(before)+string(after), " \t"), len(before), "")
}

// Said is the complaint for the reader of a cell: "line 2: undefined: x".
func (p Problem) Said(cell int) string {
	switch {
	case p.Cell != cell:
		return p.Error()
	case p.Line == 0:
		return p.Message
	}
	return fmt.Sprintf("line %d: %s", p.Line, p.Message)
}

func upper(text string) string {
	if text == "" || text[0] < 'a' || text[0] > 'z' {
		return text
	}
	return string(text[0]-'a'+'A') + text[1:]
}

// Sentence is the complaint in one line, with the cure.
func (p Problem) Sentence() string {
	return upper(p.Error()) + "." + p.advice()
}

// advice returns the cure as a sentence after a space, or "".
func (p Problem) advice() string {
	if p.Cure == "" {
		return ""
	}
	if strings.HasSuffix(p.Cure, "?") {
		return " " + upper(p.Cure)
	}
	return " " + upper(p.Cure) + "."
}

// Where lists the places of a crash for the reader of a cell, a line each.
func (c *Crash) Where(cell int) string {
	const most = 8
	var b strings.Builder
	for i, f := range c.Frames {
		if i == most {
			fmt.Fprintf(&b, "\n    … and %d more calls", len(c.Frames)-i)
			break
		}
		at := f.String()
		if f.Cell == cell {
			at = strings.Replace(at, lines.CellName(cell)+", ", "", 1)
		}
		fmt.Fprintf(&b, "\n    in %s", at)
		if text := c.listing.Text(lines.Place{Cell: f.Cell, Line: f.Line}); text != "" {
			fmt.Fprintf(&b, "\n        %s", text)
		}
	}
	return b.String()
}
