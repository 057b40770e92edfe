//go:build !js

package simtest

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/sim"
)

// save writes a failing run into a folder, and returns the name of its file without the extension.
func (r *run) save(dir, test string) (name string, err error) {
	saved := cluster.SavedRun{
		Run: cluster.TestRun, Title: test, End: r.end.String(),
		Verdicts: []cluster.Verdict{{Property: r.property, Outcome: "violated", Reason: r.err.Error()}},
	}
	data, err := saved.Encode(r.schedule, r.trace())
	if err != nil {
		return "", err
	}
	name = fmt.Sprintf("%.4x", sha256.Sum256(data))
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return "", err
	}
	return name, os.WriteFile(filepath.Join(dir, name+".json"), data, 0o644)
}

const forbidden = ", which the Spec no longer allows"

// replayFile runs a saved failure again. If the result says nothing about the present nodes,
// doubt gives the reason.
func (s *Spec) replayFile(path string) (r *run, doubt string, err error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, "", err
	}
	if !cluster.IsSavedRun(data) {
		return nil, "", errors.New("this is not a run that Check has saved: restore the file, or delete it")
	}
	saved, recorded, err := cluster.ReadSavedRun(data)
	if err != nil {
		return nil, "", err
	}
	if err := cluster.Register(s.Requests); err != nil {
		return nil, "", err
	}
	c, err := sim.DecodeSchedule(saved.Schedule)
	switch {
	case err != nil:
		return nil, fmt.Sprintf("its schedule no longer fits the code (%v)", err), nil
	case c.Nodes != s.Nodes || (c.Workload != "") != (s.Clients != nil):
		return nil, "it was made with other nodes or clients than the Spec has now", nil
	}
	if excess := s.excessOfInput(c); excess != "" {
		return nil, excess + forbidden, nil
	}
	if r, err = s.of(c).replay(c); err != nil {
		return nil, "", err
	}
	parted, err := divergence(recorded, r.trace())
	// A run of an exhaustive search has come to rest only if it is still the same run.
	if err == nil && r.err == nil && parted == "" && len(saved.Verdicts) > 0 && saved.Verdicts[0].Property == eventually {
		err = s.judgeRest(r)
	}
	if err != nil {
		return nil, "", err
	}
	if r.err == nil && parted != "" {
		return r, "it no longer fails. Keep the file, because it will catch the bug if that returns.\n" + parted, nil
	}
	if excess := s.excess(r); excess != "" {
		return r, excess + forbidden, nil
	}
	return r, "", nil
}

// divergence describes the first event in which a replay differs from its recording. It returns
// "" if the replay has all recorded events.
func divergence(recorded, replayed *sim.Trace) (string, error) {
	// Reading the replay back gives its values the same form as those of the recording.
	var text bytes.Buffer
	if err := replayed.WriteJSON(&text); err != nil {
		return "", err
	}
	replayed, err := sim.ReadTrace(&text)
	if err != nil {
		return "", err
	}
	line := func(t *sim.Trace, i int) string {
		if i >= len(t.Events) {
			return "the run has ended"
		}
		return strings.Join(strings.Fields(t.Line(t.Events[i])), " ")
	}
	replayed.Names = recorded.Names
	for i := range recorded.Events {
		if was, is := line(recorded, i), line(replayed, i); was != is {
			return fmt.Sprintf("the replay has diverged from its recording\n  recorded: %s\n  now:      %s", was, is), nil
		}
	}
	return "", nil
}
