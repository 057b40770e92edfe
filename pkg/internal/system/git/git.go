// Package git runs the git command.
package git

import (
	"bytes"
	"fmt"
	"io"
	"os/exec"
)

// Output runs git in a folder, and returns its standard output.
func Output(dir string, args ...string) ([]byte, error) {
	return Runner{Dir: dir}.Output(args...)
}

// Runner says where and how git runs.
type Runner struct {
	Dir   string
	Env   []string // the whole environment; nil means that of this process
	Input io.Reader
	// Limit is the most bytes that git may print. Zero means no limit.
	Limit int64
}

// Output runs git, and returns its standard output, even after a failure. The error includes
// git's own message. Git takes no optional locks, so a query never blocks the user's commands.
func (r Runner) Output(args ...string) ([]byte, error) {
	stdout, stderr := &limited{limit: r.Limit}, &limited{limit: r.Limit}
	cmd := exec.Command("git", append([]string{"--no-optional-locks"}, args...)...)
	cmd.Dir, cmd.Env = r.Dir, r.Env
	cmd.Stdin, cmd.Stdout, cmd.Stderr = r.Input, stdout, stderr
	err := cmd.Run()
	switch {
	case stdout.err != nil:
		return nil, stdout.err
	case err != nil:
		return stdout.data, fmt.Errorf("git %s failed (%w): %s", args[0], err, bytes.TrimSpace(stderr.data))
	}
	return stdout.data, nil
}

// limited collects output. Beyond its limit it fails, which closes the pipe and so ends git.
type limited struct {
	limit int64
	data  []byte
	err   error
}

func (l *limited) Write(p []byte) (int, error) {
	if l.limit > 0 && int64(len(l.data)+len(p)) > l.limit {
		l.err = fmt.Errorf("it is larger than %d MB", l.limit>>20)
		return 0, l.err
	}
	l.data = append(l.data, p...)
	return len(p), nil
}
