package consensus

import (
	"fmt"
	"hash/fnv"
	"reflect"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Byzantine is a Log that tolerates replicas that lie. Its Server accepts a request
// only from the client itself, since another server could invent one. It answers
// every client whose command it delivers, and a QuorumClient accepts an answer once
// enough servers have given it.
type Byzantine interface {
	Log
	// Tolerates is how many replicas may lie.
	Tolerates() int
}

// Tolerable is how many of n replicas may lie at most: fewer than a third
// (Pease, Shostak and Lamport 1980).
func Tolerable(n int) int { return (n - 1) / 3 }

// ByzantineQuorum is how many of n replicas must say the same, if f may lie, so
// that any two such groups have an honest member in common. It is 2f + 1 where
// n = 3f + 1.
func ByzantineQuorum(n, f int) int { return (n+f)/2 + 1 }

// Digest stands for a value that is too long to be repeated. It is idealised:
// no two values have the same one.
type Digest uint64

// String is the digest's first half, in hexadecimal.
func (d Digest) String() string { return fmt.Sprintf("%08x", uint32(d>>32)) }

// DigestOf is the digest of anything that can be a message. It panics if the
// value cannot.
func DigestOf(value any) Digest {
	name, data, err := sim.Encode(value)
	if err != nil {
		panic(fmt.Sprintf("consensus.DigestOf: %v", err))
	}
	h := fnv.New64a()
	h.Write([]byte(name)) // never fails
	h.Write(data)
	return Digest(h.Sum64())
}

// Statement is something that a process has signed.
type Statement struct {
	Content   any
	Signature sim.Signature
}

// Evidence convicts a process by its own signatures: it has signed two statements,
// and a correct process would sign at most one of them. Any process can check the
// signatures. The protocol decides whether the statements conflict.
type Evidence struct {
	Culprit       sim.ID
	First, Second Statement
	Why           string // one sentence
}

// Genuine says whether the culprit has signed both statements, and they differ.
func (e Evidence) Genuine() bool {
	return e.signed(e.First) && e.signed(e.Second) && DigestOf(e.First.Content) != DigestOf(e.Second.Content)
}

func (e Evidence) signed(s Statement) bool { return sim.Verify(e.Culprit, s.Content, s.Signature) }

// String names the culprit and says why.
func (e Evidence) String() string { return fmt.Sprintf("server %d is convicted: %s", e.Culprit, e.Why) }

func init() { sim.Messages(Statement{}, Evidence{}) }

// QuorumClient is a client for servers that may lie. It asks all of them, and
// accepts an answer once enough have given it (f + 1 if f may lie: Castro and Liskov
// 1999, §4.1). In all other respects it is a sim.Client.
type QuorumClient struct {
	*sim.Client
	Need int

	op      uint64     // under way
	answers []answered // to it
}

type answered struct {
	from   sim.ID
	answer any
}

// Start begins the first operation.
func (q *QuorumClient) Start(env sim.Env) { q.Client.Start(asking{env, q}) }

// Timer is the client's.
func (q *QuorumClient) Timer(env sim.Env, name string) { q.Client.Timer(asking{env, q}, name) }

// Receive counts equal answers to the operation under way, one of each server.
func (q *QuorumClient) Receive(env sim.Env, from sim.ID, message any) {
	r, ok := message.(Reply)
	if !ok || r.Op != q.op {
		return
	}
	equal := 1
	for _, a := range q.answers {
		if a.from == from {
			return
		}
		if reflect.DeepEqual(a.answer, r.Answer) {
			equal++
		}
	}
	q.answers = append(q.answers, answered{from, r.Answer})
	if equal == q.Need {
		q.Client.Receive(asking{env, q}, from, message)
	}
}

// asking is the Env of the client within: what it sends to one server goes to
// all, and what it begins is noticed.
type asking struct {
	sim.Env
	q *QuorumClient
}

func (a asking) Send(_ sim.ID, message any) { sim.Broadcast(a.Env, message) }

func (a asking) Output(value any) {
	if i, ok := value.(sim.Invoke); ok {
		a.q.op, a.q.answers = i.Op, nil
	}
	a.Env.Output(value)
}
