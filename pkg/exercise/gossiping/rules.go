package gossiping

import (
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	grace      = 3 * second // extra time, to tell late values from missing ones
	quietAfter = 9 * second // from the last broadcast until the sites must be quiet
	quietFor   = 3 * second // how long their messages are counted then
)

// Of two problems that show at the end of a run, the first rule's counts.
var rules = []play.Rule{
	{From: "calm", Until: "quick", Watch: heardWithin(3 * second),
		Says: "Every site outputs Heard exactly once for each value, within 3 s. That is 6 s if messages are lost, and counts from the end of a partition."},
	{From: "quick", Watch: heardWithin(second), Says: "Every site outputs Heard exactly once for each value, within 1 s."},
	budget("frugal-60", "frugal-25", 60),
	budget("frugal-25", "frugal-12", 25),
	budget("frugal-12", "quick", 12),
	budget("quick", "", 60),
	{From: "quiet", Watch: fallsQuiet, Says: "Once everybody has heard everything, all sites together send at most 16 messages per second."},
}

// due returns the time by which every site must have heard a broadcast, given the limit without faults.
func due(c sim.Config, broadcast, limit time.Duration) time.Duration {
	if c.Link.Loss > 0 {
		return broadcast + 2*limit
	}
	i := slices.IndexFunc(c.Faults, func(f sim.Fault) bool { return f.Kind == sim.FaultPartition })
	if i < 0 {
		return broadcast + limit
	}
	cut, healed := c.Faults[i].At, c.Faults[i+1].At
	if healed-cut > shortCut && broadcast < healed {
		return healed + time.Minute // a site may double its wait each time
	}
	return max(broadcast, healed) + limit
}

func lastBroadcast(s *play.Stage) time.Duration {
	return s.Config.Requests[len(s.Config.Requests)-1].At
}

// heardWithin expects every site to output every value in time, once, and no other.
func heardWithin(limit time.Duration) func(*play.Stage) *play.Problem {
	return func(s *play.Stage) *play.Problem {
		var asked []sim.Request // the first broadcast of each value
		place := map[any]int{}
		for _, r := range s.Config.Requests {
			if _, known := place[r.Message]; !known {
				place[r.Message], asked = len(asked), append(asked, r)
			}
		}
		at := make([][sites]time.Duration, len(asked))
		for out, h := range play.Outputs[Heard](s) {
			i, known := place[Broadcast(h)]
			switch {
			case !known || out.At < asked[i].At:
				return play.Wrong(out.At, "invented", "%s output Heard for the value %d, which nobody had broadcast.", names[out.Node], h.Value).Blame(out.Node, out.Step)
			case at[i][out.Node] > 0:
				return play.Wrong(out.At, "twice", "%s output Heard for the value %d a second time.", names[out.Node], h.Value).Blame(out.Node, out.Step)
			}
			at[i][out.Node] = out.At
		}
		for i, r := range asked {
			if slices.Contains(at[i][:], 0) {
				return follow(s, r).unheard(s)
			}
			if last := slices.Max(at[i][:]); last > due(s.Config, r.At, limit) {
				return follow(s, r).late(sim.ID(slices.Index(at[i][:], last)), due(s.Config, r.At, limit))
			}
		}
		return nil
	}
}

// budget limits the messages per value, up to 6 s after the last broadcast.
func budget(from, until string, allowed int) play.Rule {
	says := fmt.Sprintf("On the full network, the sites use at most %d messages per value, including acknowledgements.", allowed)
	return play.Rule{From: from, Until: until, Says: says, Watch: func(s *play.Stage) *play.Problem {
		perValue := float64(sent(s, 0, lastBroadcast(s)+6*second)) / float64(len(s.Config.Requests))
		symptom := "often"
		switch {
		case perValue <= float64(allowed):
			return nil
		case perValue > 60:
			symptom = "everybody"
		case perValue > 20:
			symptom = "one by one"
		}
		return play.Wrong(s.Now(), symptom, "The sites send too many messages. Allowed per value: %d. Yours: %.1f.", allowed, perValue).Blame(busiest(s))
	}}
}

func fallsQuiet(s *play.Stage) *play.Problem {
	from := lastBroadcast(s) + quietAfter
	if n := sent(s, from, from+quietFor) / int(quietFor/second); n > sites {
		return play.Wrong(s.Now(), "loud", "The sites keep sending long after all have heard every value. Allowed messages per second: %d. Yours: %d.", sites, n).Blame(restless(s))
	}
	return nil
}

// sent counts the messages between sites in a period.
func sent(s *play.Stage, from, to time.Duration) (n int) {
	for _, e := range s.Events() {
		if e.Kind == sim.EventSend && e.Node >= 0 && e.Peer != e.Node && from < e.At && e.At <= to {
			n++
		}
	}
	return n
}
