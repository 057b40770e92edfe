package nb

import (
	"cmp"
	"maps"
	"math"
	"slices"
)

// planner lays out a stage of one size. Its maps hold the most room that anything needs at
// any moment of the run, by the identity of the actor.
type planner struct {
	stageLayout
	looks     map[string][]Actor
	spans     map[string]span
	overhangs map[string][2]int           // of an actor's props, to the left and to the right
	columns   map[string]map[int]span     // of a shape, by Column
	lines     map[string]map[int][]extent // of a shape, by Row; a row that wraps has several lines
	sides     map[[2]string]int           // of a prop beside an actor, by their identities: 0 is left, and 1 is right
	grown     bool
	placed    map[int]place
}

func newPlanner(size stageLayout, looks map[string][]Actor) *planner {
	return &planner{stageLayout: size, looks: looks, spans: map[string]span{}, overhangs: map[string][2]int{},
		sides: map[[2]string]int{}, columns: map[string]map[int]span{}, lines: map[string]map[int][]extent{}}
}

// reserve finds the room for all moments, and returns the height of the stage. One moment
// can enlarge what another has measured, so it repeats until nothing grows. Shapes that
// hold each other in turn would grow forever, which the limit prevents.
func (p *planner) reserve(trees []*spot) (height int) {
	const mostPasses = 6
	for _, measure := range []func(*spot){
		func(stage *spot) { p.measureWidth(stage) },
		func(stage *spot) { height = max(height, p.measureRows(stage, p.Width)) },
	} {
		p.grown = true
		for pass := 0; p.grown && pass < mostPasses; pass++ {
			p.grown = false
			for _, tree := range trees {
				measure(tree)
			}
		}
	}
	return max(height, 3*p.Figure)
}

// keep stores a value, and notes whether it is new.
func keep[K, V comparable](p *planner, m map[K]V, key K, value V) {
	p.grown = p.grown || m[key] != value
	m[key] = value
}

// row is the actors of one Row from left to right. In a grid, each has a Column of its own.
type row struct {
	number int
	spots  []*spot
	isGrid bool
}

func rowsOf(holder *spot) []row {
	byNumber := map[int][]*spot{}
	for _, s := range holder.held {
		byNumber[max(s.Row, 1)] = append(byNumber[max(s.Row, 1)], s)
	}
	var rows []row
	for _, number := range slices.Sorted(maps.Keys(byNumber)) {
		spots := byNumber[number]
		taken := map[int]bool{}
		for _, s := range spots {
			if s.Column > 0 {
				taken[s.Column] = true
			}
		}
		// Beside actors that have a Column, the others take the first free ones.
		for _, s := range spots {
			for column := 1; s.Column == 0 && len(taken) > 0; column++ {
				if !taken[column] {
					s.Column, taken[column] = column, true
				}
			}
		}
		slices.SortStableFunc(spots, func(a, b *spot) int { return cmp.Compare(a.Column, b.Column) })
		rows = append(rows, row{number, spots, len(taken) == len(spots)})
	}
	return rows
}

// holds reports whether an actor holds others at any moment.
func (p *planner) holds(s *spot) bool { return p.columns[s.id] != nil }

// padding is the room between the edge of a holder and its rows.
func (p *planner) padding(s *spot, width int) (side, top, bottom int) {
	if s.index < 0 {
		return p.Width / 80, p.Figure / 2, 12 // the top leaves room for the horizon
	}
	side, top, bottom = p.Width/60, p.Font-2, p.Font-2
	for _, a := range p.looks[s.id] {
		if a.Name != "" {
			top = max(top, 10+p.lineHeight())
		}
		if a.Kind == "stall" {
			top = 42
		}
		bottom = max(bottom, p.Font-2+p.textHeight(a.Says, width-3*gap-textMargin))
	}
	return side, top, bottom
}

// measureWidth returns the widths of an actor with its props.
func (p *planner) measureWidth(s *spot) span {
	own, known := p.spans[s.id]
	if !known {
		for _, look := range p.looks[s.id] {
			own = own.atLeast(p.spanOf(look))
		}
	}
	if len(s.held) > 0 && !p.holds(s) {
		p.columns[s.id] = map[int]span{}
	}
	side, _, _ := p.padding(s, p.Width)
	for _, r := range rowsOf(s) {
		var spans []span
		for _, held := range r.spots {
			spans = append(spans, p.measureWidth(held))
			if columns := p.columns[s.id]; r.isGrid {
				keep(p, columns, held.Column, columns[held.Column].atLeast(spans[len(spans)-1]))
			}
		}
		if r.isGrid {
			spans = slices.Collect(maps.Values(p.columns[s.id]))
		}
		all := total(spans)
		all[least] = slices.MaxFunc(spans, func(a, b span) int { return cmp.Compare(a[least], b[least]) })[least]
		own = own.atLeast(all.wider(2*side + gap))
	}
	keep(p, p.spans, s.id, own)
	var reach [2]int
	for _, prop := range s.props {
		p.measureWidth(prop)
		reach[p.sideOf(s, prop)] += p.propWidth(prop)
	}
	overhang := p.overhangs[s.id]
	for i := range reach {
		if reach[i] > 0 {
			overhang[i] = max(overhang[i], reach[i]+p.elbowRoom(s, own[least])-own[least]/2+2)
		}
	}
	keep(p, p.overhangs, s.id, overhang)
	return p.withProps(s)
}

