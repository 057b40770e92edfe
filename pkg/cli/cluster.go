//go:build !windows

package cli

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/internal/library/protocols"
	"github.com/faultline-go/faultline/pkg/internal/network/localcluster"
	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal/editor"
	"github.com/faultline-go/faultline/pkg/sim"
)

func newCluster() *cobra.Command {
	var settings localcluster.Settings
	var role string
	cmd := &cobra.Command{
		Use:   "cluster PROTOCOL|EXERCISE...|PACKAGE",
		Short: "Run nodes as real processes that communicate over TCP",
		Long: `Cluster starts one process for each node. It prints their outputs, and reads commands
that send requests, kill and restart processes, and partition the network.

The node is one of our protocols, your solution to an exercise, or a Go package that
calls realnet.Main. It runs outside the sandbox, and its traffic is not encrypted.`,
		Example: "  go run . cluster raft\n  go run . cluster 10c-raft-recovery\n  go run . cluster 20c-wallet\n  go run . cluster ./examples/network --nodes 5",
		RunE: func(cmd *cobra.Command, args []string) error {
			names := protocols.Names(protocols.Crash, protocols.Byzantine)
			if len(args) == 0 {
				return fmt.Errorf("name one thing to run: a protocol (%s), an exercise, or the folder of a Go package", strings.Join(names, ", "))
			}
			info, err := os.Stat(args[0])
			isProtocol, isPackage := slices.Contains(names, strings.ToLower(args[0])), err == nil && (info.IsDir() || filepath.Ext(args[0]) == ".go")
			switch {
			case len(args) > 1 && (isProtocol || isPackage):
				return errors.New("only notebooks of one exercise can be mixed in a cluster: name one protocol or package")
			case role != "" && (isProtocol || isPackage):
				return errors.New("--role applies only to exercises: leave it out")
			case isProtocol:
				return clusterOfProtocol(cmd, protocols.Find(strings.ToLower(args[0])), settings)
			case isPackage:
				return clusterOfPackage(cmd, args[0], info.IsDir())
			}
			return clusterOfExercise(cmd, args, role, names)
		},
	}
	cmd.Flags().AddGoFlagSet(clusterFlags(&settings))
	cmd.Flags().StringVar(&role, "role", "", "the type to run, in an exercise that has several kinds of server (default: the first)")
	return cmd
}

func clusterFlags(s *localcluster.Settings) *flag.FlagSet {
	flags := flag.NewFlagSet("", flag.ContinueOnError)
	s.Flags(flags)
	return flags
}

func clusterOfProtocol(cmd *cobra.Command, p protocols.Protocol, s localcluster.Settings) error {
	if s.Clients != 0 {
		return errors.New("--clients does not apply to a protocol, whose client is the console: leave it out")
	}
	if s.Nodes = cmp.Or(s.Nodes, map[protocols.Family]int{protocols.Byzantine: 4}[p.Family], 3); s.Nodes < 4 && p.Family == protocols.Byzantine {
		return fmt.Errorf("%s needs at least 4 nodes to tolerate a fault: raise --nodes", p.Title)
	}
	newNode := func(sim.ID) sim.Node {
		return consensus.NewServer(&consensus.Store{}, true, func(app consensus.ReadApplication) consensus.Log {
			return p.NewLog(protocols.Settings{}, app)
		})
	}
	messages := []any{consensus.Request{}, consensus.Put{}, consensus.Add{}, consensus.Get{}}
	s.Script = !terminal.Is(cmd.InOrStdin())
	err := localcluster.Console(cmd.Context(), s, newNode, messages, cmd.InOrStdin(), cmd.OutOrStdout())
	if errors.Is(err, localcluster.ErrFailed) {
		return ErrFailed
	}
	return err
}

func clusterOfPackage(cmd *cobra.Command, path string, isDir bool) error {
	dir, target := path, "."
	if !isDir {
		dir, target = filepath.Dir(path), filepath.Base(path)
	}
	list := gorelease.Command(cmd.Context(), "list", "-f", `{{.Name}} {{join .Deps " "}}`, target)
	list.Dir, list.Stderr = dir, cmd.ErrOrStderr()
	out, err := list.Output()
	if err != nil {
		return fmt.Errorf("%s is not a Go package that can be built: %w", path, err)
	}
	if words := strings.Fields(string(out)); len(words) == 0 || words[0] != "main" || !slices.Contains(words, realnetPackage) {
		return fmt.Errorf("%s does not start a cluster: it needs a main function that calls realnet.Main(newNode, realnet.Options{})", path)
	}
	temp, err := scratch.Dir("", "faultline-node")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)
	fmt.Fprintln(cmd.ErrOrStderr(), "Compiling the node.")
	program := filepath.Join(temp, "node")
	if err := buildNode(cmd, dir, program, target); err != nil {
		return err
	}
	return runCluster(cmd, "", program)
}

// buildNode builds a program that calls realnet.Main.
func buildNode(cmd *cobra.Command, dir, program string, targets ...string) error {
	build := gorelease.Command(cmd.Context(), append([]string{"build", "-o", program}, targets...)...)
	build.Dir, build.Stderr = dir, cmd.ErrOrStderr()
	if err := build.Run(); err != nil {
		return fmt.Errorf("the node could not be compiled: %w", err)
	}
	return nil
}

// runCluster runs the first program with the user's flags. It gives the others to its processes.
// The protocol is the name of the exercise, or empty.
func runCluster(cmd *cobra.Command, protocol string, programs ...string) error {
	ctx, interrupt := context.WithCancel(cmd.Context())
	defer interrupt()
	run := exec.CommandContext(ctx, programs[0])
	if run.Env = append(os.Environ(), localcluster.ProtocolVariable+"="+protocol); terminal.Is(cmd.InOrStdin()) {
		run.Env = append(run.Env, localcluster.TerminalVariable+"=1")
	}
	if len(programs) > 1 {
		run.Env = append(run.Env, localcluster.ProgramsVariable+"="+strings.Join(programs, string(filepath.ListSeparator)))
	}
	clusterFlags(new(localcluster.Settings)).VisitAll(func(f *flag.Flag) {
		if given := cmd.Flags().Lookup(f.Name); given.Changed {
			run.Args = append(run.Args, "--"+f.Name+"="+given.Value.String())
		}
	})
	run.Stdout, run.Stderr = cmd.OutOrStdout(), cmd.ErrOrStderr()
	in := cmd.InOrStdin()
	if lines := editor.Edit(in, run.Stdout, interrupt); lines != nil {
		defer lines.Close()
		in, run.Stdout = lines, lines.Writer()
		if terminal.Is(run.Stderr) {
			run.Stderr = lines.Writer()
		}
	}
	run.Cancel, run.WaitDelay = func() error { return run.Process.Signal(os.Interrupt) }, 10*time.Second
	// With a pipe as its input, the program ends even if this process is killed.
	stdin, err := run.StdinPipe()
	if err != nil {
		return err
	}
	go func() {
		io.Copy(stdin, in)
		stdin.Close()
	}()
	switch err := run.Run(); {
	case err == nil || ctx.Err() != nil:
		return nil
	case run.ProcessState.ExitCode() == 1: // the program has said what failed
		return ErrFailed
	default:
		return fmt.Errorf("the cluster has stopped: %w", err)
	}
}
