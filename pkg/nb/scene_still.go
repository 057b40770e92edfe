package nb

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// This file draws scenes for viewers that run no scripts, such as GitHub. The pictures are stored
// in the notebook, so they are simpler than the stage, and use quotes that JSON does not escape.

// stills returns pictures of the situation that the reader bets on, and of the end of the run.
func (d sceneData) stills() (situation, result string) {
	r := d.Recording
	opening := 0
	for i, f := range r.Frames {
		if f.At == 0 {
			opening = i
		}
	}
	return d.stillAt(opening, d.Title), d.stillAt(len(r.Frames)-1, r.Scene.Outcome.(Outcome).Text)
}

func (d sceneData) stillAt(frame int, label string) string {
	scene := d.Recording.Scene
	c := &canvas{stageLayout: stageSizes[0], colours: map[string]string{"Alice": "ochre", "Bob": "blue", "Carol": "magenta", "Dave": "purple"}}
	maps.Copy(c.colours, d.Colors)
	c.Height = 370
	if layouts, ok := scene.Layouts.([]stageLayout); ok {
		c.stageLayout = layouts[0]
	}
	var cast []Actor
	for _, m := range momentsOf(scene.Beats) {
		if m.frame <= frame || cast == nil {
			cast = m.cast
		}
	}
	var chains []Chain
	for _, beat := range scene.Beats {
		if rows, ok := beat.Chains.([]Chain); ok && beat.Frame <= frame {
			chains = rows
		}
	}
	places := c.placesAt(frame, cast)
	c.drawShapes(cast, places)
	c.drawLinks(d.Recording, frame, cast, places)
	for i, a := range cast {
		if isDown(d.Recording, sim.ID(i), frame) {
			a.Mood, a.Says = "crashed", "crashed"
		}
		if len(places[i]) != 4 && a.Kind != "line" {
			c.drawActor(a, places[i])
		}
	}
	c.drawChains(chains)
	if d.Backdrop == "sea" {
		return c.svg(label, "#cdeaf9")
	}
	return c.svg(label, "#f6f4ee")
}

func isDown(r *cluster.Recording, id sim.ID, frame int) (down bool) {
	for _, f := range r.Frames[:frame+1] {
		for _, state := range f.States {
			if state.Process == id {
				down = state.Life == "down"
			}
		}
	}
	return down
}

// placesAt returns the place of each actor, also of those that are placed by hand.
func (c *canvas) placesAt(frame int, cast []Actor) map[int]place {
	places := map[int]place{}
	for i, step := range c.Steps {
		if i == 0 || step.Frame <= frame {
			maps.Copy(places, step.Places)
		}
	}
	for i, a := range cast {
		x, y := int(a.X*float64(c.Width))/100, int(a.Y*float64(c.Height))/100
		w, h := int(a.W*float64(c.Width))/100, int(a.H*float64(c.Height))/100
		switch {
		case a.isArranged() && len(places[i]) > 0:
		case a.isShape() || a.Kind == "curtain" && w > 0:
			places[i] = place{x + w/2, y + h/2, w, h}
		case a.Kind == "line":
			places[i] = place{x, y, 0, 0, x + w, y + h}
		default:
			places[i] = place{x, y, c.Width / 2}
		}
	}
	return places
}

var stillFills = map[string]string{"island": "#e9f0d2", "hill": "#bc9", "water": "#bdf", "bridge": "#da6", "stall": "#fed", "curtain": "#dcf"}

// drawShapes draws the larger shapes first, because they hold the smaller ones.
func (c *canvas) drawShapes(cast []Actor, places map[int]place) {
	var order []int
	for i := range cast {
		if len(places[i]) == 4 {
			order = append(order, i)
		}
	}
	slices.SortStableFunc(order, func(a, b int) int { return places[b][2]*places[b][3] - places[a][2]*places[a][3] })
	for _, i := range order {
		a, x, y, width, height := cast[i], places[i][0], places[i][1], places[i][2], places[i][3]
		colour := cmp.Or(verdictColour(a), c.colourOf(cmp.Or(a.By, a.Says+" "+a.Name)))
		radius, edge := 6, cmp.Or(colour, "#99a")
		if a.Kind == "island" {
			radius, edge = 36, "#cb7"
		}
		c.rect(x, y, width, height, radius, fmt.Sprintf(" fill='%s' stroke='%s'", cmp.Or(stillFills[a.Kind], "#fff"), edge))
		if a.Name != "" {
			c.write(x, y-height/2+c.lineHeight()*3/4, colour, a.Name)
		}
		lines := c.wrap(a.Says, width)
		switch {
		case a.Kind == "heap":
			lines = []string{fmt.Sprint(max(a.Blocks, strings.Count(a.Says, "\n")+min(len(a.Says), 1)), " slips")}
		case a.isPile() && a.Says == "":
			lines = []string{fmt.Sprint(cmp.Or(a.Blocks, a.Coins))}
		case slices.ContainsFunc(cast, func(b Actor) bool { return b.In != "" && b.In == a.key() }):
			y += (height-len(lines)*c.lineHeight())/2 - gap
		case a.Name != "":
			y += c.lineHeight() / 3
		}
		c.write(x, y, colour, lines...)
	}
}

