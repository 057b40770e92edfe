package cli

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
)

func TestReplayAndTraceOpenWhatTheLibraryWrites(t *testing.T) {
	c := sim.Config{Nodes: 2, Record: sim.Everything, Faults: []sim.Fault{sim.Crash(time.Millisecond, 1)}}
	trace := lesson.Run(c, time.Second, lesson.Nodes(lesson.Idle{}, lesson.Idle{})).Trace()
	var lines, log bytes.Buffer
	_, _ = trace.WriteJSON(&lines), trace.WriteLog(&log) // a buffer takes everything
	schedule, _ := sim.EncodeSchedule(c)
	verdict := cluster.Verdict{Property: "Invariant", Outcome: "violated", Reason: "n1 is gone"}
	failure, _ := cluster.SavedRun{Run: cluster.TestRun, End: "1ms", Verdicts: []cluster.Verdict{verdict}}.Encode(c, trace)
	dir := t.TempDir()
	for name, data := range map[string][]byte{"a.jsonl": lines.Bytes(), "a.log": log.Bytes(), "failure.json": failure, "schedule.json": schedule} {
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range [][3]string{
		{"trace", "a.jsonl", "n1       crash"}, {"replay", "a.jsonl", "n1       crash"},
		{"trace", "a.log", "n1       crash"}, {"replay", "a.log", "n1       crash"},
		{"trace", "failure.json", "n1       crash"}, {"replay", "failure.json", "n1 is gone"},
		{"trace", "schedule.json", "at 1ms: crash 1"}, {"replay", "schedule.json", "at 1ms: crash 1"},
	} {
		if code, got, errs := call(c[0], filepath.Join(dir, c[1])); code != 0 || !strings.Contains(got, c[2]) {
			t.Errorf("%s %s prints %q and %q", c[0], c[1], got, errs)
		}
	}
	if _, page, _ := call("replay", filepath.Join(dir, "failure.json"), "--format", "html"); !strings.Contains(page, `"text":"n1 is gone"`) {
		t.Error("the page does not mark the violation")
	}
}
