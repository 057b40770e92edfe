package pipeline

import (
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/classroom/folder"
)

// collectWrittenAnswers writes a file for each of the class's own exercises that asks for a text.
func (c *Class) collectWrittenAnswers() {
	for _, own := range c.Material.Own {
		text, unmarked := own.WrittenAnswers(c.Reports)
		name := "answers/" + own.Name + ".txt"
		if text != nil {
			c.files[name] = text
		}
		if unmarked != nil {
			c.Notices.Decide("%s: the written answer in %s is not marked: read it in %s, and enter a bonus in %s, even if it is 0",
				strings.Join(unmarked, ", "), folder.Number(own.Name), c.dir.Path(folder.Out, name), c.request.Course.ByHand.Text)
		}
	}
}
