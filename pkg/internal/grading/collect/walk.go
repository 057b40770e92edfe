package collect

import (
	"archive/zip"
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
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
	"time"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"

	"github.com/faultline-go/faultline/pkg/internal/system/backup"
	"github.com/faultline-go/faultline/pkg/internal/text/saved"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// The limits of what is read. Nothing is ever unpacked onto the disk.
const (
	maxFile    = 100 << 20 // bytes of a notebook with its outputs, or of a zip in a zip
	maxEntries = 100_000   // files in a zip
	maxNested  = 2         // zips in one another: that of a class, and a student's
	maxHead    = 256 << 10 // bytes that are read of any other file
)

// form is what a file's content is.
type form int

const (
	other form = iota
	hiddenFile
	emptyFolder
	readable // a notebook
	damaged  // a notebook or an archive that cannot be read
	script   // the text of a notebook, exported without its cells
)

// notebookName fits a notebook's name, also as browsers, mail programs and file managers change it.
var notebookName = regexp.MustCompile(`(?i)\.ipynb( ?\(\d+\))?(\.txt|\.json)?$`)

var (
	// closedArchives are the endings of the archives that are not opened.
	closedArchives = strings.Fields(".gz .tgz .7z .rar .tar .bz2 .xz")
	// documents are the endings of files that are zips, but hold no work.
	documents = strings.Fields(".docx .xlsx .pptx .odt .ods .odp .pages .numbers .key .epub .jar .whl")
)

// walker lists files, and the files within archives and backups.
type walker struct {
	ctx   context.Context
	files []*File
	// parsed has each different notebook once, since a class has many copies of the hand-out.
	parsed map[[sha256.Size]byte]File
	head   bytes.Buffer

	onDisk, clone string // of the file that is being read
}

func newWalker(ctx context.Context) *walker {
	return &walker{ctx: ctx, parsed: map[[sha256.Size]byte]File{}}
}

func (w *walker) add(path string, f File) {
	f.Path, f.onDisk, f.clone = path, cmp.Or(w.onDisk, path), w.clone
	w.files = append(w.files, &f)
}

func (w *walker) addDamaged(path string, err error) { w.add(path, File{form: damaged, problem: err}) }

// folder adds everything below a folder. A hidden folder is one entry.
func (w *walker) folder(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return fmt.Errorf("%s cannot be read: %w", dir, err)
	}
	if head, err := os.Lstat(filepath.Join(dir, ".git", "HEAD")); err == nil && head.Mode().IsRegular() {
		defer func(outer string) { w.clone = outer }(w.clone)
		w.clone = dir
	}
	if !slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return !hidden(e.Name()) }) {
		w.add(dir, File{form: emptyFolder})
	}
	for _, entry := range entries {
		switch path := filepath.Join(dir, entry.Name()); {
		case hidden(entry.Name()):
			w.add(path, File{form: hiddenFile})
		case entry.IsDir():
			err = w.folder(path)
		default:
			w.file(path, openPlain)
		}
		if err = cmp.Or(err, w.ctx.Err()); err != nil {
			return err
		}
	}
	return nil
}

// file adds a file on the disk.
func (w *walker) file(path string, open func(string) (*os.File, error)) {
	w.onDisk = path
	defer func() { w.onDisk = "" }()
	file, err := open(path)
	if err != nil {
		w.unopened(path, err)
		return
	}
	defer file.Close()
	w.read(path, file, 0)
}

func (w *walker) unopened(path string, err error) {
	if notebookName.MatchString(path) || isZip(path) || errors.Is(err, fs.ErrPermission) {
		w.addDamaged(path, err)
	} else {
		w.add(path, File{})
	}
}

// read adds a file that lies in so many zips.
func (w *walker) read(path string, r io.Reader, depth int) {
	w.head.Reset()
	if _, err := w.head.ReadFrom(io.LimitReader(r, maxHead)); err != nil {
		w.unopened(path, unreadable(err))
		return
	}
	head, ending := w.head.Bytes(), strings.ToLower(filepath.Ext(path))
	isNamed, isPacked := notebookName.MatchString(path), bytes.HasPrefix(head, []byte("PK\x03\x04"))
	switch {
	case isZip(path), isPacked && !slices.Contains(documents, ending):
		if err := w.zip(path, r, depth); err != nil {
			w.addDamaged(path, err)
		}
	case slices.Contains(closedArchives, ending):
		w.addDamaged(path, errors.New("this kind of archive cannot be opened: unpack it, or make it a zip"))
	case isNamed, saved.LooksLikeNotebook(head):
		if data, err := limited(io.MultiReader(&w.head, r)); err != nil {
			w.unopened(path, err)
		} else {
			w.notebook(path, data, isNamed)
		}
	case ending != ".md" && bytes.Contains(head, []byte(".Check(")) && notebook.HasCheck(string(head)): // a README may quote a check
		w.add(path, File{form: script, problem: notebook.WrongFile(head)})
	default:
		w.add(path, File{})
	}
}

