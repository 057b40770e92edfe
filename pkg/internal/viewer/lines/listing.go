package lines

import (
	"fmt"
	"strconv"
	"strings"
)

// Declaration is one declaration of a cell, without the comment above it.
type Declaration struct {
	Cell  int      `json:"cell"`
	First int      `json:"first"` // the number of its first line
	Lines []string `json:"lines"`
}

// Listing is the declarations of a program.
type Listing []Declaration

// Parse reads a program in which a //line directive gives the place of each declaration.
func Parse(source string) (listing Listing) {
	for _, part := range strings.Split("\n"+source, "\n//line ")[1:] {
		directive, text, _ := strings.Cut(part, "\n")
		p, ok := placeIn(directive)
		if !ok {
			continue
		}
		d := Declaration{p.Cell, p.Line, strings.Split(strings.TrimRight(text, "\n"), "\n")}
		for len(d.Lines) > 1 && strings.HasPrefix(d.Lines[0], "//") {
			d.First, d.Lines = d.First+1, d.Lines[1:]
		}
		listing = append(listing, d)
	}
	return listing
}

// placeIn finds a position such as "cell-3:7".
func placeIn(text string) (p Place, ok bool) {
	at := strings.LastIndex(text, "cell-")
	if at < 0 {
		return p, false
	}
	cell, rest, _ := strings.Cut(text[at+len("cell-"):], ":")
	line, _, _ := strings.Cut(strings.TrimSpace(rest), " ")
	var badCell, badLine error
	p.Cell, badCell = strconv.Atoi(cell)
	p.Line, badLine = strconv.Atoi(line)
	return p, badCell == nil && badLine == nil
}

// Find returns the index of the declaration that has a place, or -1.
func (l Listing) Find(p Place) int {
	for i, d := range l {
		if d.Cell == p.Cell && p.Line >= d.First && p.Line-d.First < len(d.Lines) {
			return i
		}
	}
	return -1
}

// Text returns a line without its indentation, shortened if it is long. It is empty if the line is unknown.
func (l Listing) Text(p Place) string {
	i := l.Find(p)
	if i < 0 {
		return ""
	}
	const most = 100
	text := []rune(strings.Join(strings.Fields(l[i].Lines[p.Line-l[i].First]), " "))
	if len(text) > most {
		text = append(text[:most], '…')
	}
	return string(text)
}

// mention reads a Place at the start of a text that follows an opening parenthesis.
func mention(text string) (p Place, rest string, ok bool) {
	var part rune
	if _, err := fmt.Sscanf(text, "code cell %d of 20%c, line %d", &p.Cell, &part, &p.Line); err == nil {
		p.Cell = CarriedCell(string(part), p.Cell)
	} else if _, err := fmt.Sscanf(text, "code cell %d from the top, line %d", &p.Cell, &p.Line); err == nil {
		p.Cell += Unnumbered
	} else if _, err := fmt.Sscanf(text, "cell [%d], line %d", &p.Cell, &p.Line); err != nil {
		return p, "", false
	}
	rest, ok = strings.CutPrefix(text, p.String())
	return p, rest, ok
}

// Mentioned returns the places that a message names in parentheses.
func Mentioned(message string) (places []Place) {
	for _, part := range strings.Split(message, "(")[1:] {
		if p, _, ok := mention(part); ok {
			places = append(places, p)
		}
	}
	return places
}

// Quote adds the text of each place that a message names in parentheses.
func (l Listing) Quote(message string) string {
	parts := strings.Split(message, "(")
	for i, part := range parts[1:] {
		if p, rest, ok := mention(part); ok && strings.HasPrefix(rest, ")") && l.Text(p) != "" {
			parts[i+1] = fmt.Sprintf("%v: `%s`%s", p, strings.ReplaceAll(l.Text(p), "`", "'"), rest)
		}
	}
	return strings.Join(parts, "(")
}
