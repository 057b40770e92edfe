//go:build browser && upgrade

package labtest

import (
	"bytes"
	"compress/gzip"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
)

// storedWork is a sample of what a release's site has left in a student's browser.
type storedWork struct {
	Storage json.RawMessage // all of localStorage and IndexedDB, as testdata/storage.js reads them
	Shown   shownWork
}

// shownWork is what the old site has shown to the student.
type shownWork struct {
	Link       string // of the design, below the site's address
	Figures    string // of the design
	SecondHint string
}

//go:embed testdata/storage.js
var storageScript string

func samplePath(release string) string {
	return filepath.Join("testdata", "stored", release+".json.gz")
}

// keepSample writes the browser's storage to the sample of a release.
func (l *Lab) keepSample(release string, shown shownWork) {
	l.t.Helper()
	storage := l.withStorage("read the storage", "JSON.stringify(await readStorage())")
	var packed bytes.Buffer
	w, _ := gzip.NewWriterLevel(&packed, gzip.BestCompression) // the level is valid
	err := json.NewEncoder(w).Encode(storedWork{json.RawMessage(storage), shown})
	if err := errors.Join(err, w.Close()); err != nil {
		l.t.Fatal(err)
	}
	if err := os.WriteFile(samplePath(release), packed.Bytes(), 0o644); err != nil {
		l.t.Fatal(err)
	}
}

func readSample(t *testing.T, release string) (work storedWork) {
	t.Helper()
	r, err := gzip.NewReader(bytes.NewReader(readFile(t, samplePath(release))))
	if err == nil {
		err = json.NewDecoder(r).Decode(&work)
	}
	if err != nil {
		t.Fatal(err)
	}
	return work
}

// restore puts a sample into a browser that has never run the site's code.
func (l *Lab) restore(work storedWork) {
	l.t.Helper()
	l.readPage("version.json")                    // it has the site's origin, and no scripts
	text, _ := json.Marshal(string(work.Storage)) // a string always has a JSON form
	l.withStorage("fill the storage", fmt.Sprintf(`(await writeStorage(JSON.parse(%s)), "")`, text))
}

// withStorage returns the value of an expression that may use the functions of testdata/storage.js.
func (l *Lab) withStorage(what, expression string) string {
	l.t.Helper()
	code := fmt.Sprintf("(async () => {\n%s\nreturn %s;\n})()", storageScript, expression)
	return within(l, time.Minute, what, chromedp.Evaluate[string](code, chromedp.EvalAwaitPromise))
}

// readPage opens a plain page, by its path below the site.
func (l *Lab) readPage(path string) {
	l.t.Helper()
	within(l, time.Minute, "open "+filepath.Base(path), chromedp.Navigate(l.address+path))
}
