// Package measured holds times that were recorded from real processes, for comparison with
// the simulator. The command `go run ./pkg/internal/testkit/measure` records them again.
package measured

import (
	_ "embed"
	"encoding/json"
	"time"
)

// Recording is one session of measurements, all made on the same machine.
type Recording struct {
	Machine, Method string
	// RoundTrips are the times of a message between two processes and its echo.
	RoundTrips []time.Duration
	// Syncs are the times that a small write and its Sync take.
	Syncs []time.Duration
	// Elections are the times from killing the leader until another server is leader.
	Elections []time.Duration
	// Commits are the times from a client's write to the leader until the answer arrives.
	Commits []time.Duration
}

//go:embed raft.json
var raft []byte

// Raft returns the measurements of three Raft servers that communicate over TCP.
func Raft() (r Recording) {
	if err := json.Unmarshal(raft, &r); err != nil {
		panic("measured: raft.json is damaged: " + err.Error())
	}
	return r
}
