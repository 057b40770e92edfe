package verdict

import (
	"archive/zip"
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/sandbox"
	"github.com/faultline-go/faultline/pkg/internal/text/saved"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

const extension = ".ipynb"

// notebookName fits a notebook's name, also as browsers, mail programs and file
// managers change it.
var notebookName = regexp.MustCompile(`(?i)\.ipynb( ?\(\d+\))?(\.txt|\.json)?$`)

// archives are what students hand in beside zips. None is opened.
var archives = []string{".gz", ".tgz", ".7z", ".rar", ".tar"}

// Class is a class that hands in. All fields may be empty.
type Class struct {
	Exercises []*exercise.Exercise
	// Only is the one that is graded; other notebooks are left out.
	Only *exercise.Exercise
	List *roster.List
	Late roster.Late
}

// Collect finds the notebooks in files, folders and zip archives, and skips hidden ones. A student
// who handed in something else in place of a notebook has a submission with a Problem.
func (c Class) Collect(ctx context.Context, paths []string) ([]Submission, error) {
	var found []finding
	around := foldersAround(paths)
	for i, path := range paths {
		here, err := look(ctx, path, len(paths) > 1)
		if err != nil {
			return nil, err
		}
		for j := range here {
			if around != nil {
				here[j].Above, here[j].Parts = "", slices.Concat(around[i], here[j].Parts)
			}
		}
		found = append(found, here...)
	}
	files := make([]roster.File, len(found))
	for i, f := range found {
		found[i].Exercise = c.exerciseOf(f)
		files[i] = found[i].File
	}
	for i, origin := range roster.Students(files, c.List) {
		s := Submission{Path: found[i].path, Name: sandbox.Shown(found[i].path), Student: sandbox.Shown(cmp.Or(origin.Who.ID, origin.Student)),
			Who: origin.Who, Origin: origin, Repository: found[i].clone}
		found[i].submission = s
	}
	if !slices.ContainsFunc(found, finding.mayHoldWork) {
		return nil, fmt.Errorf("%s: there is no notebook (%s) in this folder or below it", strings.Join(paths, ", "), extension)
	}
	if c.List != nil {
		found = slices.DeleteFunc(found, isInstructorsTable)
	}
	list := c.handedIn(found)
	if c.Only != nil {
		list = submissionsFor(c.Only, list, c.Exercises)
		if !slices.ContainsFunc(list, func(s Submission) bool { return s.Problem == "" }) {
			return nil, fmt.Errorf("there is no submission of %s: leave out --exercise to grade all", c.Only.Name)
		}
	}
	return list, nil
}

// foldersAround lists, for each path, its folders below the one that all paths share. It
// is nil unless these are needed to tell students apart, as in class/*/exercises/*.ipynb.
func foldersAround(paths []string) (around [][]string) {
	folders, needed := map[string]string{}, false
	for _, path := range paths {
		whole, _ := filepath.Abs(path) // look reports the error
		around = append(around, strings.Split(filepath.Dir(whole), string(filepath.Separator)))
		if notebookName.MatchString(path) {
			whole = filepath.Dir(whole)
		}
		name := filepath.Base(whole)
		needed, folders[name] = needed || cmp.Or(folders[name], whole) != whole, whole
	}
	if !needed {
		return nil
	}
	for !slices.ContainsFunc(around, func(parts []string) bool { return len(parts) == 0 || parts[0] != around[0][0] }) {
		for i := range around {
			around[i] = around[i][1:]
		}
	}
	return around
}

// exerciseOf is the exercise that a path names or, if it names none, the notebook
// itself; "" if neither does.
func (c Class) exerciseOf(f finding) string {
	e := named(f.path, c.Exercises)
	if e == nil && len(c.Exercises) > 0 && f.isNotebook() {
		e, _ = Identify(f.path, c.Exercises) // grading says what is wrong with it
	}
	if e == nil {
		return ""
	}
	return e.Name
}

// finding is a file, or a folder without files, where submissions are.
type finding struct {
	roster.File
	path    string
	problem string // why it cannot be graded, if it is not just Beside
	empty   bool   // a folder without files
	given   bool   // its own path was given, and not a folder's
	clone   string // the git clone that it lies in

	submission Submission
}

func (f finding) isNotebook() bool { return !f.Beside && f.problem == "" }

// mayHoldWork reports whether a file is a notebook, an archive, a backup or an exported script.
func (f finding) mayHoldWork() bool { return !f.Beside || notebook.FileKind(textOf(f.path)) != "" }

// look finds what is at a path. If several were given, its own name may be a
// student's.
func look(ctx context.Context, path string, several bool) ([]finding, error) {
	info, err := os.Stat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("%s: there is no such notebook, folder or exercise", path)
	case err != nil && !errors.Is(err, syscall.ENOTDIR): // that is a file in a zip
		return nil, err
	}
	whole, err := filepath.Abs(path)
	if err != nil {
		return nil, err
	}
	if info == nil || !info.IsDir() && !isZip(path) {
		return []finding{{path: path, given: true, File: roster.File{Parts: []string{stem(path)}, Above: filepath.Base(filepath.Dir(whole))}}}, nil
	}
	above := filepath.Base(whole)
	if isZip(path) {
		above = stem(path)
	}
	var found []finding
	add := func(f finding) {
		inside, err := filepath.Rel(path, f.path)
		if err != nil {
			inside = f.path
		}
		f.Parts = strings.Split(inside, "/")
		for i, part := range f.Parts {
			if i == len(f.Parts)-1 && !f.empty || isZip(part) {
				f.Parts[i] = stem(part)
			}
		}
		if f.Above = above; several {
			f.Parts, f.Above = append([]string{above}, f.Parts...), filepath.Base(filepath.Dir(whole))
		}
		found = append(found, f)
	}
	if info.IsDir() {
		err = inFolder(ctx, path, add)
	} else {
		err = inZip(path, add)
	}
	found = withoutPages(found, filepath.Clean(path))
	if !several {
		found = withoutTeachers(found, filepath.Clean(path))
	}
	slices.SortStableFunc(found, func(a, b finding) int { return strings.Compare(a.path, b.path) })
	return found, err
}

