package folder

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

var (
	conflicted = regexp.MustCompile(`(?i)conflict|konflikt|conflit`)
	tableName  = regexp.MustCompile(`(?i)\.(csv|tsv|xlsx?|ods)$`)
	yamlName   = regexp.MustCompile(`(?i)\.ya?ml$`)
)

// Copies reports the files that lie beside those which a run reads, and whose names contain
// theirs. Services that synchronise folders leave such copies after two people have saved a file.
// It takes the paths of the course file, the roster and the points by hand, which may be "".
func (f Folder) Copies(paths ...string) (notices rules.Notices) {
	paths = append(slices.DeleteFunc(paths, func(path string) bool { return path == "" }), f.Path(TimesFile), f.Path(PeopleFile), f.Path(UploadsFile), f.Path(ReceivedFile))
	read := convert.All(paths, Absolute)
	for _, path := range paths {
		stem, kind := strings.TrimSuffix(filepath.Base(path), filepath.Ext(path)), tableName
		if yamlName.MatchString(path) {
			kind = yamlName
		}
		similar := regexp.MustCompile(`(?i)(^| )` + regexp.QuoteMeta(stem) + `\PL`)
		entries, _ := os.ReadDir(filepath.Dir(path)) // reading the file itself reports a problem
		for _, entry := range entries {
			name := entry.Name()
			other := filepath.Join(filepath.Dir(path), name)
			if similar.MatchString(name) && (kind.MatchString(name) || conflicted.MatchString(name)) && !slices.Contains(read, Absolute(other)) {
				notices.Decide("%s is not read, but seems to be a copy of %s: move any changes into that file, and take the copy out of the folder", other, path)
			}
		}
	}
	return notices
}
