//go:build browser

package labtest

import (
	"bytes"
	"image"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/course/update"
	"github.com/faultline-go/faultline/pkg/internal/site"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

const ownLesson, solvedMark = "notebooks/22-week-3.ipynb", "OnlyInASolvedNotebook"

var solvedPlaces = []string{"notebooks/my-answers.ipynb", "notebooks/00-start-here.ipynb", "notebooks/further/24-more.ipynb", clockExercise}

// untidyCourse returns a folder with lessons that show two pictures, 37 pixels wide, and with solved notebooks.
func untidyCourse(t *testing.T) string {
	t.Helper()
	lesson, err := (&notebook.Notebook{FormatMinor: 5, Metadata: committed(t, "notebooks/06-cap.ipynb").Metadata, Cells: []*notebook.Cell{{
		Type: notebook.Markdown, ID: "a", Source: "# Week 3\n\n![own](ring.svg) <img alt=own src='../figures/größe 1.png'>",
		Metadata: map[string]any{"slideshow": map[string]any{"slide_type": "slide"}},
	}}}).Bytes()
	if err != nil {
		t.Fatal(err)
	}
	files := map[string][]byte{
		ownLesson: lesson, "notebooks/00-blockchain-tour.ipynb": lesson,
		"notebooks/ring.svg":  []byte(`<svg xmlns="http://www.w3.org/2000/svg" width="37" height="37"><circle cx="18" cy="18" r="15"/></svg>`),
		"figures/größe 1.png": encode(image.NewGray(image.Rect(0, 0, 37, 37))),
	}
	for _, name := range solvedPlaces {
		files[name] = bytes.ReplaceAll(readFile(t, root+"/solutions/04b-lamport-clock.ipynb"), []byte("BEGIN SOLUTION"), []byte(solvedMark))
	}
	dir := t.TempDir()
	for name, data := range files {
		if err := update.Write(filepath.Join(dir, name), data); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func expectNothingSolved(t *testing.T, files fs.FS) {
	t.Helper()
	err := fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, err error) error {
		if data, _ := fs.ReadFile(files, name); bytes.Contains(data, []byte(solvedMark)) {
			t.Errorf("%s has a solution", name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestSiteAndHandOutPublishTheSameFiles(t *testing.T) {
	sample.Slow(t)
	h, err := setup.FindHere()
	if err != nil {
		t.Fatal(err)
	}
	h.Folder = untidyCourse(t)
	built, handOut := t.TempDir(), t.TempDir()
	var told strings.Builder
	if _, err := site.Build(t.Context(), h, built, site.Class{Exercises: course.Exercises}, &told); err != nil {
		t.Fatal(err)
	}
	if err := release.Students(t.Context(), h.Folder, handOut, nil); err != nil {
		t.Fatal(err)
	}
	t.Log(&told)
	for _, name := range solvedPlaces {
		want := name + " is left out"
		if name == clockExercise { // its blank is published
			want = "your answers in " + name + " are left out"
		}
		if !strings.Contains(told.String(), want) {
			t.Errorf("the terminal does not name %s", name)
		}
	}
	expectNothingSolved(t, os.DirFS(built))
	expectNothingSolved(t, os.DirFS(handOut))
	for _, name := range []string{ownLesson, "notebooks/ring.svg", "figures/größe 1.png"} {
		readFile(t, filepath.Join(handOut, name))
	}

	lab := publish(t, built).browser()
	for _, page := range []string{"read/22-week-3.html", "read/slides.html", "read/slides-offline.html", "lab/index.html?path=" + ownLesson} {
		within(lab, time.Minute, "open the page", chromedp.Navigate(lab.address+page))
		lab.until(2*time.Minute, "see the pictures in "+filepath.Base(page),
			`[...document.querySelectorAll("img[alt=own]")].filter(i => i.naturalWidth === 37 && i.checkVisibility()).length === 2`)
	}
}
