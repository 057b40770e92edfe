package reader

import (
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

func TestTheOutlineHasThePartsOfStartHere(t *testing.T) {
	start := readFile(t, clone(t).Course(), startPath)
	rows := regexp.MustCompile(`"\| ([^|]*) \| (\[\d.*)`).FindAllStringSubmatch(start, -1)
	if len(rows) != len(outline) {
		t.Fatalf("Start here has %d parts, and the outline has %d", len(rows), len(outline))
	}
	links := regexp.MustCompile(`\(([^()/]*)\.ipynb\)`)
	for i, row := range rows {
		for _, link := range links.FindAllStringSubmatch(row[2], -1) {
			if part, _ := placeOf(link[1]); part != i || outline[i].title != row[1] {
				t.Errorf("the outline does not have %s in the part %q", link[1], row[1])
			}
		}
	}
}

func TestTheRootPageListsEverythingOnceWithItsLesson(t *testing.T) {
	empty := &fstest.MapFile{Data: []byte(`{"nbformat": 4, "nbformat_minor": 5, "metadata": {}, "cells": []}`)}
	for _, public := range []bool{false, true} {
		site := Site{Public: public, LessonOf: map[string]string{"13a": "13", "13d": "13.2", "20a": "project", "30a": "30"}}
		lab := fstest.MapFS{}
		for name := range site.LessonOf {
			lab["exercises/"+name+".ipynb"] = empty
		}
		site.Lab = lab
		dir := writeCourse(t, site, map[string]*notebook.Notebook{
			"13-nakamoto.ipynb": {}, "13.2-inside-a-block.ipynb": {}, "further/13.2-more.ipynb": {}, "further/40-alone.ipynb": {},
		})
		top, list, _ := strings.Cut(readFile(t, dir, "index.html"), `id="course"`)
		var got []string
		for _, link := range regexp.MustCompile(`/([^/"]*)\.(?:html|ipynb)"|<h4>([^<]+)`).FindAllStringSubmatch(list, -1) {
			got = append(got, link[1]+link[2])
		}
		const want = "13-nakamoto, 13a, 13.2-inside-a-block, 13d, further-13.2-more, The project, 20a, Other exercises, 30a, further-40-alone"
		if strings.Join(got, ", ") != want {
			t.Errorf("the page lists %q, want %s", got, want)
		}
		for _, page := range []string{"manual-learn-course.html", "manual-library-testing.html"} {
			if linked := strings.Contains(top, page); linked != public {
				t.Errorf("with Public %v, whether the page links to %s is %v", public, page, linked)
			}
		}
	}
}

func TestThePagesOfferTheShortPath(t *testing.T) {
	dir := writeCourse(t, Site{Lab: fstest.MapFS{}}, map[string]*notebook.Notebook{
		"00-blockchain-tour.ipynb": {}, "05-byzantine-failures.ipynb": {}, "06-cap.ipynb": {},
		"07-two-generals.ipynb": {}, "10-raft.ipynb": {}, "11-pbft.ipynb": {},
	})
	root := readFile(t, dir, "index.html")
	wantAll(t, root, ">An evening<", ">The short path<", ">The full course<", " hours.</b>")
	if marked := strings.Count(root, "<small>short path"); marked != 4 {
		t.Errorf("%d lessons are marked, want the tour, 05, 06 and 10", marked)
	}
	wantAll(t, readFile(t, dir, folder, "06-cap.html"),
		`rel="next" href="07-two-generals.html"`, `href="10-raft.html"><small>Next on the short path`)
	for _, name := range []string{"05-byzantine-failures", "07-two-generals", "10-raft"} {
		if strings.Contains(readFile(t, dir, folder, name+".html"), "Next on the short path") {
			t.Errorf("%s offers a second way", name)
		}
	}
}

func TestTheShortPathLeadsThroughItsExercises(t *testing.T) {
	empty := &fstest.MapFile{Data: []byte(`{"cells": [], "nbformat": 4, "nbformat_minor": 5}`)}
	lab := fstest.MapFS{"exercises/02a-failure-detector.ipynb": empty, "exercises/18a-questions.ipynb": empty}
	dir := writeCourse(t, Site{Lab: lab}, map[string]*notebook.Notebook{
		"02-partial-failures.ipynb": {}, "03-unreliable-networks.ipynb": {},
		"17-eventual-consistency.ipynb": {}, "17.2-total-order.ipynb": {}, "18-questions-to-consider.ipynb": {},
	})
	for name, want := range map[string]string{
		"02-partial-failures":      `class="short" href="../lab/index.html?path=exercises/02a-failure-detector.ipynb"`,
		"17-eventual-consistency":  `rel="next" href="17.2-total-order.html"`,
		"17.2-total-order":         `rel="next" href="18-questions-to-consider.html"`,
		"18-questions-to-consider": `class="short" href="../lab/index.html?path=exercises/18a-questions.ipynb"`,
	} {
		wantAll(t, readFile(t, dir, folder, name+".html"), want)
	}
}

func TestStartHereLeadsToTheWarmUpIfTheSiteHasIt(t *testing.T) {
	for want, lab := range map[string]fstest.MapFS{
		"../lab/index.html?path=" + warmUpPath: {warmUpPath: {Data: []byte(`{"cells": [], "nbformat": 4, "nbformat_minor": 5}`)}},
		"01-first.html":                        {},
	} {
		dir := writeCourse(t, Site{Lab: lab}, map[string]*notebook.Notebook{"00-start-here.ipynb": {}, "01-first.ipynb": {}})
		wantAll(t, readFile(t, dir, folder, "00-start-here.html"), `rel="next" href="`+want+`"`)
	}
}
