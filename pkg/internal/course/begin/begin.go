// Package begin starts a new exercise: [New] writes its package, its solution
// notebook, a right and a wrong version and a test, with a small task that
// works, to be replaced by the real one step by step.
package begin

import (
	"bytes"
	"embed"
	"errors"
	"fmt"
	"go/format"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"text/template"
	"unicode"
	"unicode/utf8"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
)

//go:embed template
var templates embed.FS

// Plan is what a new exercise is to be.
type Plan struct {
	// Name is that of its notebooks: a notebook's number, a letter, and words,
	// such as "13f-eclipse-attack".
	Name string
	// Title is the first heading. Empty: made of the name.
	Title string
	// Function makes it a Function exercise instead of a Node exercise.
	Function bool
}

var nameForm = regexp.MustCompile(`^\d\d[a-z]-[a-z][a-z0-9]*(-[a-z0-9]+)*$`)

// filled is what the templates are given.
type filled struct {
	Name, Number, Title, Package, Import string
	Function                             bool
}

func (p Plan) fill() (filled, error) {
	if !nameForm.MatchString(p.Name) {
		return filled{}, fmt.Errorf("%q is not a valid name for an exercise: give a notebook's number, a letter and words, such as 13f-eclipse-attack", p.Name)
	}
	number, words, _ := strings.Cut(p.Name, "-")
	f := filled{Name: p.Name, Number: number, Title: p.Title, Package: strings.ReplaceAll(words, "-", ""), Function: p.Function}
	if f.Title == "" {
		f.Title = capital(strings.ReplaceAll(words, "-", " "))
	}
	f.Import = "github.com/faultline-go/faultline/pkg/exercise/" + f.Package
	return f, nil
}

func capital(s string) string {
	first, size := utf8.DecodeRuneInString(s)
	return string(unicode.ToUpper(first)) + s[size:]
}

// New writes the exercise into the clone at root, adds it to the list of
// exercises, and returns the paths of what it wrote, within the clone. It
// changes nothing if any of the files is there already.
func New(root string, p Plan) (paths []string, err error) {
	f, err := p.fill()
	if err != nil {
		return nil, err
	}
	files, err := f.files()
	if err != nil {
		return nil, err
	}
	for _, file := range files {
		if _, err := os.Stat(filepath.Join(root, file.path)); !errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("%s already exists: choose another name, or remove it", file.path)
		}
	}
	solutions, _ := os.ReadDir(filepath.Join(root, "solutions")) // there may be none yet
	for _, other := range solutions {
		if strings.HasPrefix(other.Name(), f.Number+"-") {
			return nil, fmt.Errorf("the number %s is taken by solutions/%s: choose another letter", f.Number, other.Name())
		}
	}
	list, err := f.listed(root)
	if err != nil {
		return nil, err
	}
	for _, file := range append(files, list) {
		to := filepath.Join(root, file.path)
		if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
			return paths, err
		}
		if err := os.WriteFile(to, file.data, 0o644); err != nil {
			return paths, err
		}
		paths = append(paths, file.path)
	}
	return paths, nil
}

type file struct {
	path string
	data []byte
}

func (f filled) files() ([]file, error) {
	kind := "node"
	if f.Function {
		kind = "function"
	}
	dir := filepath.Join("pkg", "exercise", f.Package)
	var files []file
	for _, t := range []struct{ template, path string }{
		{kind + ".go", filepath.Join(dir, f.Package+".go")},
		{"test.go", filepath.Join(dir, f.Package+"_test.go")},
		{"versions.txtar", filepath.Join(dir, layout.Versions, "versions.txtar")},
	} {
		data, err := f.execute(t.template)
		if err == nil && strings.HasSuffix(t.path, ".go") {
			data, err = format.Source(data)
		}
		if err != nil {
			return nil, fmt.Errorf("template %s: %w", t.template, err)
		}
		files = append(files, file{t.path, data})
	}
	files = append(files, file{filepath.Join(dir, "mistakes.json"), []byte("[]\n")})
	if f.Function {
		files = append(files, file{filepath.Join(dir, "answers.json"), []byte("{}\n")})
	}
	notebook, err := f.notebook(kind)
	if err != nil {
		return nil, err
	}
	return append(files, file{filepath.Join("solutions", f.Name+".ipynb"), notebook}), nil
}

func (f filled) execute(name string) ([]byte, error) {
	t, err := template.ParseFS(templates, "template/"+name+".tmpl")
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	err = t.Execute(&out, f)
	return out.Bytes(), err
}
