//go:build browser

package labtest

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/hands"
)

// firefoxPreferences keep Firefox off the network, make it download without asking, and
// let Marionette choose a free port.
const firefoxPreferences = `user_pref("network.dns.disabled", true);
user_pref("network.proxy.type", 0);
user_pref("network.captive-portal-service.enabled", false);
user_pref("network.connectivity-service.enabled", false);
user_pref("datareporting.policy.dataSubmissionEnabled", false);
user_pref("termsofuse.bypassNotification", true);
user_pref("browser.download.folderList", 2);
user_pref("browser.download.dir", %q);
user_pref("marionette.port", 0);
`

// firefox drives Firefox through Marionette, its built-in WebDriver server, whose clicks
// and keys are real events. A message is its length, a colon, and JSON.
type firefox struct {
	t         *testing.T
	downloads string // a folder
	server    *bufio.ReadWriter
}

// findFirefox looks for Firefox under Debian's name for it, and under its usual one.
func findFirefox() (string, error) {
	if path, err := exec.LookPath("firefox-esr"); err == nil {
		return path, nil
	}
	return exec.LookPath("firefox")
}

// startFirefox opens an address with a new profile.
func startFirefox(t *testing.T, address string) *firefox {
	t.Helper()
	f, profile := &firefox{t: t, downloads: t.TempDir()}, t.TempDir()
	if err := os.WriteFile(filepath.Join(profile, "user.js"), fmt.Appendf(nil, firefoxPreferences, f.downloads), 0o644); err != nil {
		t.Fatal(err)
	}
	program, _ := findFirefox() // Start reports that there is none.
	cmd := exec.CommandContext(t.Context(), program, "--headless", "--no-remote", "--marionette", "--profile", profile)
	cmd.Env = append(os.Environ(), "HOME="+profile, "MOZ_HEADLESS_WIDTH=1400", "MOZ_HEADLESS_HEIGHT=1200")
	cmd.Stderr, cmd.WaitDelay = io.Discard, 10*time.Second // Wait then also waits for its child processes
	if err := cmd.Start(); err != nil {
		t.Fatalf("Firefox does not start (%v): run .ci/full firefox, which installs it", err)
	}
	t.Cleanup(func() { _ = cmd.Wait() }) // it is killed, so this is always an error
	var port []byte
	if !hands.Poll(3*time.Minute, func() bool {
		port, _ = os.ReadFile(filepath.Join(profile, "MarionetteActivePort")) // it appears once Firefox listens
		return len(port) > 0
	}) {
		t.Fatal("Marionette has not started")
	}
	connection, err := net.Dial("tcp", "127.0.0.1:"+strings.TrimSpace(string(port)))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { connection.Close() })
	f.server = bufio.NewReadWriter(bufio.NewReader(connection), bufio.NewWriter(connection))
	f.receive(new(any)) // the greeting
	f.must("NewSession", map[string]any{})
	f.must("SetWindowRect", map[string]any{"width": 1280, "height": 1100}) // the File menu is long
	f.must("Navigate", map[string]any{"url": address})
	return f
}

func (f *firefox) receive(message any) {
	f.t.Helper()
	var size int
	_, err := fmt.Fscanf(f.server, "%d:", &size)
	if err == nil {
		err = json.NewDecoder(io.LimitReader(f.server, int64(size))).Decode(message)
	}
	if err != nil {
		f.t.Fatal(err)
	}
}

// call sends a WebDriver command, and returns its value or the error that Firefox reports.
func (f *firefox) call(command string, parameters map[string]any) (any, error) {
	f.t.Helper()
	request, err := json.Marshal([]any{0, 1, "WebDriver:" + command, parameters})
	fmt.Fprintf(f.server, "%d:%s", len(request), request)
	if err := errors.Join(err, f.server.Flush()); err != nil {
		f.t.Fatal(err)
	}
	var failure, result map[string]any
	f.receive(&[]any{new(int), new(int), &failure, &result})
	if failure != nil {
		return nil, fmt.Errorf("%s: %v", command, failure["message"])
	}
	return result["value"], nil
}

func (f *firefox) must(command string, parameters map[string]any) any {
	f.t.Helper()
	value, err := f.call(command, parameters)
	if err != nil {
		f.t.Fatal(err)
	}
	return value
}

// await returns the value of an expression, or of its promise, once that is neither false nor null.
func (f *firefox) await(expression string) (value any) {
	f.t.Helper()
	var err error
	if !hands.Poll(3*time.Minute, func() bool {
		value, err = f.call("ExecuteScript", map[string]any{"script": "return " + expression, "args": []any{}})
		return value != nil && value != false
	}) {
		f.t.Fatalf("waited in vain for %s (%v)", expression, err)
	}
	return value
}

// element returns WebDriver's name for the element that an expression finds.
func (f *firefox) element(expression string) any {
	f.t.Helper()
	reference, _ := f.await(expression).(map[string]any)
	return reference["element-6066-11e4-a52e-4f735466cecf"]
}

// click clicks an element. WebDriver refuses while the element is hidden or covered.
func (f *firefox) click(element string) {
	f.t.Helper()
	var err error
	if !hands.Poll(time.Minute, func() bool {
		_, err = f.call("ElementClick", map[string]any{"id": f.element(element)})
		return err == nil
	}) {
		f.t.Fatal(err)
	}
}

// send types a text into an element, or chooses a path in a file input.
func (f *firefox) send(element, text string) {
	f.t.Helper()
	f.must("ElementSendKeys", map[string]any{"id": f.element(element), "text": text})
}