// notebook adds a file that may be a notebook or a backup.
func (w *walker) notebook(path string, data []byte, isNamed bool) {
	if inside := notebook.InBackup(saved.Notebook(data)); len(inside) > 0 {
		for _, member := range inside {
			w.add(path+"/"+strings.TrimLeft(filepath.Clean("/"+member.Path), "/"), w.parse(member.Content))
		}
		return
	}
	f := w.parse(data)
	if f.form == damaged && !isNamed && !bytes.Contains(data, []byte(`"cell_type"`)) {
		f.form = other
	}
	w.add(path, f)
}

func (w *walker) parse(data []byte) File {
	key := sha256.Sum256(data)
	f, known := w.parsed[key]
	if !known {
		f.form = damaged
		if f.notebook, f.problem = decode(data); f.problem == nil {
			f.form, f.content = readable, contentOf(f.notebook)
		}
		w.parsed[key] = f
	}
	return f
}

// zip adds the members of a zip whose head has been read.
func (w *walker) zip(path string, rest io.Reader, depth int) error {
	if depth == maxNested {
		return errors.New("it is a zip in a zip in a zip: it is not opened")
	}
	archive, err := w.openZip(rest)
	if err != nil {
		return fmt.Errorf("it cannot be opened: %w", err)
	}
	if len(archive.File) > maxEntries {
		return fmt.Errorf("there are %d files in it, more than %d: pack only the notebooks", len(archive.File), maxEntries)
	}
	for _, f := range archive.File {
		if name := entryName(f); !filepath.IsLocal(name) && name != "/" { // some programs list the root as a folder
			return fmt.Errorf("its file %q would be unpacked outside it, so it is not opened", name)
		}
	}
	before := len(w.files)
	for _, f := range archive.File {
		if w.ctx.Err() == nil && !f.Mode().IsDir() {
			w.member(path+"/"+entryName(f), f, depth+1)
		}
	}
	if len(w.files) == before {
		return errors.New("there is nothing in it")
	}
	packed := slices.MaxFunc(archive.File, func(a, b *zip.File) int { return a.Modified.Compare(b.Modified) }).Modified
	if packed.Year() <= 1980 { // the format's first year stands for no date
		packed = time.Time{}
	}
	for _, f := range w.files[before:] {
		f.packed = packed
	}
	return nil
}

func (w *walker) openZip(rest io.Reader) (*zip.Reader, error) {
	if file, ok := rest.(*os.File); ok {
		info, err := file.Stat()
		if err != nil {
			return nil, err
		}
		return zip.NewReader(file, info.Size())
	}
	data, err := limited(io.MultiReader(&w.head, rest))
	if err != nil {
		return nil, err
	}
	return zip.NewReader(bytes.NewReader(data), int64(len(data)))
}

func (w *walker) member(path string, f *zip.File, depth int) {
	if slices.ContainsFunc(strings.Split(entryName(f), "/"), hidden) {
		w.add(path, File{form: hiddenFile})
		return
	}
	if !f.Mode().IsRegular() {
		w.unopened(path, errNotPlain)
		return
	}
	r, err := f.Open()
	if err != nil {
		w.unopened(path, unreadable(err))
		return
	}
	defer r.Close()
	w.read(path, r, depth)
}

var (
	errTooLarge = fmt.Errorf("it is larger than %d MB: clear its outputs", maxFile>>20)
	errNotPlain = errors.New("it is not a plain file: a submission must be one")
)

// openPlain opens a plain file. It follows no link and waits for nothing.
func openPlain(path string) (*os.File, error) {
	file, err := os.OpenFile(path, os.O_RDONLY|syscall.O_NOFOLLOW|syscall.O_NONBLOCK, 0)
	switch {
	case errors.Is(err, syscall.ELOOP):
		return nil, errors.New("it is a symbolic link: a submission must be a file")
	case err != nil:
		return nil, unreadable(err)
	}
	if info, err := file.Stat(); err != nil || !info.Mode().IsRegular() {
		file.Close()
		return nil, errNotPlain
	}
	return file, nil
}

func unreadable(err error) error { return fmt.Errorf("it cannot be read: %w", err) }

func limited(r io.Reader) ([]byte, error) {
	data, err := io.ReadAll(io.LimitReader(r, maxFile+1))
	if err != nil {
		return nil, unreadable(err)
	}
	if len(data) > maxFile {
		return nil, errTooLarge
	}
	return data, nil
}

// hidden reports whether a name is that of a file or folder which a program keeps for itself.
// That includes our own backups, which a student has not chosen to hand in.
func hidden(name string) bool {
	if strings.HasPrefix(name, ".") { // Moodle keeps a dot at the start of a student's name
		return strings.HasPrefix(name, "._") || !moodleName.MatchString(name)
	}
	return strings.HasPrefix(name, "~$") || name == backup.Folder || name == "__MACOSX" || name == "Thumbs.db" || name == "desktop.ini"
}

// entryName is a file's path in a zip. Some programs for Windows write it with
// backslashes, and umlauts as DOS did. Others begin it with "./", which would look hidden.
func entryName(f *zip.File) string {
	name := f.Name
	if !utf8.ValidString(name) {
		if text, err := charmap.CodePage437.NewDecoder().String(name); err == nil {
			name = text
		}
	}
	return filepath.Clean(strings.ReplaceAll(name, `\`, "/"))
}

func isZip(name string) bool { return strings.EqualFold(filepath.Ext(name), ".zip") }
