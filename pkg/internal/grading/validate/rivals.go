package validate

import (
	"cmp"
	"context"
	"fmt"
	"go/ast"
	"slices"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/version"
	"github.com/faultline-go/faultline/pkg/internal/grading/mutation"
	"github.com/faultline-go/faultline/pkg/internal/system/parallel"
	"github.com/faultline-go/faultline/pkg/lab/linked/mutant"
)

// Different bugs often fail a check in exactly the same way. This file finds the failures that
// have a single likely cause, by comparing the known mistakes with small changes of the solution.

// failure is how a version fails its first check, or zero if it fails none.
type failure struct{ check, symptom, happened string }

func firstFailure(judged trials) failure {
	if len(judged.rounds) > 0 {
		for _, v := range judged.rounds[0].verdicts {
			if !v.Passed {
				return failure{v.Name, v.Symptom, v.Happened}
			}
		}
	}
	return failure{}
}

// rival is the solution with one changed statement.
type rival struct {
	failure
	function string // the solution's text of the function that is changed
}

// specific returns the failures that point to one mistake, by the name of its version. Only
// mistakes with the same hint fail like that, and so does at least one rival. All those
// rivals are in one function, which the mistake changes too.
func specific(entries []*entry, judged []trials, rivals []rival) map[string]failure {
	hints, functions := map[failure]map[string]bool{}, map[failure]map[string]bool{}
	note := func(sets map[failure]map[string]bool, f failure, member string) {
		if sets[f] == nil {
			sets[f] = map[string]bool{}
		}
		sets[f][member] = true
	}
	for i, e := range entries {
		if e.version.Wrong() {
			note(hints, firstFailure(judged[i]), e.version.Hint)
		}
	}
	for _, r := range rivals {
		note(functions, r.failure, r.function)
	}
	found := map[string]failure{}
	for i, e := range entries {
		f := firstFailure(judged[i])
		if !e.version.Wrong() || f.symptom == "" || len(hints[f]) != 1 || len(functions[f]) != 1 {
			continue
		}
		code, _ := e.code() // it has been judged, so it has code
		for function := range functions[f] {
			if !strings.Contains(code, function) {
				found[e.version.Name] = f
			}
		}
	}
	return found
}

// specifics is specific for an exercise. Judging the rivals takes time, so a quick validation
// only confirms that the failures in the exercise's table still happen.
func (t *trial) specifics(ctx context.Context, entries []*entry, judged []trials) (map[string]failure, error) {
	if (t.options.Write || t.options.Full) && firstFailure(judged[0]) == (failure{}) && len(judged[0].rounds) > 0 {
		rivals, err := t.rivals(ctx)
		return specific(entries, judged, rivals), err
	}
	found := map[string]failure{}
	for i, e := range entries {
		isSpecific := func(m exercise.Mistake) bool { return m.Name == e.version.Name && len(m.Specific) > 0 }
		if slices.ContainsFunc(t.exercise.Mistakes, isSpecific) {
			found[e.version.Name] = firstFailure(judged[i])
		}
	}
	return found, nil
}

// functionAt returns the text of the function in which a change lies.
func functionAt(r *mutation.Program, c mutation.Change) string {
	i := slices.IndexFunc(r.File.Decls, func(d ast.Decl) bool { return r.Span(d).Holds(mutation.Span{Start: c.Start, End: c.End}) })
	return strings.TrimSpace(version.Plain([]byte(r.Text(r.File.Decls[i]))))
}

// rivals judges the solution with each change that FindHoles makes in it, and with common slips.
func (t *trial) rivals(ctx context.Context) ([]rival, error) {
	entries := []*entry{{job: t.reference(), source: t.solution}}
	programs, err := changed(ctx, t.root, entries, true)
	if err != nil {
		return nil, err
	}
	program, err := t.compile(ctx, entries)
	if err != nil {
		return nil, err
	}
	defer program.close()
	judge := func(change, most int, checks []string) (v mutant.Verdict, err error) {
		ctx, cancel := context.WithTimeout(ctx, stuck)
		defer cancel()
		err = program.run(ctx, &v, append([]string{mutant.Verb, strconv.Itoa(change), "0", strconv.Itoa(most)}, checks...)...)
		return v, err
	}
	unchanged, err := judge(0, 0, t.exercise.Names())
	if err != nil {
		return nil, fmt.Errorf("the solution's changes cannot be judged: %w", err)
	}
	list := make([]rival, len(programs[0].Changes))
	_, err = parallel.Each(ctx, 0, len(list), nil, func(i int) error {
		list[i].function = functionAt(programs[0], programs[0].Changes[i])
		checks := slices.DeleteFunc(t.exercise.Names(), func(name string) bool { return !unchanged.Reached[name][i+1] })
		for len(checks) > 0 { // an earlier check may fail in a later run
			v, err := judge(i+1, 1000+10*unchanged.Most, checks)
			if err != nil || v.Passed {
				break // a program that crashes resembles no mistake
			}
			list[i].failure, checks = failure{v.Check, v.Symptom, v.Happened}, checks[:slices.Index(checks, v.Check)]
		}
		return nil
	})
	return list, cmp.Or(err, ctx.Err())
}
