package nb

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/internal/viewer/palette"
	"github.com/faultline-go/faultline/pkg/sim"
)

// ClusterOptions changes what Cluster shows. Every field is optional.
//
// The functions that receive the world are called after every event, and must not
// change it. w.Node(id) is nil while a process is crashed, so ask w.Up(id) first.
type ClusterOptions struct {
	// Title is the headline, and Goal tells the reader what to try.
	Title, Goal string
	// Reached reports whether the Goal is reached at this moment. From the first such moment
	// on, the cluster says "Goal reached". If it is nil, the goal is reached when the reader's
	// moves cause a property to be violated.
	Reached func(w *sim.World) bool
	// Duration is how much of the run is shown at first; the reader can continue beyond it.
	// The default is about 400 events, or 10 seconds if that is shorter.
	Duration time.Duration
	// At is the moment at which the cluster opens.
	At time.Duration
	// Paused makes the cluster wait for the reader. Otherwise it starts to play. On a web page,
	// the button "Start the simulation" also plays a paused cluster, unless it has a Goal or Hold.
	Paused bool
	// Hold makes every message wait until the reader delivers it.
	Hold bool

	// Properties are judged at every moment, and shown above the cluster.
	Properties []Property
	// Verdicts judges more properties, for example with the functions of package check.
	Verdicts func(w *sim.World) []check.Verdict
	// Requests are the messages that the reader can send to a process.
	Requests []Request

	// Figure is how the servers are drawn: "person", "general", "miner", "phone" or "bank".
	// By default they are computers. Clients, and characters such as Alice and Ann, are people.
	Figure string
	// Votes returns how many votes a running process has, and how many it needs. They are
	// drawn as dots beside its name, unless it needs none.
	Votes func(w *sim.World, id sim.ID) (has, needs int)
	// Caption returns the text to show beside a running process. By default it shows the first
	// two of the node's simple fields that change during the run.
	Caption func(w *sim.World, id sim.ID) string
	// Kind names the kind of a message. Messages of one kind share a colour and a
	// shape. If Kind is nil or returns "", the kind is the message's type.
	Kind func(message any) string
	// Colors chooses the colours of some kinds, as in [chart.View].
	Colors map[string]string
	// Label describes a message or an output. If it is nil or returns "", the
	// description is the value's type with its fields.
	Label func(value any) string
	// Picture returns a picture of the current moment, which is shown beside the
	// cluster. A width of about 420 pixels fits. It may return nil. Returning the same
	// pointer while nothing has changed saves drawing the picture again.
	Picture func(w *sim.World) *chart.Picture
}

// Property is a condition that a cluster judges at every moment.
type Property struct {
	Name string
	// Check returns nil if the property holds now, and otherwise says what is wrong.
	Check func(w *sim.World) error
}

// Request is a message that the reader can send to a process in a cluster. The
// process receives it from sim.Outside.
type Request struct {
	// Label is the text of its button.
	Label string
	// To lists the processes that it can be sent to. Empty: all servers.
	To sim.Group
	// Message is what is sent, unless Make is set.
	Message any
	// Make returns the message for the reader's n-th request, counted from 1.
	Make func(n int) any
}

// Cluster shows the nodes running: the processes with their status, timers, fields
// and disks, the messages in flight, and a space-time diagram. The reader can play
// the run, step through it, crash processes, drop messages, cut links, go back and try
// something else, and save the schedule. The arguments are those of sim.New, and at
// most one ClusterOptions.
//
// A process whose status begins with "leader" or "primary" wears a crown. One has horns if
// its status begins with "Byzantine", "liar" or "traitor", if its node has a method
// Byzantine(), or if it is wrapped by sim.Twins, sim.Mutate or one of their relatives.
//
// Each move runs the cell's program again, so the cell should do little else. Without
// a front end, Cluster shows a still picture. A cluster has at most 24 processes and
// shows at most 20,000 events. If the Config gives the links no latency, messages
// take 10 ms, so that they can be seen.
func Cluster(c sim.Config, newNode func(sim.ID) sim.Node, options ...ClusterOptions) {
	spec, err := clusterSpec(c, newNode, options)
	var forms map[string]string
	if err == nil {
		forms, err = cluster.Serve(spec)
	}
	if err != nil {
		fail(fmt.Errorf("nb.Cluster: %w", err))
		return
	}
	if forms != nil {
		send(cluster.Output[Output](forms))
	}
}

