package grading

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/course/secret"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/system/parallel"
	"github.com/faultline-go/faultline/pkg/internal/system/shard"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/nb"
)

// A shard stores only what the sandbox says about each notebook. The merge is an ordinary
// grading that looks these verdicts up, so everything that concerns the whole class, such as
// teams, penalties and similarity, takes the same path as on one machine. So do quizzes.

// Verdict is the part of a report that comes from the sandbox.
type Verdict struct {
	Score, MaxScore int
	Checks          []storedCheck
	Error, Note     string
	Stopped         bool   `json:",omitempty"`
	Unknown         string `json:",omitempty"`
}

// storedCheck has the fields of a verdict.Check that its own JSON leaves out.
type storedCheck struct {
	Check              verdict.Check
	Happened, Expected string
	Lines              []string
	Drawing            nb.Output
	At                 time.Duration
}

func storeVerdict(r verdict.Report) Verdict {
	return Verdict{r.Score, r.MaxScore, convert.All(r.Checks, func(c verdict.Check) storedCheck {
		return storedCheck{c, c.Happened, c.Expected, c.Lines, c.Drawing, c.At}
	}), r.Error, r.Note, r.Stopped, r.Unknown}
}

func (v Verdict) report(e *exercise.Exercise) verdict.Report {
	return verdict.Report{Exercise: e.Name, Score: v.Score, MaxScore: v.MaxScore, Error: v.Error, Note: v.Note, Stopped: v.Stopped, Unknown: v.Unknown,
		Checks: convert.All(v.Checks, func(s storedCheck) verdict.Check {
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

// Work identifies the grading of a class with a secret. It also returns the hash of each submission.
func (r *Run) Work(ctx context.Context, words string, submissions []verdict.Submission) (shard.Work, []string, error) {
	var courseFile []byte
	if path := r.Book.Course.Path; path != "" {
		var err error
		if courseFile, err = os.ReadFile(path); err != nil {
			return shard.Work{}, nil, err
		}
	}
	code, err := bundle.Code()
	work := shard.Work{Command: "grade", Inputs: map[string]string{
		"version of the program": code,
		"secret":                 hashOf(shardKey(words)),
		"course file":            hashOf([][]byte{shardKey(r.Book.Course.Secret), courseFile}),
		"--exercise":             fmt.Sprint(slices.Sorted(slices.Values(r.Book.Asked))),
		"number of points":       hashOf(convert.All(r.Book.Class.Exercises, (*exercise.Exercise).Max)),
	}}
	for _, e := range r.Book.Class.Exercises {
		if own, isOwn := added.Of(e); isOwn {
			work.Inputs["version of "+e.Name] = own.Fingerprint + own.Given
		}
	}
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
	return work, hashes, errors.Join(err, ctx.Err())
}

// Verdicts judges the submissions of a shard. It fails if the grader itself failed on one.
func (s Sandbox) Verdicts(ctx context.Context, exercises []*exercise.Exercise, submissions []verdict.Submission) (map[string]Verdict, error) {
	var mutex sync.Mutex
	verdicts := map[string]Verdict{}
	reports, err := s.judge(ctx, exercises, submissions, func(g *verdict.Grader) {
		g.Remember, g.Draw, g.Debug = true, true, false // the merge may be asked for feedback
		g.Intercept = func(n *notebook.Notebook, e *exercise.Exercise, judge func() verdict.Report) verdict.Report {
			key, r := verdictKey(n, e), judge()
			mutex.Lock()
			defer mutex.Unlock()
			verdicts[key] = storeVerdict(r)
			return r
		}
	})
	return verdicts, cmp.Or(err, Broken(reports))
}

// shardKey stands for a secret in the hashes of a shard's file, which must not let anybody
// test guesses quickly.
func shardKey(words string) []byte {
	if words == "" {
		return nil
	}
	return secret.Derive(secret.Key(words), "shard")
}

// Share returns the submissions that a shard judges, given the hashes from [Run.Work].
func Share(s shard.Shard, submissions []verdict.Submission, hashes []string) []verdict.Submission {
	// Dealing out sorted hashes does not depend on the order of the paths, and keeps copies together.
	distinct := slices.Compact(slices.Sorted(slices.Values(hashes)))
	var own []verdict.Submission
	for i, hash := range hashes {
		if item, _ := slices.BinarySearch(distinct, hash); s.Owns(item) {
			own = append(own, submissions[i])
		}
	}
	return own
}

// Merge is Judge with the verdicts of the shards. It compiles nothing.
func (s Sandbox) Merge(ctx context.Context, exercises []*exercise.Exercise, submissions []verdict.Submission, verdicts map[string]Verdict) ([]verdict.Report, error) {
	grader, err := verdict.Open(ctx, s.Root, []*exercise.Exercise{quiz.Graded}) // a grader of quizzes has no sandbox
	if err != nil {
		return nil, err
	}
	grader.Exercises, grader.Secret = exercises, s.Secret
	grader.Intercept = func(n *notebook.Notebook, e *exercise.Exercise, _ func() verdict.Report) verdict.Report {
		if v, known := verdicts[verdictKey(n, e)]; known {
			return v.report(e)
		}
		return verdict.Report{Broken: true}
	}
	reports, err := grader.Grade(ctx, submissions)
	if i := slices.IndexFunc(reports, func(r verdict.Report) bool { return r.Broken }); err == nil && i >= 0 {
		return nil, fmt.Errorf("no shard has a verdict on %s, so it has changed or been renamed since: run the shards again", reports[i].Submission)
	}
	return reports, err
}
