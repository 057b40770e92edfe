//go:build browser

package labtest

import (
	"fmt"
	"time"

	"github.com/chromedp/chromedp"
)

// Chart is a picture in the output of a cell.
type Chart struct {
	page *Page
	cell int
}

// Chart waits until a cell's chart is drawn, and scrolls to it.
func (p *Page) Chart(cell int) *Chart {
	p.lab.t.Helper()
	c := &Chart{page: p, cell: cell}
	within(p.lab, 10*time.Second, "scroll to the chart", chromedp.Evaluate[bool](script(fmt.Sprintf(`(panel.content.scrollToItem(%d, "start"), true)`, cell))))
	p.lab.until(30*time.Second, "see the chart drawn", c.script(`chart.querySelector("svg")?.getBoundingClientRect().width > 100`))
	within(p.lab, 10*time.Second, "scroll to the chart", chromedp.Evaluate[bool](c.script(`(chart.scrollIntoView({block: "center"}), true)`)))
	p.lab.hands().Aim(c.script("chart"))
	return c
}

// script is an expression on the picture's element.
func (c *Chart) script(expression string) string {
	return script(fmt.Sprintf(`(() => {
		const chart = panel.content.widgets[%d].node.querySelector(".faultline-chart");
		if (!chart) return null;
		return %s;
	})()`, c.cell, expression))
}

// Until waits for an expression on the chart to be true.
func (c *Chart) Until(what, expression string) {
	c.page.lab.t.Helper()
	c.page.lab.until(15*time.Second, what, c.script(expression))
}

// Text is the chart's text as drawn.
func (c *Chart) Text() string {
	c.page.lab.t.Helper()
	return within(c.page.lab, 10*time.Second, "read the chart", chromedp.Evaluate[string](c.script("chart.textContent")))
}

// PointAt moves the mouse to what the picture says a text of that begins so.
func (c *Chart) PointAt(text string) {
	c.page.lab.t.Helper()
	c.page.lab.hands().Hover(c.script(fmt.Sprintf(`chart.querySelector(".faultline-picture").tips.find(tip => tip.text.startsWith(%q)).shape`, text)))
}

// Theme changes JupyterLab's theme, and waits for it.
func (p *Page) Theme(name string, light bool) {
	p.lab.t.Helper()
	within(p.lab, 20*time.Second, "change the theme", chromedp.Evaluate[bool](fmt.Sprintf(
		`window.jupyterapp.commands.execute("apputils:change-theme", { theme: %q }).then(() => true)`, name), chromedp.EvalAwaitPromise))
	p.lab.until(20*time.Second, "see the theme "+name, fmt.Sprintf(`document.body.dataset.jpThemeLight === "%v" &&
		document.body.dataset.jpThemeName === %q && !document.querySelector("#jupyterlab-splash")`, light, name))
	p.lab.hands().Settle()
}

// Strangers are the addresses outside this machine from which the page has
// taken anything.
func (p *Page) Strangers() []string {
	p.lab.t.Helper()
	return within(p.lab, 10*time.Second, "list what was loaded", chromedp.Evaluate[[]string](
		`performance.getEntriesByType("resource").map(e => e.name).filter(n => new URL(n).hostname !== "127.0.0.1" && !/^(data|blob):/.test(n))`))
}

// Window changes the size of the browser's window.
func (p *Page) Window(width, height int64) {
	p.lab.t.Helper()
	within(p.lab, 10*time.Second, "resize the window", chromedp.EmulateViewport(width, height))
	p.lab.until(time.Minute, "see the new size", fmt.Sprintf("innerWidth === %d && innerHeight === %d", width, height))
	p.lab.hands().Settle()
}

// Trusted reports whether JupyterLab trusts a cell's outputs.
func (p *Page) Trusted(cell int) bool {
	p.lab.t.Helper()
	return within(p.lab, 10*time.Second, "ask for trust", chromedp.Evaluate[bool](script(fmt.Sprintf(`panel.content.model.cells.get(%d).trusted`, cell))))
}
