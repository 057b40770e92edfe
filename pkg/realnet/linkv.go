package realnet

import (
	"encoding/json"
	"io"
	"maps"
	"strconv"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/sim"
)

// LinKV serves Maelstrom's lin-kv workload on in and out, which are normally standard input
// and output, until in ends. It logs to standard error.
//
// NewServer returns a node that replicates the given machine, such as a consensus.Server. The
// node receives a consensus.Request from a client ID, possibly several times, and must apply
// its command at most once. Any server may send the consensus.Reply to that ID. If the node has
// the Leader method of a consensus.Log, requests are refused while it knows no leader.
//
// A request is given up after a second. For a slower network, give the node a method
// Timeout() time.Duration that returns a longer time.
//
// After error code 0 (no answer in time), the operation may or may not have happened. After
// any other code, it has not: 10 is an unknown request, 12 a field that is missing or longer
// than 16 KiB, 20 a key that does not exist, and 22 a cas that found another value. Code 11
// means that the node is not initialised, knows no leader, or has 1,024 requests in progress.
func LinKV(in io.Reader, out io.Writer, newServer func(consensus.Machine) sim.Node) error {
	w := &linKV{newServer: newServer, pending: map[sim.ID]*operation{}}
	return w.serve(in, out, w)
}

const (
	retryTimer = "lin-kv#" // followed by a client ID
	attempts   = 4
)

type linKV struct {
	session
	newServer func(consensus.Machine) sim.Node
	server    sim.Node
	pending   map[sim.ID]*operation // by client ID
	op        uint64
}

// operation is a request of a Maelstrom client. It borrows a client ID until it has finished.
type operation struct {
	envelope
	request  consensus.Request
	attempts int
}

// Start is also called after a panic, which has cancelled the timers of pending operations.
func (w *linKV) Start(env sim.Env) {
	for _, o := range w.pending {
		w.refuse(o.envelope, codeTimeout, "the node has restarted")
	}
	clear(w.pending)
	w.server = w.newServer(registers{})
	w.server.Start(env)
}

var kvFields = map[string][]string{"read": {"key"}, "write": {"key", "value"}, "cas": {"key", "from", "to"}}

func (w *linKV) Receive(env sim.Env, from sim.ID, message any) {
	e, ok := message.(envelope)
	if !ok {
		w.server.Receive(env, from, message)
		return
	}
	n := sim.ID(len(w.names))
	client := n + env.ID()
	for w.pending[client] != nil {
		client += n
	}
	switch fields := kvFields[e.kind()]; {
	case fields == nil:
		w.refuse(e, codeNotSupported, "lin-kv has no request %q", e.kind())
	case !w.complete(e, fields...):
	case int(client) >= w.host.Processes:
		w.refuse(e, codeUnavailable, "too many requests are in progress")
	case w.leaderless():
		w.refuse(e, codeUnavailable, "no leader is known")
	default:
		command := kvCommand{Kind: e.kind(), Key: e.canonical("key"), Value: e.canonical("value")}
		if command.Kind == "cas" {
			command.From, command.Value = e.canonical("from"), e.canonical("to")
		}
		w.op = max(w.op+1, uint64(time.Now().UnixMicro())) // increases across restarts of the process
		w.pending[client] = &operation{envelope: e, request: consensus.Request{Op: w.op, Command: command}}
		w.attempt(env, client)
	}
}

func (w *linKV) leaderless() bool {
	if log, ok := w.server.(interface{ Leader() (sim.ID, bool) }); ok {
		_, known := log.Leader()
		return !known
	}
	return false
}

func (w *linKV) timeout() time.Duration {
	if patient, ok := w.server.(interface{ Timeout() time.Duration }); ok {
		return max(patient.Timeout(), time.Second)
	}
	return time.Second
}

// attempt hands a request to the server. From then on, a failure can only be indefinite.
func (w *linKV) attempt(env sim.Env, client sim.ID) {
	switch o := w.pending[client]; {
	case o == nil:
	case o.attempts == attempts:
		delete(w.pending, client)
		w.refuse(o.envelope, codeTimeout, "no answer within %v", w.timeout())
	default:
		o.attempts++
		env.SetTimer(retryTimer+strconv.Itoa(int(client)), w.timeout()/attempts)
		w.server.Receive(env, client, o.request)
	}
}

func (w *linKV) Timer(env sim.Env, name string) {
	if number, ok := strings.CutPrefix(name, retryTimer); ok {
		client, _ := strconv.Atoi(number) // attempt has written it
		w.attempt(env, sim.ID(client))
	} else {
		w.server.Timer(env, name)
	}
}

func (w *linKV) output(value any) {
	m, _ := value.(toClient)
	reply, _ := m.Message.(consensus.Reply)
	answer, ok := reply.Answer.(kvAnswer)
	o := w.pending[m.Client]
	if !ok || o == nil || o.request.Op != reply.Op {
		return
	}
	delete(w.pending, m.Client)
	switch {
	case answer.Code == codeNoKey:
		w.refuse(o.envelope, codeNoKey, "the key does not exist")
	case answer.Code == codeMismatch:
		w.refuse(o.envelope, codeMismatch, "the value is %s", answer.Value)
	case o.kind() == "read":
		w.reply(o.envelope, body{"type": "read_ok", "value": json.RawMessage(answer.Value)})
	default:
		w.reply(o.envelope, body{"type": o.kind() + "_ok"})
	}
}

type (
	// registers is the machine of lin-kv. Its keys and values are JSON text.
	registers map[string]string
	kvCommand struct{ Kind, Key, From, Value string }
	kvAnswer  struct {
		Code  int // codeNoKey, codeMismatch, or 0 for success
		Value string
	}
)

func init() { sim.Messages(registers{}, kvCommand{}, kvAnswer{}) }

func (r registers) Apply(command any) any {
	c, _ := command.(kvCommand)
	value, exists := r[c.Key]
	switch {
	case c.Kind == "write" || c.Kind == "cas" && exists && value == c.From:
		r[c.Key] = c.Value
		return kvAnswer{}
	case !exists:
		return kvAnswer{Code: codeNoKey}
	case c.Kind == "cas":
		return kvAnswer{codeMismatch, value}
	}
	return kvAnswer{Value: value}
}

func (r registers) Query(command any) (answer any, readOnly bool) {
	if c, _ := command.(kvCommand); c.Kind != "read" {
		return nil, false
	}
	return r.Apply(command), true
}

func (r registers) Snapshot() any { return maps.Clone(r) }

func (r registers) Restore(snapshot any) {
	clear(r)
	maps.Copy(r, snapshot.(registers))
}
