//go:build unix

package localcluster

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// operator types into a console, and reads what it prints.
type operator struct {
	t     *testing.T
	in    io.Writer
	lines chan string
}

func operate(t *testing.T, s Settings) operator {
	in, typed := io.Pipe()
	printed, out := io.Pipe()
	o, done := operator{t, typed, make(chan string, 1<<16)}, make(chan struct{})
	go func() {
		defer close(o.lines)
		for lines := bufio.NewScanner(printed); lines.Scan(); {
			o.lines <- lines.Text()
		}
	}()
	go func() {
		defer close(done)
		defer out.Close()
		if err := Console(t.Context(), s, newNode, []any{consensus.Request{}}, in, out); err != nil {
			t.Error(err)
		}
	}()
	t.Cleanup(func() { typed.Close(); <-done })
	return o
}

// ask types a command, and returns the next line that matches a pattern.
func (o operator) ask(command, pattern string) []string {
	fmt.Fprintln(o.in, command)
	var others []string
	for limit, open := time.After(time.Minute), true; open; {
		var line string
		select {
		case line, open = <-o.lines:
			if m := regexp.MustCompile(pattern).FindStringSubmatch(line); m != nil {
				return m
			}
			others = append(others, line)
		case <-limit:
			open = false
		}
	}
	o.t.Errorf("%s: nothing matches %s in:\n%s", command, pattern, strings.Join(others, "\n"))
	return make([]string, 2)
}

const answer = `^(?:add|get|put) \w+: .*?(\d*)}?$|^error`

func TestEachConsoleIsAClient(t *testing.T) {
	s := Settings{Nodes: 3, Dir: t.TempDir()}
	session(t, s, "")
	var listeners []net.Listener
	for range s.Nodes {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		listeners, s.Addresses = append(listeners, l), s.Addresses+l.Addr().String()+","
	}
	var consoles []operator
	for i, l := range listeners {
		l.Close()
		s.Only = strconv.Itoa(i)
		consoles = append(consoles, operate(t, s))
	}
	const additions = 15
	var typing sync.WaitGroup
	for i, o := range consoles {
		typing.Go(func() {
			for strings.HasPrefix(o.ask("get y", answer)[0], "error") { // until there is a leader
			}
			for range additions {
				if line := o.ask(fmt.Sprint("add y ", []int{1, 100, 10_000}[i]), answer)[0]; strings.HasPrefix(line, "error") {
					t.Errorf("console %d: %s", i, line)
				}
			}
		})
	}
	typing.Wait()
	for i, o := range consoles {
		if got := o.ask("get y", answer); got[1] != "151515" {
			t.Errorf("console %d reads %s", i, got[0])
		}
	}
}

func TestAPausedProcessDoesNotFreezeTheConsole(t *testing.T) {
	sample.Slow(t)
	s := Settings{Nodes: 3, Dir: t.TempDir()}
	t.Setenv(pidVariable, s.Dir)
	o := operate(t, s)
	o.ask("put x 1", "^put x")
	data, _ := os.ReadFile(filepath.Join(s.Dir, "0.pid"))
	pid, err := strconv.Atoi(string(data))
	if err != nil || syscall.Kill(pid, syscall.SIGSTOP) != nil {
		t.Fatalf("n0 cannot be paused: %v", err)
	}
	// The signal takes effect later on a busy machine, and until then n0 would obey.
	var status syscall.WaitStatus
	if _, err := syscall.Wait4(pid, &status, syscall.WUNTRACED, nil); err != nil || !status.Stopped() {
		t.Fatalf("n0 has not stopped: %v, status %#x", err, status)
	}
	o.ask("partition 0", "n0 problem: it does not respond")
	o.ask("status", `n0 .*\(does not respond\)`)
	o.ask("send 0 Request{}", "error: n0 does not respond")
	o.ask("restart 1\nheal", "whole again")
	for strings.HasPrefix(o.ask("put x 2", answer)[0], "error") {
	}
	syscall.Kill(pid, syscall.SIGCONT)
	o.ask("kill 2", "n2 exited") // a majority now needs n0, which must have learnt of the restart and the healing
	got := o.ask("get x", answer)
	for strings.HasPrefix(got[0], "error") {
		got = o.ask("get x", answer)
	}
	if got[1] != "2" {
		t.Error(got[0])
	}
}

func TestAnotherProtocolsFolderIsRefused(t *testing.T) {
	s := Settings{Nodes: 1, Dir: t.TempDir()}
	session(t, s, "wait leader\nput x 5\n")
	other := s
	other.Protocol = "paxos"
	session(t, other, "", "belongs to a cluster of raft, not of paxos")

	// Release d25d40fa did not name the protocol, and wrote no marks.
	path := filepath.Join(s.Dir, "cluster.json")
	data, _ := os.ReadFile(path)
	if err := errors.Join(os.WriteFile(path, []byte(strings.Replace(string(data), `,"Protocol":"raft"`, "", 1)), 0o600), os.Remove(s.diskOf(0)+".synced")); err != nil {
		t.Fatal(err)
	}
	session(t, other, "", "belongs to a cluster of raft, not of paxos")
	session(t, s, "wait leader\nget x\n", "get x: Value{Value:5}")
}

func TestAScriptReportsItsFailure(t *testing.T) {
	s := Settings{Nodes: 2, Dir: t.TempDir(), Script: true}
	run := func(script string) error {
		return Console(t.Context(), s, newNode, nil, strings.NewReader(script), io.Discard)
	}
	if err := run("kill 0\nrestart all\n"); err != nil {
		t.Errorf("a good script: %v", err)
	}
	if err := run("kill all\nput x 1\nquit\n"); !errors.Is(err, ErrFailed) {
		t.Errorf("a failed command: %v", err)
	}
	os.WriteFile(s.diskOf(0), nil, 0o600)
	if err := run(""); !errors.Is(err, ErrFailed) {
		t.Errorf("a damaged disk: %v", err)
	}
	if s.Script = false; run("fly\n") != nil {
		t.Error("a typing error fails an interactive session")
	}
	os.WriteFile(s.diskOf(1), nil, 0o600)
	session(t, s, "", "is damaged at byte 0", "no process could start")
}
