package lesson

import (
	"reflect"
	"slices"
	"sync"

	"github.com/faultline-go/faultline/pkg/sim"
)

// warned holds the warnings that the cell has given.
var warned sync.Map

func warnOnce(sentence string) {
	if _, given := warned.LoadOrStore(sentence, true); !given {
		say(sentence)
	}
}

// warnOfOverrides warns about a setting that has no effect, because rules replace it everywhere.
func warnOfOverrides(c sim.Config) {
	processes := sim.ID(c.Nodes + c.Clients)
	repeatsLink := func(r sim.LinkRule) bool { return reflect.DeepEqual(r.Link, c.Link) }
	if len(c.Links) > 0 && !reflect.ValueOf(c.Link).IsZero() && !slices.ContainsFunc(c.Links, repeatsLink) && coversLinks(c.Links, processes) {
		warnOnce("Config.Link has no effect, because Config.Links has a rule for every link. Change those rules instead.")
	}
	repeatsClock := func(r sim.ClockRule) bool { return r.Clock == c.Clock }
	if c.Clock != (sim.Clock{}) && !slices.ContainsFunc(c.Clocks, repeatsClock) && coversClocks(c.Clocks, processes) {
		warnOnce("Config.Clock has no effect, because Config.Clocks has a rule for every process. Change those rules instead.")
	}
}

func coversLinks(rules []sim.LinkRule, processes sim.ID) bool {
	for from := range processes {
		for to := range processes {
			applies := func(r sim.LinkRule) bool {
				return (r.From == from || r.From == sim.Any) && (r.To == to || r.To == sim.Any)
			}
			if from != to && !slices.ContainsFunc(rules, applies) {
				return false
			}
		}
	}
	return true
}

func coversClocks(rules []sim.ClockRule, processes sim.ID) bool {
	for id := range processes {
		if !slices.ContainsFunc(rules, func(r sim.ClockRule) bool { return r.Node == id }) {
			return false
		}
	}
	return processes > 0
}
