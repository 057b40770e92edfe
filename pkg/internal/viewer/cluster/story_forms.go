package cluster

import (
	"fmt"
	"strings"
)

// StoryForms returns the title, the story and its details as HTML and as text, by media type.
// They need no script, and do not use the rest of the recording.
func (r *Recording) StoryForms() map[string]string {
	return map[string]string{"text/html": r.storyHTML(), "text/plain": r.storyText()}
}

func (r *Recording) storyText() string {
	lines := []string{r.Title}
	for i, l := range r.Story {
		lines = append(lines, fmt.Sprintf("%d. %s", i+1, l.Text))
	}
	for _, detail := range r.Details {
		lines = append(lines, "- "+detail)
	}
	return strings.Join(lines, "\n")
}

func (r *Recording) storyHTML() string {
	var b strings.Builder
	b.WriteString(`<div style="border-left:4px solid #d55e00;padding:4px 10px;overflow-wrap:anywhere;text-align:left">`)
	fmt.Fprintf(&b, `<b>%s</b><ol style="margin:4px 0;white-space:pre-wrap">`, escape(r.Title))
	for i, l := range r.Story {
		switch {
		case i == len(r.Story)-1:
			fmt.Fprintf(&b, "<li><strong>✗ %s</strong></li>", escape(l.Text))
		case l.Breach:
			fmt.Fprintf(&b, "<li><strong>%s</strong></li>", escape(l.Text))
		default:
			fmt.Fprintf(&b, "<li>%s</li>", escape(l.Text))
		}
	}
	b.WriteString("</ol>")
	if len(r.Details) > 0 {
		b.WriteString("<details><summary>About this run</summary><ul>")
		for _, detail := range r.Details {
			fmt.Fprintf(&b, "<li>%s</li>", escape(detail))
		}
		b.WriteString("</ul></details>")
	}
	return b.String() + "</div>"
}
