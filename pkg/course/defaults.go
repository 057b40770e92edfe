package course

import (
	"cmp"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/catalog"
)

// The commands read these fields directly, so their defaults are filled in here.
func init() {
	for _, e := range Exercises {
		complete(e)
	}
}

func complete(e *exercise.Exercise) {
	if entry, ok := catalog.Of(e.Name); ok {
		e.Lesson, e.Added, e.Cluster = entry.Lesson, entry.Added, exercise.Cluster(entry.Cluster)
	}
	e.Lesson = cmp.Or(e.Lesson, e.Name[:min(2, len(e.Name))])
	e.Cluster.Servers = cmp.Or(e.Cluster.Servers, 5)
}
