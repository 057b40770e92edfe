package cli

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/game"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
)

var regenerate = flag.Bool("update", false, "regenerate the README's pictures and the generated parts of the docs")

// wantGenerated compares a file with what it is generated from. With -update, it writes the file.
func wantGenerated(t *testing.T, file, content string) {
	t.Helper()
	old, err := os.ReadFile(file)
	if bytes.Equal(old, []byte(content)) {
		return
	}
	if !*regenerate {
		test, _, _ := strings.Cut(t.Name(), "/")
		t.Errorf("%s is out of date (%v): run go test ./pkg/cli -run %s -update", file, err, test)
	} else if err := os.WriteFile(file, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
}

// TestHomeRecording records five Raft servers whose leader crashes, for the home page.
func TestHomeRecording(t *testing.T) {
	const ms = time.Millisecond
	const crash, restart, end = 330 * ms, 750 * ms, 930 * ms
	setup, err := game.Find("raft")
	if err != nil {
		t.Fatal(err)
	}
	config := sim.Config{Nodes: 5, Seed: 1, Link: sim.Link{Latency: sim.Uniform(10*ms, 18*ms)}}
	config.Names = []string{"S1", "S2", "S3", "S4", "S5"}
	record := func(until time.Duration) *cluster.Recording {
		r, err := cluster.Record(cluster.Spec{
			Config: config, NewNode: setup.Service.New, Duration: until,
			Title: "Raft: the leader crashes, and the others elect a new one",
			Label: inWords, Kind: inWords,
			Caption: func(w *sim.World, id sim.ID) string {
				return fmt.Sprint("term ", w.Node(id).(*consensus.Server).Log.(*raft.Replica).Term())
			},
		})
		if err != nil || r.Failure != nil {
			t.Fatal(err, r)
		}
		return r
	}
	first := leaders(record(crash))
	if len(first) != 1 {
		t.Fatalf("the leaders before the crash are %v: choose another seed", first)
	}
	config.Faults = []sim.Fault{sim.Crash(crash, first[0]), sim.Restart(restart, first[0])}
	r := record(end)
	if last := leaders(r); len(last) != 1 || slices.Equal(last, first) {
		t.Fatalf("the run ends with the leaders %v, which its title does not describe: choose another seed", last)
	}
	r.Paused = false
	recording, err := json.Marshal(r)
	if err != nil {
		t.Fatal(err)
	}
	wantGenerated(t, "../internal/viewer/web/src/components/home/recording.json", string(recording)+"\n")
}

// inWords names Raft's messages as the opening of lesson 10 does.
func inWords(value any) string {
	switch v := value.(type) {
	case raft.RequestVote:
		return "“Vote for me!”"
	case raft.RequestVoteReply:
		return lesson.If(v.VoteGranted, "“Yes”", "“No”")
	case raft.AppendEntries:
		return lesson.If(len(v.Entries) > 0, "“Store this!”", "“I am alive”")
	case raft.AppendEntriesReply:
		return "“OK”"
	case raft.Elected:
		return "elected"
	}
	return ""
}

// leaders returns the processes whose status is "leader" at the end of a recording.
func leaders(r *cluster.Recording) (ids []sim.ID) {
	leads := make([]bool, len(r.Processes))
	for _, f := range r.Frames {
		for _, s := range f.States {
			if s.Status != nil || s.Life == "down" {
				leads[s.Process] = s.Life != "down" && r.Texts[*s.Status] == "leader"
			}
		}
	}
	for id, is := range leads {
		if is {
			ids = append(ids, sim.ID(id))
		}
	}
	return ids
}
