package grading

import (
	"archive/zip"
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/course/release"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
	"github.com/faultline-go/faultline/pkg/internal/system/parallel"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// quizArchive is the file that delivers the quizzes through Moodle.
const quizArchive = "moodle-feedback.zip"

// archiveSuffix ends the names of its folders. Moodle before 4.1 needs the last underscore, and
// later versions accept it.
const archiveSuffix = "_assignsubmission_file_"

// quizFile is a graded quiz in the folder.
type quizFile struct {
	path    string // relative to the folder
	author  quiz.Student
	written bool           // by an earlier run
	owner   roster.Student // on the class list
}

// Quizzes describes a folder with a graded quiz for each student.
type Quizzes struct {
	Dir, Secret string
	// Outside is a folder in which Dir must not lie.
	Outside string
	// Progress, which may be nil, is called after each quiz.
	Progress func(done, total int)
}

// WrittenQuizzes says what [Quizzes.Write] has done.
type WrittenQuizzes struct {
	// Added are the resits, and the quizzes that an existing folder has gained.
	Added []AddedQuiz
	// Kept is the number of quizzes from earlier runs.
	Kept int
	// Archive is the path of the zip for Moodle, or "".
	Archive string
	Notices rules.Notices
}

// AddedQuiz is a new notebook for a student.
type AddedQuiz struct {
	Path  string
	Owner roster.Student
}

// Write writes the quizzes that the folder lacks. It never changes a quiz that is there,
// because that may have been handed out.
func (q Quizzes) Write(ctx context.Context, book *gradebook.Book) (result WrittenQuizzes, err error) {
	earlier, err := q.readNotebooks()
	if err != nil {
		return result, err
	}
	files, err := q.planNotebooks(book, earlier)
	if err != nil {
		return result, err
	}
	added := slices.DeleteFunc(slices.Clone(files), func(file quizFile) bool { return file.written })
	write := func(dir string) error { return q.writeQuizzes(ctx, dir, added) }
	if result.Kept = len(earlier); earlier == nil {
		err = release.Fill(q.Outside, q.Dir, write)
	} else {
		err = write(q.Dir)
	}
	if err != nil {
		return result, err
	}
	for _, file := range added {
		if earlier != nil || file.author.Resit {
			result.Added = append(result.Added, AddedQuiz{filepath.Join(q.Dir, file.path), file.owner})
		}
	}
	err = q.writeArchive(&result, book, files)
	return result, err
}

// readNotebooks returns the quizzes that earlier runs have written.
func (q Quizzes) readNotebooks() (files []quizFile, err error) {
	folders, _ := os.ReadDir(q.Dir) // release.Fill reports a folder that cannot be used
	for _, folder := range folders {
		for _, resit := range []bool{false, true} {
			path := filepath.Join(folder.Name(), quizFileName(resit))
			if _, err := os.Stat(filepath.Join(q.Dir, path)); err != nil {
				continue
			}
			n, err := notebook.Read(filepath.Join(q.Dir, path))
			if err != nil {
				return nil, err
			}
			result, err := quiz.Mark(n, quiz.Graded, q.Secret)
			if err != nil {
				return nil, fmt.Errorf("%s is not empty, and no quiz can be added to it: give a new folder, or the secret with which it was written (%s: %w)", q.Dir, path, err)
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

// anonymousIn returns the participants of the quiz's worksheets who are anonymous, and are not on the class list.
func anonymousIn(book *gradebook.Book) (participants []roster.Entry) {
	entries := book.Participants(book.Sheets(quiz.Graded.Name))
	for _, id := range slices.Sorted(maps.Keys(entries)) {
		if _, isListed := book.Enrolled.Named(entries[id].Student.ID); gradebook.IsAnonymous(entries[id]) && !isListed {
			participants = append(participants, entries[id])
		}
	}
	return participants
}

// planNotebooks returns the quizzes of the students on the list: one each, and a second one for
// a resit. An anonymous worksheet does not show who is who, so its participants get their own.
func (q Quizzes) planNotebooks(book *gradebook.Book, earlier []quizFile) (files []quizFile, err error) {
	taken := map[string]bool{}
	for _, file := range earlier {
		taken[strings.ToLower(filepath.Dir(file.path))] = true
	}
	owners := slices.Clone(book.Enrolled.Students)
	for _, e := range anonymousIn(book) {
		owners = append(owners, e.Student)
	}
	for _, s := range owners {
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
			return nil, fmt.Errorf("%s was written for %s, but the class list gives that ID to %s: %s", filepath.Join(q.Dir, earlier[i].path), earlier[i].author, s, advice)
		} else {
			first.path = filepath.Join(QuizFolder(s, taken), quizFileName(false))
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

// QuizFolder names a folder after a student's ID, and marks it as taken. The names differ
// even on a file system that ignores letter case.
func QuizFolder(s roster.Student, taken map[string]bool) string {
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

func (q Quizzes) writeQuizzes(ctx context.Context, dir string, files []quizFile) error {
	_, err := parallel.Each(ctx, 0, len(files), q.Progress, func(i int) error {
		path := filepath.Join(dir, files[i].path)
		n, err := quiz.GradedQuiz(q.Secret, files[i].author).Notebook()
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
func (q Quizzes) writeArchive(result *WrittenQuizzes, book *gradebook.Book, files []quizFile) error {
	entries, hidden := book.Participants(book.Sheets(quiz.Graded.Name)), anonymousIn(book)
	switch {
	case len(entries) == 0:
		return nil
	case slices.ContainsFunc(slices.Collect(maps.Values(entries)), func(e roster.Entry) bool { return e.Group != "" }):
		result.Notices.Decide("%s was not written, because the members of a group share their feedback files: use the worksheet of an assignment without groups", quizArchive)
		return nil
	}
	var unlisted []string
	var zipped bytes.Buffer
	archive := zip.NewWriter(&zipped)
	for _, file := range files {
		folder := archiveFolder(file.owner, entries, hidden)
		if folder == "" {
			unlisted = append(unlisted, file.owner.String())
			continue
		}
		data, err := os.ReadFile(filepath.Join(q.Dir, file.path))
		if err != nil {
			return err
		}
		entry, err := archive.Create(strings.NewReplacer("/", " ", `\`, " ").Replace(folder) + archiveSuffix + "/" + filepath.Base(file.path))
		if err == nil {
			_, err = entry.Write(data)
		}
		if err != nil {
			return err
		}
	}
	if err := archive.Close(); err != nil {
		return err
	}
	switch participants := len(hidden); {
	case participants == 0 && unlisted != nil:
		result.Notices.Decide("%s has no quiz for these students, whom the worksheet does not name; download it again: %s",
			quizArchive, strings.Join(slices.Compact(unlisted), ", "))
	case participants > 0 && participants < len(book.Enrolled.Students):
		result.Notices.Decide("%s lacks a quiz for some students, because the anonymous worksheet lists only %d of the %d on the roster: download it again",
			quizArchive, participants, len(book.Enrolled.Students))
	case participants > 0 && slices.ContainsFunc(book.Enrolled.Students, book.MayResit):
		result.Notices.Note("%s has no resits, because the worksheet is anonymous: send each student's resit from %s yourself", quizArchive, q.Dir)
	}
	result.Archive = filepath.Join(q.Dir, quizArchive)
	return atomicfile.Write(atomicfile.Target(result.Archive), zipped.Bytes(), 0o644)
}

// archiveFolder returns Moodle's name for the files of a quiz's owner, or "" if the worksheet does not list that owner.
func archiveFolder(owner roster.Student, entries map[string]roster.Entry, participants []roster.Entry) string {
	if participants == nil {
		return entries[owner.ID].Folder
	}
	if i := slices.IndexFunc(participants, func(e roster.Entry) bool { return e.Student.ID == owner.ID }); i >= 0 {
		return participants[i].Folder
	}
	return ""
}
