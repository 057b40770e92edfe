package failover

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

// request identifies an update or a query, and so connects it with its answers.
type request struct {
	id    uint64
	query bool
}

func (r request) String() string {
	if r.query {
		return fmt.Sprint("query ", r.id)
	}
	return fmt.Sprint("update ", r.id)
}

// requestOf returns the request that a client's message makes.
func requestOf(message any) (request, bool) {
	if q, ok := message.(Query); ok {
		return request{q.ID, true}, true
	}
	u, ok := message.(Update)
	return request{u.ID, false}, ok
}

// answerTo returns the request that an output answers.
func answerTo(output any) (request, bool) {
	if r, ok := output.(Result); ok {
		return request{r.ID, true}, true
	}
	d, ok := output.(Done)
	return request{d.ID, false}, ok
}

func askedIn(e sim.Event) (request, bool) {
	r, ok := requestOf(e.Value)
	return r, ok && e.Kind == sim.EventDeliver && e.Peer == sim.Outside
}

func answeredIn(e sim.Event) (request, bool) {
	r, ok := answerTo(e.Value)
	return r, ok && e.Kind == sim.EventOutput
}

func holds(log []Update, id uint64) bool {
	return slices.ContainsFunc(log, func(u Update) bool { return u.ID == id })
}

type span struct{ first, last time.Duration }

// requestTimes returns when each Update and Query is sent for the first and the last time.
func requestTimes(s *play.Stage) map[any]span {
	times := map[any]span{}
	for _, r := range s.Schedule().Requests {
		if _, ok := requestOf(r.Message); !ok {
			continue
		}
		t, again := times[r.Message]
		if !again {
			t.first = r.At
		}
		times[r.Message] = span{min(t.first, r.At), max(t.last, r.At)}
	}
	return times
}
