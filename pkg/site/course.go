package site

import (
	"cmp"
	_ "embed"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/exercise/release"
	"github.com/faultline-go/faultline/pkg/jupyter"
	"github.com/faultline-go/faultline/pkg/notebook"
)

//go:embed about.md
var about []byte

// Class says which exercises a site has beside all notebooks, and what they are worth.
type Class struct {
	Exercises []*exercise.Exercise
	Points    release.Points
}

// listedExercise is what the buttons of the page know of an exercise.
type listedExercise struct {
	Name    string   `json:"name"`
	Title   string   `json:"title"`
	Path    string   `json:"path"`
	Points  int      `json:"points"`
	Hints   []string `json:"hints"`
	Verdict string   `json:"verdict"` // a cell that makes all checks
}

// writeCourse writes what students find in the page, as a class is given it.
func writeCourse(h jupyter.Home, dir string, class Class) ([]listedExercise, error) {
	files, err := release.Notebooks(h.Course(), "notebooks")
	if err != nil {
		return nil, err
	}
	for path, data := range files {
		if err := write(filepath.Join(dir, path), data); err != nil {
			return nil, err
		}
	}
	listed := []listedExercise{}
	for _, e := range class.Exercises {
		data, err := release.Original(h.Root, e)
		if err == nil {
			data, err = class.Points.Apply(e, data)
		}
		if err != nil {
			return nil, err
		}
		n, err := notebook.Parse(data)
		if err != nil {
			return nil, err
		}
		path := release.ExerciseDir + "/" + e.Name + release.NotebookFile
		listed = append(listed, listedExercise{e.Name, e.Title, path, cmp.Or(class.Points[e.Name], e.Max()), append([]string{}, e.Hints...), verdictCell(n)})
		if err := write(filepath.Join(dir, path), data); err != nil {
			return nil, err
		}
	}
	return listed, write(filepath.Join(dir, "about-this-page.md"), about)
}

// checkName fits the names of checks in a graded cell.
var checkName = regexp.MustCompile(`"[\w-]+"`)

// verdictCell joins the graded cells of an exercise into one that shows one card. It
// prints which checks come next, so that page/buttons.js can name one that never ends.
func verdictCell(n *notebook.Notebook) string {
	var b strings.Builder
	b.WriteString(`import faultlineCheck "` + jupyter.Module + `/pkg/check"
import faultlineFmt "fmt"
%%
var faultlineAll faultlineCheck.Report
faultlineAdd := func(r faultlineCheck.Report) {
	faultlineAll.Exercise, faultlineAll.Results = r.Exercise, append(faultlineAll.Results, r.Results...)
}
`)
	for _, cell := range n.CodeCells() {
		if g, _ := cell.Grading(); g != nil && g.Grade { // release has refused what is malformed
			_, body, _ := strings.Cut(cell.Source, "%%\n")
			fmt.Fprintf(&b, "faultlineFmt.Println(%q)\n", "faultline checks "+strings.Join(checkName.FindAllString(body, -1), " or "))
			fmt.Fprintf(&b, "{\n%s\n}\n", strings.ReplaceAll(body, "nb.Card(", "faultlineAdd("))
		}
	}
	return b.String() + "nb.Card(faultlineAll)"
}
