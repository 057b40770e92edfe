// Package cluster records runs for the viewer in pkg/internal/viewer/web/src/components/cluster, and answers that
// viewer's questions. Go simulates, judges and lays out; the viewer only plays a
// [Recording] and sends back the reader's moves.
//
// [Record] and [FromTrace] make a recording that is played without a program behind
// it. [Serve] is the cell's side of a cluster in which the reader can make moves.
package cluster

import (
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/fields"
	"github.com/faultline-go/faultline/pkg/sim"
)

// The limits of a recording.
const (
	MaxProcesses = 24
	maxEvents    = 20_000
)

// Spec describes a run and how it is shown. Only Config and NewNode are required.
// nb.ClusterOptions explains the fields that it shares with Spec.
type Spec struct {
	Config  sim.Config
	NewNode func(sim.ID) sim.Node

	Title, Goal string
	Duration    time.Duration
	At          time.Duration
	Paused      bool
	Hold        bool
	Judge       []func(*sim.World) []Verdict
	Requests    []Request
	Caption     func(*sim.World, sim.ID) string
	Votes       func(*sim.World, sim.ID) (int, int)
	Figure      string
	Kind, Label func(any) string
	Colors      map[string]string // names of palette styles, by kind

	// Reached is the condition of the Goal. Nil: a verdict of Judge is violated, and NeedsMove applies.
	Reached func(*sim.World) bool
	// NeedsMove says that the goal does not count if it is reached without the reader's moves.
	NeedsMove bool

	// Picture returns a function that draws the picture of this moment as SVG, or nil
	// if there is none. A key that is not empty identifies the picture, so that it
	// is drawn only once.
	Picture func(*sim.World) (key string, draw func() ([]byte, error))

	// State returns what is shown in place of the node of a process that is up. Nil: the node.
	State func(sim.ID) any
	// Decode describes a stored value of a type that this program does not have, or returns nil.
	Decode func(sim.Opaque) fields.Description

	// Script, if not nil, lets the run be asked for as a scene.
	Script *Script

	// Failure is marked, and the viewer opens there.
	Failure *Failure
	// Story tells how the run leads to the Failure, which its last line states. Details are
	// shown in a fold below it. Only Record uses them.
	Story   []StoryLine
	Details []string
	// Cause, if not nil, lets a Follower open the viewer on the cause of the Failure instead.
	Cause *Cause
	// MaxEvents is how many events Record and FromTrace keep, the latest. Zero: 1500.
	MaxEvents int
	// Prints captures what the nodes print. It redirects os.Stdout during the run.
	Prints bool

	// NoRestart, if not empty, says why crashed processes cannot be restarted.
	NoRestart string
	// Save encodes a schedule that ends at a given time for `faultline replay`. Nil:
	// the file holds the trace, because the command line does not have the nodes' code.
	Save func(c sim.Config, end time.Duration) ([]byte, error)
	// Test returns the Go statements of a regression test that follow the
	// declaration of config. Nil: a template for the reader's own node.
	Test func(end time.Duration) string
}

// Request is a message from outside that the reader can send.
type Request struct {
	Label string    `json:"label"`
	On    sim.Group `json:"on"` // the processes that offer it
	// Make returns the receiver and the message for the reader's n-th request, from 1.
	Make func(n int, on sim.ID) (sim.ID, any) `json:"-"`
}

// Failure is the moment at which something went wrong.
type Failure struct {
	At      time.Duration `json:"at"`
	Process sim.ID        `json:"process"` // sim.Outside if no single process is to blame
	Text    string        `json:"text"`
	Frame   int           `json:"frame"` // set by the recorder
	// Event, if not 0, is the position in the run, from 1, of the last event before the failure
	// is detected. Record then ends there, although more events may have the same time.
	Event int `json:"-"`
	// Stated says that the story, or a card above the viewer, has the text, so it is not repeated.
	Stated bool `json:"stated,omitempty"`
	// Calls is the chain of calls that led to a panic, innermost first. The recorder sets it.
	Calls []Line `json:"calls,omitempty"`
	// Cause is the earlier frame that has left the wrong value in Field, if the check knows one.
	Cause *int   `json:"cause,omitempty"`
	Field string `json:"field,omitempty"`
	Forks []Fork `json:"forks,omitempty"`
}

