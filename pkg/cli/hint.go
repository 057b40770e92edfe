//go:build !windows

package cli

import (
	"encoding/json"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/jupyter"
)

func newHint() *cobra.Command {
	var again, asJSON bool
	cmd := &cobra.Command{
		Use:   "hint [NAME]",
		Short: "Give the next hint for an exercise",
		Long: `Hint gives the next hint for an exercise; each one reveals more. Name the exercise,
or give the path of its notebook. Without either, hint takes the exercise whose
notebook you saved last, or else the first that you have not finished.`,
		Example: "  go run . hint 03a-exactly-once\n  go run . hint 03a-exactly-once --again",
		Args:    cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			h, p, w, err := chosen(args)
			if err != nil {
				return err
			}
			before, after, err := p.hint(h, w.Exercise, again)
			if err != nil {
				return err
			}
			if asJSON {
				return json.NewEncoder(cmd.OutOrStdout()).Encode(givenHints{w.Name, len(w.Hints), w.Hints[:after]})
			}
			writeHints(cmd.OutOrStdout(), w.Exercise, before, after)
			return nil
		},
	}
	cmd.Flags().BoolVar(&again, "again", false, "show the hints given so far, without a new one")
	cmd.Flags().BoolVar(&asJSON, "json", false, "print all hints given so far, the new one last, as JSON")
	return cmd
}

// givenHints is what hint prints as JSON.
type givenHints struct {
	Exercise string   `json:"exercise"`
	Total    int      `json:"total"` // how many there are
	Hints    []string `json:"hints"`
}

// hint gives one more hint, if one is left, or again all that were given, and
// notes it. The hints to show are those from before up to after.
func (p progress) hint(h jupyter.Home, e *exercise.Exercise, again bool) (before, after int, err error) {
	s := p[e.Name]
	given := min(s.Hints, len(e.Hints))
	switch {
	case len(e.Hints) == 0:
		return 0, 0, fmt.Errorf("%s has no general hints, but each failed check gives one", e.Name)
	case again && given == 0:
		return 0, 0, fmt.Errorf("no hint for %s has been given yet: leave out --again", e.Name)
	case again:
		return 0, given, nil
	case given == len(e.Hints):
		return given, given, nil
	}
	s.Hints = given + 1
	p[e.Name] = s
	return given, s.Hints, p.write(h)
}

func writeHints(w io.Writer, e *exercise.Exercise, before, after int) {
	if before == after {
		fmt.Fprintf(w, "You have had all %d hints for %s; see them again with: %s hint %s --again\n", after, e.Name, exercise.Program(), e.Name)
	}
	for i := before; i < after; i++ {
		fmt.Fprintf(w, "%s, hint %d of %d: %s\n", e.Name, i+1, len(e.Hints), e.Hints[i])
	}
}