func inFolder(ctx context.Context, root string, keep func(finding)) error {
	clone := ""
	add := func(f finding) {
		if clone != "" && strings.HasPrefix(f.path, clone+"/") {
			f.clone = clone
		}
		keep(f)
	}
	return filepath.WalkDir(root+string(filepath.Separator), func(path string, entry fs.DirEntry, err error) error {
		path = filepath.Clean(path)
		top := path == filepath.Clean(root)
		switch {
		case err != nil:
			return fmt.Errorf("%s cannot be read: %w", path, err)
		case ctx.Err() != nil:
			return ctx.Err()
		case !top && hidden(entry.Name()):
			if entry.IsDir() {
				return fs.SkipDir
			}
		case entry.IsDir():
			if head, err := os.Lstat(filepath.Join(path, ".git", "HEAD")); err == nil && head.Mode().IsRegular() {
				clone = path
			}
			inside, err := os.ReadDir(path)
			if err == nil && !top && !slices.ContainsFunc(inside, func(e fs.DirEntry) bool { return !hidden(e.Name()) }) {
				add(finding{path: path, File: roster.File{Beside: true}, empty: true})
			}
		case isZip(path) && !entry.Type().IsRegular():
			add(finding{path: path, problem: "it is not a plain file: a submission must be one"})
		case isZip(path):
			if err := inZip(path, add); err != nil {
				add(finding{path: path, problem: err.Error()})
			}
		case !entry.Type().IsRegular(): // reading a pipe would wait
			add(seen(path, func() (io.ReadCloser, error) { return nil, fs.ErrInvalid }))
		default:
			add(seen(path, func() (io.ReadCloser, error) { return os.Open(path) }))
		}
		return nil
	})
}