// Verdict is the state of one property. Its outcome is "holds", "violated" or "unknown".
type Verdict struct {
	Property string `json:"property"`
	Outcome  string `json:"outcome"`
	Reason   string `json:"reason,omitempty"`
}

// Recording is a run as the viewer plays it; pkg/internal/viewer/web/src/components/cluster/types.d.ts mirrors it.
// Times are true times in nanoseconds. An X is a position on the viewer's time axis,
// on which a typical message takes 1 and idle stretches are compressed.
type Recording struct {
	Version int      `json:"version"`
	Title   string   `json:"title,omitempty"`
	Goal    string   `json:"goal,omitempty"`
	Notes   []string `json:"notes,omitempty"` // what the reader should know about this recording

	Story   []StoryLine `json:"story,omitempty"`
	Details []string    `json:"details,omitempty"`

	Processes []Process    `json:"processes"`
	Figure    string       `json:"figure,omitempty"` // the servers' drawing
	Radius    float64      `json:"radius"`
	Links     [][2]sim.ID  `json:"links"`
	Kinds     []Kind       `json:"kinds"`
	Rows      []fields.Row `json:"rows"`  // of fields and disks
	Texts     []string     `json:"texts"` // fields of type Text are indices into it

	Frames  []Frame  `json:"frames"`
	Flights []Flight `json:"flights"`
	Timers  []Timer  `json:"timers"`
	// Axis maps times to positions: pairs of a time and an X, with straight lines between them.
	Axis [][2]float64 `json:"axis"`

	Open    int           `json:"open"` // the frame at which the viewer opens
	OpenAt  time.Duration `json:"openAt,omitempty"`
	Paused  bool          `json:"paused,omitempty"`
	End     time.Duration `json:"end"`
	More    bool          `json:"more,omitempty"`  // the run can be continued after End
	Short   bool          `json:"short,omitempty"` // it ends early to answer a move sooner, so playing continues it
	GST     time.Duration `json:"gst,omitempty"`
	Failure *Failure      `json:"failure,omitempty"`
	Traced  bool          `json:"traced,omitempty"` // it was made from a trace, and has no fields

	// Reached is the frame in which the goal is reached, or -1. It is nil if the goal has no condition.
	Reached *int `json:"reached,omitempty"`

	Code     *Code     `json:"code,omitempty"` // nil if no line of a notebook has run
	Scene    *Scene    `json:"scene,omitempty"`
	Pictures *Pictures `json:"pictures,omitempty"`
	Controls *Controls `json:"controls,omitempty"` // nil: the reader cannot make moves
}

// Text is an index into Recording.Texts. Zero is the empty text.
type Text int

// Kind is a kind of message, and how it is drawn.
type Kind struct {
	Name   string `json:"name"`
	Colour string `json:"colour"` // the name of a palette.Style
	Shape  string `json:"shape"`  // an SVG path with a radius of about 1
	hex    string
}

// Process is a process and its place on the stage.
type Process struct {
	Name   string  `json:"name"`
	Client bool    `json:"client,omitempty"`
	X      float64 `json:"x"`
	Y      float64 `json:"y"`
	Side   string  `json:"side"` // where its caption goes: "above", "below", "left" or "right"
	// Scripted says that it only follows a check's script, so that its state is of no interest.
	Scripted bool `json:"scripted,omitempty"`
	// Byzantine says that its node is known to deviate from the protocol.
	Byzantine bool `json:"byzantine,omitempty"`
}

