package cluster

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/move"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/sim"
)

// defaultDelay is given to links that have no latency, whose messages could not be seen.
const defaultDelay = 10 * time.Millisecond

// Question is what the viewer asks about the run with the reader's moves.
type Question struct {
	// Want is empty for a recording, "pictures" for only the pictures from Frame on,
	// "scene" for a recording with a Scene, and "save" for the run up to Until as a file and as a test.
	Want  string        `json:"want,omitempty"`
	Moves []Move        `json:"moves,omitempty"`
	Until time.Duration `json:"until,omitempty"` // zero: the Spec's duration, or some time after At
	At    time.Duration `json:"at,omitempty"`    // where the reader is; a recording has the pictures from there on
	Frame int           `json:"frame,omitempty"`
	// Moved says that the reader has just made the last move, and is waiting to see its effect.
	Moved bool `json:"moved,omitempty"`
	// Kinds are the kinds of messages that the reader has seen. They keep their colours.
	Kinds []string `json:"kinds,omitempty"`
}

// Move is a move of the reader. A request names one of the Spec's Requests by its index.
type Move struct {
	move.Move
	Request int `json:"request,omitempty"`
}

// Answer has the field that the Question wants, or an Error for the reader.
type Answer struct {
	Recording *Recording `json:"recording,omitempty"`
	Pictures  *Pictures  `json:"pictures,omitempty"`
	File      string     `json:"file,omitempty"`
	Test      string     `json:"test,omitempty"`
	Error     string     `json:"error,omitempty"`
}

// Serve is a cell's side of a cluster. If the program was started to answer this
// cluster's viewer, Serve answers and ends the program. Otherwise it returns the
// output to show, by media type, which is nil if nobody would see it.
func Serve(spec Spec) (map[string]string, error) {
	key := spec.answerIfAsked("cluster")
	if live.Asked() {
		return nil, nil
	}
	var q Question
	if live.Repeating() { // the viewer is on the page, and is about to ask for the run
		q.Until, spec.Picture = spec.At+1, nil
	}
	spec.Judge, spec.Votes, spec.Caption = nil, nil, nil
	r, err := spec.recorder(q)
	if err == nil {
		r.draws, r.drawAt = 40, spec.At
		err = r.run()
	}
	if err != nil {
		return nil, err
	}
	// The still picture shows the first message, which gives away no result.
	if i := slices.IndexFunc(r.Flights, func(f Flight) bool { return f.travels() }); i >= 0 {
		r.Open = max(r.Open, r.Flights[i].First)
	}
	if r.Pictures != nil {
		r.Open = max(r.Open, r.Pictures.From)
	}
	return r.forms(map[string]string{"key": key}), nil
}

// answerIfAsked returns the key of this kind of viewer. If the program was started to
// answer that viewer, it answers and ends the program.
func (s Spec) answerIfAsked(kind string) (key string) {
	key = live.Key(kind)
	if data, asked := live.Question(key); asked {
		var q Question
		if err := json.Unmarshal(data, &q); err != nil {
			live.Answer(Answer{Error: "The viewer's question cannot be read: " + err.Error()})
		}
		live.Answer(s.Answer(q))
	}
	return key
}

// Answer answers one question of the viewer.
func (s Spec) Answer(q Question) Answer {
	r, err := s.recorder(q)
	if err == nil {
		r.onlyPictures, r.interactive = q.Want == "pictures", q.Want == ""
		r.answersMove = q.Moved && r.interactive
		err = r.run()
	}
	if err != nil {
		return Answer{Error: err.Error()}
	}
	switch q.Want {
	case "scene":
		scene, err := r.scene()
		if err != nil {
			return Answer{Error: err.Error()}
		}
		return Answer{Recording: scene}
	case "pictures":
		return Answer{Pictures: r.Pictures}
	case "save":
		file, err := r.save()
		if err != nil {
			return Answer{Error: err.Error()}
		}
		return Answer{File: string(file), Test: r.test()}
	}
	r.concludeGoal()
	r.Controls = &Controls{Requests: append([]Request{}, s.Requests...), NoRestart: s.NoRestart, Loss: s.Config.Link.Loss, Delay: r.typical, Hold: s.Hold}
	if !hasLatency(s.Config) {
		r.Notes = append(r.Notes, fmt.Sprintf("The Config gives the links no latency, so each message takes %v here.", defaultDelay))
	}
	return Answer{Recording: r.Recording}
}

