//go:build browser && firefox

package labtest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/hands"
)

// Work that is saved in one profile of Firefox is loaded in another.
func TestFirefoxSavesAndLoads(t *testing.T) {
	if _, err := findFirefox(); err != nil {
		t.Fatal("run .ci/full firefox, which installs Firefox")
	}
	const written, progress = "Written in Firefox ✓", `{"share":0.5,"hints":2,"earned":{}}`
	site := publishWithoutGo(t)
	open := func(t *testing.T) *firefox {
		f := startFirefox(t, site.URL+coursePath+"lab/index.html?path="+clockExercise)
		f.await(script(`panel.context.isReady && panel.sessionContext.isReady && !document.querySelector("#jupyterlab-splash")`))
		return f
	}
	var work []byte
	saved := t.Run("save", func(t *testing.T) {
		f := open(t)
		f.await(script(fmt.Sprintf(`(panel.content.model.cells.get(0).sharedModel.setSource(%q), localStorage.setItem(%q, %q), panel.context.save().then(() => true))`,
			written, clockProgress, progress)))
		f.await(`document.querySelector(".faultline-work").textContent.includes("1 changed file not downloaded")`)
		f.fileMenu("faultline:save-work")
		if !hands.Poll(2*time.Minute, func() bool { return hands.Downloaded(f.downloads) != "" }) {
			t.Fatal("nothing was downloaded")
		}
		if work = readFile(t, hands.Downloaded(f.downloads)); !strings.Contains(string(work), written) {
			t.Error("the downloaded file lacks what was written")
		}
	})
	if !saved {
		return
	}
	t.Run("load", func(t *testing.T) {
		path := filepath.Join(t.TempDir(), "work.json")
		if err := os.WriteFile(path, work, 0o644); err != nil {
			t.Fatal(err)
		}
		f := open(t)
		f.fileMenu("faultline:load-work")
		f.send(`document.querySelector(".faultline-chooser")`, path)
		f.await(`document.querySelector(".faultline-notices").textContent.includes("Loaded 1 file")`)
		f.fileMenu("faultline:offline")
		f.click(downloadButton)
		f.await(offlineItem + `.textContent === "Works offline"`)
		got := f.await(script(fmt.Sprintf(`panel.content.model.cells.get(0).sharedModel.getSource() + localStorage.getItem(%q)`, clockProgress)))
		if got != written+progress {
			t.Errorf("the page has %s, want %s", got, written+progress)
		}
	})
}

func TestFirefoxKeepsOneRecord(t *testing.T) {
	startFirefox(t, publishWithoutGo(t).URL+coursePath+twoBetsPage).keepsOneRecord()
}

func TestFirefoxKeepsTheLatestWork(t *testing.T) {
	startFirefox(t, publish(t, wholeSite(t)).URL+coursePath+retriesInLab).keepsTheLatestWork()
}
