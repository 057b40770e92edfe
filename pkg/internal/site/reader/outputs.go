package reader

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html"
	"regexp"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/jupyter"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

var (
	colourCodes = regexp.MustCompile(`\x1b\[[\d;]*m`)
	emptyHeader = regexp.MustCompile(`<th( [^>]*)?></th>`) // screen readers expect a plain cell in a table's corner
)

// renderOutputs returns a cell's saved outputs as HTML that can be read without scripts.
// The page's cell.js makes them interactive, and so does echarts.js if the folder of its library is not "".
func renderOutputs(cell *notebook.Cell, echartsFolder string) string {
	var b strings.Builder
	for _, o := range cell.Outputs {
		attributes, content := renderOutput(o)
		if isECharts(o) && echartsFolder != "" {
			attributes += fmt.Sprintf(` data-echarts="%s" data-library="%s" data-description="%s"`,
				html.EscapeString(o.String(live.EChartsMIME)), echartsFolder, html.EscapeString(o.String("text/plain")))
		}
		fmt.Fprintf(&b, `<div class="faultline-output"%s>%s</div>`, attributes, content)
	}
	return b.String()
}

func renderOutput(o *notebook.Output) (attributes, content string) {
	has := func(mime string) bool { return o.Data[mime] != nil }
	description, svg := live.WithoutAdvice(o.String("text/plain")), live.WithoutAdvice(o.String("image/svg+xml"))
	image := func(mime, encoded string) string {
		return fmt.Sprintf(`<img src="data:%s;base64,%s" alt="%s">`, mime, html.EscapeString(encoded), html.EscapeString(description))
	}
	switch {
	case o.Type == notebook.Stream:
		return "", preformatted(o.Text)
	case o.Type == notebook.Error:
		return "", preformatted(strings.Join(o.Traceback, "\n"))
	case has(live.ControlMIME):
		return liveAttributes(o, live.ControlMIME), `<div class="faultline-control">` + html.EscapeString(description) + "</div>"
	case has(live.SceneMIME):
		// The scene is not an attribute, because escaping its quotation marks would double its size.
		data := strings.ReplaceAll(o.String(live.SceneMIME), "<", `\u003c`)
		frame := `<div class="faultline-scene"><p class="fs-panel">`
		if live.IsBet(data) {
			frame = `<div class="faultline-bet"><p>`
		}
		return "", frame + html.EscapeString(description) + `</p></div><script type="application/json">` + data + "</script>"
	case has(live.ClusterMIME) && has("text/html"): // the story of a counterexample
		return liveAttributes(o, live.ClusterMIME), live.WithoutAdvice(o.String("text/html")) + picture(svg)
	case has(live.ClusterMIME):
		return liveAttributes(o, live.ClusterMIME), `<div class="faultline-cluster fc-still">` + picture(svg) + "</div>"
	case (has(jupyter.ChartMIME) || isECharts(o)) && svg != "":
		return " data-picture", picture(svg) + narrowLayout(o)
	case svg != "":
		return "", image("image/svg+xml", base64.StdEncoding.EncodeToString([]byte(svg)))
	case has("image/png"):
		return "", image("image/png", o.String("image/png"))
	case has("text/html"):
		return "", scrollable(emptyHeader.ReplaceAllString(o.String("text/html"), "<td$1></td>"))
	}
	return "", preformatted(description)
}

func liveAttributes(o *notebook.Output, mime string) string {
	data, _ := json.Marshal(map[string]any{mime: o.Data[mime]}) // it was read from JSON
	return fmt.Sprintf(` data-live="%s"`, html.EscapeString(string(data)))
}

func picture(svg string) string {
	return `<div class="faultline-picture">` + svg[max(strings.Index(svg, "<svg"), 0):] + "</div>"
}

// narrowLayout returns the picture's layout for a phone as a template, or "".
func narrowLayout(o *notebook.Output) string {
	svg := live.NarrowIn(o.String(jupyter.ChartMIME))
	if svg == "" {
		return ""
	}
	return "<template>" + svg + "</template>"
}

func preformatted(text string) string {
	text = html.EscapeString(colourCodes.ReplaceAllString(text, ""))
	return `<pre tabindex="0">` + replace(linePattern, text, wrappable) + "</pre>"
}
