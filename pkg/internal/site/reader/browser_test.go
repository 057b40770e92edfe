//go:build browser

package reader

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/site/prebuilt"
	"github.com/faultline-go/faultline/pkg/internal/testkit/axe"
	"github.com/faultline-go/faultline/pkg/internal/testkit/webtest"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/internal/viewer/web"
	"github.com/faultline-go/faultline/pkg/lab/jupyter"
	"github.com/faultline-go/faultline/pkg/lab/repeat"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

const (
	tourPage = "read/00-blockchain-tour.html"
	patience = 2 * time.Minute
)

// scratch holds the pages that the tests write.
var scratch string

func TestMain(m *testing.M) {
	var err error
	if scratch, err = os.MkdirTemp("", "pages ü *"); err != nil {
		log.Fatal(err)
	}
	m.Run()
	os.RemoveAll(scratch)
}

// course is a folder of pages, and the live cells of its tour.
type course struct {
	dir   string
	cells []liveCell
}

// ours is the real course, without JupyterLite, unless FAULTLINE_SITE names a site.
var ours = sync.OnceValues(func() (course, error) { return build("ours", "", os.Getenv("FAULTLINE_SITE")) })

// folded is a course whose tour has text fields for guesses, folded results, plain controls, a
// cluster and a scene with every kind of move, as an instructor's own tour may.
var folded = sync.OnceValues(func() (course, error) {
	tour, err := os.ReadFile("testdata/folded.ipynb")
	if err != nil {
		return course{}, err
	}
	path := filepath.Join(scratch, "sources", tourPath)
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, tour, 0o644)); err != nil {
		return course{}, err
	}
	return build("folded", filepath.Join(scratch, "sources"), "")
})

// build writes the pages of the course in a folder, unless they are in dir already.
func build(name, folder, dir string) (c course, err error) {
	ctx := context.Background()
	h, err := setup.FindHere()
	if err != nil {
		return c, err
	}
	site := Site{Home: h, Lab: os.DirFS(h.Root)}
	if folder != "" {
		site.Home = setup.Home{Root: h.Root, Folder: folder}
	}
	tour, err := readLesson(site.Home, tourPath)
	if err != nil {
		return c, err
	}
	if c.cells, err = liveCellsOf(ctx, h, tour); err != nil {
		return c, err
	}
	if c.dir = dir; dir != "" {
		return c, nil
	}
	if site.Reveal, err = Reveal(ctx, h); err != nil {
		return c, err
	}
	if site.ECharts, err = ECharts(ctx, h); err != nil {
		return c, err
	}
	site.Pako = Pako(ctx, h, os.Stderr)
	c.dir = filepath.Join(scratch, name)
	return c, WritePages(ctx, c.dir, site)
}

func liveCellsOf(ctx context.Context, h setup.Home, of *lesson) (cells []liveCell, err error) {
	found, err := prebuilt.Cells(ctx, h, of.notebook)
	if err != nil {
		return nil, err
	}
	for _, c := range found[0] {
		if c.Err != nil {
			return nil, c.Err
		}
		cell := of.notebook.Cells[c.Index]
		l := liveCell{index: c.Index, ID: cell.ID, source: c.Source}
		for _, o := range cell.Outputs {
			l.controls, l.cluster = l.controls || o.Data[live.ControlMIME] != nil, l.cluster || o.Data[live.ClusterMIME] != nil
		}
		if isScene(cell) {
			l.controls = false // a scene shows them itself
		}
		cells = append(cells, l)
	}
	return cells, nil
}

// visitor is a browser, and a server that has the pages below a path and compresses nothing.
type visitor struct {
	*webtest.Browser
	course
	t       *testing.T
	address string

	mutex  sync.Mutex
	sent   int64 // bytes
	broken bool  // whether the server answers with a sign-in page instead of compressed files
}

func newVisitor(t *testing.T, built func() (course, error)) *visitor {
	t.Helper()
	c, err := built()
	if err != nil {
		t.Fatal(err)
	}
	v := &visitor{t: t, course: c}
	server := httptest.NewServer(http.StripPrefix("/~teacher/", v))
	t.Cleanup(server.Close)
	v.Browser, v.address = webtest.Start(t), server.URL+"/~teacher/"
	return v
}

