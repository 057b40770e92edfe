//go:build !windows

package cli

import (
	"fmt"
	"html"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise/release"
	"github.com/faultline-go/faultline/pkg/grade"
	"github.com/faultline-go/faultline/pkg/internal/classroom/leak"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/jupyter"
	"github.com/faultline-go/faultline/pkg/nb"
	"github.com/faultline-go/faultline/pkg/notebook"
)

// offerSolution names our solution once a student's own notebook has full marks, if the folder has it.
func offerSolution(w io.Writer, h jupyter.Home, r grade.Report) {
	path := filepath.Join(release.Solutions, r.Exercise+release.NotebookFile)
	if !r.Full() || !isOwn(h, workPaths(h), r) || !isSolution(filepath.Join(h.Course(), path)) {
		return
	}
	const offer = "Compare your code with our solution in %s"
	if !nb.InNotebook() {
		fmt.Fprintf(w, "  "+offer+"\n", fromHere(filepath.Join(h.Course(), path)))
		return
	}
	text := fmt.Sprintf(offer+".", path)
	nb.Output{"text/plain": text, "text/html": "<p>" + html.EscapeString(text) + "</p>", live.SolutionMIME: path}.Show()
}

// isSolution reports whether a notebook marks code as the solution. A student may keep
// other notebooks under the same name, and the quiz has no code to compare.
func isSolution(path string) bool {
	n, err := notebook.Read(path)
	return err == nil && slices.ContainsFunc(n.CodeCells(), func(c *notebook.Cell) bool {
		return slices.ContainsFunc(strings.Split(c.Source, "\n"), leak.Marker.MatchString)
	})
}
