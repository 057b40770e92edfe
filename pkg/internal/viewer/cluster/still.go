package cluster

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/fields"
	"github.com/faultline-go/faultline/pkg/internal/viewer/palette"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	stillWidth      = stageWidth + 20
	stillHeight     = 380.0    // without the author's picture
	phoneWidth      = 400.0    // at which the author's picture has its own size, if it fits
	stackedWidth    = 480.0    // in pixels, of a still with the author's picture, which would otherwise fill a laptop's screen
	maxPictureBytes = 12 << 10 // a larger picture is left out, because notebooks store their stills
)

// Still returns an SVG of the processes, the messages in flight and the author's picture,
// at the frame at which the recording opens. The picture is below the stage, so that both
// can be read on a phone.
func (r *Recording) Still() string {
	picture, pictureHeight := r.stillPicture()
	width, height := stillWidth, stillHeight+pictureHeight
	if picture != "" {
		width = stackedWidth
	}
	var b strings.Builder
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" width="%g" height="%.0f" viewBox="-10 -34 %g %g" role="img" font-family="Liberation Sans, Arial, sans-serif">`, width, height*width/stillWidth, stillWidth, height)
	fmt.Fprintf(&b, `<title>%s</title><path d='M-10-34h%gv%gH-10' fill='#fff'/>`, xmlText(r.Summary(), 600), stillWidth, height)
	fmt.Fprintf(&b, `<path d='M-10-4h580v350H-10' fill='%s'/>`, palette.Sea)
	b.WriteString(`<path d='M40 4h480q40 0 40 40v254q0 40-40 40H40q-40 0-40-40V44Q0 4 40 4' fill='#eef3dc' stroke='#f1dda4' stroke-width='6'/>`)
	fmt.Fprintf(&b, `<g text-anchor='middle' font-size='16' fill='%s'><text x='280' y='-13' font-weight='bold'>%s</text>`, palette.Ink, xmlText(r.Title, 64))
	states, cuts := r.opening()
	r.stillLinks(&b, cuts)
	r.stillMessages(&b)
	for id, p := range r.Processes {
		r.stillProcess(&b, p, states[id])
	}
	return b.String() + "</g>" + picture + "</svg>"
}

// opening returns each process's life and status, and the cut links, at the frame Open.
func (r *Recording) opening() (states []State, cuts [][2]sim.ID) {
	states = make([]State, len(r.Processes))
	for _, f := range r.Frames[:r.Open+1] {
		for _, s := range f.States {
			states[s.Process].Life = cmp.Or(s.Life, states[s.Process].Life)
			states[s.Process].Status = cmp.Or(s.Status, states[s.Process].Status)
		}
		if f.Cuts != nil {
			cuts = *f.Cuts
		}
	}
	return states, cuts
}

func (r *Recording) stillLinks(b *strings.Builder, cuts [][2]sim.ID) {
	var whole, broken, cracks string
	for _, link := range r.Links[:min(len(r.Links), 66)] {
		from, to := r.Processes[link[0]], r.Processes[link[1]]
		line := fmt.Sprintf("M%g %gL%g %g", from.X, from.Y, to.X, to.Y)
		if !slices.Contains(cuts, link) && !slices.Contains(cuts, [2]sim.ID{link[1], link[0]}) {
			whole += line
			continue
		}
		zigzag := "m-3-14l6 7-6 7 6 7-6 7"
		if math.Abs(to.Y-from.Y) > math.Abs(to.X-from.X) {
			zigzag = "m-14-3l7 6 7-6 7 6 7-6"
		}
		broken += line
		cracks += fmt.Sprintf("M%g %g%s", (from.X+to.X)/2, (from.Y+to.Y)/2, zigzag)
	}
	fmt.Fprintf(b, `<g fill='none' stroke='#bfc6ba' stroke-width='2'><path d='%s'/>`, whole)
	if broken != "" {
		fmt.Fprintf(b, `<path d='%s' stroke-dasharray='4 6'/><path d='%s' stroke='%s' stroke-width='7'/><path d='%[2]s' stroke='#fff' stroke-width='4'/>`, broken, cracks, palette.Ink)
	}
	b.WriteString("</g>")
}

