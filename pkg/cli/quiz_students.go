//go:build !windows

package cli

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/internal/grading"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// writeNotebooks writes the quizzes that the folder lacks. It never changes a quiz that
// is there, because that may have been handed out.
func (f quizFlags) writeNotebooks(cmd *cobra.Command, root string, plan coursefile.Course) error {
	if f.roster == "" {
		return errors.New("--students needs the class list: give --roster, or set it in the course file")
	}
	book, notices, err := grading.OpenRoster(plan, f.roster)
	if err != nil {
		return err
	}
	out, stderr := cmd.OutOrStdout(), cmd.ErrOrStderr()
	fmt.Fprint(stderr, notices)
	progress := newBar(stderr, "writing")
	written, err := grading.Quizzes{Dir: f.students, Secret: f.secret, Outside: root, Progress: progress.show}.Write(cmd.Context(), book)
	if progress.clear(); err != nil {
		return err
	}
	fmt.Fprintf(out, "%s has a folder with a quiz for each student on the roster (%d): give each student their own notebook, and grade with the same secret\n", f.students, len(book.Roster.Students))
	for _, added := range written.Added {
		fmt.Fprintf(out, "added %s for %s\n", added.Path, added.Owner)
	}
	if written.Kept > 0 {
		fmt.Fprintf(out, "%s from earlier runs stayed unchanged\n", wording.Count(written.Kept, "notebook"))
	}
	fmt.Fprint(stderr, written.Notices)
	if written.Archive != "" {
		fmt.Fprintf(out, "to deliver them, give %s to the worksheet's assignment in Moodle with \"Upload multiple feedback files in a zip\"\n", written.Archive)
	}
	return nil
}
