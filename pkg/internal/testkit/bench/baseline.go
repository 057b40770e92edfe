package bench

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"regexp"
)

// A budget in seconds measures the host as much as the code. The step cell-cost of .ci/full
// therefore runs the latest release's benchmarks first, with this package in place of its own.
// These variables name the file to which that run writes its costs, and from which ours reads them.
const (
	recordVariable   = "FAULTLINE_RECORD_COSTS"
	baselineVariable = "FAULTLINE_RELEASED_COSTS"
)

// cellNumber is left out of a cost's name, because the cells of a lesson change between releases.
var cellNumber = regexp.MustCompile(`^cell \d+`)

func costName(t Reporter, what string) string {
	return t.Name() + ": " + cellNumber.ReplaceAllString(what, "a cell")
}

func readCosts(path string) (map[string]float64, error) {
	costs := map[string]float64{}
	data, err := os.ReadFile(path)
	if err != nil {
		return costs, err
	}
	return costs, json.Unmarshal(data, &costs)
}

// recordCost adds a figure to the file. Of several with one name, it keeps the highest.
func recordCost(path, name string, figure float64) error {
	costs, err := readCosts(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	costs[name] = max(costs[name], figure)
	data, err := json.Marshal(costs)
	if err != nil {
		return err
	}
	return os.WriteFile(path, data, 0o644)
}

// releasedCost returns the latest release's figure in this run, or 0 if there is none.
func releasedCost(t Reporter, what string) float64 {
	path := os.Getenv(baselineVariable)
	if path == "" {
		return 0
	}
	costs, err := readCosts(path)
	if err != nil {
		t.Errorf("the latest release's costs cannot be read: %v", err)
	}
	return costs[costName(t, what)]
}
