package nb

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"errors"
	"io"
	"maps"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/janpfeifer/gonb/gonbui/protocol"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/sim"
)

// capture runs f as outside a notebook; it returns what f prints and the exit
// code it asks for, −1 if none.
func capture(t *testing.T, f func()) (out string, code int) {
	t.Helper()
	var buffer bytes.Buffer
	oldOut, oldExit := stdout, exit
	defer func() { stdout, exit = oldOut, oldExit }()
	code = -1
	stdout, exit = &buffer, func(c int) { code = c }
	f()
	return buffer.String(), code
}

func line() *chart.Picture {
	return chart.Lines(chart.Spec{Title: "It grows"}, chart.Series{Name: "a", X: []float64{1, 2}, Y: []float64{1, 3}})
}

func TestShow(t *testing.T) {
	out, code := capture(t, func() { Show(line(), line()) })
	if strings.Count(out, "It grows. ") != 2 || code != -1 {
		t.Errorf("two pictures print %q and exit with %d", out, code)
	}
	for want, p := range map[string]*chart.Picture{
		"nil": nil, "no data": chart.Lines(chart.Spec{}, chart.Series{}), "it rained": chart.Failed(errors.New("it rained")),
	} {
		var out string
		var code int
		stderr := stderrOf(t, func() { out, code = capture(t, func() { Show(p, line()) }) })
		if code != 2 || out != "" || !strings.Contains(stderr, want) || strings.Count(stderr, "\n") != 1 {
			t.Errorf("got stdout %q, stderr %q and exit code %d, want one sentence with %q and 2", out, stderr, code, want)
		}
	}
}

func stderrOf(t *testing.T, f func()) string {
	t.Helper()
	old := os.Stderr
	defer func() { os.Stderr = old }()
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	os.Stderr = w
	f()
	w.Close()
	text, err := io.ReadAll(r)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestForms(t *testing.T) {
	b, err := playable(line(), "")
	if err != nil {
		t.Fatal(err)
	}
	if len(b) != 3 || !json.Valid([]byte(b[mimeChart])) || !strings.HasPrefix(b[protocol.MIMEImageSVG], "<svg ") || b[protocol.MIMETextPlain] != line().Text() {
		t.Errorf("the output is %.60q", b)
	}
	again, err := playable(line(), "")
	if err != nil || !maps.Equal(b, again) {
		t.Errorf("the same chart is sent differently the second time (%v)", err)
	}
}

func TestTable(t *testing.T) {
	out, code := capture(t, func() {
		Table([]string{"loss", "sends", "how"}, Row{0.1, 1.23456789, "fine"}, Row{12.5, 7}, Row{nil, time.Second, "<b>\n&"})
	})
	want := `loss  sends  how
────  ─────  ─────
0.1   1.235  fine
12.5      7
         1s  <b> &
`
	if out != want || code != -1 {
		t.Errorf("got\n%s\nwant\n%s", out, want)
	}
	_, code = capture(t, func() { stderrOf(t, func() { Table([]string{"a"}, Row{1, 2}) }) })
	if code != 2 {
		t.Errorf("a row that is too long exits with %d", code)
	}
	page := htmlTable([]string{"<i>"}, [][]string{{"a&b"}}, []bool{true})
	if !strings.Contains(page, "&lt;i&gt;") || !strings.Contains(page, "a&amp;b") || !strings.Contains(page, "text-align:right") {
		t.Error(page)
	}
	wellFormed(t, page)
}

func wellFormed(t *testing.T, page string) {
	t.Helper()
	d := xml.NewDecoder(strings.NewReader(page))
	for {
		if _, err := d.Token(); err == io.EOF {
			return
		} else if err != nil {
			t.Fatalf("%v in %s", err, page)
		}
	}
}

func run(events int) *sim.Trace {
	trace := &sim.Trace{Names: []string{"ann", "bob"}, Seed: 7}
	for i := range events {
		trace.Events = append(trace.Events, sim.Event{At: time.Duration(i) * time.Millisecond, Kind: sim.EventTimer, Node: sim.ID(i % 2), Text: "tick"})
	}
	return trace
}

func TestMarkdown(t *testing.T) {
	if out, _ := capture(t, func() { Markdown("**50 %** are lost") }); out != "**50 %** are lost\n" {
		t.Errorf("got %q", out)
	}
}

func report() check.Report {
	return check.Report{Exercise: "03a-exactly-once", Results: []check.Result{
		{Name: "perfect", Points: 2, Passed: true, Message: "Every deposit took effect once."},
		{
			Name: "loss", Points: 3, Seed: 17, At: 40 * time.Millisecond, Trace: run(60), Hint: "Who sends again what was <lost>?",
			Message: "A message for people, which nothing parses.", Happened: "ann's deposit took no effect. More follows.",
		},
		{Name: "copies", Points: 5, Seed: 4, At: 2, Trace: run(9), Message: "Another failure."},
	}}
}

// TestFailure: the failing run's diagram marks the failure with its sentence
// and shows as many events before it as can be read.
func TestFailure(t *testing.T) {
	long := check.Result{Name: "loss", Seed: 3, At: 900 * time.Millisecond, Trace: run(400)}
	long.Fail("war", "Peace.")
	p := failure(long)
	svg, err := p.SVG()
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(svg), ">War</text>") {
		t.Error("the failure is not marked with its sentence")
	}
	plain, err := chart.SpaceTime(long.Trace, chart.View{Title: p.Title(), Failure: chart.Failure{At: long.At, Text: "War"}}).SVG()
	if err != nil || !bytes.Equal(svg, plain) {
		t.Errorf("not as many events are shown as can be read: %v", err)
	}
}

