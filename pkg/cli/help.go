package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// helpSection lists the commands for one kind of reader, with the everyday ones first.
type helpSection struct {
	title string
	names []string
}

// helpSections gives the order of the commands in the help and in the manual.
var helpSections = []helpSection{
	{"Taking the course", []string{"lab", "list", "grade", "hint", "watch", "reset", "doctor"}},
	{"Experimenting", []string{"run", "trace", "play", "replay", "zoo", "cluster", "papers"}},
	{"Teaching a class", []string{"class", "site", "quiz", "slides", "release"}},
	{"Writing lessons and exercises", []string{"exec", "new-exercise", "validate"}},
	{"Other commands", []string{"kernel", "licences", "completion", "help"}},
}

// commands returns those of the section's commands that root offers.
func (s helpSection) commands(root *cobra.Command) (offered []*cobra.Command) {
	all := root.Commands()
	for _, name := range s.names {
		if i := slices.IndexFunc(all, func(c *cobra.Command) bool { return c.Name() == name && !c.Hidden }); i >= 0 {
			offered = append(offered, all[i])
		}
	}
	return offered
}

// listByReader makes the help of root list its commands in sections. Cobra's own groups
// would be sorted by name, unless a global setting were changed.
func listByReader(root *cobra.Command) {
	usual := root.UsageFunc()
	root.SetUsageFunc(func(cmd *cobra.Command) error {
		if cmd != root {
			return usual(cmd)
		}
		var b strings.Builder
		fmt.Fprintf(&b, "Usage:\n  %s COMMAND\n", root.CommandPath())
		for _, section := range helpSections {
			for i, c := range section.commands(root) {
				if i == 0 {
					fmt.Fprintf(&b, "\n%s:\n", section.title)
				}
				fmt.Fprintf(&b, "  %-14s%s\n", c.Name(), c.Short)
			}
		}
		fmt.Fprintf(&b, "\nFlags:\n%s\nUse \"%s help COMMAND\" for a command's examples and flags.\n", root.LocalFlags().FlagUsages(), root.CommandPath())
		_, err := fmt.Fprint(cmd.OutOrStderr(), b.String())
		return err
	})
}
