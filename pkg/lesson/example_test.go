package lesson_test

import (
	"fmt"
	"time"

	"github.com/faultline-go/faultline/pkg/chart"
	"github.com/faultline-go/faultline/pkg/lesson"
	"github.com/faultline-go/faultline/pkg/sim"
)

// How many of 100 messages arrive, as the loss grows? In a notebook, nb.Show shows the picture.
func ExampleSpread() {
	var sender lesson.Sender
	for range 100 {
		sender = append(sender, lesson.Send{To: 1, Message: "hello"})
	}
	arrived := lesson.Spread(lesson.Range(0, 0.8, 0.2), 20, func(loss float64, seed uint64) float64 {
		c := sim.Config{Nodes: 2, Seed: seed, Link: sim.Link{Loss: loss}}
		w := lesson.Run(c, time.Second, lesson.Nodes(sender, lesson.Idle{}))
		return float64(w.Stats().Delivered)
	})
	picture := chart.Lines(lesson.Spec("What arrives", "loss", "messages", "seeds 1 to 20"), arrived)

	fmt.Printf("%s: %.0f at a loss of %v\n", picture.Title(), arrived.Y, arrived.X)
	// Output: What arrives: [100 79 59 39 19] at a loss of [0 0.2 0.4 0.6 0.8]
}

// How far does a clock drift in a day?
func ExampleWatch() {
	c := sim.Config{Nodes: 1, Clock: sim.Drift(50 * sim.PPM)}
	w := lesson.Run(c, 0, lesson.Nodes(lesson.Idle{}))
	ahead := lesson.Watch(w, lesson.Range(0, 24, 6), time.Hour, func() float64 {
		return (w.ClockOf(0) - w.Now()).Seconds()
	})
	picture := chart.Lines(lesson.Spec("A fast clock", "hours", "seconds ahead", "50 ppm"), ahead)

	fmt.Printf("%s: %.2f after %v hours\n", picture.Title(), ahead.Y, ahead.X)
	// Output: A fast clock: [0.00 1.08 2.16 3.24 4.32] after [0 6 12 18 24] hours
}
