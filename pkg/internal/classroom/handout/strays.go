package handout

import (
	"bytes"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/layout"
	"github.com/faultline-go/faultline/pkg/notebook"
)

// Strays returns the files among the lessons and packages at root that are not part of the
// course, by path, each with the reason. A folder that cannot be read is left to the
// caller, who fails when copying it.
func Strays(root string) map[string]string {
	files, strays := os.DirFS(root), map[string]string{}
	_ = layout.Walk(files, layout.Lessons, func(name string, _ fs.DirEntry) error {
		if reason := whyNoLesson(files, name); reason != "" {
			strays[name] = reason
		}
		return nil
	})
	untracked := untrackedIn(root)
	_ = layout.Walk(files, "pkg", func(name string, _ fs.DirEntry) error {
		switch ending := strings.ToLower(path.Ext(name)); {
		case ending == ".go" || strings.HasPrefix(name, layout.Blank+"/"):
		case (untracked[name] || slices.Contains(documents, ending)) && !isEmbedded(files, name):
			strays[name] = "no package embeds it"
		}
		return nil
	})
	return strays
}

// documents are the endings of a class's paperwork, which is no source even if it was committed.
var documents = strings.Fields(".ipynb .csv .tsv .xlsx .xls .ods .zip .pdf .docx .yaml .yml")

// lessonName matches the names that package main embeds.
var lessonName = regexp.MustCompile(`^\d\d[.-].*[a-z]\.ipynb$`)

func whyNoLesson(files fs.FS, name string) string {
	if path.Ext(name) != ".ipynb" {
		return "it is not a lesson"
	}
	data, _ := fs.ReadFile(files, name)
	if n, err := notebook.Parse(data); err == nil && isExercise(n) {
		return "it is an exercise's notebook, and may be solved"
	}
	if dir := path.Dir(name); dir != layout.Lessons && dir != layout.Further || !lessonName.MatchString(path.Base(name)) {
		return "it is not named like a lesson, such as " + layout.Lessons + "/21-sharding.ipynb"
	}
	return ""
}

func isExercise(n *notebook.Notebook) bool {
	own, _ := n.Metadata["faultline"].(map[string]any)
	return own["exercise"] != nil || slices.ContainsFunc(n.Cells, func(c *notebook.Cell) bool {
		g, _ := c.Grading()
		return g != nil && g.Solution
	})
}

// untrackedIn returns the files in pkg that git does not track. Without git, there are none.
func untrackedIn(root string) map[string]bool {
	if _, err := os.Stat(filepath.Join(root, ".git")); err != nil {
		return nil // git would answer for a repository further up
	}
	out, _ := exec.Command("git", "-C", root, "ls-files", "-z", "--others", "--exclude=node_modules", "--", "pkg").Output()
	names := map[string]bool{}
	for name := range bytes.SplitSeq(out, []byte{0}) {
		names[string(name)] = true
	}
	return names
}

var embedLine = regexp.MustCompile(`(?m)^\s*//go:embed (.*)$`)

// isEmbedded reports whether a package in pkg embeds a file, or a folder around it.
func isEmbedded(files fs.FS, name string) bool {
	for dir := path.Dir(name); dir != "."; dir = path.Dir(dir) {
		for _, pattern := range embedPatterns(files, dir) {
			for within := strings.TrimPrefix(name, dir+"/"); within != "."; within = path.Dir(within) {
				if matches, _ := path.Match(pattern, within); matches {
					return true
				}
			}
		}
	}
	return false
}

func embedPatterns(files fs.FS, dir string) (patterns []string) {
	entries, _ := fs.ReadDir(files, dir)
	for _, entry := range entries {
		if path.Ext(entry.Name()) != ".go" || strings.HasSuffix(entry.Name(), "_test.go") {
			continue
		}
		source, _ := fs.ReadFile(files, path.Join(dir, entry.Name()))
		for _, line := range embedLine.FindAllSubmatch(source, -1) {
			for pattern := range strings.FieldsSeq(string(line[1])) {
				patterns = append(patterns, strings.TrimPrefix(strings.Trim(pattern, "\"`"), "all:"))
			}
		}
	}
	return patterns
}
