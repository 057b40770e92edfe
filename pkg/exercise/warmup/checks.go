package warmup

import (
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/internal/largecase"
	"github.com/faultline-go/faultline/pkg/exercise/play"
	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	clientID sim.ID = 1

	largeNumber = 1_000_000_000 // of the last Ping to the Server

	// A Client may choose any timeout in this range. The shortest is longer than any round trip.
	shortestWait = 100 * time.Millisecond
	longestWait  = time.Second

	retries = "Until a Pong arrives, the Client retries its Ping, and waits between 100 ms and 1 s each time."
	stops   = "The Client retries until a Pong arrives, and sends nothing after that."
)

var (
	working = sim.Link{Latency: sim.Uniform(10*time.Millisecond, 45*time.Millisecond)}
	broken  = sim.Link{Latency: working.Latency, Loss: 1}
)

var repertoire = play.Repertoire{
	Config: sim.Config{Nodes: 2, Names: []string{"server", "Ann"}, Budget: sim.Budget{Events: 10_000}},
	Runs:   20,
	Rules: []play.Rule{
		{From: "retry", Watch: keepsPinging, Says: retries},
		{From: "stop", Watch: stopsAtPong, Says: stops},
	},
	Scenarios: []play.Scenario{
		{Name: "answer", Points: 40, Play: answer, Expect: "The Server answers every Ping by sending one Pong with the same Number to the sender."},
		{Name: "retry", Points: 30, Play: retry, Expect: retries},
		{Name: "stop", Points: 30, Play: stop, Expect: stops},
	},
}

// answer lets two scripted clients ping the student's Server. One of them retries a Ping.
func answer(s *play.Stage) *play.Problem {
	s.Config.Nodes, s.Config.Names = 3, []string{"server", "Ann", "Ben"}
	s.Student = ServerID
	s.Talk("Server", &play.Cast{})
	clients := s.Others()
	first, second := 2+s.Rand.IntN(50), 60+s.Rand.IntN(40)
	expectPong(s, clients[0], first, "silent")
	expectPong(s, clients[1], second, "silent")
	expectPong(s, clients[1], second, "ignores a retry")
	expectPong(s, clients[0], 1, "silent")
	expectPong(s, clients[0], largeNumber+first, "silent")
	return s.Problem
}

// expectPong sends a Ping to the Server and judges its reaction. silence is the symptom if there is none.
func expectPong(s *play.Stage, from sim.ID, number int, silence string) {
	if s.Failed() {
		return
	}
	before := len(s.Events())
	s.Say(from, ServerID, Ping{number})
	s.Run(shortestWait)
	sent := sentBy(ServerID, s.Events()[before:])
	name := s.Trace().Name
	switch {
	case len(sent) == 0:
		s.Report(play.Wrong(s.Now(), silence, "%s sent a Ping with the number %d, but the server did not answer.", name(from), number).Blame(ServerID, play.LastStep))
	case len(sent) > 1:
		s.Report(wrongAt(sent[1], "several", "%s sent one Ping, but the server sent %d messages.", name(from), len(sent)))
	case sent[0].Peer != from:
		s.Report(wrongAt(sent[0], "receiver", "%s sent the Ping, but the server sent its answer to %s.", name(from), name(sent[0].Peer)))
	case sent[0].Value != Pong{number}:
		symptom := "type"
		if _, isPong := sent[0].Value.(Pong); isPong {
			symptom = "number"
			if number >= largeNumber {
				symptom = "large number"
			}
		}
		s.Report(wrongAt(sent[0], symptom, "%s sent %s, but the server answered with %s.", name(from), sim.Show(Ping{number}), sim.Show(sent[0].Value)))
	}
}

// retry loses every message, so that the Client has to keep trying. In one run of twenty,
// that takes more than a minute.
func retry(s *play.Stage) *play.Problem {
	openForClient(s)
	if largecase.In(s.Config.Seed, 20) {
		s.Run(time.Minute)
	}
	s.Run(s.Between(3*time.Second, 12*time.Second))
	return nil
}

