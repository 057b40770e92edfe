//go:build !windows

package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/grade/class"
	"github.com/faultline-go/faultline/pkg/internal/classroom/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/classroom/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/convert"
	"github.com/faultline-go/faultline/pkg/jupyter"
)

// book combines the flags and the course file. A flag overrides the file.
func (f gradeFlags) book(cmd *cobra.Command, h jupyter.Home, plan coursefile.Course, lists rosters) (*gradebook.Book, error) {
	o := gradebook.Options{Course: plan, Table: f.table, Worksheets: map[string]*class.List{},
		Now: time.Now(), WholeClass: f.table || f.feedback != "" || f.roster != "" || f.csv && plan.Path != ""}
	here, err := readProgress(h)
	if err == nil {
		here, err = withCoursePoints(here, plan)
	}
	if err != nil {
		return nil, err
	}
	o.Class.Exercises = convert.All(gradable, here.worth)
	for name := range strings.FieldsFuncSeq(f.exercise, func(r rune) bool { return r == ',' || r == ' ' }) {
		if o.Class.Only, err = exercise.Find(o.Class.Exercises, name); err != nil {
			return nil, err
		}
		if !slices.Contains(o.Asked, o.Class.Only.Name) {
			o.Asked = append(o.Asked, o.Class.Only.Name)
		}
	}
	if len(o.Asked) > 1 {
		o.Class.Only = nil
	}
	if o.Class.Late, err = f.late(cmd, plan); err != nil {
		return nil, err
	}
	if err := lists.readAll(&o, f.roster); err != nil {
		return nil, err
	}
	return gradebook.New(o)
}

// late returns the deadlines and the late rule. A --deadline for all exercises replaces
// all of the course file's deadlines.
func (f gradeFlags) late(cmd *cobra.Command, plan coursefile.Course) (class.Late, error) {
	late, err := class.ParseLate(f.deadlines, 0, func(name string) (string, error) {
		e, err := exercise.Find(gradable, name)
		if err != nil {
			return "", err
		}
		return e.Name, nil
	})
	if err != nil {
		return late, err
	}
	for _, e := range plan.Exercises {
		if late.Deadline(e.Name).IsZero() && !e.Deadline.IsZero() {
			late.Deadlines[e.Name] = e.Deadline
		}
	}
	late.Percent, late.FileTimes = plan.Percent, plan.FileTimes
	if cmd.Flags().Changed("file-times") {
		late.FileTimes = f.fileTimes
	}
	if cmd.Flags().Changed("late-penalty") {
		switch late.Percent = f.latePenalty; {
		case !(late.Percent >= 0 && late.Percent <= 100):
			return late, fmt.Errorf("a late day costs %v percent of the points: give a number from 0 to 100", late.Percent)
		case late.Percent > 0 && len(late.Deadlines) == 0:
			return late, errors.New("late days cost points, but there is no deadline: add --deadline")
		}
	}
	return late, nil
}

// rosters are the class lists of a run, by path.
type rosters map[string]*class.List

func (lists rosters) read(path string) (*class.List, error) {
	if lists[path] == nil {
		data, err := os.ReadFile(path)
		if err != nil {
			return nil, fmt.Errorf("the class list cannot be read: %w", err)
		}
		list, err := class.ReadList(data)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		lists[path] = list
	}
	return lists[path], nil
}

// readAll reads the lists of the course file, and the one that --roster names.
func (lists rosters) readAll(o *gradebook.Options, flag string) (err error) {
	plan := o.Course
	if plan.Roster.Text != "" {
		if o.Roster, err = lists.read(plan.Roster.Text); err != nil && (flag == "" || !errors.Is(err, os.ErrNotExist)) {
			return plan.Errorf(plan.Roster.Line, "%w", err)
		}
	}
	if o.Class.List = o.Roster; flag != "" {
		if o.Class.List, err = lists.read(flag); err != nil {
			return err
		}
	}
	for _, e := range plan.Exercises {
		if e.Worksheet.Text == "" {
			continue
		}
		list, err := lists.read(e.Worksheet.Text)
		switch {
		case errors.Is(err, os.ErrNotExist): // it is downloaded only after the deadline; the book warns if it is needed
		case err != nil:
			return plan.Errorf(e.Worksheet.Line, "%w", err)
		case list.Worksheet() == nil:
			return plan.Errorf(e.Worksheet.Line, "%s is not a grading worksheet of Moodle: download it with \"Download grading worksheet\", in English or German", e.Worksheet.Text)
		default:
			o.Worksheets[e.Name] = list
		}
	}
	return nil
}

// warn writes what the instructor should check about the lists.
func (lists rosters) warn(w io.Writer) {
	for _, path := range slices.Sorted(maps.Keys(lists)) {
		if lists[path].Guessed {
			fmt.Fprintf(w, "%s is neither UTF-8 nor UTF-16: accents in names may be wrong.\n", path)
		}
		for _, warning := range lists[path].Warnings {
			fmt.Fprintf(w, "%s: %s\n", path, warning)
		}
	}
}

// rosterName returns the path of the run's class list.
func (f gradeFlags) rosterName(plan coursefile.Course) string {
	return cmp.Or(f.roster, plan.Roster.Text)
}
