package cli

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/committed"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// TestReadmeCharts keeps the README's charts equal to the outputs of the notebooks' cells.
func TestReadmeCharts(t *testing.T) {
	for id, name := range map[string]string{
		"clock-drift":       "04-no-global-clock",
		"message-loss":      "03-unreliable-networks",
		"consensus-latency": "14-consensus-compared",
	} {
		t.Run(id, func(t *testing.T) {
			n, err := notebook.Parse([]byte(readText(t, committed.Lesson(name+".ipynb"))))
			if err != nil {
				t.Fatal(err)
			}
			for _, cell := range n.Cells {
				for _, output := range cell.Outputs {
					if svg := output.String("image/svg+xml"); cell.ID == id && svg != "" {
						wantGenerated(t, "../../docs/pictures/"+id+".svg", svg)
						return
					}
				}
			}
			t.Errorf("notebook %s has no cell with the id %s and a picture", name, id)
		})
	}
}
