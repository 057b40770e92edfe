package grading

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// rosters are the class lists of a run, by path.
type rosters map[string]*roster.List

func (lists rosters) read(path string) (*roster.List, error) {
	if lists[path] == nil {
		data, err := os.ReadFile(path)
		if err != nil {
			return nil, fmt.Errorf("the class list cannot be read: %w", err)
		}
		list, err := roster.ReadList(data)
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

// ListNotices returns what the instructor should check about the lists. Matching files with a
// list and filling it in may add to them.
func (r *Run) ListNotices() (notices rules.Notices) {
	for _, path := range slices.Sorted(maps.Keys(r.lists)) {
		if r.lists[path].Guessed {
			notices.Note("%s is neither UTF-8 nor UTF-16: accents in names may be wrong.", path)
		}
		for _, warning := range r.lists[path].Warnings {
			notices.Decide("%s: %s", path, warning)
		}
	}
	return notices
}
