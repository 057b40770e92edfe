package nb

import (
	"fmt"
	"math"
	"slices"
	"strings"
)

// Actor is somebody or something on the stage.
type Actor struct {
	Name string `json:"name,omitempty"`
	// Kind is "" for a computer, "sign" for a text, "line", a shape or a drawing.
	// The shapes are area (a rectangle), page, letter, stall, water, island, hill, bridge and heap. The drawings are
	// person, general, miner, phone, bank, clock, castle, gate, tent, house, lighthouse, skyscraper, mountain, sun, moon,
	// cloud, bolt, shark, scissors, dice, curtain, link, seal, flag, coin, block, cup, bin, bike and shop.
	Kind string `json:"kind,omitempty"`
	// Key is what other actors call it, and keeps its identity between moments. The default is its Name.
	Key string `json:"key,omitempty"`
	// Row places it in a row, counted from 1 at the top. The actors of a row are spread evenly from left to
	// right, in the order of the cast or by Column. Actors with the same Column stand below each other.
	// On a narrow stage, a row wraps.
	Row    int `json:"-"`
	Column int `json:"-"`
	// In is the Key of a shape or a curtain that holds it. Its Row then counts inside that shape, and may
	// be left out for the first row. A shape is as large as what it holds.
	In string `json:"-"`
	// Beside is the Key of the actor next to which it stands: the first on the right, the second on the left,
	// and so on. It takes precedence over Row and In. A prop without a Name is drawn somewhat smaller.
	Beside string `json:"beside,omitempty"`
	// From and To are the Keys of the actors that a line joins.
	From string `json:"from,omitempty"`
	To   string `json:"to,omitempty"`
	// X and Y are the exception, for a picture that rows cannot express: nothing keeps actors that are placed
	// by hand from covering each other. They are its centre, in percent of the stage from the top left.
	// For a shape, or a curtain that has a W, they are the top left corner, and W and H are the size.
	// A line goes from there to X+W and Y+H. A drawing that has an H is that high.
	X float64 `json:"x,omitempty"`
	Y float64 `json:"y,omitempty"`
	W float64 `json:"w,omitempty"`
	H float64 `json:"h,omitempty"`
	// Highlight draws attention to it, without changing its colour.
	Highlight bool `json:"highlight,omitempty"`
	// Small draws it at half the size, or makes a line dashed.
	Small bool `json:"small,omitempty"`
	// By gives it the colour of this word, instead of one in its texts.
	By string `json:"by,omitempty"`
	// Says is shown above it. For a process, it starts as the process's status.
	Says string `json:"says,omitempty"`
	// Mood is "", "happy", "sad", "slow", "lying", "leader" or "crashed". A happy area or sign is green, a sad
	// one is red, a sad coin is crossed out, and a sad link is broken.
	Mood string `json:"mood,omitempty"`
	// Coins are drawn beside it, up to 12. An area is drawn as a pile of any number of them.
	Coins int `json:"coins,omitempty"`
	// Blocks draws an area as a pile of this many blocks, up to 12, with Says written on it. A crashed pile is struck out.
	// A bridge has this many planks. A heap has this many slips of paper, or one for each line that it Says.
	Blocks int `json:"blocks,omitempty"`
	// Hand is where the second hand of a clock stands, in seconds from the top.
	Hand float64 `json:"hand,omitempty"`
	// Votes of the votes that it Needs are shown as dots.
	Votes int `json:"votes,omitempty"`
	Needs int `json:"needs,omitempty"`
	// Control is the label of a control of the cell, which a click on the actor moves to its
	// next option, or of one of the scene's Requests, which a click sends.
	Control string `json:"control,omitempty"`
	// Drag lets the reader drag the actor along its row to move its Control.
	Drag bool `json:"-"`
	// Track, if it is not zero, does the same for an actor that is placed by hand.
	// It holds the X of the control's first and last options, and replaces the actor's own X.
	Track [2]float64 `json:"track,omitzero"`

	hasRing bool // the layout leaves room for the ring of a timer
}

var (
	shapes = strings.Fields("area page letter stall water island hill bridge heap")
	kinds  = slices.Concat([]string{"sign", "line"}, shapes, strings.Fields(`person general miner phone bank clock castle gate tent house
		lighthouse skyscraper mountain sun moon cloud bolt shark scissors dice curtain link seal flag coin block cup bin bike shop`))
)

// arrange checks the actors, and returns a copy in which each one with a Track stands at its control's option.
func arrange(cast []Actor, requests []Request) ([]Actor, error) {
	cast, controls := slices.Clone(cast), shownControls()
	for i, a := range cast {
		k := slices.IndexFunc(controls, func(c control) bool { return c.Label == a.Control })
		isRequest := slices.ContainsFunc(requests, func(r Request) bool { return r.Label == a.Control })
		switch {
		case a.Kind != "" && !slices.Contains(kinds, a.Kind):
			return nil, fmt.Errorf("actor %d has the Kind %q: leave it out for a computer, or choose %s", i, a.Kind, strings.Join(kinds, ", "))
		case a.Control != "" && k < 0 && !isRequest:
			return nil, fmt.Errorf("actor %d has the Control %q, but no control or request has that label: make the control first", i, a.Control)
		case a.Track == [2]float64{}:
		case k < 0 || len(controls[k].Options) < 2 || a.Track[0] == a.Track[1]:
			return nil, fmt.Errorf("actor %d has a Track, which needs two different ends and the Control of a slider or a choice", i)
		default:
			share, _ := shareOf(a.Control)
			cast[i].X = math.Round(10*(a.Track[0]+float64(share*(a.Track[1]-a.Track[0])))) / 10
		}
	}
	return cast, nil
}
