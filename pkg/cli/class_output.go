//go:build !windows

package cli

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/grade"
	"github.com/faultline-go/faultline/pkg/grade/feedback"
	"github.com/faultline-go/faultline/pkg/internal/classroom/folder"
	"github.com/faultline-go/faultline/pkg/internal/classroom/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/convert"
	"github.com/faultline-go/faultline/pkg/internal/grading"
	"github.com/faultline-go/faultline/pkg/internal/quiz"
)

// These are the names of the output in the folder Out.
const (
	classHandout = "handout"
	classQuizzes = "quizzes"
	classUploads = "upload"
	classGrades  = "grades.csv"
	classDetails = "details.csv"
)

// quietly returns a command for another verb's code, whose messages go to said.
func (c *classRun) quietly(said io.Writer) *cobra.Command {
	cmd := &cobra.Command{}
	cmd.SetContext(c.cmd.Context())
	cmd.SetOut(io.Discard)
	cmd.SetErr(said)
	return cmd
}

// writeHandout creates or updates the hand-out. A problem with it does not hold up the grades.
func (c *classRun) writeHandout() error {
	ctx, dir := c.cmd.Context(), c.dir.Path(folder.Out, classHandout)
	result, err := updateHandOut(ctx, c.home.Root, dir, c.plan)
	if err != nil {
		c.decide("the hand-out is not up to date: %v", err)
	}
	for _, line := range result.Notes {
		if slices.ContainsFunc(result.LeftOut, func(name string) bool { return strings.HasPrefix(line, name) }) {
			c.decide("%s", line)
		} else {
			c.note("%s", line)
		}
	}
	for _, line := range result.Withheld {
		fmt.Fprintln(c.cmd.ErrOrStderr(), line)
	}
	c.newHandout = err == nil && (result.Created || result.Updated)
	return ctx.Err()
}

// writeQuizzes adds the missing quizzes. A problem with them does not hold up the grades.
func (c *classRun) writeQuizzes() error {
	switch {
	case !slices.Contains(c.plan.Names(), quiz.Graded.Name):
		return nil
	case c.plan.Secret == "" || c.book.Roster == nil:
		c.decide("the quizzes of 00b were not written: they need a secret in the course file, and the class list")
		return nil
	}
	plan := c.plan
	plan.Exercises = slices.Clone(plan.Exercises)
	i := slices.Index(plan.Names(), quiz.Graded.Name)
	for _, a := range c.book.Assignments() {
		if slices.Contains(a.Exercises, quiz.Graded.Name) {
			plan.Exercises[i].Worksheet.Text = a.Path
		}
	}
	var said bytes.Buffer
	flags := quizFlags{students: c.dir.Path(folder.Out, classQuizzes), roster: plan.Roster.Text, secret: plan.Secret}
	// The quizzes may lie in the clone, since git ignores the class's folder there.
	if err := flags.writeNotebooks(c.quietly(&said), absolute(c.dir.Path(folder.In)), plan); err != nil {
		c.decide("the quizzes are not up to date: %v", err)
	}
	for line := range strings.Lines(said.String()) {
		if strings.HasPrefix(line, quizArchive) { // the warnings about the lists are given elsewhere
			c.decide("%s", strings.TrimSpace(line))
		}
	}
	return c.cmd.Context().Err()
}

func (c *classRun) writeTables() (err error) {
	if len(c.reports) == 0 {
		return nil
	}
	if c.files[classGrades], err = folder.Grades(c.book.Class, c.reports); err != nil {
		return err
	}
	var details bytes.Buffer
	if err := grade.WriteCSV(&details, c.reports); err != nil {
		return err
	}
	c.files[classDetails] = details.Bytes()
	for _, a := range c.book.Assignments() {
		own := slices.DeleteFunc(slices.Clone(c.reports), func(r grade.Report) bool { return !slices.Contains(a.Exercises, r.Exercise) })
		c.addUpload("moodle-"+strings.Join(convert.All(a.Exercises, folder.Number), "-"), a.Sheet, own)
	}
	exports := c.inbox.Exports
	if data, err := os.ReadFile(c.plan.Roster.Text); err == nil && folder.IsExport(data) && exports == nil {
		exports = []gradebook.Sheet{{Path: c.plan.Roster.Text, List: c.book.Roster}}
	}
	for _, export := range exports {
		c.addUpload("filled-"+strings.TrimSuffix(filepath.Base(export.Path), filepath.Ext(export.Path)), export, c.reports)
	}
	return nil
}

// addUpload fills a platform's table. One that cannot be filled does not hold up the others.
func (c *classRun) addUpload(name string, sheet gradebook.Sheet, reports []grade.Report) {
	if len(reports) == 0 {
		return
	}
	path := classUploads + "/" + name + ".csv"
	for n := 2; c.files[path] != nil; n++ {
		path = fmt.Sprintf("%s/%s-%d.csv", classUploads, name, n)
	}
	before := len(sheet.List.Warnings)
	data, absent, err := folder.Upload(c.book.Class, sheet.List, reports)
	if err != nil {
		c.decide("%s gives no upload file: %v", sheet.Path, err)
		return
	}
	c.files[path] = data
	if absent != nil {
		c.decide("%s has no row for %s, so %s lacks their grades: download it again, unless they belong to another section", sheet.Path, strings.Join(absent, ", "), path)
	}
	for _, warning := range sheet.List.Warnings[before:] {
		if strings.Contains(warning, "keeps the earlier") || strings.Contains(warning, "will not import") {
			c.decide("%s: %s", path, warning)
		} else {
			c.note("%s: %s", path, warning)
		}
	}
	sheet.List.Warnings = sheet.List.Warnings[:before]
}

