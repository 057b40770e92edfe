package begin

import (
	"fmt"
	"go/format"
	"os"
	"path/filepath"
	"strings"
)

// listFile is where the program's exercises are listed.
var listFile = filepath.Join("pkg", "course", "course.go")

// listed is the list with the new exercise at its end.
func (f filled) listed(root string) (file, error) {
	data, err := os.ReadFile(filepath.Join(root, listFile))
	if err != nil {
		return file{}, fmt.Errorf("the list of exercises cannot be read: %w", err)
	}
	text := string(data)
	for _, add := range []struct{ before, line string }{
		{"\n)\n", fmt.Sprintf("\t%q\n", f.Import)},
		{"\n}\n", fmt.Sprintf("\t%s.Exercise,\n", f.Package)},
	} {
		at := strings.Index(text, add.before)
		if strings.Contains(text, add.line) || at < 0 {
			return file{}, fmt.Errorf("%s cannot be added to %s: is it there already?", f.Name, listFile)
		}
		text = text[:at+1] + add.line + text[at+1:]
	}
	made, err := format.Source([]byte(text))
	if err != nil {
		return file{}, fmt.Errorf("%s: %w", listFile, err)
	}
	return file{listFile, made}, nil
}
