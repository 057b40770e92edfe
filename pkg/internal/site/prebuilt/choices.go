package prebuilt

import (
	"encoding/json"
	"maps"
	"slices"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// choice is the data of a control that nb.Choice shows.
type choice struct {
	Kind, Label string
	Options     []string
}

func (c choice) equal(other choice) bool {
	return c.Label == other.Label && slices.Equal(c.Options, other.Options)
}

// onlyChoices returns the choices among a cell's outputs, or nil if any other output needs the program.
func onlyChoices(outputs []*notebook.Output) (choices []choice) {
	for _, o := range outputs {
		if !needsProgram(o) {
			continue
		}
		var c choice
		if json.Unmarshal([]byte(o.String(live.ControlMIME)), &c) != nil || c.Kind != "choice" {
			return nil
		}
		choices = append(choices, c)
	}
	return choices
}

// combinations returns every way to pick one option of each choice, or nil if there are more than mostAnswers.
func combinations(choices []choice) []map[string]string {
	all := []map[string]string{{}}
	for _, c := range choices {
		var longer []map[string]string
		for _, earlier := range all {
			for _, option := range c.Options {
				values := maps.Clone(earlier)
				values[c.Label] = option
				longer = append(longer, values)
			}
		}
		if len(longer) > mostAnswers {
			return nil
		}
		all = longer
	}
	return all
}
