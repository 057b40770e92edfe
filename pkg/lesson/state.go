package lesson

import (
	"iter"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Outputs yields the outputs of type T in a world or a simtest.State, each with its value:
//
//	for out, entry := range lesson.Outputs[Entry](s) {
func Outputs[T any](s interface{ Outputs() []sim.Out }) iter.Seq2[sim.Out, T] {
	return func(yield func(sim.Out, T) bool) {
		outputs := s.Outputs()
		for i := range outputs { // a property runs after every event, and copying each output would slow it down
			if value, is := outputs[i].Value.(T); is && !yield(outputs[i], value) {
				return
			}
		}
	}
}

// Running yields the nodes of type T among the first n processes of a world or a simtest.State.
// That leaves out crashed nodes, and those that a wrapper has made Byzantine.
func Running[T any](s interface{ Node(sim.ID) sim.Node }, n int) iter.Seq2[sim.ID, T] {
	return func(yield func(sim.ID, T) bool) {
		for id := range sim.ID(n) {
			if node, is := s.Node(id).(T); is && !yield(id, node) {
				return
			}
		}
	}
}
