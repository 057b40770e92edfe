//go:build !windows

package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/spf13/cobra"

	updating "github.com/faultline-go/faultline/pkg/internal/course/update"
)

func newWatch() *cobra.Command {
	return &cobra.Command{
		Use:   "watch [NAME]",
		Short: "Grade an exercise each time you save it",
		Long: `Watch grades an exercise now and whenever you save it, until it earns full marks
or you press Ctrl+C. By default, it takes the exercise that you saved last.`,
		Example: "  go run . watch\n  go run . watch 03a-exactly-once",
		Args:    cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			_, _, w, err := chosen(args)
			if err != nil {
				return err
			}
			path := fromHere(w.path)
			return whenSaved(cmd.Context(), path, lookAgain, func() (done bool, err error) {
				_, err = gradeFlags{}.report(cmd, []string{path})
				if !errors.Is(err, ErrFailed) {
					return err == nil, err
				}
				fmt.Fprintf(cmd.ErrOrStderr(), "\nWaiting for you to save %s; press Ctrl+C to stop.\n", path)
				return false, nil
			})
		},
	}
}

// lookAgain is how often a watched file is looked at.
const lookAgain = 300 * time.Millisecond

// whenSaved calls act now and whenever the file, or an earlier part of the project that it uses,
// has another content, until it is done, fails, or the context ends, which is no error.
func whenSaved(ctx context.Context, path string, every time.Duration, act func() (done bool, err error)) error {
	earlier := earlierParts(path)
	content, err := contentOf(path, earlier)
	for err == nil {
		var done bool
		if done, err = act(); done || err != nil {
			break
		}
		content = another(ctx, path, earlier, every, content)
		err = ctx.Err()
	}
	if ctx.Err() != nil {
		return nil
	}
	return err
}

// another waits until the file's content is not what it was. A file that is
// away or empty for a moment, as while an editor replaces it, is waited for.
func another(ctx context.Context, path string, earlier []string, every time.Duration, was []byte) []byte {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(every):
		}
		if is, err := contentOf(path, earlier); err == nil && len(is) > 0 && !bytes.Equal(is, was) {
			return is
		}
	}
}

// contentOf returns a file's content. Of a notebook with earlier parts, it returns a summary of
// its text and theirs, which does not change when grading updates its copies of them.
func contentOf(path string, earlier []string) ([]byte, error) {
	content, err := os.ReadFile(path)
	if err != nil || len(content) == 0 || len(earlier) == 0 {
		return content, err
	}
	summary := updating.Fingerprint(path, content)
	for _, part := range earlier {
		content, _ := os.ReadFile(part) // grading says if it is missing
		summary += updating.Fingerprint(part, content)
	}
	return []byte(summary), nil
}