func verdictColour(a Actor) string {
	return map[string]string{"happy": stillGood, "sad": stillBad}[a.Mood]
}

// drawLinks draws the scene's lines, or else the links that have been used. Those that are cut are dashed.
func (c *canvas) drawLinks(r *cluster.Recording, frame int, cast []Actor, places map[int]place) {
	isCut := map[string]bool{} // by path
	join := func(a, b int) string {
		from, to := places[min(a, b)], places[max(a, b)]
		return fmt.Sprintf("M%d %d %d %d", from[0], from[1], to[0], to[1])
	}
	for i, a := range cast {
		if at := places[i]; a.Kind == "line" && a.From == "" {
			isCut[fmt.Sprintf("M%d %d %d %d", at[0], at[1], at[4], at[5])] = a.Small
		} else if a.Kind == "line" {
			from, _ := findActor(cast, "From", a.From) // the layout has checked both
			to, _ := findActor(cast, "To", a.To)
			isCut[join(from, to)] = a.Small
		}
	}
	if len(isCut) == 0 && len(cast) >= len(r.Processes) {
		for _, f := range r.Flights {
			if f.First <= frame {
				isCut[join(int(f.From), int(f.To))] = false
			}
		}
		for _, f := range slices.Backward(r.Frames[:frame+1]) {
			if f.Cuts == nil {
				continue
			}
			for _, cut := range *f.Cuts {
				isCut[join(int(cut[0]), int(cut[1]))] = true
			}
			break
		}
	}
	paths := map[bool]string{}
	for _, path := range slices.Sorted(maps.Keys(isCut)) {
		paths[isCut[path]] += path
	}
	if paths[false] != "" {
		fmt.Fprintf(&c.shapes, "<path d='%s' stroke='#9aa'/>", paths[false])
	}
	if paths[true] != "" {
		fmt.Fprintf(&c.shapes, "<path d='%s' stroke='#556' stroke-dasharray='3 7'/>", paths[true])
	}
}

// stillFigures has the outlines of the common drawings, in a square from -25 to 25. Others are written out.
var stillFigures = map[string]string{
	"":       "M-22-19h44v40h-44zM-7-8v5M7-8v5M-6 8H6",
	"person": "M-16 24q0-19 16-19t16 19zM0 5a13 13 0 1 1 1 0",
	"shop":   "M-30-8l5-16h50l5 16zM-26-8v32h52V-8M8 24V2h12v22",
	"bike":   "M-16 22a11 11 0 1 1 1 0M16 22a11 11 0 1 1 1 0M-16 11l9-16h17L0 11zM16 11 8-12",
	"coin":   "M0 18a18 18 0 1 1 1 0M0 9a9 9 0 1 1 1 0",
	"clock":  "M0 22a22 22 0 1 1 1 0M0-16V0L9 6 0 0",
	"block":  "M-20-20h40v40h-40z",
	"cloud":  "M-17 12a10 10 0 0 1-1-20 14 14 0 0 1 26-6 13 13 0 0 1 10 26z",
	"shark":  "M-28 2q10-14 26-13l8-11 3 12L22-1l9-10v26l-9-8Q2 20-28 2z",
	"bolt":   "M8-24-14 4H-2l-5 20L15-6H3z",
	"sun":    "M0 13a13 13 0 1 1 1 0M0-24v6M0 18v6M-24 0h6M18 0h6",
	"seal":   "M-8 8l-6 16h28L8 8zM0 13a16 16 0 1 1 1 0",
	"dice":   "M-17-17h34v34h-34zM-10-8h4M-2 0h4M6 8h4",
}

