//go:build !windows

package cli

import (
	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/internal/command/labcommand"
	"github.com/faultline-go/faultline/pkg/jupyter"
)

func newLab() *cobra.Command {
	return labcommand.New(func(cmd *cobra.Command) (jupyter.Home, error) {
		h, err := findHome(cmd.Context(), cmd.OutOrStdout())
		if err != nil {
			return h, err
		}
		return furnish(h, cmd.OutOrStdout())
	})
}
