package chart

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// chatter sends a numbered message to every process at each tick of a timer,
// and some of them in another's name.
type chatter struct{ n int }

type word struct{ N, Size int }

func (c *chatter) Start(env sim.Env)                 { env.SetTimer("tick", 10*ms) }
func (c *chatter) Receive(sim.Env, sim.ID, any)      {}
func (c *chatter) Timer(env sim.Env, _ string)       { c.n++; c.say(env); env.SetTimer("tick", 10*ms) }
func (c *chatter) forge(env sim.Env, to sim.ID) bool { return env.ID() == 0 && to == 1 && c.n%3 == 0 }

func (c *chatter) say(env sim.Env) {
	env.Status(fmt.Sprintf("round %d", c.n))
	for _, to := range env.Peers() {
		if c.forge(env, to) {
			sim.Forge(env, 2, to, word{c.n, 5})
		} else {
			env.Send(to, word{c.n, 5})
		}
	}
}

func init() { sim.Messages(word{}) }

// hardship is a run in which every kind of trouble occurs.
func hardship(t testing.TB, seed uint64) (*sim.Trace, sim.Stats) {
	t.Helper()
	world, err := sim.New(sim.Config{
		Nodes: 4, Seed: seed, Record: sim.Everything, Forgeable: true,
		Link:   sim.Link{Latency: sim.Uniform(2*ms, 15*ms), Loss: 0.1, Duplicate: 0.1, Corrupt: 0.2},
		Clocks: []sim.ClockRule{{Node: 1, Clock: sim.Clock{Offset: time.Second, Rate: 1000 * sim.PPM}}},
		Faults: []sim.Fault{
			sim.OmitSend(20*ms, 3, 0.5), sim.OmitReceive(25*ms, 2, 0.5), sim.Crash(42*ms, 1), sim.SlowDown(50*ms, 0, 10, 2*ms),
			sim.Restart(75*ms, 1), sim.Partition(80*ms, sim.Group{0, 1}, sim.Group{2, 3}), sim.Pause(85*ms, 3), sim.StepClock(95*ms, 1, -20*ms),
			sim.HealBetween(100*ms, sim.Group{2, 3}, sim.Group{0, 1}), sim.Resume(105*ms, 3), sim.OneWay(110*ms, sim.Group{0}, sim.Group{3}),
			sim.SlowDown(120*ms, 0, 1, 0), sim.Heal(130 * ms), sim.SetClockRate(140*ms, 2, 50*sim.PPM),
		},
	}, func(sim.ID) sim.Node { return &chatter{} })
	if err != nil {
		t.Fatal(err)
	}
	if stop := world.Run(200 * ms); stop.Err != nil {
		t.Fatal(stop.Err)
	}
	return world.Trace(), world.Stats()
}

// TestFlightsAgainstStats: the copies of messages and their fates are as many
// as the world itself counted.
func TestFlightsAgainstStats(t *testing.T) {
	for seed := range uint64(20) {
		trace, stats := hardship(t, seed)
		var got sim.Stats
		forged := 0
		for _, f := range flightsOf(trace) {
			if !f.known || f.begin < 0 || (f.end < 0) != (f.fate == underway) {
				t.Fatalf("seed %d: %v has no sending or no end: %+v", seed, f.message, f)
			}
			switch f.fate {
			case arrived:
				got.Delivered++
			case lost:
				got.Lost++
			case cut:
				got.Cut++
			case refused:
				got.Down++
			case damaged:
				got.Damaged++
			case unsent, unheard:
				got.Omitted++
			}
			if f.copy > 1 {
				got.Duplicated++
			} else if got.Sent++; f.corrupt {
				got.Corrupted++
			}
			if f.forged != "" {
				if f.forged != "n2" || f.from != 0 || f.to != 1 {
					t.Errorf("seed %d: %v is forged as %s", seed, f.message, f.forged)
				}
				forged++
			}
			if f.value.(word).Size != 5 || f.fate == arrived && (f.value != f.got) != f.corrupt {
				t.Errorf("seed %d: %v was sent as %v and is %v, corrupt: %v", seed, f.message, f.value, f.got, f.corrupt)
			}
		}
		got.Events, got.Crashes, got.Reordered, got.LostSyncs = stats.Events, stats.Crashes, stats.Reordered, stats.LostSyncs
		if got != stats || forged == 0 || got.Omitted == 0 || got.Corrupted == 0 {
			t.Errorf("seed %d: the trace tells %+v, the world %+v; %d forged", seed, got, stats, forged)
		}
	}
}

// TestTroubles finds each span that the faults of a run made.
func TestTroubles(t *testing.T) {
	trace, _ := hardship(t, 1)
	want := []band{
		{1, isDown, 42 * ms, 75 * ms, "down"}, {3, isPaused, 85 * ms, 105 * ms, "paused"}, {3, omitsSend, 20 * ms, 130 * ms, "omits to send 50 %"},
		{2, omitsReceive, 25 * ms, 130 * ms, "omits to receive 50 %"}, {0, isSlow, 50 * ms, 120 * ms, "slow ×10 +2ms"},
	}
	if got := bandsOf(trace); !slices.Equal(got, want) {
		t.Errorf("bands %v, want %v", got, want)
	}
	cuts := cutsOf(trace)
	if len(cuts) != 2 || cuts[0].from != 80*ms || cuts[0].to != 100*ms || cuts[1].from != 110*ms || cuts[1].to != 130*ms {
		t.Fatalf("cuts %v", cuts)
	}
	for _, c := range []struct {
		cut      span
		from, to sim.ID
		want     bool
	}{{cuts[0], 0, 2, true}, {cuts[0], 3, 1, true}, {cuts[0], 0, 1, false}, {cuts[1], 0, 3, true}, {cuts[1], 3, 0, false}} {
		if got := c.cut.severs(c.from, c.to); got != c.want {
			t.Errorf("%s severs %d > %d: %v, want %v", c.cut.text, c.from, c.to, got, c.want)
		}
	}
	trace.Faults = append(trace.Faults, sim.SetLink(150*ms, sim.Group{0}, sim.Group{1}, sim.Link{}))
	if got := changesOf(trace); len(got) != 1 || got[0] != (change{150 * ms, "messages from n0 to n1 arrive immediately"}) {
		t.Errorf("changes %v", got)
	}
}

