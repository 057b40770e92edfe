//go:build !windows

package cli

import (
	"fmt"
	"io"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"
)

// liveConsole is a running cluster command, to which a test types in response to its output.
type liveConsole struct {
	t     *testing.T
	input io.Writer

	mu     sync.Mutex
	output strings.Builder
}

// openConsole starts a cluster that runs until the test ends.
func openConsole(t *testing.T, args ...string) *liveConsole {
	reader, writer := io.Pipe()
	c := &liveConsole{t: t, input: writer}
	cmd := newCluster()
	cmd.SilenceUsage = true
	cmd.SetArgs(args)
	cmd.SetIn(reader)
	cmd.SetOut(c)
	cmd.SetErr(c)
	var running sync.WaitGroup
	running.Go(func() {
		cmd.ExecuteContext(t.Context()) // prints its error
		reader.Close()
	})
	t.Cleanup(func() {
		writer.Close()
		running.Wait()
	})
	return c
}

func (c *liveConsole) Write(p []byte) (int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.output.Write(p)
}

func (c *liveConsole) String() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.output.String()
}

func (c *liveConsole) enter(command string) {
	c.t.Helper()
	if _, err := fmt.Fprintln(c.input, command); err != nil {
		c.t.Fatalf("the console has ended:\n%s", c)
	}
}

// retry enters a command until the output matches, as a client would retry a request.
func (c *liveConsole) retry(command, pattern string) {
	c.t.Helper()
	want := regexp.MustCompile(pattern)
	for range 600 {
		if want.MatchString(c.String()) {
			return
		}
		c.enter(command)
		time.Sleep(200 * time.Millisecond)
	}
	c.t.Fatalf("nothing matches %s:\n%s", pattern, c)
}

// await waits until the output matches.
func (c *liveConsole) await(pattern string) {
	c.t.Helper()
	c.retry("", pattern)
}
