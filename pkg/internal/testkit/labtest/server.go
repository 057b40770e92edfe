//go:build browser

package labtest

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/storage"
	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/internal/testkit/freeport"
	"github.com/faultline-go/faultline/pkg/internal/testkit/hands"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// server is a JupyterLab and a browser. Both take seconds to start, and a browser that
// has JupyterLab's scripts in its cache opens a page faster, so the tests share them.
type server struct {
	dir         string // holds the served folder, the settings and the workspaces
	address     string // with the token
	browser     context.Context
	environment []string // with which it was started
	stop        func() error
}

// shared is used by one test at a time.
var shared *server

// sharedServer returns the running server. It starts a new one if there is none, or if
// the test has changed the environment, which the kernels inherit.
func sharedServer(t testing.TB) *server {
	t.Helper()
	if shared != nil && slices.Equal(shared.environment, os.Environ()) {
		return shared
	}
	err := stopServer()
	if err == nil {
		shared, err = startServer(t.Context(), "")
	}
	if err != nil {
		t.Fatal(err)
	}
	return shared
}

func stopServer() error {
	s := shared
	if shared = nil; s == nil {
		return nil
	}
	return s.stop()
}

// startServer starts a server for the folder served, or for a new folder if that is "".
func startServer(ctx context.Context, served string) (*server, error) {
	h, err := setup.FindHere()
	if err != nil {
		return nil, err
	}
	if err := setup.Setup(ctx, h, os.Stderr); err != nil {
		return nil, err
	}
	port, err := freeport.Find()
	if err != nil {
		return nil, err
	}
	s := &server{environment: os.Environ()}
	if s.dir, err = os.MkdirTemp("", "labtest"); err != nil {
		return nil, err
	}
	if err := os.Mkdir(s.served(), 0o755); err != nil {
		return nil, err
	}
	var stopBrowser func()
	if s.browser, stopBrowser, err = hands.Chromium(); err != nil {
		return nil, errors.Join(err, os.RemoveAll(s.dir))
	}
	running, cancel := context.WithCancel(context.Background())
	ready, ended := make(chan string, 1), make(chan struct{})
	var failure error
	go func() {
		defer close(ended)
		failure = setup.Lab(running, h, setup.LabOptions{
			Port: port, NoBrowser: true, Dir: cmp.Or(served, s.served()), Ready: func(url string) { ready <- url },
			// What a test changes, such as the theme, is not the developer's choice.
			Flags: []string{"--expose-app-in-browser", "--LabApp.user_settings_dir=" + filepath.Join(s.dir, "settings"), "--LabApp.workspaces_dir=" + filepath.Join(s.dir, "workspaces")},
		}, os.Stderr)
	}()
	s.stop = func() error {
		stopBrowser()
		cancel()
		<-ended
		return errors.Join(failure, os.RemoveAll(s.dir))
	}
	select {
	case s.address = <-ready:
		return s, nil
	case <-ended:
		return nil, fmt.Errorf("JupyterLab did not start: %w", s.stop())
	}
}

func (s *server) served() string { return filepath.Join(s.dir, "served") }

// reset removes what a test has left behind: kernels, files, settings, and the browser's storage.
func (s *server) reset() error {
	var sessions []struct{ ID string }
	answer, err := s.request(http.MethodGet, "/api/sessions")
	errs := []error{err, json.Unmarshal(answer, &sessions)}
	for _, session := range sessions {
		_, err := s.request(http.MethodDelete, "/api/sessions/"+session.ID)
		errs = append(errs, err)
	}
	files, err := filepath.Glob(filepath.Join(s.dir, "*", "*"))
	errs = append(errs, err)
	for _, file := range files {
		errs = append(errs, os.RemoveAll(file))
	}
	origin, _, _ := strings.Cut(strings.TrimPrefix(s.address, "http://"), "/")
	_, err = chromedp.Call(s.browser, storage.ClearDataForOrigin, storage.ClearDataForOriginParams{Origin: "http://" + origin, StorageTypes: "local_storage,indexeddb"})
	return errors.Join(append(errs, err)...)
}

// request calls the server's REST API.
func (s *server) request(method, path string) ([]byte, error) {
	request, err := http.NewRequest(method, s.address, nil)
	if err != nil {
		return nil, err
	}
	request.URL.Path = path
	request.Header.Set("Authorization", "token "+request.URL.Query().Get("token"))
	answer, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, err
	}
	defer answer.Body.Close()
	if answer.StatusCode >= 300 {
		return nil, fmt.Errorf("%s %s: %s", method, path, answer.Status)
	}
	return io.ReadAll(answer.Body)
}
