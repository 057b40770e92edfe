//go:build browser

package labtest

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/hands"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// restlessCell prints a new number in every run, has a slider and a number of outputs
// that depend on another slider, and offers values that contain pointers.
const restlessCell = `type Net struct {
	Name string
	Loss *float64
}
%%
drawn := rand.Int()
fmt.Println("drawn", drawn)
n := nb.Slider("servers", 1, 7, 5)
f := nb.Slider("crashed", 0, (n-1)/2, 1)
net := nb.Choice("network", Net{"lan", new(0.0)}, Net{"wan", new(0.3)})
for range f {
	nb.Output{"text/plain": "down"}.Show()
}
fmt.Println("result", drawn, n, f, net.Name)`

const outputAreas = `[...document.querySelectorAll(".faultline-outputs")]`

// viewState is what one view of restlessCell shows.
type viewState struct {
	State, Servers, Crashed, Network string
	Texts                            []string
}

// agrees reports whether the texts come from one run, with the values that the controls show.
func (v viewState) agrees() bool {
	var drawn, crashed int
	if _, err := fmt.Sscanf(strings.Join(v.Texts[:min(len(v.Texts), 1)], "")+" "+v.Crashed, "drawn %d %d", &drawn, &crashed); err != nil || len(v.Network) < 4 {
		return false
	}
	result := fmt.Sprintf("result %d %s %s %s", drawn, v.Servers, v.Crashed, v.Network[1:4])
	return v.State == "" && slices.Equal(v.Texts[1:], append(slices.Repeat([]string{"down"}, crashed), result))
}

// agreement waits until all views agree with their controls and with each other, and returns their state.
func (p *Page) agreement(count int, after string, wanted func(viewState) bool) viewState {
	p.lab.t.Helper()
	var views []viewState
	if !hands.Poll(2*time.Minute, func() bool {
		views = evaluate[[]viewState](p, outputAreas+`.map(area => ({
			State: area.dataset.faultlineState ?? "",
			Servers: area.querySelector('[aria-label="servers"]')?.ariaValueText,
			Crashed: area.querySelector('[aria-label="crashed"]')?.ariaValueText,
			Network: area.querySelector(":checked")?.parentNode.textContent,
			Texts: [...area.querySelectorAll(".jp-RenderedText")].map(text => text.textContent.trim()),
		}))`)
		return len(views) == count && views[0].agrees() && wanted(views[0]) &&
			!slices.ContainsFunc(views, func(v viewState) bool { return fmt.Sprint(v) != fmt.Sprint(views[0]) })
	}) {
		p.Screenshot("views-disagree")
		p.lab.t.Fatalf("after %s, %d views should agree, but show %+v", after, count, views)
	}
	return views[0]
}

// expectFile saves the notebook, and compares the file with what the page shows.
func (p *Page) expectFile(shown viewState) {
	p.lab.t.Helper()
	p.Save()
	n, err := notebook.Parse(p.lab.saved(p.path))
	if err != nil {
		p.lab.t.Fatal(err)
	}
	var saved []string
	for _, output := range n.Cells[0].Outputs {
		text, _, _ := strings.Cut(output.Text+output.String("text/plain"), " (")
		saved = append(saved, strings.TrimSpace(text))
	}
	want := slices.Insert(slices.Clone(shown.Texts), 1, "servers: "+shown.Servers, "crashed: "+shown.Crashed, "network: "+shown.Network)
	if !slices.Equal(saved, want) {
		p.lab.t.Fatalf("the file has %q, and the page %q", saved, want)
	}
}

func TestViewsAndFileAgreeWithTheControls(t *testing.T) {
	sample.Slow(t)
	lab := Start(t, startHere)
	lab.Open(startHere)
	checkViews(t, lab, lab.Open)
}

func TestSiteViewsAndFileAgreeWithTheControls(t *testing.T) {
	sample.Slow(t)
	t.Parallel()
	lab, _ := visit(t)
	lab.follow(startHere)
	checkViews(t, lab, lab.follow)
}

