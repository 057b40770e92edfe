package validate

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

// What validate writes into an exercise's package.
const (
	mistakesFile = "mistakes.json" // how its wrong versions show
	answersFile  = "answers.json"  // what its solution and they answer to its questions
)

// observed are the mistakes of the wrong versions with the symptoms that they
// showed. One that shows in few checks comes first.
func observed(entries []*entry, judged []trials, specific map[string]failure) []exercise.Mistake {
	list := []exercise.Mistake{}
	for i, e := range entries {
		if e.zero || e.right() || len(judged[i].rounds) == 0 {
			continue
		}
		m := exercise.Mistake{Name: e.version.Name, Hint: e.version.Hint, Shows: map[string]string{}}
		for _, v := range judged[i].rounds[0].verdicts {
			if !v.Passed {
				m.Shows[v.Name] = v.Symptom
			}
		}
		if f, ok := specific[m.Name]; ok {
			m.Specific = map[string]string{f.check: f.happened}
		}
		list = append(list, m)
	}
	slices.SortStableFunc(list, func(a, b exercise.Mistake) int { return cmp.Compare(len(a.Shows), len(b.Shows)) })
	return list
}

// answers brings the exercise's recorded answers up to date, or says that they
// are not. Number 0 is the solution.
func (t *trial) answers(ctx context.Context, entries []*entry) (problem string, err error) {
	if !t.exercise.Asks() {
		return "", nil
	}
	recorded := map[string]exercise.Recorded{}
	if err := t.natives.run(ctx, &recorded); err != nil {
		return "", fmt.Errorf("the answers of the versions cannot be recorded: %w", err)
	}
	for check, r := range recorded {
		named := map[string]map[int]json.RawMessage{}
		for number, answers := range r.Wrong {
			if i, _ := strconv.Atoi(number); entries[i].version.Wrong() {
				named[entries[i].version.Name] = answers
			}
		}
		r.Wrong = named
		recorded[check] = r
	}
	table, err := json.Marshal(recorded)
	if err != nil {
		return "", err
	}
	table = bytes.ReplaceAll(table, []byte(`},"`), []byte("},\n\""))
	fresh, err := t.keep(answersFile, append(table, '\n'))
	if fresh && t.options.Write {
		return "Its answers were rewritten, and this program still has the old ones: validate it once more with `go run .`.", err
	}
	return stale(t.exercise, answersFile, fresh), err
}

// record brings the exercise's table of mistakes up to date, or says that it is
// not.
func (t *trial) record(list []exercise.Mistake) (problem string, err error) {
	var table bytes.Buffer
	lines := json.NewEncoder(&table)
	lines.SetEscapeHTML(false)
	lines.SetIndent("", "  ")
	if err := lines.Encode(list); err != nil {
		return "", err
	}
	fresh, err := t.keep(mistakesFile, table.Bytes())
	return stale(t.exercise, mistakesFile, fresh && !t.options.Write), err
}

func stale(e *exercise.Exercise, name string, is bool) string {
	if !is {
		return ""
	}
	return fmt.Sprintf("Its %s is not what the versions show: run `%s validate %s`.", name, exercise.Program(), e.Name)
}

// keep says whether a file of the exercise's package has to change, and changes
// it if that is wanted.
func (t *trial) keep(name string, content []byte) (fresh bool, err error) {
	path := filepath.Join(filepath.Dir(t.versions()), name)
	was, err := os.ReadFile(path)
	switch {
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return false, err
	case bytes.Equal(was, content):
		return false, nil
	case t.options.Write:
		return true, os.WriteFile(path, content, 0o644)
	}
	return true, nil
}

// finding says what came of a submission, once the mistakes are known.
func (t *trial) finding(e *entry, judged trials, known *exercise.Exercise) Finding {
	f := Finding{Version: e.version.Name, Story: e.version.Story, Problems: judged.problems}
	for i, r := range judged.rounds {
		results := t.explained(r.verdicts, known)
		say := func(format string, args ...any) {
			f.Problems = append(f.Problems, fmt.Sprintf("Seeds from %d: ", r.first)+fmt.Sprintf(format, args...))
		}
		if i == 0 {
			f.Fails = failed(r.verdicts)
		}
		switch {
		case e.right():
			for _, v := range results {
				if !v.Passed {
					say("%s fails, but must pass: %s Hint: %s", v.Name, v.Message, v.Hint)
				}
			}
		case e.zero && len(failed(r.verdicts)) < len(results):
			say("it passes a check, but must fail all.")
		case !e.zero && i == 0: // a secret's runs follow only checks that have passed, so nobody sees its other failures
			e.hints(results, known, say)
		}
	}
	if problem := escapes(judged.rounds); problem != "" && e.version.Wrong() {
		f.Problems = append(f.Problems, problem)
	}
	return f
}

// explained are the verdicts with the hints of the known mistakes.
func (t *trial) explained(verdicts []sandbox.Verdict, known *exercise.Exercise) []check.Result {
	results := make([]check.Result, len(verdicts))
	for i, v := range verdicts {
		results[i] = v.Result
		results[i].Symptom = v.Symptom
		if t.exercise.Explains(v.Hint) {
			results[i].Hint = ""
		}
	}
	known.Explain(results)
	return results
}

// hints says where a wrong version is given another mistake's hint. A mistake whose failure
// is specific must get its own.
func (e *entry) hints(results []check.Result, known *exercise.Exercise, say func(string, ...any)) {
	first := slices.IndexFunc(results, func(r check.Result) bool { return !r.Passed })
	if first < 0 {
		return
	}
	for _, r := range results {
		if !r.Passed && (r.Seed == 0 || r.Expected == "") {
			say("%s fails without a seed, or without what was expected: %s", r.Name, r.Message)
		}
	}
	r := results[first]
	isSpecific := func(m exercise.Mistake) bool { return m.Name == e.version.Name && len(m.Specific) > 0 }
	switch guess, guessed := strings.CutPrefix(r.Hint, live.Guess); {
	case guessed && guess != e.version.Hint:
		say("%s gives the hint of another mistake: %q. Give both one hint, or let the check's message tell them apart.", r.Name, guess)
	case r.Hint == "" && slices.ContainsFunc(known.Mistakes, isSpecific):
		say("%s must give its own hint, but gives none.", r.Name)
	}
}
