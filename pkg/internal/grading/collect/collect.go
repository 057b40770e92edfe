package collect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
	"golang.org/x/text/unicode/norm"
)

// Paths returns the submissions in some files, folders and zips. If only names exercises, the
// notebooks of others are left out. An owner without any notebook has a submission with a Problem.
func Paths(ctx context.Context, paths []string, known, only []*exercise.Exercise) ([]Submission, error) {
	w := newWalker(ctx)
	for _, path := range paths {
		if err := w.given(filepath.Clean(path)); err != nil {
			return nil, err
		}
	}
	files := slices.DeleteFunc(w.files, func(f *File) bool { return f.form == hiddenFile })
	if !slices.ContainsFunc(files, (*File).mayHoldWork) {
		return nil, fmt.Errorf("%s: there is no notebook (.ipynb) in this folder or below it", strings.Join(paths, ", "))
	}
	s := sorter{known: known, wanted: known}
	if len(only) > 0 {
		s.wanted, s.isDeclared = only, true
	}
	var list []Submission
	for _, delivery := range deliveries(withOwners(files, paths, known)) {
		list = append(list, s.sort(delivery)...)
		for _, f := range delivery { // a file that was asked for is never passed over
			isListed := slices.ContainsFunc(list, func(one Submission) bool { return one.Path == f.Path })
			if f.form == readable && !isListed && slices.Contains(paths, f.Path) {
				list = append(list, f.submission(OtherFiles, nil))
			}
		}
	}
	list = slices.DeleteFunc(list, func(one Submission) bool { return one.Kind == Elsewhere })
	if len(only) > 0 && !slices.ContainsFunc(list, func(one Submission) bool { return one.Kind == Work }) {
		return nil, fmt.Errorf("there is no submission of %s: leave out --exercise to grade all", only[0].Name)
	}
	return list, nil
}

func (f *File) mayHoldWork() bool { return f.form == readable || f.problem != nil }

// given adds what is at a path that the user has named. The path may lead into an archive.
func (w *walker) given(path string) error {
	onDisk := path
	info, err := os.Stat(onDisk)
	for errors.Is(err, syscall.ENOTDIR) {
		onDisk = filepath.Dir(onDisk)
		info, err = os.Stat(onDisk)
	}
	before := len(w.files)
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return err
	case info.IsDir():
		return w.folder(path)
	case isZip(onDisk) && info.Mode().IsRegular():
		w.file(onDisk, os.Open)
	default:
		w.file(onDisk, openPlain)
	}
	found := slices.DeleteFunc(w.files[before:], func(f *File) bool { return !strings.HasPrefix(f.Path+"/", path+"/") })
	if w.files = w.files[:before+len(found)]; len(found) == 0 {
		return fmt.Errorf("%s: there is no such notebook, folder or exercise", path)
	}
	if f := found[0]; f.Path == path && f.form == other {
		f.form, f.problem = damaged, cmp.Or(f.problem, errors.New("it is not a notebook"))
	}
	return w.ctx.Err()
}

// withOwners sets the origins of the files at some paths. The folder or zip that holds them all
// takes the place of an assignment's folder. It leaves out other files that lie loose in there.
func withOwners(files []*File, paths []string, known []*exercise.Exercise) (owned []*File) {
	here, _ := os.Getwd() // only relative paths need it, and those have been opened
	whole := func(path string) string {
		if filepath.IsAbs(path) {
			return path
		}
		return filepath.Join(here, path)
	}
	root := whole(filepath.Clean(paths[0]))
	for _, f := range files {
		for root != "/" && !strings.HasPrefix(whole(f.Path), root+"/") {
			root = filepath.Dir(root)
		}
	}
	root = unwrapped(root, convert.All(files, func(f *File) string { return whole(f.Path) }))
	for _, f := range files {
		parts := partsBelow(root, whole(f.Path))
		f.origin = People(nil).owner(f, parts, known)
		if len(parts) > 1 && f.origin.Platform == "" && !isZip(parts[0]) { // it may be a folder within a zip
			f.origin.Name = norm.NFC.String(parts[0])
		}
		if around := ReadOrigin(root); around.Platform != "" && around.Platform != Canvas {
			f.origin = around
		} else if f.origin.Name == "" {
			f.origin.Name = stem(root)
		}
		if len(parts) > 1 || f.form != other || f.mayHoldWork() || f.origin.Platform != "" {
			owned = append(owned, f)
		}
	}
	return owned
}

// unwrapped returns the only folder in root if that has nothing but folders, as after a folder of
// submissions was zipped. Otherwise it returns root.
func unwrapped(root string, paths []string) string {
	wrapper, inner := partsBelow(root, paths[0])[0], map[string]bool{}
	for _, path := range paths {
		parts := partsBelow(root, path)
		if len(parts) < 3 || parts[0] != wrapper {
			return root
		}
		inner[parts[1]] = true
	}
	if len(inner) < 2 {
		return root
	}
	return filepath.Join(root, wrapper)
}