// checkViews moves controls, opens views, saves and reloads, in a random order.
func checkViews(t *testing.T, lab *Lab, reload func(path string) *Page) {
	random := rand.New(rand.NewPCG(sample.Seed(t), 0))
	page := lab.openNew(restlessCell)
	page.Window(1800, 1400)
	page.Run(0)
	anything := func(viewState) bool { return true }
	views, shown, reloaded := 1, page.agreement(1, "the first run", anything), false
	steps := slices.Repeat([]string{"servers", "crashed", "network", "servers", "crashed", "save", "docmanager:clone", "notebook:create-output-view", "reload"}, 1+sample.Size(8)/4)
	random.Shuffle(len(steps), func(i, j int) { steps[i], steps[j] = steps[j], steps[i] })
	for i, step := range append(steps, "docmanager:clone", "crashed", "notebook:create-output-view", "servers", "save") {
		area, wanted := fmt.Sprintf("%s[%d]", outputAreas, random.IntN(views)), anything
		slide := func(stop int) {
			lab.click("a slider", area+`.querySelector('[aria-label="`+step+`"]')`)
			page.press(append([]string{"Home"}, slices.Repeat([]string{"ArrowRight"}, stop)...)...)
		}
		switch before := shown; step {
		case "servers":
			stop := random.IntN(7)
			slide(stop)
			wanted = func(v viewState) bool { return v.Servers == fmt.Sprint(stop+1) && v.Network == before.Network }
		case "crashed":
			most := int(before.Servers[0]-'1') / 2
			stop := random.IntN(most + 1)
			slide(stop)
			wanted = func(v viewState) bool { return v.Crashed == fmt.Sprint(stop) && v.Servers == before.Servers }
		case "network":
			lab.click("the other network", area+`.querySelector("label:not(:has(:checked))")`)
			wanted = func(v viewState) bool { return v.Network != before.Network && v.Crashed == before.Crashed }
		case "save":
			page.expectFile(shown)
		case "reload":
			page.expectFile(shown)
			page, views, reloaded = reload(page.path), 1, true
			wanted = func(v viewState) bool { return slices.Equal(v.Texts, before.Texts) }
			if lab.inBrowser() { // the page restores its views
				awaited[bool](lab, "close the other views", `jupyterapp.restored.then(() => ([...shell.widgets("main")].forEach(w => w === panel || w.dispose()), true))`)
			}
		default:
			if views < 4 {
				page.Save() // which makes the notebook the current widget
				awaited[bool](lab, step, fmt.Sprintf(`jupyterapp.commands.execute(%q).then(() => true)`, step))
				views++
			}
		}
		if reloaded && lab.inBrowser() { // the kernel has ended with the page
			page.agreement(views, "a reload", wanted)
			lab.click("the other network", outputAreas+`[0].querySelector("label:not(:has(:checked))")`)
			wanted, reloaded = func(v viewState) bool { return v.Network != shown.Network && v.Crashed == shown.Crashed }, false
		}
		shown = page.agreement(views, fmt.Sprintf("step %d, %s", i+1, step), wanted)
	}
	page.Screenshot("views")
	awaited[bool](lab, "restart the kernel", `panel.sessionContext.restartKernel().then(() => true)`)
	lab.click("the other network", outputAreas+`[0].querySelector("label:not(:has(:checked))")`)
	page.agreement(views, "a restart", func(v viewState) bool { return v.Network != shown.Network && v.Crashed == shown.Crashed })
}