func (r *Recording) stillMessages(b *strings.Builder) {
	drawn := 0
	for _, f := range r.Flights {
		isShown := f.Last > r.Open || f.Last < 0 && len(r.Story) == 0
		if f.travels() && f.First <= r.Open && isShown && drawn < 12 {
			from, to := r.Processes[f.From], r.Processes[f.To]
			fmt.Fprintf(b, `<path d='M%d %dm-10-7h20v15h-20zm20 0l-10 9-10-9' fill='%s' stroke='#fff'/>`, int(5*from.X+4*to.X)/9, int(5*from.Y+4*to.Y)/9, r.Kinds[f.Kind].hex)
			drawn++
		}
	}
}

func (r *Recording) stillProcess(b *strings.Builder, p Process, s State) {
	status := r.Texts[*cmp.Or(s.Status, new(Text))]
	f := palette.Figure{Name: p.Name, Kind: r.Figure, Byzantine: p.Byzantine, Crashed: s.Life == "down"}
	if p.Client {
		f.Kind = "person"
	}
	if f.Crashed {
		status = "crashed"
	}
	switch strings.ToLower(status[:strings.IndexFunc(status+" ", func(c rune) bool { return !unicode.IsLetter(c) })]) {
	case "leader", "primary", "proposer":
		f.Leader, f.Paint = true, 0x2f8be0
	case "byzantine", "liar", "traitor":
		f.Byzantine = true
	}
	fmt.Fprintf(b, `<g transform='translate(%g %g)'><g transform='scale(%.2f)' stroke-width='1.8'>`, p.X, p.Y, r.Radius/28)
	for _, part := range f.Parts() {
		fmt.Fprintf(b, `<path d='%s' fill='%s' stroke='%s'/>`, part.Path, part.Fill, part.Stroke)
	}
	fmt.Fprintf(b, `</g><text y='%g' font-weight='bold'>%s</text>`, r.Radius+12, xmlText(p.Name, 12))
	if status != "" && len(r.Processes) <= 12 {
		fmt.Fprintf(b, `<text y='%g'>%s</text>`, r.Radius+28, xmlText(status, 20))
	}
	b.WriteString("</g>")
}

// stillPicture returns the author's picture of the frame Open, placed below the stage,
// and its height. The picture is "" if there is none.
func (r *Recording) stillPicture() (svg string, height float64) {
	p, index := r.Pictures, -1
	if p == nil || r.Open >= p.To {
		return "", 0
	}
	for _, change := range p.Changes {
		if change[0] <= r.Open {
			index = change[1]
		}
	}
	if index < 0 {
		return "", 0
	}
	tag, body, _ := strings.Cut(p.SVGs[index], ">")
	if drawing, _, hasTips := strings.Cut(body, `<g class="tips"`); hasTips {
		body = drawing + "</svg>"
	}
	size := map[string]float64{}
	for _, attribute := range []string{"width", "height", "style", "role"} {
		before, rest, _ := strings.Cut(tag, " "+attribute+`="`)
		value, after, _ := strings.Cut(rest, `"`)
		size[attribute], _ = strconv.ParseFloat(value, 64) // zero unless it is a number
		tag = before + after
	}
	if len(body) > maxPictureBytes || size["width"] <= 0 || size["height"] <= 0 {
		return "", 0
	}
	width := math.Round(stillWidth * min(size["width"]/phoneWidth, 1))
	height = math.Ceil(size["height"] * width / size["width"])
	return fmt.Sprintf(`%s x="%g" y="%g" width="%g" height="%g">%s`, tag, (stageWidth-width)/2, stillHeight-34, width, height, body), height
}

// escape is html.EscapeString, whose package would link its table of entities into every graded submission.
func escape(text string) string {
	return strings.NewReplacer("&", "&amp;", "'", "&#39;", "<", "&lt;", ">", "&gt;", `"`, "&#34;").Replace(text)
}

// xmlText shortens and escapes a text, and removes the characters that XML forbids.
func xmlText(text string, limit int) string {
	return escape(strings.Map(func(r rune) rune {
		if r < ' ' || r == 0xfffe || r == 0xffff {
			return ' '
		}
		return r
	}, fields.Shorten(text, limit)))
}
