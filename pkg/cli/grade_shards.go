//go:build !windows

package cli

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/grade"
	"github.com/faultline-go/faultline/pkg/internal/classroom/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/classroom/secret"
	"github.com/faultline-go/faultline/pkg/internal/convert"
	"github.com/faultline-go/faultline/pkg/internal/parallel"
	"github.com/faultline-go/faultline/pkg/internal/quiz"
	"github.com/faultline-go/faultline/pkg/internal/shard"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/notebook"
)

// A shard stores only what the sandbox says about each notebook. The merge is an ordinary
// grading that looks these verdicts up, so everything that concerns the whole class, such as
// teams, penalties and similarity, takes the same path as on one machine. So do quizzes.

// sandboxVerdict is the part of a report that comes from the sandbox.
type sandboxVerdict struct {
	Score, MaxScore int
	Checks          []storedCheck
	Error, Note     string
}

// storedCheck has the fields of a grade.Check that its own JSON leaves out.
type storedCheck struct {
	Check              grade.Check
	Happened, Expected string
	Lines              []string
	Drawing            nb.Output
	At                 time.Duration
}

func storeVerdict(r grade.Report) sandboxVerdict {
	return sandboxVerdict{r.Score, r.MaxScore, convert.All(r.Checks, func(c grade.Check) storedCheck {
		return storedCheck{c, c.Happened, c.Expected, c.Lines, c.Drawing, c.At}
	}), r.Error, r.Note}
}

func (v sandboxVerdict) report(e *exercise.Exercise) grade.Report {
	return grade.Report{Exercise: e.Name, Score: v.Score, MaxScore: v.MaxScore, Error: v.Error, Note: v.Note,
		Checks: convert.All(v.Checks, func(s storedCheck) grade.Check {
			c := s.Check
			c.Happened, c.Expected, c.Lines, c.Drawing, c.At = s.Happened, s.Expected, s.Lines, s.Drawing, s.At
			return c
		})}
}

func verdictKey(n *notebook.Notebook, e *exercise.Exercise) string { return e.Name + " " + hashOf(n) }

// hashOf returns a hash of a value that JSON can represent.
func hashOf(v any) string {
	sum := sha256.New()
	_ = json.NewEncoder(sum).Encode(v) // writing to a hash cannot fail
	return hex.EncodeToString(sum.Sum(nil)[:16])
}

// checkSplit refuses flags that do not go with --shard or --merge.
func (f gradeFlags) checkSplit() error {
	switch sharded := f.shard.given; {
	case f.out != "" && !sharded:
		return errors.New("--out names the file of a shard: give --shard too, or redirect the output with >")
	case f.seed != 0 && (sharded || len(f.merge) > 0):
		return errors.New("--seed replays one run: leave out --shard and --merge")
	case sharded && (f.csv || f.table || f.junit || f.classroom || f.gradescope != "" || f.feedback != ""):
		return errors.New("a shard has only some of the verdicts: ask for tables and feedback when you merge the shards with --merge")
	}
	return nil
}

// classWork identifies the grading of a class. It also returns the hash of each submission.
func (f gradeFlags) classWork(ctx context.Context, book *gradebook.Book, submissions []grade.Submission) (shard.Work, []string, error) {
	var courseFile []byte
	if path := book.Course.Path; path != "" {
		var err error
		if courseFile, err = os.ReadFile(path); err != nil {
			return shard.Work{}, nil, err
		}
	}
	work, err := newWork("grade", map[string]string{
		"secret":           hashOf(shardKey(f.secret)),
		"course file":      hashOf([][]byte{shardKey(book.Course.Secret), courseFile}),
		"--exercise":       fmt.Sprint(slices.Sorted(slices.Values(book.Asked))),
		"number of points": hashOf(convert.All(book.Class.Exercises, (*exercise.Exercise).Max)),
	})
	hashes := make([]string, len(submissions))
	_, _ = parallel.Each(ctx, 0, len(submissions), nil, func(i int) error {
		n, _ := submissions[i].Read() // the merge reports why a file cannot be read
		hashes[i] = hashOf(n)
		return nil
	})
	work.Items = map[string]string{}
	copies := map[string]int{}
	for i, hash := range hashes {
		copies[hash]++
		work.Items[fmt.Sprintf("%s-%d", hash, copies[hash])] = submissions[i].Name
	}
	return work, hashes, errors.Join(err, interrupted(ctx, ctx.Err()))
}

