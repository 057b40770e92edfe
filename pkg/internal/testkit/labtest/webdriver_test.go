//go:build browser

package labtest

import (
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/hands"
)

// webDriver drives a browser other than Chromium. Its clicks and keys are real events.
type webDriver struct {
	t *testing.T
	// call sends a command, by Marionette's name for it, and returns its value or the browser's error.
	call func(command string, parameters map[string]any) (any, error)
}

func (d *webDriver) must(command string, parameters map[string]any) any {
	d.t.Helper()
	value, err := d.call(command, parameters)
	if err != nil {
		d.t.Fatal(err)
	}
	return value
}

// await returns the value of an expression, or of its promise, once that is neither false nor null.
func (d *webDriver) await(expression string) (value any) {
	d.t.Helper()
	var err error
	if !hands.Poll(3*time.Minute, func() bool {
		value, err = d.call("ExecuteScript", map[string]any{"script": "return " + expression, "args": []any{}})
		return value != nil && value != false
	}) {
		d.t.Fatalf("waited in vain for %s (%v)", expression, err)
	}
	return value
}

// element returns WebDriver's name for the element that an expression finds.
func (d *webDriver) element(expression string) any {
	d.t.Helper()
	reference, _ := d.await(expression).(map[string]any)
	return reference["element-6066-11e4-a52e-4f735466cecf"]
}

// click clicks an element. WebDriver refuses while the element is hidden or covered.
func (d *webDriver) click(element string) {
	d.t.Helper()
	var err error
	if !hands.Poll(time.Minute, func() bool {
		_, err = d.call("ElementClick", map[string]any{"id": d.element(element)})
		return err == nil
	}) {
		d.t.Fatal(err)
	}
}

// send types a text into an element, or chooses a path in a file input.
func (d *webDriver) send(element, text string) {
	d.t.Helper()
	d.must("ElementSendKeys", map[string]any{"id": d.element(element), "text": text})
}
