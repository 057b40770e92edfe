package warmup

import (
	"errors"
	"fmt"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Recovered reports whether a message has been lost and the Client has received a Pong.
func Recovered(w *sim.World) bool {
	pong, _ := firstPong(w.EventsFrom(0))
	return pong != nil && w.Stats().Lost > 0
}

// Stops returns an error if the Client has sent a message after it received a Pong.
func Stops(w *sim.World) error {
	if _, later := firstPong(w.EventsFrom(0)); len(later) > 0 {
		return errors.New("the client sent a message after it had received a Pong")
	}
	return nil
}

// Caption says how many messages a process has received.
func Caption(w *sim.World, id sim.ID) string {
	received := 0
	for _, e := range w.EventsFrom(0) {
		if e.Kind == sim.EventDeliver && e.Node == id {
			received++
		}
	}
	return fmt.Sprint(received, " received")
}
