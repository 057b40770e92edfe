package repeat

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

type cellFunc func(ctx context.Context, in live.Input, stdout, stderr io.Writer) error

func programOf(cell string, run cellFunc) Program {
	return Program{Cell: cell, Time: time.Minute, Run: func(ctx context.Context, input string, stdout, stderr io.Writer) error {
		var in live.Input
		if err := json.Unmarshal([]byte(input), &in); err != nil {
			return err
		}
		return run(ctx, in, stdout, stderr)
	}}
}

func replyTo(t *testing.T, p Program, in live.Input) string {
	t.Helper()
	var ps Programs
	ps.Keep(p)
	reply, err := json.Marshal(ps.Begin(t.Context(), Request{Cell: p.Cell, Input: in})())
	if err != nil {
		t.Fatal(err)
	}
	return string(reply)
}

func endless(ctx context.Context, _ live.Input, _, _ io.Writer) error {
	<-ctx.Done()
	return program.Exited("signal: killed")
}

func TestPrintsAndDisplaysKeepTheirOrder(t *testing.T) {
	const want = `{"outputs":[{"name":"stdout","output_type":"stream","text":"loss 0.3\nno line break"},` +
		`{"data":{"text/plain":"picture"},"metadata":{},"output_type":"display_data"},{"name":"stdout","output_type":"stream","text":"end"}],"status":"ok"}`
	for _, size := range []int{1, 7, 1000} { // a pipe may cut the output anywhere
		got := replyTo(t, programOf("a", func(_ context.Context, in live.Input, stdout, _ io.Writer) error {
			text := "loss " + in.Values["loss"] + "\nno line break" + in.Marker + `D{"text/plain":"picture"}` + "\nend"
			for ; text != ""; text = text[min(size, len(text)):] {
				io.WriteString(stdout, text[:min(size, len(text))])
			}
			return nil
		}), live.Input{Values: map[string]string{"loss": "0.3"}})
		if got != want {
			t.Errorf("in pieces of %d bytes: %s", size, got)
		}
	}
}

func TestRepeatsHaveTheLimitsOfACell(t *testing.T) {
	slow := programOf("a", endless)
	slow.Time = time.Millisecond
	for want, p := range map[string]Program{
		"ran for more than 1ms": slow,
		"printed more than 8 MB": programOf("a", func(ctx context.Context, _ live.Input, stdout, _ io.Writer) error {
			for ctx.Err() == nil {
				io.WriteString(stdout, strings.Repeat("x", 4096))
			}
			return nil
		}),
		"showed more than 300 things": programOf("a", func(ctx context.Context, in live.Input, stdout, _ io.Writer) error {
			for ctx.Err() == nil {
				io.WriteString(stdout, in.Marker+"D{}\n")
			}
			return nil
		}),
		"the loss must be below 1": programOf("a", func(_ context.Context, _ live.Input, _, stderr io.Writer) error {
			fmt.Fprintln(stderr, "the loss must be below 1")
			return program.Exited("exit status 2")
		}),
	} {
		if got := replyTo(t, p, live.Input{}); !strings.Contains(got, want) || !strings.Contains(got, `"status":"error"`) {
			t.Errorf("want an error with %q, got %.200s", want, got)
		}
	}
	huge := live.Input{Key: "cluster 1", Question: json.RawMessage(`"` + strings.Repeat("x", maxQuestion) + `"`)}
	if got := replyTo(t, slow, huge); !strings.Contains(got, "more than 120 KB") {
		t.Errorf("a huge question gets %s", got)
	}
}

func TestAQuestionGetsOnlyItsAnswer(t *testing.T) {
	p := programOf("a", func(_ context.Context, in live.Input, stdout, _ io.Writer) error {
		if fmt.Fprintln(stdout, "printed"); in.Key == "cluster 1" {
			fmt.Fprintf(stdout, "%sA[%s]\n", in.Marker, in.Question)
		}
		return nil
	})
	if got := replyTo(t, p, live.Input{Key: "cluster 1", Question: json.RawMessage("7")}); got != `{"answer":"[7]\n","status":"ok"}` {
		t.Error(got)
	}
	if got := replyTo(t, p, live.Input{Key: "cluster 2"}); !strings.Contains(got, "does not show cluster 2") {
		t.Error(got)
	}
}

func TestRepeatsAreStopped(t *testing.T) {
	var ps Programs
	ps.Keep(programOf("a", endless))
	first, viewer := ps.Begin(t.Context(), Request{Cell: "a"}), ps.Begin(t.Context(), Request{Cell: "a", Input: live.Input{Key: "cluster 1"}})
	second := ps.Begin(t.Context(), Request{Cell: "a"})
	if reply := first(); reply["status"] != "aborted" {
		t.Errorf("a repeat that was replaced: %v", reply)
	}
	ps.Interrupt()
	for _, reply := range []map[string]any{second(), viewer()} {
		if reply["evalue"] != "The run was interrupted." {
			t.Errorf("a repeat that was interrupted: %v", reply)
		}
	}
}

func TestTheLeastRecentlyUsedProgramIsReleased(t *testing.T) {
	var ps Programs
	var released []int
	for i := range maxPrograms + 1 {
		p := programOf(fmt.Sprint(i), func(context.Context, live.Input, io.Writer, io.Writer) error { return nil })
		p.Release = func() { released = append(released, i) }
		ps.Keep(p)
		ps.Begin(t.Context(), Request{Cell: "0"})()
	}
	if reply := ps.Begin(t.Context(), Request{Cell: "1"})(); reply["status"] != "missing" || fmt.Sprint(released) != "[1]" {
		t.Errorf("released %v; cell 1 gets %v", released, reply)
	}
}

// After a reload, the page may show an earlier execution of the cell than the one that is kept.
func TestARepeatBelongsToTheExecutionThatIsShown(t *testing.T) {
	var ps Programs
	ps.Keep(Program{Cell: "a", Number: 7, Time: time.Minute, Notes: []string{"a warning"}, Run: func(context.Context, string, io.Writer, io.Writer) error { return nil }})
	const shown = "map[outputs:[map[name:stderr output_type:stream text:a warning\n]] status:ok]"
	for count, want := range map[int]string{0: shown, 7: shown, 6: "map[status:missing]"} {
		if got := fmt.Sprint(ps.Begin(t.Context(), Request{Cell: "a", Count: count})()); got != want {
			t.Errorf("for execution %d, the reply is %q, want %q", count, got, want)
		}
	}
}
