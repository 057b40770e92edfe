package chart

import (
	"cmp"
	"fmt"
	"image/color"
	"maps"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
	hues "github.com/faultline-go/faultline/pkg/internal/viewer/palette"
	"github.com/faultline-go/faultline/pkg/sim"
)

// ByKind returns the name of a message's type, without its package. For a
// string it returns the first word. Use it as a [View.Group] to colour messages
// by kind even where their labels mention colours.
func ByKind(message any) string {
	switch m := message.(type) {
	case nil:
		return ""
	case string:
		word, _, _ := strings.Cut(clean(m), " ")
		return word
	case sim.Shown:
		return unqualified(m.Type)
	case sim.Opaque:
		return unqualified(m.Type)
	}
	return unqualified(fmt.Sprintf("%T", message))
}

// unqualified returns a type's name without its package and type arguments.
func unqualified(name string) string {
	if i := strings.IndexByte(name, '['); i > 0 && !strings.HasSuffix(name[:i], "map") {
		name = name[:i]
	}
	return clean(name[strings.LastIndexByte(name, '.')+1:])
}

// mostGroups is how many groups a legend lists; further ones are plain grey.
const mostGroups = 12

// groupOf returns the group of a message, or "" if it belongs to none.
func (s *scene) groupOf(message any) string {
	if s.view.Group != nil {
		return cutTo(clean(s.view.Group(message)), longest)
	}
	if style, ok := hues.Mentioned(s.naming(message).long); ok {
		return style.Name
	}
	return cutTo(ByKind(message), longest)
}

// colourArrows gives each arrow the style of its group. Requests from outside
// only join groups that exist. A diagram of a single kind of message has no
// groups: there, colour tells whether a message arrived.
func (s *scene) colourArrows() {
	of := make([]string, len(s.arrows))
	for i, a := range s.arrows {
		of[i] = s.groupOf(a.value)
		if a.internal() && of[i] != "" && len(s.groups) < mostGroups && !slices.Contains(s.groups, of[i]) {
			s.groups = append(s.groups, of[i])
		}
	}
	if s.view.Group == nil && len(s.groups) <= 1 && !slices.ContainsFunc(s.groups, s.view.hasColour) {
		s.groups = nil
		return
	}
	s.styles = hues.Assign(s.groups, s.view.Colors)
	for i := range s.arrows {
		if style, ok := s.styles[of[i]]; ok {
			s.arrows[i].style = style
		} else if s.arrows[i].internal() {
			s.arrows[i].style = hues.Grey
		}
	}
	s.separateArrows()
}

// separateArrows moves arrows of different groups side by side where they would
// lie on each other.
func (s *scene) separateArrows() {
	const step = 2.2
	on := map[[2]draw.Point][]hues.Style{}
	for _, a := range s.arrows {
		if len(a.path) != 2 || !a.internal() {
			continue
		}
		line := [2]draw.Point(a.path)
		place := slices.Index(on[line], a.style)
		if place < 0 {
			place, on[line] = len(on[line]), append(on[line], a.style)
		}
		_, d := a.tip()
		by := step * draw.Length(min(place, 3))
		if d.Y > 0 {
			by = -by // towards later times, whichever way the arrow points
		}
		for i := range a.path {
			a.path[i] = a.path[i].Add(draw.Point{X: -d.Y * by, Y: d.X * by})
		}
	}
}

// hasColour reports whether a group's colour is chosen or follows from its name.
func (v View) hasColour(group string) bool {
	_, mentioned := hues.Mentioned(group)
	return mentioned || v.Colors[group] != ""
}

func (v View) checkColors() error {
	for _, group := range slices.Sorted(maps.Keys(v.Colors)) {
		if _, ok := hues.Named(v.Colors[group]); !ok {
			return fmt.Errorf("the colour %q of %q is unknown: use one of %s", clean(v.Colors[group]), clean(group),
				joined(hues.Styles, ", ", func(s hues.Style) string { return s.Name }))
		}
	}
	return nil
}

func (a arrow) grouped() bool { return a.style.Name != "" }

// textColour returns the colour of the arrow's label.
func (a arrow) textColour() color.RGBA { return cmp.Or(a.style.Color, ink) }

// marker returns where the shape of the arrow's group is drawn: near its tail,
// clear of the process line. Short arrows have no marker.
func (a arrow) marker() (at draw.Point, ok bool) {
	if a.style.Shape == hues.None || !a.internal() || len(a.path) != 2 {
		return at, false
	}
	way := length(a.path[0], a.path[1])
	return a.along(min(16/max(way, 1), 0.35)), way >= 15
}

const markerRadius = draw.Length(2.3)

// appendShape appends a group's shape around a point.
func appendShape(path draw.Path, shape hues.Shape, at draw.Point, r draw.Length) draw.Path {
	if shape == hues.Circle {
		return disc(path, at, r)
	}
	var corners []draw.Point
	for _, p := range shape.Corners() {
		corners = append(corners, draw.Point{X: at.X + r*draw.Length(p[0]), Y: at.Y + r*draw.Length(p[1])})
	}
	return append(path, draw.Area(corners)...)
}

// groupKeys returns the legend's entries for the groups.
func (s *scene) groupKeys() (list []entry) {
	for _, group := range s.groups {
		list = append(list, entry{group, arrow{flight: flight{fate: arrived}, style: s.styles[group]}.key})
	}
	if slices.ContainsFunc(s.arrows, func(a arrow) bool { return a.style == hues.Grey }) &&
		!slices.Contains(slices.Collect(maps.Values(s.styles)), hues.Grey) {
		list = append(list, entry{"other messages", arrow{flight: flight{fate: arrived}, style: hues.Grey}.key})
	}
	return list
}

// groupsText lists the groups with their colours, for the description.
func (s *scene) groupsText() string {
	if len(s.groups) == 0 {
		return ""
	}
	return " Colours: " + joined(s.groups, ", ", func(g string) string {
		if g == s.styles[g].Name {
			return g
		}
		return g + " in " + s.styles[g].Name
	}) + "."
}

// mentionedOr returns the colour that a text mentions, or else the given one.
func mentionedOr(text string, otherwise color.RGBA) color.RGBA {
	if style, ok := hues.Mentioned(text); ok {
		return style.Color
	}
	return otherwise
}

// namedLooks returns a look for each name. A name that mentions a colour has
// that colour, and the others avoid it.
func namedLooks(names []string) []look {
	looks := make([]look, len(names))
	valued := slices.ContainsFunc(names, View{}.hasColour)
	styles := hues.Assign(names, nil)
	for i, colour := range hues.OfSeries(names) {
		looks[i] = lookOf(i)
		looks[i].colour = colour
		if valued {
			looks[i].colour = styles[names[i]].Color
		}
	}
	return looks
}
