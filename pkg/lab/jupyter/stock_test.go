//go:build gonb

package jupyter

import (
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"github.com/faultline-go/faultline/pkg/internal/testkit/stockgonb"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// TestBesideStockGoNB runs the same cells in our kernel and in an unmodified GoNB.
func TestBesideStockGoNB(t *testing.T) {
	h := readyHome(t)
	dirs := []string{t.TempDir(), t.TempDir()}
	kernels := []*session{
		startSession(t, h, setup.KernelName, dirs[0]),
		startSession(t, h, "stock", dirs[1], "JUPYTER_PATH="+installStock(t)),
	}
	var surprises []string // reported afterwards, because the first error would end the run
	datadriven.RunTest(t, stockCells, func(t *testing.T, d *datadriven.TestData) string {
		args := map[string]string{}
		for _, arg := range d.CmdArgs {
			args[arg.Key] = strings.Join(arg.Vals, "")
		}
		code, differs := d.Input, d.HasArg("differs")
		if d.HasArg("crlf") {
			code = strings.ReplaceAll(code, "\n", "\r\n")
		}
		var shown [2]string
		var outputs [2][]string
		for i, k := range kernels {
			a := k.request(map[string]string{"do": "execute", "code": code, "cell": args["id"], "typed": args["typed"]})
			shown[i], outputs[i] = strings.ReplaceAll(transcript(a, differs), dirs[i], "DIR"), a.Outputs
		}
		if differs == (shown[0] == shown[1]) {
			surprises = append(surprises, fmt.Sprintf("%s: marked as differing: %v\nours:\n%sGoNB:\n%s%.500q", d.Pos, differs, shown[0], shown[1], outputs))
		}
		if differs {
			return shown[0] + "== GoNB\n" + shown[1]
		}
		return shown[0]
	})
	for _, surprise := range surprises {
		t.Error(surprise)
	}
}

// varying is what differs between any two runs, and what stands in its place.
var varying = []struct {
	pattern *regexp.Regexp
	instead string
}{
	{regexp.MustCompile(`\(\d+\.\d+s\)`), "(TIME)"},
	{regexp.MustCompile(`(goos|goarch|pkg|cpu|- Go version): .*\n`), ""},
	{regexp.MustCompile(`(Benchmark\w+)\S*\s+\d+\s+\S+ ns/op`), "$1 N ns/op"},
	{regexp.MustCompile(`(main_test\.go|cell-\d+):\d+:`), "PLACE:"},
	{regexp.MustCompile(`\S*gonb_[0-9a-f]{8}`), "PROGRAM"},
	{regexp.MustCompile(`\r`), "<CR>"},
	{regexp.MustCompile(`\n\s*\n`), "\n"},
}

var exited = regexp.MustCompile(`^The program ended with (exit status \d+)\.$`)

// transcript returns an answer as text, one stream after the other. The wording of errors
// always differs, and so does the report of an exit status; exact keeps both.
func transcript(a sessionAnswer, exact bool) string {
	streams := map[string]string{}
	for _, output := range a.Outputs {
		kind, text, _ := strings.Cut(output, ": ")
		if kind == "error" {
			text, _, _ = strings.Cut(text, "\n")
			if status := exited.FindStringSubmatch(text); status != nil && !exact {
				kind, text = "stderr", status[1]+"\n"
			} else if !exact && strings.HasPrefix(text, "exit status ") {
				continue // GoNB has also printed it
			} else if !exact {
				text = "…"
			}
		}
		if kind != "shown" {
			streams[kind] += text
		}
	}
	for _, display := range a.Displays {
		if len(display) > 300 {
			first, _, _ := strings.Cut(display, "\n")
			display = fmt.Sprintf("%.30s…", first)
		}
		streams["shown"] += display + "\n"
	}
	var b strings.Builder
	for _, kind := range slices.Backward(slices.Sorted(maps.Keys(streams))) {
		b.WriteString(kind + ": " + strings.TrimSpace(streams[kind]) + "\n")
	}
	text := b.String()
	for _, v := range varying {
		text = v.pattern.ReplaceAllString(text, v.instead)
	}
	return text
}

// installStock returns a Jupyter data folder with the kernel "stock".
func installStock(t *testing.T) string {
	t.Helper()
	data := t.TempDir()
	stockgonb.Install(t, data, "stock")
	return data
}

// TestLessonsRunInStockGoNB runs the manual's first cell in an unmodified GoNB, and then
// the lessons with the three charts and the warm-up's solution.
func TestLessonsRunInStockGoNB(t *testing.T) {
	h, data := readyHome(t), installStock(t)
	first := submatches(t, "../../../docs/learn/cells.md", "(?s)in GoNB itself.*?```text\n(.*?)```")
	for _, name := range []string{
		"notebooks/03-unreliable-networks.ipynb", "notebooks/04-no-global-clock.ipynb",
		"notebooks/14-consensus-compared.ipynb", "solutions/00c-warm-up.ipynb",
	} {
		t.Run(filepath.Base(name), func(t *testing.T) {
			path := filepath.Join(h.Root, name)
			n, err := notebook.Read(path)
			if err != nil {
				t.Fatal(err)
			}
			stock := startSession(t, h, "stock", filepath.Dir(path), "JUPYTER_PATH="+data)
			if a := stock.ask("execute", first[0]); a.Status != "ok" {
				t.Fatalf("the manual's cell fails: %s", a.Text)
			}
			for i, cell := range n.CodeCells() {
				a := stock.ask("execute", cell.Source)
				// GoNB calls a cell "ok" even if its shell command has failed.
				if a.Status != "ok" || strings.Contains(a.Text, "exit status") {
					t.Fatalf("code cell %d fails: %.700s", i+1, a.Text)
				}
				for _, o := range cell.Outputs {
					if o.Name == "stdout" && !strings.Contains(a.Text, o.Text) {
						t.Errorf("code cell %d prints %.500q, want %q", i+1, a.Text, o.Text)
					}
					if svg, ok := o.Data["image/svg+xml"].(string); ok && !strings.Contains(strings.Join(a.Displays, ""), svg) {
						t.Errorf("code cell %d does not show its committed picture: %.500q", i+1, a.Outputs)
					}
				}
			}
		})
	}
}
