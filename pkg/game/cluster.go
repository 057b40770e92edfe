package game

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/sim"
)

// ClusterOptions changes what Cluster shows. Every field is optional.
type ClusterOptions struct {
	// Title and Goal replace the protocol's own. A Goal of your own is reached when
	// the reader's moves cause a property to be violated.
	Title, Goal string
	// Servers is the number of servers of "raft", "paxos" or "nakamoto". Zero: 5.
	// It is also the number of validators of "casper", where zero means 10.
	// The other protocols and the mutants have a fixed number.
	Servers int
	// Seed selects the run. Zero: 1.
	Seed uint64
	// Link describes the network. Without a Latency, it gets the protocol's own.
	Link sim.Link
	// Faults happen in addition to the reader's moves.
	Faults []sim.Fault

	// Duration, At, Paused and Hold are explained at nb.ClusterOptions.
	Duration, At time.Duration
	Paused, Hold bool
}

// Cluster shows a protocol or a mutant in a notebook, as nb.Cluster does, with its
// goal and its properties. The name is one of Names, such as "raft" or
// "raft/votes-twice", or it is "nakamoto". Raft and Paxos show their logs, and
// Nakamoto's chain and Casper FFG show their fork trees. `faultline replay` runs a saved schedule again.
func Cluster(name string, options ...ClusterOptions) {
	spec, err := clusterSpec(name, options...)
	var forms map[string]string
	if err == nil {
		forms, err = cluster.Serve(spec)
	}
	if err != nil {
		nb.Show(chart.Failed(fmt.Errorf("game.Cluster: %w", err)))
		return
	}
	if forms != nil {
		cluster.Output[nb.Output](forms).Show()
	}
}

// exhibit is a protocol as a cluster shows it.
type exhibit struct {
	name    string
	spec    cluster.Spec // without NewNode, Picture, Save and Test
	newNode func(sim.ID) sim.Node
	judge   func(*sim.World) []check.Verdict
	// goal, if not nil, returns the Goal and the Reached of the spec, depending on the option Hold.
	goal func(held bool) (string, func(*sim.World) bool)
	// picture is given the latest node of each process, which outlives a crash.
	picture func(w *sim.World, nodes []sim.Node) (key string, draw func() ([]byte, error))
}

// findExhibit returns the protocol of that name. Zero servers means its usual number.
func findExhibit(name string, servers int) (exhibit, error) {
	if servers < 0 || servers > 15 {
		return exhibit{}, fmt.Errorf("the option Servers is %d: give a number from 1 to 15", servers)
	}
	if name == "nakamoto" {
		return chainExhibit(cmp.Or(servers, 5)), nil
	}
	if name == "casper" {
		return stakeExhibit(cmp.Or(servers, 10)), nil
	}
	s, err := Find(name)
	if err != nil {
		return exhibit{}, err
	}
	if s.Name == "raft" || s.Name == "paxos" {
		s.Service.Servers = cmp.Or(servers, 5)
	} else if fixed, _ := s.processes(); servers != 0 && servers != fixed {
		return exhibit{}, fmt.Errorf("%s always runs on %d servers: leave out the option Servers", s.Name, fixed)
	}
	return s.exhibit(), nil
}

func clusterSpec(name string, options ...ClusterOptions) (cluster.Spec, error) {
	var o ClusterOptions
	if len(options) > 1 {
		return cluster.Spec{}, fmt.Errorf("there are %d ClusterOptions: put all options into one", len(options))
	} else if len(options) == 1 {
		o = options[0]
	}
	e, err := findExhibit(name, o.Servers)
	if err != nil {
		return cluster.Spec{}, err
	}
	spec := e.spec
	if spec.NeedsMove = true; o.Goal != "" {
		spec.Reached = nil
	} else if e.goal != nil {
		spec.Goal, spec.Reached = e.goal(o.Hold)
	}
	spec.Title, spec.Goal, spec.Duration = cmp.Or(o.Title, spec.Title), cmp.Or(o.Goal, spec.Goal), cmp.Or(o.Duration, spec.Duration)
	spec.At, spec.Paused, spec.Hold = o.At, o.Paused, o.Hold
	if latency := o.Link.Latency; latency.Kind == sim.LawConstant && latency.Least() == 0 {
		o.Link.Latency = spec.Config.Link.Latency
	}
	spec.Config.Seed, spec.Config.Link, spec.Config.Faults = cmp.Or(o.Seed, 1), o.Link, o.Faults

	nodes := make([]sim.Node, spec.Config.Nodes+spec.Config.Clients)
	spec.NewNode = func(id sim.ID) sim.Node {
		nodes[id] = e.newNode(id)
		return nodes[id]
	}
	if e.picture != nil {
		spec.Picture = func(w *sim.World) (string, func() ([]byte, error)) { return e.picture(w, nodes[:spec.Config.Nodes]) }
	}
	spec.Judge = append(spec.Judge, e.verdicts())
	spec.Save = func(c sim.Config, end time.Duration) ([]byte, error) {
		saved, err := save("cluster "+e.name, e.newNode, c, end)
		if err != nil {
			return nil, err
		}
		return saved.Encode()
	}
	spec.Test = func(end time.Duration) string {
		return fmt.Sprintf(testBody, "cluster "+e.name, cluster.GoDuration(end))
	}
	return spec, nil
}

const testBody = `run, err := game.Saved{Run: %q, Schedule: config, Marks: []game.Mark{{At: %s}}}.Replay()
if err != nil {
	t.Fatal(err)
}
for _, verdict := range run.Verdicts {
	if !verdict.Passed() {
		t.Error(verdict)
	}
}`

// verdicts returns the exhibit's judge for a recording. It skips the events that
// output nothing, because the verdicts depend on the outputs.
func (e exhibit) verdicts() func(*sim.World) []cluster.Verdict {
	var judged *sim.World
	var outputs int
	return func(w *sim.World) (verdicts []cluster.Verdict) {
		if w == judged && len(w.Outputs()) == outputs {
			return nil
		}
		judged, outputs = w, len(w.Outputs())
		for _, v := range e.judge(w) {
			verdicts = append(verdicts, cluster.Verdict{Property: v.Property, Outcome: v.Outcome.String(), Reason: withNames(v.Reason, e.spec.Config)})
		}
		return verdicts
	}
}

// withNames replaces the numbers of processes in a verdict's reason with their
// names, and removes the time that it starts with.
func withNames(reason string, c sim.Config) string {
	if reason == "" {
		return ""
	}
	if rest, found := strings.CutPrefix(reason, "At "); found {
		_, reason, _ = strings.Cut(rest, " ")
	}
	var names []string
	for id := range c.Nodes + c.Clients {
		name := fmt.Sprint("n", id)
		if id >= c.Nodes {
			name = fmt.Sprint("c", id-c.Nodes)
		}
		for _, kind := range []string{"server", "client", "process", "Process"} {
			names = slices.Insert(names, 0, fmt.Sprint(kind, " ", id), name) // 10 before 1
		}
	}
	return strings.NewReplacer(names...).Replace(reason)
}

func everyone(n int) (all sim.Group) {
	for id := range sim.ID(n) {
		all = append(all, id)
	}
	return all
}
