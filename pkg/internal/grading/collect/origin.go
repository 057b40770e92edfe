package collect

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise"
	"golang.org/x/text/unicode/norm"
)

// These are the platforms whose names of files are known.
const (
	Moodle     = "Moodle"
	Canvas     = "Canvas"
	Blackboard = "Blackboard"
)

// Origin is what a path says about who has handed in a file, and when.
type Origin struct {
	// Platform has named the file. It is empty if a folder or a file is named after the owner.
	Platform string
	// Name is that of a student or a team. Number is the platform's number for them, or "".
	Name, Number string
	// Download is the part of the path before the owner's name.
	Download string
	Late     bool      // Canvas says so, but not by how much
	Time     time.Time // only Blackboard states it

	isAnonymous bool // Canvas hides the owner
}

// Owner returns the name with the number, as in "Anna Lee_102".
func (o Origin) Owner() string {
	if o.Number == "" {
		return o.Name
	}
	return o.Name + "_" + o.Number
}

var (
	moodleName     = regexp.MustCompile(`^(.+?)(?:_(\d+))?_assignsubmission_`) // the default group has no number
	blackboardName = regexp.MustCompile(`^[^_]*_(.+)_attempt_(\d{4}(?:-\d\d){5})`)
	// blackboardReceipt matches the text that Blackboard adds to each attempt.
	blackboardReceipt = regexp.MustCompile(`_attempt_\d{4}(-\d\d){5}\.txt$`)
	// canvasTail matches what follows the owner's name: the user's number, and then the file's
	// number, or the ending of a link or of a text entry.
	canvasTail      = regexp.MustCompile(`^(_LATE)?_(\d+)_(?:\d+_|(?:link|text)\.html$)`)
	canvasAnonymous = regexp.MustCompile(`^(LATE_)?anon_([A-Za-z0-9]+)_(?:\d+_|(?:link|text)\.html$)`)
	// datedName matches a student's own name for a file, such as hw_2026_1103_04b.
	datedName = regexp.MustCompile(`^[^_]+_20\d\d_[01]\d[0-3]\d_`)
	// copyNumber is what browsers and file managers add to a name that is taken.
	copyNumber = regexp.MustCompile(`^Copy of | ?\(\d+\)$`)
)

// People reports whether an origin names a student or a team of the class. It is nil for a class
// without a list, in which every name is somebody's.
type People func(Origin) bool

func (p People) has(o Origin) bool { return p != nil && p(o) }

// ReadOrigin returns what the outermost of a platform's names in a path says. Its Platform is
// empty if there is none.
func ReadOrigin(path string) Origin { return People(nil).onPlatform(strings.Split(path, "/")) }

// onPlatform is ReadOrigin for the parts of a path.
func (p People) onPlatform(parts []string) Origin {
	for i, part := range parts {
		if o := p.readName(norm.NFC.String(part)); o.Platform != "" { // a Mac separates letters from their accents
			o.Download = strings.Join(parts[:i], "/")
			return o
		}
	}
	return Origin{}
}

func (p People) readName(part string) Origin {
	if !strings.Contains(part, "_") {
		return Origin{}
	}
	if m := moodleName.FindStringSubmatch(part); m != nil {
		return Origin{Platform: Moodle, Name: m[1], Number: m[2]}
	}
	if m := blackboardName.FindStringSubmatch(part); m != nil {
		if at, err := time.ParseInLocation("2006-01-02-15-04-05", m[2], time.Local); err == nil {
			return Origin{Platform: Blackboard, Name: m[1], Time: at}
		}
	}
	var readings []Origin // a group's name may end in a number, too
	for i := 1; i < len(part); i++ {
		if part[i] != '_' {
			continue
		}
		if m := canvasTail.FindStringSubmatch(part[i:]); m != nil {
			readings = append(readings, Origin{Platform: Canvas, Name: part[:i], Number: m[2], Late: m[1] != ""})
			if m[1] != "" {
				break
			}
		}
	}
	if i := slices.IndexFunc(readings, p.has); i >= 0 {
		return readings[i]
	}
	if m := canvasAnonymous.FindStringSubmatch(part); m != nil {
		return Origin{Platform: Canvas, Name: "anon_" + m[2], Late: m[1] != "", isAnonymous: true}
	}
	if len(readings) == 0 || datedName.MatchString(part) {
		return Origin{}
	}
	return readings[0]
}

// owner returns the origin of a file, given its path below the folder of all submissions. The
// first part names the owner, unless a platform has named one. Nothing within the folder of
// somebody in the class can name another owner.
func (p People) owner(f *File, parts []string, exercises []*exercise.Exercise) Origin {
	first := Origin{Name: norm.NFC.String(parts[0])}
	if !f.hasFolder(parts) {
		first.Name = withoutExercise(copyNumber.ReplaceAllString(stem(first.Name), ""), exercises)
	}
	if o := p.onPlatform(parts); o.Platform != "" && (o.Download == "" || !p.has(first)) {
		return o
	}
	return first
}

// withoutExercise returns a file's name without the name or number of an exercise at either end.
func withoutExercise(name string, exercises []*exercise.Exercise) string {
	const separators = "-_. "
	for _, e := range exercises {
		for _, word := range []string{e.Name, number(e.Name)} {
			if name == word {
				return ""
			}
			if rest, ok := strings.CutPrefix(name, word); ok && strings.IndexByte(separators, rest[0]) >= 0 {
				return strings.Trim(rest, separators)
			}
			if rest, ok := strings.CutSuffix(name, word); ok && strings.IndexByte(separators, rest[len(rest)-1]) >= 0 {
				return strings.Trim(rest, separators)
			}
		}
	}
	return name
}

// stem returns a file's name without its ending.
func stem(path string) string {
	name := filepath.Base(path)
	if at := notebookName.FindStringIndex(name); at != nil {
		return name[:at[0]]
	}
	return strings.TrimSuffix(name, filepath.Ext(name))
}
