package simtest

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/consensus/trial"
	"github.com/faultline-go/faultline/pkg/sim"
)

// service returns the trial of a Spec with Clients.
func (s *Spec) service() trial.Service {
	c := s.Clients
	service := trial.Service{
		Servers: cmp.Or(c.Servers, s.Nodes), New: s.newNode, Clients: s.clients(), Operations: c.Operations,
		Command: c.Command, Model: c.Model, Replies: c.Replies, Properties: c.Properties,
		Weather: s.weather(), Adjust: s.adjust,
	}
	// A random search may lengthen the default workload, but a user's Command may expect four operations.
	if c.Command != nil || s.Exhaustive != nil {
		service.Operations = cmp.Or(c.Operations, 4)
	}
	service.Others = s.Nodes - service.Servers
	service.Faulty = slices.Clone(c.Byzantine)
	for _, id := range s.Faults.Byzantine {
		if int(id) < service.Servers && !slices.Contains(c.Byzantine, id) {
			service.Faulty = append(service.Faulty, id)
		}
	}
	service = service.Stretched(s.duration(), s.slow.length)
	if s.Eventually != nil {
		service.Also = func(w *sim.World) []check.Verdict {
			v := check.Verdict{Property: check.Termination, Outcome: check.Holds, Offending: -1}
			if err := s.judge(eventually, s.Eventually, w); err != nil {
				v.Outcome, v.Reason = check.Violated, err.Error()
			}
			return []check.Verdict{v}
		}
	}
	return service
}

// clients returns the number of clients.
func (s *Spec) clients() int {
	switch {
	case s.Clients == nil:
		return 0
	case s.Exhaustive != nil:
		return cmp.Or(s.Clients.Count, 1)
	}
	return cmp.Or(s.Clients.Count, 3)
}

const linearizability = "linearizability"

// unread returns a clause if the default commands are too few to show a lost write.
func (s *Spec) unread() []string {
	c := s.Clients
	if c == nil || c.Command != nil || c.Operations == 0 || c.Operations >= 4 || c.Properties != nil && !slices.Contains(c.Properties, linearizability) {
		return nil
	}
	return []string{"a client reads its own write only in its fourth operation (raise Clients.Operations, or set Clients.Command)"}
}

// weather returns the Faults as package trial describes them. It is never the zero Weather,
// which would mean a storm.
func (s *Spec) weather() trial.Weather {
	f := s.Faults
	w := trial.Weather{
		Loss: f.Loss, Duplicate: f.Duplication, Reorder: f.Reordering, Drift: f.Drift,
		Crashes: f.Crashes, Pauses: f.Pauses, Cuts: f.Partitions, Most: cmp.Or(f.MaxDown, s.Nodes),
	}
	if f.Permanent {
		w.Crashes = min(w.Crashes, w.Most)
	}
	return w
}

// adjust applies the settings that a trial.Weather lacks to a world that it has drawn.
func (s *Spec) adjust(c *sim.Config, _ uint64) {
	// A slow disk would delay a node's outputs, and properties would see its memory ahead of them.
	c.Disk, c.Requests = sim.DiskLaw{}, s.Requests
	c.Budget.Events = maxEvents
	c.Faults = slices.DeleteFunc(c.Faults, func(f sim.Fault) bool {
		return f.Kind == sim.FaultCrash && s.rules().Spares(f.Node) || f.Kind == sim.FaultRestart && s.Faults.Permanent
	})
	links := []*sim.Link{&c.Link}
	for _, f := range c.Faults {
		if f.Link != nil {
			links = append(links, f.Link)
		}
	}
	for _, link := range links {
		if link.FIFO = s.FIFO; s.hasLatency() {
			link.Latency = s.Latency
		}
	}
}

// nodes returns the function that makes the processes of a schedule.
func (s *Spec) nodes(c sim.Config) func(sim.ID) sim.Node {
	if s.Clients == nil {
		return s.newNode
	}
	return s.service().NodesOf(c)
}

// names returns the names of a schedule's processes. The verdicts of a trial number both
// servers and clients by their IDs.
func (s *Spec) names(c sim.Config) []string {
	names := slices.Clone(s.Names)
	for id := len(names); s.Clients != nil && id < c.Nodes+c.Clients; id++ {
		kind := "server"
		if id >= c.Nodes {
			kind = "client"
		}
		names = append(names, fmt.Sprint(kind, " ", id))
	}
	return names
}
