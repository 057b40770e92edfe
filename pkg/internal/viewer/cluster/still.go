package cluster

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/fields"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

// Forms returns a notebook output that plays the recording, by media type: the
// recording itself, a still picture, and a line of text.
func (r *Recording) Forms() map[string]string {
	return r.forms(map[string]any{"recording": r})
}

// Output converts forms to an nb.Output, which this package cannot name.
func Output[O ~map[MIME]string, MIME ~string](forms map[string]string) O {
	output := O{}
	for mime, content := range forms {
		output[MIME(mime)] = content
	}
	return output
}

func (r *Recording) forms(data any) map[string]string {
	encoded, _ := json.Marshal(data) // plain data, which always encodes
	return map[string]string{"image/svg+xml": r.Still(), "text/plain": r.Summary(), live.ClusterMIME: string(encoded)}
}

// Summary describes the recording in a line.
func (r *Recording) Summary() string {
	var names []string
	for _, p := range r.Processes {
		names = append(names, p.Name)
	}
	text := fmt.Sprintf("%s: %s.", strings.TrimRight(cmp.Or(r.Title, "A cluster"), ".?!"), strings.Join(names, ", "))
	if r.Goal != "" {
		text += " " + r.Goal
	}
	if r.Failure != nil && !r.Failure.Stated {
		text += " " + r.Failure.Text
	}
	return text
}

// Still returns an SVG of the processes and the messages in flight, at the frame at
// which the recording opens.
func (r *Recording) Still() string {
	frame := r.Open
	const top = 30 // room for the title
	var b strings.Builder
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" width="%g" height="%g" viewBox="0 %d %[1]g %[2]g" role="img" font-family="Liberation Sans, Arial, sans-serif" text-anchor="middle">`,
		stageWidth, stageHeight+top, -top)
	fmt.Fprintf(&b, `<title>%s</title><rect y="%d" width="%g" height="%g" fill="#fff"/>`, xmlText(r.Summary(), 600), -top, stageWidth, stageHeight+top)
	fmt.Fprintf(&b, `<text x="%g" y="-8" font-size="15" font-weight="bold" fill="#222">%s</text><path stroke="#d5d9e0" d="`, stageWidth/2, xmlText(r.Title, 70))
	for _, link := range r.Links[:min(len(r.Links), 66)] {
		from, to := r.Processes[link[0]], r.Processes[link[1]]
		fmt.Fprintf(&b, "M%g %gL%g %g", from.X, from.Y, to.X, to.Y)
	}
	b.WriteString(`"/>`)
	r.stillMessages(&b, frame)
	states := make([]State, len(r.Processes))
	for _, f := range r.Frames[:frame+1] {
		for _, s := range f.States {
			states[s.Process].Life = cmp.Or(s.Life, states[s.Process].Life)
			states[s.Process].Status = cmp.Or(s.Status, states[s.Process].Status)
		}
	}
	for id, p := range r.Processes {
		fill, status := "#e3effa", r.Texts[*cmp.Or(states[id].Status, new(Text))]
		if states[id].Life == "down" {
			fill, status = "#eee", "crashed"
		}
		fmt.Fprintf(&b, `<g transform="translate(%g %g)"><circle r="%g" fill="%s" stroke="#0072b2" stroke-width="2"/><text y="5" font-size="14" font-weight="bold" fill="#222">%s</text>`,
			p.X, p.Y, r.Radius, fill, xmlText(p.Name, 12))
		if status != "" {
			fmt.Fprintf(&b, `<text y="%g" font-size="12" fill="#444">%s</text>`, r.Radius+15, xmlText(status, 20))
		}
		b.WriteString("</g>")
	}
	return b.String() + "</svg>"
}

func (r *Recording) stillMessages(b *strings.Builder, frame int) {
	drawn := 0
	for _, f := range r.Flights {
		if f.travels() && f.First <= frame && (f.Last < 0 || f.Last > frame) && drawn < 12 {
			from, to := r.Processes[f.From], r.Processes[f.To]
			fmt.Fprintf(b, `<path transform="translate(%d %d) scale(6)" d="%s" fill="%s"/>`, int(3*from.X+2*to.X)/5, int(3*from.Y+2*to.Y)/5, r.Kinds[f.Kind].Shape, r.Kinds[f.Kind].hex)
			drawn++
		}
	}
}

// xmlText shortens and escapes a text, and removes the characters that XML forbids.
func xmlText(text string, limit int) string {
	// Package html would link its table of entities into every graded submission.
	escape := strings.NewReplacer("&", "&amp;", "'", "&#39;", "<", "&lt;", ">", "&gt;", `"`, "&#34;")
	return escape.Replace(strings.Map(func(r rune) rune {
		if r < ' ' || r == 0xfffe || r == 0xffff {
			return ' '
		}
		return r
	}, fields.Shorten(text, limit)))
}
