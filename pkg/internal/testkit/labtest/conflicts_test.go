//go:build browser

package labtest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

func TestTwoLabsOnOneClone(t *testing.T) {
	sample.Slow(t)
	first := Start(t, "go.mod", warmUp)
	second := first.startAnother()
	one, two := first.Open(warmUp), second.Open(warmUp)
	file, backups := filepath.Join(first.Dir, warmUp), filepath.Join(first.Dir, "backups")

	t.Log("An unedited page follows the file.")
	two.write("// first edit")
	first.hands().Return()
	one.shows("first edit")

	t.Log("The click that returns to a page may also save it, while the reload is still reading.")
	two.write("// second edit")
	awaited[bool](first, "save during a reload", `new Promise((done) => {
		const contents = jupyterapp.serviceManager.contents, get = contents.get;
		contents.get = async (path, options) => {
			if (options?.type !== "notebook" || !options.hash) return get.call(contents, path, options);
			contents.get = get;
			const read = await contents.get(path, options);
			panel.context.save().then(() => done(true));
			await new Promise((later) => setTimeout(later));
			return read;
		};
		dispatchEvent(new Event("focus")); // scripted: it stages a race, which a hand cannot time
	})`)
	first.expectOnDisk("second edit")

	t.Log("An edited page stays, and neither version is replaced without a backup.")
	one.Type(one.firstAnswer(), "// third edit")
	two.write("// fourth edit")
	first.hands().Return()
	if err := os.WriteFile(backups, nil, 0o644); err != nil {
		t.Fatal(err)
	}
	for _, choice := range []string{"Overwrite", "Reload from Disk"} {
		one.Press("Verdict")
		first.answer(choice)
		first.until(time.Minute, "read the error", `document.querySelector(".jp-Dialog")?.innerText.includes("no backup can be saved")`)
		one.Screenshot("two-labs-no-backup")
		first.click("the error's button", `document.querySelector(".jp-Dialog-footer button")`)
		one.shows("third edit")
		first.expectOnDisk("fourth edit")
	}
	if err := os.Remove(backups); err != nil {
		t.Fatal(err)
	}

	t.Log("Overwrite keeps the file.")
	one.Press("Verdict")
	first.answer("Overwrite")
	first.expectSaved()
	first.expectOnDisk("third edit", "fourth edit")
	first.until(time.Minute, "read of the backup", `[...document.querySelectorAll(".Toastify__toast")].some(toast =>
		toast.innerText.includes("is kept as backups/00c-warm-up-backup-") && toast.getBoundingClientRect().right <= innerWidth)`)
	one.Screenshot("two-labs-overwrite")
	one.write("// fifth edit")
	first.expectOnDisk("fifth edit", "fourth edit")

	t.Log("Reloading keeps the page, also in the dialog of an autosave.")
	two.Type(two.firstAnswer(), "// sixth edit")
	evaluate[bool](two, `(panel.context.save(), true)`)
	second.answer("Reload from Disk")
	two.shows("fifth edit")
	first.expectOnDisk("fifth edit", "fourth edit", "sixth edit")
	second.click("Open the backup", `[...document.querySelectorAll(".jp-toast-button")].find(b => b.textContent === "Open the backup")`)
	second.until(time.Minute, "see the backup", `jupyterapp.shell.currentWidget.context.model.toString().includes("sixth edit")`)

	t.Log("A file that an editor has damaged is kept too.")
	if err := os.WriteFile(file, []byte("<<<<<<< seventh edit\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	evaluate[bool](one, `(panel.context.save().then(() => window.isSaved = true), true)`)
	first.answer("Overwrite")
	first.until(time.Minute, "see it saved", `window.isSaved`)
	first.expectOnDisk("fifth edit", "fourth edit", "sixth edit", "seventh edit")
}

// startAnother starts a second server for the same folder, with a browser of its own.
func (l *Lab) startAnother() *Lab {
	l.t.Helper()
	s, err := startServer(l.t.Context(), l.Dir)
	if err != nil {
		l.t.Fatal(err)
	}
	l.t.Cleanup(func() {
		if err := s.stop(); err != nil {
			l.t.Error(err)
		}
	})
	return (&Lab{Dir: l.Dir, t: l.t, address: s.address, browser: s.browser}).newTab()
}

// expectOnDisk checks that the warm-up contains a text, and that its backups contain the others, oldest first.
func (l *Lab) expectOnDisk(text string, backedUp ...string) {
	l.t.Helper()
	backups, _ := filepath.Glob(filepath.Join(l.Dir, "backups/00c-warm-up-backup-*.ipynb")) // the pattern is valid
	if len(backups) != len(backedUp) {
		l.t.Fatalf("the backups are %q, want those of %q", backups, backedUp)
	}
	if !strings.Contains(string(l.Read(warmUp)), text) {
		l.t.Fatalf("the warm-up lacks %q", text)
	}
	for i, backup := range backups {
		if !strings.Contains(string(readFile(l.t, backup)), backedUp[i]) {
			l.t.Errorf("%s lacks %q", backup, backedUp[i])
		}
	}
}
