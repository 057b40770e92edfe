package setup

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/fstest"
)

// homeWithPackage returns a home that pins the content "library", on a machine whose npm
// downloads the returned file: a package with the content given.
func homeWithPackage(t *testing.T, content string) (h Home, published string) {
	t.Helper()
	var archive bytes.Buffer
	zipped := gzip.NewWriter(&archive)
	w := tar.NewWriter(zipped)
	if err := errors.Join(w.AddFS(fstest.MapFS{"package/dist/echarts.min.js": {Data: []byte(content)}}), w.Close(), zipped.Close()); err != nil {
		t.Fatal(err)
	}
	h, published = Home{Root: t.TempDir()}, filepath.Join(t.TempDir(), "library.tgz")
	write(t, published, archive.String(), 0o644)
	onlyThese(t, map[string]string{"npm": fmt.Sprintf("#!/bin/sh\nexec cp %q .\n", published)})
	write(t, filepath.Join(h.Root, echartsPins), fmt.Sprintf(`{"files": [{"path": "dist/echarts.min.js", "sha256": "%x"}]}`, sha256.Sum256([]byte("library"))), 0o644)
	return h, published
}

func TestEChartsIsDownloadedOnce(t *testing.T) {
	h, published := homeWithPackage(t, "library")
	for range 2 {
		if err := h.installECharts(t.Context(), echartsPins); err != nil {
			t.Fatal(err)
		}
		if content, err := os.ReadFile(filepath.Join(h.echartsDir(), "echarts.min.js")); string(content) != "library" {
			t.Fatalf("the extension has %q (%v)", content, err)
		}
		for _, gone := range []string{published, h.extensionDir()} {
			if err := os.RemoveAll(gone); err != nil {
				t.Fatal(err)
			}
		}
	}
	write(t, filepath.Join(h.pinnedCache(echartsPins), "echarts.min.js"), "damaged", 0o644)
	oneSentence(t, h.installECharts(t.Context(), echartsPins), "could not download", "check the network")
}

func TestEChartsWithAnotherHashIsNotUsed(t *testing.T) {
	h, _ := homeWithPackage(t, "something else")
	oneSentence(t, h.installECharts(t.Context(), echartsPins), "is not the file that", "not used")
	if exists(filepath.Join(h.echartsDir(), "echarts.min.js")) {
		t.Error("the file was installed")
	}
}

// A lab's set-up leaves out the map and the extensions. A chart can ask for them, and Setup has them.
func TestEChartsExtrasAreFetchedOnlyWhenAskedFor(t *testing.T) {
	h, _ := homeWithPackage(t, "library")
	if err := os.Rename(filepath.Join(h.Root, echartsPins), filepath.Join(h.Root, echartsExtrasPins)); err != nil {
		t.Fatal(err)
	}
	extras := h.echartsExtrasStep()
	for scope, want := range map[extent]bool{forStudents: false, forInstructors: false, everything: true} {
		if got := slices.ContainsFunc(h.labSteps(machine{}, scope), func(s step) bool { return s.name == extras.name }); got != want {
			t.Errorf("set-up %d fetches them: %v", scope, got)
		}
	}
	if extras.works(t.Context()) == nil {
		t.Error("they count as installed before the download")
	}
	if err := errors.Join(h.InstallEChartsExtras(t.Context()), extras.works(t.Context())); err != nil {
		t.Error(err)
	}
}

func TestAFailedDownloadLeavesECharts(t *testing.T) {
	h, _ := homeWithPackage(t, "something else")
	installed := filepath.Join(h.echartsDir(), "echarts.min.js")
	write(t, installed, "earlier", 0o644)
	err := h.installECharts(t.Context(), echartsPins)
	if content, _ := os.ReadFile(installed); err == nil || string(content) != "earlier" {
		t.Errorf("after the error %v, the library is %q", err, content)
	}
}
