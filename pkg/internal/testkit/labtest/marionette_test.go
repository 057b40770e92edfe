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

// firefox drives Firefox through Marionette, its built-in WebDriver server.
// A message is its length, a colon, and JSON.
type firefox struct {
	webDriver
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
	f, profile := &firefox{downloads: t.TempDir()}, t.TempDir()
	f.webDriver = webDriver{t, f.exchange}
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

// exchange sends a WebDriver command, and returns its value or the error that Firefox reports.
func (f *firefox) exchange(command string, parameters map[string]any) (any, error) {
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
