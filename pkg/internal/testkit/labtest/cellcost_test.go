//go:build browser && speed

package labtest

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"text/tabwriter"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/bench"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// costCells are run again and again with another ROUND, since a cell whose text
// was compiled before costs less than one that a reader has just changed.
var costCells = []struct{ name, source, drawn string }{
	{"println", "%%\nfmt.Println(ROUND)", "pre"},
	{"sim", "%%\nworld, err := sim.New(sim.Config{Nodes: 2, Seed: ROUND}, func(sim.ID) sim.Node { return quiet{} })\nfmt.Println(world != nil, err)", "pre"},
	{"chart", "%%\nnb.Show(chart.Lines(chart.Spec{Title: \"Two lines\"},\n\tchart.Series{Name: \"a\", X: []float64{0, 1, 2}, Y: []float64{0, 1, ROUND}},\n))",
		".faultline-chart svg"},
}

const costDeclarations = `import (
	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

type quiet struct{}

func (quiet) Start(sim.Env)                {}
func (quiet) Receive(sim.Env, sim.ID, any) {}
func (quiet) Timer(sim.Env, string)        {}`

// moments are of one run of a cell, in milliseconds by the page's clock.
type moments struct{ Key, Sent, Came, Drawn float64 }

func (m moments) total() float64 { return m.Drawn - m.Key }

// cost is the quickest run of a cell: noise only ever adds.
type cost struct {
	moments
	kernel [4]time.Duration // check, compile, link, run
}

// TestCellCost prints where the time of a cell goes, from Shift-Enter to the drawn
// output, beside GoNB alone in the same run. It judges the sum of the cells' times
// against GoNB's.
func TestCellCost(t *testing.T) {
	log := filepath.Join(t.TempDir(), "kernel.log")
	t.Setenv("FAULTLINE_KERNEL_LOG", log)
	module := gonbAlone(t)
	lab := Start(t)
	ours := lab.Write("ours.ipynb", "", costDeclarations, costCells[0].source, costCells[1].source, costCells[2].source)
	alone := lab.Write("alone.ipynb", fmt.Sprintf("!*cp %s/go.mod %s/go.sum .", module, module), costDeclarations, costCells[0].source, costCells[1].source, costCells[2].source)
	n, err := notebook.Read(filepath.Join(lab.Dir, alone))
	if err != nil {
		t.Fatal(err)
	}
	n.Metadata["kernelspec"].(map[string]any)["name"] = aloneName
	if err := n.Write(filepath.Join(lab.Dir, alone)); err != nil {
		t.Fatal(err)
	}

	best := map[string][]cost{ours: make([]cost, len(costCells)), alone: make([]cost, len(costCells))}
	const rounds = 4
	turn := 0
	// measure takes one turn in each kernel, and returns our lead by the best times so far.
	measure := func() float64 {
		turn++
		for _, path := range []string{ours, alone} {
			page := lab.Open(path)
			page.StartCell(0)
			page.Run(1)
			for round := range rounds {
				for i, cell := range costCells {
					c := cost{moments: page.time(2+i, strings.ReplaceAll(cell.source, "ROUND", strconv.Itoa(100*turn+round+2)), cell.drawn)}
					if path == ours {
						c.kernel = lastCell(t, log)
					}
					if old := best[path][i]; round > 0 && (old.Drawn == 0 || c.total() < old.total()) { // the first warms up
						best[path][i] = c
					}
				}
			}
			page.Save() // or the browser asks whether to leave the page
		}
		return totalOf(best[alone]) / totalOf(best[ours])
	}
	measure()
	bench.Lead(t, "the lead over GoNB alone", measure(), measure)
	t.Log("\n" + costTable(best[ours], best[alone]))
}

func totalOf(costs []cost) (sum float64) {
	for _, c := range costs {
		sum += c.total()
	}
	return sum
}

// costTable has a column for each cell and a row for each part of its time.
func costTable(ours, alone []cost) string {
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', tabwriter.AlignRight)
	row := func(name string, value func(i int) float64) {
		fmt.Fprint(w, name, "\t")
		for i := range ours {
			fmt.Fprintf(w, "%.0f\t", value(i))
		}
		fmt.Fprintln(w)
	}
	fmt.Fprint(w, "ms\t")
	for _, cell := range costCells {
		fmt.Fprint(w, cell.name, "\t")
	}
	fmt.Fprintln(w)
	milliseconds := func(d time.Duration) float64 { return d.Seconds() * 1000 }
	row("page, before the request", func(i int) float64 { return ours[i].Sent - ours[i].Key })
	for part, name := range []string{"type check", "compile", "link", "run"} {
		row(name, func(i int) float64 { return milliseconds(ours[i].kernel[part]) })
	}
	row("messages", func(i int) float64 {
		rest := ours[i].Came - ours[i].Sent
		for _, part := range ours[i].kernel {
			rest -= milliseconds(part)
		}
		return max(rest, 0) // the output may come before the program has ended
	})
	row("page, after the output", func(i int) float64 { return ours[i].Drawn - ours[i].Came })
	row("in all", func(i int) float64 { return ours[i].total() })
	row("GoNB alone", func(i int) float64 { return alone[i].total() })
	w.Flush()
	return b.String()
}

