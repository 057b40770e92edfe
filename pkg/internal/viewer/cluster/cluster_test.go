package cluster

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"go/parser"
	"go/token"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/move"
	"github.com/faultline-go/faultline/pkg/sim"
)

const ms = time.Millisecond

type Tick struct{ N int }

// ticker sends a numbered message to its peers every 10 ms, and logs what it receives.
type ticker struct {
	sent, got int
	panicAt   int
}

func (n *ticker) Start(env sim.Env) { env.SetTimer("tick", 10*ms) }

func (n *ticker) Timer(env sim.Env, _ string) {
	n.sent++
	sim.Broadcast(env, Tick{n.sent})
	env.Disk().Sync()
	n.Start(env)
}

func (n *ticker) Receive(env sim.Env, _ sim.ID, message any) {
	n.got++
	fmt.Println(env.ID(), "got", message)
	env.Disk().Append("log", message)
	if n.got == n.panicAt {
		panic("too many")
	}
}

func tickers(link sim.Link) Spec {
	return Spec{
		Config: sim.Config{Nodes: 3, Seed: 1, Link: link}, NewNode: func(sim.ID) sim.Node { return &ticker{} }, Duration: 200 * ms, Prints: true,
		Requests: []Request{{Label: "tick", Make: func(n int, to sim.ID) (sim.ID, any) { return to, Tick{-n} }}},
	}
}

var jitter = sim.Link{Latency: sim.Uniform(5*ms, 45*ms)}

func answer(t *testing.T, s Spec, q Question) Answer {
	t.Helper()
	a := s.Answer(q)
	if a.Error != "" {
		t.Fatal(a.Error)
	}
	return a
}

// row returns the text of a process's field, or of a key on its disk, after a frame.
func (r *Recording) row(frame int, id sim.ID, name string) (text string) {
	for _, f := range r.Frames[:frame+1] {
		for _, s := range f.States {
			for _, change := range slices.Concat(s.Fields, s.Disk) {
				if s.Process == id && r.Rows[change[0]].Name == name {
					text = r.Texts[change[1]]
				}
			}
		}
	}
	return text
}

func (r *Recording) story(frames int) (lines []string) {
	for _, f := range r.Frames[:frames] {
		lines = append(lines, fmt.Sprint(f.At, r.Texts[f.Text]))
	}
	return lines
}

func TestRecordingLeavesTheRunUnchanged(t *testing.T) {
	s := tickers(sim.Link{Latency: jitter.Latency, Loss: 0.2, Duplicate: 0.2})
	s.Config.Disk.Sync, s.Config.Clock = sim.Uniform(0, 2*ms), sim.DriftUpTo(1000*sim.PPM)
	s.Config.Faults = []sim.Fault{sim.Crash(55*ms, 1), sim.Restart(70*ms, 1), sim.Pause(90*ms, 2), sim.Resume(120*ms, 2)}
	r, err := s.recorder(Question{})
	if err := errors.Join(err, r.run()); err != nil {
		t.Fatal(err)
	}
	s.NewNode = func(sim.ID) sim.Node { return quiet{&ticker{}} }
	plain, _ := sim.New(s.Config, s.NewNode)
	if plain.Run(s.Duration); plain.Checksum() != r.world.Checksum() {
		t.Error("the recorded run differs from the plain one")
	}
	for i, f := range r.Frames[1:] {
		if before := r.Frames[i]; f.X <= before.X || f.At < before.At {
			t.Fatalf("frame %d at %v, %v follows one at %v, %v", i+1, f.At, f.X, before.At, before.X)
		}
	}
}

// quiet is a ticker that prints nothing.
type quiet struct{ *ticker }

func (quiet) Receive(env sim.Env, _ sim.ID, message any) { env.Disk().Append("log", message) }

