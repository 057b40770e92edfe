//go:build !windows

package cli

import (
	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// newWarm compiles what grading needs, so that the first grade is as fast as
// the next. Set-up calls it.
func newWarm() *cobra.Command {
	var echarts bool
	cmd := &cobra.Command{
		Use:    setup.WarmVerb,
		Short:  "Compile what grading needs; set-up calls this",
		Hidden: true,
		Args:   cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			h, err := findHome(cmd.Context(), cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			if echarts {
				return setup.Home{Root: h.Root}.InstallEChartsExtras(cmd.Context())
			}
			_, err = verdict.Open(cmd.Context(), h.Root, course.Exercises)
			return err
		},
	}
	cmd.Flags().BoolVar(&echarts, "echarts", false, "download ECharts' map and extensions instead; a chart in the lab calls this")
	return cmd
}
