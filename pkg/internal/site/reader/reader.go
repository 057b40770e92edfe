// Package reader writes the course and its manual as plain web pages, and the tour as slides.
// Neither needs JupyterLab or a compiler in the browser. Start with [WritePages] or [Slides].
package reader

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"embed"
	"errors"
	"fmt"
	"html/template"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/source/notices"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// The notebooks that have a special place on the pages, by their paths in the lab.
const (
	tourPath     = "notebooks/00-blockchain-tour.ipynb"
	startPath    = "notebooks/00-start-here.ipynb"
	glossaryPath = "notebooks/91-glossary.ipynb"
	quizPath     = "exercises/00a-quiz.ipynb"
	warmUpPath   = "exercises/00c-warm-up.ipynb"
)

// folder holds all pages except the site's root page.
const folder = "read"

// noticesPage shows the licences. It is in the site's root, because every site has it.
const noticesPage = "licences.html"

//go:embed templates/*.html
var templateFiles embed.FS

var templates = template.Must(template.ParseFS(templateFiles, "templates/*.html"))

// Site describes the pages to write.
type Site struct {
	Home setup.Home
	// List names the lessons and their pictures. If it is nil, they are selected from Home's course.
	List *handout.List
	// Lab holds the files that the site's lab offers. Links to them open the lab.
	Lab fs.FS
	// RootOnly leaves out everything but the licences and the root page, whose links then open the lab.
	RootOnly bool
	// LessonOf holds the number of each exercise's lesson, or "project", by the exercise's name.
	LessonOf map[string]string
	// Public says that the site is not for one class, so that its root page also addresses instructors and programmers.
	Public bool
	// Address is where the site will be served, or "" if that is not known. Link previews need it for their picture.
	Address string
	// Reveal holds the files of reveal.js by name. Without them the site has no slides.
	Reveal map[string][]byte
	// ECharts holds the files of ECharts by name. Without them, charts of go-echarts are still pictures.
	ECharts map[string][]byte
	// Pako is the result of [Pako]. Without it, old browsers can neither run programs nor search.
	Pako []byte
	// Notes, if not nil, is told which cells cannot be played on their pages, or only slowly.
	Notes io.Writer
}

// writer writes the pages of one site.
type writer struct {
	Site
	dir     string
	lessons []*lesson
	paths   struct{ Evening, Short, Full coursePath }
	common  common

	questions []question // of the practice quiz, if it has a page
	quizFile  []byte

	manual         []handout.ManualFile
	manualSections []section // its text, once its pages are written
}

// common is what the templates of all pages need. Addresses in it are relative to the site's root.
type common struct {
	Style          template.CSS
	Scripts        string // the folder of the scripts
	Tour, Glossary string // empty if the site has no such notebook
	Manual         string // empty if the site has none
	Search, Slides bool
	Address        string // of the site, with a slash at the end, or ""
}

// WritePages writes the root page, index.html, and the licences into dir, and the pages
// of the lessons and the manual into dir/read.
func WritePages(ctx context.Context, dir string, site Site) (err error) {
	w := &writer{Site: site, dir: dir}
	if w.lessons, err = readLessons(site.Home, site.List); err != nil {
		return err
	}
	if err := w.readPaths(); err != nil {
		return err
	}
	if err := w.readQuiz(); err != nil {
		return err
	}
	if err := w.readManual(); err != nil {
		return err
	}
	w.common = common{Tour: w.address(tourPath), Glossary: w.address(glossaryPath), Manual: w.address(handout.ManualIndex), Search: !site.RootOnly}
	if site.Address != "" {
		w.common.Address = strings.TrimSuffix(site.Address, "/") + "/"
	}
	w.common.Slides = !site.RootOnly && site.Reveal != nil && w.lesson(tourPath) != nil
	if err := w.writeScripts(ctx); err != nil {
		return err
	}
	if err := w.writePage(noticesPage, "notices.html", map[string]any{"Title": "Licences", "Text": notices.Text}); err != nil {
		return err
	}
	if site.RootOnly {
		return w.writeRoot()
	}
	if err := w.writePrograms(ctx); err != nil {
		return err
	}
	if err := w.writeECharts(); err != nil {
		return err
	}
	return errors.Join(w.writeRoot(), w.writeLessons(), w.writeQuiz(), w.writeManual(), w.writeSearch(), w.writeSlides(ctx))
}

func (w *writer) lesson(path string) *lesson {
	for _, l := range w.lessons {
		if l.path == path {
			return l
		}
	}
	return nil
}

// address returns where a file of the course is found, relative to the site's root: on its
// page if it has one, or else in the lab. It returns "" for a file that the site does not have.
func (w *writer) address(path string) string {
	if l := w.lesson(path); l != nil && !w.RootOnly {
		return folder + "/" + l.Page
	}
	if path == quizPath && len(w.questions) > 0 {
		return folder + "/" + quizPage
	}
	for _, f := range w.manual {
		if f.Path == path {
			return folder + "/" + (&url.URL{Path: manualName(f)}).EscapedPath()
		}
	}
	if _, err := fs.Stat(w.Lab, path); err != nil {
		return ""
	}
	return labAddress(path)
}

// link is address for a page in the folder of the lessons.
func (w *writer) link(path string) string {
	address := w.address(path)
	if page, ok := strings.CutPrefix(address, folder+"/"); ok || address == "" {
		return page
	}
	return "../" + address
}

func labAddress(path string) string {
	return "lab/index.html?path=" + strings.ReplaceAll(url.QueryEscape(path), "%2F", "/")
}

// writePage executes the template for one page. The data gets the entries Site, and Root,
// which leads from the page to the site's root.
func (w *writer) writePage(name, templateName string, data map[string]any) error {
	data["Site"], data["Root"] = w.common, "./"
	if path.Dir(name) == folder {
		data["Root"] = "../"
	}
	var page bytes.Buffer
	if err := templates.ExecuteTemplate(&page, templateName, data); err != nil {
		return err
	}
	return w.write(name, page.Bytes())
}

func (w *writer) write(name string, data []byte) error {
	path := filepath.Join(w.dir, filepath.FromSlash(name))
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return os.WriteFile(path, data, 0o644)
}

// writePacked stores compressed data under a name that depends on its content, so that no
// cache mixes two versions of a site. It returns the address relative to the lessons' pages.
// The name does not end in .gz, which some servers would declare as an encoding.
func (w *writer) writePacked(packed []byte) (address string, err error) {
	address = fmt.Sprintf("data/%.8x.bin", sha256.Sum256(packed))
	return address, w.write(folder+"/"+address, packed)
}

// pack compresses data for download.js, because plain servers compress nothing.
func pack(data []byte) []byte {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	_, _ = w.Write(data) // writing to a Buffer cannot fail
	_ = w.Close()
	return b.Bytes()
}