func TestFieldsDiskTimersAndPrintsBelongToTheirEvent(t *testing.T) {
	r := answer(t, tickers(jitter), Question{}).Recording
	got := map[sim.ID]int{}
	for i, f := range r.Frames {
		if f.Kind != "deliver" {
			if slices.ContainsFunc(f.Effects, func(e Effect) bool { return e.Kind == "print" }) {
				t.Errorf("%s has printed something", r.Texts[f.Text])
			}
			continue
		}
		got[f.Process]++
		flight := r.Flights[f.Flight-1]
		if field := r.row(i, f.Process, "got"); field != fmt.Sprint(got[f.Process]) || flight.Due != f.At {
			t.Fatalf("frame %d: got is %s after %d messages, and the message was due at %v", i, field, got[f.Process], flight.Due)
		}
		if record := r.row(i, f.Process, fmt.Sprintf("[%d]", got[f.Process]-1)); record != fmt.Sprintf("{N: %d}", flight.N) || (*f.States[0].Unsynced)[0] != "log" {
			t.Fatalf("frame %d: the disk has %q, for message %d", i, record, flight.N)
		}
		if printed := r.Texts[f.Effects[len(f.Effects)-1].Text]; printed != fmt.Sprintf("%d got {%d}", f.Process, flight.N) {
			t.Fatalf("frame %d has printed %q", i, printed)
		}
	}
	for _, timer := range r.Timers {
		if timer.Due != timer.Set+10*ms || timer.Last >= 0 && r.Frames[timer.Last].At != timer.Due {
			t.Fatalf("there is a timer %+v", timer)
		}
	}
	if len(got) != 3 || len(r.Timers) != 63 {
		t.Errorf("messages arrived at %v, and there were %d timers", got, len(r.Timers))
	}
}

// subject describes a flight as the viewer does.
func (r *Recording) subject(f Flight) move.Message {
	m := move.Message{Name: f.name().MessageName, Copy: int(f.Copy), Sent: f.Sent}
	for _, other := range r.Flights {
		if other.name().MessageName == m.Name {
			m.Delays = append(m.Delays, max(other.Due-other.Sent, -1))
		}
	}
	return m
}

func TestAMoveChangesOnlyTheFuture(t *testing.T) {
	for _, link := range []sim.Link{jitter, {Latency: jitter.Latency, FIFO: true}, {Latency: jitter.Latency, Duplicate: 0.5}} {
		s := tickers(link)
		before := answer(t, s, Question{}).Recording
		for _, at := range []time.Duration{33 * ms, 47 * ms, 68 * ms} {
			for i, f := range before.Flights {
				if f.Sent < at && f.Due > at && f.From == 0 && f.To == 1 {
					checkMessageMoves(t, s, before, i, at)
				}
			}
		}
	}
}

func checkMessageMoves(t *testing.T, s Spec, before *Recording, i int, at time.Duration) {
	f := before.Flights[i]
	past := slices.IndexFunc(before.Frames, func(f Frame) bool { return f.At >= at })
	for _, kind := range []move.Kind{move.Deliver, move.Drop, move.Hold, move.Duplicate} {
		m := move.Move{Kind: kind, At: at, Messages: []move.Message{before.subject(f)}, After: ms}
		for _, other := range before.Flights {
			if kind == move.Drop && other.From == f.From && other.To == f.To && other.N > f.N && other.Sent < at && other.Due > at {
				m.Behind = append(m.Behind, before.subject(other))
			}
		}
		after := answer(t, s, Question{Moves: []Move{{Move: m}}}).Recording
		if !slices.Equal(after.story(past), before.story(past)) || after.Frames[past].Move != 1 {
			t.Fatalf("%s at %v has changed the past", kind, at)
		}
		b := builder{Recording: after}
		now := after.Flights[b.find(m.Messages[0].Name, int(f.Copy))]
		copy := b.find(m.Messages[0].Name, len(m.Messages[0].Delays)+1)
		if !map[move.Kind]bool{
			move.Deliver: now.Due == at || s.Config.Link.FIFO && now.Due <= f.Due, move.Drop: now.Fate == "dropped" && now.Last == past && now.Reach <= 1,
			move.Hold: now.Due == -1 && now.Last == -1, move.Duplicate: now.Due == f.Due && copy >= 0 && after.Flights[copy].First == past,
		}[kind] {
			t.Errorf("after %s at %v, %+v has become %+v", kind, at, f, now)
		}
	}
}

