//go:build !windows

package cli

import (
	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/lab/setup"
)

func newLab() *cobra.Command {
	lab := setup.NewLabCommand()
	cmd := &cobra.Command{
		Use:     "lab",
		Short:   setup.LabShort,
		Example: setup.LabExample,
		Args: func(cmd *cobra.Command, args []string) error {
			if dash := cmd.ArgsLenAtDash(); dash >= 0 {
				return lab.Accept(args[:dash], args[dash:])
			}
			return lab.Accept(args, nil)
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			h, err := findHome(cmd.Context(), cmd.OutOrStdout())
			if err == nil && !lab.OpensClass() {
				h, err = furnish(h, cmd.OutOrStdout())
			}
			if err != nil {
				return err
			}
			return lab.Run(cmd.Context(), setup.Home{Root: h.Root, Folder: h.Folder}, cmd.OutOrStdout())
		},
	}
	cmd.Flags().AddGoFlagSet(lab.Flags)
	return cmd
}
