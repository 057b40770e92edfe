package course

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise/coin/wallet"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
)

// The last code cell runs every role in a cluster, and adds nothing to the submission.
func TestNodeExercisesEndWithACluster(t *testing.T) {
	for _, e := range Exercises {
		if len(e.Roles) == 0 || e == wallet.Exercise { // the project has its own ending
			continue
		}
		n, err := notebook.Read(filepath.Join("..", "..", layout.Blank, e.Name+".ipynb"))
		if err != nil {
			t.Fatal(err)
		}
		cells := n.CodeCells()
		last := cells[len(cells)-1].Source
		wanted := []string{"nb.Cluster(", "exercise.Live(", "Goal:", "Caption:"}
		roles := e.Roles
		if shape := e.Cluster; shape.ServerRole != "" {
			roles = []string{shape.ServerRole, shape.ClientRole}
		}
		for _, role := range roles {
			wanted = append(wanted, "new("+role+")")
		}
		for _, text := range wanted {
			if !strings.Contains(last, text) {
				t.Errorf("%s: the last code cell lacks %s", e.Name, text)
			}
		}
		if !strings.Contains(last, "Properties:") && !strings.Contains(last, "Verdicts:") {
			t.Errorf("%s: the cluster judges no property", e.Name)
		}
		if c := program.Read(1, last); len(c.Syntax())+len(c.Units)+len(c.Imports) > 0 {
			t.Errorf("%s: the cluster's cell must parse, and must not declare or import anything, because the grader reads it", e.Name)
		}
	}
}