func hasLatency(c sim.Config) bool { return typicalDelay(c) > 0 || c.Link.Bandwidth > 0 }

// recorder prepares the run that a question is about.
func (s Spec) recorder(q Question) (*recorder, error) {
	c := s.Config
	if err := checkSize(c.Nodes + c.Clients); err != nil {
		return nil, err
	}
	if _, err := sim.New(c, func(sim.ID) sim.Node { return peerProbe{} }); err != nil {
		return nil, err
	}
	if s.Duration < 0 || s.At < 0 {
		return nil, errors.New("the options Duration and At must not be negative")
	}
	if !hasLatency(c) {
		c.Link.Latency = sim.Constant(defaultDelay)
	}
	r := &recorder{spec: &s, until: q.Until, limit: maxEvents, typical: typicalDelay(c), draws: 12, drawAt: q.At, knownKinds: q.Kinds}
	if q.Want == "scene" {
		if s.Script == nil {
			return nil, errors.New("this cluster is not a scene")
		}
		label := s.Label
		s.Label = func(message any) string { return cmp.Or(describe(label, message), unseen) }
		r.isScene, r.limit = true, maxSceneEvents
	}
	if q.Want == "pictures" {
		r.draws, r.drawFrom, r.drawAt = 60, q.Frame, 0
	}
	if r.anchor = max(s.At, q.At); len(q.Moves) > 0 {
		r.anchor = max(r.anchor, q.Moves[len(q.Moves)-1].At)
	}
	if r.until == 0 && s.Duration > 0 {
		r.until = s.Duration
		if q.At > 0 || len(q.Moves) > 0 {
			r.until = min(max(s.Duration, r.anchor+s.Duration/2), maxTime)
		}
		if s.Script != nil && len(q.Moves) > 0 { // a scene cannot be continued, so a move's effects need time to settle
			r.until = min(r.anchor+2*s.Duration, maxTime)
		}
	}
	if s.Hold {
		_ = move.Move{Kind: move.Network, Loss: c.Link.Loss, Scale: 1, Hold: true}.Apply(&c)
	}
	requests := 0
	for i, m := range q.Moves {
		if i > 0 && m.At < q.Moves[i-1].At {
			return nil, errors.New("the moves are not in the order of their times")
		}
		if m.Kind == move.Request {
			if m.Request < 0 || m.Request >= len(s.Requests) {
				return nil, fmt.Errorf("this cluster has no request %d", m.Request)
			}
			requests++
			if err := guard(func() { m.Process, m.Value = s.Requests[m.Request].Make(requests, m.Process) }); err != nil {
				return nil, fmt.Errorf("the request %q %w", s.Requests[m.Request].Label, err)
			}
			if fault, ok := m.Value.(sim.Fault); ok && s.Script != nil {
				m.Kind, m.Fault = move.Inject, fault
			}
		}
		if m.Kind == move.Restart && s.NoRestart != "" {
			return nil, errors.New(s.NoRestart)
		}
		if err := m.Apply(&c); err != nil {
			return nil, err
		}
		r.moves = append(r.moves, m.Move)
	}
	r.config = c
	return r, nil
}

// typicalDelay returns the median delay of the default link or, if that has none, of
// the first link that has one.
func typicalDelay(c sim.Config) time.Duration {
	for _, rule := range append([]sim.LinkRule{{Link: c.Link}}, c.Links...) {
		random, delays := sim.NewRand(1), make([]time.Duration, 101)
		for i := range delays {
			delays[i] = random.Duration(rule.Link.Latency)
		}
		if slices.Sort(delays); delays[50] > 0 {
			return delays[50]
		}
	}
	return 0
}
