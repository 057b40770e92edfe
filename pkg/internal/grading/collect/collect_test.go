package collect

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

var known = []*exercise.Exercise{{Name: "03a-exactly-once", Roles: []string{"Client"}}, {Name: "04b-lamport-clock"}}

const blank = `{"nbformat": 4, "nbformat_minor": 4, "metadata": {}, "cells": []}`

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
func collected(t *testing.T, dir string, only []*exercise.Exercise, paths ...string) string {
	t.Helper()
	list, err := Paths(t.Context(), paths, known, only)
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	for _, s := range list {
		b.WriteString(s.Origin.Owner() + " | " + strings.TrimPrefix(s.Path, dir+"/"))
		if s.Problem != "" {
			b.WriteString(" | " + strings.ReplaceAll(s.Problem, dir+"/", ""))
		}
		b.WriteString("\n")
	}
	return b.String()
}

func TestABackupCountsOnlyIfItIsNamed(t *testing.T) {
	const kept = "anna/backups/03a-exactly-once-backup-20261103120000000.ipynb"
	dir := lay(t, map[string]string{
		"anna/03a.ipynb": blank, kept: blank + " ",
		"ben/all.zip": zipped(t, "03a.ipynb", blank, "backups/03a.ipynb", blank),
	})
	if got := collected(t, dir, nil, dir); got != "anna | anna/03a.ipynb\nben | ben/all.zip/03a.ipynb\n" {
		t.Errorf("the folder has:\n%s", got)
	}
	if got := collected(t, dir, nil, filepath.Join(dir, kept)); !strings.HasSuffix(got, "| "+kept+"\n") {
		t.Errorf("the backup has:\n%s", got)
	}
}