// inZip finds what is in a zip, as if it were a folder.
func inZip(path string, add func(finding)) error {
	some := false
	err := unzip(path, "", func(name string, f *zip.File, problem error) {
		some = true
		if problem != nil {
			add(finding{path: path + "/" + name, problem: problem.Error()})
		} else {
			add(seen(path+"/"+name, f.Open))
		}
	})
	if err == nil && !some {
		err = errors.New("there is nothing in it")
	}
	return err
}

func seen(path string, open func() (io.ReadCloser, error)) finding {
	f := finding{path: path}
	switch {
	case notebookName.MatchString(path):
	case slices.Contains(archives, strings.ToLower(filepath.Ext(path))):
		f.problem = "this kind of archive cannot be opened: unpack it, or make it a zip"
	default:
		f.Beside = !isNotebook(open)
	}
	return f
}

// isNotebook reports whether a file can be read as a notebook. It reads all of it only if it begins like one.
func isNotebook(open func() (io.ReadCloser, error)) bool {
	file, err := open()
	if err != nil {
		return false
	}
	defer file.Close()
	r := bufio.NewReader(file)
	head, _ := r.Peek(64)
	if !saved.LooksLikeNotebook(head) {
		return false
	}
	data, _ := limited(r) // a file that cannot be read is no notebook
	_, err = parse(saved.Notebook(data))
	return err == nil
}

// hidden says whether a file is none of the student's.
func hidden(path string) bool {
	return slices.ContainsFunc(strings.Split(path, "/"), func(part string) bool {
		return strings.HasPrefix(part, ".") || part == "__MACOSX" || part == "Thumbs.db" || part == "desktop.ini"
	})
}

// withoutTeachers leaves out what lies loose beside the students' folders, such as
// a table of grades.
func withoutTeachers(found []finding, root string) []finding {
	loose := func(f finding) bool { return filepath.Dir(f.path) == root }
	flat := slices.ContainsFunc(found, func(f finding) bool { return loose(f) && !f.Beside })
	return slices.DeleteFunc(found, func(f finding) bool {
		isTable := strings.EqualFold(filepath.Ext(f.path), ".csv")
		return f.Beside && !f.empty && loose(f) && (!flat || isTable) && !f.mayHoldWork()
	})
}

// withoutPages leaves out the folders into which an earlier run has written its pages. It never
// leaves out a notebook. If the pages lie in the root, it leaves out only those.
func withoutPages(found []finding, root string) []finding {
	var prefixes []string
	for _, f := range found {
		if filepath.Base(f.path) != "class.html" {
			continue
		}
		dir := filepath.Dir(f.path)
		switch info, err := os.Stat(filepath.Join(dir, "students")); {
		case err != nil || !info.IsDir():
		case dir == root:
			prefixes = append(prefixes, f.path, filepath.Join(dir, "moodle-feedback"), filepath.Join(dir, "students")+"/")
		default:
			prefixes = append(prefixes, dir+"/")
		}
	}
	return slices.DeleteFunc(found, func(f finding) bool {
		return f.Beside && slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(f.path, prefix) })
	})
}

// isInstructorsTable reports whether a file is a table, such as a worksheet, that lies in no
// folder of a listed student or of a platform.
func isInstructorsTable(f finding) bool {
	isTable := slices.Contains([]string{".csv", ".xlsx"}, strings.ToLower(filepath.Ext(f.path)))
	return isTable && f.Beside && f.submission.Who.ID == "" && f.submission.Origin.System == ""
}

// stem is a file's name without its ending.
func stem(path string) string {
	name := filepath.Base(path)
	if at := notebookName.FindStringIndex(name); at != nil {
		return name[:at[0]]
	}
	return strings.TrimSuffix(name, filepath.Ext(name))
}
