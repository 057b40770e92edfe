//go:build !windows

package cli

import (
	"archive/zip"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/faultline-go/faultline/pkg/exercise/release"
	"github.com/faultline-go/faultline/pkg/grade/class"
	"github.com/faultline-go/faultline/pkg/internal/classroom/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/classroom/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading"
	"github.com/faultline-go/faultline/pkg/internal/parallel"
	"github.com/faultline-go/faultline/pkg/internal/quiz"
	"github.com/faultline-go/faultline/pkg/notebook"
)

// quizArchive is the file that delivers the quizzes through Moodle.
const quizArchive = "moodle-feedback.zip"

// quizFile is a graded quiz in the folder of --students.
type quizFile struct {
	path    string // relative to the folder
	author  quiz.Student
	written bool          // by an earlier run
	owner   class.Student // on the class list
}

// writeNotebooks writes the quizzes that the folder lacks. It never changes a quiz that
// is there, because that may have been handed out.
func (f quizFlags) writeNotebooks(cmd *cobra.Command, root string, plan coursefile.Course) error {
	if f.roster == "" {
		return errors.New("--students needs the class list: give --roster, or set it in the course file")
	}
	lists, o := rosters{}, gradebook.Options{Course: plan, Worksheets: map[string]*class.List{}}
	if err := lists.readAll(&o, f.roster); err != nil {
		return err
	}
	lists.warn(cmd.ErrOrStderr())
	book, err := gradebook.New(o)
	if err != nil {
		return err
	}
	earlier, err := f.readNotebooks()
	if err != nil {
		return err
	}
	files, err := f.planNotebooks(book, earlier)
	if err != nil {
		return err
	}
	added := slices.DeleteFunc(slices.Clone(files), func(file quizFile) bool { return file.written })
	write := func(dir string) error { return f.writeQuizzes(cmd.Context(), cmd.ErrOrStderr(), dir, added) }
	if earlier == nil {
		err = release.Fill(root, f.students, write)
	} else {
		err = write(f.students)
	}
	if err != nil {
		return err
	}
	out := cmd.OutOrStdout()
	fmt.Fprintf(out, "%s has a folder with a quiz for each student on the roster (%d): give each student their own notebook, and grade with the same secret\n", f.students, len(o.Class.List.Students))
	for _, file := range added {
		if earlier != nil || file.author.Resit {
			fmt.Fprintf(out, "added %s for %s\n", filepath.Join(f.students, file.path), file.owner)
		}
	}
	if earlier != nil {
		fmt.Fprintf(out, "%s from earlier runs stayed unchanged\n", grading.Count(len(earlier), "notebook"))
	}
	return f.writeArchive(cmd, book, files)
}

// readNotebooks returns the quizzes that earlier runs have written.
func (f quizFlags) readNotebooks() (files []quizFile, err error) {
	folders, _ := os.ReadDir(f.students) // release.Fill reports a folder that cannot be used
	for _, folder := range folders {
		for _, resit := range []bool{false, true} {
			path := filepath.Join(folder.Name(), quizFileName(resit))
			if _, err := os.Stat(filepath.Join(f.students, path)); err != nil {
				continue
			}
			n, err := notebook.Read(filepath.Join(f.students, path))
			if err != nil {
				return nil, err
			}
			result, err := quiz.Mark(n, quiz.Graded, f.secret)
			if err != nil {
				return nil, fmt.Errorf("%s is not empty, and no quiz can be added to it: give a new folder, or the secret with which it was written (%s: %w)", f.students, path, err)
			}
			files = append(files, quizFile{path: path, author: *result.Student, written: true})
		}
	}
	return files, nil
}

func quizFileName(resit bool) string {
	if resit {
		return quiz.Graded.Name + "-resit" + release.NotebookFile
	}
	return quiz.Graded.Name + release.NotebookFile
}

