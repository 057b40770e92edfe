package course

import (
	"cmp"
	"slices"

	"github.com/faultline-go/faultline/pkg/exercise"
)

// The commands read these fields directly, so their defaults are filled in here.
func init() {
	// A new exercise is appended to the list, wherever its name belongs.
	slices.SortFunc(Exercises, func(a, b *exercise.Exercise) int { return cmp.Compare(a.Name, b.Name) })
	for _, e := range Exercises {
		complete(e)
	}
}

func complete(e *exercise.Exercise) {
	e.Lesson = cmp.Or(e.Lesson, e.Name[:min(2, len(e.Name))])
	e.Cluster.Servers = cmp.Or(e.Cluster.Servers, 5)
}
