package grade

import (
	"path/filepath"

	"github.com/faultline-go/faultline/pkg/internal/recognise"
	"github.com/faultline-go/faultline/pkg/internal/saved"
)

// wrongFile applies [recognise.WrongFile] to the file at a path.
func wrongFile(path string) error {
	data, _, _ := content(path) // a file that cannot be read is not recognised
	data, _ = saved.Text(data)
	return recognise.WrongFile(data)
}

// mostOpened limits the files of one student that are opened. Whoever has more has handed in a
// whole copy of the course.
const mostOpened = 100

// explainWrongFiles gives each [wrongFile] its problem, unless its student has a notebook beside it.
func explainWrongFiles(found []finding) {
	place := func(f finding) [2]string { return [2]string{f.submission.Student, filepath.Dir(f.path)} }
	hasNotebook, files := map[[2]string]bool{}, map[string]int{}
	for _, f := range found {
		hasNotebook[place(f)] = hasNotebook[place(f)] || f.isNotebook()
		files[f.submission.Student]++
	}
	for i, f := range found {
		if !f.Beside || f.empty || hasNotebook[place(f)] || files[f.submission.Student] > mostOpened {
			continue
		}
		if err := wrongFile(f.path); err != nil {
			found[i].problem = err.Error()
		}
	}
}
