//go:build browser

package labtest

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/axe"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// bothKernels runs a test in JupyterLab and, as a slow test, in the web version.
func bothKernels(t *testing.T, test func(t *testing.T, lab *Lab, open func(cells ...string) *Page)) {
	t.Run("lab", func(t *testing.T) {
		lab := Start(t, startHere)
		lab.Open(startHere)
		test(t, lab, lab.openNew)
	})
	t.Run("site", func(t *testing.T) {
		sample.Slow(t)
		lab, _ := visit(t)
		lab.follow(startHere)
		test(t, lab, lab.openNew)
	})
}

// openNew opens a new notebook in place of the one that is open. A cell that starts
// with # or ** is text.
func (l *Lab) openNew(sources ...string) *Page {
	l.t.Helper()
	var cells []map[string]any
	for i, source := range sources {
		cell := map[string]any{"id": fmt.Sprint("cell-", i), "cell_type": "markdown", "source": source, "metadata": map[string]any{}}
		if !strings.HasPrefix(source, "#") && !strings.HasPrefix(source, "**") {
			cell["cell_type"], cell["outputs"], cell["execution_count"] = "code", []any{}, nil
		}
		cells = append(cells, cell)
	}
	list, err := json.Marshal(cells)
	if err != nil {
		l.t.Fatal(err)
	}
	path := fmt.Sprintf("live-%d.ipynb", time.Now().UnixNano())
	awaited[bool](l, "write a notebook", fmt.Sprintf(`jupyterapp.serviceManager.contents.save(%q, {type: "notebook", format: "json",
		content: {...panel.context.model.toJSON(), cells: %s}}).then(() => true)`, path, list))
	return l.turnTo(path)
}

// inCell is an expression for the first element of a cell that matches a selector.
func inCell(cell int, selector string) string {
	return script(fmt.Sprintf(`panel.content.widgets[%d].node.querySelector(%q)`, cell, selector))
}

// evaluate returns the value of an expression on the panel.
func evaluate[T any](p *Page, expression string) T {
	p.lab.t.Helper()
	return within(p.lab, 20*time.Second, "evaluate", chromedp.Evaluate[T](script(expression)))
}

// cellSays waits until a cell's output area shows a text.
func (p *Page) cellSays(cell int, text string) {
	p.lab.t.Helper()
	p.lab.until(time.Minute, "read "+text, fmt.Sprintf(`%s?.innerText.includes(%q)`, inCell(cell, ".jp-OutputArea"), text))
}

// accessible fails the test if axe-core objects to the elements that match a selector.
func (p *Page) accessible(selector string) {
	p.lab.t.Helper()
	for _, violation := range awaited[[]string](p.lab, "run axe-core", axe.Violations(p.lab.t, selector)) {
		p.lab.t.Error(violation)
	}
}

const pingers = `type Pinger struct{ sent int }

func (p *Pinger) Start(env sim.Env) { env.SetTimer("ping", 10*time.Millisecond) }
func (p *Pinger) Receive(sim.Env, sim.ID, any) {}
func (p *Pinger) Timer(env sim.Env, _ string) {
	env.Send(env.Peers()[p.sent%4], "ping")
	if p.sent++; p.sent < 8 {
		env.SetTimer("ping", 30*time.Millisecond)
	}
}

func ping(loss float64) *sim.World {
	link := sim.Link{Latency: sim.Exponential(20 * time.Millisecond), Loss: loss}
	return lesson.Run(sim.Config{Nodes: 5, Seed: 1, Link: link}, time.Second, func(sim.ID) sim.Node { return &Pinger{} })
}`

const lossCell = `%%
loss := nb.Slider("message loss", 0, 1, 0.1)
mode := nb.Choice("<b>mode</b>", "draw", "panic", "loop", "flood")
for mode == "loop" {
}
for mode == "flood" {
	fmt.Println(strings.Repeat("x", 1000))
}
if mode == "panic" {
	panic("on purpose")
}
world := ping(loss)
fmt.Println("at a loss of", loss, "the network lost", world.Stats().Lost, "messages")
nb.Show(chart.SpaceTime(world.Trace(), chart.View{Title: fmt.Sprint("Loss ", loss), NoTimers: true}))`

