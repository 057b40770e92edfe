package consensus

import (
	"slices"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Server is one process of a replicated service. It receives clients' requests, a
// Log orders them, and a Machine applies them. Each operation takes effect once,
// because the replicated state includes the number and the answer of each client's
// latest operation (Ongaro 2014, §6.3). A client must therefore wait for an answer
// before it starts its next operation, and must number its operations in increasing
// order, even across a crash.
type Server struct {
	Log
	machine Machine
	reads   bool // reads bypass the log, if it is a Reader
	rules   rules

	applied  uint64            // the index of the last entry delivered
	sessions []Session         // one for each client
	waiting  map[sim.ID]uint64 // by client: the operation that this server must answer
	asked    []query           // reads that the log has not confirmed yet
	token    uint64            // of the latest of them
}

// Session is what a server remembers about a client.
type Session struct {
	Client sim.ID
	Op     uint64 // the number of the client's latest operation
	Answer any
}

// Image is a Server's snapshot.
type Image struct {
	Index    uint64 // the index of the last entry that it includes
	Sessions []Session
	Machine  any
}

type query struct {
	token   uint64
	client  sim.ID
	request Request
}

// NewServer returns a server that applies the entries of a log to a machine. With
// fastReads, read-only commands bypass the log, provided that the log is a Reader.
func NewServer(machine Machine, fastReads bool, newLog func(ReadApplication) Log) *Server {
	s := &Server{machine: machine, reads: fastReads, rules: Right.rules(), waiting: map[sim.ID]uint64{}}
	s.Log = newLog(s)
	return s
}

// Receive handles clients' requests, and passes all other messages to the log.
func (s *Server) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case Request:
		if !s.byzantine() || !slices.Contains(env.Peers(), from) {
			s.serve(env, from, m, true)
		}
	case Forward:
		if !s.byzantine() {
			s.serve(env, m.Client, m.Request, false)
		}
	default:
		s.Log.Receive(env, from, message)
	}
}

// serve answers a repeated request at once. It proposes a new one to the log,
// or passes it on to the leader if this server is the first that it has
// reached.
func (s *Server) serve(env sim.Env, client sim.ID, r Request, first bool) {
	if old := s.session(client); old.Op >= r.Op {
		if old.Op == r.Op {
			env.Send(client, Reply{r.Op, old.Answer})
		}
		return
	}
	if s.read(env, client, r) || s.readElsewhere(env, client, r, first) {
		return
	}
	before := s.waiting[client]
	s.waiting[client] = r.Op // first: some logs deliver at once
	if s.Propose(env, Proposal{client, r.Op, r.Command}) {
		return
	}
	s.waiting[client] = before
	if leader, known := s.Leader(); known && leader != env.ID() && first {
		env.Send(leader, Forward{client, r})
	}
}

// read answers a read-only request without a log entry, if the log supports that. It
// returns false if the request needs an entry.
func (s *Server) read(env sim.Env, client sim.ID, r Request) bool {
	reader, ok := s.Log.(Reader)
	if !ok || !s.reads {
		return false
	}
	if _, readOnly := s.machine.Query(r.Command); !readOnly {
		return false
	}
	s.token++
	s.asked = append(s.asked, query{s.token, client, r})
	if !reader.Read(env, s.token) {
		s.asked = slices.DeleteFunc(s.asked, func(q query) bool { return q.token == s.token })
		return false
	}
	return true
}

// readElsewhere passes a request that changes nothing on to the replica that
// answers it, if the log has one.
func (s *Server) readElsewhere(env sim.Env, client sim.ID, r Request, first bool) bool {
	divided, ok := s.Log.(Divided)
	if !ok || !s.reads {
		return false
	}
	at, known := divided.Reads()
	if _, readOnly := s.machine.Query(r.Command); !readOnly || !known || at == env.ID() {
		return false
	}
	if first {
		env.Send(at, Forward{client, r})
	}
	return true
}

