package validate

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/course/version"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/system/parallel"
)

// job is one submission and what must come of it.
type job struct {
	version version.Version
	code    func() (string, error)
	zero    bool // it must earn nothing, whatever it is told
}

// right says whether the submission must earn everything.
func (j job) right() bool { return !j.zero && !j.version.Wrong() }

func (t *trial) reference() job {
	return job{version: version.Version{Name: "(solution)", Story: "The solution notebook."}, code: func() (string, error) { return t.text, nil }}
}

func (t *trial) stub() job {
	return job{version: version.Version{Name: "(stub)", Story: "The exercise as it is handed out."}, zero: true, code: func() (string, error) {
		source, err := t.extract(release.ExerciseDir)
		return version.Plain(source.Code), err
	}}
}

// nothing is a submission that declares what it must and does nothing.
func (t *trial) nothing() job {
	return job{version: version.Version{Name: "(nothing)", Story: "Nodes that do nothing, functions that return zero."}, zero: true, code: func() (string, error) {
		return idle(t.solution), nil
	}}
}

func idle(s sandbox.Source) string {
	var b strings.Builder
	for _, role := range s.Roles {
		fmt.Fprintf(&b, "type %[1]s struct{}\n\nfunc (*%[1]s) Start(sim.Env) {}\nfunc (*%[1]s) Receive(sim.Env, sim.ID, any) {}\nfunc (*%[1]s) Timer(sim.Env, string) {}\n\n", role)
	}
	for _, f := range s.Functions {
		in, out, _ := strings.Cut(strings.TrimPrefix(f.Signature, "func("), ") ")
		fmt.Fprintf(&b, "func %s(%s) (out %s) { return }\n\n", f.Name, in, out)
	}
	return b.String()
}

// entry is a job with its code, or with the reason why there is none.
type entry struct {
	job
	source  sandbox.Source
	problem string
}

func (t *trial) entries(jobs []job) []*entry {
	list := make([]*entry, len(jobs))
	for i, j := range jobs {
		list[i] = &entry{job: j}
		code, err := j.code()
		if err != nil {
			list[i].problem = err.Error() + "."
			continue
		}
		if list[i].source, err = t.source(code); err != nil {
			list[i].problem = err.Error()
		}
	}
	return list
}

func (t *trial) jobs(versions []version.Version) []job {
	list := make([]job, len(versions))
	for i, v := range versions {
		list[i] = job{version: v, code: func() (string, error) { return v.Apply(t.text) }}
	}
	return list
}

// trials are the verdicts on one submission in each window, the public one first.
type trials struct {
	rounds   []round
	problems []string
}

// all judges the entries, on all cores.
func (t *trial) all(ctx context.Context, entries []*entry) ([]trials, error) {
	judged := make([]trials, len(entries))
	_, err := parallel.Each(ctx, 0, len(entries), t.options.Done, func(i int) (err error) {
		judged[i], err = t.try(ctx, i, entries[i])
		return err
	})
	return judged, cmp.Or(err, ctx.Err())
}

// isSandboxed reports whether Full judges a submission in the sandbox as well as natively. Only
// the sandbox has the grader's limits, which every right version must keep. Of the wrong
// versions, it takes the first that fails each check, to compare how that check fails there.
func isSandboxed(j job, mistakes []exercise.Mistake) bool {
	if !j.version.Wrong() {
		return true
	}
	seen := map[string]string{}
	for _, m := range mistakes {
		before := len(seen)
		maps.Copy(seen, m.Shows)
		if m.Name == j.version.Name {
			return len(seen) > before
		}
	}
	return true // its failures have not been recorded
}

// try judges one submission natively, which costs a tenth of what the sandbox does.
// The solution is also judged there. What is wrong with the code is a problem, and no error.
func (t *trial) try(ctx context.Context, number int, e *entry) (out trials, err error) {
	if e.problem != "" {
		return trials{problems: []string{e.problem}}, nil
	}
	if number == 0 || t.options.Full && isSandboxed(e.job, t.exercise.Mistakes) {
		if out.problems, err = t.compared(ctx, number, e); err != nil || len(out.problems) > 0 {
			return out, err
		}
	}
	runs := 0
	if e.right() {
		runs = t.options.Seeds
	}
	var only []string
	for window := range max(t.options.Windows, 1) {
		first := firstSeed(window)
		verdicts, err := t.natives.judge(ctx, number, runs, first, only...)
		if err != nil {
			return trials{problems: []string{fmt.Sprintf("Natively: %v.", err)}}, ctx.Err()
		}
		out.rounds = append(out.rounds, round{first, verdicts})
		if window == 0 && e.version.Wrong() {
			only = failed(verdicts) // the other checks would take most of the time
		}
	}
	return out, nil
}

// compared says how the sandbox's verdict on a submission differs from the native
// one.
func (t *trial) compared(ctx context.Context, number int, e *entry) ([]string, error) {
	wasm, err := t.grader.Workshop.Build(ctx, e.source)
	if err != nil {
		return []string{err.Error()}, ctx.Err()
	}
	verdicts, err := sandbox.Judge(ctx, sandbox.Job{Exercise: t.exercise, WASM: wasm, Compiled: t.grader.Workshop.Compiled(), First: 1})
	if err != nil {
		return nil, err
	}
	natively, err := t.natives.judge(ctx, number, 0, 1)
	if err != nil {
		return []string{fmt.Sprintf("Natively: %v.", err)}, ctx.Err()
	}
	return compare(natively, verdicts), nil
}
