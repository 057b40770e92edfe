package cluster

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

// Forms returns a notebook output that plays the recording, by media type: the
// recording itself, a still picture, and a line of text or the story.
func (r *Recording) Forms() map[string]string {
	forms := r.forms(map[string]any{"recording": r})
	if len(r.Story) > 0 {
		maps.Copy(forms, r.StoryForms())
	}
	return forms
}

// Output converts forms to an nb.Output, which this package cannot name.
func Output[O ~map[MIME]string, MIME ~string](forms map[string]string) O {
	output := O{}
	for mime, content := range forms {
		output[MIME(mime)] = content
	}
	return output
}

func (r *Recording) forms(data any) map[string]string {
	encoded, _ := json.Marshal(data) // plain data, which always encodes
	return map[string]string{"image/svg+xml": r.Still(), "text/plain": r.Summary(), live.ClusterMIME: string(encoded)}
}

// Summary describes the recording in a line.
func (r *Recording) Summary() string {
	var names []string
	for _, p := range r.Processes {
		names = append(names, p.Name)
	}
	text := fmt.Sprintf("%s: %s.", strings.TrimRight(cmp.Or(r.Title, "A cluster"), ".?!"), strings.Join(names, ", "))
	if r.Goal != "" {
		text += " " + r.Goal
	}
	if r.Failure != nil && !r.Failure.Stated {
		text += " " + r.Failure.Text
	}
	return text
}
