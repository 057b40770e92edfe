//go:build browser

package hands

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/dom"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// Upload picks a file in the dialog that an action opens.
func (h Hands) Upload(path string, action func()) {
	h.t.Helper()
	listening, stop := context.WithCancel(h.tab)
	defer stop()
	opened := make(chan cdp.BackendNodeID, 1)
	err := chromedp.Listen(listening, func(event any) {
		if e, ok := event.(*page.EventFileChooserOpened); ok && len(opened) == 0 {
			opened <- e.BackendNodeID
		}
	})
	if err != nil {
		h.t.Fatal(err)
	}
	call(h, page.SetInterceptFileChooserDialog, page.SetInterceptFileChooserDialogParams{Enabled: true})
	action()
	select {
	case node := <-opened:
		call(h, dom.SetFileInputFiles, dom.SetFileInputFilesParams{Files: []string{path}, BackendNodeID: node})
	case <-time.After(patience):
		h.t.Fatal("no dialog asks for a file")
	}
}

// Drop drags a file from outside the browser onto an element.
func (h Hands) Drop(path, element string) {
	h.t.Helper()
	const copyOperation = 1
	x, y := h.Aim(element)
	data := &input.DragData{Items: []*input.DragDataItem{}, Files: []string{path}, DragOperationsMask: copyOperation}
	for _, kind := range []input.DispatchDragEventType{input.DispatchDragEventTypeDragEnter, input.DispatchDragEventTypeDragOver, input.DispatchDragEventTypeDrop} {
		call(h, input.DispatchDragEvent, input.DispatchDragEventParams{Type: kind, X: x, Y: y, Data: data})
	}
}

// Download returns the path of the file that an action downloads.
func (h Hands) Download(action func()) (path string) {
	h.t.Helper()
	dir := h.t.TempDir()
	call(h, browser.SetDownloadBehavior, browser.SetDownloadBehaviorParams{Behavior: "allow", DownloadPath: dir})
	action()
	if !Poll(patience, func() bool { path = Downloaded(dir); return path != "" }) {
		h.t.Fatal("nothing was downloaded")
	}
	return path
}

// Downloaded returns the path of the only file in a folder if that is a complete
// download of a notebook, a page, a PDF, JSON or text, and otherwise "".
func Downloaded(dir string) string {
	entries, _ := os.ReadDir(dir) // an unreadable folder has no download
	if len(entries) != 1 {
		return ""
	}
	path := filepath.Join(dir, entries[0].Name())
	if info, err := os.Stat(path); err != nil || info.Size() == 0 || !slices.Contains([]string{".ipynb", ".html", ".pdf", ".json", ".txt"}, filepath.Ext(path)) {
		return ""
	}
	return path
}
