package nb

import (
	"cmp"
	"encoding/json"
	"fmt"
	"html"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/janpfeifer/gonb/gonbui/protocol"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

// Card shows the verdict on an exercise, with the points for each check. For the first
// failed check, it shows what happened, any hint or folded guess, and the end of what the code printed.
// Below the card, the debugger opens at the moment of that failure. A front end without
// the debugger shows a diagram of the events that led to it.
//
// Card also reports failures on stderr, because nbgrader treats a check cell as passed if
// it writes nothing there. Faultline's kernel suppresses all other output to stderr in
// such a cell. It treats a check cell that ends without a card as failed, and reports
// partial points to nbgrader.
func Card(r check.Report) {
	if os.Getenv(live.Stubbed) != "" {
		r.Results = slices.Clone(r.Results)
		for i, c := range r.Results {
			if !c.Passed {
				r.Results[i] = check.Result{Name: c.Name, Points: c.Points, Message: live.CompileFirst}
			}
		}
	}
	v := Verdict{Report: r, Public: true}
	card := v.card()
	card[mimeVerdict] = fmt.Sprintf("%d/%d", r.Score(), r.Max())
	send(card)
	if !r.Passed() {
		fmt.Fprintln(os.Stderr, wording.NotPassed, strings.Join(failed(r), ", "))
	}
	if f := firstFailed(r); f != nil && !live.Asked() {
		if output, err := Failure(*f); err != nil {
			fail(err)
		} else if output != nil {
			send(output)
		}
	}
}

// mimeVerdict marks a display as a card for our kernel, which takes the mark off.
const mimeVerdict protocol.MIMEType = "application/vnd.faultline.verdict"

// Verdict is the content of a card.
type Verdict struct {
	check.Report
	// Problem explains why the checks did not run. It is empty if they did.
	Problem string
	// Replay is the command that runs the checks again, for pages outside a notebook. The card
	// appends a seed to it. If it is empty, the card shows no command.
	Replay string
	// Public is true if these are the public checks, which students can run themselves.
	Public bool
}

// Show shows the card, without a diagram.
func (v Verdict) Show() { send(v.card()) }

func (v Verdict) card() Output {
	data := live.Verdict{Checks: []live.Check{}}
	if v.Problem == "" {
		for _, c := range v.Results {
			pointer := cmp.Or(live.PointerIn(c.Hint), pointerToRule(c))
			if c.Message == live.CompileFirst {
				pointer = live.CompileFirst
			}
			data.Checks = append(data.Checks, live.Check{Name: c.Name, Points: c.Points, Passed: c.Passed, Pointer: pointer})
		}
	}
	encoded, _ := json.Marshal(data) // its fields cannot fail
	return Output{protocol.MIMETextHTML: earlierPart.ReplaceAllString(v.HTML(), `$1<a href="$2">$2</a>`), protocol.MIMETextPlain: v.text(), live.VerdictMIME: string(encoded)}
}

// remarkOn returns what the message of a failed check adds after what was expected, or "".
func remarkOn(c check.Result) string {
	_, remark, _ := strings.Cut(c.Message, wording.Expected+" "+c.Expected+" ")
	return remark
}

// pointerToRule returns the first hint for a check that has broken an earlier step's rule, or "".
func pointerToRule(c check.Result) string {
	remark := remarkOn(c)
	if !strings.HasPrefix(remark, live.EarlierRule) {
		return ""
	}
	return remark + " " + c.Expected + " Read that step again. Then look at its code, and at all that you have " +
		"written since: which lines could break this rule, and which case is not handled yet?"
}

// earlierPart finds the notebook to which a hint of the project leads. In a notebook, its name becomes a link.
var earlierPart = regexp.MustCompile("(" + wording.OpenPart + "|" + wording.ChecksOfPart + `)(20a-ledger\.ipynb)`)

// Failure returns the output that Card shows for a failed check, or nil if nothing was
// recorded. It is for a program that runs the checks on behalf of another.
func Failure(f check.Result) (Output, error) {
	if f.Trace == nil || len(f.Trace.Events) == 0 {
		return nil, nil
	}
	return playable(failure(f), f.Recording)
}

// failure is the failing run as a diagram that ends soon after the failure.
func failure(f check.Result) *chart.Picture {
	view := chart.View{
		Title:   fmt.Sprintf("Check %s fails in the run with seed %d", f.Name, f.Seed),
		Failure: chart.Failure{At: f.At, Text: caption(f)},
	}
	return chart.SpaceTime(cluster.WithoutScript(*f.Trace), view)
}

func failed(r check.Report) (names []string) {
	for _, c := range r.Results {
		if !c.Passed {
			names = append(names, c.Name)
		}
	}
	return names
}

func firstFailed(r check.Report) *check.Result {
	for i := range r.Results {
		if !r.Results[i].Passed {
			return &r.Results[i]
		}
	}
	return nil
}

// caption returns the first sentence of what happened. A result that was not made
// with Fail has only its Message.
func caption(f check.Result) string {
	message := cmp.Or(f.Happened, f.Message)
	if i := strings.Index(message, ". "); i >= 0 {
		return message[:i+1]
	}
	return message
}

// again says how to see the failing run again; quote sets off the command.
func (v Verdict) again(f check.Result, quote func(string) string) string {
	if v.Replay == "" || f.Seed == 0 || wording.OfFunctions(f.Happened, f.Message) {
		return ""
	}
	return "To replay the failing run, run this in a terminal: " + quote(fmt.Sprintf("%s --seed %d", v.Replay, f.Seed))
}

func asCode(text string) string { return "<code>" + html.EscapeString(text) + "</code>" }

// withCode returns a message as HTML, with the quoted lines of a panic's calls as code.
func withCode(message string) string {
	var b strings.Builder
	for {
		before, rest, _ := strings.Cut(message, ": `")
		code, after, quoted := strings.Cut(rest, "`)")
		if !quoted {
			return b.String() + html.EscapeString(message)
		}
		b.WriteString(html.EscapeString(before) + ": " + asCode(code) + ")")
		message = after
	}
}

func (v Verdict) heading() string {
	switch {
	case v.Problem != "":
		return v.Exercise + ": not judged"
	case len(v.Results) == 0:
		return v.Exercise + ": no check ran"
	case v.Passed() && v.Skipped > 0:
		return fmt.Sprintf("%s: this step passed (%d points)", v.Exercise, v.Max())
	case v.Passed() && v.Public:
		return fmt.Sprintf("%s: all %d points of the public checks", v.Exercise, v.Max())
	case v.Passed():
		return fmt.Sprintf("%s: all %d points", v.Exercise, v.Max())
	}
	return fmt.Sprintf("%s: %d of %d points", v.Exercise, v.Score(), v.Max())
}

func (v Verdict) text() string {
	lines := []string{v.heading()}
	if v.Problem != "" {
		return lines[0] + "\n" + v.Problem
	}
	for _, c := range v.Results {
		sign, got := "✗", 0
		if c.Passed {
			sign, got = "✓", c.Points
		}
		lines = append(lines, fmt.Sprintf("  %s %-20s %3d/%d  %s", sign, c.Name, got, c.Points, oneLine(c.Message)))
	}
	if f := firstFailed(v.Report); f != nil {
		if f.Hint != "" {
			lines = append(lines, "Hint: "+oneLine(f.Hint))
		}
		if again := v.again(*f, strings.TrimSpace); again != "" {
			lines = append(lines, again)
		}
	}
	if title, printed := v.printed(); printed != "" {
		lines = append(lines, title+":", printed)
	}
	return strings.Join(lines, "\n")
}

// printed returns what the code printed in the failing run or, if there is none, in a run that passed.
func (v Verdict) printed() (title, text string) {
	if f := firstFailed(v.Report); f != nil {
		return "The end of what your code printed in the failing run", f.Printed
	}
	for _, c := range v.Results {
		if c.Printed != "" {
			return "The end of what your code printed in the last run of the check " + c.Name, c.Printed
		}
	}
	return "", ""
}

func oneLine(s string) string { return strings.Join(strings.Fields(s), " ") }

// HTML returns the card as HTML. All text that comes from the submission is escaped.
func (v Verdict) HTML() string {
	colour := "#d55e00"
	if v.Problem == "" && v.Passed() {
		colour = "#009e73"
	}
	var b strings.Builder
	fmt.Fprintf(&b, `<div style="border-left:5px solid %s;padding:2px 12px"><p style="font-size:16px;margin:6px 0"><b>%s</b></p>`,
		colour, html.EscapeString(v.heading()))
	if v.Problem != "" {
		fmt.Fprintf(&b, `<p style="margin:6px 0;white-space:pre-wrap">%s</p></div>`, html.EscapeString(v.Problem))
		return b.String()
	}
	b.WriteString(`<table style="` + tableStyle + `"><tbody>`)
	for i, c := range v.Results {
		b.WriteString(resultHTML(c, messageHTML(c, v.Results[:i])))
	}
	b.WriteString("</tbody></table>")
	if f := firstFailed(v.Report); f != nil {
		hint, guess, guessed := strings.Cut(f.Hint, live.Guess)
		if hint != "" {
			fmt.Fprintf(&b, `<p style="margin:6px 0"><b>Hint.</b> %s</p>`, html.EscapeString(hint))
		}
		if guessed {
			fmt.Fprintf(&b, `<details class="faultline-likely" style="margin:6px 0"><summary style="cursor:pointer">%s</summary>%s</details>`,
				guessTitle, html.EscapeString(guess))
		}
		if again := v.again(*f, asCode); again != "" {
			fmt.Fprintf(&b, `<p style="margin:6px 0">%s</p>`, again)
		}
	}
	if title, printed := v.printed(); printed != "" {
		fmt.Fprintf(&b, `<details class="faultline-printed" style="margin:6px 0"><summary style="cursor:pointer">%s</summary><pre style="margin:4px 0;white-space:pre-wrap">%s</pre></details>`,
			html.EscapeString(title), html.EscapeString(printed))
	}
	b.WriteString("</div>")
	return b.String()
}

// guessTitle is all that a card shows of a guess until it is unfolded. A guess names the
// mistake, whereas the hints only lead towards it.
const guessTitle = "A guess at your mistake (it may give away the answer)"

// resultHTML takes its colours from the theme of our JupyterLab. No single colour can
// be read on both light and dark pages, so elsewhere it uses the colour of the text.
func resultHTML(c check.Result, message string) string {
	class, sign, colour, got := "faultline-failed", "✗ failed", "var(--faultline-error,currentColor)", 0
	if c.Passed {
		class, sign, colour, got = "faultline-passed", "✓ passed", "var(--faultline-success,currentColor)", c.Points
	}
	return fmt.Sprintf(`<tr class="%s"><td style="%sleft;color:%s;white-space:nowrap"><b>%s</b></td><td style="%sleft;white-space:nowrap"><b>%s</b></td>`+
		`<td style="%sright;white-space:nowrap">%d / %d</td><td style="%sleft">%s</td></tr>`,
		class, cellStyle, colour, sign, cellStyle, html.EscapeString(c.Name), cellStyle, got, c.Points, cellStyle, message)
}

// messageHTML shows what happened in a failed check, unless an earlier row has said the same.
// It folds the seed and the check's description.
func messageHTML(c check.Result, earlier []check.Result) string {
	details, isSplit := strings.CutPrefix(c.Message, c.Happened)
	if c.Passed || c.Happened == "" || !isSplit {
		return withCode(c.Message)
	}
	shown := withCode(c.Happened)
	if i := slices.IndexFunc(earlier, func(e check.Result) bool { return e.Happened == c.Happened }); i >= 0 {
		shown = "It fails in the same way as " + html.EscapeString(earlier[i].Name) + "."
	} else if first := caption(c); !strings.Contains(first, "`") { // quoted code may contain a full stop
		shown = "<b>" + html.EscapeString(first) + "</b>" + withCode(c.Happened[len(first):])
	}
	if remark := remarkOn(c); remark != "" {
		shown += " " + html.EscapeString(remark)
		details = strings.TrimSuffix(details, " "+remark)
	}
	return shown + `<details><summary style="cursor:pointer">About this check</summary>` + html.EscapeString(details) + "</details>"
}
