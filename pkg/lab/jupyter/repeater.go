package jupyter

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/limit"
	"github.com/faultline-go/faultline/pkg/lab/program"
	"github.com/faultline-go/faultline/pkg/lab/repeat"
)

// maxVariable stays below the 128 KB that Linux allows an environment variable.
const maxVariable = 64 << 10

// Repeater runs the programs of cells again when the reader moves a control. It is
// exported only for the lab's kernel, which is built in a module of its own. The zero
// value is ready for use.
type Repeater struct{ programs repeat.Programs }

// Needs reports whether a display, as JSON, needs its cell's program to be kept.
func (*Repeater) Needs(display []byte) bool { return repeat.IsLive(display) }

// Keep takes over the file of a cell's program, which has just run with these arguments.
func (r *Repeater) Keep(cell string, number int, binary string, args []string) error {
	return r.KeepOutcome(cell, number, binary, args, program.Outcome{})
}

// KeepOutcome is Keep with the outcome that the program was built from. Each repeat shows its notes again.
func (r *Repeater) KeepOutcome(cell string, number int, binary string, args []string, o program.Outcome) error {
	r.Forget(cell)
	kept := fmt.Sprintf("%s-%d", binary, time.Now().UnixNano())
	if err := os.Rename(binary, kept); err != nil {
		return err
	}
	args, env := slices.Clone(args), os.Environ()
	dir, _ := os.Getwd() // if it is unknown, repeats run wherever the kernel is
	r.programs.Keep(repeat.Program{
		Cell: cell, Number: number, Time: limit.Time(), Notes: o.Notes, File: o.File, Release: func() { _ = os.Remove(kept) },
		Run: func(ctx context.Context, input string, stdout, stderr io.Writer) error {
			if len(input) > maxVariable {
				path := kept + "-" + rand.Text()
				defer os.Remove(path)
				if err := os.WriteFile(path, []byte(input), 0o600); err != nil {
					return err
				}
				input = "@" + path
			}
			err := WithinMemory(kept, args, true, func(name string, args ...string) error {
				cmd := exec.CommandContext(ctx, name, args...)
				// The kernel's pipes belong to the cell that is executing, if any.
				cmd.Env = slices.Concat(env, []string{live.Variable + "=" + input, "GONB_PIPE=", "GONB_PIPE_BACK="})
				cmd.Dir, cmd.Stdout, cmd.Stderr, cmd.WaitDelay = dir, stdout, stderr, time.Second
				return cmd.Run()
			})
			if exit, ok := errors.AsType[*exec.ExitError](err); ok {
				return program.Exited(exit.Error())
			}
			return err
		},
	})
	return nil
}

// Forget removes the program of a cell that was deleted or is about to run again.
func (r *Repeater) Forget(cell string) { r.programs.Forget(cell) }

// Interrupt stops the repeats that are running.
func (r *Repeater) Interrupt() { r.programs.Interrupt() }

// Handle starts the repeat that a front end's message asks for, and returns
// immediately. It calls reply from another goroutine.
func (r *Repeater) Handle(content any, reply func(content map[string]any)) {
	var request repeat.Request
	text, err := json.Marshal(content)
	if err == nil {
		err = json.Unmarshal(text, &request)
	}
	if err != nil {
		go reply(map[string]any{"status": "error", "evalue": "The kernel cannot read the request: " + err.Error()})
		return
	}
	run := r.programs.Begin(context.Background(), request)
	go func() { reply(run()) }()
}
