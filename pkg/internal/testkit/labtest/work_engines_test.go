//go:build browser && (firefox || webkit)

package labtest

import "fmt"

const (
	retries      = "03a-exactly-once.ipynb"
	retriesInLab = "lab/index.html?path=exercises/" + retries
)

// keepsTheLatestWork begins in the web lab at retriesInLab. It loads other work on that notebook, answers the
// question, updates the old copy that it has chosen, and moves a slider that has not been run.
func (d *webDriver) keepsTheLatestWork() {
	const written, field, client = "Written here ✓", "\tsentByAnn int\n", "type Client struct {\n"
	cellsHave := func(text string) {
		d.t.Helper()
		d.await(script(fmt.Sprintf(`[...panel.content.model.cells].some(c => c.sharedModel.getSource().includes(%q))`, text)))
	}
	notice := func(text string) {
		d.await(fmt.Sprintf(`document.querySelector(".faultline-notices")?.textContent.includes(%q)`, text))
	}
	d.await(script(`panel.context.isReady && panel.sessionContext.isReady && !document.querySelector("#jupyterlab-splash")`))
	d.await(script(fmt.Sprintf(`(panel.content.model.cells.get(0).sharedModel.setSource(%q), true)`, written)))

	theirs := edited(d.t, solvedAt(d.t, "b5dc9634", retries), client, client+field)
	// The system's dialog for files would stay open, so the command only makes the input.
	d.await(`(HTMLInputElement.prototype.click = () => {}, true)`)
	d.fileMenu("faultline:load-work")
	d.await(`(document.querySelector(".faultline-chooser").hidden = false, true)`)
	d.send(`document.querySelector(".faultline-chooser")`, d.archiveOf("exercises/"+retries, theirs))
	d.click(`[...document.querySelectorAll(".jp-Dialog button")].find(b => b.textContent === "Use the file's")`)
	cellsHave(field)
	d.await(fmt.Sprintf(`jupyterapp.serviceManager.contents.get("backups", {content: true})
		.then(({content: [only]}) => jupyterapp.serviceManager.contents.get(only.path, {content: true}))
		.then(backup => JSON.stringify(backup.content).includes(%q))`, written))

	d.fileMenu("faultline:latest")
	notice("is up to date, and still has your answers")
	d.await(script(`Boolean(panel.content.model.getMetadata("faultline_provided"))`))
	cellsHave(field)

	d.await(script(`panel.context.save().then(() => (panel.dispose(), true))`))
	d.await(fmt.Sprintf(`jupyterapp.serviceManager.contents.save("saved.ipynb", {type: "notebook", format: "json", content: %s})
		.then(() => jupyterapp.commands.execute("docmanager:open", {path: "saved.ipynb"})).then(() => true)`, savedSlider("saved")))
	const arrowRight = "\ue014"
	d.await(script(`panel.context.path === "saved.ipynb" && panel.sessionContext.isReady`))
	d.send(firstSlider, arrowRight)
	d.await(script(`panel.content.node.innerText.includes("[5 left A]")`))
}

func (d *webDriver) fileMenu(command string) {
	d.t.Helper()
	d.click(`[...document.querySelectorAll(".lm-MenuBar-itemLabel")].find(e => e.textContent === "File")`)
	d.click(fmt.Sprintf(`document.querySelector('.lm-Menu-item[data-command=%q] .lm-Menu-itemLabel')`, command))
}