// sideOf gives a new prop the emptier side. It keeps that side when other props come and go.
func (p *planner) sideOf(host, prop *spot) int {
	key := [2]string{host.id, prop.id}
	if _, ok := p.sides[key]; !ok {
		var counts [2]int
		for _, other := range host.props {
			if side, ok := p.sides[[2]string{host.id, other.id}]; ok {
				counts[side]++
			}
		}
		p.sides[key] = 1
		if counts[0] < counts[1] {
			p.sides[key] = 0
		}
	}
	return p.sides[key]
}

func (p *planner) withProps(s *spot) span {
	return p.spans[s.id].wider(p.overhangs[s.id][0] + p.overhangs[s.id][1])
}

func (p *planner) propWidth(prop *spot) int {
	own := p.spans[prop.id]
	return max(own[least], min(own[wanted], p.Width/5)) - gap/2
}

// elbowRoom is the distance from an actor's centre to its first props. Props without
// labels fit between its speech and its name.
func (p *planner) elbowRoom(s *spot, width int) int {
	if s.isShape() || p.holds(s) || s.Kind == "sign" {
		return width / 2
	}
	for _, prop := range s.props {
		if slices.ContainsFunc(p.looks[prop.id], func(a Actor) bool { return a.Name != "" || a.Says != "" }) {
			return min(width, p.spans[s.id][least]) / 2
		}
	}
	body := 0
	for _, look := range p.looks[s.id] {
		body = max(body, p.bodyWidth(look))
	}
	return body / 2
}

func total(spans []span) (sum span) {
	for _, s := range spans {
		sum = sum.plus(s)
	}
	return sum
}

// divide shares a width among neighbours. They get equal parts where that is enough for each.
func divide(spans []span, width int) []int {
	sum := total(spans)
	widths := make([]int, len(spans))
	isEven := !slices.ContainsFunc(spans, func(s span) bool { return s[wanted] > width/len(spans) })
	between := func(s span, low, high int) int {
		return s[low] + (s[high]-s[low])*(width-sum[low])/(sum[high]-sum[low])
	}
	for i, s := range spans {
		switch {
		case isEven:
			widths[i] = width / len(spans)
		case width >= sum[wanted]:
			widths[i] = s[wanted] * width / sum[wanted]
		case width >= sum[unwrapped]:
			widths[i] = between(s, unwrapped, wanted)
		case width >= sum[least]:
			widths[i] = between(s, least, unwrapped)
		default:
			widths[i] = s[least] * width / sum[least]
		}
	}
	return widths
}

// cell is the part of a line that an actor has with its props.
type cell struct {
	*spot
	left, width int
}

// breakRow returns the lines of a row: as few as will fit, and about equally full.
func (p *planner) breakRow(holder *spot, r row, width int) [][]cell {
	if columns := p.columns[holder.id]; r.isGrid {
		numbers := slices.Sorted(maps.Keys(columns))
		var spans []span
		for _, number := range numbers {
			spans = append(spans, columns[number])
		}
		if total(spans)[least] <= width {
			grid := cellsOf(spans, width)
			var line []cell
			for _, s := range r.spots {
				c := grid[slices.Index(numbers, s.Column)]
				line = append(line, cell{s, c.left, c.width})
			}
			return [][]cell{line}
		}
	}
	for count := 1; ; count++ {
		var lines [][]cell
		fits := true
		for i := range count {
			n := len(r.spots)
			spots := r.spots[(i*n+count-1)/count : ((i+1)*n+count-1)/count]
			var spans []span
			for _, s := range spots {
				spans = append(spans, p.withProps(s))
			}
			fits = fits && (len(spots) == 1 || total(spans)[least] <= width)
			line := cellsOf(spans, width)
			for k := range line {
				line[k].spot = spots[k]
			}
			lines = append(lines, line)
		}
		if fits {
			return lines
		}
	}
}

func cellsOf(spans []span, width int) (cells []cell) {
	left := 0
	for _, w := range divide(spans, width) {
		cells = append(cells, cell{left: left, width: w})
		left += w
	}
	return cells
}

// ownWidth is the part of a cell that an actor takes without its props. A shape does not
// grow far beyond what it holds, so that there is water between islands.
func (p *planner) ownWidth(c cell) int {
	overhang, want := p.overhangs[c.id], p.spans[c.id][wanted]
	width := max(c.width-overhang[0]-overhang[1], 2*gap)
	switch {
	case c.Drag || c.Kind == "water" || c.Kind == "bridge":
		return width
	case p.holds(c.spot) && width > want:
		return want + min((width-want)/2, 2*p.Figure)
	}
	if !c.isShape() && !p.holds(c.spot) {
		want += 2 * gap // in case the reader's font is wider
	}
	return min(width, want)
}

