// Package handout decides what a class gets, in a folder or on a site, and brings such a
// folder up to date. The instructor's copy and the students' copies are updated in the same way.
//
// [Manual] selects the pages of the manual that a class gets, and [FindLeaks] finds the code of
// solutions in files that are given to students.
package handout

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/update"
)

// recordFile lists what was handed out. Git does not ignore it, so it also reaches students
// who get the folder as a repository.
const recordFile = ".faultline-handout.json"

// record has the [update.Fingerprint] of each file as it was handed out, by path.
type record map[string]string

// Is reports whether a folder is a hand-out that can be updated.
func Is(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, recordFile))
	return err == nil
}

// Seal records all files in dir as handed out.
func Seal(dir string) error {
	r, files := record{}, os.DirFS(dir)
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := fs.ReadFile(files, name)
		r[name] = update.Fingerprint(name, data)
		return err
	})
	if err != nil {
		return err
	}
	return r.write(dir)
}

func (r record) write(dir string) error {
	data, err := json.MarshalIndent(r, "", "  ")
	if err != nil {
		return err
	}
	return update.Write(filepath.Join(dir, recordFile), append(data, '\n'))
}

func readRecord(dir string) (r record, err error) {
	path := filepath.Join(dir, recordFile)
	data, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s is not a class's folder that can be updated, because it has no file %s. Check that this is the right folder. "+
			"If it is, work in the new folder from now on, and copy the notebooks that you have changed into it", dir, recordFile)
	}
	if err == nil {
		err = json.Unmarshal(data, &r)
	}
	for name := range r {
		if !filepath.IsLocal(name) {
			err = fmt.Errorf("%s lies outside the folder", name)
		}
	}
	if err != nil {
		return nil, fmt.Errorf("%s cannot be used (%w): restore it as it was handed out", path, err)
	}
	return r, nil
}

// Result says what an update has done. Kept has only the files of which there is a new version.
type Result struct {
	update.Result
	// Changed are the paths that are new, different or gone since the last update.
	Changed []string
}

// Take brings the hand-out at dir up to the one at from, by the rules of [update.Folder].
// A file that has left the hand-out is removed, unless its reader has changed it.
// An update that was interrupted can be repeated.
func Take(from, dir string) (result Result, err error) {
	latest, err := readRecord(from)
	if err != nil {
		return result, err
	}
	was, err := readRecord(dir)
	if err != nil {
		return result, err
	}
	fresh := map[string][]byte{}
	for name := range latest {
		if fresh[name], err = os.ReadFile(filepath.Join(from, name)); err != nil {
			return result, fmt.Errorf("nothing was changed, because the new folder is incomplete: %w", err)
		}
	}
	renamed, err := followRenames(dir, was, latest)
	if err != nil {
		return result, err
	}
	if result.Result, err = update.Folder(dir, was, fresh); err != nil {
		return result, err
	}
	result.Kept = slices.DeleteFunc(result.Kept, func(name string) bool { return was[name] == latest[name] })
	result.Changed = renamed
	now := maps.Clone(latest)
	for _, name := range result.Kept {
		now[name] = was[name] // so that later updates go on reporting it
	}
	for name := range latest {
		if was[name] != now[name] {
			result.Changed = append(result.Changed, name)
			err = errors.Join(err, copyExecutableBit(filepath.Join(from, name), filepath.Join(dir, name)))
		}
	}
	for name := range was {
		if _, stays := latest[name]; !stays {
			result.Changed = append(result.Changed, name)
			err = errors.Join(err, removeUnchanged(dir, name, was[name]))
		}
	}
	if slices.Sort(result.Changed); err != nil || len(result.Changed) == 0 {
		return result, err
	}
	return result, now.write(dir)
}

// exerciseFile matches an exercise's notebook. Its group is the path up to the number.
var exerciseFile = regexp.MustCompile(`^(exercises/\d\d[a-z]-)[^/]*\.ipynb$`)

// followRenames gives the reader's notebook of each renamed exercise its new name, in the folder
// and in the record, so that no blank copy takes its place. It returns the former names.
func followRenames(dir string, was, latest record) (former []string, err error) {
	for _, old := range slices.Sorted(maps.Keys(was)) {
		number := exerciseFile.FindStringSubmatch(old)
		if number == nil || latest[old] != "" {
			continue
		}
		for name := range latest {
			if _, err := os.Lstat(filepath.Join(dir, name)); err == nil || !exerciseFile.MatchString(name) || !strings.HasPrefix(name, number[1]) {
				continue
			}
			if err := os.Rename(filepath.Join(dir, old), filepath.Join(dir, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return nil, err
			}
			was[name] = was[old]
			delete(was, old)
			former = append(former, old)
		}
	}
	return former, nil
}

func copyExecutableBit(from, to string) error {
	info, err := os.Stat(from)
	if err != nil || info.Mode()&0o100 == 0 {
		return err
	}
	return os.Chmod(to, 0o755)
}

// removeUnchanged also removes the folders that become empty.
func removeUnchanged(dir, name, fingerprint string) error {
	data, err := os.ReadFile(filepath.Join(dir, name))
	if err != nil || update.Fingerprint(name, data) != fingerprint || update.CarriesCode(name, data) {
		return nil
	}
	if err := os.Remove(filepath.Join(dir, name)); err != nil {
		return err
	}
	for parent := filepath.Dir(name); parent != "." && os.Remove(filepath.Join(dir, parent)) == nil; {
		parent = filepath.Dir(parent)
	}
	return nil
}
