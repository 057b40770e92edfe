package handout

import (
	"bytes"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/internal/system/git"
)

// ForFolder returns the list for a hand-out, which also has the clone's packages and set-up.
// Their files are included unless LeftOut names them.
func ForFolder(root, course string) (*List, error) {
	l, err := Select(root, course)
	if err != nil {
		return nil, err
	}
	sources, untracked := os.DirFS(root), untrackedIn(root)
	for _, folder := range []string{".devcontainer", "pkg"} {
		// A folder that cannot be read is left to the caller, who fails when copying it.
		_ = layout.Walk(sources, folder, func(name string, _ fs.DirEntry) error {
			switch ending := strings.ToLower(path.Ext(name)); {
			case ending == ".go" || strings.HasPrefix(name, layout.Blank+"/") || l.Pictures[name] != nil:
			case isExercise(readNotebook(sources, name)):
				l.LeftOut[name] = mayBeSolved
			case folder == "pkg" && (untracked[name] || slices.Contains(documents, ending)) && !isEmbedded(sources, name):
				l.LeftOut[name] = "no package embeds it"
			}
			return nil
		})
	}
	return l, nil
}

// documents are the endings of a class's paperwork, which is no source even if it was committed.
var documents = strings.Fields(".ipynb .csv .tsv .xlsx .xls .ods .zip .pdf .docx .yaml .yml")

// untrackedIn returns the files in pkg that git does not track. Without git, there are none.
func untrackedIn(root string) map[string]bool {
	if _, err := os.Stat(filepath.Join(root, ".git")); err != nil {
		return nil // git would answer for a repository further up
	}
	out, _ := git.Output(root, "ls-files", "-z", "--others", "--exclude=node_modules", "--", "pkg")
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