// gradeShard writes the verdicts of one shard. It succeeds even if students lack points, since
// a scheduler takes any other exit code for a failure.
func (f gradeFlags) gradeShard(cmd *cobra.Command, book *gradebook.Book, paths []string) error {
	if _, err := f.shard.resolve(); err != nil { // before a large class is read
		return err
	}
	ctx, stderr := cmd.Context(), cmd.ErrOrStderr()
	submissions, err := f.collect(ctx, book.Class, paths)
	if err != nil {
		return err
	}
	submissions = book.Revisions(ctx, submissions)
	work, hashes, err := f.classWork(ctx, book, submissions)
	if err != nil {
		return err
	}
	return f.writeShard(cmd, work, f.out, func(s shard.Shard) (any, error) {
		// Dealing out sorted hashes does not depend on the order of the paths, and keeps copies together.
		distinct := slices.Compact(slices.Sorted(slices.Values(hashes)))
		var own []grade.Submission
		for i, hash := range hashes {
			if item, _ := slices.BinarySearch(distinct, hash); s.Owns(item) {
				own = append(own, submissions[i])
			}
		}
		fmt.Fprintf(stderr, "shard %v grades %d of %d submissions\n", s, len(own), len(submissions))
		return f.sandboxVerdicts(ctx, stderr, book.Class.Exercises, own)
	})
}

// sandboxVerdicts judges submissions. It fails if the grader itself failed on one.
func (f gradeFlags) sandboxVerdicts(ctx context.Context, stderr io.Writer, exercises []*exercise.Exercise, submissions []grade.Submission) (map[string]sandboxVerdict, error) {
	var mutex sync.Mutex
	verdicts := map[string]sandboxVerdict{}
	reports, err := f.judge(ctx, stderr, exercises, submissions, func(g *grade.Grader) {
		g.Remember, g.Draw, g.Debug = true, true, false // the merge may be asked for feedback
		g.Intercept = func(n *notebook.Notebook, e *exercise.Exercise, judge func() grade.Report) grade.Report {
			key, r := verdictKey(n, e), judge()
			mutex.Lock()
			defer mutex.Unlock()
			verdicts[key] = storeVerdict(r)
			return r
		}
	})
	if broken := gradeVerdict(reports); err == nil && !errors.Is(broken, ErrFailed) {
		err = broken
	}
	return verdicts, err
}

// mergeVerdicts grades the submissions with the verdicts of the shards, and compiles nothing.
func (f gradeFlags) mergeVerdicts(cmd *cobra.Command, book *gradebook.Book, submissions []grade.Submission) ([]grade.Report, error) {
	ctx := cmd.Context()
	work, _, err := f.classWork(ctx, book, submissions)
	if err != nil {
		return nil, err
	}
	verdicts, err := mergeShards[string, sandboxVerdict](cmd, f.splitFlags, work)
	if err != nil {
		return nil, err
	}
	root, err := findClone(ctx, cmd.ErrOrStderr())
	if err != nil {
		return nil, err
	}
	grader, err := grade.Open(ctx, root, []*exercise.Exercise{quiz.Graded}) // a grader of quizzes has no sandbox
	if err != nil {
		return nil, err
	}
	grader.Exercises, grader.Secret = book.Class.Exercises, f.secret
	grader.Intercept = func(n *notebook.Notebook, e *exercise.Exercise, _ func() grade.Report) grade.Report {
		if v, known := verdicts[verdictKey(n, e)]; known {
			return v.report(e)
		}
		return grade.Report{Broken: true}
	}
	reports, err := grader.Grade(ctx, submissions)
	if i := slices.IndexFunc(reports, func(r grade.Report) bool { return r.Broken }); err == nil && i >= 0 {
		return nil, fmt.Errorf("no shard has a verdict on %s, so it has changed or been renamed since: run the shards again", reports[i].Submission)
	}
	return reports, interrupted(ctx, err)
}

// shardKey stands for a secret in the hashes of a shard's file, which must not let anybody
// test guesses quickly.
func shardKey(words string) []byte {
	if words == "" {
		return nil
	}
	return secret.Derive(secret.Key(words), "shard")
}
