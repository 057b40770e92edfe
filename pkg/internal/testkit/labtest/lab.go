//go:build browser

// Package labtest drives a real JupyterLab in a headless Chromium, for tests
// built with the tag "browser". Start with [Start], then [Lab.Open].
//
// Screenshots are kept in the folder that FAULTLINE_SCREENSHOTS names, if any.
package labtest

import (
	"context"
	"errors"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/hands"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// Lab is a running JupyterLab with a browser beside it.
type Lab struct {
	Dir     string // the folder that is served
	t       testing.TB
	address string // with the token
	browser context.Context
}

// Start sets up the clone if needed, and returns a new tab for a JupyterLab whose folder
// holds only copies of the given files (paths below the clone's root). Tests that call
// it must not run in parallel.
func Start(t testing.TB, files ...string) *Lab {
	t.Helper()
	h, err := setup.FindHere()
	if err != nil {
		t.Fatal(err)
	}
	s := sharedServer(t)
	t.Cleanup(func() {
		if err := s.reset(); err != nil {
			t.Error(errors.Join(err, stopServer()))
		}
	})
	for _, name := range files {
		copyFile(t, filepath.Join(h.Root, name), filepath.Join(s.served(), name))
	}
	return (&Lab{Dir: s.served(), t: t, address: s.address, browser: s.browser}).newTab()
}

// newTab opens another tab of the same browser, which is closed when the test ends.
func (l *Lab) newTab() *Lab {
	l.t.Helper()
	tab := *l
	var closeTab func()
	tab.browser, closeTab = chromedp.NewContext(l.browser)
	l.t.Cleanup(closeTab)
	if err := chromedp.Do(tab.browser); err != nil {
		l.t.Fatal(err)
	}
	tab.hands().AgreeToLeave() // a kernel that starts late changes a notebook that was just saved
	tab.hands().Front()
	return &tab
}

func (l *Lab) hands() hands.Hands { return hands.On(l.t, l.browser) }

// inBrowser reports whether this is the web version, which has no Jupyter server.
func (l *Lab) inBrowser() bool { return !strings.Contains(l.address, "token=") }

// In returns the same laboratory for a subtest, which then fails alone.
func (l *Lab) In(t testing.TB) *Lab {
	subtest := *l
	subtest.t = t
	return &subtest
}

func copyFile(t testing.TB, from, to string) {
	t.Helper()
	data, err := os.ReadFile(from)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(to, data, 0o644); err != nil {
		t.Fatal(err)
	}
}

// startBrowser starts a browser with a new profile, which ends with the test.
func (l *Lab) startBrowser() {
	l.t.Helper()
	browser, stop, err := hands.Chromium()
	if err != nil {
		l.t.Fatal(err)
	}
	l.browser = browser
	l.t.Cleanup(stop)
	l.hands().AgreeToLeave()
	l.hands().Front()
}

// pageURL is the address of a file's page, in a workspace that is empty.
func (l *Lab) pageURL(path string) string {
	address, err := url.Parse(l.address)
	if err != nil {
		l.t.Fatal(err)
	}
	address.Path = "/lab/tree/" + path
	query := address.Query()
	query.Set("reset", "")
	address.RawQuery = query.Encode()
	return address.String()
}

// within runs browser actions of one value; what names them in a failure.
func within[T any](l *Lab, limit time.Duration, what string, action chromedp.Action[T]) T {
	l.t.Helper()
	ctx, cancel := context.WithTimeout(l.browser, limit)
	defer cancel()
	value, err := chromedp.Run(ctx, action)
	if err != nil {
		l.snapshot("failed-" + what)
		l.t.Fatalf("%s: %v", what, err)
	}
	return value
}

// until waits for a JavaScript expression to be true.
func (l *Lab) until(limit time.Duration, what, expression string) {
	l.t.Helper()
	l.hands().Until(limit, what, expression)
}
