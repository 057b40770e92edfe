package failuredetector

import (
	"cmp"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const forever = time.Hour

// outage is a time in which a server is down, paused or cut off. It excludes its end.
type outage struct {
	kind     sim.FaultKind
	from, to time.Duration
}

func (o outage) has(at time.Duration) bool { return at >= o.from && at < o.to }

// history is a run, and what its faults did to each server.
type history struct {
	*play.Stage
	outages  [processes][]outage
	started  [processes]time.Duration
	flapping [processes]outage // from the first to the last short failure of the server's links
}

func historyOf(s *play.Stage) *history {
	h := &history{Stage: s}
	var began [processes]time.Duration // of the latest pause or cut
	for _, f := range s.Schedule().Faults {
		id := f.Node
		if len(f.A) > 0 {
			id = f.A[0]
		}
		switch {
		case f.Kind == sim.FaultCrash:
			h.outages[id] = append(h.outages[id], outage{f.Kind, f.At, forever})
		case f.Kind == sim.FaultRestart:
			h.outages[id][len(h.outages[id])-1].to = f.At
		case f.Kind == sim.FaultPause || f.Kind == sim.FaultPartition:
			began[id] = f.At
		case began[id] == 0: // a pause at time 0 only delays the start
			h.started[id] = f.At
		case f.Kind == sim.FaultResume:
			h.outages[id] = append(h.outages[id], outage{sim.FaultPause, began[id], f.At})
		case f.At-began[id] > longestFlap:
			h.outages[id] = append(h.outages[id], outage{sim.FaultPartition, began[id], f.At})
		default:
			h.flapping[id] = outage{sim.FaultPartition, cmp.Or(h.flapping[id].from, began[id]), f.At}
		}
	}
	return h
}

// demand is what the text requires of one server's opinion of another at some moment.
type demand int

const (
	either       demand = iota
	trust               // the peer is running normally
	trustAgain          // the time to forgive the peer ends now
	suspect             // the peer is silent for the first time
	suspectAgain        // the peer is silent, and has been before
)

// demandOn returns what by must think of its peer at a moment.
func (h *history) demandOn(by, peer sim.ID, at time.Duration) demand {
	since, back, silentBefore := forever, time.Duration(0), false
	for _, id := range [...]sim.ID{by, peer} {
		if flaps := h.flapping[id]; flaps.to > 0 && at >= flaps.from {
			back, silentBefore = max(back, flaps.to), true
		}
		for _, o := range h.outages[id] {
			switch {
			case o.has(at) && id == by && o.kind != sim.FaultPartition:
				return either
			case o.has(at):
				since = min(since, o.from)
			case at >= o.to:
				back = max(back, o.to)
				silentBefore = silentBefore || id == peer || o.kind != sim.FaultCrash
			}
		}
	}
	silence := at - max(since, back, h.started[by])
	switch {
	case silentBefore && silence >= patience:
		return suspectAgain
	case !silentBefore && silence >= notice:
		return suspect
	case since < forever:
		return either
	case back == 0 || at > back+forgive:
		return trust
	case at == back+forgive:
		return trustAgain
	}
	return either
}

func (h *history) name(id sim.ID) string { return h.Config.Names[id] }