// time writes a cell, presses Shift-Enter in it, and waits until its output is
// drawn.
func (p *Page) time(cell int, source, drawn string) moments {
	p.lab.t.Helper()
	p.Type(cell, source)
	within(p.lab, 20*time.Second, "watch a cell", chromedp.Evaluate[bool](script(fmt.Sprintf(`(() => {
		panel.content.deselectAll();
		panel.content.activeCellIndex = %d;
		panel.content.mode = "edit";
		const cell = panel.content.activeCell, kernel = panel.sessionContext.session.kernel;
		cell.editor.focus();
		const m = window.moments = {Key: 0, Sent: 0, Came: 0, Drawn: 0};
		addEventListener("keydown", event => { m.Key = event.timeStamp; }, {capture: true, once: true});
		const heard = (_, {msg, direction}) => {
			const kind = msg.header.msg_type;
			if (direction === "send" && kind === "execute_request") m.Sent = performance.now();
			if (m.Sent && !m.Came && ["stream", "display_data", "error"].includes(kind)) m.Came = performance.now();
		};
		kernel.anyMessage.connect(heard);
		const look = () => {
			if (!m.Came || !cell.outputArea.node.querySelector(%q)) return requestAnimationFrame(look);
			kernel.anyMessage.disconnect(heard);
			setTimeout(() => { m.Drawn = performance.now(); }); // after this frame is drawn
		};
		requestAnimationFrame(look);
		return true;
	})()`, cell, drawn))))
	within(p.lab, 20*time.Second, "press Shift-Enter", chromedp.KeyEvent("\r", chromedp.KeyModifiers(chromedp.ModifierShift)))
	p.lab.until(time.Minute, fmt.Sprintf("see what cell %d draws", cell+1), "window.moments.Drawn > 0")
	p.lab.until(time.Minute, "see the kernel idle", script(`panel.sessionContext.session.kernel.status === "idle"`))
	return within(p.lab, 20*time.Second, "read the moments", chromedp.Evaluate[moments]("window.moments"))
}

var cellLine = regexp.MustCompile(`cell \d+: check (\S+), compile (\S+), link (\S+), run (\S+)\n`)

// lastCell is where the kernel's time went in the last cell, by its log.
func lastCell(t *testing.T, log string) (parts [4]time.Duration) {
	t.Helper()
	text, err := os.ReadFile(log)
	if err != nil {
		t.Fatal(err)
	}
	lines := cellLine.FindAllStringSubmatch(string(text), -1)
	if len(lines) == 0 {
		t.Fatalf("the kernel's log names no cell: %s", text)
	}
	for i, part := range lines[len(lines)-1][1:] {
		if parts[i], err = time.ParseDuration(part); err != nil {
			t.Fatal(err)
		}
	}
	return parts
}

const aloneName = "gonb-alone"

// gonbAlone builds GoNB and goimports as their modules have them, makes a kernel
// of them, and returns a folder with a go.mod for its cells.
func gonbAlone(t *testing.T) string {
	t.Helper()
	h, err := setup.FindHere()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	gonb := exec.Command("go", "build", "-o", dir+"/", "github.com/janpfeifer/gonb")
	gonb.Dir = h.Root // its go.mod names the version
	goimports := exec.Command("go", "install", "golang.org/x/tools/cmd/goimports@v0.51.0")
	goimports.Env = append(os.Environ(), "GOBIN="+dir)
	for _, build := range []*exec.Cmd{gonb, goimports} {
		if said, err := build.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, said)
		}
	}
	goMod, err := os.ReadFile(filepath.Join(h.Root, "go.mod"))
	if err != nil {
		t.Fatal(err)
	}
	goSum, err := os.ReadFile(filepath.Join(h.Root, "go.sum"))
	if err != nil {
		t.Fatal(err)
	}
	spec, err := json.Marshal(map[string]any{
		"argv": []string{filepath.Join(dir, "gonb"), "--kernel", "{connection_file}"}, "display_name": "GoNB alone", "language": "go",
		"env": map[string]string{"PATH": dir + ":" + os.Getenv("PATH") + ":" + h.Bin(), "GOFLAGS": "-mod=mod"},
	})
	if err != nil {
		t.Fatal(err)
	}
	data := t.TempDir()
	t.Setenv("JUPYTER_PATH", data)
	kernel := filepath.Join(data, "kernels", aloneName)
	for path, content := range map[string]string{
		filepath.Join(kernel, "kernel.json"): string(spec),
		filepath.Join(dir, "go.sum"):         string(goSum),
		filepath.Join(dir, "go.mod"): strings.Replace(string(goMod), "module "+setup.Module, "module alone", 1) +
			fmt.Sprintf("\nrequire %s v0.0.0\n\nreplace %s => %q\n", setup.Module, setup.Module, h.Root),
	} {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}