// Readable answers a read that has bypassed the log.
func (s *Server) Readable(env sim.Env, token uint64, ok bool) {
	i := slices.IndexFunc(s.asked, func(q query) bool { return q.token == token })
	if i < 0 {
		return
	}
	q := s.asked[i]
	s.asked = slices.Delete(s.asked, i, i+1)
	if answer, readOnly := s.machine.Query(q.request.Command); ok && readOnly {
		env.Send(q.client, Reply{q.request.Op, answer})
	}
}

// Deliver applies an entry, and answers the client if this server is responsible for
// it.
func (s *Server) Deliver(env sim.Env, e Entry) {
	s.applied = e.Index
	env.Output(Delivered{e})
	p, ok := e.Command.(Proposal)
	if !ok {
		return
	}
	session := s.session(p.Client)
	if s.rules.isNew(p.Op, session.Op) {
		session = Session{p.Client, p.Op, s.machine.Apply(p.Command)}
		if s.rules.mustRemember(s.waiting[p.Client] == p.Op) {
			s.remember(session)
		}
	}
	if s.owes(p) && session.Op == p.Op {
		delete(s.waiting, p.Client)
		env.Send(p.Client, Reply{p.Op, session.Answer})
	}
}

// isNew says whether an operation is not applied yet: a client that has asked
// two servers may have it in the log twice.
func isNew(op, latest uint64) bool { return op > latest }

// mustRemember says whether a server remembers an operation: also if it was not
// asked itself, since the sessions are the same on all servers.
func mustRemember(asked bool) bool { return true }

// owes says whether this server answers a command.
func (s *Server) owes(p Proposal) bool {
	if divided, ok := s.Log.(Divided); ok {
		return divided.Answers()
	}
	return s.byzantine() || s.waiting[p.Client] == p.Op
}

// byzantine says whether other servers may lie.
func (s *Server) byzantine() bool {
	_, is := s.Log.(Byzantine)
	return is
}

func (s *Server) session(client sim.ID) Session {
	for _, known := range s.sessions {
		if known.Client == client {
			return known
		}
	}
	return Session{Client: client}
}

func (s *Server) remember(session Session) {
	for i := range s.sessions {
		if s.sessions[i].Client == session.Client {
			s.sessions[i] = session
			return
		}
	}
	s.sessions = append(s.sessions, session)
}

// Snapshot returns the machine's state and the clients' sessions.
func (s *Server) Snapshot() any {
	return Image{s.applied, s.rules.inSnapshot(s.sessions), s.machine.Snapshot()}
}

// inSnapshot has the sessions that belong in a snapshot: all, or its reader
// would apply old operations again.
func inSnapshot(sessions []Session) []Session { return slices.Clone(sessions) }

// Restore replaces the machine's state and the sessions with those of a snapshot.
func (s *Server) Restore(env sim.Env, snapshot any) {
	image := snapshot.(Image)
	s.applied, s.sessions = image.Index, slices.Clone(image.Sessions)
	s.machine.Restore(image.Machine)
	env.Output(Restored{image.Index})
}

// Request is what a client sends to any server. Op numbers the client's operations from 1,
// and a retry has the same Op as the original.
type Request struct {
	Op      uint64
	Command any
}

// OneAtATime marks Request as a type of which a client may have only one outstanding.
// A sim.OpenClient refuses to overlap such requests.
func (Request) OneAtATime() {}

// Forward is a request that a server passes on to the leader.
type Forward struct {
	Client  sim.ID
	Request Request
}

// Reply answers the Request with the same Op.
type Reply struct {
	Op     uint64
	Answer any
}

// Proposal is what a Server proposes to its log.
type Proposal struct {
	Client  sim.ID
	Op      uint64
	Command any
}

// Delivered is what a Server outputs for every entry that its log delivers.
type Delivered struct{ Entry Entry }

// Restored is what a Server outputs when it loads a snapshot. Index is that of the last
// entry in the snapshot.
type Restored struct{ Index uint64 }

func init() {
	sim.Messages(Entry{}, Request{}, Forward{}, Reply{}, Proposal{}, Delivered{}, Restored{}, Image{})
}

// Answered unpacks a Reply in the form that sim.Client.Answer needs.
func Answered(message any) (op uint64, answer any, ok bool) {
	r, ok := message.(Reply)
	return r.Op, r.Answer, ok
}