// stop repairs the network after a while, so that a Pong arrives.
func stop(s *play.Stage) *play.Problem {
	openForClient(s)
	s.Run(s.Between(time.Millisecond, 2*time.Second))
	s.SetLinks(working)
	s.Run(5 * longestWait)
	end := s.Now()
	s.Trial.Until(func(w *sim.World) bool { return w.Now() > end }) // a timer may only have been postponed
	return nil
}

// stopsAtPong requires that the Client sends nothing once it has received a Pong.
func stopsAtPong(s *play.Stage) *play.Problem {
	pong, later := firstPong(s.Events())
	if len(later) == 0 {
		return nil
	}
	symptom := "continues"
	if later[0].Step == pong.Step {
		symptom = "answers the pong"
	}
	return play.Wrong(later[0].At, symptom, "Ann had already received a Pong, but she sent %s.", sim.Show(later[0].Value)).Blame(clientID, pong.Step)
}

// firstPong returns the event in which the Client first receives a Pong, or nil, and what it sends after that.
func firstPong(events []sim.Event) (pong *sim.Event, later []sim.Event) {
	for i, e := range events {
		if _, isPong := e.Value.(Pong); isPong && e.Kind == sim.EventDeliver && e.Node == clientID {
			return &e, sentBy(clientID, events[i:])
		}
	}
	return nil, nil
}

// openForClient starts the student's Client and a scripted server, on a network that loses everything.
func openForClient(s *play.Stage) {
	s.Config.Link = broken
	s.Open(&play.Cast{Answers: func(me, from sim.ID, message any) []play.Line {
		if ping, ok := message.(Ping); ok {
			return []play.Line{{From: me, To: from, Message: Pong(ping)}}
		}
		return nil
	}}, play.As("Client", clientID))
}

// keepsPinging requires that the Client sends Pings to the server at a reasonable pace until a Pong arrives.
func keepsPinging(s *play.Stage) *play.Problem {
	sent, until := sentBy(clientID, s.Events()), s.Now()
	if pong, later := firstPong(s.Events()); pong != nil {
		sent, until = sent[:len(sent)-len(later)], pong.At
	}
	if len(sent) == 0 {
		return play.Wrong(until, "no ping", "Ann never sent a Ping.").Blame(clientID, play.LastStep)
	}
	var previous time.Duration
	for i, e := range sent {
		timerSet := sent[max(i-1, 0)].Step
		switch wait := e.At - previous; {
		case e.Peer != ServerID:
			return wrongAt(e, "receiver", "Ann sent a message to herself instead of to the server.")
		case e.Value != Ping{1}:
			return wrongAt(e, "message", "Ann sent %s instead of %s.", sim.Show(e.Value), sim.Show(Ping{1}))
		case i > 0 && wait < shortestWait:
			return play.Wrong(e.At, "hasty", "Ann retried after only %v, which is too soon to expect a Pong.", wait).Blame(clientID, timerSet)
		case wait > longestWait:
			return play.Wrong(e.At, "slow", "Ann waited %v before she sent a Ping, but the limit is %v.", wait, longestWait).Blame(clientID, timerSet)
		}
		previous = e.At
	}
	switch {
	case until-previous <= longestWait:
		return nil
	case len(sent) == 1:
		return play.Wrong(previous+longestWait, "no retry", "Ann's first Ping was lost, and she did not send another within %v.", longestWait).Blame(clientID, play.LastStep)
	case len(sent) == 2:
		return play.Wrong(previous+longestWait, "one retry", "Ann's first retry was also lost, and she did not send another within %v.", longestWait).Blame(clientID, play.LastStep)
	}
	return play.Wrong(previous+longestWait, "gives up", "Ann sent %d Pings and then stopped, although no Pong had arrived.", len(sent)).Blame(clientID, play.LastStep)
}

// sentBy returns the events in which the process sends a message.
func sentBy(id sim.ID, events []sim.Event) (sent []sim.Event) {
	for _, e := range events {
		if e.Kind == sim.EventSend && e.Node == id {
			sent = append(sent, e)
		}
	}
	return sent
}

// wrongAt returns a problem that blames an event.
func wrongAt(e sim.Event, kind, format string, args ...any) *play.Problem {
	return play.Wrong(e.At, kind, format, args...).Blame(e.Node, e.Step)
}
