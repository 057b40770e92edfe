//go:build !windows

package cli

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/jupyter"
	"github.com/faultline-go/faultline/pkg/notebook"
)

func newHint() *cobra.Command {
	var again, asJSON bool
	var check, pointer string
	cmd := &cobra.Command{
		Use:   "hint [NAME]",
		Short: "Give the next hint for an exercise",
		Long: `Hint gives the next hint for an exercise, by default the one that you saved last.
Each hint reveals more. If a check has failed, the first hint is about that check.`,
		Example: "  go run . hint 03a-exactly-once\n  go run . hint 03a-exactly-once --again",
		Args:    cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			h, p, w, err := chosen(args)
			if err != nil {
				return err
			}
			failed := failedChecks(w.path)
			if !cmd.Flags().Changed("check") && len(failed) > 0 {
				check = failed[0].Name
			} else if check != "" && !slices.Contains(w.Names(), check) {
				return fmt.Errorf("%s has no check %q: choose from %s", w.Name, check, strings.Join(w.Names(), ", "))
			}
			i := slices.IndexFunc(failed, func(c live.Check) bool { return c.Name == check })
			if i >= 0 && !cmd.Flags().Changed("pointer") {
				pointer = failed[i].Pointer
			}
			given, err := p.nextHints(h, w.Exercise, check, pointer, again)
			if err != nil {
				return err
			}
			if asJSON {
				return json.NewEncoder(cmd.OutOrStdout()).Encode(given)
			}
			given.write(cmd.OutOrStdout())
			return nil
		},
	}
	cmd.Flags().StringVar(&check, "check", "", "the check at which you are stuck (default: the first that failed in the notebook)")
	// The Hint button passes this, because it also knows the cards that are not in the saved notebook.
	cmd.Flags().StringVar(&pointer, "pointer", "", "the hint on the check's card, if that names another cause")
	cmd.Flags().Lookup("pointer").Hidden = true
	cmd.Flags().BoolVar(&again, "again", false, "show the hints given so far, without a new one")
	cmd.Flags().BoolVar(&asJSON, "json", false, "print all hints given so far, the new one last, as JSON")
	return cmd
}

// givenHints is what hint prints as JSON.
type givenHints struct {
	Exercise string   `json:"exercise"`
	Total    int      `json:"total"` // how many there are
	Hints    []string `json:"hints"`

	Step *stepHint `json:"step,omitempty"`

	before int // how many of Hints need not be printed again
}

// stepHint is the hint for the check at which the student is stuck.
type stepHint struct {
	Check string `json:"check"`
	Hint  string `json:"hint"`
	New   bool   `json:"new"` // it was given in place of a general hint
}

// failedChecks returns the checks that the notebook's outputs report as failed.
// It returns none if the notebook cannot be read.
func failedChecks(path string) (failed []live.Check) {
	n, err := notebook.Read(path)
	if err != nil {
		return nil
	}
	for _, cell := range n.Cells {
		for _, output := range cell.Outputs {
			var verdict live.Verdict
			if json.Unmarshal([]byte(output.String(live.VerdictMIME)), &verdict) != nil {
				continue // it is not a card
			}
			failed = append(failed, slices.DeleteFunc(verdict.Checks, func(c live.Check) bool { return c.Passed })...)
		}
	}
	return failed
}

// nextHints gives the hint for the check, unless that was the last check to get one. Then it gives a general hint.
// A pointer to another cause takes the place of the check's hint, which is about logic that may be correct.
// The web version has the same rules in progress.js, and both are tested with testdata/progress.json.
func (p progress) nextHints(h jupyter.Home, e *exercise.Exercise, check, pointer string, again bool) (givenHints, error) {
	given, s := givenHints{Exercise: e.Name, Total: len(e.Hints)}, p[e.Name]
	if again {
		check, pointer = s.Step, s.Pointer
	}
	if hint := cmp.Or(pointer, e.CheckHints[check]); hint != "" {
		given.Step = &stepHint{check, hint, s.Step != check || s.Pointer != pointer || again && s.Hints == 0}
	}
	if given.Step != nil && given.Step.New {
		s.Step, s.Pointer = check, pointer
		p[e.Name] = s
		given.Hints = append([]string{}, e.Hints[:min(s.Hints, len(e.Hints))]...)
		return given, p.write(h)
	}
	before, after, err := p.hint(h, e, again)
	given.before, given.Hints = before, e.Hints[:after]
	return given, err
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

func (g givenHints) write(w io.Writer) {
	if g.Step != nil && g.Step.New {
		fmt.Fprintf(w, "%s, hint for the check %s: %s\n", g.Exercise, g.Step.Check, g.Step.Hint)
		return
	}
	if g.before == len(g.Hints) {
		fmt.Fprintf(w, "You have had all %d hints for %s; see them again with: %s hint %[2]s --again\n", g.Total, g.Exercise, exercise.Program())
	}
	for i := g.before; i < len(g.Hints); i++ {
		fmt.Fprintf(w, "%s, hint %d of %d: %s\n", g.Exercise, i+1, g.Total, g.Hints[i])
	}
}