// planNotebooks returns the quizzes of the students on the list: one each, and a second
// one for a resit.
func (f quizFlags) planNotebooks(book *gradebook.Book, earlier []quizFile) (files []quizFile, err error) {
	taken := map[string]bool{}
	for _, file := range earlier {
		taken[strings.ToLower(filepath.Dir(file.path))] = true
	}
	for _, s := range book.Class.List.Students {
		find := func(resit bool) int {
			return slices.IndexFunc(earlier, func(file quizFile) bool { return file.author.Resit == resit && book.Wrote(s, file.author) })
		}
		first := quizFile{author: quiz.Student{ID: s.ID, Name: strings.TrimSpace(s.First + " " + s.Last), Email: s.Email}}
		if i := find(false); i >= 0 {
			first = earlier[i]
		} else if i := slices.IndexFunc(earlier, func(file quizFile) bool { return file.author.ID == s.ID }); i >= 0 {
			advice := "use the IDs with which the quizzes were written"
			if accept := book.HowToAccept(s, earlier[i].author); accept != "" {
				advice = "remove that folder, or, " + accept
			}
			return nil, fmt.Errorf("%s was written for %s, but the class list gives that ID to %s: %s", filepath.Join(f.students, earlier[i].path), earlier[i].author, s, advice)
		} else {
			first.path = filepath.Join(quizFolder(s, taken), quizFileName(false))
		}
		first.owner = s
		if files = append(files, first); book.MayResit(s) {
			// The same author makes the resit avoid the questions of the first quiz.
			second := quizFile{path: filepath.Join(filepath.Dir(first.path), quizFileName(true)), author: first.author, owner: s, written: find(true) >= 0}
			second.author.Resit = true
			files = append(files, second)
		}
	}
	return files, nil
}

var unsafeInName = regexp.MustCompile(`[^\pL\pM\pN@._-]+|^\.`)

// quizFolder names a folder after a student's ID, and marks it as taken. The names differ
// even on a file system that ignores letter case.
func quizFolder(s class.Student, taken map[string]bool) string {
	const longest = 50 // characters
	letters := []rune(unsafeInName.ReplaceAllString(s.ID, "_"))
	base := string(letters[:min(len(letters), longest)])
	name := base
	for n := 2; taken[strings.ToLower(name)] || name == quizArchive; n++ {
		name = fmt.Sprintf("%s (%d)", base, n)
	}
	taken[strings.ToLower(name)] = true
	return name
}

func (f quizFlags) writeQuizzes(ctx context.Context, stderr io.Writer, dir string, files []quizFile) error {
	progress := newBar(stderr, "writing")
	defer progress.clear()
	_, err := parallel.Each(ctx, 0, len(files), progress.show, func(i int) error {
		path := filepath.Join(dir, files[i].path)
		n, err := quiz.GradedQuiz(f.secret, files[i].author).Notebook()
		if err == nil {
			err = os.MkdirAll(filepath.Dir(path), 0o755)
		}
		if err != nil {
			return err
		}
		return n.Write(path)
	})
	return cmp.Or(ctx.Err(), err)
}

// writeArchive writes the quizzes as Moodle's feedback files, if a grading worksheet gives
// the participants' numbers.
func (f quizFlags) writeArchive(cmd *cobra.Command, book *gradebook.Book, files []quizFile) error {
	sheet := cmp.Or(book.Worksheets[quiz.Graded.Name], book.Class.List)
	switch {
	case sheet.Worksheet() == nil:
		return nil
	case slices.ContainsFunc(sheet.Worksheet(), func(e class.Entry) bool { return e.Group != "" }):
		fmt.Fprintf(cmd.ErrOrStderr(), "%s was not written, because the members of a group share their feedback files: use the worksheet of an assignment without groups\n", quizArchive)
		return nil
	}
	var unlisted []string
	path := filepath.Join(f.students, quizArchive)
	err := writeFile(path, func(w io.Writer) error {
		archive := zip.NewWriter(w)
		for _, file := range files {
			folder := book.FolderOf(file.owner, sheet)
			if folder == "" {
				unlisted = append(unlisted, file.owner.String())
				continue
			}
			data, err := os.ReadFile(filepath.Join(f.students, file.path))
			if err != nil {
				return err
			}
			// Moodle before 4.1 needs the last underscore, and later versions accept it.
			entry, err := archive.Create(strings.NewReplacer("/", " ", `\`, " ").Replace(folder) + "_assignsubmission_file_/" + filepath.Base(file.path))
			if err == nil {
				_, err = entry.Write(data)
			}
			if err != nil {
				return err
			}
		}
		return archive.Close()
	})
	if err != nil {
		return err
	}
	if unlisted != nil {
		fmt.Fprintf(cmd.ErrOrStderr(), "%s has no quiz for these students, whom the worksheet does not name; download it again or, if marking is anonymous, give it as --roster: %s\n",
			quizArchive, strings.Join(slices.Compact(unlisted), ", "))
	}
	fmt.Fprintf(cmd.OutOrStdout(), "to deliver them, give %s to the worksheet's assignment in Moodle with \"Upload multiple feedback files in a zip\"\n", path)
	return nil
}