// gatherMessages sorts what the book and the lists have to say. Unknown grades come first.
func (c *classRun) gatherMessages() {
	c.told.Decisions = append(convert.All(folder.Unsettled(c.reports), c.dir.Short), c.told.Decisions...)
	if strangers := c.book.Class.Strangers(c.reports); strangers != nil {
		c.decide("these are not on the class list: %s; add them to it, or rename or remove their files", strings.Join(strangers, ", "))
	}
	for _, warning := range slices.Concat(c.inbox.Unused, c.book.Warnings) {
		switch {
		case c.book.IsRedundant(warning, c.reports):
		case c.book.NeedsDecision(warning):
			c.decide("%s", warning)
		default:
			c.note("%s", warning)
		}
	}
	for _, sheet := range slices.Concat(c.inbox.Worksheets, c.inbox.Exports) {
		c.lists[sheet.Path] = sheet.List
	}
	var said bytes.Buffer
	c.lists.warn(&said)
	for line := range strings.Lines(said.String()) {
		if line = strings.TrimSpace(line); strings.Contains(line, "neither UTF-8") {
			c.note("%s", line)
		} else {
			c.decide("%s", line)
		}
	}
}

// publish writes the pages and the tables, and removes those that are outdated.
func (c *classRun) publish() error {
	c.told.Title = "The class in " + filepath.Base(absolute(c.dir.Path()))
	c.told.Changes = c.dir.LastRun().Changes(c.reports)
	pages := feedback.Class{Exercises: c.book.Class.Exercises, Reports: c.reports, Marks: c.marks, MarksPath: c.dir.Short(c.plan.ByHand.Text), Run: &c.told}
	hasComment := func(r grade.Report) bool {
		return slices.ContainsFunc(c.marks, func(m feedback.Mark) bool {
			return m.Comment != "" && m.Exercise == r.Exercise && (m.Student == r.Student || m.Student == r.Team)
		})
	}
	archives, err := moodleArchives(c.marks, c.book.AddFolders(c.book.ForFolders(asRules(c.marks)), hasComment))
	if err != nil {
		return err
	}
	for _, f := range archives {
		c.files[classUploads+"/"+f.Path] = f.Data
	}
	if err := addKnownCode(&pages, c.home.Root, io.Discard); err != nil { // the page says what could not be compared
		return err
	}
	c.gatherMessages()
	files, err := pages.Pages()
	if err != nil {
		return err
	}
	for _, f := range files {
		c.files[f.Path] = f.Data
	}
	return c.dir.Publish(c.files, c.reports)
}

// summarize writes the beginning of the class page in a few lines.
func (c *classRun) summarize(w io.Writer) {
	list := func(heading, none string, lines []string) {
		const most = 5
		if len(lines) == 0 {
			fmt.Fprintln(w, none)
			return
		}
		fmt.Fprintln(w, heading)
		for _, line := range lines[:min(len(lines), most)] {
			fmt.Fprintf(w, "  - %s\n", line)
		}
		if len(lines) > most {
			fmt.Fprintf(w, "  and %d more on the class page\n", len(lines)-most)
		}
	}
	list("Needs a decision:", "No grade needs a decision.", c.told.Decisions)
	list("Changed since the last run:", "No grade has changed.", c.told.Changes)
	if totals := c.totals(); totals != nil {
		fmt.Fprintf(w, "Totals:\n  %s\n", strings.Join(totals, "\n  "))
	}
	if c.newHandout {
		fmt.Fprintf(w, "There is a new hand-out for the students: %s\n", c.dir.Path(folder.Out, classHandout))
	}
	page := c.dir.Path(folder.Out, feedback.ClassPage)
	if len(c.told.Notes) > 0 {
		page += " (with " + grading.Count(len(c.told.Notes), "note") + ")"
	}
	fmt.Fprintf(w, "Class page: %s\n", page)
	var names []string
	entries, _ := os.ReadDir(c.dir.Path(folder.Out)) // it has just been written
	for _, entry := range entries {
		if name := entry.Name(); entry.IsDir() {
			names = append(names, name+"/")
		} else if strings.HasSuffix(name, ".csv") {
			names = append(names, name)
		}
	}
	fmt.Fprintf(w, "Beside it: %s\n", strings.Join(names, ", "))
}

// totals returns a line for each exercise that has grades.
func (c *classRun) totals() (lines []string) {
	best := grade.Best(c.reports)
	for _, name := range c.plan.Names() {
		var rows, graded, most int
		var sum float64
		for _, r := range best {
			if r.Exercise != name {
				continue
			}
			rows, most = rows+1, r.MaxScore
			if r.Unknown == "" && r.Judged() {
				graded, sum = graded+1, sum+r.Points()
			}
		}
		if graded > 0 {
			lines = append(lines, fmt.Sprintf("%s: %d of %d graded, on average %.1f of %d points", folder.Number(name), graded, rows, sum/float64(graded), most))
		}
	}
	return lines
}
