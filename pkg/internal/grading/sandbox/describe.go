package sandbox

import (
	"context"
	"encoding/json"
	"io"
	"os"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/fields"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/lab/linked/guest"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The limits of what a guest may say about one value. Honest guests stay below them.
const (
	describedRows = 700
	describedText = 256 // bytes of a name or a text
)

// failedCheck is a check that has failed, and its verdict.
type failedCheck struct {
	check   exercise.Check
	verdict Verdict
}

// debug answers once more for the first check that failed, now with its recording.
// All verdicts have been sent by then, so nothing that the guest does here changes one.
func (p *Program) debug(ctx context.Context, e *exercise.Exercise, solution exercise.Codes, o order, answers io.Writer) error {
	f := *p.failed
	v := p.replay(e, solution, f)
	if o.Lean && p.departed { // describing needs one of the cold functions
		whole, err := loadFile(ctx, o.WASM, o.Compiled)
		if err != nil {
			return err
		}
		whole.box = p.box
		v = whole.replay(e, solution, f)
	}
	return json.NewEncoder(answers).Encode(v)
}

func (p *Program) replay(e *exercise.Exercise, solution exercise.Codes, f failedCheck) Verdict {
	c, v := f.check, f.verdict
	c.Run = func(s exercise.Submission, seed uint64, record bool) exercise.Outcome {
		defer p.EndRun(context.Background())
		if lines.Source == "" {
			lines.Source = p.source()
		}
		return f.check.Run(s, seed, record)
	}
	p.echo = true
	c.Replay(exercise.Submission{Nodes: p.Nodes(e.Roles), Codes: p.Codes(e.Functions), Solution: solution}, &v.Result)
	v.Printed = v.Result.Printed
	v.Drawing, _ = nb.Failure(v.Result) // a verdict without its picture is one still
	return v
}

// echo passes on what a guest prints, as text, to where Check.Replay captures it.
func echo(printed []byte) { _, _ = os.Stdout.WriteString(shownLines(string(printed))) }

// DescribeFields returns what the guest says about the fields of its node.
func (p *proxy) DescribeFields(names []string) fields.Description {
	if _, rows, ok := p.program.describe(p.inst, names, sim.Opaque{}); ok {
		return rows
	}
	return fields.Description{{Parent: -1, Name: "fields", Text: "cannot be read at this moment"}}
}

// DescribeValue returns what the guest says about a value of one of its own types.
// It asks the instance that computes functions, which outlives the node's crashes.
func (p *proxy) DescribeValue(names []string, value sim.Opaque) (string, fields.Description) {
	run := p.program.run
	if run.functions == nil {
		run.functions, _ = p.program.take() // an instance that has not started is not asked
	}
	line, rows, _ := p.program.describe(run.functions, names, value)
	return line, rows
}

// describe calls guest.Describer.
func (p *Program) describe(i *instance, names []string, value sim.Opaque) (line string, rows fields.Description, ok bool) {
	if i == nil || i.function == nil || i.failed || i.closed {
		return "", nil, false
	}
	p.box.enter(0, guest.Describer, happening{kind: guest.EventCall}, 0)
	defer p.box.leave()
	argument := guest.AppendText(guest.AppendText(nil, value.Type), value.Data)
	for _, name := range names {
		argument = guest.AppendText(argument, name)
	}
	packed, err := i.apply(context.Background(), guest.AppendText(guest.AppendText(nil, guest.Describer), argument))
	if err != nil {
		p.departed = true
		return "", nil, false
	}
	if packed, err = answer(guest.Describer, packed); err != nil {
		return "", nil, false
	}
	return readDescription(packed)
}

// readDescription unpacks a guest's description, within the limits.
func readDescription(packed []byte) (line string, rows fields.Description, ok bool) {
	in := &guest.Cutter{Data: packed}
	next := func() string { return Shown(fields.Shorten(in.Text(), describedText)) }
	line = next()
	for len(in.Data) > 0 && in.Err == nil && len(rows) < describedRows {
		row := fields.Entry{Parent: int(in.Number()), Name: next(), Text: next()}
		if row.Parent < -1 || row.Parent >= len(rows) {
			return "", nil, false
		}
		rows = append(rows, row)
	}
	if in.Err != nil {
		return "", nil, false
	}
	return line, rows, true
}
