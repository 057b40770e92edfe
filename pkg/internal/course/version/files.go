package version

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/txtar"
)

// file is the text of one version.
type file struct {
	name  string // without .txt
	place string // where an author finds it
	text  string
}

// filesIn returns the versions in a folder's archives and loose files, in the order of their
// file names. A folder that does not exist has none.
func filesIn(dir string) ([]file, error) {
	archives, _ := fs.Glob(os.DirFS(dir), "*.txtar") // the patterns are valid
	loose, _ := fs.Glob(os.DirFS(dir), "*.txt")
	var files []file
	for _, name := range append(archives, loose...) {
		found, err := readFile(filepath.Join(dir, name))
		if err != nil {
			return nil, err
		}
		files = append(files, found...)
	}
	slices.SortStableFunc(files, func(a, b file) int { return strings.Compare(a.name+".txt", b.name+".txt") })
	for i := 1; i < len(files); i++ {
		if a, b := files[i-1], files[i]; a.name == b.name {
			return nil, fmt.Errorf("two versions are named %s (%s and %s): rename or remove one", a.name, a.place, b.place)
		}
	}
	return files, nil
}

// readFile returns the versions in an archive, or the one in a loose file. It accepts the
// line ends and the byte order mark that editors on Windows write.
func readFile(path string) ([]file, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	text := strings.ReplaceAll(strings.TrimPrefix(string(data), "\ufeff"), "\r\n", "\n")
	if name, isLoose := strings.CutSuffix(filepath.Base(path), ".txt"); isLoose {
		return []file{{name, path, text}}, nil
	}
	return unpack(path, text)
}

// mistypedMarker matches a line that was meant to begin a version. Package txtar would make
// that version part of the one above it.
var mistypedMarker = regexp.MustCompile(`(?m)^[ \t]*--.*(\.txt|--)[ \t-]*$`)

func unpack(path, text string) ([]file, error) {
	const advice = `begin each version with a line of exactly the form "-- name.txt --"`
	archive := txtar.Parse([]byte(text))
	if _, parts := sections(string(archive.Comment)); len(parts) > 0 {
		return nil, fmt.Errorf("%s: the first version has no name: %s", path, advice)
	}
	var files []file
	for _, f := range archive.Files {
		if line := mistypedMarker.Find(f.Data); line != nil {
			return nil, fmt.Errorf("%s: the line %q does not begin a version: %s", path, line, advice)
		}
		files = append(files, file{strings.TrimSuffix(f.Name, ".txt"), f.Name + " in " + path, string(f.Data)})
	}
	return files, nil
}