// TestLate: after the bound, or after the sender gave the message up.
func TestLate(t *testing.T) {
	s := newStory("a", "b")
	first := s.send(0, 0, 1, ping{1})
	other := s.send(0, 0, 1, ping{2})
	s.add(10*ms, sim.Event{Kind: sim.EventTimer, Node: 0, Text: "retry"})
	second := s.send(10*ms, 0, 1, ping{1})
	s.deliver(12*ms, first, 1, ping{1})
	s.deliver(13*ms, other, 1, ping{2})
	s.deliver(15*ms, second, 1, ping{1})
	third := s.send(20*ms, 0, 1, ping{1}) // not by a timer
	s.deliver(24*ms, third, 1, ping{1})
	for bound, want := range map[time.Duration][]bool{
		0: {true, false, false, false}, 12 * ms: {false, true, false, false}, 4500 * time.Microsecond: {true, true, true, false}, time.Hour: {false, false, false, false},
	} {
		flights := flightsOf(&s.Trace)
		lateness(&s.Trace, flights, bound)
		for i, f := range flights {
			if f.late != want[i] {
				t.Errorf("bound %v: message %v is late: %v, want %v", bound, f.message, f.late, want[i])
			}
		}
	}
}

// TestReadings: between events a clock's reading is interpolated; a real
// world's clock, asked at every event, agrees to the nanosecond or two.
func TestReadings(t *testing.T) {
	trace, _ := hardship(t, 3)
	all := readingsOf(trace)
	for id, list := range all {
		for i := 1; i+1 < len(list); i++ {
			if list[i].jump || list[i+1].jump {
				continue
			}
			without := slices.Delete(slices.Clone(list), i, i+1)
			got, known := localAt(without, list[i].at)
			if d := got - list[i].local; !known || d < -2 || d > 2 {
				t.Errorf("clock of %d at %v: %v, want %v", id, list[i].at, got, list[i].local)
			}
		}
	}
	before, _ := localAt(all[1], 95*ms-1)
	after, _ := localAt(all[1], 95*ms)
	if step := after - before; step < -20*ms || step > -20*ms+10 {
		t.Errorf("n1's clock steps by %v at 95ms, want -20ms", step)
	}
	if all := readingsOf(everything()); all != nil {
		t.Errorf("a trace without local times has the readings %v", all)
	}
}

func TestClockChange(t *testing.T) {
	for text, want := range map[string]string{
		"step clock 2 by 1s": "+1s", "step clock 2 by -20ms": "−20ms", "clock 2 at 50000 ppb": "at +50 ppm", "clock 0 at -1500 ppb": "at −1.5 ppm",
		"adjusted by 3ms over 1s": "+3ms over 1s", "adjusted by -3ms over 0s": "−3ms", "by hand": "by hand", "": "",
	} {
		if got := clockChange(text); got != want {
			t.Errorf("%q is %q, want %q", text, got, want)
		}
	}
}

// TestReadingsAnyTrace: readings of nonsense give an answer, too.
func TestReadingsAnyTrace(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		times := rapid.SliceOfNDistinct(rapid.Int64Range(0, 1000), 1, 20, rapid.ID).Draw(t, "times")
		slices.Sort(times)
		var list []reading
		for _, at := range times {
			list = append(list, reading{time.Duration(at), time.Duration(rapid.Int64Range(-1000, 1000).Draw(t, "local")), rapid.Bool().Draw(t, "jump")})
		}
		for _, r := range list {
			if got, known := localAt(list, r.at); !known || got != r.local {
				t.Fatalf("at %v: %v, want %v", r.at, got, r.local)
			}
		}
		localAt(list, time.Duration(rapid.Int64Range(-10, 1010).Draw(t, "at")))
	})
}

func TestAChosenWindowNeedsNoRemark(t *testing.T) {
	if s := newScene(everything(), View{From: 20 * ms, To: 40 * ms}); s.folded != "" {
		t.Errorf("it says %q", s.folded)
	}
}

func TestAChangeOfLinksSaysWhatHappensToMessages(t *testing.T) {
	trace, pair := everything(), sim.Group{1, 2}
	trace.Faults = []sim.Fault{
		sim.SetLink(0, pair, pair, sim.Link{Latency: sim.Constant(400 * ms)}),
		sim.SetLink(0, sim.Group{0}, pair, sim.Link{Latency: sim.Uniform(ms, 5*ms), Loss: 0.25}),
		sim.SetLink(0, pair, sim.Group{0}, sim.Link{Loss: 1}),
	}
	want := []change{
		{0, "messages between bob and cho take 400ms"},
		{0, "messages from ann to bob and cho take 1ms to 5ms, 25% are lost"},
		{0, "messages from bob and cho to ann are lost"},
	}
	if got := changesOf(trace); !slices.Equal(got, want) {
		t.Errorf("got %v", got)
	}
}