// Frame is one event with its effects, or one move of the reader.
type Frame struct {
	At      time.Duration `json:"t"`
	X       float64       `json:"x"`
	Step    uint64        `json:"step"`
	Process sim.ID        `json:"p"`
	Kind    string        `json:"kind"` // of the sim.Event that caused it, or "move", "earlier" or "failure"
	Text    Text          `json:"text"`
	Move    int           `json:"move,omitempty"`   // which move it is, from 1
	Flight  int           `json:"flight,omitempty"` // which flight it ends, from 1
	Path    int           `json:"path,omitempty"`   // which of the Code's Paths its handler took, from 1

	Effects  []Effect  `json:"effects,omitempty"`
	States   []State   `json:"states,omitempty"`
	Verdicts []Verdict `json:"verdicts,omitempty"` // those that have changed
	// Cuts, if not nil, lists all cut links from now on, each as a sender and a receiver.
	Cuts *[][2]sim.ID `json:"cuts,omitempty"`
}

// Effect is something that an event did, other than sending a message.
type Effect struct {
	// Kind is that of the sim.Event, or "print", "panic", "timer", "cancel", "lost" for a write
	// that a crash has lost, or "prevented" for an action that came after a crash.
	Kind string `json:"kind"`
	Text Text   `json:"text"`
	Line Line   `json:"line,omitempty"`
}

// State holds what has changed about a process.
type State struct {
	Process sim.ID   `json:"p"`
	Life    string   `json:"life,omitempty"` // "up", "down" or "paused"
	Status  *Text    `json:"status,omitempty"`
	Caption *Text    `json:"caption,omitempty"`
	Votes   *[2]int  `json:"votes,omitempty"`  // how many it has, and how many it needs
	Fields  [][2]int `json:"fields,omitempty"` // pairs of a row and its Text; zero removes the row
	Disk    [][2]int `json:"disk,omitempty"`
	// Unsynced, if not nil, lists the keys and logs with writes that a crash may lose.
	Unsynced *[]string `json:"unsynced,omitempty"`
	// Waiting, if not nil, says whether the process has output a sim.Invoke since its last sim.Return.
	Waiting *bool `json:"waiting,omitempty"`
}

// Flight is one copy of a message.
type Flight struct {
	From sim.ID `json:"from"`
	To   sim.ID `json:"to"`
	N    uint64 `json:"n"`
	Copy uint8  `json:"copy"`
	Kind int    `json:"kind"`
	Text Text   `json:"text"`
	Line Line   `json:"line,omitempty"` // that sent it

	Sent time.Duration `json:"sent"`
	Due  time.Duration `json:"due"` // when it reaches the receiver; -1 while it is held
	// First and Last are the frames in which it starts and ends. Last is -1 if it does not end.
	First int `json:"first"`
	Last  int `json:"last"`
	// Fate is empty if it is delivered or still in flight, "dropped" if the reader has
	// dropped it, and otherwise the reason of its sim.EventDrop.
	Fate string `json:"fate,omitempty"`

	// It travels from X0 to X1, and gets as far as Reach, which is 1 for the whole link.
	X0    float64 `json:"x0"`
	X1    float64 `json:"x1"`
	Reach float64 `json:"reach"`
}

// Timer is one setting of a timer, from the frame First until just before the frame Last.
type Timer struct {
	Process sim.ID        `json:"p"`
	Name    Text          `json:"name"`
	Set     time.Duration `json:"set"`
	Due     time.Duration `json:"due"`
	First   int           `json:"first"`
	Last    int           `json:"last"`           // -1 if it is still set at the end
	Line    Line          `json:"line,omitempty"` // that set it
}

// Pictures holds the author's pictures for the frames From to To-1.
type Pictures struct {
	From int `json:"from"`
	To   int `json:"to"`
	// Changes are pairs of a frame and the index of its picture in SVGs, or -1 for none.
	Changes [][2]int `json:"changes"`
	SVGs    []string `json:"svgs"`
	Error   string   `json:"error,omitempty"` // why the latest picture that is missing could not be drawn
}

// Controls describes the moves that the reader can make.
type Controls struct {
	Requests  []Request     `json:"requests"`
	NoRestart string        `json:"noRestart,omitempty"`
	Loss      float64       `json:"loss"`
	Delay     time.Duration `json:"delay"` // the median
	Hold      bool          `json:"hold,omitempty"`
}
