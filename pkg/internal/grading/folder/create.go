package folder

import (
	"bytes"
	"crypto/rand"
	_ "embed"
	"fmt"
	"os"
	"slices"
	"strings"
	"text/template"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/material"
)

// plans has the exercises of each week of the plans in docs/teach/lectures.md.
var plans = map[string][]string{
	"lecture":    {"00b"},
	"four-weeks": {"00c", "02a", "03a", "18a"},
	"term":       {"00c", "03a", "04b 04c", "07a", "09a", "10a", "11a", "17b", "13b 13d", "20a", "20b", "20c"},
}

// Start describes a new class.
type Start struct {
	Plan      string
	Version   string // of Faultline
	Now       time.Time
	Exercises []*exercise.Exercise
	// WarmUp is the notebook of 00c as students get it.
	WarmUp []byte
}

//go:embed course.yaml.tmpl
var courseTemplate string

// Create writes a course file whose first week begins today, and a sample class. The sample
// is a class's folder of its own, so that nothing in it can reach the real class's grades.
func (f Folder) Create(s Start) error {
	weeks, ok := plans[s.Plan]
	if !ok {
		return fmt.Errorf("there is no plan called %q: choose lecture, four-weeks or term", s.Plan)
	}
	entries, _ := os.ReadDir(f.Path()) // writing reports a folder that cannot be used
	for _, entry := range entries {
		name := entry.Name()
		if !strings.HasPrefix(name, ".") && !slices.Contains([]string{In, material.Lessons, material.Exercises, "roster.csv", "roster.xlsx"}, name) {
			return fmt.Errorf("%s has no course.yaml but is not empty (it has %s): give a new folder, or put the course file back", f, name)
		}
	}
	course, err := s.courseFile("The course file, from the plan \""+s.Plan+"\" in docs/teach/lectures.md", weeks, s.Now)
	if err != nil {
		return err
	}
	for _, number := range strings.Fields(strings.Join(weeks, " ")) {
		if err := os.MkdirAll(f.Path(In, number), 0o755); err != nil {
			return err
		}
	}
	if err := write(f.Path("course.yaml"), course); err != nil {
		return err
	}
	return Folder(f.Path(Sample)).writeSample(s)
}

// courseFile makes each week's exercises due a week after it begins.
func (s Start) courseFile(title string, weeks []string, first time.Time) ([]byte, error) {
	type row struct {
		Number, Title    string
		Deadline, Closes time.Time
		IsCollected      bool // only in the sample
	}
	var rows []row
	for i, week := range weeks {
		for number := range strings.FieldsSeq(week) {
			e, err := exercise.Find(s.Exercises, number)
			if err != nil {
				return nil, err
			}
			due := first.AddDate(0, 0, 7*(i+1))
			rows = append(rows, row{number, e.Title, due, due.AddDate(0, 0, 5), due.AddDate(0, 0, 6).Compare(s.Now) <= 0})
		}
	}
	var out bytes.Buffer
	values := map[string]any{"Title": title, "Zone": localZone(), "Version": s.Version, "Secret": rand.Text(), "Exercises": rows}
	err := template.Must(template.New("course").Parse(courseTemplate)).Execute(&out, values)
	return out.Bytes(), err
}

// localZone returns the name of this computer's time zone, or UTC if that is not known.
func localZone() string {
	link, _ := os.Readlink("/etc/localtime")
	for _, name := range []string{strings.TrimPrefix(os.Getenv("TZ"), ":"), link} {
		if _, rest, ok := strings.Cut(name, "zoneinfo/"); ok {
			name = rest
		}
		if _, err := time.LoadLocation(name); err == nil && name != "" && name != "Local" {
			return name
		}
	}
	return "UTC"
}
