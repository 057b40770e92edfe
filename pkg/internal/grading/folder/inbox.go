package folder

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
	"github.com/faultline-go/faultline/pkg/internal/text/saved"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// Inbox describes the files in the folder In.
type Inbox struct {
	// Worksheets are Moodle's grading worksheets, and Exports the gradebooks of Canvas and
	// Blackboard.
	Worksheets, Exports []gradebook.Sheet
	// Tables are the paths of the instructor's tables, which are nobody's submission.
	Tables []string
	// Unused explains each table that has no effect.
	Unused []string
	// Conflicted are the paths of the tables that are named like conflicted copies.
	Conflicted []string
	// HasWork reports whether there is any notebook or archive, or a file that was handed in by mistake.
	HasWork bool
}

var (
	workName  = regexp.MustCompile(`(?i)\.ipynb\b|\.(zip|rar|7z|tar|gz|tgz)$`)
	tableName = regexp.MustCompile(`(?i)\.(csv|tsv|xlsx?|ods)$`)
	// exportCell matches a cell that only the gradebook of Canvas or Blackboard has.
	exportCell = regexp.MustCompile(`(?i)^[\s\pZ]*points[\s\pZ]+possible[\s\pZ]*$|\[Total[\s\pZ]Pts:`)
)

// Inbox sorts the files by their content. It trusts only tables that lie where no student can
// have put them, because a worksheet sets the times of submission.
func (f Folder) Inbox() (box Inbox, err error) {
	if err := os.MkdirAll(f.Path(In), 0o755); err != nil {
		return box, err
	}
	err = filepath.WalkDir(f.Path(In)+"/", func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		switch hidden := strings.HasPrefix(entry.Name(), ".") || strings.HasPrefix(entry.Name(), "~$"); {
		case entry.IsDir() && hidden:
			return fs.SkipDir
		case entry.IsDir():
		case hidden:
			box.Tables = append(box.Tables, path) // such as Excel's lock on an open table
		case workName.MatchString(entry.Name()), !box.HasWork && holdsWork(path):
			box.HasWork = true
		default:
			return box.add(path, f.isInstructors(filepath.Dir(path)))
		}
		return nil
	})
	return box, err
}

// isInstructors reports whether a folder is In, or a folder in it that has only tables and
// Moodle's downloads.
func (f Folder) isInstructors(dir string) bool {
	const moodle = "_assignsubmission_"
	if dir == f.Path(In) {
		return true
	}
	if filepath.Dir(dir) != f.Path(In) || strings.Contains(filepath.Base(dir), moodle) {
		return false
	}
	entries, _ := os.ReadDir(dir) // the walk has read it
	return !slices.ContainsFunc(entries, func(e fs.DirEntry) bool {
		return !strings.Contains(e.Name(), moodle) && (e.IsDir() || strings.Contains(e.Name(), ".ipynb"))
	})
}

// isSmallFile reports whether a path has a plain file that is small enough to read.
func isSmallFile(path string) bool {
	const largest = 20 << 20
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular() && info.Size() <= largest
}

// holdsWork reports whether a file is a backup, a script, or a notebook under another name.
func holdsWork(path string) bool {
	if !isSmallFile(path) {
		return false
	}
	data, _ := os.ReadFile(path) // a file that cannot be read is not recognised
	data = saved.Notebook(data)
	_, err := notebook.Parse(data)
	return err == nil || notebook.WrongFile(data) != nil
}

func (box *Inbox) add(path string, trusted bool) error {
	if !isSmallFile(path) || !trusted && !tableName.MatchString(path) {
		return nil
	}
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	list, problem := roster.ReadList(data)
	isExport := problem == nil && IsExport(data)
	switch known := list.Worksheet() != nil || isExport; {
	case !known && !(trusted && tableName.MatchString(path)):
		return nil
	case !trusted:
		box.Unused = append(box.Unused, fmt.Sprintf("%s is not used, because it lies among students' files: if it is yours, move it directly into %s/", path, In))
	case list.Worksheet() != nil:
		box.Worksheets = append(box.Worksheets, gradebook.Sheet{Path: path, List: list})
	case isExport:
		box.Exports = append(box.Exports, gradebook.Sheet{Path: path, List: list})
	case problem != nil: // it may be a worksheet, without which the grades would be wrong
		return fmt.Errorf("%s: %w; if it is no worksheet or gradebook, take it out of %s/", path, problem, In)
	default:
		box.Unused = append(box.Unused, fmt.Sprintf("%s is not used, because it is neither a worksheet of Moodle (in English or German) nor a gradebook of Canvas or Blackboard: remove it; the class list belongs in roster.csv", path))
	}
	if trusted && conflicted.MatchString(filepath.Base(path)) {
		box.Conflicted = append(box.Conflicted, path)
	}
	box.Tables = append(box.Tables, path)
	return nil
}

// IsExport reports whether a table is the gradebook of Canvas or Blackboard.
func IsExport(data []byte) bool {
	t, _ := table.Read(data, exportCell.MatchString)
	return t.Header >= 0
}