func TestControlsInUnusualPlaces(t *testing.T) {
	sample.Slow(t)
	lab := Start(t)
	path := lab.Write("unusual.ipynb", `%%
n := nb.Slider("servers", 3, 9, 9)
if n < 9 {
	nb.Output{"text/plain": "This moves the next slider down."}.Show()
}
f := nb.Slider("crashed", 0, n, 9)
late := nb.Choice("when", time.Now(), time.Now().Add(time.Hour)).After(time.Now())
fmt.Println("of", n, "crashed", f, "late", late)`,
		"%%\nfmt.Println(len([]rune(nb.Text(`text`, \"a\\nb\"))), `characters`)",
		"var loss = nb.Slider(`loss`, 0, 5, 1)\n%%\nfmt.Println(`loss is`, loss)",
		forgetful, forgetfulCluster)
	page := lab.Open(path)
	page.Window(1400, 1400)
	slider := func(cell int, label string) string { return inCell(cell, `[aria-label="`+label+`"]`) }
	page.Run(0)
	lab.click("the later time", inCell(0, ".faultline-options label:last-child"))
	page.cellSays(0, "of 9 crashed 9 late true")
	lab.hands().Drag(slider(0, "servers"), 1, 0.83, 2)
	page.cellSays(0, "of 8 crashed 8 late true")
	page.press("ArrowRight")
	page.cellSays(0, "of 9 crashed 8 late true")

	page.Run(1)
	for _, character := range []string{"😀", "<", "節"} {
		file := filepath.Join(t.TempDir(), "text.txt")
		for _, length := range []int{110_001, 110_000, 5} {
			if err := os.WriteFile(file, []byte(strings.Repeat(character, length)), 0o644); err != nil {
				t.Fatal(err)
			}
			lab.hands().Upload(file, func() { lab.click("Open a file", inCell(1, ".faultline-control > button")) })
			page.cellSays(1, strings.Replace(fmt.Sprint(length, " characters"), "110001", "at most 110,000", 1))
		}
	}

	page.Run(3)
	page.runCluster(4)
	page.Command("notebook:create-output-view")
	lab.until(time.Minute, "see a live cluster in the output view", `(v => v && !v.session.busy && v.element.querySelector(".fc-process"))(document.querySelector(".jp-LinkedOutputView .faultline-cluster")?.viewer)`)
	const inView = `document.querySelector(".jp-LinkedOutputView .faultline-cluster")`
	evaluate[bool](page, `(p => (p.seek(p.run.xAt(3e6)), p.play(false), true))(`+inView+`.viewer.player)`)
	lab.click("a process", inView+`.querySelector('[data-process="0"] .fc-body')`)
	lab.click("Crash", `[...`+inView+`.querySelectorAll("button")].find(b => b.textContent.includes("Crash"))`)
	lab.until(time.Minute, "see the crash in the output view", inView+`.querySelector('[data-life="down"]')`)
	page.Screenshot("output-view")

	page.Type(3, "")
	page.Type(1, "%%\nfmt.Println(Note{})")
	if shown := page.Run(1); !strings.Contains(shown, "undefined: Note") {
		t.Errorf("after its cell was emptied, a type gives %q", shown)
	}

	page.Run(2)
	lab.hands().Drag(slider(2, "loss"), 0.2, 1, 2)
	page.cellSays(2, "loss is 5")
	page.cellSays(2, "is not shared between cells")

	page.Save()
	page = lab.Open(path)
	page.Choose(4)
	lab.until(time.Minute, "see the cluster go on after a reload", inCell(4, ".faultline-cluster")+"?.viewer")
	within(lab, time.Minute, "open Notebook 7", chromedp.Navigate(strings.Replace(lab.pageURL(path), "/lab/tree/", "/notebooks/", 1)))
	lab.until(90*time.Second, "see the notebook with its kernel", `document.querySelector(".jp-Toolbar-kernelName")?.textContent.includes("gonb")`)
	lab.click("a slider", `document.querySelector('[aria-label="servers"]')`)
	page.press("Home", "ArrowRight")
	lab.until(time.Minute, "see the arrow key work", `document.querySelector(".faultline-outputs")?.innerText.includes("of 4 crashed")`)
}