func TestLive(t *testing.T) {
	bothKernels(t, func(t *testing.T, lab *Lab, open func(...string) *Page) {
		page := open(pingers, lossCell, "%%\nfmt.Println(6 * 7)")
		page.Run(0)
		page.Run(1)
		checkDrag(t, page)
		checkFailedRepeats(t, page)
		checkAfterRestart(t, page)
		page = open("**Predict:** what is six times seven?\n\n**Try it:** change a factor.", "%%\n"+strings.Repeat("// The next cell is out of view.\n", 30)+"fmt.Print(strings.Repeat(\"42\\n\", 20))",
			"# Next\n"+strings.Repeat("\nA paragraph.\n", 14), "%%\npanic(\"in red\")")
		checkGuessAndScroll(t, page)
	})
}

var lossSlider = inCell(1, `input[type="range"]`)

func checkDrag(t *testing.T, page *Page) {
	page.lab.until(time.Minute, "see the slider", lossSlider)
	evaluate[bool](page, `(`+lossSlider+`.scrollIntoView({block: "center"}), true)`)
	page.lab.hands().Aim(lossSlider)
	// Every frame must have the picture, the same slider in the same place, and an idle kernel.
	evaluate[bool](page, `(() => {
		const slider = `+lossSlider+`, top = slider.getBoundingClientRect().top;
		window.faults = new Set();
		window.repeats = 0;
		let idleUntil = 0; // on a slow machine, a run may be long enough to make the kernel busy
		slider.addEventListener("input", () => idleUntil ||= performance.now() + 900);
		new PerformanceObserver(list => repeats += list.getEntriesByName("faultline-repeat").length).observe({type: "measure"});
		const look = () => {
			if (!slider.isConnected || slider.getBoundingClientRect().top !== top) faults.add("the slider moved");
			if (!`+inCell(1, ".faultline-picture svg")+`) faults.add("the picture was gone");
			if (!`+inCell(1, ".jp-OutputArea")+`.innerText.includes("the network lost")) faults.add("the text was gone");
			if (performance.now() < idleUntil && panel.sessionContext.session.kernel.status !== "idle") faults.add("the kernel was busy");
			window.looking = requestAnimationFrame(look);
		};
		return look(), true;
	})()`)
	page.lab.hands().Drag(lossSlider, 0.12, 1, 20)
	page.cellSays(1, "at a loss of 1 the network lost 40 messages")
	page.press("ArrowLeft")
	page.cellSays(1, "at a loss of 0.99 ")
	// Fifty positions within one frame are one repeat.
	evaluate[bool](page, `(() => {
		const slider = `+lossSlider+`;
		window.repeats = 0;
		for (slider.value = 50; slider.value > 0; ) { slider.value--; slider.dispatchEvent(new Event("input")); } // scripted: the browser merges real moves within a frame
		return true;
	})()`)
	page.cellSays(1, "at a loss of 0 the network lost 0 messages")
	if faults := evaluate[[]string](page, `(cancelAnimationFrame(looking), [...faults])`); len(faults) > 0 {
		t.Errorf("during the moves, %v", faults)
	}
	if repeats := evaluate[int](page, `repeats`); repeats != 1 {
		t.Errorf("fifty positions have caused %d repeats", repeats)
	}
	if shown := page.Shown(1); !strings.Contains(shown, "message loss: 0 (0 to 1)") || strings.Count(shown, "the network lost") != 1 {
		t.Errorf("the notebook would be saved with %q", shown)
	}
	page.cellSays(1, "<b>mode</b>")
	page.Screenshot("controls")
}

