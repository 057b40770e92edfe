//go:build !windows

package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func newHint() *cobra.Command {
	var again, asJSON bool
	var at stuck
	cmd := &cobra.Command{
		Use:   "hint [NAME]",
		Short: "Give the next hint for an exercise",
		Long: `Hint gives the next hint for an exercise, by default the unfinished one that you saved last.
It is about the check that has failed, or else the next one. Each check has a
question, then the idea, and then the recipe. The hints of the earlier steps follow,
because the bug may be there. After full marks, it names our solution instead.`,
		Example: "  go run . hint 03a-exactly-once\n  go run . hint 03a-exactly-once --again",
		Args:    cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			h, p, w, err := chosen(args)
			if err != nil {
				return err
			}
			if at.check != "" && !slices.Contains(w.Names(), at.check) {
				return fmt.Errorf("%s has no check %q: choose from %s", w.Name, at.check, strings.Join(w.Names(), ", "))
			}
			s := p[w.Name]
			given, err := s.nextHints(w.Exercise, at.completed(cmd.Flags().Changed, w, s), again)
			if err != nil {
				return err
			}
			if given.Passed && s.Best >= p.worth(w.Exercise).Max() {
				given.Solution = solutionOf(h, w.Name)
			}
			p[w.Name] = s
			if !again {
				if err := p.write(h); err != nil {
					return err
				}
			}
			if asJSON {
				return json.NewEncoder(cmd.OutOrStdout()).Encode(given)
			}
			given.write(cmd.OutOrStdout(), again)
			if given.Solution != "" {
				fmt.Fprintf(cmd.OutOrStdout(), solutionOffer+"\n", fromHere(filepath.Join(h.Course(), given.Solution)))
			}
			return nil
		},
	}
	cmd.Flags().StringVar(&at.check, "check", "", "the check at which you are stuck (default: the first that failed in the notebook or in grade)")
	// The Hint button passes these, because it also knows the cards that are not in the saved notebook.
	cmd.Flags().StringVar(&at.pointer, "pointer", "", "the hint on the check's card, if that names another cause")
	cmd.Flags().Lookup("pointer").Hidden = true
	cmd.Flags().StringArrayVar(&at.passed, "passed", nil, "a check that has passed")
	cmd.Flags().Lookup("passed").Hidden = true
	cmd.Flags().BoolVar(&again, "again", false, "show the hints given so far, without a new one")
	cmd.Flags().BoolVar(&asJSON, "json", false, "print all hints given so far, the new one last, as JSON")
	return cmd
}

// completed fills in what the flags leave out, from the saved cards and the latest grading.
func (at stuck) completed(hasFlag func(string) bool, w work, s standing) stuck {
	// The Hint button always passes --passed, but leaves out --pointer if the card is a saved one.
	isSaved := at.check == "" || hasFlag("passed") && !hasFlag("pointer")
	text := hashOfCells(w.path) // cards may be older than the text, so a grading of that text overrules them
	if isSaved && s.Solved != "" && s.Solved == text {
		return stuck{passed: w.Names(), isSolved: true}
	}
	failed, passed := savedChecks(w.path)
	if !hasFlag("passed") {
		at.passed = passed
	}
	stillFails := s.Failed != "" && s.Graded != "" && s.Graded == text
	if stillFails {
		at.passed = slices.DeleteFunc(at.passed, func(name string) bool { return name == s.Failed })
	}
	if !hasFlag("check") || stillFails && at.check == "" {
		at.check = failedLast(inStepOrder(w.Names(), w.path), failed, at.passed, s.Failed)
	}
	if i := slices.IndexFunc(failed, func(c live.Check) bool { return c.Name == at.check }); i >= 0 && !hasFlag("pointer") {
		at.pointer = failed[i].Pointer
	}
	return at
}

// givenHints is what hint prints as JSON.
type givenHints struct {
	Exercise string   `json:"exercise"`
	Total    int      `json:"total"` // how many there are
	Hints    []string `json:"hints"`

	Step *stepHint `json:"step,omitempty"`

	Check   string     `json:"check,omitempty"` // whose hints Total and Hints are; empty for general ones
	Earlier []hintList `json:"earlier,omitempty"`

	Revisited string `json:"revisited,omitempty"` // the check in Earlier whose hints are new
	Preceding int    `json:"preceding,omitempty"` // how many checks come before Check; 0 if it has passed
	Unseen    int    `json:"unseen,omitempty"`    // how many of those have hints left

	Passed   bool   `json:"passed,omitempty"`   // the present text has passed a grading, so no hint is given
	Ungraded bool   `json:"ungraded,omitempty"` // only its cards have passed, so no hint is given either
	Solution string `json:"solution,omitempty"` // the path of ours in the course's folder, after full marks

	before int // how many of Hints need not be printed again
}

// hintList is what has been given for a check or, without one, from the general hints.
type hintList struct {
	Check string   `json:"check"`
	Hints []string `json:"hints"`
}

// stepHint is the first hint for the check at which the student is stuck.
type stepHint struct {
	Check string `json:"check"`
	Hint  string `json:"hint"`
	New   bool   `json:"new"` // it is the latest hint
}

