package nb

import "fmt"

// still draws the bars or the lines, and marks the value that the reader would have guessed.
func (g *guessChart) still() string {
	c := &canvas{stageLayout: stageSizes[0]}
	c.Height = 290
	x := func(share float64) int { return 110 + int(590*share) }
	y := func(share float64) int { return 225 - int(170*share) }
	c.write(c.Width/2, 16, "", c.wrap(g.YLabel, c.Width)...)
	c.write(c.Width/2, 275, "", c.wrap(g.XLabel, c.Width)...)
	grid := ""
	for _, t := range g.YTicks {
		c.write(55, y(t.At), "", t.Text)
		grid += fmt.Sprintf("M110 %dh590", y(t.At))
	}
	fmt.Fprintf(&c.shapes, "<path d='%s' stroke='#ccc'/>", grid)
	for i, t := range g.XTicks {
		c.write(x(t.At), 245, "", c.wrap(t.Text, 590/len(g.XTicks))...)
		if i < len(g.Bars) {
			top := y(g.Bars[i].At)
			c.rect(x(t.At), (top+y(0))/2, 44, y(0)-top, 0, " fill='#7ad'")
			c.write(x(t.At), top-12, "", g.Bars[i].Text)
		}
	}
	for i, line := range g.Lines {
		colour, path := []string{"#06b", "#950", "#a28", "#64c"}[i%4], ""
		for _, p := range line.Points {
			path += fmt.Sprintf("%d %d ", x(p[0]), y(p[1]))
		}
		fmt.Fprintf(&c.shapes, "<path d='M%s' fill='none' stroke='%s' stroke-width='3'/>", path, colour)
		if line.Name != "" {
			c.Height += c.lineHeight()
			c.write(c.Width/2, c.Height-c.lineHeight(), colour, "— "+line.Name)
		}
	}
	if g.Bars == nil {
		c.rect(x(g.At), y(g.Truth.At), 10, 10, 5, "")
		c.bubble(x(g.At), y(g.Truth.At)-20, "", []string{g.Truth.Text})
	}
	return c.svg(g.Outcome.Text, "#f6f4ee")
}