func checkFailedRepeats(t *testing.T, page *Page) {
	choose := func(n int) {
		page.lab.click("an option", inCell(1, fmt.Sprintf(".faultline-options label:nth-child(%d)", n)))
	}
	choose(2)
	page.cellSays(1, "panic: on purpose")
	page.cellSays(1, "line 10")
	page.Screenshot("controls-error")
	page.accessible(".faultline-control")
	choose(4)
	page.cellSays(1, "it printed more than 8 MB")
	choose(3)
	page.lab.until(time.Minute, "hear that the cell is running", inCell(1, `[role="status"].faultline-running`)+`?.innerText.includes("out of date")`)
	result := inCell(1, ".jp-OutputArea-child:not(:has(.faultline-control))")
	page.lab.until(time.Minute, "see the old result dimmed", "getComputedStyle("+result+").opacity < 1")
	page.Screenshot("controls-running")
	page.accessible(".faultline-control")
	if shown := page.Run(2); shown != "42\n" {
		t.Errorf("during an endless repeat, another cell shows %q", shown)
	}
	evaluate[bool](page, `(`+lossSlider+`.scrollIntoView({block: "center"}), true)`)
	page.lab.until(time.Minute, "see that the kernel is still busy", script(`panel.sessionContext.session.kernel.status === "busy"`))
	page.lab.click("the stop button", script(`panel.toolbar.node.querySelector('[data-command="notebook:interrupt-kernel"]')`))
	page.cellSays(1, "The run was interrupted.")
	page.lab.until(time.Minute, "see that the kernel is idle", script(`panel.sessionContext.session.kernel.status === "idle"`))
	choose(1)
	page.lab.until(time.Minute, "see the error go", inCell(1, `[data-faultline-state=""]`)+" && !"+inCell(1, ".faultline-message pre"))
	page.lab.until(time.Minute, "see that the cell has finished", "!"+inCell(1, ".faultline-running"))
}

func checkAfterRestart(t *testing.T, page *Page) {
	awaited[bool](page.lab, "restart the kernel", `panel.sessionContext.restartKernel().then(() => true)`)
	page.lab.hands().Drag(lossSlider, 0, 1, 2)
	page.cellSays(1, "at a loss of 1 the network lost 40 messages")
}

func checkGuessAndScroll(t *testing.T, page *Page) {
	page.Window(1280, 720)
	page.lab.click("the guess", inCell(0, "p:first-child + .faultline-guess input"))
	page.lab.hands().Type("about <40>")
	page.press("Enter")
	page.lab.until(time.Minute, "see Enter go to the next cell", script(`panel.content.activeCellIndex === 1 && panel.content.mode === "command"`))
	page.lab.completes(time.Minute, "notebook:run-cell-and-select-next", func() { page.press("Shift+Enter") })
	page.cellSays(1, "42")
	// The page asks for animation frames for as long as it keeps the result in view.
	page.lab.until(time.Minute, "see the scrolling end", `(async (request) => {
		let asked = false;
		window.requestAnimationFrame = (draw) => (asked = true, request(draw));
		for (let i = 0; i < 10; i++) await new Promise(request);
		window.requestAnimationFrame = request;
		return !asked;
	})(requestAnimationFrame.bind(window))`)
	page.Screenshot("guess")
	if above := evaluate[float64](page, inCell(1, ".jp-OutputArea")+`.getBoundingClientRect().top - panel.content.node.getBoundingClientRect().top`); above < 0 || above > 400 {
		t.Errorf("after Shift+Enter, the result starts %v pixels below the top of the notebook", above)
	}
	path := page.path
	page.lab.turnTo(startHere)
	if saved := string(page.lab.saved(path)); !strings.Contains(saved, "about <40>") {
		t.Errorf("the saved notebook lacks the guess: %.500s", saved)
	}
	page = page.lab.turnTo(path)
	page.lab.until(time.Minute, "see the guess again", inCell(0, ".faultline-guess input")+`?.value === "about <40>"`)
	page.lab.until(time.Minute, "see the guess by the result", `getComputedStyle(`+inCell(1, ".jp-OutputArea")+`, "::before").content.includes("about <40>")`)
	page.Run(3)
	page.cellSays(3, "in red")
	if wraps := evaluate[string](page, `getComputedStyle(`+inCell(3, ".jp-RenderedText pre")+`).wordBreak`); wraps != "normal" {
		t.Errorf("an error wraps inside words: its word-break is %q", wraps)
	}
	for _, theme := range []string{"Light", "Dark"} {
		page.Theme("JupyterLab "+theme, theme == "Light")
		for _, part := range []string{inCell(0, ".faultline-guess"), inCell(3, ".jp-RenderedText")} {
			evaluate[bool](page, `(`+part+`.scrollIntoView({block: "center"}), true)`)
			page.accessible(".faultline-guess, .jp-RenderedText")
		}
	}
}
