package simtest_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/library/claim"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
	"github.com/faultline-go/faultline/pkg/simtest"
)

type word struct{ Text string }

// babbler does random things, and gives each a word that no other has. A word has the node, its boot,
// the event and the position in it.
type babbler struct {
	lesson.Without
	style  babbling
	events int
}

type babbling struct {
	seed        uint64
	notes, busy bool
	events      int // that a node reacts to after each boot
}

func (b *babbler) Start(env sim.Env)           { b.react(env, "start") }
func (b *babbler) Timer(env sim.Env, _ string) { b.react(env, "timer") }

func (b *babbler) Receive(env sim.Env, _ sim.ID, message any) { b.react(env, message.(word).Text) }

func (b *babbler) react(env sim.Env, cause string) {
	if b.events++; b.events > b.style.events {
		return
	}
	var boots int
	if env.Disk().Get("boots", &boots); cause == "start" {
		boots++
		env.Disk().Put("boots", boots)
		env.Disk().Sync()
	}
	place := uint64(env.ID())<<32 | uint64(boots)<<16 | uint64(b.events)
	r := sim.NewRand(sim.NewRand(b.style.seed).Uint64() ^ place)
	for i := range 2 + r.IntN(5) {
		text := fmt.Sprintf("w%d_%d_%d_%d", env.ID(), boots, b.events, i)
		switch r.IntN(9) {
		case 0, 1:
			env.Send(env.Peers()[r.IntN(len(env.Peers()))], word{text})
		case 2:
			env.Output(word{text})
		case 3:
			env.Status(text)
		case 4:
			if b.style.notes {
				env.Note("says %s", text)
			}
		case 5:
			if b.style.busy {
				env.Busy(time.Duration(1+r.IntN(30)) * time.Millisecond)
			}
		case 6:
			b.Require(env, "hush", r.Bool(0.7))
		case 7:
			env.Disk().Put(text, i)
		case 8:
			env.SetTimer("again", time.Duration(1+r.IntN(50))*time.Millisecond)
		}
	}
	if b.style.notes {
		env.Note("ends w%d_%d_%d_9", env.ID(), boots, b.events)
	}
}

// babblers returns a random Spec. Its violation names one of the outputs.
func babblers(seed uint64) simtest.Spec {
	r := sim.NewRand(seed)
	style := babbling{seed: seed, notes: r.Bool(0.7), busy: r.Bool(0.4), events: 2 + r.IntN(8)}
	without, outputs := lesson.If[lesson.Without](r.Bool(0.5), "hush", ""), 1+r.IntN(8)
	spec := simtest.Spec{
		Nodes: 3, Runs: 100, Duration: 100 * time.Millisecond, Timed: r.Bool(0.7),
		New:    func(sim.ID) sim.Node { return &babbler{Without: without, style: style} },
		Faults: simtest.Faults{Crashes: 3, Partitions: 1, Pauses: 1, Loss: 0.2, Duplication: 0.2, Reordering: 0.2},
	}
	// The failure needs an output from a node that has restarted, so crashes outlive shrinking.
	complaint := func(s simtest.State) error {
		all := s.Outputs()
		hasRestarted := func(o sim.Out) bool { return !strings.Contains(o.Value.(word).Text[:5], "_1_") }
		if len(all) < outputs || !slices.ContainsFunc(all, hasRestarted) {
			return nil
		}
		return fmt.Errorf("%s should not have been said", all[int(seed)%outputs].Value.(word).Text)
	}
	switch r.IntN(4) {
	case 0:
		spec.Eventually = complaint
	case 1:
		style.busy, style.events = false, 2
		spec.Invariant, spec.Timed = complaint, false
		spec.Faults = simtest.Faults{Crashes: 1}
		spec.Exhaustive = &simtest.Bounds{Timers: 1, States: 3000}
	default:
		spec.Invariant = complaint
	}
	return spec
}

