package cli

import (
	"bufio"
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/export"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

func TestTraceMisuseIsOneSentence(t *testing.T) {
	dir := t.TempDir()
	for args, want := range map[string]string{
		"trace":                                                 "trace needs an experiment: choose from ack-chain",
		"trace retransmitt":                                     "there is no experiment \"retransmitt\" (did you mean retransmit?)",
		"trace retransmit cristian":                             "trace takes one experiment, not 2",
		"trace retransmit --set los=.3":                         "did you mean loss?",
		"trace retransmit --set loss=2":                         "loss is a number from 0 to 0.95, not 2",
		"trace retransmit --seed -1":                            "seed",
		"trace retransmit --format pdf":                         "choose from text, jsonl, shiviz, perfetto, svg, png, html",
		"trace retransmit --out x.pdf":                          "cannot tell the format from the name x.pdf: give --format, or a name that ends in .txt",
		"trace retransmit --out " + dir + "/no/x.svg":           "cannot write",
		"trace retransmit --out " + dir + " --format svg":       "it is not a file",
		"trace retransmit --from soon":                          "--from is \"soon\": give a time within the run",
		"trace retransmit --to -1s":                             "--to is \"-1s\": give a time within the run",
		"trace retransmit --to 0s":                              "make --to later than --from",
		"trace retransmit --from 2s --to 1s":                    "nothing is between --from 2s and --to 1s",
		"trace retransmit --from 5h":                            "no event is left: the run's",
		"trace retransmit --process server,n9":                  "there is no process \"n9\" in this run: choose from server, client",
		"trace retransmit --process 2":                          "there is no process \"2\"",
		"trace retransmit --steps":                              "--steps is for pictures, but text is not a picture format",
		"trace retransmit --clocks":                             "--clocks is for pictures, but text is not a picture format: choose svg, png or html",
		"trace retransmit --bound 1s --format jsonl":            "--bound is for pictures, but jsonl is not a picture format",
		"trace retransmit --no-folds --format perfetto":         "--no-folds is for pictures",
		"trace retransmit --stamps lamport":                     "--stamps is for pictures",
		"trace retransmit --stamps scalar --format svg":         "--stamps is \"scalar\": choose lamport or vector",
		"trace retransmit --stamps= --format svg":               "choose lamport or vector",
		"trace retransmit --bound 0s --format svg":              "--bound is 0s: give the longest allowed message delay",
		"trace retransmit --bound soon --format svg":            "--bound",
		"trace retransmit --steps --stamps vector --format svg": "--stamps is for a space-time diagram: leave out --stamps or --steps",
		"trace retransmit --steps --no-folds --format svg":      "--no-folds is for a space-time diagram",
		"trace retransmit --limit 0":                            "ask for at least one event",
		"trace cristian --set least=60":                         "make most the larger",
		"trace " + dir + "/no.jsonl":                            "no such file",
		"trace no.jsonl --seed 3":                               "--seed is for a new run",
	} {
		code, out, errs := call(strings.Fields(args)...)
		if code != 2 || out != "" || !strings.Contains(errs, want) || strings.Count(errs, "\n") != 1 {
			t.Errorf("faultline %s: exit %d, stdout %q, stderr %q; want one sentence with %q", args, code, out, errs, want)
		}
	}
	if left, _ := os.ReadDir(dir); len(left) > 0 {
		t.Errorf("files are left: %v", left)
	}
}

// Every experiment that simulates has a trace, and one of them has it in every
// format, the same on stdout as in a file that is named so; another says that
// it simulates nothing.
func TestTraceInEveryFormat(t *testing.T) {
	sample.Slow(t)
	dir := t.TempDir()
	for i, e := range experiment.All() {
		want, err := experiment.Trace(e.Name, nil, 3)
		if err != nil {
			code, out, errs := call("trace", e.Name, "--seed", "3")
			if code != 2 || out != "" || !strings.Contains(errs, "does not simulate any processes") || strings.Count(errs, "\n") != 1 {
				t.Errorf("faultline trace %s: exit %d, %q, %q", e.Name, code, out, errs)
			}
			continue
		}
		formats := traceFormats
		if e.Name != "retransmit" { // one each: they take turns
			formats = traceFormats[i%len(traceFormats):][:1]
		}
		for _, format := range formats {
			path := filepath.Join(dir, e.Name+format.endings[0])
			mustCall(t, "trace", e.Name, "--seed", "3", "--out", path)
			data, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			if e.Name == "retransmit" {
				if out := mustCall(t, "trace", e.Name, "--seed", "3", "--format", format.name); out != string(data) {
					t.Errorf("%s: stdout has %d bytes, the file %d", path, len(out), len(data))
				}
			}
			checkTrace(t, want, e.Name, format.name, data)
		}
	}
	if left, _ := filepath.Glob(filepath.Join(dir, ".*")); len(left) > 0 {
		t.Errorf("temporary files are left: %v", left)
	}
}

func checkTrace(t *testing.T, want *sim.Trace, name, format string, data []byte) {
	t.Helper()
	good := false
	switch format {
	case "text":
		good = strings.HasPrefix(string(data), name+", seed 3: ") && bytes.Count(data, []byte("\n")) == len(want.Events)+2
	case "jsonl":
		back, err := sim.ReadTrace(bytes.NewReader(data))
		if err != nil {
			t.Fatal(err)
		}
		var again bytes.Buffer
		err = back.WriteJSON(&again)
		good = err == nil && bytes.Equal(again.Bytes(), data) && len(back.Events) == len(want.Events)
	case "shiviz":
		good = strings.HasPrefix(string(data), export.ShiVizParser+"\n\n")
	case "perfetto":
		good = data[0] == 0x0a && bytes.Contains(data, []byte("messages in flight"))
	case "html":
		good = checkPage(t, string(data))
	default:
		checkPicture(t, name, format, data)
		good = true
	}
	if !good {
		t.Errorf("%s: a poor %s: %.300q", name, format, data)
	}
}

// A trace from a file is the trace that was written.
func TestTraceReadsAFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), "retransmit.jsonl")
	mustCall(t, "trace", "retransmit", "--seed", "3", "--out", file)
	for _, format := range traceFormats {
		args := []string{"--to", "200ms", "--format", format.name}
		want := mustCall(t, append([]string{"trace", "retransmit", "--seed", "3"}, args...)...)
		got := mustCall(t, append([]string{"trace", file}, args...)...)
		if format.name != "html" && got != want { // a page says where the run is from
			t.Errorf("%s: %d bytes from the file, %d from the run", format.name, len(got), len(want))
		}
	}
}