func clusterSpec(c sim.Config, newNode func(sim.ID) sim.Node, options []ClusterOptions) (cluster.Spec, error) {
	var o ClusterOptions
	if len(options) > 1 {
		return cluster.Spec{}, fmt.Errorf("there are %d ClusterOptions: put all options into one", len(options))
	} else if len(options) == 1 {
		o = options[0]
	}
	if o.Reached != nil && o.Goal == "" {
		return cluster.Spec{}, fmt.Errorf("the option Reached needs a Goal, which tells the reader what to try")
	}
	spec := cluster.Spec{
		Config: c, NewNode: newNode, Prints: true, Title: o.Title, Goal: o.Goal, Reached: o.Reached, Duration: o.Duration, At: o.At,
		Paused: o.Paused, Hold: o.Hold, Caption: o.Caption, Kind: o.Kind, Label: o.Label, Colors: o.Colors,
		Figure: o.Figure, Votes: o.Votes,
	}
	if figures := []string{"person", "general", "miner", "phone", "bank"}; o.Figure != "" && !slices.Contains(figures, o.Figure) {
		return spec, fmt.Errorf("the Figure %q is unknown: leave it out, or use one of %s", o.Figure, strings.Join(figures, ", "))
	}
	for _, kind := range slices.Sorted(maps.Keys(o.Colors)) {
		if _, known := palette.Named(o.Colors[kind]); !known {
			names := convert.All(palette.Styles, func(s palette.Style) string { return s.Name })
			return spec, fmt.Errorf("the colour %q of %q is unknown: use one of %s", o.Colors[kind], kind, strings.Join(names, ", "))
		}
	}
	for i, p := range o.Properties {
		if p.Name == "" || p.Check == nil {
			return spec, fmt.Errorf("the option Properties[%d] needs a Name and a Check", i)
		}
		spec.Judge = append(spec.Judge, cluster.Property(p.Name, p.Check))
	}
	if o.Verdicts != nil {
		spec.Judge = append(spec.Judge, func(w *sim.World) (verdicts []cluster.Verdict) {
			for _, v := range o.Verdicts(w) {
				verdicts = append(verdicts, cluster.Verdict{Property: v.Property, Outcome: v.Outcome.String(), Reason: v.Reason})
			}
			return verdicts
		})
	}
	for i, r := range o.Requests {
		request, err := r.offered(c)
		if err != nil {
			return spec, fmt.Errorf("the option Requests[%d] %w", i, err)
		}
		spec.Requests = append(spec.Requests, request)
	}
	if o.Picture != nil {
		spec.Picture = keyedPictures(o.Picture)
	}
	return spec, nil
}

// keyedPictures gives a key to a picture that is returned several times in a row, so that
// the recording draws it only once more.
func keyedPictures(picture func(*sim.World) *chart.Picture) func(*sim.World) (string, func() ([]byte, error)) {
	var latest *chart.Picture
	count := 0
	return func(w *sim.World) (string, func() ([]byte, error)) {
		switch p := picture(w); p {
		case nil:
			return "", nil
		case latest:
			return fmt.Sprint(count), p.SVG
		default:
			latest, count = p, count+1
			return "", p.SVG
		}
	}
}

func (r Request) offered(c sim.Config) (cluster.Request, error) {
	request := cluster.Request{Label: r.Label, On: r.To, Make: func(n int, to sim.ID) (sim.ID, any) {
		if r.Make != nil {
			return to, r.Make(n)
		}
		return to, r.Message
	}}
	if r.Label == "" || r.Message == nil && r.Make == nil {
		return request, fmt.Errorf("needs a Label, and a Message or a Make")
	}
	for _, id := range r.To {
		if id < 0 || int(id) >= c.Nodes+c.Clients {
			return request, fmt.Errorf("is for process %d, but the IDs go from 0 to %d", id, c.Nodes+c.Clients-1)
		}
	}
	for id := 0; len(r.To) == 0 && id < min(c.Nodes, cluster.MaxProcesses); id++ {
		request.On = append(request.On, sim.ID(id))
	}
	return request, nil
}