func (c *canvas) drawActor(a Actor, at place) {
	x, y, room, size := at[0], at[1], at[2], c.figureSize(a)
	if a.Kind == "sign" {
		c.bubble(x, y, verdictColour(a), c.wrap(cmp.Or(a.Says, a.Name), room-textMargin-gap))
		return
	}
	kind, colour := a.Kind, c.colourOf(cmp.Or(a.By, a.Says+" "+a.Name))
	if slices.Contains([]string{"miner", "phone", "bank"}, kind) {
		kind = ""
	}
	if isCharacter := slices.Contains([]string{"Alice", "Bob", "Carol", "Dave"}, a.Name); isCharacter && kind == "" || kind == "person" || kind == "general" {
		kind, colour = "person", c.colourOf(a.Name, a.By)
	}
	if kind == "coin" || kind == "sun" || kind == "bolt" {
		colour = "#fc3"
	}
	x, y = c.inside(x, y, size, size)
	if outline, ok := stillFigures[kind]; ok {
		switch {
		case a.Mood == "leader":
			outline += "M-9-21l-2-10 11 5 11-5-2 10z"
		case a.Mood == "lying":
			outline += "M-15-17l-2-13 10 9zM15-17l2-13-10 9z"
		case a.Mood == "crashed" || a.Mood == "sad" && kind == "coin":
			outline += "M-22-22l44 44m0-44-44 44"
		}
		style := ""
		if colour != "" {
			style = " fill='" + cmp.Or(stillPaints[colour], colour) + "'"
		}
		fmt.Fprintf(&c.shapes, "<path transform='matrix(%.2g 0 0 %.2[1]g %d %d)' d='%s'%s/>", float64(size)/50, x, y, outline, style)
		c.drawCoins(x+size/2+4, y+size/2-8, a.Coins)
	} else if a.Name == "" && a.H == 0 {
		c.write(x, y, stillGrey, "("+kind+")")
	}
	name, speech := c.wrap(a.Name, room), c.wrap(a.Says, room-textMargin)
	c.write(x, y+(size+len(name)*c.lineHeight())/2, "", name...)
	c.bubble(x, y-(size+len(speech)*c.lineHeight())/2-headroom(a)-2, c.colourOf(a.Says), speech)
}

// drawCoins draws a coin, with their number if there are several.
func (c *canvas) drawCoins(x, y, coins int) {
	if coins > 0 {
		fmt.Fprintf(&c.shapes, "<circle cx='%d' cy='%d' r='10' fill='#fc3'/>", x, y)
	}
	if coins > 1 {
		c.write(x, y, "", fmt.Sprint(coins))
	}
}

// drawChains makes the picture taller by a row for each chain, with its latest blocks.
func (c *canvas) drawChains(chains []Chain) {
	columns, width := 1, 3*c.Font
	for _, chain := range chains {
		columns = max(columns, chain.After+len(chain.Blocks))
		for _, b := range chain.Blocks {
			width = max(width, min(c.textWidth(b.Text), 9*c.Font)+2*gap)
		}
	}
	shown := min(columns, 12, (c.Width-2*gap)/width)
	left := (c.Width - shown*width + width) / 2
	for _, chain := range chains {
		if len(chain.Blocks) == 0 {
			continue
		}
		hidden := max(min(columns-shown-chain.After, len(chain.Blocks)-1), 0)
		first := min(max(chain.After-columns+shown, 0), shown-1)
		name, top, height := chain.Name, c.Height+c.lineHeight()+4, 0
		if hidden > 0 {
			name += fmt.Sprintf(" (%d left out)", hidden)
		}
		for _, b := range chain.Blocks[hidden:] {
			height = max(height, max(c.textHeight(b.Text, width-gap), c.lineHeight())+gap)
		}
		c.Height = top + height + gap
		c.write(left+first*width-width/2+c.textWidth(name)/2, top-c.lineHeight()/2-2, "", c.wrap(name, c.Width)...)
		for i, b := range chain.Blocks[hidden:] {
			x, colour := left+(first+i)*width, c.colourOf(cmp.Or(b.By, b.Text))
			style := map[string]string{"bad": " stroke='" + stillBad + "'", "dropped": " stroke-dasharray='4' fill='none'"}[b.State]
			if style == "" && colour != "" {
				style = " stroke='" + colour + "'"
			}
			c.rect(x, top+height/2, width-gap, height, 5, style)
			c.write(x, top+height/2, colour, c.wrap(b.Text, width-gap)...)
		}
	}
}
