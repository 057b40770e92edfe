package experiment

import (
	"fmt"

	"github.com/faultline-go/faultline/pkg/gossip"
	"github.com/faultline-go/faultline/pkg/sim"
)

var gossiping = &Experiment{
	Name:  "gossip",
	About: "One site starts a rumour; every site that knows it passes it on to random others until it loses interest (Demers et al. 1987).",
	Runs:  200,
	Params: []Param{
		{Name: "n", Kind: Integer, Unit: "sites", Default: 1000, Min: 2, Max: 100_000, About: "How many sites there are."},
		{Name: "style", Kind: Choice, Choices: []string{"push", "pull", "push-pull"}, About: "Which way the rumour travels in a contact: from the caller, to the caller, or both ways."},
		{Name: "feedback", Kind: Choice, Choices: []string{"feedback", "blind"}, About: "Which contacts count towards a site losing interest. feedback: only those in which the rumour was not needed; blind: all of them."},
		{Name: "forget", Kind: Choice, Choices: []string{"counter", "coin", "never"},
			About: "When a site loses interest. counter: after k cycles in a row with such contacts; coin: with probability 1/k in each such cycle; never: not until all sites know the rumour."},
		{Name: "k", Kind: Integer, Default: 2, Min: 1, Max: 1000, About: "The number k that forget uses."},
		{Name: "fanout", Kind: Integer, Unit: "sites", Default: 1, Min: 1, Max: 1000, About: "How many others a site calls in a cycle."},
		{Name: "form", Kind: Choice, Choices: []string{"cycles", "contacts", "messages"},
			About: "How the spread is simulated: in synchronous cycles, one contact at a time, or with messages over a network and a timer at each site."},
		{Name: "graph", Kind: Choice, Choices: []string{"complete", "ring", "grid", "random-regular", "small-world"}, About: "Which sites can call each other."},
		{Name: "degree", Kind: Integer, Unit: "sites", Default: 4, Min: 2, Max: 1000, About: "How many neighbours a site has in a ring, random-regular or small-world graph: an even number."},
		{Name: "rewire", Default: 0.1, Max: 1, About: "The probability that an edge of a small-world graph is rewired to another site."},
		{Name: "period", Unit: "ms", Default: 100, Min: 1, Max: 60_000, About: "With form=messages: how long a cycle lasts on a site's clock."},
		{Name: "delay", Unit: "ms", Default: 10, Max: 60_000, About: "With form=messages: the one-way delay."},
		{Name: "loss", Max: 0.95, About: "With form=messages: the probability that a message is lost."},
	},
	Metrics: []Metric{
		{Name: "residue", share: true, About: "The share of sites that never hear the rumour."},
		{Name: "messages", Unit: "per site", About: "How many times the rumour is sent; calls that do not carry it are not counted."},
		{Name: "t_ave", Unit: "cycles", About: "The mean time at which a site hears the rumour, over the sites that do."},
		{Name: "t_last", Unit: "cycles", About: "When the last of those sites hears it."},
		{Name: "rounds", Unit: "cycles", About: "When all sites know the rumour; runs in which some never hear it are not counted."},
		{Name: "all", About: "Whether all sites hear the rumour.", Chance: true},
	},
	Perform: performGossip,
}

func performGossip(t *Trial) error {
	e := gossip.Epidemic{Sites: t.Int("n"), Rule: ruleOf(t)}
	graph := graphOf(t)
	if t.Choice("form") == "messages" {
		return performMessages(t, e, graph)
	}
	e.Peers = Must(gossip.Neighbours(e.Sites, graph, t.Seed))
	if t.Choice("form") == "cycles" {
		measureCourse(t, Must(e.Cycles(t.Rand())), true)
	} else {
		measureCourse(t, Must(e.Contacts(t.Rand())), false)
	}
	return nil
}

