package experiment

import (
	"time"

	"github.com/faultline-go/faultline/pkg/detector"
	"github.com/faultline-go/faultline/pkg/sim"
)

var swim = &Experiment{
	Name:  "swim",
	About: "One member of a group that runs SWIM crashes in the first protocol period; periods are counted from the next one (Das, Gupta and Motivala 2002).",
	Runs:  1000,
	Params: []Param{
		{Name: "nodes", Kind: Integer, Default: 10, Min: 2, Max: 10_000, About: "How many members the group has, including the one that crashes."},
		{Name: "probe", Kind: Choice, Choices: []string{"random", "round-robin"}, About: "How each member picks the one that it pings in a period."},
		{Name: "until", Kind: Choice, Choices: []string{"known", "probe"},
			About: "When a run ends: when all live members have confirmed the crash, or at the first ping to the crashed member."},
		{Name: "indirect", Kind: Integer, Default: 3, Max: 100, About: "k, how many others are asked to ping a member that does not answer."},
		{Name: "suspicion", Unit: "s", Default: 0, Max: 1000, About: "How long a suspected member has to refute the suspicion; a period is 1 s. 0: the protocol runs without suspicion."},
		{Name: "loss", Default: 0, Max: 1, About: "The probability that a message is lost, independently of the others."},
	},
	Metrics: []Metric{
		{Name: "first_probe", Unit: "periods", About: "The period, counted from 1, in which the crashed member is first pinged."},
		{Name: "noticed", Unit: "periods", About: "How many periods pass until the first member suspects it, or confirms that it has failed."},
		{Name: "known", Unit: "periods", About: "How many periods pass until all live members have confirmed the crash."},
		{Name: "mistakes", Unit: "members", About: "How many live members are wrongly confirmed as failed by some member."},
		{Name: "messages", Unit: "per member and period", About: "How many messages a live member sends."},
	},
	Perform: performSWIM,
}

const (
	swimPeriod = time.Second
	swimDelay  = time.Millisecond
	swimLimit  = 1000 // periods, after which a run is given up
)

func performSWIM(t *Trial) error {
	nodes := t.Int("nodes")
	dead := sim.ID(nodes - 1)
	w := Must(t.World(sim.Config{
		Nodes: nodes, Link: sim.Link{Latency: sim.Constant(swimDelay), Loss: t.Number("loss")},
		Faults: []sim.Fault{sim.Crash(swimPeriod/2, dead)},
		Budget: sim.Budget{Events: 1 << 40},
	}, func(sim.ID) sim.Node {
		return &detector.SWIM{
			Period: swimPeriod, Wait: swimPeriod / 5, Indirect: t.Int("indirect"),
			Suspicion: t.Time("suspicion"), RoundRobin: t.Choice("probe") == "round-robin",
		}
	}))
	probed := firstProbe(w, nodes)
	if probed > 0 {
		t.Measure("first_probe", float64(probed))
	}
	if t.Choice("until") == "probe" {
		return nil
	}
	known := knowing(nodes - 1)
	stop := w.RunUntil(func(w *sim.World) bool { return known.all(w) || w.Now() > swimLimit*swimPeriod })
	t.measureSWIM(w, known)
	return stop.Err
}

// firstProbe runs until just after the start of the first period in which a
// member pings the crashed one, and returns that period. It returns 0 if that
// does not happen within the limit.
func firstProbe(w *sim.World, nodes int) int {
	must(w.Run(swimDelay / 2).Err)
	for period := 1; period < swimLimit; period++ {
		must(w.Run(swimPeriod).Err)
		for id := range nodes - 1 {
			if of, ok := w.Node(sim.ID(id)).(*detector.SWIM).Probing(); ok && int(of) == nodes-1 {
				return period
			}
		}
	}
	return 0
}

// knowledge is what the live members have confirmed, according to the outputs so
// far.
type knowledge struct {
	up, seen int
	of       []bool // live members that some member has confirmed as failed
	dead     int    // how many have confirmed the crash
	last     time.Duration
}

func knowing(up int) *knowledge { return &knowledge{up: up, of: make([]bool, up)} }

func (k *knowledge) all(w *sim.World) bool {
	outputs := w.Outputs()
	for ; k.seen < len(outputs); k.seen++ {
		f, ok := outputs[k.seen].Value.(detector.Failed)
		switch {
		case !ok:
		case int(f.Of) == k.up:
			k.dead++
			k.last = outputs[k.seen].At
		default:
			k.of[f.Of] = true
		}
	}
	return k.dead == k.up
}

func (t *Trial) measureSWIM(w *sim.World, known *knowledge) {
	mistakes := 0.0
	for _, is := range known.of {
		if is {
			mistakes++
		}
	}
	t.Measure("mistakes", mistakes)
	t.Measure("messages", float64(w.Stats().Sent)/float64(known.up)/(w.Now().Seconds()/swimPeriod.Seconds()))
	for _, out := range w.Outputs() {
		if about(out.Value) == sim.ID(known.up) {
			t.Measure("noticed", (out.At-swimPeriod).Seconds()/swimPeriod.Seconds())
			break
		}
	}
	if known.dead == known.up {
		t.Measure("known", (known.last-swimPeriod).Seconds()/swimPeriod.Seconds())
	}
}

// about returns the member that an output suspects, or Outside if there is none.
func about(v any) sim.ID {
	switch v := v.(type) {
	case detector.Suspect:
		return v.Of
	case detector.Failed:
		return v.Of
	}
	return sim.Outside
}
