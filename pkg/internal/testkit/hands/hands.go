//go:build browser

// Package hands lets browser tests act as a person does. It sends key, pointer and
// drag events through Chromium's DevTools protocol, so that they pass through the
// browser's own focus handling, hit testing and default actions.
//
// An element is named by a JavaScript expression, which is evaluated again whenever
// the element is needed, because a page may replace it.
package hands

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// patience is how long a busy machine may take to show an element or to handle an event.
const patience = 2 * time.Minute

// Hands acts on one tab. Its methods fail the test if they cannot do their job.
type Hands struct {
	t   testing.TB
	tab context.Context
}

// On returns the hands for a tab, which is a context of chromedp.
func On(t testing.TB, tab context.Context) Hands { return Hands{t, tab} }

func call[P, R any](h Hands, command cdp.Command[P, R], parameters P) {
	h.t.Helper()
	ctx, cancel := context.WithTimeout(h.tab, patience)
	defer cancel()
	if _, err := chromedp.Call(ctx, command, parameters); err != nil {
		h.t.Fatalf("%s: %v", command.Method, err)
	}
}

// evaluate returns the value of an expression, or of its promise.
func evaluate[T any](h Hands, expression string) (T, error) {
	ctx, cancel := context.WithTimeout(h.tab, patience)
	defer cancel()
	return chromedp.Run(ctx, chromedp.Evaluate[T](expression, chromedp.EvalAwaitPromise))
}

// Poll calls done until it returns true, and reports whether it did so within the limit.
// The pauses grow, so that a short wait ends promptly and a long one costs little.
func Poll(limit time.Duration, done func() bool) bool {
	for start := time.Now(); !done(); time.Sleep(min(5*time.Millisecond+time.Since(start)/10, 200*time.Millisecond)) {
		if time.Since(start) > limit {
			return false
		}
	}
	return true
}

// Until waits for a JavaScript expression, or its promise, to be true. An exception
// counts as false, because the page may still be loading.
func (h Hands) Until(limit time.Duration, what, expression string) {
	h.t.Helper()
	var err error
	if !Poll(limit, func() (holds bool) {
		holds, err = evaluate[bool](h, "(async () => Boolean(await ("+expression+")))()")
		return holds
	}) {
		h.Screenshot("failed-" + what)
		h.t.Fatalf("waited %v to %s (%v)", limit, what, err)
	}
}

// nextFrame is a promise for the end of the next frame. A hidden tab draws none.
const nextFrame = `new Promise(done => document.hidden ? done() : requestAnimationFrame(() => setTimeout(done)))`

// Frame waits until the page has drawn the effect of what was done.
func (h Hands) Frame() {
	_, _ = evaluate[bool](h, nextFrame+".then(() => true)") // it fails if the action has left the page
}

// Settle waits until the page's transitions and finite animations have ended.
func (h Hands) Settle() {
	h.t.Helper()
	h.Frame()
	h.Until(patience, "see the transitions end",
		`document.getAnimations().every(a => a.playState !== "running" || a.effect.getComputedTiming().endTime === Infinity)`)
}

// Return minimises the tab's window and restores it, so that the page gets the focus again.
// Switching windows would not do, because all windows of a headless browser keep the focus.
func (h Hands) Return() {
	h.t.Helper()
	window, err := chromedp.Call(h.tab, browser.GetWindowForTarget, browser.GetWindowForTargetParams{})
	if err != nil {
		h.t.Fatal(err)
	}
	call(h, browser.SetWindowBounds, browser.SetWindowBoundsParams{WindowID: window.WindowID, Bounds: &browser.Bounds{WindowState: "minimized"}})
	h.Until(patience, "leave the tab", "!document.hasFocus()")
	call(h, browser.SetWindowBounds, browser.SetWindowBoundsParams{WindowID: window.WindowID, Bounds: &browser.Bounds{WindowState: "normal"}})
	h.Front()
}

// Front switches to the tab.
func (h Hands) Front() {
	h.t.Helper()
	call(h, page.BringToFront, cdp.Empty{})
	h.Until(patience, "switch to the tab", "document.hasFocus()")
}

// AgreeToLeave answers yes whenever the tab asks whether to leave a page with unsaved changes.
// An unanswered question blocks the navigation for ever.
func (h Hands) AgreeToLeave() {
	h.t.Helper()
	err := chromedp.Listen(h.tab, func(event any) {
		if e, ok := event.(*page.EventJavascriptDialogOpening); ok && e.Type == page.DialogTypeBeforeunload {
			go func() { // a listener must not wait for the browser
				_, _ = chromedp.Call(h.tab, page.HandleJavaScriptDialog, page.HandleJavaScriptDialogParams{Accept: true}) // the navigation reports a failure
			}()
		}
	})
	if err != nil {
		h.t.Fatal(err)
	}
}

// Screenshot keeps a picture of the window, if FAULTLINE_SCREENSHOTS names a folder.
func (h Hands) Screenshot(name string) {
	if os.Getenv("FAULTLINE_SCREENSHOTS") == "" {
		return
	}
	ctx, cancel := context.WithTimeout(h.tab, 30*time.Second)
	defer cancel()
	shot, err := chromedp.Run(ctx, chromedp.CaptureScreenshot())
	if err != nil {
		h.t.Logf("no screenshot %s: %v", name, err)
		return
	}
	h.Keep(name, shot)
}

var notInNames = regexp.MustCompile(`[^\w.-]+`)

// Keep writes a PNG image to the folder that FAULTLINE_SCREENSHOTS names, if any.
func (h Hands) Keep(name string, png []byte) {
	dir := os.Getenv("FAULTLINE_SCREENSHOTS")
	if dir == "" {
		return
	}
	name = notInNames.ReplaceAllString(name, "-")
	err := os.MkdirAll(dir, 0o755)
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, name[:min(len(name), 100)]+".png"), png, 0o644)
	}
	if err != nil {
		h.t.Log(err)
	}
}
