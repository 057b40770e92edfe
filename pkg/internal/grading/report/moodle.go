package report

import (
	"archive/zip"
	"bytes"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// moodleFolder matches a name and a participant or group number, as they begin the
// names in Moodle's download. Moodle finds the number after the first underscore.
var moodleFolder = regexp.MustCompile(`^(.+)_(\d+)$`)

// MoodleArchives returns the zips for Moodle's "Upload multiple feedback files in a zip",
// one for each download that the reports come from. Unlike [Class.Pages], it takes the
// reports before the marks are applied: all members of a group see the group's page, so
// it leaves out what was given to one of them.
func MoodleArchives(exercises []*exercise.Exercise, reports []verdict.Report, marks Marks) ([]File, error) {
	downloads := map[string]map[string][]verdict.Report{} // by the download's path, and then by folder
	byWork := map[[2]string][]verdict.Report{}
	for _, r := range reports {
		byWork[[2]string{r.Student, r.Exercise}] = append(byWork[[2]string{r.Student, r.Exercise}], r)
		end := strings.Index(r.From.Path, "_assignsubmission_")
		if folder := r.From.Origin.Student; r.From.Origin.System == "Moodle" && end >= 0 && moodleFolder.MatchString(folder) {
			download := r.From.Path[:strings.LastIndex(r.From.Path[:end], "/")+1]
			if downloads[download] == nil {
				downloads[download] = map[string][]verdict.Report{}
			}
			downloads[download][folder] = append(downloads[download][folder], r)
		}
	}
	for _, folders := range downloads {
		for folder, own := range folders {
			folders[folder] = withOtherAttempts(own, byWork)
		}
	}
	archives := map[string]map[string][]verdict.Report{} // downloads of the same exercises share an archive
	for _, path := range slices.Sorted(maps.Keys(downloads)) {
		name := "moodle-feedback"
		if len(downloads) > 1 {
			name += exerciseSuffix(exercises, downloads[path])
		}
		if archives[name] == nil {
			archives[name] = map[string][]verdict.Report{}
		}
		for folder, list := range downloads[path] {
			archives[name][folder] = append(archives[name][folder], list...)
		}
	}
	var files []File
	for _, name := range slices.Sorted(maps.Keys(archives)) {
		data, err := moodleArchive(exercises, archives[name], marks.index())
		if err != nil {
			return nil, err
		}
		files = append(files, File{name + ".zip", data})
	}
	return files, nil
}

// withOtherAttempts adds the attempts from elsewhere to the reports of a folder, since one
// of them may be the one that counts.
func withOtherAttempts(own []verdict.Report, byWork map[[2]string][]verdict.Report) []verdict.Report {
	all := slices.Clone(own)
	for _, r := range own {
		for _, other := range byWork[[2]string{r.Student, r.Exercise}] {
			if r.Exercise != "" && !slices.ContainsFunc(all, func(have verdict.Report) bool {
				return have.Student == other.Student && have.Submission == other.Submission
			}) {
				all = append(all, other)
			}
		}
	}
	return all
}

// exerciseSuffix returns the numbers of the exercises in a download, such as "-04b-04c".
func exerciseSuffix(exercises []*exercise.Exercise, folders map[string][]verdict.Report) (suffix string) {
	all := slices.Concat(slices.Collect(maps.Values(folders))...)
	for _, e := range exercises {
		if slices.ContainsFunc(all, func(r verdict.Report) bool { return r.Exercise == e.Name && !r.Untouched }) {
			suffix += "-" + number(e)
		}
	}
	return suffix
}

func moodleArchive(exercises []*exercise.Exercise, folders map[string][]verdict.Report, marks markIndex) ([]byte, error) {
	var data bytes.Buffer
	archive := zip.NewWriter(&data)
	for _, folder := range slices.Sorted(maps.Keys(folders)) {
		parts := moodleFolder.FindStringSubmatch(folder)
		reports := asOneRecipient(folders[folder], parts[1])
		recipient := Class{Exercises: exercises, Reports: marks.apply(reports)}.students(marks)[0]
		page, err := written(studentPage, recipient.Name, recipient)
		if err != nil {
			return nil, err
		}
		// Moodle before 4.1 needs the last underscore, and later versions accept it.
		name := strings.NewReplacer("_", " ", "/", " ", `\`, " ").Replace(parts[1]) + "_" + parts[2] + "_assignsubmission_file_/feedback.html"
		w, err := archive.Create(name)
		if err == nil {
			_, err = w.Write(page)
		}
		if err != nil {
			return nil, err
		}
	}
	err := archive.Close()
	return data.Bytes(), err
}

// asOneRecipient returns a copy of a folder's reports. If the folder belongs to several
// students, the copy has one member's reports under the group's name.
func asOneRecipient(reports []verdict.Report, group string) []verdict.Report {
	first := reports[0].Student
	own := slices.DeleteFunc(slices.Clone(reports), func(r verdict.Report) bool { return r.Student != first })
	if len(own) < len(reports) {
		for i := range own {
			own[i].Student, own[i].From.Who.First, own[i].From.Who.Last = own[i].From.Origin.Student, "", group
		}
	}
	return own
}
