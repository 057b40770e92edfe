package trial

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus"
	"github.com/faultline-go/faultline/pkg/internal/text/show"
	"github.com/faultline-go/faultline/pkg/sim"
)

// judge reads what the servers delivered and what the clients saw.
type judge struct {
	service Service
	world   *sim.World
	say     func(command any) string

	seen     int // outputs looked at by answered
	returned int
	latest   time.Duration // when the last answer arrived
	followed int           // outputs looked at by follow

	proposed  map[operation]any // commands that clients have sent
	decided   map[uint64]any    // by index: the first that was delivered
	by        map[uint64]sim.ID
	next      map[sim.ID]uint64 // the index that a server must deliver next
	highest   uint64
	agreement check.Verdict
	validity  check.Verdict
	integrity check.Verdict
}

// operation is the number of a client's operation.
type operation struct {
	client sim.ID
	op     uint64
}

// asked says whether that client has sent that command.
func (j *judge) asked(p consensus.Proposal) bool {
	command, known := j.proposed[operation{p.Client, p.Op}]
	return known && reflect.DeepEqual(command, p.Command)
}

func newJudge(s Service, w *sim.World) *judge {
	return &judge{service: s, world: w, say: plainly, proposed: map[operation]any{}, decided: map[uint64]any{}, by: map[uint64]sim.ID{}, next: map[sim.ID]uint64{},
		agreement: holding("agreement"), validity: holding("validity"), integrity: holding("integrity")}
}

func plainly(command any) string { return show.Fields(command) }

func holding(property string) check.Verdict {
	return check.Verdict{Property: property, Outcome: check.Holds, Offending: -1}
}

// answered says whether every client has all its answers.
func (j *judge) answered() bool {
	outputs := j.world.Outputs()
	for ; j.seen < len(outputs); j.seen++ {
		if _, ok := outputs[j.seen].Value.(sim.Return); ok {
			j.returned++
			j.latest = outputs[j.seen].At
		}
	}
	return j.returned >= j.service.Clients*j.service.Operations
}

// waited says whether the wait for answers is over.
func (j *judge) waited(calm time.Duration) bool {
	now, since := j.world.Now(), calm
	if now <= calm {
		return false
	}
	answered := j.answered()
	if j.service.pace.operations > 0 { // a slow service may need more time for a long workload
		since = max(calm, j.latest)
	}
	return answered || now > since+j.service.scale.deadline(grace)
}

// also is what Service.Also says, if there is one.
func (j *judge) also() []check.Verdict {
	if j.service.Also == nil {
		return nil
	}
	return j.service.judged(j.service.Also(j.world))
}

// follow judges the deliveries since its last call.
func (j *judge) follow() {
	for _, out := range j.world.Outputs()[j.followed:] {
		j.followed++
		j.read(out)
	}
}

// read judges one output.
func (j *judge) read(out sim.Out) {
	switch v := out.Value.(type) {
	case sim.Invoke:
		j.proposed[operation{out.Node, v.Op}] = v.Input.(consensus.Request).Command
	case consensus.Delivered:
		if !slices.Contains(j.service.Faulty, out.Node) {
			j.deliver(out, v.Entry)
		}
	case consensus.Restored:
		j.next[out.Node] = v.Index + 1
	}
}

func (j *judge) verdicts(calm time.Duration) []check.Verdict {
	j.follow()
	operations := sim.Operations(j.world.Outputs())
	return j.service.judged([]check.Verdict{j.agreement, j.validity, j.integrity, j.termination(calm, operations), j.service.linearizable(operations)})
}

// logVerdicts are the verdicts on the deliveries that have been followed.
func (j *judge) logVerdicts() []check.Verdict {
	return j.service.judged([]check.Verdict{j.agreement, j.validity, j.integrity})
}

// deliver judges one delivery. A server that restarts delivers from the
// first entry on, or from that after a snapshot.
func (j *judge) deliver(out sim.Out, e consensus.Entry) {
	if first, known := j.decided[e.Index]; !known {
		j.decided[e.Index], j.by[e.Index] = e.Command, out.Node
	} else if !reflect.DeepEqual(first, e.Command) {
		violate(&j.agreement, "At %v server %d delivered %s as entry %d, but server %d had delivered %s.", out.At, out.Node, j.say(e.Command), e.Index, j.by[e.Index], j.say(first))
	}
	if p, ok := e.Command.(consensus.Proposal); ok && !j.asked(p) {
		violate(&j.validity, "At %v server %d delivered %s as entry %d, which no client had asked for.", out.At, out.Node, j.say(p), e.Index)
	}
	want := max(j.next[out.Node], 1)
	if e.Index != want && e.Index != 1 {
		violate(&j.integrity, "At %v server %d delivered entry %d, but its next entry should have been %d.", out.At, out.Node, e.Index, want)
	}
	j.next[out.Node] = e.Index + 1
	j.highest = max(j.highest, e.Index)
}

func violate(v *check.Verdict, format string, args ...any) {
	if v.Outcome != check.Violated {
		v.Outcome, v.Reason = check.Violated, fmt.Sprintf(format, args...)
	}
}

// termination: once it is calm, every operation is answered and every server that is up
// delivers everything that any server has delivered.
func (j *judge) termination(calm time.Duration, operations []sim.Operation) check.Verdict {
	v := holding("termination")
	for i, o := range operations {
		if o.Pending {
			violate(&v, "%s, although all faults were over at %v and the run continued for another %v.", check.Say(o), calm, j.service.scale.deadline(grace))
			v.Offending = i
		}
	}
	if want := j.service.Clients * j.service.Operations; len(operations) < want {
		violate(&v, "Only %d of %d operations were started: a client is still waiting.", len(operations), want)
	}
	for id := range sim.ID(j.service.Servers) {
		if last, behind := j.progress(id); behind && j.world.Up(id) {
			violate(&v, "Server %d has only delivered up to entry %d, while others have reached entry %d, even %v after the last answer.", id, last, j.highest, j.service.scale.deadline(settling))
		}
	}
	return v
}

// progress is the last entry that a server has delivered, and whether it owes more.
func (j *judge) progress(id sim.ID) (last uint64, behind bool) {
	last = max(j.next[id], 1) - 1
	return last, last < j.highest && !slices.Contains(j.service.Faulty, id)
}
