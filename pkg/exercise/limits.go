package exercise

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/library/quota"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/sim"
)

// limited returns nodes that fail where the grader's sandbox refuses an action.
func (a *attempt) limited(nodes Nodes) Nodes {
	limited := Nodes{}
	for role, fresh := range nodes {
		limited[role] = func() sim.Node {
			if node := fresh(); node != nil {
				return &limitedNode{node, limitedEnv{role: role, attempt: a}}
			}
			return nil
		}
	}
	return limited
}

type limitedNode struct {
	node sim.Node
	env  limitedEnv
}

func (n *limitedNode) begin(env sim.Env) sim.Env {
	n.env.Env, n.env.used = env, quota.Event{}
	return &n.env
}

func (n *limitedNode) Start(env sim.Env) { n.node.Start(n.begin(env)) }

func (n *limitedNode) Receive(env sim.Env, from sim.ID, message any) {
	n.node.Receive(n.begin(env), from, message)
}

func (n *limitedNode) Timer(env sim.Env, name string) { n.node.Timer(n.begin(env), name) }

type limitedEnv struct {
	sim.Env
	role    string
	attempt *attempt
	used    quota.Event
}

func (e *limitedEnv) act(method string, bytes int) {
	if excess := e.used.Add(method, bytes); excess != "" {
		panic(Failure{Message: e.role + " " + excess + "."})
	}
	if excess := e.attempt.used.Add(bytes); excess != "" {
		panic(Failure{Message: e.role + " " + excess + ".", Hint: quota.RunHint, Symptom: wording.Flood})
	}
}

// encodedSize returns the size of a message, an output or a record. The Env itself reports
// a value that cannot be encoded.
func encodedSize(value any) int {
	packed, _ := sim.Pack(value)
	return len(packed.Type) + len(packed.Data)
}

func (e *limitedEnv) Send(to sim.ID, message any) {
	e.act("Send", encodedSize(message))
	e.Env.Send(to, message)
}

func (e *limitedEnv) Output(value any) {
	e.act("Output", encodedSize(value))
	e.Env.Output(value)
}

func (e *limitedEnv) SetTimer(name string, after time.Duration) {
	e.act("SetTimer", len(name))
	e.Env.SetTimer(name, after)
}

func (e *limitedEnv) CancelTimer(name string) {
	e.act("CancelTimer", len(name))
	e.Env.CancelTimer(name)
}

func (e *limitedEnv) Adjust(by, over time.Duration) {
	e.act("Adjust", 0)
	e.Env.Adjust(by, over)
}

func (e *limitedEnv) Busy(d time.Duration) {
	e.act("Busy", 0)
	e.Env.Busy(d)
}

func (e *limitedEnv) Status(state string) {
	e.act("Status", len(state))
	e.Env.Status(state)
}

func (e *limitedEnv) Note(format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	text = text[:min(len(text), quota.NoteBytes)]
	e.act("Note", len(text))
	e.Env.Note("%s", text)
}

func (e *limitedEnv) Sign(any) sim.Signature {
	panic(Failure{Message: e.role + " called Sign: signatures are not available to graded nodes in this version."})
}

func (e *limitedEnv) Disk() sim.Disk { return limitedDisk{e.Env.Disk(), e} }

type limitedDisk struct {
	sim.Disk
	env *limitedEnv
}

func (d limitedDisk) Put(key string, value any) {
	d.env.act("Disk.Put", len(key)+encodedSize(value))
	d.Disk.Put(key, value)
}

func (d limitedDisk) Append(log string, record any) {
	d.env.act("Disk.Append", len(log)+encodedSize(record))
	d.Disk.Append(log, record)
}

func (d limitedDisk) Keep(log string, from, to int) {
	d.env.act("Disk.Keep", len(log))
	d.Disk.Keep(log, from, to)
}

func (d limitedDisk) Sync() {
	d.env.act("Disk.Sync", 0)
	d.Disk.Sync()
}