func ruleOf(t *Trial) gossip.Rule {
	rule := gossip.Rule{
		Style:  map[string]gossip.Style{"push": gossip.Push, "pull": gossip.Pull, "push-pull": gossip.PushPull}[t.Choice("style")],
		Blind:  t.Choice("feedback") == "blind",
		Forget: map[string]gossip.Forget{"coin": gossip.Coin, "counter": gossip.Counter, "never": gossip.Never}[t.Choice("forget")],
		K:      1, Fanout: t.Int("fanout"),
	}
	if rule.Forget != gossip.Never {
		rule.K = t.Int("k")
	}
	return rule
}

func graphOf(t *Trial) sim.Graph {
	n, kind, degree, rewire := t.Int("n"), t.Choice("graph"), 0, 0.0
	if kind != "complete" && kind != "grid" {
		if degree = t.Int("degree"); degree%2 == 1 || degree >= n {
			must(fmt.Errorf("degree is %d with %d sites: make it an even number below n", degree, n))
		}
	}
	if kind == "small-world" {
		rewire = t.Number("rewire")
	}
	columns := 1
	for (columns+1)*(columns+1) <= n {
		columns++
	}
	return map[string]sim.Graph{
		"ring":           {Kind: sim.Ring, Size: degree / 2},
		"grid":           {Kind: sim.Grid, Size: columns},
		"random-regular": {Kind: sim.RandomRegular, Size: degree},
		"small-world":    {Kind: sim.SmallWorld, Size: degree, Chance: rewire},
	}[kind]
}

func measureCourse(t *Trial, c gossip.Course, timed bool) {
	t.Measure("residue", c.Residue)
	t.Measure("messages", c.Messages)
	t.MeasureIf("all", c.Residue == 0)
	if !timed {
		return
	}
	t.Measure("t_ave", c.Average)
	t.Measure("t_last", c.Last)
	if c.Residue == 0 {
		t.Measure("rounds", c.Last)
	}
}

// performMessages makes site 0 write an item, and waits until no site spreads it
// any more or, with forget=never, until every site has it.
func performMessages(t *Trial, e gossip.Epidemic, graph sim.Graph) error {
	period, delay := t.Time("period"), t.Time("delay")
	plan := gossip.Plan{Rule: e.Rule, Every: period}
	w := Must(t.World(sim.Config{
		Nodes: e.Sites, Graph: graph,
		Link:     sim.Link{Latency: sim.Constant(delay), Loss: t.Number("loss")},
		Requests: []sim.Request{{Message: gossip.Write{Key: "rumour", Value: "heard"}}},
		Budget:   sim.Budget{Events: 1 << 32},
	}, func(sim.ID) sim.Node { return gossip.NewSite(plan) }))
	for cycle := 0; spreading(w, e); cycle++ {
		must(w.Run(max(period, 3*delay)).Err)
		if cycle > 1000+100*e.Sites {
			return fmt.Errorf("after %v only %d of %d sites know the rumour", w.Now(), len(w.Outputs()), e.Sites)
		}
	}
	w.Run(max(period, 3*delay)) // what is still under way arrives
	measureCourse(t, courseOf(w, e.Sites, float64(period)), true)
	return nil
}

func spreading(w *sim.World, e gossip.Epidemic) bool {
	if e.Rule.Forget == gossip.Never {
		return len(w.Outputs()) < e.Sites
	}
	for id := range sim.ID(e.Sites) {
		if w.Node(id).(*gossip.Site).Hot() > 0 {
			return true
		}
	}
	return w.Now() == 0
}

// courseOf reconstructs the spread from the outputs: each site outputs the item
// once, when it first hears it.
func courseOf(w *sim.World, sites int, period float64) (c gossip.Course) {
	n, known := float64(sites), float64(len(w.Outputs()))
	for _, out := range w.Outputs() {
		c.Last = float64(out.At) / period
		c.Average += c.Last / known
	}
	for id := range sim.ID(sites) {
		c.Messages += float64(w.Node(id).(*gossip.Site).Sent) / n
	}
	c.Residue = (n - known) / n
	return c
}
