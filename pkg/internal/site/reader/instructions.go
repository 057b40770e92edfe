package reader

import "regexp"

const editNote = `<p class="edit-note">On this page, the cells have already run, so you can read on. ` +
	`To change a cell and run it again, press <b>Edit</b> below its code, which opens it in the lab.</p>`

var (
	passagePattern = regexp.MustCompile(`(?s)<p>.*?</p>|<ul>.*?</ul>`)
	asksToEdit     = regexp.MustCompile(`(?s)<strong>Try it:</strong>.*<code>`)
	asksToRun      = regexp.MustCompile(`<kbd>Shift</kbd>\+<kbd>Enter</kbd>`)
)

// withEditNotes tells the reader of a page how to follow a text that was written for the lab.
// It adds a note below each invitation that quotes code, and wherever the keys that run a cell are named.
func withEditNotes(text string) string {
	return passagePattern.ReplaceAllStringFunc(text, func(passage string) string {
		if asksToEdit.MatchString(passage) || asksToRun.MatchString(passage) {
			return passage + editNote
		}
		return passage
	})
}
