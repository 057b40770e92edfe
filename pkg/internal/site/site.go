// Package site builds the laboratory as a folder for any static web server:
// JupyterLite, the course, Go's compiler and linker as WebAssembly, and the lessons as
// plain pages. Start with [Build]; docs/internals/architecture.md has a map of the front end.
package site

import (
	"bytes"
	"compress/gzip"
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/site/reader"
	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
	"github.com/faultline-go/faultline/pkg/lab/jupyter"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

//go:embed jupyter-lite.json
var liteConfig []byte

// Size is how large a site is, in bytes.
type Size struct {
	Files int
	Disk  int64
	Wire  int64 // from a server that compresses with gzip
}

// Build writes a site for a class to dir, which must
// be new or empty: as a whole or not at all. It tells out what it is doing.
func Build(ctx context.Context, h setup.Home, dir string, class Class, out io.Writer) (size Size, err error) {
	err = release.Fill(h.Root, dir, func(dir string) error {
		if err := setup.Setup(ctx, h, out); err != nil {
			return err
		}
		list, err := handout.Select(h.Root, h.Course())
		if err != nil {
			return err
		}
		pako := reader.Pako(ctx, h, out)
		fmt.Fprintln(out, "Building JupyterLite with the course")
		if err := writeLite(ctx, h, dir, class, list, pako, out); err != nil {
			return err
		}
		fmt.Fprintln(out, "Compiling Go and the packages for the browser (a few minutes the first time)")
		if err := writeGo(ctx, h, filepath.Join(dir, "page"), list, class.Exercises); err != nil {
			return err
		}
		fmt.Fprintln(out, "Writing the pages that can be read without the lab")
		if err := writePages(ctx, h, dir, class, list, pako, out); err != nil {
			return err
		}
		if err := WriteOffline(h.Root, dir); err != nil {
			return err
		}
		size, err = measure(dir)
		return err
	})
	if err != nil && ctx.Err() != nil {
		err = fmt.Errorf("interrupted; %s was not made", dir)
	}
	return size, err
}

func writeLite(ctx context.Context, h setup.Home, dir string, class Class, list *handout.List, pako []byte, out io.Writer) error {
	from, err := scratch.Dir("", "faultline-site")
	if err != nil {
		return err
	}
	defer os.RemoveAll(from)
	listed, err := writeCourse(h, filepath.Join(from, "files"), class, list, out)
	if err != nil {
		return err
	}
	scripts, folder, err := bundleScripts(ctx, h, pako)
	if err != nil {
		return err
	}
	if err := write(filepath.Join(from, "jupyter-lite.json"), bytes.Replace(liteConfig, []byte("SCRIPTS"), []byte(folder), 1)); err != nil {
		return err
	}
	if err := h.BuildLite(ctx, from, dir); err != nil {
		return err
	}
	notebooks, err := listNotebooks(filepath.Join(from, "files"))
	if err != nil {
		return err
	}
	about := map[string]any{"notebooks": notebooks, "exercises": listed, "language": jupyter.LanguageInfo(), "version": bundle.Running(h.Root).String()}
	return errors.Join(
		scripts.Write(filepath.Join(dir, folder)),
		addStartup(h, dir),
		writeBesideLab(dir, list),
		writeJSON(filepath.Join(dir, "page", "course.json"), about),
		write(filepath.Join(dir, "page", "provided.json"), earlierProvided),
	)
}

// writePages writes the lessons' pages, and replaces JupyterLite's root page, which only
// redirects to the lab. If reveal.js cannot be downloaded, it leaves out the slides and says so.
// The same goes for ECharts and the interactive charts.
func writePages(ctx context.Context, h setup.Home, dir string, class Class, list *handout.List, pako []byte, out io.Writer) (err error) {
	pages := reader.Site{Home: h, List: list, Lab: os.DirFS(filepath.Join(dir, "files")), RootOnly: class.NoPages, Address: class.Address}
	pages.Public, pages.LessonOf = class.Public, map[string]string{}
	for _, e := range class.Exercises {
		pages.LessonOf[e.Name] = e.Lesson
	}
	pages.Pako, pages.Notes = pako, out
	if !class.NoPages {
		if pages.Reveal, err = reader.Reveal(ctx, h); err != nil {
			fmt.Fprintln(out, "The site will have no slides:", err)
		}
		if pages.ECharts, err = reader.ECharts(ctx, h); err != nil {
			fmt.Fprintln(out, "The pages will show go-echarts charts as still pictures:", err)
		}
	}
	return reader.WritePages(ctx, dir, pages)
}

// measure returns the size of the site in dir.
func measure(dir string) (size Size, err error) {
	site := os.DirFS(dir)
	err = fs.WalkDir(site, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || strings.HasPrefix(entry.Name(), ".") { // servers hide those
			return err
		}
		data, err := fs.ReadFile(site, name)
		size.Files++
		size.Disk += int64(len(data))
		if filepath.Ext(name) != packed {
			data = compress(data)
		}
		size.Wire += int64(len(data))
		return err
	})
	return size, err
}

func compress(data []byte) []byte {
	const level = 7 // higher levels save little more, and take much longer
	var b bytes.Buffer
	w, _ := gzip.NewWriterLevel(&b, level) // fails only for an invalid level
	_, _ = w.Write(data)                   // a Buffer takes everything
	_ = w.Close()
	return b.Bytes()
}

func write(path string, data []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return os.WriteFile(path, data, 0o644)
}

func writeJSON(path string, value any) error {
	data, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return write(path, data)
}
