package reader

import (
	"errors"
	"html"
	"io/fs"
	"net/url"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// The real manual, on a site with all exercises and on one with none: every link is relative,
// and leads to a file and an anchor that the site has.
func TestTheManualsPages(t *testing.T) {
	h := clone(t)
	lessons, err := readLessons(h, nil)
	if err != nil {
		t.Fatal(err)
	}
	exercises, _ := fs.Glob(os.DirFS(h.Root), "exercises/*.ipynb") // the pattern is valid
	links := regexp.MustCompile(`<(?:a href|img src)="([^"]*)"|<a>`)
	for _, given := range [][]string{exercises, nil} {
		lab := fstest.MapFS{}
		for _, name := range given {
			lab[name] = &fstest.MapFile{Data: []byte(`{"nbformat": 4, "nbformat_minor": 4, "metadata": {}, "cells": []}`)}
		}
		w := &writer{Site: Site{Home: h, Lab: lab}, dir: t.TempDir(), lessons: lessons}
		if err := errors.Join(w.readManual(), w.writeLessons(), w.writeManual()); err != nil {
			t.Fatal(err)
		}
		pages, _ := fs.Glob(os.DirFS(w.dir), "read/manual*.html")
		if !slices.Contains(pages, "read/manual.html") || slices.ContainsFunc(pages, regexp.MustCompile(`^read/manual-(teach|internals)`).MatchString) {
			t.Errorf("the site has the pages %v", pages)
		}
		course := readFile(t, w.dir, "read/manual-learn-course.html")
		wantAll(t, course, `href="10-raft.html"`)
		if linked := strings.Contains(course, `href="../lab/index.html?path=exercises/03a-exactly-once.ipynb"`); linked != (given != nil) {
			t.Errorf("with %d exercises, whether the manual links to 03a is %v", len(given), linked)
		}
		for _, page := range pages {
			_, text, _ := strings.Cut(readFile(t, w.dir, page), "<main")
			for _, link := range links.FindAllStringSubmatch(text, -1) {
				if !leadsSomewhere(w, page, html.UnescapeString(link[1])) {
					t.Errorf("%s has a link that leads nowhere: %s", page, link[0])
				}
			}
		}
		if !slices.ContainsFunc(w.sections(), func(s section) bool {
			return s.Lesson == "Manual: Commands" && s.Address == "manual-reference-commands.html#grade" && strings.Contains(s.Text, "--junit")
		}) {
			t.Error("the search lacks the section on the command grade")
		}
	}
}

func leadsSomewhere(w *writer, page, address string) bool {
	target, err := url.Parse(address)
	switch {
	case err != nil || address == "" || strings.HasPrefix(address, "/"):
		return false
	case target.Scheme != "":
		return true
	case target.Path == "../lab/index.html":
		_, err := fs.Stat(w.Lab, target.Query().Get("path"))
		return err == nil
	case target.Path != "":
		page = path.Join(path.Dir(page), target.Path)
	}
	data, err := fs.ReadFile(os.DirFS(w.dir), page)
	return err == nil && (target.Fragment == "" || strings.Contains(string(data), ` id="`+html.EscapeString(target.Fragment)+`"`))
}
