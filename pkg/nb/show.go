// Package nb shows things in a notebook's cell. Three functions take your nodes
// and let the reader work with them:
//
//   - [Cluster] runs them, while the reader steps through the events, drops messages
//     and crashes processes.
//   - [Scene] presents one run to a beginner, who bets on its outcome and then tries
//     to reach a goal.
//   - [Search] looks for a run that violates a specification, and tells its story
//     in the debugger.
//
// [Show] displays pictures, [Table] rows, [Trace] a run's events, and [Card] a verdict.
// [Slider], [Choice] and [Text] let the reader change a value without editing the cell,
// and [Bet] asks for a prediction before the result is shown.
//
// Outputs appear in the order of the calls, also relative to what the cell
// prints, and none is lost when the program ends. Outside a notebook each
// function prints its text form, so that a cell's code runs anywhere.
package nb

import (
	"fmt"
	"html"
	"io"
	"os"

	"github.com/janpfeifer/gonb/gonbui/protocol"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

// The ways out: replaced in tests.
var (
	stdout io.Writer = os.Stdout
	exit             = os.Exit
)

// Send passes a display to the notebook's kernel, and waits until it has arrived. With
// nil, it only waits for all earlier displays. A program that also uses GoNB's gonbui must
// replace Send, because the pipe to the kernel allows only one writer; see pkg/nb/gonbui.
var Send = toKernel

// Output holds several representations of one output, by media type. A front end shows the
// richest one that it supports and trusts. Outside a notebook, the plain text is printed.
type Output map[protocol.MIMEType]string

// Show shows the output.
func (o Output) Show() { send(o) }

// send shows an output and waits until it has arrived, since outputs that are
// still on their way are lost or come after later prints.
func send(o Output) {
	if InNotebook() {
		o = advised(o)
	}
	sendAsItIs(o)
}

// sendAsItIs is send for an output that needs no advice.
func sendAsItIs(o Output) {
	switch {
	case live.Repeating():
		live.Display(o)
		return
	case onPage:
		writeLine(o)
		return
	case !inNotebook:
		fmt.Fprintln(stdout, o[protocol.MIMETextPlain])
		return
	}
	data := &protocol.DisplayData{Data: map[protocol.MIMEType]any{}}
	for mime, content := range o {
		data.Data[mime] = content
	}
	drain()
	if err := Send(data); err != nil {
		fmt.Fprintf(os.Stderr, "nb: the notebook's kernel does not answer, so outputs are missing: %v\n", err)
		exit(2)
	}
}

// mimeChart marks an output whose SVG our renderer in JupyterLab is to show,
// since it answers the mouse, and shows pictures of notebooks that nobody trusts.
const mimeChart protocol.MIMEType = "application/vnd.faultline.chart+json"

// Show shows pictures, one below the other. They appear as SVG, which is interactive in
// Faultline's JupyterLab, or as one line of text where pictures cannot be shown. If a
// picture has an error, Show displays the error and ends the cell's program with exit code
// 2.
func Show(pictures ...*chart.Picture) {
	if live.Asked() {
		return
	}
	for _, p := range pictures {
		b, err := playable(p, p.Recording())
		if err != nil {
			fail(err)
			return
		}
		send(b)
	}
}

// playable returns a picture in the forms that are sent. Our JupyterLab shows the
// recording in place of the picture, unless it is empty.
func playable(p *chart.Picture, recording string) (Output, error) {
	svg, err := p.SVG()
	if err != nil {
		return nil, err
	}
	output := Output{protocol.MIMEImageSVG: string(svg), protocol.MIMETextPlain: p.Text()}
	if recording != "" {
		output[live.ClusterMIME] = recording
	} else {
		output[mimeChart] = live.PictureMark(live.NarrowSVG(p))
	}
	return output, nil
}

// fail shows an error where the output was expected, repeats it on stderr, and
// ends the program.
func fail(err error) {
	if inNotebook {
		send(Output{
			protocol.MIMETextHTML: `<p style="border-left:4px solid #d55e00;padding:4px 10px;background:#fdf3ec;color:#222">` +
				`<b>Nothing to show.</b> ` + html.EscapeString(err.Error()) + `</p>`,
			protocol.MIMETextPlain: err.Error(),
		})
	}
	fmt.Fprintln(os.Stderr, err)
	exit(2)
}
