// Package palette gives each group of messages a colour and a marker shape, so
// that diagrams and the cluster viewer agree. Start with [Assign].
//
// Every colour is dark enough for text: its contrast is at least 4.5:1 on white
// and on the diagrams' grey bands, also after the dark theme has inverted both.
// The shape is the second cue, for readers who cannot tell the colours apart.
//
// The package also holds the servers and people of still pictures ([Figure]). They follow the
// drawings in web/src/components/scene, without the details that would enlarge every notebook.
package palette

import (
	"fmt"
	"image/color"
	"slices"
	"strings"
	"unicode"
)

// Style is how one group of messages is drawn.
type Style struct {
	Name  string // of the colour, such as "red"
	Color color.RGBA
	Shape Shape
}

// Hex returns the colour as CSS writes it.
func (s Style) Hex() string { return fmt.Sprintf("#%02x%02x%02x", s.Color.R, s.Color.G, s.Color.B) }

// Styles lists all styles in the order in which Assign hands them out.
var Styles = []Style{
	{"blue", color.RGBA{0x00, 0x69, 0xb0, 0xff}, Circle},
	{"orange", color.RGBA{0xae, 0x52, 0x00, 0xff}, Square},
	{"purple", color.RGBA{0x86, 0x3a, 0xb8, 0xff}, Diamond},
	{"green", color.RGBA{0x1c, 0x78, 0x2c, 0xff}, Triangle},
	{"pink", color.RGBA{0xb8, 0x2a, 0x80, 0xff}, Plus},
	{"teal", color.RGBA{0x00, 0x73, 0x7a, 0xff}, Wedge},
	{"gold", color.RGBA{0x80, 0x68, 0x00, 0xff}, Star},
	{"red", color.RGBA{0xcc, 0x14, 0x1e, 0xff}, Hourglass},
	Grey,
}

// Grey is the style of messages that belong to no group.
var Grey = Style{"grey", color.RGBA{0x66, 0x66, 0x66, 0xff}, None}

var synonyms = map[string]string{"gray": "grey", "yellow": "gold", "violet": "purple"}

// Named returns the style of the colour with this name, in any letter case.
func Named(name string) (Style, bool) {
	name = strings.ToLower(name)
	if same, ok := synonyms[name]; ok {
		name = same
	}
	for _, s := range Styles {
		if s.Name == name {
			return s, true
		}
	}
	return Style{}, false
}

// Mentioned returns the colour that a text names as a whole word, as "accept 1
// red" does. A text that names two different colours mentions none.
func Mentioned(text string) (found Style, ok bool) {
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return !unicode.IsLetter(r) }) {
		if s, named := Named(word); named {
			if ok && s != found {
				return Style{}, false
			}
			found, ok = s, true
		}
	}
	return found, ok
}

// Assign returns a style for each group. A group gets the colour that chosen
// names for it, or else the colour that it mentions. The others get the unused
// colours in order, so adding a group at the end changes no earlier one unless
// it mentions a colour.
//
// Where colours are values, other groups must not look like values: next to one
// mentioned colour they avoid red, blue and what resembles those, and next to
// several they are grey and differ only by shape. So do groups that are chosen
// to be grey, and those for which no colour is left. Groups of one colour also
// differ by shape, as long as there are shapes left.
func Assign(groups []string, chosen map[string]string) map[string]Style {
	styles := make(map[string]Style, len(groups))
	used, values, neutral := map[string]bool{}, map[string]bool{}, map[string]bool{}
	shapes := map[Shape]bool{}
	for _, name := range chosen {
		if s, ok := Named(name); ok {
			used[s.Name] = true
		}
	}
	for _, g := range groups {
		s, ok := Named(chosen[g])
		if !ok {
			if s, ok = Mentioned(g); ok {
				values[s.Name] = true
			}
		}
		if neutral[g] = ok && s == Grey; ok && !neutral[g] {
			styles[g], used[s.Name], shapes[s.Shape] = s, true, true
		}
	}
	free := slices.DeleteFunc(slices.Clone(Styles), func(s Style) bool {
		resembles := slices.Contains([]string{"red", "blue", "orange", "pink"}, s.Name)
		return s == Grey || used[s.Name] || len(values) > 1 || len(values) == 1 && resembles
	})
	for _, g := range groups {
		if _, done := styles[g]; !done && !neutral[g] && len(free) > 0 {
			styles[g], shapes[free[0].Shape], free = free[0], true, free[1:]
		}
	}
	for _, g := range groups {
		if _, done := styles[g]; done {
			continue
		}
		s := Grey
		if i := slices.IndexFunc(Styles, func(s Style) bool { return !shapes[s.Shape] }); i >= 0 {
			s.Shape = Styles[i].Shape
		}
		styles[g], shapes[s.Shape] = s, true
	}
	varyShapes(groups, styles, shapes)
	return styles
}

// varyShapes gives the shapes that are not taken to groups that look like an earlier one.
func varyShapes(groups []string, styles map[string]Style, taken map[Shape]bool) {
	first := map[Style]string{}
	for _, g := range groups {
		style := styles[g]
		if earlier, seen := first[style]; !seen || earlier == g {
			first[style] = g
		} else if i := slices.IndexFunc(Styles, func(s Style) bool { return !taken[s.Shape] }); i >= 0 {
			style.Shape = Styles[i].Shape
			styles[g] = style
			taken[style.Shape] = true
		}
	}
}
