package prebuilt

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/system/parallel"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/jupyter"
	"github.com/faultline-go/faultline/pkg/lab/limit"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
	"github.com/faultline-go/faultline/pkg/lab/repeat"
	"github.com/faultline-go/faultline/pkg/lab/setup"
	"github.com/faultline-go/faultline/pkg/lab/toolchain"
)

// mostAnswers limits the searches that one cell adds to a site's build.
const mostAnswers = 16

// Answer is what a cell shows for one combination of its choices.
type Answer struct {
	Values  map[string]string // the chosen options, by the labels of their controls
	Outputs json.RawMessage   // in the notebook format
}

// ComputeAnswers sets the Answers of the cells that run a search and have no control other than
// choices, because a search takes many seconds in a browser. It runs their programs on this
// machine. If that does not work for a cell, it sets the cell's AnswersErr.
func ComputeAnswers(ctx context.Context, h setup.Home, cells []*Cell) error {
	cells = slices.DeleteFunc(slices.Clone(cells), func(c *Cell) bool {
		return c.Err != nil || c.choices == nil || !bytes.Contains(c.Source, []byte("nb.Search("))
	})
	if len(cells) == 0 {
		return nil
	}
	tools, err := jupyter.Toolchain(ctx, h, "")
	if err != nil {
		return err
	}
	cache, err := openCache(h)
	if err != nil {
		return err
	}
	_, err = parallel.Each(ctx, 0, len(cells), nil, func(i int) error {
		c := cells[i]
		if c.Answers = cache.read(c); c.Answers != nil {
			return nil
		}
		if c.Answers, c.AnswersErr = c.answer(ctx, h, tools); c.AnswersErr != nil {
			c.AnswersErr = fmt.Errorf("code cell %d %w", c.number, c.AnswersErr)
			return nil
		}
		return cache.write(c)
	})
	return cmp.Or(err, ctx.Err())
}

// answer compiles the cell as a kernel does, and runs it with each combination of its choices.
// An error completes a sentence about the cell.
func (c *Cell) answer(ctx context.Context, h setup.Home, tools *toolchain.Toolchain) ([]Answer, error) {
	all := combinations(c.choices)
	if all == nil {
		return nil, fmt.Errorf("has more than %d combinations of choices", mostAnswers)
	}
	dir, err := scratch.Dir(h.Dir(), "answering")
	if err != nil {
		return nil, fmt.Errorf("cannot be built: %w", err)
	}
	defer os.RemoveAll(dir)
	binary := filepath.Join(dir, "cell")
	if _, err := tools.Build(ctx, dir, c.Source, binary); err != nil {
		return nil, fmt.Errorf("cannot be built: %w", err)
	}
	var answers []Answer
	for _, values := range all {
		outputs, err := c.run(ctx, binary, values)
		if err != nil {
			chosen, _ := json.Marshal(values) // strings cannot fail
			return nil, fmt.Errorf("fails with the choices %s: %w", chosen, err)
		}
		var shown []*notebook.Output
		if err := json.Unmarshal(outputs, &shown); err != nil {
			return nil, fmt.Errorf("has unreadable outputs: %w", err)
		}
		if !slices.EqualFunc(onlyChoices(shown), c.choices, choice.equal) {
			return nil, errors.New("shows other controls than its saved result has")
		}
		answers = append(answers, Answer{values, outputs})
	}
	return answers, nil
}

// run returns the outputs of the cell's program, which has the lab's limits on time and memory.
// As in a browser, it gets neither the environment nor the working directory of this process.
func (c *Cell) run(ctx context.Context, binary string, values map[string]string) (json.RawMessage, error) {
	start := func(ctx context.Context, input string, stdout, stderr io.Writer) error {
		return jupyter.WithinMemory(binary, nil, true, func(name string, args ...string) error {
			cmd := exec.CommandContext(ctx, name, args...)
			cmd.Dir, cmd.Env = filepath.Dir(binary), []string{live.Variable + "=" + input}
			cmd.Stdout, cmd.Stderr, cmd.WaitDelay = stdout, stderr, time.Second
			if err := cmd.Run(); err != nil {
				return program.Exited(err.Error())
			}
			return nil
		})
	}
	var programs repeat.Programs
	programs.Keep(repeat.Program{Number: c.number, Time: limit.Time(), File: c.Source, Run: start})
	reply := programs.Begin(ctx, repeat.Request{Input: live.Input{Values: values}})()
	if reply["status"] != "ok" {
		return nil, fmt.Errorf("%v", reply["evalue"])
	}
	return json.Marshal(reply["outputs"])
}
