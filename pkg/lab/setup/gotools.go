package setup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
)

// useGo makes this process use a tested release of Go. If out is nil, it downloads none.
func (h Home) useGo(ctx context.Context, out io.Writer) (gorelease.Go, error) {
	goCmd, err := gorelease.Find()
	if err != nil {
		return gorelease.Go{}, err
	}
	return gorelease.Use(ctx, goCmd, h.Root, out)
}

// announceGo chooses the Go for a set-up, and explains the wait if the last set-up had another one.
func (h Home) announceGo(ctx context.Context, report *reporter) error {
	g, err := h.useGo(ctx, sayer{report})
	if err != nil {
		return err
	}
	last, _ := os.ReadFile(h.stamp("go"))
	if string(last) == g.Version {
		return nil
	}
	if len(last) > 0 {
		report.say("Go has changed from %s to %s, so everything is compiled again.", last, g.Version)
	}
	return h.writable(os.WriteFile(h.stamp("go"), []byte(g.Version), 0o644))
}

// sayer passes whole lines to a reporter.
type sayer struct{ report *reporter }

func (s sayer) Write(line []byte) (int, error) {
	s.report.say("%s", strings.TrimSuffix(string(line), "\n"))
	return len(line), nil
}

// Go returns the path of the go command.
func Go() (string, error) { return gorelease.Find() }

// withoutC is for a shell whose CC names no program, as one of conda's may: Go
// would then build nothing that can use C, such as package net.
func withoutC() []string {
	cc := strings.Fields(os.Getenv("CC"))
	if len(cc) == 0 {
		return nil
	}
	if _, err := exec.LookPath(cc[0]); err == nil {
		return nil
	}
	return []string{"CGO_ENABLED=0"}
}

// build compiles a package into .faultline/bin. It replaces the old program
// by renaming, so that one that is running is left alone.
func (h Home) build(ctx context.Context, goCmd, dir, pkg, name string) error {
	fresh := filepath.Join(h.Bin(), name+".new")
	// With the settings that `go run` had, the packages are in the build cache already.
	env := []string{"GOWORK=off", "GOOS=", "GOARCH="} // A notebook may have set these before its kernel is rebuilt.
	c := command{dir: dir, env: env, argv: []string{goCmd, "build", "-buildvcs=false", "-ldflags=-w", "-o", fresh, pkg}}
	output, err := h.run(ctx, c)
	if err != nil && strings.Contains(output, "cgo") { // The C compiler does not work, and neither program needs it.
		c.env = append(c.env, "CGO_ENABLED=0")
		_, err = h.run(ctx, c)
	}
	if err != nil {
		return h.goProblem(name, err)
	}
	return h.writable(atomicfile.Replace(filepath.Join(h.Bin(), name), fresh))
}

var goRefused = regexp.MustCompile(`(?i)dial tcp|connection refused|no such host|proxyconnect|i/o timeout|module lookup disabled|` +
	`40[0-9] [A-Z][a-z]+|50[0-9] [A-Z][a-z]+|TLS handshake|certificate|network is unreachable|connection reset|cannot find module providing`)

var noCache = regexp.MustCompile(`could not create module cache|GOCACHE is not defined|build cache is (required|disabled)|failed to initialize build cache`)

func (h Home) goProblem(what string, err error) error {
	output := outputOf(err)
	switch {
	case errors.Is(err, context.Canceled):
		return err
	case noSpace.MatchString(output):
		return h.diskFull()
	case noCache.MatchString(output):
		return fmt.Errorf("the home folder cannot hold the caches that Go needs: set HOME to a writable folder and run this again (details: %s)", h.log())
	case strings.Contains(output, "x509:"):
		return fmt.Errorf("the Go modules that %s needs could not be downloaded, since Go does not trust the network's certificate (company proxies often have their own): set SSL_CERT_FILE to the file with that certificate and run this again (details: %s)", what, h.log())
	case goRefused.MatchString(output):
		return fmt.Errorf("the Go modules that %s needs could not be downloaded: check the network, or the proxy that GOPROXY names, and run this again (details: %s)", what, h.log())
	}
	return fmt.Errorf("%s could not be built (%s): the details are in %s", what, lastLine(output), h.log())
}
