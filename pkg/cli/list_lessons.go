//go:build !windows

package cli

import (
	"cmp"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/course/update"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

type listedNotebook struct {
	Path  string `json:"path"`
	Title string `json:"title"`
	// Bets are those of the published lesson, and Record has the reader's own, by question.
	Bets   []release.Bet  `json:"bets,omitzero"`
	Record map[string]any `json:"record,omitempty"`
	// IsOwn says that the course has not published the notebook. CopyOf is the lesson that it was made from.
	IsOwn  bool   `json:"isOwn,omitempty"`
	CopyOf string `json:"copyOf,omitempty"`
}

// listLessons lists the notebooks among the lessons. A folder that has no originals,
// such as an unpacked ZIP file, can only take its own lessons for the published ones.
func (i *inventory) listLessons(h setup.Home) {
	commits, hasOriginals := originalCommits(h.Root), false
	for _, name := range layout.LessonsIn(os.DirFS(h.Course())) {
		n := i.read(h, name)
		if n == nil {
			continue
		}
		listed := listedNotebook{Path: name, Title: n.Title(), Record: betsIn(n)}
		_, published := readOriginal(h, commits, name)
		listed.Bets, listed.IsOwn = release.Bets(cmp.Or(published, n)), published == nil
		hasOriginals = hasOriginals || published != nil
		i.Notebooks = append(i.Notebooks, listed)
	}
	unmarked := slices.Clone(i.Notebooks)
	for k, n := range unmarked {
		if !n.IsOwn {
			continue
		}
		n.CopyOf = copiedLesson(n, unmarked)
		if n.IsOwn = hasOriginals || n.CopyOf != ""; n.IsOwn {
			n.Bets, n.Record = nil, nil
		}
		i.Notebooks[k] = n
	}
}

// betsIn returns the bets and goals that are stored in a notebook. An update moves those on
// reworded questions to a text, where they count unless a code cell has the same question.
func betsIn(n *notebook.Notebook) map[string]any {
	record := map[string]any{}
	for _, cell := range slices.Concat(n.Cells, n.CodeCells()) {
		bets, _ := cell.Metadata[update.BetsKey].(map[string]any)
		maps.Copy(record, bets)
	}
	return record
}

// copiedLesson returns the path of the lesson whose name a notebook's name extends,
// or else of the only published lesson with its title. It returns "" if there is neither.
func copiedLesson(n listedNotebook, lessons []listedNotebook) string {
	var withTitle []string
	for _, lesson := range slices.Backward(lessons) { // a lesson is listed after its "-Copy1"
		if lesson.Path != n.Path && strings.HasPrefix(n.Path, strings.TrimSuffix(lesson.Path, release.NotebookFile)) {
			return lesson.Path
		}
		if lesson.Title == n.Title && !lesson.IsOwn {
			withTitle = append(withTitle, lesson.Path)
		}
	}
	if len(withTitle) != 1 {
		return ""
	}
	return withTitle[0]
}
