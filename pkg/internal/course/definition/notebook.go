package definition

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// notebook returns the students' notebook, with or without the solution. It is built from nothing,
// because the author's outputs and metadata may hold the solution, as a debugger's recording does.
func (d *Definition) notebook(solved bool) *notebook.Notebook {
	n := &notebook.Notebook{FormatMinor: 5, Metadata: map[string]any{
		"kernelspec":    map[string]any{"display_name": "Go (gonb)", "language": "go", "name": "gonb"},
		"language_info": map[string]any{"file_extension": ".go", "mimetype": "text/x-go", "name": "go"},
	}}
	for _, c := range d.cells {
		if c.isForChecks && c.check == nil {
			continue
		}
		made := &notebook.Cell{Type: c.Type, ID: cmp.Or(c.ID, fmt.Sprint("cell-", c.number)), Metadata: map[string]any{}}
		made.Source = strings.ReplaceAll(strings.Join(c.blank, "\n"), "\n"+removed, "")
		if solved && c.code != nil {
			made.Source, made.ExecutionCount = strings.Join(c.solved, "\n"), c.number
		}
		switch view, _ := c.Metadata["jupyter"].(map[string]any); {
		case c.check != nil:
			made.Source = d.checkSource(c.check.Name)
			made.SetGrading(&notebook.Grading{GradeID: made.ID, Grade: true, Locked: true, Points: float64(c.check.Points)})
		case c.isAnswer && c.code != nil:
			made.SetGrading(&notebook.Grading{GradeID: made.ID, Solution: true})
		case !c.isAnswer && view["source_hidden"] == true:
			made.Metadata["jupyter"] = map[string]any{"source_hidden": true}
		}
		keepAttachments(c.Cell, made)
		n.Cells = append(n.Cells, made)
	}
	n.Metadata["faultline"] = map[string]any{
		"exercise": d.Exercise.Name, textsKey: textTags(n),
		givenKey: d.given.stamp(), declarationsKey: d.stampedTags(),
	}
	return n
}

// noted returns what a notebook's metadata says about the version that was handed out.
func noted(n *notebook.Notebook, key string) string {
	ours, _ := n.Metadata["faultline"].(map[string]any)
	text, _ := ours[key].(string)
	return text
}

func (d *Definition) checkSource(name string) string {
	arguments := ""
	for _, a := range d.asked {
		if a.isNode {
			arguments += "new(" + a.name + "), "
		} else {
			arguments += a.name + ", "
		}
	}
	return fmt.Sprintf("%%%%\nnb.Card(%s.Check(%s%q))", d.packageName(), arguments, name)
}

// keepAttachments copies the pasted pictures that the remaining text shows.
func keepAttachments(from, to *notebook.Cell) {
	all, _ := from.Extra["attachments"].(map[string]any)
	shown := maps.Clone(all)
	maps.DeleteFunc(shown, func(name string, _ any) bool {
		return !strings.Contains(to.Source, "attachment:"+name) && !strings.Contains(to.Source, "attachment:"+url.PathEscape(name))
	})
	if len(shown) > 0 {
		to.Extra = map[string]any{"attachments": shown}
	}
}
