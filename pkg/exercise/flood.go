package exercise

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/fields"
	"github.com/faultline-go/faultline/pkg/sim"
)

// surgeSize is the number of messages in flight at which a flood is shown. The debugger can
// still draw that many. It is no limit: most surges die down.
const surgeSize = 200

// maxInFlight returns the limit of messages in flight. It grows with the world and with its
// budget, so that a check which is meant to be heavy does not meet it.
func maxInFlight(c sim.Config) int {
	const least, perLink = 10_000, 500
	n := c.Nodes + c.Clients
	return max(least, perLink*n*(n-1), int(c.Budget.Events/10))
}

// surge is the event since which unusually many messages have been in flight.
type surge struct {
	culprit
	message string // the most frequent type among them
}

// watchTraffic follows an event of a process. It ends the trial as soon as the messages in flight
// exceed their limit or the remaining budget, or at the start of a flood that is known.
func (t *Trial) watchTraffic(id sim.ID) {
	s := t.World.Stats()
	inFlight := int(s.Sent+s.Duplicated) - int(s.Delivered+s.Lost+s.Cut+s.Down+s.Damaged+s.Omitted)
	switch {
	case inFlight < surgeSize/2:
		t.surge = nil
	case inFlight > surgeSize && t.surge == nil:
		var types []string
		for _, e := range t.World.InFlight() {
			types = append(types, messageType(e.Message))
		}
		t.surge = &surge{culprit{id, t.World.Now()}, mostFrequent(types)}
	}
	if t.surge == nil {
		return
	}
	isKnown := t.floodAt != nil && *t.floodAt == t.surge.at
	exceedsBudget := t.budget > 0 && t.World.Steps()+uint64(inFlight) > t.budget
	if isKnown || exceedsBudget || inFlight > t.maxInFlight {
		t.failFlooded()
	}
}

// failFlooded blames the start of the surge, where its cause can still be seen.
func (t *Trial) failFlooded() {
	t.culprit = &t.surge.culprit
	t.failure = &Failure{
		Message: fmt.Sprintf("The nodes flood the network with %s messages. More than %d messages are in flight, and the traffic does not die down.", t.surge.message, surgeSize),
		Hint:    fmt.Sprintf("Find the line that sends %s. Does every message that arrives cause further ones, even if it brings nothing new? Or does a timer fire far too often?", t.surge.message),
		Symptom: wording.Flood,
	}
}

// startOfFlood returns the time of a failure if it is a flood, so that a replay can stop there.
func startOfFlood(symptom string, at time.Duration) *time.Duration {
	if symptom != wording.Flood {
		return nil
	}
	return &at
}

// repeatedEvent returns a sentence about what the last events of a run have mostly handled,
// after a space. It is empty if the run is not recorded.
func repeatedEvent(trace *sim.Trace) string {
	const last = 1000
	var causes []string
	for _, e := range trace.Events[max(len(trace.Events)-last, 0):] {
		switch e.Kind {
		case sim.EventDeliver:
			causes = append(causes, "the message "+messageType(e.Value))
		case sim.EventTimer:
			causes = append(causes, fmt.Sprintf("the timer %.40q", e.Text))
		}
	}
	if len(causes) == 0 {
		return ""
	}
	return fmt.Sprintf(" The nodes keep handling %s.", mostFrequent(causes))
}

// messageType returns the name of a message's type, without its package.
func messageType(message any) string {
	return fields.Shorten(fields.TypeName(message), 40)
}

func mostFrequent(names []string) (most string) {
	counts := map[string]int{}
	for _, name := range names {
		counts[name]++
		if counts[name] > counts[most] {
			most = name
		}
	}
	return most
}
