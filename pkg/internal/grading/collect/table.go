package collect

import (
	"os"
	"regexp"

	"github.com/faultline-go/faultline/pkg/internal/grading/roster"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
)

// Table is one download of a platform's table.
type Table struct {
	Path string
	List *roster.List
}

var (
	tableName = regexp.MustCompile(`(?i)\.(csv|tsv|xlsx?|ods)$`)
	// exportCell matches a cell that only the gradebook of Canvas or Blackboard has.
	exportCell = regexp.MustCompile(`(?i)^[\s\pZ]*points[\s\pZ]+possible[\s\pZ]*$|\[Total[\s\pZ]Pts:`)
)

// readTable returns the table in a file on the disk. Its List is nil if the file lists no students.
func readTable(f *File) (_ Table, isExport bool) {
	const largest = 20 << 20
	if info, err := os.Stat(f.Path); err != nil || f.form != other || !info.Mode().IsRegular() || info.Size() > largest {
		return Table{}, false
	}
	data, _ := os.ReadFile(f.Path) // a file that cannot be read is no table
	list, err := roster.ReadList(data)
	if err != nil && tableName.MatchString(f.Path) {
		f.problem = err
	}
	return Table{f.Path, list}, err == nil && IsExport(data)
}

// IsExport reports whether a table is the gradebook of Canvas or Blackboard.
func IsExport(data []byte) bool {
	t, _ := table.Read(data, exportCell.MatchString)
	return t.Header >= 0
}