// witness holds the trace against which a story is checked.
type witness struct {
	*testing.T
	events []sim.Event
	faults []sim.Fault
	isBusy bool // the nodes may call Busy
	told   int  // events up to the violation; the rest finishes the last handler of an exhaustive search
	seen   map[string]int
}

const durationPattern = `([0-9.]+[mµn]?s)`

var (
	linePattern = regexp.MustCompile(`^(?:At ` + durationPattern + `, )?(.*)$`)
	wordPattern = regexp.MustCompile(`w(\d)_\d+_\d+_\d+`)
)

// isNear reports whether a time is what a story has rounded to three digits. An empty text matches any time.
func isNear(text string, at time.Duration) bool {
	d, _ := time.ParseDuration(text)
	return text == "" || (d-at).Abs() <= at/200+time.Microsecond
}

func (w witness) find(kind sim.EventKind, node, at, text string) int {
	return slices.IndexFunc(w.events, func(e sim.Event) bool {
		return e.Kind == kind && (node == "" || fmt.Sprint(int(e.Node)) == node) && isNear(at, e.At) &&
			strings.Contains(fmt.Sprint(e.Text, e.Value), text)
	})
}

// arrival returns the index of the first delivery of a word, or -1.
func (w witness) arrival(text string) int {
	if i := w.find(sim.EventDeliver, "", "", text); i < w.told {
		return i
	}
	return -1
}

// checkLine compares each statement of a line with the trace.
func (w witness) checkLine(l cluster.StoryLine) {
	parts := linePattern.FindStringSubmatch(l.Text)
	at, text := parts[1], parts[2]
	node := strings.TrimPrefix(text[:2], "n")
	own := w.events[l.Event-1]
	next := func(kinds ...sim.EventKind) *sim.Event {
		for _, e := range w.events[l.Event:w.told] {
			if e.Node == own.Node && slices.Contains(kinds, e.Kind) {
				return &e
			}
		}
		return nil
	}
	has := func(kind sim.EventKind) func([]string) bool {
		return func(m []string) bool { return w.find(kind, node, at, m[1]) >= 0 }
	}
	const said = `word\{Text:(\w+)\}`
	for pattern, isTrue := range map[string]func(m []string) bool{
		`\b(?:says|ends) (w\w+)`:   has(sim.EventNote),
		`breaks (the rule "hush")`: has(sim.EventNote),
		`outputs ` + said:          has(sim.EventOutput),
		`sends ` + said:            has(sim.EventSend),
		`takes the status "(\w*)"`: func(m []string) bool { return m[1] != "" && has(sim.EventStatus)(m) },
		`receives [a-z ]*` + said:  has(sim.EventDeliver),
		`handles its timer "(\w+)`: has(sim.EventTimer),
		`broken again by (.*)`: func(m []string) bool {
			isInnocent := func(name string) bool { return w.find(sim.EventNote, name[1:], "", "hush") < 0 }
			return !slices.ContainsFunc(regexp.MustCompile(`n\d`).FindAllString(m[1], -1), isInnocent)
		},
		`(?:loses|As a result,) word\{Text:(w\w+)`: func(m []string) bool {
			return w.arrival(m[1]) < 0 && w.find(sim.EventSend, "", "", m[1]) >= 0
		},
		`(w\w+)\} to n\d, but it is still on its way`: func(m []string) bool { return w.arrival(m[1]) < 0 },
		`(w\w+)\} to n\d, but it takes ` + durationPattern: func(m []string) bool {
			return w.arrival(m[1]) >= 0 && isNear(m[2], w.events[w.arrival(m[1])].At-own.At)
		},
		`^n\d crashes`: func([]string) bool { return own.Kind == sim.EventCrash && isNear(at, own.At) },
		`crashes in the middle`: func([]string) bool {
			return slices.ContainsFunc(w.faults, func(f sim.Fault) bool { return f.Node == own.Node && f.Effects > 0 }) || w.isBusy
		},
		`not synced what it wrote to "(w\w+)"`: func(m []string) bool {
			write := w.find(sim.EventWrite, node, "", m[1])
			isSync := func(e sim.Event) bool { return e.Node == own.Node && e.Kind == sim.EventSync }
			return write >= 0 && write < l.Event && !slices.ContainsFunc(w.events[write:l.Event], isSync)
		},
		`a duplicate of ` + said: func(m []string) bool { return w.arrival(m[1]) < l.Event-1 },
		`busy since ` + durationPattern: func(m []string) bool {
			kinds := []sim.EventKind{sim.EventStart, sim.EventDeliver, sim.EventTimer}
			return slices.ContainsFunc(kinds, func(kind sim.EventKind) bool { return w.find(kind, node, m[1], "") >= 0 })
		},
		`stays down`:     func([]string) bool { return next(sim.EventStart) == nil },
		`later restarts`: func([]string) bool { return next(sim.EventStart) != nil },
		`restarts at ` + durationPattern: func(m []string) bool {
			return next(sim.EventStart) != nil && isNear(m[1], next(sim.EventStart).At)
		},
		`^n\d pauses for ` + durationPattern: func(m []string) bool {
			end := next(sim.EventResume, sim.EventCrash)
			return own.Kind == sim.EventPause && end != nil && isNear(m[1], end.At-own.At)
		},
	} {
		for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
			if w.seen[pattern]++; !isTrue(m) {
				w.Errorf("the trace does not show %q, in: %s", m[0], l.Text)
			}
		}
	}
}

