package kernel

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/program"
	"github.com/faultline-go/faultline/pkg/lab/repeat"
)

// keep remembers the cell's program for its controls. The machine keeps recent
// programs compiled, so running the same source again is quick.
func (e *execution) keep(todo program.Outcome, source []byte, limit time.Duration) {
	machine, args, env := e.machine, e.args, maps.Clone(e.env)
	e.repeats.Keep(repeat.Program{Cell: e.cell, Number: e.count, Time: limit, Notes: todo.Notes, File: todo.File,
		Run: func(ctx context.Context, input string, stdout, stderr io.Writer) error {
			env := maps.Clone(env)
			env[live.Variable] = input
			// A repeat sends its displays on standard output.
			exit, err := machine(ctx, Process{Source: source, Args: args, Env: env, Stdout: stdout, Stderr: stderr, Show: func([]byte) {}})
			if err == nil && exit != 0 {
				return program.Exited(fmt.Sprint("exit status ", exit))
			}
			return err
		}})
}

func (k *Kernel) repeat(ctx context.Context, content json.RawMessage) Content {
	var request repeat.Request
	if err := json.Unmarshal(content, &request); err != nil {
		return Content{"status": "error", "evalue": "The kernel cannot read the request: " + err.Error()}
	}
	return k.repeats.Begin(ctx, request)()
}
