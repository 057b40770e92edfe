//go:build !windows

package cli

import (
	"fmt"
	"html"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
	"github.com/faultline-go/faultline/pkg/nb"
)

const solutionOffer = "Compare your code with our solution in %s"

// offerSolution names our solution once a student's own notebook has full marks, if the folder has it.
func offerSolution(w io.Writer, h setup.Home, r verdict.Verdict) {
	path := solutionOf(h, r.Exercise)
	if !r.Full() || !isOwn(h, workPaths(h), r) || path == "" {
		return
	}
	if !nb.InNotebook() {
		fmt.Fprintf(w, "  "+solutionOffer+"\n", fromHere(filepath.Join(h.Course(), path)))
		return
	}
	text := fmt.Sprintf(solutionOffer+".", path)
	nb.Output{"text/plain": text, "text/html": "<p>" + html.EscapeString(text) + "</p>", live.SolutionMIME: path}.Show()
}

// solutionOf returns the path of our solution in the course's folder, or "" if the folder has none.
func solutionOf(h setup.Home, name string) string {
	path := filepath.Join(release.Solutions, name+release.NotebookFile)
	if !isSolution(filepath.Join(h.Course(), path)) {
		return ""
	}
	return path
}

// isSolution reports whether a notebook marks code as the solution. A student may keep
// other notebooks under the same name, and the quiz has no code to compare.
func isSolution(path string) bool {
	n, err := notebook.Read(path)
	return err == nil && slices.ContainsFunc(n.CodeCells(), func(c *notebook.Cell) bool {
		return slices.ContainsFunc(strings.Split(c.Source, "\n"), handout.SolutionMarker.MatchString)
	})
}
