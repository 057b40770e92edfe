package cli

import (
	"bufio"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/game"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
	"github.com/faultline-go/faultline/pkg/sim"
)

func newPlay() *cobra.Command {
	var seed uint64
	cmd := &cobra.Command{
		Use:   "play PROTOCOL",
		Short: "Try to break a protocol by choosing its messages and crashes",
		Long: `Play against a protocol. Nothing happens until you say so: you choose which
message arrives next, which is lost, which process crashes and when time passes.
After each move the protocol's promises are checked. A correct protocol keeps them
whatever you do; a mutant from ` + "`go run . zoo`" + ` has a mistake for you to find.
To continue a saved game, name its file instead.

The protocols: ` + strings.Join(game.Protocols(), ", ") + `.`,
		Example: `  go run . play raft
  go run . play raft/votes-twice
  go run . play game.json
  printf '1\nwait\nall\n' | go run . play raft`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return fmt.Errorf("play needs one protocol: choose from %s, or a mutant that `go run . zoo` lists", strings.Join(game.Protocols(), ", "))
			}
			return nil
		},
		ValidArgs: game.Names(),
		RunE: func(cmd *cobra.Command, args []string) error {
			g, err := openGame(args[0], seed)
			if err != nil {
				return err
			}
			return play(cmd, g)
		},
	}
	cmd.Flags().Uint64Var(&seed, "seed", 1, "seed for the random lengths of the timers")
	return cmd
}

// openGame begins a game, or goes on with the one that a file keeps.
func openGame(name string, seed uint64) (*game.Game, error) {
	if !strings.HasSuffix(name, ".json") {
		s, err := game.Find(name)
		if err != nil {
			return nil, err
		}
		return game.Begin(s, seed)
	}
	saved, err := readSaved(name)
	if err != nil {
		return nil, err
	}
	if strings.HasPrefix(saved.Run, "cluster ") {
		return nil, fmt.Errorf("%s was saved from a cluster in a notebook: look at it with `%s replay %s`", name, exercise.Program(), terminal.Quote(name))
	}
	protocol, isGame := strings.CutPrefix(saved.Run, "play ")
	if !isGame {
		return nil, fmt.Errorf("%s is not a game but a run of %q: look at it with `go run . replay %s`", name, saved.Run, terminal.Quote(name))
	}
	s, err := game.Find(protocol)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	saved.Schedule.Budget.Time = saved.Marks[len(saved.Marks)-1].At
	return game.Open(s, saved.Schedule)
}

// play reads moves until the end of the input. If nobody types them, it repeats
// them in the output.
func play(cmd *cobra.Command, g *game.Game) error {
	in, out := cmd.InOrStdin(), cmd.OutOrStdout()
	typed := terminal.Is(in)
	talk := &game.Talk{Game: g, Out: out, Draw: drawGame(cmd, g), Save: func(file string) error { return saveRun(file, g.Save) }}
	for line := range strings.SplitSeq(g.Setup.Intro(), "\n") {
		fmt.Fprintln(out, folded(line))
	}
	talk.Show()
	lines := linesOf(in)
	for {
		fmt.Fprint(out, "> ")
		var line string
		more := false // nor is there after an interruption
		select {
		case <-cmd.Context().Done():
		case line, more = <-lines:
		}
		if !more {
			fmt.Fprintln(out)
			return nil
		}
		if !typed {
			fmt.Fprintln(out, line)
		}
		if !talk.Do(line) {
			return nil
		}
	}
}

// linesOf reads lines until the end, apart from who waits for them, since a
// read cannot be interrupted.
func linesOf(in io.Reader) <-chan string {
	lines := make(chan string)
	go func() {
		defer close(lines)
		for r := bufio.NewReader(in); ; {
			line, err := r.ReadString('\n')
			if line != "" || err == nil {
				lines <- strings.TrimRight(line, "\r\n")
			}
			if err != nil {
				return
			}
		}
	}()
	return lines
}

// drawGame writes the game so far in the format that the file's name tells.
func drawGame(cmd *cobra.Command, g *game.Game) func(file string) error {
	return func(file string) error {
		f := traceFlags{out: file}
		t := &tracing{name: g.Setup.Name, about: g.Setup.Goal(), label: game.Say}
		return f.show(cmd, t, func() (*sim.Trace, error) { return g.Trace(), nil })
	}
}

// saveRun writes a run to a file that replay reads.
func saveRun(path string, run func() (game.Saved, error)) error {
	return writeFile(path, func(out io.Writer) error {
		saved, err := run()
		if err != nil {
			return err
		}
		data, err := saved.Encode()
		if err != nil {
			return err
		}
		_, err = out.Write(data)
		return err
	})
}