func TestEveryLineOfAStoryIsTrue(t *testing.T) {
	sample.Slow(t)
	seen := map[string]int{}
	for i := range uint64(100 + sample.Size(400)) {
		seed := sample.Seed(t)*1000 + i
		outcome, err := claim.Search(babblers(seed))
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		} else if outcome.Story == nil {
			continue
		}
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			w := witnessOf(t, outcome, seen)
			var story strings.Builder
			breaches := 0
			for _, l := range outcome.Story[:len(outcome.Story)-1] {
				if l.Event > 0 {
					w.checkLine(l)
				}
				breaches += lesson.If(l.Breach, 1, 0)
				fmt.Fprintln(&story, l.Text)
			}
			subject := wordPattern.FindString(outcome.Headline)
			event := subject[:strings.LastIndexByte(subject, '_')+1] // whose notes may stand for its outputs
			output := w.events[w.find(sim.EventOutput, "", "", subject)]
			tellsOutput := func(l cluster.StoryLine) bool { return l.Event > 0 && l.Step == output.Step }
			if !strings.Contains(story.String(), event) && !slices.ContainsFunc(outcome.Story, tellsOutput) || breaches > 1 {
				t.Errorf("want the subject %s or the event that outputs it, and at most one breach", subject)
			}
			if t.Failed() {
				t.Log(story.String(), outcome.Headline)
			}
		})
	}
	t.Log(seen)
	for _, pattern := range []string{`\b(?:says|ends) (w\w+)`, `breaks (the rule "hush")`, `crashes in the middle`, `takes the status "(\w*)"`} {
		if seen[pattern] < 5 {
			t.Errorf("only %d lines match %s, so the test shows too little", seen[pattern], pattern)
		}
	}
}

// witnessOf repeats the run of a story without the help of package simtest.
func witnessOf(t *testing.T, outcome claim.Outcome, seen map[string]int) witness {
	t.Helper()
	var view cluster.Spec
	outcome.Prepare(&view)
	c := view.Config
	c.Record, c.Budget.Time = sim.Everything, 0
	world, err := sim.New(c, view.NewNode)
	if err != nil {
		t.Fatal(err)
	}
	world.Run(view.Duration + lesson.If(c.Timing.Stepwise, time.Microsecond, 0))
	events := world.Trace().Events
	isBusy := view.NewNode(0).(*babbler).style.busy
	return witness{t, events, c.Faults, isBusy, lesson.If(view.Failure.Event > 0, view.Failure.Event, len(events)), seen}
}
