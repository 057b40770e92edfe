package grading

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/collect"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
)

// readList reads a class list. The error names the line of the course file that has its path, if any.
func readList(plan coursefile.Course, path coursefile.Value) (list *roster.List, err error) {
	data, err := os.ReadFile(path.Text)
	if err != nil {
		err = fmt.Errorf("the class list cannot be read: %w", err)
	} else if list, err = roster.ReadList(data); err != nil {
		err = fmt.Errorf("%s: %w", path.Text, err)
	}
	if err != nil && path.Line > 0 {
		return nil, plan.Errorf(path.Line, "%w", err)
	}
	return list, err
}

// readWorksheet reads the worksheet that the course file names. Its List is nil if there is no such
// file, which may not have been downloaded yet, or may have moved into its assignment's folder.
func readWorksheet(plan coursefile.Course, path coursefile.Value) (collect.Table, error) {
	list, err := readList(plan, path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return collect.Table{}, nil
	case err == nil && list.Worksheet() == nil:
		err = plan.Errorf(path.Line, "%s is not a grading worksheet of Moodle: download it with \"Download grading worksheet\", in English or German", path.Text)
	}
	return collect.Table{Path: path.Text, List: list}, err
}

// namedWorksheets returns the exercises for which the course file names a worksheet, by its path.
func (c *Class) namedWorksheets() map[string][]string {
	named := map[string][]string{}
	for _, e := range c.plan.Exercises {
		if path := e.Worksheet.Text; path != "" {
			named[path] = append(named[path], e.Name)
		}
	}
	return named
}

// addNamedWorksheets gives each worksheet that the course file names to the assignment of its exercises.
func (c *Class) addNamedWorksheets() error {
	named := c.namedWorksheets()
	for _, path := range slices.Sorted(maps.Keys(named)) {
		sheet, err := readWorksheet(c.plan, c.plan.Listed(named[path][0]).Worksheet)
		if err != nil {
			return err
		}
		a := c.inventory.AssignmentOf(named[path]...)
		isSame := func(t collect.Table) bool { return folder.Absolute(t.Path) == folder.Absolute(path) }
		if sheet.List != nil && !slices.ContainsFunc(a.Worksheets, isSame) {
			a.Worksheets = append(a.Worksheets, sheet)
		}
	}
	return nil
}

// listNotices returns what the instructor should check about some lists.
func listNotices(tables ...collect.Table) (notices rules.Notices) {
	for _, t := range tables {
		if t.List == nil {
			continue
		}
		if t.List.Guessed {
			notices.Note("%s is neither UTF-8 nor UTF-16: accents in names may be wrong.", t.Path)
		}
		for _, warning := range t.List.Warnings {
			notices.Decide("%s: %s", t.Path, warning)
		}
	}
	return notices
}

// OpenRoster returns a book without submissions, for writing quizzes. The path of a class list
// replaces the course file's, unless it is a worksheet, which then only gives Moodle's numbers.
func OpenRoster(plan coursefile.Course, path string) (*gradebook.Book, rules.Notices, error) {
	list, err := readList(plan, coursefile.Value{Text: path})
	if err != nil {
		return nil, nil, err
	}
	given := collect.Table{Path: path, List: list}
	sheet := given
	if named := plan.Listed(quiz.Graded.Name).Worksheet; list.Worksheet() == nil && named.Text != "" {
		sheet, err = readWorksheet(plan, named)
	} else if list.Worksheet() != nil && plan.Roster.Text != "" && plan.Roster.Text != path {
		list, err = readList(plan, plan.Roster)
	}
	if err != nil {
		return nil, nil, err
	}
	a := &collect.Assignment{Exercises: []string{quiz.Graded.Name}}
	if sheet.List.Worksheet() != nil {
		a.Worksheets = []collect.Table{sheet}
	}
	plan.Teams, plan.Extensions = nil, nil
	book, err := gradebook.New(gradebook.Options{Course: plan, Roster: list, Assignments: []*collect.Assignment{a}})
	return book, listNotices(given, sheet), err
}
