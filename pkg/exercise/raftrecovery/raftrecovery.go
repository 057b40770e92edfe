// Package raftrecovery is the exercise 10c-raft-recovery: what a server of Raft
// must have on its disk before it says something, how it comes back after a
// crash, and how a snapshot takes the place of a log that has grown too long
// (Ongaro and Ousterhout 2014, §5 and §7).
//
// The messages are those of the exercises 10a and 10b, and [InstallSnapshot].
// The commands are payments into an account: for each entry that it carries out
// a server outputs [Applied], with the account's balance. [Check] judges a
// Server.
package raftrecovery

import (
	_ "embed"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/raftelection"
	"github.com/faultline-go/faultline/pkg/exercise/raftlog"
	"github.com/faultline-go/faultline/pkg/sim"
)

// What is as in the exercises 10a and 10b.
type (
	RequestVote   = raftelection.RequestVote
	Vote          = raftelection.Vote
	Leader        = raftelection.Leader
	Entry         = raftelection.Entry
	AppendEntries = raftlog.AppendEntries
	Appended      = raftlog.Appended
	Propose       = raftlog.Propose
)

const (
	Majority = raftelection.Majority // of the five servers
	Nobody   = raftelection.Nobody   // whom a server has voted for before it has voted

	// Most is how many entries that it has carried out a server keeps at most.
	Most = 16
)

// Snapshot takes the place of the entries up to Index, the last of which is of
// that Term.
type Snapshot struct {
	Index, Term uint64
	Balance     int // what these entries come to
}

// InstallSnapshot brings a follower what its leader no longer has as entries. It
// is answered with an Appended: yes, up to the snapshot's Index.
type InstallSnapshot struct {
	Term     uint64
	Snapshot Snapshot
}

// Applied is the output of a server that carries out the entry of that index.
// Balance is the sum of all commands up to there.
type Applied struct {
	Index            uint64
	Command, Balance int
}

// Idle does nothing. Embed it, and write the methods one by one.
type Idle = exercise.Idle

func init() { sim.Messages(InstallSnapshot{}, Applied{}) }

//go:embed mistakes.json
var mistakes []byte

// Exercise is the exercise as data.
var Exercise = &exercise.Exercise{
	Name:     "10c-raft-recovery",
	Title:    "Coming back",
	Package:  "github.com/faultline-go/faultline/pkg/exercise/raftrecovery",
	Roles:    []string{"Server"},
	Checks:   repertoire.Checks(),
	Mistakes: exercise.Known(mistakes),
	Hints: []string{
		"Each message says something that must still be true after a crash: a vote, a term, a log up to some index. So let send save first, and then send.",
		"Write what belongs together as one value under one key. It is on the disk completely or not at all, so the snapshot and the log always fit together.",
		"After a restart a server does not know what is committed. It begins where its snapshot ends: Committed, Applied and Balance are the snapshot's. A leader will tell the rest.",
		"To compact, keep the entries after Applied as the new Log. The snapshot says which entry comes before them, which term it has, and what the balance was there.",
		"A snapshot that ends before what you have committed is old: say yes, and change nothing. If your log has the snapshot's last entry, keep what follows it. If not, your log belongs to another history: drop it.",
	},
}

// Check judges the type of server, such as new(Server); each process gets a
// zero value of its own. Without names it runs all checks, else those named.
func Check(server sim.Node, names ...string) check.Report {
	return Exercise.Try(exercise.Submission{Nodes: Exercise.Nodes(server)}, exercise.Options{Only: names})
}

// Run is the trace of one run of the check of that name with that seed. In the
// checks promise, own, compact and install, and with every fourth seed of lagging,
// only n0 is a server of yours; the others say what is written for them.
func Run(name string, seed uint64, server sim.Node) *sim.Trace {
	return repertoire.Trace(name, seed, Exercise.Nodes(server))
}
