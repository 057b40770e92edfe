//go:build !windows

// Package labcommand defines the command lab, which two programs have: faultline, and
// the small one in pkg/lab. It must import little, or that one would compile slowly.
package labcommand

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/jupyter"
)

// New returns the command, which opens the lab of the home that find returns.
func New(find func(*cobra.Command) (jupyter.Home, error)) *cobra.Command {
	var setupOnly bool
	opt := jupyter.LabOptions{SetUp: true}
	cmd := &cobra.Command{
		Use:   "lab",
		Short: "Install whatever is missing, then open the notebooks in JupyterLab",
		Example: `  go run . lab
  go run . lab -- --ServerApp.base_url=/course/ --ServerApp.allow_remote_access=True`,
		Args: func(cmd *cobra.Command, args []string) error {
			if before := cmd.ArgsLenAtDash(); before > 0 || before < 0 && len(args) > 0 {
				return fmt.Errorf("lab does not know what to do with %q: put JupyterLab's own options after --, or see `go run . help` for the other commands", args[0])
			}
			opt.Flags = args
			return nil
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			h, err := find(cmd)
			if err != nil {
				return err
			}
			if setupOnly {
				return jupyter.Setup(cmd.Context(), h, cmd.OutOrStdout())
			}
			return jupyter.Lab(cmd.Context(), h, opt, cmd.OutOrStdout())
		},
	}
	flags := cmd.Flags()
	flags.BoolVar(&setupOnly, "setup-only", false, "set up everything, including the tools for instructors, and do not start JupyterLab")
	flags.BoolVar(&opt.NoBrowser, "no-browser", false, "do not open a browser")
	flags.IntVar(&opt.Port, "port", 0, "port to listen on (default: 8888, or the next free one)")
	flags.StringVar(&opt.IP, "ip", "", "address to listen on (default: this machine only)")
	flags.BoolVar(&opt.Instructor, "instructor", false, "install nbgrader and show its tools: its menu, Create Assignment, Validate")
	return cmd
}
