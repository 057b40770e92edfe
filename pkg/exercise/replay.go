package exercise

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/fields"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/sim"
)

// A recording is saved with the notebook, so it keeps fewer events if it would
// otherwise be larger than maxRecording bytes.
const maxRecording = 300 << 10

var keptEvents = []int{600, 120, 20}

// Replay repeats the failing run of the check's result, and fills in the result's
// Printed and Recording. It redirects os.Stdout meanwhile. If the run cannot be
// repeated, the recording is made from the result's trace and has no fields.
func (c Check) Replay(s Submission, r *check.Result) {
	if r.Passed || r.Seed == 0 {
		return
	}
	survey := replay{explains: true, floodAt: startOfFlood(r.Symptom, r.At)}
	printed := capturePrints()
	outcome := survey.run(c, s, r.Seed)
	r.Printed = printed()
	if r.Trace == nil || len(r.Trace.Events) == 0 {
		return
	}
	spec := cluster.Spec{
		Title:   fmt.Sprintf("Check %s, seed %d", r.Name, r.Seed),
		Failure: &cluster.Failure{At: r.At, Process: sim.Outside, Text: r.Happened, Stated: true},
	}
	if failed := survey.find(r.Trace); failed >= 0 && !outcome.Passed && outcome.At == r.At {
		spec.Cause = survey.blame(failed, outcome.Cause, r.Trace)
		spec.Failure.Process = spec.Cause.Process
		config := survey.trials[failed].World.Schedule()
		spec.Config = sim.Config{Seed: config.Seed, Graph: config.Graph} // for the links that are drawn
		for _, spec.MaxEvents = range keptEvents {
			if data := survey.record(c, s, r.Seed, failed, spec); data == "" {
				break
			} else if len(data) <= maxRecording {
				r.Recording = data
				return
			}
		}
	}
	trace := *r.Trace
	trace.Events, spec.MaxEvents = cluster.WithoutCues(trace.Events), 0
	if recording, err := cluster.FromTrace(&trace, spec); err == nil {
		r.Recording = recording.Data()
	}
}

// replay is one repetition of a run, which may consist of several trials.
type replay struct {
	Idle
	trials  []*Trial
	nodes   []map[sim.ID]sim.Node // for each trial, the submission's node at each process
	logs    []*lines.Log          // of each trial
	onTrial func(*Trial)

	floodAt      *time.Duration // nil unless the run has failed with a flood
	placeholders []placeholder

	explains bool           // it asks the check for the cause of its failure
	cause    *cluster.Cause // nil unless the check has given one
}

// Explain keeps the first cause that the check gives to cluster.Explain.
func (p *replay) Explain(cause func() cluster.Cause) {
	if p.explains && p.cause == nil {
		p.cause = new(cause())
	}
}

func (p *replay) run(c Check, s Submission, seed uint64) Outcome {
	nodes := Nodes{cluster.ReplayRole: func() sim.Node { return p }}
	for role, fresh := range s.Nodes {
		nodes[role] = func() sim.Node {
			if node := fresh(); node != nil {
				p.watchPlaceholders(node, role)
				if n, ok := unwrapped(node).(namer); ok {
					n.UseNames(p.nameOf)
				}
				return announced{node, p}
			}
			return nil
		}
	}
	s.Nodes = nodes
	return c.run(s, seed, true)
}

// namer is a node that words its own failures, as the sandbox's proxy does.
type namer interface {
	// UseNames tells the node how to find the name that a process has in the diagram.
	UseNames(name func(sim.ID) string)
}

// nameOf returns the name of a process in the latest trial.
func (p *replay) nameOf(id sim.ID) string {
	if len(p.trials) == 0 { // the check has made a world of its own
		return fmt.Sprintf("node %d", id)
	}
	return p.trials[len(p.trials)-1].World.Trace().Name(id)
}

// join adds a trial that has not begun.
func (p *replay) join(t *Trial) {
	p.trials, p.nodes = append(p.trials, t), append(p.nodes, map[sim.ID]sim.Node{})
	p.logs = append(p.logs, lines.NewLog(t.World))
	t.floodAt = p.floodAt
	if p.onTrial != nil {
		p.onTrial(t)
	}
}

// announced tells the replay where it runs, also if a check wraps it in a node of its own.
type announced struct {
	sim.Node
	replay *replay
}

func (n announced) Start(env sim.Env) {
	if all := n.replay.nodes; len(all) > 0 {
		all[len(all)-1][env.ID()] = unwrapped(n.Node)
	}
	n.Node.Start(env)
}