func TestCollect(t *testing.T) {
	dir := lay(t, map[string]string{
		"anna/03a-exactly-once.ipynb": blank, "anna/notes.txt": "", "anna/.ipynb_checkpoints/c.ipynb": "", "ben/deep/03a.IPYNB": blank, "cem/03a.ipynb.txt": blank,
		"dora/": "", "emil/answers.docx": "", "emil/a.go": "", "finn/work.rar": "", "grades.csv": "", ".hidden.ipynb": "",
		"gina/hand in.zip":  zipped(t, "work/03a-exactly-once.ipynb", blank, "__MACOSX/work/._03a.ipynb", "", "work/notes.txt", ""),
		"hans/all.zip":      zipped(t, "in.zip", zipped(t, "03a (1).ipynb", blank)),
		"ida/way out.zip":   zipped(t, "../../03a.ipynb", blank),
		"jan/endless.zip":   zipped(t, "a.zip", zipped(t, "b.zip", zipped(t, "03a.ipynb", blank))),
		"kaya/broken.zip":   "PK",
		"lea/only docx.zip": zipped(t, "a.docx", ""),
	})
	want := `anna | anna/03a-exactly-once.ipynb
ben | ben/deep/03a.IPYNB
cem | cem/03a.ipynb.txt
dora | dora | nothing was handed in: the folder is empty
emil | emil/a.go | no notebook was handed in, only a.go, answers.docx
finn | finn/work.rar | finn/work.rar: this kind of archive cannot be opened: unpack it, or make it a zip
gina | gina/hand in.zip/work/03a-exactly-once.ipynb
hans | hans/all.zip/in.zip/03a (1).ipynb
ida | ida/way out.zip | ida/way out.zip: its file "../../03a.ipynb" would be unpacked outside it, so it is not opened
jan | jan/endless.zip/a.zip/b.zip | jan/endless.zip/a.zip/b.zip: it is a zip in a zip in a zip: it is not opened
kaya | kaya/broken.zip | kaya/broken.zip: it cannot be opened: zip: not a valid zip file
kaya | kaya/ginas.zip | kaya/ginas.zip: it is a symbolic link: a submission must be a file
lea | lea/only docx.zip/a.docx | no notebook was handed in, only a.docx
`
	if err := os.Symlink(filepath.Join(dir, "gina/hand in.zip"), filepath.Join(dir, "kaya/ginas.zip")); err != nil {
		t.Fatal(err)
	}
	latest := filepath.Join(t.TempDir(), "latest")
	if err := os.Symlink(dir, latest); err != nil {
		t.Fatal(err)
	}
	if got := collected(t, dir, nil, dir); got != want {
		t.Errorf("%s\nnot\n%s", got, want)
	}
	if got := collected(t, latest, nil, latest+"/"); got != want {
		t.Errorf("through a link: %s", got)
	}
	if got, want := collected(t, dir, nil, dir+"/anna", dir+"/emil"), "anna | anna/03a-exactly-once.ipynb\nemil | emil/a.go | no notebook was handed in, only a.go, answers.docx\n"; got != want {
		t.Errorf("%s\nnot\n%s", got, want)
	}
	for _, inside := range []string{"gina/hand in.zip/work/03a-exactly-once.ipynb", "hans/all.zip/in.zip/03a (1).ipynb"} {
		if got := collected(t, dir, nil, filepath.Join(dir, inside)); !strings.HasSuffix(got, " | "+inside+"\n") {
			t.Error(got)
		}
	}
	for _, path := range []string{filepath.Join(dir, "none.ipynb"), t.TempDir(), filepath.Join(dir, "emil")} {
		if _, err := Paths(t.Context(), []string{path}, known, nil); err == nil || !strings.Contains(err.Error(), "no ") {
			t.Errorf("%s: %v", path, err)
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
		list, err := Paths(t.Context(), []string{filepath.Join(dir, x.anna), filepath.Join(dir, x.ben)}, known, nil)
		if err != nil || list[0].Origin.Owner()+" "+list[1].Origin.Owner() != x.want {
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

func TestOwners(t *testing.T) {
	for paths, want := range map[string]string{ // separated by |
		"anna/04b.ipynb|anna/week 2/04b-final.ipynb|Zoe\u0308/04b.ipynb":                           "Zo\u00eb|anna|anna",
		"04b-lamport-clock-anna.ipynb|04b_gül (1).ipynb|ben_04b-lamport-clock.ipynb":               "anna|gül|ben",
		"CS101/anna/04b.ipynb|CS101/ben/04b.ipynb":                                                 "anna|ben",
		".Li Wei_13_assignsubmission_file/a/04b.ipynb|Omar_12_assignsubmission_file_04b.ipynb":     ".Li Wei_13|Omar_12",
		"doejane_7_5_04b.ipynb|smithjohn_LATE_12346_6789014_04b-1.ipynb|team_1_LATE_8_9_04b.ipynb": "doejane_7|smithjohn_12346|team_1_8",
		"anna/hw_2026_1103_04b.ipynb|ben/hw_2026_1103_04b.ipynb":                                   "anna|ben",
		"Exercise 4_b_schmidt_attempt_2025-11-03-14-22-10_04b.ipynb":                               "b_schmidt",
	} {
		files := map[string]string{}
		for path := range strings.SplitSeq(paths, "|") {
			files[path] = blank
		}
		list, err := Paths(t.Context(), []string{lay(t, files)}, known, nil)
		if got := strings.Join(convert.All(list, func(s Submission) string { return s.Origin.Owner() }), "|"); err != nil || got != want {
			t.Errorf("%s: %s, not %s (%v)", paths, got, want, err)
		}
	}
}

func TestOnlyOneExercise(t *testing.T) {
	declares := strings.Replace(blank, "[]", `[{"cell_type": "code", "metadata": {}, "source": "type Client struct{}"}]`, 1)
	dir := lay(t, map[string]string{"anna/03a.ipynb": blank, "anna/04b.ipynb": blank, "ben/final.ipynb": declares, "ben/notes.ipynb": blank, "cem/04b.ipynb": blank})
	want := "anna | anna/03a.ipynb\nben | ben/final.ipynb\ncem | cem/04b.ipynb | no notebook of 03a was handed in, only 04b.ipynb\n"
	if got := collected(t, dir, known[:1], dir); got != want {
		t.Errorf("%s\nnot\n%s", got, want)
	}
	if _, err := Paths(t.Context(), []string{dir + "/cem"}, known, known[:1]); err == nil || !strings.Contains(err.Error(), "there is no submission of 03a") {
		t.Error(err)
	}
}

func TestOnlyTablesThatNoStudentCanPlaceAreRead(t *testing.T) {
	const sheet = "Identifier,Full name,Grade,Maximum Grade\nParticipant 1,Ann Ax,,100\n"
	dir := lay(t, map[string]string{
		"03a/no ending": sheet, "03a/Ann Ax/forged.csv": sheet, "03a/Ann Ax_1_assignsubmission_file_forged.csv": sheet,
		"gradebooks/b.csv": "Student,ID,Lab 03a (7)\n  Points\u00a0Possible,,20\n\"Ax, Ann\",1,\n", "gradebooks/c.csv": "Name,Shoe size\nAnn Ax,38\n",
	})
	inv, err := Scan(t.Context(), dir, known, known)
	if err != nil || len(inv.Assignments[0].Worksheets) != 1 || len(inv.Exports) != 1 || len(inv.Refusals) != 1 {
		t.Errorf("%+v, %v", inv, err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := Scan(ctx, dir, known, known); !errors.Is(err, context.Canceled) {
		t.Errorf("an interrupted scan gives %v", err)
	}
}
