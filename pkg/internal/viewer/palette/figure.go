package palette

import (
	"cmp"
	"fmt"
	"strings"
)

// Figure describes a process. It fills a square from -25 to 25, and its headwear rises above that.
type Figure struct {
	Name                       string // the course's characters, such as Alice and Ann, are always people
	Kind                       string // "person", "general" (also a person) or "miner"; anything else is a server
	Paint                      Color  // of a server's screen; zero: grey
	Leader, Byzantine, Crashed bool
}

// Color is a colour as 0xRRGGBB. Zero means none.
type Color uint32

// Sea is the colour around the island on which figures stand. A dark theme does not invert a picture
// that has it (see picture.css), so every picture with a figure must.
const Sea Color = 0xb3dcf4

// Ink is the colour of all outlines.
const Ink Color = 0x1b2230

const (
	white Color = 0xffffff
	gold  Color = 0xf7c531
	steel Color = 0xb9c4d6
)

// Part is a shape of a figure. Its Path is SVG path data with only the commands M, l, q and z.
type Part struct {
	Path         string
	Fill, Stroke Color
}

const (
	casing    = "M-14-20l28 0q9 0 9 9l0 25q0 9-9 9l-28 0q-9 0-9-9l0-25q0-9 9-9z"
	screen    = "M-13-15l26 0q5 0 5 5l0 19q0 5-5 5l-26 0q-5 0-5-5l0-19q0-5 5-5z"
	shoulders = "M-16 24q0-19 16-19q16 0 16 19z"
	head      = "M-13-8q1-12 13-13q12 1 13 13q-1 12-13 13q-12-1-13-13z"
	scalp     = "M-13-9q1-12 13-13q12 1 13 13"
	shortHair = scalp + "q-13-8-26 0z"
	crown     = "M-10-20l-2-11l6 4l6-8l6 8l6-4l-2 11z"
	horns     = "M-17-15l-3-15l11 10zM17-15l3-15l-11 10z"
	helmet    = "M-21-16q3-11 21-11q18 0 21 11z"
	smoke     = "M-3-24q-9-5-1-10q6-10 13-2q11 6 0 12z"
)

// character returns the hair and the colour of one of the course's characters, or no hair.
func character(name string) (hair string, paint Color) {
	switch strings.ToLower(name) {
	case "alice", "ann":
		return scalp + "l3 13l-6-2l-1-13q-9 2-17-2l-2 15l-6 2z", 0xe09422
	case "bob", "ben":
		return "M-13-12q1-11 13-11q12 0 13 11l8 1q0 2-4 2z", 0x2f8be0
	case "carol", "cleo":
		return scalp + "q-10-1-13-7q-3 6-13 7zM9-21q1-7 8-3q4 7-3 8z", 0xd6509f
	case "dave", "dan":
		return shortHair, 0x8565e6
	}
	return "", 0
}

// Parts returns the figure's shapes, from back to front.
func (f Figure) Parts() (parts []Part) {
	if hair, paint := character(f.Name); hair != "" || f.Kind == "person" || f.Kind == "general" {
		paint = cmp.Or(paint, steel)
		parts = []Part{{shoulders, paint, Ink}, {head, 0xffeedd, Ink}, {cmp.Or(hair, shortHair), paint, Ink}, {f.face(-8), 0, Ink}}
	} else if f.Paint == 0 || f.Crashed {
		parts = []Part{{casing, white, Ink}, {screen, 0xdde3ed, 0}, {f.face(-3), 0, Ink}}
	} else {
		parts = []Part{{casing, white, Ink}, {screen, f.Paint, 0}, {f.face(-3), 0, white}}
	}
	if f.Crashed {
		return faded(append(parts, Part{smoke, steel, Ink}))
	}
	if f.Byzantine {
		parts = append(parts, Part{horns, Ink, Ink})
	}
	if f.Leader {
		parts = append(parts, Part{crown, gold, Ink})
	} else if f.Kind == "miner" && !f.Byzantine {
		parts = append(parts, Part{helmet, gold, Ink})
	}
	return parts
}

// face returns the path of a face whose eyes are at the height y.
func (f Figure) face(y int) string {
	eyes, mouth := "M-5 %[1]dl0 4M5 %[1]dl0 4", "l8 0"
	switch {
	case f.Crashed:
		eyes = "M-8 %[1]dl5 5M-3 %[1]dl-5 5M3 %[1]dl5 5M8 %[1]dl-5 5"
	case f.Byzantine:
		eyes, mouth = "M-9 %[1]dl6 3M9 %[1]dl-6 3", "q5 2 9-3"
	case f.Leader:
		mouth = "q4 5 8 0"
	}
	return fmt.Sprintf(eyes+"M-4 %d"+mouth, y-2, y+7)
}

// faded mixes all colours with as much white.
func faded(parts []Part) []Part {
	for i := range parts {
		for _, c := range []*Color{&parts[i].Fill, &parts[i].Stroke} {
			if *c != 0 {
				*c = *c>>1 | 0x808080
			}
		}
	}
	return parts
}

// RGBA implements color.Color.
func (c Color) RGBA() (r, g, b, a uint32) {
	return uint32(c>>16) * 0x101, uint32(c>>8&0xff) * 0x101, uint32(c&0xff) * 0x101, 0xffff
}

// String returns the colour as SVG writes it.
func (c Color) String() string {
	if c == 0 {
		return "none"
	}
	return fmt.Sprintf("#%06x", uint32(c))
}
