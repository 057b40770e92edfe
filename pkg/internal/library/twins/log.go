package twins

import "github.com/faultline-go/faultline/pkg/sim"

// Log says what each twin of a node has done. Side 0 is A, and side 1 is B.
type Log struct {
	Senders  []int     // the side that sent each of the node's messages
	Heard    [][2]bool // the sides that got each message that the node has received
	Withheld []Withheld

	said [2][]statement
}

// Withheld is a message that a twin has kept from a process in its audience.
type Withheld struct {
	Side    int
	To      sim.ID
	Message any
}

// statement is a message that a twin has addressed to an honest process.
type statement struct {
	message any
	sent    bool // the process was in its audience
}

// Log returns the node's log so far.
func (n *Node) Log() Log { return n.inner().log }

// Equivocations counts pairs of messages of one type, of which each twin has sent one that the
// other has never tried to send. Whether such a pair conflicts depends on the protocol.
func (l Log) Equivocations() (pairs int) {
	type content struct{ kind, data string }
	sent := [2]map[content]bool{{}, {}}
	for side, statements := range l.said {
		for _, s := range statements {
			if packed, err := sim.Pack(s.message); err == nil {
				c := content{packed.Type, string(packed.Data)}
				sent[side][c] = sent[side][c] || s.sent
			}
		}
	}
	alone := [2]map[string]int{{}, {}}
	for side := range sent {
		for c, isSent := range sent[side] {
			if _, shared := sent[1-side][c]; isSent && !shared {
				alone[side][c.kind]++
			}
		}
	}
	for kind, n := range alone[0] {
		pairs += min(n, alone[1][kind])
	}
	return pairs
}