// savedChecks returns the checks that the notebook's outputs report as failed and as passed.
// It returns none if the notebook cannot be read.
func savedChecks(path string) (failed []live.Check, passed []string) {
	n, err := notebook.Read(path)
	if err != nil {
		return nil, nil
	}
	for _, cell := range n.Cells {
		for _, output := range cell.Outputs {
			var verdict live.Verdict
			if json.Unmarshal([]byte(output.String(live.VerdictMIME)), &verdict) != nil {
				continue // it is not a card
			}
			for _, c := range verdict.Checks {
				if c.Passed {
					passed = append(passed, c.Name)
				} else {
					failed = append(failed, c)
				}
			}
		}
	}
	return failed, passed
}

var checkCall = regexp.MustCompile(`\.Check\(.*`)

// inStepOrder sorts the names of checks as a notebook's cells run them, which may differ from
// the grader's order. It leaves them as they are unless the notebook names them all.
func inStepOrder(names []string, path string) []string {
	n, err := notebook.Read(path)
	if err != nil {
		return names
	}
	var calls string
	for _, cell := range n.CodeCells() {
		calls += checkCall.FindString(cell.Source)
	}
	position := func(name string) int { return strings.Index(calls, strconv.Quote(name)) }
	if slices.ContainsFunc(names, func(name string) bool { return position(name) < 0 }) {
		return names
	}
	return slices.SortedFunc(slices.Values(names), func(a, b string) int { return position(a) - position(b) })
}

// firstFailed returns the check of the earliest step that a grading has failed, or "".
func firstFailed(r verdict.Verdict) string {
	var failed []string
	for _, c := range r.Checks {
		if !c.Passed {
			failed = append(failed, c.Name)
		}
	}
	if len(failed) == 0 || r.Untouched {
		return ""
	}
	return inStepOrder(failed, r.Submission)[0]
}

// failedLast returns the check that a student in a terminal is stuck at, or "". That is the first
// failed card, unless the latest grading has got further, or has failed where no card has passed.
func failedLast(names []string, failed []live.Check, passed []string, graded string) string {
	if !slices.Contains(names, graded) || slices.Contains(passed, graded) {
		graded = ""
	}
	// A card about a compiler error may be out of date, so any other comes first.
	i := max(slices.IndexFunc(failed, func(c live.Check) bool { return c.Pointer != live.CompileFirst }), 0)
	if len(failed) > 0 && slices.Index(names, failed[i].Name) > slices.Index(names, graded) {
		return failed[i].Name
	}
	return graded
}

// write prints the new hint or, with again, all that have been given.
func (g givenHints) write(w io.Writer, again bool) {
	const forCheck = "%s, hint for the check %s: %s\n"
	if again {
		g.before = 0
		for _, list := range g.Earlier {
			for _, hint := range list.Hints {
				if list.Check == "" {
					fmt.Fprintf(w, "%s, general hint: %s\n", g.Exercise, hint)
				} else {
					fmt.Fprintf(w, forCheck, g.Exercise, list.Check, hint)
				}
			}
		}
	}
	subject := g.Exercise
	if g.Check != "" {
		subject = fmt.Sprintf("the check %s of %s", g.Check, g.Exercise)
	}
	switch {
	case g.Passed:
		fmt.Fprintf(w, "You have passed all checks of %s, so you need no hint.\n", g.Exercise)
	case g.Ungraded:
		fmt.Fprintf(w, "No check is known to fail. To check your present code, run: %s grade %s\n", exercise.Program(), g.Exercise)
	case g.Step != nil && g.Step.New:
		fmt.Fprintf(w, forCheck, g.Exercise, g.Step.Check, g.Step.Hint)
		g.before = len(g.Hints)
	case g.Revisited != "":
		fmt.Fprintf(w, "If the check %s still fails, the bug may be in an earlier step, even if that step's check passes.\n", g.Check)
		list := g.Earlier[slices.IndexFunc(g.Earlier, func(l hintList) bool { return l.Check == g.Revisited })]
		for _, hint := range list.Hints {
			fmt.Fprintf(w, forCheck, g.Exercise, list.Check, hint)
		}
	case g.Total == 0:
		fmt.Fprintf(w, "There are no hints for %s.\n", subject)
	case g.before == g.Total:
		fmt.Fprintf(w, "You have had all %d hints for %s; see them again with: %s hint %s --again\n", g.Total, subject, exercise.Program(), g.Exercise)
	}
	for i := g.before; i < len(g.Hints); i++ {
		if i == 0 && g.Check != "" {
			fmt.Fprintf(w, forCheck, g.Exercise, g.Check, g.Hints[i])
		} else {
			fmt.Fprintf(w, "%s, hint %d of %d: %s\n", g.Exercise, i+1, g.Total, g.Hints[i])
		}
	}
	switch {
	case len(g.Hints) < g.Total:
	case g.Unseen > 0:
		fmt.Fprintln(w, "If that does not help, ask again for the hints of an earlier step.")
	case g.Preceding > 0:
		fmt.Fprintln(w, "You have had the hints of all earlier steps. The bug may be in any of them.")
	}
}
