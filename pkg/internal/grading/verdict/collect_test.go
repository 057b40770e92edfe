package verdict

import (
	"archive/zip"
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
)

// lay writes files into a new folder; a name that ends in a slash is a folder.
func lay(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		path := filepath.Join(dir, name)
		err := os.MkdirAll(filepath.Dir(path), 0o755)
		if err == nil && strings.HasSuffix(name, "/") {
			err = os.MkdirAll(path, 0o755)
		} else if err == nil {
			err = os.WriteFile(path, []byte(text), 0o644)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// zipped is a zip of the files: names and texts in turn.
func zipped(t testing.TB, files ...string) string {
	t.Helper()
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for i := 0; i < len(files); i += 2 {
		f, err := w.Create(files[i])
		if err == nil {
			_, err = f.Write([]byte(files[i+1]))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// collected are the students, paths and problems of what is found.
func collected(t *testing.T, dir string, c Class, paths ...string) string {
	t.Helper()
	list, err := c.Collect(t.Context(), paths)
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	for _, s := range list {
		b.WriteString(s.Student + " | " + strings.TrimPrefix(s.Path, dir+"/"))
		if s.Problem != "" {
			b.WriteString(" | " + strings.ReplaceAll(s.Problem, dir+"/", ""))
		}
		b.WriteString("\n")
	}
	return b.String()
}

func TestCollect(t *testing.T) {
	dir := lay(t, map[string]string{
		"anna/03a-exactly-once.ipynb": "{}", "anna/notes.txt": "", "anna/.ipynb_checkpoints/c.ipynb": "", "ben/deep/x.IPYNB": "{}", "cem/03a.ipynb.txt": "{}",
		"dora/": "", "emil/answers.docx": "", "emil/a.go": "", "finn/work.rar": "", "grades.csv": "", ".hidden.ipynb": "",
		"gina/hand in.zip":  zipped(t, "work/03a-exactly-once.ipynb", "{}", "__MACOSX/work/._03a.ipynb", "", "work/notes.txt", ""),
		"hans/all.zip":      zipped(t, "in.zip", zipped(t, "03a (1).ipynb", "{}")),
		"ida/way out.zip":   zipped(t, "../../03a.ipynb", "{}"),
		"jan/endless.zip":   zipped(t, "a.zip", zipped(t, "b.zip", zipped(t, "03a.ipynb", "{}"))),
		"kaya/broken.zip":   "PK",
		"lea/only docx.zip": zipped(t, "a.docx", ""),
	})
	want := `anna | anna/03a-exactly-once.ipynb
ben | ben/deep/x.IPYNB
cem | cem/03a.ipynb.txt
dora | dora | nothing was handed in: the folder is empty
emil | emil/a.go | no notebook was handed in, only a.go, answers.docx
finn | finn/work.rar | finn/work.rar: this kind of archive cannot be opened: unpack it, or make it a zip
gina | gina/hand in.zip/work/03a-exactly-once.ipynb
hans | hans/all.zip/in.zip/03a (1).ipynb
ida | ida/way out.zip | ida/way out.zip: its file "../../03a.ipynb" would be unpacked outside it, so it is not opened
jan | jan/endless.zip/a.zip/b.zip | jan/endless.zip/a.zip/b.zip: it is a zip in a zip in a zip: it is not opened
kaya | kaya/broken.zip | kaya/broken.zip: it cannot be opened: zip: not a valid zip file
kaya | kaya/ginas.zip | kaya/ginas.zip: it is not a plain file: a submission must be one
lea | lea/only docx.zip/a.docx | no notebook was handed in, only a.docx
`
	if err := os.Symlink(filepath.Join(dir, "gina/hand in.zip"), filepath.Join(dir, "kaya/ginas.zip")); err != nil {
		t.Fatal(err)
	}
	c := Class{Exercises: known}
	latest := filepath.Join(t.TempDir(), "latest")
	if err := os.Symlink(dir, latest); err != nil {
		t.Fatal(err)
	}
	if got := collected(t, dir, c, dir); got != want {
		t.Errorf("%s\nnot\n%s", got, want)
	}
	if got := collected(t, latest, c, latest+"/"); got != want {
		t.Errorf("through a link: %s", got)
	}
	if got, want := collected(t, dir, c, dir+"/anna", dir+"/emil"), "anna | anna/03a-exactly-once.ipynb\nemil | emil/a.go | no notebook was handed in, only a.go, answers.docx\n"; got != want {
		t.Errorf("%s\nnot\n%s", got, want)
	}
	for _, inside := range []string{"gina/hand in.zip/work/03a-exactly-once.ipynb", "hans/all.zip/in.zip/03a (1).ipynb"} {
		if data, _, err := content(filepath.Join(dir, inside)); err != nil || string(data) != "{}" {
			t.Errorf("%s: %q, %v", inside, data, err)
		}
	}
	for _, path := range []string{filepath.Join(dir, "none.ipynb"), t.TempDir(), filepath.Join(dir, "emil")} {
		if _, err := (Class{}).Collect(t.Context(), []string{path}); err == nil || !strings.Contains(err.Error(), "no ") {
			t.Errorf("%s: %v", path, err)
		}
	}
}

// TestNothingIsLostOrMixedUp: each of these once cost a student points.
func TestNothingIsLostOrMixedUp(t *testing.T) {
	of := func(name string) string {
		return `{"nbformat": 4, "nbformat_minor": 4, "cells": [], "metadata": {"faultline": {"exercise": "` + name + `"}}}`
	}
	const clock, bank = "04b-lamport-clock", "03a-exactly-once"
	list, err := roster.ReadList([]byte("login,name\nlee,Sam Lee\nklee,Kim Lee-Park\n"))
	if err != nil {
		t.Fatal(err)
	}
	for _, x := range []struct {
		files map[string]string
		list  *roster.List
		want  string
	}{
		{map[string]string{"anna/bank.ipynb": of(bank), "anna/lamport.ipynb": of(clock), "ben/once.ipynb": of(bank)}, nil,
			"anna | anna/bank.ipynb\nanna | anna/lamport.ipynb\nben | ben/once.ipynb\n"},
		{map[string]string{"anna/03a.rar": "", "anna/04b.ipynb": "", "anna/04b.rar": "", "ben/04b.ipynb": ""}, nil,
			"anna | anna/03a.rar | anna/03a.rar: this kind of archive cannot be opened: unpack it, or make it a zip\nanna | anna/04b.ipynb\nben | ben/04b.ipynb\n"},
		{map[string]string{"kim-lee/04b.ipynb": "", "lee/04b.ipynb": ""}, list, "kim-lee | kim-lee/04b.ipynb\nlee | lee/04b.ipynb\n"},
	} {
		dir := lay(t, x.files)
		if got := collected(t, dir, Class{Exercises: append([]*exercise.Exercise{{Name: clock}}, known...), List: x.list}, dir); got != x.want {
			t.Errorf("%s\nnot\n%s", got, x.want)
		}
	}
}

// TestGlob names the students as their folder would.
func TestGlob(t *testing.T) {
	for _, x := range []struct{ anna, ben, want string }{
		{"anna/exercises/03a.ipynb", "ben/exercises/03a.ipynb", "anna ben"},
		{"Anna_1_assignsubmission_file/03a.ipynb", "Ben_2_assignsubmission_file/03a.ipynb", "Anna_1 Ben_2"},
	} {
		dir := lay(t, map[string]string{x.anna: "", x.ben: ""})
		list, err := Class{Exercises: known}.Collect(t.Context(), []string{filepath.Join(dir, x.anna), filepath.Join(dir, x.ben)})
		if err != nil || list[0].Student+" "+list[1].Student != x.want {
			t.Errorf("%+v, %v", list, err)
		}
	}
}

// TestReadAsPeopleSaveIt reads one notebook from many files.
func TestReadAsPeopleSaveIt(t *testing.T) {
	const cell, metadata = `"cell_type": "code", "metadata": {"x": 1}, `, `"metadata": {"faultline": {"exercise": "03a-exactly-once"}}`
	const plain = `{"nbformat": 4, "nbformat_minor": 4, ` + metadata + `, "cells": [{` + cell + `"execution_count": 7, "outputs": [], "source": ["// zählt\n", "x"]}]}`
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(plain)
	if err != nil {
		t.Fatal(err)
	}
	output := `{"output_type": "stream", "name": "stdout", "text": "` + strings.Repeat("x", maxSize) + `"}`
	for name, text := range map[string]string{
		"as it is": plain, "UTF-16": utf16, "Latin-1": strings.Replace(plain, "ä", "\xe4", 1), "a mark": "\ufeff" + plain,
		"large outputs": strings.Replace(plain, `"outputs": []`, `"outputs": [`+output+`]`, 1),
		"no outputs":    strings.Replace(plain, `"outputs": [], `, "", 1),
		"format 3": `{"nbformat": 3, "nbformat_minor": 0, ` + metadata + `, "worksheets": [{"cells": [{` + cell +
			`"prompt_number": 7, "language": "go", "outputs": [{"output_type": "pyout"}], "input": ["// zählt\n", "x"]}]}]}`,
	} {
		path := filepath.Join(lay(t, map[string]string{"a.ipynb": text}), "a.ipynb")
		n, err := Submission{Path: path, Name: "a"}.Read()
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if c := n.Cells[0]; c.Source != "// zählt\nx" || c.ExecutionCount != 7 || len(c.Metadata) != 1 || n.Metadata["faultline"] == nil {
			t.Errorf("%s: %+v", name, c)
		}
	}
	path := filepath.Join(lay(t, map[string]string{"a.ipynb": "{\n\"cells\": [,\n"}), "a.ipynb")
	if _, err := (Submission{Path: path, Name: "a"}).Read(); err == nil || !strings.Contains(err.Error(), "a: not a notebook: line 2 is not JSON") {
		t.Error(err)
	}
}

// TestOf chooses for each student what is of the exercise.
func TestOf(t *testing.T) {
	notebook := func(metadata, source string) string {
		return `{"nbformat": 4, "nbformat_minor": 4, "metadata": {` + metadata + `}, "cells": [{"cell_type": "code", "metadata": {}, "source": "` + source + `"}]}`
	}
	const declares = `type Client struct{}\ntype Server struct{}`
	dir := lay(t, map[string]string{
		"anna/03a-exactly-once.ipynb": notebook("", ""), "anna/notes.ipynb": notebook("", declares),
		"ben/final.ipynb": notebook("", declares), "ben/notes.ipynb": notebook("", ""),
		"cem/04b-lamport-clock.ipynb": notebook("", ""), "dora/main.go": "", "emil/thesis.ipynb": notebook("", ""),
	})
	c := Class{Exercises: append([]*exercise.Exercise{{Name: "04b-lamport-clock"}}, known...), Only: known[0]}
	want := `anna | anna/03a-exactly-once.ipynb
ben | ben/final.ipynb
cem | cem/04b-lamport-clock.ipynb | nothing of 03a-exactly-once was handed in, only 04b-lamport-clock.ipynb
dora | dora/main.go | no notebook was handed in, only main.go
emil | emil/thesis.ipynb
`
	if got := collected(t, dir, c, dir); got != want {
		t.Errorf("%s\nnot\n%s", got, want)
	}
	list, _ := c.Collect(t.Context(), []string{dir})
	if e, _ := list[2].exercise(nil, c.Exercises); e != c.Only {
		t.Errorf("cem's row is for %v", e)
	}
	if _, err := c.Collect(t.Context(), []string{filepath.Join(dir, "cem")}); err == nil || !strings.Contains(err.Error(), "there is no submission of 03a-exactly-once") {
		t.Error(err)
	}
}