func TestMovesOnProcessesAndLinks(t *testing.T) {
	s := tickers(sim.Link{Latency: sim.Constant(4 * ms)})
	moves := []Move{
		{Move: move.Move{Kind: move.Crash, At: 10 * ms, Step: 5, Process: 1}}, // between the timers of n0 and n1
		{Move: move.Move{Kind: move.Restart, At: 15 * ms, Process: 1}},
		{Move: move.Move{Kind: move.Request, At: 16 * ms, Process: 1}},
		{Move: move.Move{Kind: move.Cut, At: 17 * ms, A: sim.Group{0}, B: sim.Group{2}}},
		{Move: move.Move{Kind: move.Network, At: 17*ms + 1, Scale: 0.25}},
		{Move: move.Move{Kind: move.Fire, At: 18 * ms, Process: 0, Timer: "tick"}},
	}
	r := answer(t, s, Question{Moves: moves, Until: 19 * ms}).Recording
	want := `10msn0's timer "tick" fires|10msYou crash n1|10msn2's timer "tick" fires|14msTick from n0 does not reach n1|14msn2 receives Tick from n0|` +
		`14msn0 receives Tick from n2|14msTick from n2 does not reach n1|15msYou restart n1|15msn1 starts|16msYou send Tick{N: -1} to n1|16msTick is sent to n1 from outside|` +
		`17msYou cut n0 off from n2|17.000001msYou set the loss to 0% and the delay to 0.25 times the original|18msYou fire n0's timer "tick"|18msn0's timer "tick" fires|19msn1 receives Tick from n0`
	if got := strings.ReplaceAll(strings.Join(r.story(len(r.Frames))[3:], "|"), "ms ", "ms"); got != want {
		t.Errorf("the run is\n%s, not\n%s", got, want)
	}
	if cuts := r.Frames[14].Cuts; cuts == nil || fmt.Sprint(*cuts) != "[[0 2] [2 0]]" {
		t.Errorf("the cuts are %v", cuts)
	}
}

// greeter sends one message.
type greeter struct{ peerProbe }

func (greeter) Start(env sim.Env) {
	if env.ID() == 0 {
		env.Send(1, Tick{})
	}
}

func TestAMoveAfterWhichNothingHappensIsShown(t *testing.T) {
	s := Spec{Config: sim.Config{Nodes: 2}, NewNode: func(sim.ID) sim.Node { return greeter{} }}
	before := answer(t, s, Question{}).Recording
	for _, kind := range []move.Kind{move.Drop, move.Hold} {
		r := answer(t, s, Question{Moves: []Move{{Move: move.Move{Kind: kind, At: ms, Messages: []move.Message{before.subject(before.Flights[0])}}}}}).Recording
		if last := r.Frames[len(r.Frames)-1]; last.Move != 1 || r.End < ms || r.More || (r.Flights[0].Fate == "dropped") != (kind == move.Drop) {
			t.Errorf("after %s, the run is %q, with %+v", kind, r.story(len(r.Frames)), r.Flights[0])
		}
	}
}

func TestPropertiesAreJudgedAtEveryMoment(t *testing.T) {
	s := tickers(jitter)
	s.Config.Faults = []sim.Fault{sim.Crash(45*ms, 0)}
	s.Judge = append(s.Judge, Property("not 2", func(w *sim.World) error {
		if w.Node(0).(*ticker).sent == 2 {
			return errors.New("it is 2")
		}
		return nil
	}))
	var got []string
	for _, f := range answer(t, s, Question{}).Recording.Frames {
		for _, v := range f.Verdicts {
			got = append(got, fmt.Sprint(f.At, " ", v.Outcome, strings.Contains(v.Reason, "w.Up(id)")))
		}
	}
	if want := "[0s holdsfalse 20ms violatedfalse 30ms holdsfalse 45ms unknowntrue]"; fmt.Sprint(got) != want {
		t.Errorf("the verdicts are %v, not %s", got, want)
	}
}

func TestRecordKeepsTheEventsBeforeAPanic(t *testing.T) {
	s := tickers(jitter)
	s.NewNode, s.Duration, s.MaxEvents = func(sim.ID) sim.Node { return &ticker{panicAt: 300} }, time.Minute, 100
	r, err := Record(s)
	if err != nil {
		t.Fatal(err)
	}
	f := r.Failure
	if f == nil || !strings.HasPrefix(f.Text, "In cluster_test.go, line 4") || !strings.HasSuffix(f.Text, "too many") || r.Open != len(r.Frames)-1 || len(r.Frames) > 100 || len(r.Frames) < 90 {
		t.Fatalf("the failure is %+v, at frame %d of %d", f, r.Open, len(r.Frames))
	}
	if r.row(r.Open, f.Process, "got") != "300" || r.row(0, 2, "sent") == "" || r.Frames[0].Kind != "earlier" || len(r.Frames[0].Effects) > 0 {
		t.Errorf("the fields are not complete, or the first frame is %+v", r.Frames[0])
	}
	if effects := r.Frames[r.Open].Effects; len(effects) != 3 || effects[1].Kind != "print" || effects[2].Kind != "panic" {
		t.Errorf("the last event has the effects %v", effects)
	}
}

