package chart

import (
	"cmp"
	"image/color"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/draw"
)

// minerColours is how many miners get a colour of their own. The others are grey.
const minerColours = 6

// minerPalette has no orange, which the dark theme would make as brown as vermillion.
var minerPalette = [minerColours]color.RGBA{blue, vermillion, green, purple, {0xb0, 0xa8, 0x00, 0xff}, {0x80, 0x60, 0xf0, 0xff}}

var otherMiners = pale(black, 0.2)

// miners returns the miners' names, sorted so that M2 comes before M10.
func (t *tree) miners() (names []string) {
	isListed := map[string]bool{"": true}
	for _, b := range t.Blocks {
		if !isListed[b.Miner] {
			isListed[b.Miner] = true
			names = append(names, b.Miner)
		}
	}
	slices.SortFunc(names, func(a, b string) int {
		return cmp.Or(cmp.Compare(numberOf(a), numberOf(b)), cmp.Compare(a, b))
	})
	return names
}

// numberOf returns the number with which a name ends, or -1.
func numberOf(name string) int {
	number, err := strconv.Atoi(name[len(strings.TrimRight(name, "0123456789")):])
	if err != nil {
		return -1
	}
	return number
}

// minerFills returns the colour of each miner's blocks. A low number in a name decides the colour,
// so that M2 looks the same in every picture, whoever else has found a block.
func (t *tree) minerFills() map[string]color.RGBA {
	fills := map[string]color.RGBA{"": white}
	var isTaken [minerColours]bool
	var rest []string
	give := func(name string, i int) {
		fills[name] = pale(minerPalette[i], 0.48)
		isTaken[i] = true
	}
	for _, name := range t.miners() {
		number := numberOf(name)
		if i := (number + minerColours - 1) % minerColours; number >= 0 && number <= minerColours && !isTaken[i] {
			give(name, i)
		} else {
			rest = append(rest, name)
		}
	}
	for _, name := range rest {
		if i := slices.Index(isTaken[:], false); i >= 0 {
			give(name, i)
		} else {
			fills[name] = otherMiners
		}
	}
	return fills
}

func (t *tree) minerLegend() (list []entry) {
	names, fills := t.miners(), t.minerFills()
	if len(names) < 2 {
		return nil
	}
	add := func(label string, fill color.RGBA) {
		list = append(list, entry{label, func(c draw.Canvas, box draw.Rectangle) {
			c.Fill(around(box.Center(), 5, 5).Path(), fill)
		}})
	}
	for _, name := range names {
		if fills[name] != otherMiners {
			add(clean(name), fills[name])
		}
	}
	if len(list) < len(names) {
		add("other miners", otherMiners)
	}
	return list
}
