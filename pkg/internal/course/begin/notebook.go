package begin

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// notebook is the solution notebook, made of a template in which a line
// "=== KIND ARGUMENT" begins each cell but the first.
func (f filled) notebook(kind string) ([]byte, error) {
	begin, err := f.execute(kind + ".md")
	if err != nil {
		return nil, err
	}
	end, err := f.execute("end.md")
	if err != nil {
		return nil, err
	}
	n := &notebook.Notebook{FormatMinor: 5, Metadata: map[string]any{
		"faultline":  map[string]any{"exercise": f.Name},
		"kernelspec": map[string]any{"display_name": "Go (gonb)", "language": "go", "name": "gonb"},
		"language_info": map[string]any{"codemirror_mode": "", "file_extension": ".go", "mimetype": "text/x-go", "name": "go",
			"nbconvert_exporter": "", "pygments_lexer": "go"},
	}}
	for i, part := range strings.Split("markdown\n"+string(begin)+string(end), "\n=== ") {
		head, text, _ := strings.Cut(part, "\n")
		n.Cells = append(n.Cells, f.cell(i, strings.Fields(head), strings.TrimSpace(text)))
	}
	return n.Bytes()
}

func (f filled) cell(i int, head []string, text string) *notebook.Cell {
	c := &notebook.Cell{Type: notebook.Code, ID: fmt.Sprintf("%s-%d", head[0], i), Source: text, Metadata: map[string]any{}}
	switch head[0] {
	case "markdown":
		c.Type = notebook.Markdown
	case "cluster":
		c.Metadata["jupyter"] = map[string]any{"source_hidden": true}
	case "solution":
		c.ID = head[1]
		c.SetGrading(&notebook.Grading{SchemaVersion: 3, GradeID: head[1], Solution: true})
	case "check":
		points, _ := strconv.ParseFloat(head[1], 64)
		c.ID = f.Package + "-check"
		c.SetGrading(&notebook.Grading{SchemaVersion: 3, GradeID: c.ID, Grade: true, Locked: true, Points: points})
	}
	return c
}