// measureRows returns the height of a holder of this width.
func (p *planner) measureRows(holder *spot, width int) int {
	side, top, bottom := p.padding(holder, width)
	if p.lines[holder.id] == nil {
		p.lines[holder.id] = map[int][]extent{}
	}
	rows := p.lines[holder.id]
	for _, r := range rowsOf(holder) {
		for i, line := range p.breakRow(holder, r, width-2*side-gap) {
			if i == len(rows[r.number]) {
				rows[r.number] = append(rows[r.number], extent{})
			}
			e := rows[r.number][i]
			for _, c := range line {
				e = e.atLeast(p.measureHeight(c.spot, p.ownWidth(c)))
				for _, prop := range c.props {
					e = e.atLeast(p.measureHeight(prop, p.propWidth(prop)))
				}
			}
			p.grown = p.grown || e != rows[r.number][i]
			rows[r.number][i] = e
		}
	}
	height := top + bottom - p.leading(holder)
	for _, lines := range rows {
		for _, e := range lines {
			height += e.height() + p.leading(holder)
		}
	}
	return height
}

// leading is the room between two lines. On the stage itself, messages travel through it.
func (p *planner) leading(holder *spot) int {
	if holder.index < 0 {
		return p.Figure / 3
	}
	return gap
}

func (p *planner) measureHeight(s *spot, width int) (e extent) {
	if p.holds(s) {
		return centred(p.measureRows(s, width))
	}
	for _, look := range p.looks[s.id] {
		e = e.atLeast(p.extentOf(look, width))
	}
	return e
}

// places returns the place of each arranged actor in one moment, after reserve.
func (p *planner) places(stage *spot, height int) map[int]place {
	p.placed = map[int]place{}
	p.placeRows(stage, 0, 0, p.Width, height)
	return p.placed
}

func (p *planner) placeRows(holder *spot, left, top, width, height int) {
	side, above, _ := p.padding(holder, width)
	slack := max(height-p.measureRows(holder, width), 0)
	reserved := p.lines[holder.id]
	count := 0
	for _, lines := range reserved {
		count += len(lines)
	}
	broken := map[int][][]cell{}
	for _, r := range rowsOf(holder) {
		broken[r.number] = p.breakRow(holder, r, width-2*side-gap)
	}
	y := top + above
	for _, number := range slices.Sorted(maps.Keys(reserved)) {
		for i, e := range reserved[number] {
			y += slack / (count + 1)
			if i < len(broken[number]) {
				for _, c := range broken[number][i] {
					c.left += left + side + gap/2
					p.placeCell(c, y, e)
				}
			}
			y += e.height() + p.leading(holder)
		}
	}
}

// placeCell puts an actor in the middle of its cell, or as near to it as its props allow.
func (p *planner) placeCell(c cell, top int, line extent) {
	overhang, width := p.overhangs[c.id], p.ownWidth(c)
	x := min(c.left+c.width/2, c.left+c.width-overhang[1]-width/2)
	x = max(x, c.left+overhang[0]+width/2)
	y := top + line.above
	switch {
	case c.Drag:
		margin := max(p.spans[c.id][least]/2-p.Figure, p.figureSize(c.Actor)/2+22)
		from, to := x-width/2+margin, x+width/2-margin
		share, _ := shareOf(c.Control)
		x = from + int(math.Round(share*float64(to-from)))
		p.placed[c.index] = place{x, y, width - 2*p.Figure, 0, from, to}
	case p.holds(c.spot):
		p.placeActor(c.spot, x, top+line.height()/2, width, line.height())
	default:
		p.placeActor(c.spot, x, y, width, p.measureHeight(c.spot, width).height())
	}
	reach := [2]int{p.elbowRoom(c.spot, width), p.elbowRoom(c.spot, width)}
	for _, prop := range c.props {
		side, w := p.sideOf(c.spot, prop), p.propWidth(prop)
		drop := 0
		if prop.Kind != "sign" && !prop.isShape() && !c.Small {
			drop = min((p.Figure-p.figureSize(prop.Actor))/2, line.below-p.measureHeight(prop, w).below)
		}
		p.placeActor(prop, x+(2*side-1)*(reach[side]+w/2), y+drop, w, p.measureHeight(prop, w).height())
		reach[side] += w
	}
}

func (p *planner) placeActor(s *spot, x, y, width, height int) {
	p.placed[s.index] = place{x, y, width - gap}
	if s.isShape() || p.holds(s) {
		p.placed[s.index] = place{x, y, width - gap, height}
	}
	if p.holds(s) {
		p.placeRows(s, x-width/2, y-height/2, width, height)
	}
}