func TestATraceTellsTheSameStory(t *testing.T) {
	s := tickers(jitter)
	s.Config.Faults = []sim.Fault{sim.Partition(31*ms, sim.Group{0}, sim.Group{1}), sim.Crash(42*ms, 2), sim.Heal(77 * ms)}
	s.Failure = &Failure{At: 100 * ms, Process: 0, Text: "wrong"}
	recorder := &recorder{spec: &s, config: s.Config, until: s.Duration, limit: maxEvents}
	if err := recorder.run(); err != nil {
		t.Fatal(err)
	}
	traced, err := FromTrace(recorder.world.Trace(), s)
	if err != nil || !slices.Equal(traced.story(len(traced.Frames)), recorder.story(len(recorder.Frames))) {
		t.Fatalf("the trace tells another story (%v)", err)
	}
	s.MaxEvents = 20
	short, _ := FromTrace(recorder.world.Trace(), s)
	if f := short.Frames[short.Open]; len(short.Frames) != 21 || f.At != 100*ms || f.Process != 0 || short.Frames[0].Cuts == nil {
		t.Errorf("a short recording has %d frames and opens at %+v", len(short.Frames), f)
	}
}

func TestPicturesAreFetchedInBatches(t *testing.T) {
	s := tickers(jitter)
	s.Picture = func(w *sim.World) (string, func() ([]byte, error)) {
		return "", func() ([]byte, error) { return fmt.Append(nil, w.Steps()), nil }
	}
	r := answer(t, s, Question{}).Recording
	for p, frame := r.Pictures, 0; frame < len(r.Frames); frame++ {
		if frame >= p.To {
			p = answer(t, s, Question{Want: "pictures", Frame: frame, Until: r.End}).Pictures
		}
		if change := p.Changes[frame-p.From]; p.SVGs[change[1]] != fmt.Sprint(r.Frames[frame].Step) || len(p.SVGs) > 15 {
			t.Fatalf("frame %d has picture %v of %v", frame, change, p.SVGs)
		}
	}
}

func TestASavedRunRepeats(t *testing.T) {
	s := tickers(jitter)
	moves := []Move{{Move: move.Move{Kind: move.Request, At: 16 * ms, Process: 1}}, {Move: move.Move{Kind: move.Crash, At: 30 * ms, Step: 12}}}
	a := answer(t, s, Question{Want: "save", Moves: moves, Until: 50 * ms})
	saved, trace, err := ReadSavedRun([]byte(a.File))
	if err != nil || !IsSavedRun([]byte(a.File)) {
		t.Fatal(err, a.File)
	}
	c, err := sim.DecodeSchedule(saved.Schedule)
	if err != nil {
		t.Fatal(err)
	}
	c.Record = sim.Everything
	w, _ := sim.New(c, func(sim.ID) sim.Node { return quiet{&ticker{}} })
	w.Run(50 * ms)
	var again, stored bytes.Buffer
	if err := errors.Join(w.Trace().WriteText(&again), trace.WriteText(&stored)); err != nil || again.String() != stored.String() {
		t.Errorf("the schedule gives another run than the trace (%v)", err)
	}
	if _, err := parser.ParseFile(token.NewFileSet(), "", "package p\n"+a.Test, 0); err != nil || !strings.Contains(a.Test, "Message: cluster.Tick{N: -1}") {
		t.Errorf("the test is (%v):\n%s", err, a.Test)
	}
}

func TestLimitsHaveClearMessages(t *testing.T) {
	s := tickers(jitter)
	s.Config.Nodes = 1_000_000
	if _, err := Serve(s); err == nil || !strings.Contains(err.Error(), "at most 24 processes, and this one has 1000000") {
		t.Errorf("too many processes give %v", err)
	}
	s = Spec{Config: sim.Config{Nodes: 1}, NewNode: func(sim.ID) sim.Node { return spinner{} }}
	if r := answer(t, s, Question{}).Recording; len(r.Frames) != maxEvents || !strings.Contains(r.Notes[0], "at most 20000 events") || r.More {
		t.Errorf("an endless run has %d frames and the notes %q", len(r.Frames), r.Notes)
	}
}

// spinner never lets time advance.
type spinner struct{ peerProbe }

func (spinner) Start(env sim.Env)           { env.SetTimer("", 0) }
func (spinner) Timer(env sim.Env, _ string) { env.SetTimer("", 0) }

func TestTheOutputIsSmallAndWellFormed(t *testing.T) {
	s := tickers(jitter)
	s.Config.Nodes, s.Config.Names, s.Title = 10, []string{"<b>\x00"}, "a & b"
	forms, err := Serve(s)
	if err != nil {
		t.Fatal(err)
	}
	data, _ := json.Marshal(forms)
	if err := xml.Unmarshal([]byte(forms["image/svg+xml"]), new(struct{})); err != nil || len(data) > 8000 {
		t.Errorf("the output has %d bytes (%v)", len(data), err)
	}
}