func TestACardStatesAFailureOnceAndFoldsAGuess(t *testing.T) {
	failed := check.Result{Name: "loss", Points: 3, Seed: 17, At: 40 * time.Millisecond, Recording: "{}",
		Hint: "Client has no Receive. " + live.Guess + "Set a <timer>."}
	failed.Fail("A deposit is missing.", "Every deposit is made.")
	v := Verdict{Report: check.Report{Exercise: "x", Results: []check.Result{failed}}, Replay: "grade x"}
	for _, once := range []string{"A deposit is missing.", "40ms", "Seed 17", "grade x --seed 17"} {
		if strings.Count(v.HTML(), once) != 1 || strings.Count(v.text(), once) != 1 {
			t.Errorf("%q must occur once in\n%s\nand in\n%s", once, v.HTML(), v.text())
		}
	}
	shown, folded, _ := strings.Cut(v.HTML(), guessTitle+"</summary>")
	if !strings.Contains(shown, "Client has no Receive.") || strings.Contains(shown, "timer") || !strings.HasPrefix(folded, "Set a &lt;timer&gt;.</details>") {
		t.Errorf("the guess is not folded: %s", v.HTML())
	}
	wellFormed(t, v.HTML())
}

func TestCard(t *testing.T) {
	var out string
	var code int
	if said := stderrOf(t, func() { out, code = capture(t, func() { Card(report()) }) }); said != "not passed: loss, copies\n" {
		t.Errorf("stderr, by which nbgrader knows a failure, says %q", said)
	}
	for _, want := range []string{
		"03a-exactly-once: 2 of 10 points", "✓ perfect", "✗ loss", "0/3", "Hint: Who sends again",
		"Check loss fails in the run with seed 17. Space-time diagram of 2 processes", "At 40ms: ann's deposit took no effect.",
	} {
		if !strings.Contains(out, want) {
			t.Errorf("no %q in\n%s", want, out)
		}
	}
	if strings.Count(out, "Space-time diagram") != 1 || code != -1 {
		t.Errorf("want one diagram and no exit (%d):\n%s", code, out)
	}
	page := Verdict{Report: report()}.HTML()
	if strings.Contains(out+page, "terminal") {
		t.Errorf("the card sends the student to a terminal:\n%s", out)
	}
	wellFormed(t, page)
	if strings.Contains(page, "background") {
		t.Error("the card brings a background of its own, on which a dark theme's letters are lost")
	}
	if !strings.Contains(page, "&lt;lost&gt;") || strings.Count(page, "✗ failed") != 2 {
		t.Error(page)
	}
	good := report()
	good.Results = good.Results[:1]
	if said := stderrOf(t, func() { out, _ = capture(t, func() { Card(good) }) }); said != "" || !strings.Contains(out, "all 2 points") || strings.Contains(out, "diagram") {
		t.Errorf("a full score prints %q, and on stderr %q", out, said)
	}
	good.Skipped, good.Results[0].Printed = 2, "<b>hello"
	if page := (Verdict{Report: good, Public: true}).HTML(); !strings.Contains(page, "this step passed (2 points)") || !strings.Contains(page, "&lt;b&gt;hello</pre></details>") {
		t.Errorf("the card of one step that printed something is %s", page)
	}
	if out, _ := capture(t, func() { Card(check.Report{Exercise: "x"}) }); !strings.Contains(out, "no check ran") {
		t.Errorf("an empty report prints %q", out)
	}
}
