package recognise

import (
	"encoding/json"
	"errors"
)

// WrongFile explains what to hand in instead, if a file is one that the lab saves besides notebooks.
// Otherwise it returns nil. The data must be UTF-8.
func WrongFile(data []byte) error {
	const instead = "the file to hand in is the exercise's notebook (.ipynb), from File → Download"
	var backup struct {
		Format int `json:"faultline_work"`
	}
	switch {
	case json.Unmarshal(data, &backup) == nil && backup.Format > 0:
		return errors.New("it is the backup from Save all my work, which cannot be graded: " + instead)
	case HasCheck(string(data)):
		return errors.New("it is a script or text exported from a notebook, which cannot be graded: " + instead)
	}
	return nil
}
