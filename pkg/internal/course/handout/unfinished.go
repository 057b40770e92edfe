package handout

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

var placeholder = regexp.MustCompile(`\bTODO\b`)

// Unfinished returns why an exercise cannot be handed out yet, or "". It takes the folder of
// the exercise's package, and the notebook that students would get.
func Unfinished(dir string, blank *notebook.Notebook) string {
	for i, c := range blank.Cells {
		if c.Type == notebook.Markdown && placeholder.MatchString(c.Source) {
			return fmt.Sprintf("the text in cell %d of its solution still says TODO", i+1)
		}
	}
	for _, f := range [][2]string{{"answers.json", "{}"}, {"mistakes.json", "[]"}} {
		if data, _ := os.ReadFile(filepath.Join(dir, f[0])); string(bytes.TrimSpace(data)) == f[1] {
			return fmt.Sprintf("validate has not yet filled its %s", f[0])
		}
	}
	return ""
}

// listFile lists the program's exercises.
const listFile = "pkg/course/course.go"

// Withdraw removes an exercise's package from a copy of the sources, together with the two
// lines that new-exercise has added to the list of exercises. The package is at a path
// within the module. It stays if anything else needs it.
func Withdraw(dir, module, pkg string) error {
	list, err := os.ReadFile(filepath.Join(dir, listFile))
	if err != nil {
		return err
	}
	imported := `"` + path.Join(module, pkg)
	list = bytes.Replace(list, []byte("\t"+imported+"\"\n"), nil, 1)
	list = bytes.Replace(list, []byte("\t"+path.Base(pkg)+".Exercise,\n"), nil, 1)
	isNeeded := regexp.MustCompile(`\b` + regexp.QuoteMeta(path.Base(pkg)) + `\.\w+,`).Match(list)
	err = layout.Walk(os.DirFS(dir), "pkg", func(name string, _ fs.DirEntry) error {
		if path.Ext(name) != ".go" || path.Dir(name) == pkg {
			return nil
		}
		source, err := os.ReadFile(filepath.Join(dir, name))
		if name == listFile {
			source = list
		}
		isNeeded = isNeeded || bytes.Contains(source, []byte(imported+`"`)) || bytes.Contains(source, []byte(imported+"/"))
		return err
	})
	if err != nil || isNeeded {
		return err
	}
	if err := os.WriteFile(filepath.Join(dir, listFile), list, 0o644); err != nil {
		return err
	}
	return os.RemoveAll(filepath.Join(dir, pkg))
}
