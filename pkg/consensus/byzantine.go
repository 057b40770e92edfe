package consensus

import (
	"fmt"
	"hash/fnv"
	"reflect"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Byzantine is a Log that tolerates Byzantine replicas. Its Server accepts a request only
// from the client itself, since another server could invent one. Every server answers each
// client whose command it delivers, and a QuorumClient accepts an answer once enough
// servers have given it.
type Byzantine interface {
	Log
	// Tolerates returns how many replicas may be Byzantine.
	Tolerates() int
}

// Tolerable returns the largest number of Byzantine replicas that n replicas can tolerate,
// which is less than a third of n (Pease, Shostak and Lamport 1980).
func Tolerable(n int) int { return (n - 1) / 3 }

// ByzantineQuorum returns the quorum size for n replicas of which f may be Byzantine. Any
// two such quorums have a correct member in common. For n = 3f + 1, the size is 2f + 1.
func ByzantineQuorum(n, f int) int { return (n+f)/2 + 1 }

// Digest is the hash of a value. Protocols treat it as ideal, and assume that no two
// values have the same digest.
type Digest uint64

// String returns the first half of the digest in hexadecimal.
func (d Digest) String() string { return fmt.Sprintf("%08x", uint32(d>>32)) }

// DigestOf returns the digest of a value. It panics if the value cannot be encoded as a
// message.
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

// Evidence proves that a process is faulty. It holds two statements signed by that
// process, of which a correct process would sign at most one. Any process can check the
// signatures, but the protocol decides whether the statements conflict.
type Evidence struct {
	Culprit       sim.ID
	First, Second Statement
	Why           string // one sentence that explains the conflict
}

// Genuine reports whether the two statements differ and the culprit has signed both.
func (e Evidence) Genuine() bool {
	return e.signed(e.First) && e.signed(e.Second) && DigestOf(e.First.Content) != DigestOf(e.Second.Content)
}

func (e Evidence) signed(s Statement) bool { return sim.Verify(e.Culprit, s.Content, s.Signature) }

// String names the culprit and explains the conflict.
func (e Evidence) String() string { return fmt.Sprintf("server %d is convicted: %s", e.Culprit, e.Why) }

func init() { sim.Messages(Statement{}, Evidence{}) }

// QuorumClient is a sim.Client for servers that may be Byzantine. It sends each request to
// all of them, and accepts an answer once enough have given it. With f Byzantine servers,
// f + 1 are enough (Castro and Liskov 1999, §4.1).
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
func (q *QuorumClient) Start(env sim.Env) {
	if q.Need < 1 {
		panic(fmt.Sprintf("consensus: QuorumClient.Need is %d, so no answer would be accepted: use f + 1 for f Byzantine servers", q.Need))
	}
	q.Client.Start(asking{env, q})
}

// Timer passes the timer on to the wrapped Client.
func (q *QuorumClient) Timer(env sim.Env, name string) { q.Client.Timer(asking{env, q}, name) }

// Receive counts matching answers to the current operation, at most one from each server.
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