func (v *visitor) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	v.mutex.Lock()
	broken := v.broken && strings.HasSuffix(r.URL.Path, ".bin")
	if info, err := os.Stat(filepath.Join(v.dir, r.URL.Path)); err == nil && !broken {
		v.sent += info.Size()
	}
	v.mutex.Unlock()
	if broken || r.URL.Path == "lab/index.html" {
		_, _ = io.WriteString(w, `<html><link rel="icon" href="data:,">Another page`)
		return
	}
	http.FileServer(http.Dir(v.dir)).ServeHTTP(w, r)
}

// downloaded returns how many bytes the server has sent since the last call.
func (v *visitor) downloaded() (bytes int64) {
	v.mutex.Lock()
	defer v.mutex.Unlock()
	bytes, v.sent = v.sent, 0
	return bytes
}

func (v *visitor) setBroken(broken bool) {
	v.mutex.Lock()
	defer v.mutex.Unlock()
	v.broken = broken
}

func (v *visitor) checkAccessibility(selector string) {
	v.t.Helper()
	v.Do(`(window.found = undefined, ` + axe.Violations(v.t, selector, axe.TargetSize) + `.then(list => window.found = list))`)
	v.Until(patience, "hear from axe-core", "window.found")
	for _, violation := range webtest.Value[[]string](v.Browser, "found") {
		v.t.Error(violation)
	}
}

func find(selector string) string { return fmt.Sprintf("document.querySelector(%q)", selector) }

func area(cell int) string { return fmt.Sprintf(`[data-cell="%d"]`, cell) }

// liveCell is a live cell of a lesson.
type liveCell struct {
	index    int
	ID       string
	source   []byte
	controls bool
	cluster  bool
}

func (c course) cell(id string) liveCell {
	return c.cells[slices.IndexFunc(c.cells, func(c liveCell) bool { return c.ID == id })]
}

// native returns the lab's reply to a request: the cell is compiled alone, for this machine, and package repeat runs it.
func (c liveCell) native(t *testing.T, request string) map[string]any {
	t.Helper()
	h, dir := clone(t), t.TempDir()
	tools, err := jupyter.Toolchain(t.Context(), h, "")
	if err == nil {
		_, err = tools.Build(t.Context(), dir, c.source, filepath.Join(dir, "cell"))
	}
	var input live.Input
	if err == nil {
		err = json.Unmarshal([]byte(request), &input)
	}
	if err != nil {
		t.Fatal(err)
	}
	var programs repeat.Programs
	programs.Keep(repeat.Program{Time: patience, Run: func(ctx context.Context, input string, stdout, stderr io.Writer) error {
		cmd := exec.CommandContext(ctx, filepath.Join(dir, "cell"))
		cmd.Env, cmd.Stdout, cmd.Stderr = []string{live.Variable + "=" + input}, stdout, stderr
		return cmd.Run()
	}})
	reply := programs.Begin(t.Context(), repeat.Request{Input: input})()
	if reply["status"] != "ok" {
		t.Fatal(reply)
	}
	return reply
}

// move changes a cell's first control, and returns the request that this should cause.
func (v *visitor) move(cell int) (request string) {
	v.t.Helper()
	output := find(area(cell) + " [data-live]:has(.faultline-control)")
	input := output + `.querySelector("select, textarea, input:not([hidden])")`
	control := webtest.Value[struct {
		Label, Type, Text string
		Options           []string
		Index             int
	}](v.Browser, `((output, input) => ({
		...JSON.parse(Object.values(JSON.parse(output.dataset.live))[0]), type: input.type, text: input.value,
		index: input.type === "radio" ? [...output.querySelectorAll("input")].findLastIndex(radio => !radio.checked) : input.selectedIndex ?? (input.valueAsNumber || 0),
	}))(`+output+`, `+input+`)`)
	neighbour := control.Index - 1
	if neighbour < 0 {
		neighbour = 1
	}
	// A new result takes the place of this mark, so awaitResult cannot mistake the old one for it.
	v.Do(find(area(cell)) + `.dataset.faultlineState = "computing"`)
	var value string
	switch control.Type {
	case "radio":
		v.Click(fmt.Sprintf(`%s.querySelectorAll("label")[%d]`, output, control.Index))
		value = control.Options[control.Index]
	case "select-one":
		v.Choose(input, neighbour)
		value = control.Options[neighbour]
	case "range":
		v.Aim(input)
		v.Do(input + ".focus()") // scripted: a click would move the slider, and Tab would pass other cells
		v.Press(map[bool]string{true: "ArrowLeft", false: "ArrowRight"}[neighbour < control.Index])
		value = control.Options[neighbour]
	default:
		// A picture may have a field that stands in for the control.
		v.Click(fmt.Sprintf(`[...document.querySelectorAll(%q)].find(e => e.ariaLabel === %q && e.checkVisibility())`, area(cell)+" :is(input, textarea)", control.Label))
		v.Press("Control+End", "x")
		value = control.Text + "x"
	}
	data, _ := json.Marshal(map[string]any{"values": map[string]string{control.Label: value}}) // strings always have a JSON form
	return string(data)
}

