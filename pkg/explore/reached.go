package explore

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Reached summarises what happened in the runs of a search. Use it to judge coverage: if
// no run changed its leader or answered an operation, the absence of failures means
// little.
type Reached struct {
	// States is the number of distinct abstract states. An abstract state records, for each
	// server, its Env.Status, whether it is down, and whether another server has made more
	// outputs since booting. The servers' identities are ignored.
	States int
	// Statuses counts how often a server entered each status. Final counts how many servers
	// were in each status at the end of a run.
	Statuses, Final map[string]int
	// Takeovers counts how often a status passed from one server to another. For a leader's
	// status, that is the number of leader changes.
	Takeovers map[string]int
	// Outputs counts the servers' outputs by their type.
	Outputs map[string]int
	// Begun and Answered count the outputs of sim.Invoke and sim.Return. Stuck counts the runs
	// that ended with a pending operation and had no answer in their last tenth.
	Begun, Answered, Stuck int
	// Crashes is how often a server crashed.
	Crashes int
	// Faults counts the "crashes", "pauses", "partitions", "lost messages", "duplicated messages"
	// and "reordered messages". A kind that was requested has an entry even if it never
	// happened. Partitions count only in runs in which they have dropped a message.
	Faults map[string]int
}

// String returns a line of totals, followed by lines for the faults, for each status and for
// each type of output.
func (r Reached) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "abstract states: %d, crashes: %d, operations answered: %d of %d, runs stuck: %d", r.States, r.Crashes, r.Answered, r.Begun, r.Stuck)
	b.WriteString(r.describeFaults())
	for _, s := range slices.Sorted(maps.Keys(r.Statuses)) {
		fmt.Fprintf(&b, "\nstatus %s: entered %d, taken over %d, final %d", s, r.Statuses[s], r.Takeovers[s], r.Final[s])
	}
	for _, s := range slices.Sorted(maps.Keys(r.Outputs)) {
		fmt.Fprintf(&b, "\noutput %s: %d", s, r.Outputs[s])
	}
	return b.String()
}

// coverage adds up what runs reach.
type coverage struct {
	reached Reached
	outputs map[reflect.Type]int
	states  map[uint64]bool

	messages    map[reflect.Type]int // between servers, in runs with Tactic.Then
	allMessages int
}

func newCoverage() coverage {
	return coverage{
		reached: Reached{Faults: map[string]int{}, Statuses: map[string]int{}, Final: map[string]int{}, Takeovers: map[string]int{}},
		outputs: map[reflect.Type]int{}, states: map[uint64]bool{}, messages: map[reflect.Type]int{},
	}
}

func (c *coverage) total() Reached {
	r := c.reached
	r.States, r.Outputs = len(c.states), map[string]int{}
	for t, n := range c.outputs {
		r.Outputs[fmt.Sprint(t)] += n
	}
	return r
}

// observer adds one run to a coverage.
type observer struct {
	*coverage
	servers []observed
	holder  map[string]sim.ID // the server that last entered each status
	waiting int               // operations
	answer  time.Duration     // when the last was answered
}

// observed is the part of an abstract state that belongs to one server.
type observed struct {
	status  string
	hash    uint64 // of the status; 1 if the server is down
	outputs int
}

func newObserver(c *coverage, servers int) *observer {
	return &observer{coverage: c, servers: make([]observed, servers), holder: map[string]sim.ID{}}
}

// counted are the kinds of events that an observer must be shown.
var counted = [...]sim.EventKind{sim.EventStart, sim.EventCrash, sim.EventStatus, sim.EventOutput}

// note takes a counted event, and says whether it has changed the abstract state of a server.
func (o *observer) note(e *sim.Event) bool {
	switch e.Value.(type) {
	case sim.Invoke:
		o.reached.Begun++
		o.waiting++
	case sim.Return:
		o.reached.Answered++
		o.waiting, o.answer = o.waiting-1, e.At
	}
	if int(e.Node) >= len(o.servers) {
		return false
	}
	switch s := &o.servers[e.Node]; e.Kind {
	case sim.EventStart:
		*s = observed{}
	case sim.EventCrash:
		*s = observed{hash: 1}
		o.reached.Crashes++
	case sim.EventOutput:
		s.outputs++
		o.outputs[reflect.TypeOf(e.Value)]++
	case sim.EventStatus:
		if s.status == e.Text {
			return false
		}
		s.status, s.hash = e.Text, hashText(e.Text)
		o.enter(e.Node, e.Text)
	}
	o.discover()
	return true
}

func (o *observer) enter(id sim.ID, status string) {
	if status == "" {
		return
	}
	o.reached.Statuses[status]++
	if last, known := o.holder[status]; known && last != id {
		o.reached.Takeovers[status]++
	}
	o.holder[status] = id
}

// discover notes the present abstract state.
func (o *observer) discover() {
	most, state := 0, uint64(0)
	for _, s := range o.servers {
		most = max(most, s.outputs)
	}
	for _, s := range o.servers {
		state += hashPair(s.hash, uint64(min(most-s.outputs, 1)))
	}
	o.states[state] = true
}

func (o *observer) end(now time.Duration) {
	if o.waiting > 0 && o.answer <= now-now/10 {
		o.reached.Stuck++
	}
	for _, s := range o.servers {
		if s.status != "" {
			o.reached.Final[s.status]++
		}
	}
}

// hashPair and hashText are the same in every process, unlike hash/maphash.
func hashPair(a, b uint64) uint64 { return sim.ContinueRand(a*0xd1342543de82ef95 + b).Uint64() }

func hashText(text string) (h uint64) {
	for i := range len(text) {
		h = hashPair(h, uint64(text[i]))
	}
	return h
}
