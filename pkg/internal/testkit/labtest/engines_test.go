//go:build browser && (firefox || webkit)

package labtest

import "fmt"

// presentAndAnswer begins on the slides. It opens a scene's details, makes them tall and closes them,
// reads the notes before and after a reload, and goes from the quiz's result to a wrong answer.
func (d *webDriver) presentAndAnswer() {
	d.t.Helper()
	const (
		scene = `document.querySelector(".present .faultline-scene")`
		scale = `Number(` + scene + `.closest(".faultline-outputs").style.scale)`
	)
	turnTo := func(topic string) {
		d.await(fmt.Sprintf(`window.Reveal?.isReady() && (Reveal.slide(Reveal.getSlides().findIndex(slide =>
			slide.querySelector(".faultline-scene") && slide.textContent.includes(%q)), 0, 99), true)`, topic))
	}
	press := func(name string) {
		d.click(fmt.Sprintf(`[...%s.querySelectorAll("button")].find(b => b.textContent === %q)`, scene, name))
	}
	readNotes := func(text string) {
		d.await(fmt.Sprintf(`open("", "faultline-notes").document.body.textContent.includes(%q)`, text))
	}

	turnTo("Raft, a consensus algorithm")
	press("Just show me")
	press("Skip to the end")
	d.await(scene + `.dataset.phase === "ended"`)
	before := d.await(scale)
	press("Details")
	d.await(scene + `.querySelector(".faultline-cluster")?.style.setProperty("min-height", "1200px") === undefined && ` + scale + ` < 0.5`)
	press("Close the details")
	d.await(fmt.Sprintf(`%s >= %v / 1.1`, scale, before))

	d.send(scene, "S")
	readNotes("Raft, a consensus algorithm")
	d.await(`(setTimeout(() => location.reload()), window.isOld = true)`)
	d.await(`!window.isOld`)
	turnTo("CAP theorem")
	d.await(`!open("", "faultline-notes")?.document.body.textContent`) // the old window has closed, and WebKit refuses a new one
	d.send(scene, "s")
	readNotes("CAP theorem")
	d.await(`(open("", "faultline-notes").close(), true)`)

	d.must("Navigate", map[string]any{"url": d.await(`new URL("quiz.html", location).href`)})
	d.send(`document.querySelector("#question-forks input")`, "99")
	d.click(`document.querySelector("#question-forks button")`)
	d.await(`document.querySelector(".unfinished p").textContent === "Wrong: 22"`)
	d.click(`document.querySelector(".unfinished a")`)
	d.await(`location.hash === "#question-forks"`)
}
