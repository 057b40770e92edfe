package reader

import (
	"encoding/json"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/viewer/frontend"
)

// coursePath is a path through the course.
type coursePath struct {
	Title, Time, Text string
	Steps             []string // the notebooks, in order
}

// readPaths reads the paths that the lab's home page also offers.
func (w *writer) readPaths() error {
	data, err := os.ReadFile(filepath.Join(w.Home.Root, frontend.Dir, "components/home/paths.json"))
	if err != nil {
		return err
	}
	return json.Unmarshal(data, &w.paths)
}

// listed is a lesson or an exercise, as the script of the root page needs it (see Inventory in host.d.ts).
type listed struct {
	Path  string        `json:"path"`
	Title string        `json:"title"`
	Name  string        `json:"name,omitempty"` // of an exercise
	Bets  []release.Bet `json:"bets,omitzero"`  // of a lesson
}

// listing returns the course for the script that shows the reader's progress on the root page.
func (w *writer) listing(links []exerciseLink) map[string]any {
	lessons, exercises, addresses := []listed{}, []listed{}, map[string]string{}
	for _, l := range w.lessons {
		lessons = append(lessons, listed{Path: l.path, Title: l.Title, Bets: release.Bets(l.notebook)})
		addresses[l.path] = w.address(l.path)
	}
	for _, e := range links {
		name := pageName(path.Base(e.path))
		number, _, _ := strings.Cut(name, "-")
		title := strings.TrimLeft(strings.TrimPrefix(e.Title, number), " ·")
		exercises = append(exercises, listed{Path: e.path, Title: title, Name: name})
		addresses[e.path] = e.Address
	}
	return map[string]any{"notebooks": lessons, "exercises": exercises, "addresses": addresses}
}

// shortPath returns the steps of the short path that this site has.
func (w *writer) shortPath(exercises []exerciseLink) (steps []listed) {
	for _, path := range w.paths.Short.Steps {
		if l := w.lesson(path); l != nil {
			steps = append(steps, listed{Path: path, Title: l.Title})
		} else if i := slices.IndexFunc(exercises, func(e exerciseLink) bool { return e.path == path }); i >= 0 {
			steps = append(steps, listed{Path: path, Title: "Exercise " + exercises[i].Title})
		}
	}
	return steps
}
