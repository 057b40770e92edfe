//go:build browser

// Package webtest looks at stand-alone pages in a headless Chromium, for tests
// built with the tag "browser". Start with [Start], then [Browser.Open].
//
// Screenshots are kept in the folder that FAULTLINE_SCREENSHOTS names, if any.
package webtest

import (
	"context"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/hands"
)

// picture is the one of a page.
const picture = `document.querySelector(".faultline-picture > svg")`

// Browser is a window that shows one page after the other.
type Browser struct {
	hands.Hands
	t       testing.TB
	context context.Context

	mutex    sync.Mutex
	server   string   // the only one that pages may ask; see Visit
	requests []string // addresses other than the page's own
	errors   []string // what scripts complain of
}

// Start opens a window that ends with the test, and fails the test if any page
// shown in it asks for anything or has an error.
func Start(t testing.TB) *Browser {
	t.Helper()
	ctx, stop, err := hands.Chromium()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	b := &Browser{Hands: hands.On(t, ctx), t: t, context: ctx}
	if _, err := chromedp.Call(ctx, network.Enable, network.EnableParams{}); err != nil {
		t.Fatal(err)
	}
	if err := chromedp.Listen(ctx, b.listen); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(b.complain)
	return b
}

func (b *Browser) listen(event any) {
	b.mutex.Lock()
	defer b.mutex.Unlock()
	switch e := event.(type) {
	case *network.EventRequestWillBeSent:
		scheme, _, _ := strings.Cut(e.Request.URL, ":")
		if scheme != "file" && scheme != "data" && scheme != "blob" && (b.server == "" || !strings.HasPrefix(e.Request.URL, b.server)) {
			b.requests = append(b.requests, e.Request.URL)
		}
	case *runtime.EventExceptionThrown:
		b.errors = append(b.errors, fmt.Sprint(e.ExceptionDetails.Text, " ", describe(e.ExceptionDetails.Exception)))
	case *runtime.EventConsoleAPICalled:
		if e.Type == runtime.ConsoleAPICalledTypeError {
			for _, a := range e.Args {
				b.errors = append(b.errors, describe(a))
			}
		}
	}
}

func describe(o *runtime.RemoteObject) string {
	if o == nil {
		return ""
	}
	return fmt.Sprint(o.Value, " ", o.Description)
}

func (b *Browser) complain() {
	b.mutex.Lock()
	defer b.mutex.Unlock()
	if len(b.requests) > 0 {
		b.t.Errorf("pages asked for %v", b.requests)
	}
	for _, e := range b.errors {
		b.t.Errorf("a page has an error: %s", e)
	}
}

// Dark sets whether the reader prefers a dark theme.
func (b *Browser) Dark(dark bool) {
	b.t.Helper()
	value := "light"
	if dark {
		value = "dark"
	}
	features := []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: value}}
	if _, err := chromedp.Call(b.context, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: features}); err != nil {
		b.t.Fatal(err)
	}
	b.Settle()
}

// Phone makes the window as small as a phone.
func (b *Browser) Phone() {
	b.t.Helper()
	b.Resize(400, 800)
}

// Resize sets the size of the page. A narrow one behaves as on a phone.
func (b *Browser) Resize(width, height int64) {
	b.t.Helper()
	size := emulation.SetDeviceMetricsOverrideParams{Width: width, Height: height, DeviceScaleFactor: 1, Mobile: width < 600}
	if _, err := chromedp.Call(b.context, emulation.SetDeviceMetricsOverride, size); err != nil {
		b.t.Fatal(err)
	}
}

// Open shows a page, which it writes to a file of its own.
func (b *Browser) Open(page []byte) {
	b.t.Helper()
	path := filepath.Join(b.t.TempDir(), "page.html")
	if err := os.WriteFile(path, page, 0o644); err != nil {
		b.t.Fatal(err)
	}
	b.Visit((&url.URL{Scheme: "file", Path: path}).String())
}

// Visit shows the page at an address, and allows requests to its server from now on.
func (b *Browser) Visit(address string) {
	b.t.Helper()
	if u, err := url.Parse(address); err == nil && u.Host != "" {
		b.mutex.Lock()
		b.server = u.Scheme + "://" + u.Host + "/"
		b.mutex.Unlock()
	}
	ctx, cancel := context.WithTimeout(b.context, 3*time.Minute)
	defer cancel()
	if err := chromedp.Do(ctx, chromedp.Navigate(address)); err != nil {
		b.t.Fatalf("open %s: %v", address, err)
	}
}

// Context returns the context for calls to chromedp.
func (b *Browser) Context() context.Context { return b.context }

// Value evaluates a JavaScript expression.
func Value[T any](b *Browser, expression string) T {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.context, 3*time.Minute)
	defer cancel()
	value, err := chromedp.Run(ctx, chromedp.Evaluate[T](expression))
	if err != nil {
		b.t.Fatalf("%s: %v", expression, err)
	}
	return value
}

// Do evaluates a JavaScript expression for its effect.
func (b *Browser) Do(expression string) {
	b.t.Helper()
	Value[bool](b, "("+expression+", true)")
}
