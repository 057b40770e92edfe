package experiment

import (
	"github.com/faultline-go/faultline/pkg/consensus/flood"
	"github.com/faultline-go/faultline/pkg/sim"
)

var flooding = &Experiment{
	Name:  "flood",
	About: "In each round, processes tell each other all the values they have seen, while some crash partway through sending; at the end each picks the smallest value (FloodSet, Lynch 1996).",
	Runs:  1000,
	Params: []Param{
		{Name: "nodes", Kind: Integer, Unit: "processes", Default: 3, Min: 2, Max: 12, About: "How many processes there are."},
		{Name: "crashes", Kind: Integer, Unit: "processes", Default: 1, Max: 11, About: "How many of them may crash."},
		{Name: "rounds", Kind: Integer, Default: 0, Max: 12, About: "How many rounds there are before the processes decide. 0: one more than crashes."},
		{Name: "schedules", Kind: Choice, Choices: []string{"chance", "every"},
			About: "A schedule fixes the inputs, which processes crash in which round, and which of their messages get out. chance: one random schedule; every: all schedules in one run (only for a few processes)."},
		{Name: "delay", Unit: "ms", Default: 60, Max: hour, About: "The mean message delay. A round lasts 100 ms and does not wait for late messages; schedules=every assumes that no message is late."},
		lawParam,
	},
	Metrics: []Metric{
		{Name: "tried", Unit: "schedules", About: "How many schedules were tried, each with its inputs."},
		{Name: "disagreeing", Unit: "schedules", About: "In how many of them two processes decide on different values."},
		{Name: "disagree", Chance: true, About: "Whether there is any such schedule."},
		{Name: "messages", About: "How many messages are sent in one schedule: with schedules=every the first that causes disagreement, if there is one; otherwise a random one."},
	},
	Perform: performFlood,
}

func performFlood(t *Trial) error {
	s := flood.Setting{Processes: t.Int("nodes"), Crashes: t.Int("crashes"), Rounds: t.Int("rounds")}
	if s.Rounds == 0 {
		s.Rounds = s.Crashes + 1
	}
	run, tried, disagreeing := s.Draw(t.Rand()), 1, 0
	if t.Choice("schedules") == "every" {
		result := Must(flood.Search(s))
		if tried, disagreeing = result.Tried, result.Broken; result.First != nil {
			run = *result.First
		}
	}
	c := run.Config()
	c.Timing, c.Link.Latency = sim.Timing{}, lawOf(t)
	w := Must(t.World(c, run.Node))
	must(w.Run(run.Length()).Err)
	for _, v := range run.Verdicts(w) {
		if tried == 1 && !v.Passed() {
			disagreeing = 1
		}
	}
	t.Measure("tried", float64(tried))
	t.Measure("disagreeing", float64(disagreeing))
	t.MeasureIf("disagree", disagreeing > 0)
	t.Measure("messages", float64(w.Stats().Sent))
	return nil
}