func (v *visitor) awaitResult(cell int) {
	v.t.Helper()
	v.Until(patience, "see the new result", find(area(cell))+`.dataset.faultlineState !== "computing"`)
}

// checkControl moves a control, and compares the cell's pictures, tables and text with those of the native program.
func (v *visitor) checkControl(c liveCell) {
	v.t.Helper()
	request := v.move(c.index)
	v.awaitResult(c.index)
	outputs, _ := json.Marshal(c.native(v.t, request)["outputs"])
	showPicture, err := web.Scripts.ReadFile("picture.js")
	if err != nil {
		v.t.Fatal(err)
	}
	differences := webtest.Value[[]string](v.Browser, `(() => {
		`+string(showPicture)+`
		const area = `+find(area(c.index))+`, outputs = `+string(outputs)+`;
		if (area.dataset.faultlineState || area.children.length !== outputs.length) return [area.innerText];
		return outputs.flatMap(({ data = {}, text }, i) => {
			if (Object.keys(data).some(type => /control|cluster/.test(type))) return [];
			const want = document.createElement("div"), got = area.children[i];
			const charts = data["`+live.EChartsMIME+`"], scene = data["`+live.SceneMIME+`"];
			if (charts) return got.dataset.echarts === charts ? [] : ["another chart"];
			if (scene) return got.querySelector(".fb-verdict").textContent.includes(JSON.parse(scene).bet.exact) ? [] : [got.textContent];
			if (data["image/svg+xml"]) showPicture(want, data["image/svg+xml"]);
			else if (data["text/html"]) want.innerHTML = data["text/html"];
			else want.textContent = text ?? data["text/plain"];
			const form = (element) => element.querySelector("svg")?.outerHTML ?? element.textContent;
			return form(got) === form(want) ? [] : [got.textContent + " instead of " + want.textContent];
		});
	})()`)
	for _, difference := range differences {
		v.t.Errorf("after %s, cell %d shows %.600s", request, c.index, difference)
	}
}

// checkCluster crashes a process of a running cluster, and compares the run with that of the native program.
func (v *visitor) checkCluster(c liveCell) {
	v.t.Helper()
	viewer := find(area(c.index)+" .faultline-cluster") + ".viewer"
	v.Until(patience, "see the cluster run", viewer+"?.session.busy === 0")
	v.Do(viewer + ".player.goTo(Infinity)")
	v.Click(find(area(c.index) + ` [data-process="0"] .fc-body`))
	v.Do(`(s => { const ask = s.host.ask; s.host.ask = q => ask(q).then(a => (a.recording && (window.last = { q, a }), a)); })(` + viewer + ".session)")
	v.Click(fmt.Sprintf(`[...document.querySelectorAll(%q)].find(b => /^(Crash|Restart)/.test(b.textContent))`, area(c.index)+" .fc-actions button"))
	v.Until(patience, "see the move", viewer+".session.branch.moves.length === 1 && "+viewer+".session.busy === 0")
	request := webtest.Value[string](v.Browser, `JSON.stringify({ key: "cluster 1", question: last.q })`)
	if want := c.native(v.t, request)["answer"]; !webtest.Value[bool](v.Browser, fmt.Sprintf(`JSON.stringify(last.a) === JSON.stringify(%s)`, want)) {
		v.t.Errorf("the answer of cell %d to %s differs from the native one", c.index, request)
	}
}