func TestTraceSelects(t *testing.T) {
	want, err := experiment.Trace("retransmit", experiment.Set{"loss": 0.3}, 9)
	if err != nil {
		t.Fatal(err)
	}
	for args, s := range map[string]sim.Selection{
		"":                          {},
		"--from 200ms":              {From: 200 * time.Millisecond},
		"--from 100ms --to 500ms":   {From: 100 * time.Millisecond, Before: 500*time.Millisecond + 1},
		"--limit 7":                 {Limit: 7},
		"--process server":          {Processes: sim.Group{0}},
		"--process 1 --limit 20":    {Processes: sim.Group{1}, Limit: 20},
		"--process server,client":   {Processes: sim.Group{0, 1}},
		"--process 0 --process 0,1": {Processes: sim.Group{0, 1}},
	} {
		page, matching := want.Select(s)
		words := append([]string{"trace", "retransmit", "--set", "loss=0.3", "--seed", "9"}, strings.Fields(args)...)
		back, err := sim.ReadTrace(strings.NewReader(mustCall(t, append(words, "--format", "jsonl")...)))
		if err != nil || len(back.Events) != len(page.Events) || back.Events[len(back.Events)-1].Step != page.Events[len(page.Events)-1].Step {
			t.Errorf("%s: %d events (%v), want %d", args, len(back.Events), err, len(page.Events))
		}
		text := mustCall(t, words...)
		if more := strings.Contains(text, "\n… and "); more != (matching > len(page.Events)) || !strings.HasPrefix(text, "retransmit, loss=0.3, seed 9: ") {
			t.Errorf("%s: the text says\n%.200s…", args, text)
		}
	}
}

func TestTraceAsSteps(t *testing.T) {
	for _, format := range []string{"svg", "png", "html"} {
		words := []string{"trace", "ack-chain", "--format", format}
		still, steps := mustCall(t, words...), mustCall(t, append(words, "--steps")...)
		switch {
		case still == steps:
			t.Errorf("%s: --steps changes nothing", format)
		case format == "html":
			if !checkPage(t, steps) {
				t.Errorf("a poor page: %.300s", steps)
			}
		default:
			checkPicture(t, "steps", format, []byte(steps))
		}
	}
}

