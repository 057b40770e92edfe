package jupyter

import (
	"encoding/base64"
	"errors"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// File > Save and Export offers what works, and its HTML is coloured as Go
// even if the kernel has left Pygments' name of the language empty.
func TestExports(t *testing.T) {
	sample.Slow(t)
	h := readyHome(t)
	n, err := notebook.Read(filepath.Join(h.Root, "notebooks/00-start-here.ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	n.Metadata["language_info"] = map[string]any{"name": "go", "pygments_lexer": ""}
	guessed := &notebook.Cell{ID: "guessed", Type: notebook.Code, Source: "%%\nfmt.Print(1)", Outputs: []*notebook.Output{{Type: notebook.Stream, Name: "stdout", Text: "1"}}}
	guessed.FoldOutputs()
	n.Cells = append(n.Cells, &notebook.Cell{ID: "guess", Type: notebook.Markdown, Source: notebook.Predict + " what is printed?"}, guessed)
	dir := t.TempDir()
	if err := n.Write(filepath.Join(dir, "copy.ipynb")); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", t.TempDir()) // has no browser
	lab := startLab(t, setup.LabOptions{Token: "sesame", Dir: dir})

	formats := map[string]any{}
	get(t, lab.address+"/api/nbconvert?token=sesame", &formats)
	for _, name := range []string{"html", "pdf", "markdown"} {
		if formats[name] == nil {
			t.Errorf("there is no export to %s", name)
		}
	}
	for _, name := range []string{"latex", "rst", "asciidoc", "webhtml", "webpdf", "qtpdf", "qtpng"} {
		if formats[name] != nil {
			t.Errorf("there is an export to %s, which cannot work", name)
		}
	}

	page, code := lab.export(t, "html")
	if code != http.StatusOK || !strings.Contains(page, `<span class="kd">func</span>`) || strings.Contains(page, "hl-ipython") {
		t.Errorf("the exported page (%d) is not coloured as Go", code)
	}
	folds := strings.Split(page, "<summary>Show the result</summary>")[1:]
	if len(folds) == 0 || len(folds) != len(n.Answers()) {
		t.Errorf("the exported page folds %d results, and the notebook has %d predictions", len(folds), len(n.Answers()))
	}
	for _, fold := range folds {
		if inside, _, _ := strings.Cut(fold, "</details>"); !strings.Contains(inside, "jp-OutputArea-output") {
			t.Errorf("a fold holds no output: %.200s", inside)
		}
	}
	if _, script, found := strings.Cut(page, "<script src="); found {
		t.Errorf("the exported page loads %.80s", script)
	}
	if runtime.GOOS == "darwin" {
		return // where browsers are found without PATH
	}
	if page, code := lab.export(t, "pdf"); code != http.StatusInternalServerError || !strings.Contains(page, "has no Chromium, Chrome, Edge or Brave") {
		t.Errorf("without a browser the export to PDF says (%d):\n%s", code, page)
	}
}

// The quiz has no language_info. Its copy also names files that are not images, or do not exist.
func TestNbconvertEmbedsOnlyImages(t *testing.T) {
	sample.Slow(t)
	h, dir := readyHome(t), t.TempDir()
	const picture, secret = `<svg xmlns="http://www.w3.org/2000/svg"/>`, "not for the reader"
	err := errors.Join(
		os.WriteFile(filepath.Join(dir, "my sketch.svg"), []byte(picture), 0o644),
		os.WriteFile(filepath.Join(dir, "key.txt"), []byte(secret), 0o644),
		os.Symlink("key.txt", filepath.Join(dir, "link.png")),
	)
	if err != nil {
		t.Fatal(err)
	}
	n, err := notebook.Read(filepath.Join(h.Root, layout.Blank, "00a-quiz.ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	n.Cells = append(n.Cells, &notebook.Cell{ID: "files", Type: notebook.Markdown, Source: "![](my%20sketch.svg) ![](key.txt) ![](link.png) " +
		`![](gone.png) ![](attachment:cut.png) <img src="http://[broken"> <video src="film.mp4"></video> ` + "`$a$ in code`"})
	if err := n.Write(filepath.Join(dir, "quiz.ipynb")); err != nil {
		t.Fatal(err)
	}
	convert := exec.CommandContext(t.Context(), filepath.Join(h.Venv(), "bin", "jupyter"), "nbconvert", "--to", "html", "--embed-images", "quiz.ipynb")
	convert.Dir = dir
	if said, err := convert.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, said)
	}
	page, err := os.ReadFile(filepath.Join(dir, "quiz.html"))
	if err != nil {
		t.Fatal(err)
	}
	encoded := func(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }
	for text, want := range map[string]bool{
		"<h1": true, encoded(picture): true, encoded(secret): false, "<script": false,
		"missing: key.txt": true, "missing: link.png": true, "missing: gone.png": true, "missing: cut.png": true, "missing: film.mp4": true,
	} {
		if strings.Contains(string(page), text) != want {
			t.Errorf("the page contains %q: %v", text, !want)
		}
	}
}

func TestNbconvertObeysSanitizeHTML(t *testing.T) {
	sample.Slow(t)
	h, path := readyHome(t), filepath.Join(t.TempDir(), "a.ipynb")
	const text = `{"nbformat": 4, "nbformat_minor": 5, "metadata": {}, "cells": [
{"cell_type": "markdown", "id": "a", "metadata": {}, "source": "<b onclick='mine()'>Kept</b><script>mine()</script>"}]}`
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	for _, template := range []string{"faultline", "classic"} {
		args := []string{"nbconvert", "--to", "html", "--template", template, "--sanitize-html", "--stdout", path}
		out, err := exec.CommandContext(t.Context(), filepath.Join(h.Venv(), "bin", "jupyter"), args...).Output()
		if page := string(out); err != nil || !strings.Contains(page, "<b>Kept</b>") || strings.Contains(page, "<script>mine") {
			t.Errorf("the template %s is not sanitised (%v)", template, err)
		}
	}
}

// export is what File > Save and Export gives of copy.ipynb.
func (lab *runningLab) export(t *testing.T, format string) (content string, code int) {
	t.Helper()
	answer, err := http.Get(lab.address + "/nbconvert/" + format + "/copy.ipynb?download=true&sanitize_html=true&token=sesame")
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	all, err := io.ReadAll(answer.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(all), answer.StatusCode
}
