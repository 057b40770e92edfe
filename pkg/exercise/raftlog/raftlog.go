// Package raftlog is the exercise 10b-raft-log: an elected leader makes the logs
// of five servers one, and commits what can no longer be lost, as in Raft
// (Ongaro and Ousterhout 2014, §5.3 and §5.4.2).
//
// Votes are those of the exercise 10a. A leader gets [Propose] from Outside and
// sends [AppendEntries]; the others answer with [Appended]. Each server outputs
// [Applied] for each entry that it carries out. [Check] judges a Server.
package raftlog

import (
	_ "embed"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/raftelection"
	"github.com/faultline-go/faultline/pkg/sim"
)

// What is as in the exercise 10a.
type (
	RequestVote = raftelection.RequestVote
	Vote        = raftelection.Vote
	Leader      = raftelection.Leader
	Entry       = raftelection.Entry
)

const (
	Majority = raftelection.Majority // of the five servers
	Nobody   = raftelection.Nobody   // whom a server has voted for before it has voted
)

// AppendEntries says that its sender leads in the term, and brings entries; none
// if it is only a heartbeat.
type AppendEntries struct {
	Term                uint64
	PrevIndex, PrevTerm uint64 // the entry before the first of Entries; 0 and 0: there is none
	Entries             []Entry
	Commit              uint64 // how far the leader knows entries to be committed
}

// Appended answers an AppendEntries. Term is the current one of whoever answers.
// If Success, its log is now like the leader's up to Index. Else Index is the
// PrevIndex that did not fit, or a smaller one after which it knows that nothing
// can fit; the leader must begin before it.
type Appended struct {
	Term    uint64
	Success bool
	Index   uint64
}

// Propose comes from Outside: the leader appends the command to its log.
// Whoever is not the leader passes it over. A command may come twice.
type Propose struct{ Command int }

// Applied is the output of a server that carries out the entry of that index.
type Applied struct {
	Index   uint64
	Command int
}

// Idle does nothing. Embed it, and write the methods one by one.
type Idle = exercise.Idle

func init() {
	sim.Messages(AppendEntries{}, Appended{}, Propose{}, Applied{})
}

//go:embed mistakes.json
var mistakes []byte

// Exercise is the exercise as data.
var Exercise = &exercise.Exercise{
	Name:     "10b-raft-log",
	Title:    "One log for all",
	Package:  "github.com/faultline-go/faultline/pkg/exercise/raftlog",
	Roles:    []string{"Server"},
	Checks:   repertoire.Checks(),
	Mistakes: exercise.Known(mistakes),
	Hints: []string{
		"A follower asks one question: do I have the entry before these, with that term? If so, everything before it is the same, too. If not, it refuses, and the leader begins further back.",
		"Go through the entries one by one. As long as yours has the same term, leave it. At the first one that differs or is missing, cut your log off and append the rest. If there is no such entry, change nothing: the message may be old.",
		"A leader keeps two numbers for each follower: Match, up to which it knows that the logs agree, and Next, where it begins the next message. A success raises both, a refusal lowers Next.",
		"To commit, look from the end of the log for an entry that three servers have, the leader included. If its term is not the current one, do nothing: wait until one of the current term is there.",
		"A follower knows two things: how far the leader has committed, and up to where its own log is the same as the leader's, which is the last entry that this message brought. It applies entries up to the smaller of the two.",
	},
}

// Check judges the type of server, such as new(Server); each process gets a
// zero value of its own. Without names it runs all checks, else those named.
func Check(server sim.Node, names ...string) check.Report {
	return Exercise.Try(exercise.Submission{Nodes: Exercise.Nodes(server)}, exercise.Options{Only: names})
}

// Run is the trace of one run of the check of that name with that seed. Except
// in the check together, only n0 is a server of yours; the others say what is
// written for them.
func Run(name string, seed uint64, server sim.Node) *sim.Trace {
	return repertoire.Trace(name, seed, Exercise.Nodes(server))
}
