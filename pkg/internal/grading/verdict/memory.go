package verdict

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/source/codehash"
)

// memory keeps the verdicts on submissions, so that a grading that was
// interrupted, or a class to which late submissions came, takes only what is new.
// A verdict holds for this program's code, for what submissions are compiled with,
// and for this secret. It does not depend on which other exercises are graded with it.
type memory struct {
	dir   string // "" keeps nothing
	judge string // the checksum of all that
	// solutions has the code of each solution that answers the secret's questions, by its exercise's name.
	solutions map[string]string
}

func (g *Grader) remembered() memory {
	self, err := codehash.Running()
	if err != nil {
		return memory{}
	}
	sum := sha256.Sum256(fmt.Appendf(nil, "%s %s %q", self, g.Workshop.Sources(), g.Secret))
	m := memory{dir: cmp.Or(g.Store, g.Workshop.Verdicts()), judge: hex.EncodeToString(sum[:]), solutions: map[string]string{}}
	for _, e := range g.Exercises {
		if g.Secret != "" && e.Asks() {
			m.solutions[e.Name] = g.solutions.code(e)
		}
	}
	return m
}

// of returns the memory whose judge includes the solution that an exercise's verdicts depend on, if any.
func (m memory) of(e *exercise.Exercise) memory {
	m.judge += fmt.Sprintf(" %q", m.solutions[e.Name])
	return m
}

func (m memory) file(e *exercise.Exercise, s sandbox.Source) string {
	own, _ := added.Of(e)
	sum := sha256.Sum256(fmt.Appendf(nil, "%s %s %s", m.judge, e.Name+own.Fingerprint, s.Code))
	return filepath.Join(m.dir, hex.EncodeToString(sum[:])+".json")
}

// recall returns nil if nothing is known.
func (m memory) recall(e *exercise.Exercise, s sandbox.Source) []sandbox.Verdict {
	if m.dir == "" {
		return nil
	}
	data, err := os.ReadFile(m.of(e).file(e, s))
	var verdicts []sandbox.Verdict
	if err != nil || json.Unmarshal(data, &verdicts) != nil || len(verdicts) != len(e.Checks) {
		return nil
	}
	return verdicts
}

// keep notes verdicts, but none that a limit of time or memory gave: on a less
// busy machine it may be another. What cannot be kept is judged again.
func (m memory) keep(e *exercise.Exercise, s sandbox.Source, verdicts []sandbox.Verdict) {
	if m.dir == "" || slices.ContainsFunc(verdicts, func(v sandbox.Verdict) bool { return v.Stopped }) {
		return
	}
	if data, err := json.Marshal(verdicts); err == nil && os.MkdirAll(m.dir, 0o755) == nil {
		_ = sandbox.WriteWhole(m.of(e).file(e, s), data)
	}
}

// undrawn says whether a run was recorded and not drawn.
func undrawn(verdicts []sandbox.Verdict) bool {
	return slices.ContainsFunc(verdicts, func(v sandbox.Verdict) bool { return len(v.Lines) > 0 && v.Drawing == nil })
}