func TestTraceReplacesAFileOnlyWhenDone(t *testing.T) {
	path := filepath.Join(t.TempDir(), "x.jsonl")
	if err := os.WriteFile(path, []byte("precious"), 0o644); err != nil {
		t.Fatal(err)
	}
	code, _, _ := call("trace", "retransmit", "--process", "n9", "--out", path)
	if data, _ := os.ReadFile(path); code != 2 || string(data) != "precious" {
		t.Errorf("exit %d, and the file is %.20q", code, data)
	}
	mustCall(t, "trace", "retransmit", "--out", path)
	if data, _ := os.ReadFile(path); !strings.HasPrefix(string(data), "{") {
		t.Errorf("the file is %.20q", data)
	}
}

// TestTraceIntoHead reads one line and closes the pipe.
func TestTraceIntoHead(t *testing.T) {
	for _, format := range formatNames() {
		cmd := exec.Command(os.Args[0], "trace", "retransmit", "--set", "operations=300", "--format", format)
		cmd.Env = append(os.Environ(), asCommand+"=1")
		var errs bytes.Buffer
		cmd.Stderr = &errs
		out, err := cmd.StdoutPipe()
		if err != nil {
			t.Fatal(err)
		}
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		line, err := bufio.NewReaderSize(out, 16).ReadSlice('\n')
		out.Close()
		if wait := cmd.Wait(); len(line) == 0 || wait != nil || errs.Len() > 0 {
			t.Errorf("%s: %q (%v), then %v, %s", format, line, err, wait, errs.String())
		}
	}
}

func TestTraceIsInterrupted(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	e, err := experiment.Find("redundancy")
	if err != nil {
		t.Fatal(err)
	}
	long := func() (*sim.Trace, error) {
		return experiment.Trace(e.Name, experiment.Set{"messages": 10_000, "copies": 20}, 1)
	}
	if _, err := makeTrace(ctx, long); err == nil || !strings.Contains(err.Error(), "interrupted: nothing was written") {
		t.Errorf("error %v", err)
	}
}

func TestTraceOfATerminal(t *testing.T) {
	terminal, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer terminal.Close()
	for _, format := range []string{"png", "perfetto"} {
		var errs bytes.Buffer
		if code := Main([]string{"trace", "retransmit", "--format", format}, terminal, &errs); code != 2 || !strings.Contains(errs.String(), format+" cannot be shown in a terminal: give --out FILE.p") {
			t.Errorf("%s: exit %d, %s", format, code, errs.String())
		}
	}
}

func TestTraceHelpSaysTheFormats(t *testing.T) {
	help := mustCall(t, "trace", "retransmit", "--help")
	for _, want := range append(formatNames(), "--process", "250ms", ".pftrace", "ack_loss", "go run . trace ack-chain --out run.html") {
		if !strings.Contains(help, want) {
			t.Errorf("the help does not say %q", want)
		}
	}
}

// Each flag on how to draw changes the picture, and the page, as it says.
func TestTraceDrawsAsAsked(t *testing.T) {
	for _, flag := range []string{"--clocks", "--stamps lamport", "--stamps vector", "--bound 5ms"} {
		words := []string{"trace", "cristian", "--seed", "3", "--format"}
		if strings.HasPrefix(flag, "--bound") {
			words[1] = "retransmit"
		}
		for _, format := range []string{"svg", "html"} {
			plain := append(slices.Clone(words), format)
			if mustCall(t, plain...) == mustCall(t, append(plain, strings.Fields(flag)...)...) {
				t.Errorf("%s changes nothing in the %s", flag, format)
			}
		}
	}
}

// Idle time is folded, and drawn to scale if asked.
func TestTraceNoFolds(t *testing.T) {
	words := []string{"trace", "retransmit", "--set", "timeout=2000", "--set", "loss=0.5", "--set", "operations=5", "--seed", "3", "--format", "svg"}
	folded, scale := mustCall(t, words...), mustCall(t, append(words, "--no-folds")...)
	if !strings.Contains(folded, "Nothing happens from") || strings.Contains(scale, "Nothing happens from") {
		t.Error("idle time is not folded, or is in spite of --no-folds")
	}
}
