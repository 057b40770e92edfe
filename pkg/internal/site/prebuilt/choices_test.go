package prebuilt

import (
	"fmt"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestOnlyChoices(t *testing.T) {
	output := func(mime, data string) *notebook.Output { return &notebook.Output{Data: map[string]any{mime: data}} }
	rule := output(live.ControlMIME, `{"kind": "choice", "label": "rule", "options": ["a", "b"]}`)
	for name, test := range map[string]struct {
		beside *notebook.Output
		want   int
	}{
		"a choice":       {rule, 2},
		"a recorded run": {output(live.ClusterMIME, `{"recording": {}}`), 1},
		"a bet":          {output(live.SceneMIME, `{"bet": {}}`), 1},
		"a slider":       {output(live.ControlMIME, `{"kind": "slider"}`), 0},
		"a live cluster": {output(live.ClusterMIME, `{"key": "cluster 1"}`), 0},
		"a scene":        {output(live.SceneMIME, `{}`), 0},
	} {
		if got := onlyChoices([]*notebook.Output{rule, test.beside}); len(got) != test.want {
			t.Errorf("beside %s, the choices are %v, want %d", name, got, test.want)
		}
	}
}

func TestCombinations(t *testing.T) {
	a, b := choice{Label: "a", Options: []string{"1", "2"}}, choice{Label: "b", Options: []string{"x", "y"}}
	const want = "[map[a:1 b:x] map[a:1 b:y] map[a:2 b:x] map[a:2 b:y]]"
	if got := fmt.Sprint(combinations([]choice{a, b})); got != want {
		t.Errorf("the combinations are %s, want %s", got, want)
	}
	b.Options = make([]string, mostAnswers/2+1)
	if got := combinations([]choice{a, b}); got != nil {
		t.Errorf("there are %d combinations, want none above the limit", len(got))
	}
}
