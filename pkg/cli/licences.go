package cli

import (
	"io"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/internal/source/notices"
)

func newLicences() *cobra.Command {
	return &cobra.Command{
		Use:   "licences",
		Short: "Print Faultline's licence and those of the code that it includes",
		Args:  cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			_, err := io.WriteString(cmd.OutOrStdout(), notices.Text)
			return err
		},
	}
}
