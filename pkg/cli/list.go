//go:build !windows

package cli

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/experiment"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// inventory is what list prints.
type inventory struct {
	Notebooks   []listedNotebook   `json:"notebooks"`
	Exercises   []listedExercise   `json:"exercises"`
	Experiments []listedExperiment `json:"experiments"`
	// Next is the exercise to work on next; "" if none has points left.
	Next string `json:"next"`
	// Unreadable are the notebooks that were skipped.
	Unreadable []unreadableNotebook `json:"unreadable,omitempty"`

	addable string // the first exercise that is missing and that reset can add
}

type listedExercise struct {
	Name   string        `json:"name"`
	Title  string        `json:"title"`
	Path   string        `json:"path"`
	Lesson string        `json:"lesson"` // the number of its notebook, such as "13.2"
	Points int           `json:"points"`
	Best   int           `json:"best"`
	Hints  int           `json:"hints"` // how many were given
	Checks []listedCheck `json:"checks"`
	// Present are the points of the notebook's text as it is now. They are absent if it has not been graded.
	Present *int `json:"present,omitempty"`
}

type listedCheck struct {
	Name   string `json:"name"`
	Points int    `json:"points"`
	Expect string `json:"expect"`
}

type listedExperiment struct {
	Name    string   `json:"name"`
	About   string   `json:"about"`
	Params  []string `json:"params"`
	Metrics []string `json:"metrics"`
}

func newList() *cobra.Command {
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "list",
		Short: "List the notebooks, exercises and experiments",
		Args:  cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			h, err := findHome(cmd.Context(), cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			found, err := takeInventory(h)
			if err != nil {
				return err
			}
			if asJSON {
				return writeIndented(cmd.OutOrStdout(), found)
			}
			return found.print(cmd.OutOrStdout())
		},
	}
	cmd.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	return cmd
}

func takeInventory(h setup.Home) (inventory, error) {
	found := inventory{Notebooks: []listedNotebook{}}
	found.listLessons(h)
	works := found.readableWork(h)
	reached, err := readProgress(h)
	if err != nil {
		return found, err
	}
	opened, err := findCourse(h, "")
	if err == nil {
		reached, err = withCoursePoints(reached, opened.plan)
	}
	if err != nil {
		return found, err
	}
	if e := reached.nextAmong(h, works); e != nil {
		found.Next = e.Name
	}
	for _, e := range convert.All(course.Exercises, reached.worth) {
		listed := listedExercise{Name: e.Name, Title: e.Title, Lesson: e.Lesson, Points: e.Max(), Best: reached[e.Name].Best, Hints: reached[e.Name].hintsTaken()}
		if path, ok := works[e.Name]; ok {
			listed.Path, _ = filepath.Rel(h.Course(), path) // it lies in the course
			listed.Present = reached[e.Name].pointsOf(path, e.Max())
		} else if found.addable == "" && !found.isUnreadable(e.Name) {
			if _, err := release.Original(h.Root, e); err == nil {
				found.addable, _, _ = strings.Cut(e.Name, "-")
			}
		}
		listed.Checks = convert.All(e.Checks, func(c exercise.Check) listedCheck { return listedCheck{c.Name, c.Points, c.Expect} })
		found.Exercises = append(found.Exercises, listed)
	}
	found.Experiments = convert.All(experiment.All(), func(e *experiment.Experiment) listedExperiment {
		return listedExperiment{e.Name, e.About, convert.All(e.Params, func(p experiment.Param) string { return p.Name }),
			convert.All(e.Metrics, func(m experiment.Metric) string { return m.Name })}
	})
	return found, nil
}

// sign is how far an exercise is, in a word.
func (i inventory) sign(e listedExercise) string {
	switch {
	case e.Best == e.Points:
		return "done"
	case e.Name == i.Next:
		return "next"
	}
	return ""
}

func (i inventory) print(to io.Writer) error {
	w := tabwriter.NewWriter(to, 0, 4, 3, ' ', 0)
	fmt.Fprintln(w, "Notebooks")
	for _, n := range i.Notebooks {
		if n.CopyOf != "" {
			n.Title = "a copy of " + n.CopyOf
		}
		fmt.Fprintf(w, "  %s\t%s\n", n.Path, n.Title)
	}
	fmt.Fprintln(w, "\nExercises")
	var others []string
	for _, e := range i.Exercises {
		if e.Path == "" {
			number, _, _ := strings.Cut(e.Name, "-")
			if !i.isUnreadable(e.Name) {
				others = append(others, number)
			}
			continue
		}
		remark := ""
		if e.Best > 0 && (e.Present == nil || *e.Present < e.Best) {
			remark = " (the best result; the present text may earn less)"
		}
		fmt.Fprintf(w, "  %s\t%s: %d of %d points in %d checks%s\t%s\n", e.Path, e.Title, e.Best, e.Points, len(e.Checks), remark, i.sign(e))
	}
	if len(others) > 0 {
		fmt.Fprintf(w, "  Not in this folder: %s", strings.Join(others, ", "))
		if i.addable != "" {
			fmt.Fprintf(w, " (%s reset %s adds %[2]s)", exercise.Program(), i.addable)
		}
		fmt.Fprintln(w)
	}
	i.printUnreadable(w)
	fmt.Fprintf(w, "\nExperiments (%[1]s run describes them; %[1]s run NAME --help says what one measures)\n", exercise.Program())
	for row := range slices.Chunk(i.Experiments, 4) {
		for _, e := range row {
			fmt.Fprintf(w, "  %s\t", e.Name)
		}
		fmt.Fprintln(w)
	}
	return w.Flush()
}