// unwrapped returns the student's node inside this package's wrappers.
func unwrapped(node sim.Node) sim.Node {
	if inner := wrappedBy(node); inner != nil {
		return unwrapped(inner)
	}
	return node
}

// wrappedBy returns the node inside one of this package's wrappers, or nil for any other node.
func wrappedBy(node sim.Node) sim.Node {
	switch n := node.(type) {
	case *placed:
		return n.node
	case *isolatedNode:
		return n.node
	case *limitedNode:
		return n.node
	case native:
		return n.Node
	case *forgiving:
		return n.Node
	}
	return nil
}

// failedTrial returns the index of the trial that an outcome shows, or -1.
func (p *replay) failedTrial(o Outcome) int {
	if o.Trace == nil || len(o.Trace.Events) == 0 {
		return -1
	}
	return p.find(o.Trace)
}

// find returns the index of the last trial whose complete trace holds the part, or -1.
func (p *replay) find(part *sim.Trace) int {
	n := len(part.Events) - 1
	for i, t := range slices.Backward(p.trials) {
		if whole := t.World.Trace(); whole.Dropped == 0 && int(part.Dropped)+n < len(whole.Events) {
			a, b := whole.Events[int(part.Dropped)+n], part.Events[n]
			if a.At == b.At && a.Step == b.Step && a.Kind == b.Kind && a.Node == b.Node {
				return i
			}
		}
	}
	return -1
}

// blame returns where the debugger opens: on the process that panicked, else where the check
// says, else on the last of the student's processes that acted.
func (p *replay) blame(trial int, named *Cause, end *sim.Trace) *cluster.Cause {
	if t := p.trials[trial]; t.culprit != nil {
		return &cluster.Cause{Process: t.culprit.id}
	}
	if named != nil && p.nodes[trial][named.Process] != nil {
		cause := cmp.Or(p.cause, &cluster.Cause{})
		cause.Process, cause.Step = named.Process, &named.Step
		return cause
	}
	if p.cause != nil {
		return p.cause
	}
	for _, e := range slices.Backward(end.Events) {
		if p.nodes[trial][e.Node] != nil {
			return &cluster.Cause{Process: e.Node}
		}
	}
	return &cluster.Cause{Process: sim.Outside}
}

// record repeats the run once more and follows one of its trials. It returns "" if
// that trial cannot be shown, or does not go as it did before.
func (p *replay) record(c Check, s Submission, seed uint64, trial int, spec cluster.Spec) string {
	again := replay{floodAt: p.floodAt}
	var follower *cluster.Follower
	before := p.trials[trial]
	trace := before.World.Trace()
	again.describe(&spec, trial, trace.Names)
	again.onTrial = func(t *Trial) {
		if follower != nil {
			follower.Stop()
		} else if len(again.trials) == trial+1 {
			follower, _ = cluster.Follow(t.World, trace, spec, before.culprit != nil)
			t.follower = follower
		}
	}
	defer capturePrints()() // discards what the other trials print
	again.run(c, s, seed)
	if follower == nil {
		return ""
	}
	recording := follower.Finish(func(id sim.ID) bool { return before.roles[id] == actorRole })
	if again.trials[trial].World.Checksum() != before.World.Checksum() {
		return ""
	}
	return recording.Data()
}

// actorRole is the role of the scripted processes of package play.
const actorRole = "Actor"

// remote is a node whose memory is elsewhere, such as in the sandbox.
type remote interface {
	DescribeFields(names []string) fields.Description
	// DescribeValue returns a message or a record on one line, and as rows.
	DescribeValue(names []string, value sim.Opaque) (string, fields.Description)
}

// describe makes the Spec show the student's fields and values, and nothing of the check's own nodes.
func (p *replay) describe(spec *cluster.Spec, trial int, names []string) {
	decode := func(value sim.Opaque) (string, fields.Description) {
		for id := range sim.ID(len(names)) {
			if node, ok := p.nodes[trial][id].(remote); ok {
				return node.DescribeValue(names, value)
			}
		}
		return "", nil
	}
	spec.Prints = true
	spec.State = func(id sim.ID) any {
		switch node := p.nodes[trial][id].(type) {
		case nil:
			return fields.Description{{Parent: -1, Name: "code", Text: "the check's own, not yours"}}
		case remote:
			return node.DescribeFields(names)
		default:
			return node
		}
	}
	spec.Decode = func(value sim.Opaque) fields.Description {
		_, rows := decode(value)
		return rows
	}
	spec.Label = func(value any) (text string) {
		if packed, ok := value.(sim.Opaque); ok {
			text, _ = decode(packed)
		}
		return text
	}
}
