package reader

import "regexp"

const editNote = `<p class="edit-note">On this page, the cells have already run. To change a cell and run it again, ` +
	`press <b>Edit</b> below its code, which opens it in the lab.</p>`

var (
	passagePattern = regexp.MustCompile(`(?s)<p>.*?</p>|<ul>.*?</ul>`)
	saysWhere      = regexp.MustCompile(`plain web page|In the lab,`) // such a text needs no note
	asksToEdit     = regexp.MustCompile(`(?s)<strong>Try it:</strong>.*<code>`)
	asksToRun      = regexp.MustCompile(`<kbd>Shift</kbd>\+<kbd>Enter</kbd>|\b[Rr]un (the|this|that|its|both) (\w+ )?cells?\b`)
)

// instructions tells the reader of one page how to follow a text that was written for the lab.
type instructions struct{ explained bool }

// explain adds a note below each invitation that quotes code. A request to run a cell gets the
// note only if the page has none yet, because the cell's result is already there.
func (in *instructions) explain(text string) string {
	return passagePattern.ReplaceAllStringFunc(text, func(passage string) string {
		if saysWhere.MatchString(passage) {
			return passage
		}
		if !asksToEdit.MatchString(passage) && (in.explained || !asksToRun.MatchString(passage)) {
			return passage
		}
		in.explained = true
		return passage + editNote
	})
}
