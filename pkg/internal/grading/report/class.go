package report

import (
	"cmp"
	_ "embed"
	"html/template"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/course/quiz"
	"github.com/faultline-go/faultline/pkg/internal/grading/gradebook"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/grading/similar"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

//go:embed class.html
var classHTML string

var classPage = template.Must(template.New("class").Parse(classHTML))

// overview is what the instructor's page shows.
type overview struct {
	Run       Run
	Students  []student
	Exercises []section
	Problems  []entry // what no check looked at
	Missing   string  // lines that the table of marks lacks
	MarksPath string
	Unused    gradebook.Marks // lines of it that are for nobody
}

// entry is a work with its student.
type entry struct {
	student
	Work work
}

// section is an exercise that somebody handed in.
type section struct {
	*exercise.Exercise
	Number        string
	Judged        int // works that checks looked at
	Full          int // of them with all points
	Passed        map[string]int
	Mistakes      []mistake
	Similar       []group
	IsOwn         bool      // the instructor has written the exercise, so it has no public solution
	Compared      int       // the number of published programs
	Copies        group     // works that resemble one of them
	Short         []student // those whose work is too short to compare
	ShortSolution bool      // a published program is too short to compare
	IsQuiz        bool      // a quiz has no code to compare
}

// IsOwnCode reports whether the section has only marks on questions, and no submissions.
func (s section) IsOwnCode() bool { return rules.IsOwnCode(s.Name) }

// mistake is a hint, and who got it.
type mistake struct {
	Hint     string
	Students []student
}

// group is works that are linked by the code that they share.
type group []likeness

// Names are those of its students.
func (g group) Names() string {
	var names []string
	for _, pair := range g {
		for _, one := range []entry{pair.A, pair.B} {
			if !slices.Contains(names, one.Name) {
				names = append(names, one.Name)
			}
		}
	}
	return strings.Join(names, ", ")
}

// likeness is two works that share code.
type likeness struct {
	A, B    entry
	Percent int
	Places  []similar.Place
	More    int // places that are not shown
}

// mostPlaces is how many places of two works are shown: the longest.
const mostPlaces = 6

func (c Class) page(students []student) ([]byte, error) {
	o := overview{Run: c.Run, Students: students, Unused: c.Unused(), MarksPath: cmp.Or(c.MarksPath, MarksFile)}
	if !c.Run.Extended {
		o.Missing = c.missing()
	}
	for _, s := range students {
		for _, w := range s.Works {
			if w.Unknown == "" && w.Error != "" && !w.Missing && w.Submission != "" {
				o.Problems = append(o.Problems, entry{s, w})
			}
		}
	}
	for _, e := range c.Exercises {
		var all []entry
		for _, s := range students {
			if w := s.In(e.Name); w != nil {
				all = append(all, entry{s, *w})
			}
		}
		if len(all) > 0 {
			o.Exercises = append(o.Exercises, sectionOf(e, all, c.HandedOut[e.Name], c.Published[e.Name]))
		}
	}
	return written(classPage, c.Run.Title, o)
}

func sectionOf(e *exercise.Exercise, all []entry, handedOut []similar.Cell, published []similar.Work) section {
	works := worksOf(all)
	checked := *e
	checked.Checks = slices.DeleteFunc(slices.Clone(e.Checks), func(c exercise.Check) bool { return c.Name == rules.WrittenCheck })
	s := section{Exercise: &checked, Number: number(e), Passed: map[string]int{}, Similar: likenesses(all, works, handedOut),
		IsQuiz: quiz.Is(e), IsOwn: e.Package == added.Package(e.Name), Compared: len(published), Copies: copiesOf(all, works, published, handedOut)}
	s.ShortSolution = len(similar.Short(published, handedOut)) > 0
	for _, i := range similar.Short(works, handedOut) {
		s.Short = append(s.Short, all[i].student)
	}
	for _, one := range all {
		if one.Work.Error != "" {
			continue
		}
		s.Judged++
		if one.Work.Shown().Passed() {
			s.Full++
		}
		for _, c := range one.Work.Checks {
			if c.Passed {
				s.Passed[c.Name]++
			} else if !s.IsQuiz {
				s.note(hint(e, c), one.student)
			}
		}
	}
	slices.SortStableFunc(s.Mistakes, func(a, b mistake) int { return cmp.Compare(len(b.Students), len(a.Students)) })
	return s
}

// note counts a hint once for each student.
func (s *section) note(hint string, who student) {
	i := slices.IndexFunc(s.Mistakes, func(m mistake) bool { return m.Hint == hint })
	if i < 0 {
		i = len(s.Mistakes)
		s.Mistakes = append(s.Mistakes, mistake{Hint: hint})
	}
	m := &s.Mistakes[i]
	if last := len(m.Students) - 1; last < 0 || m.Students[last].ID != who.ID {
		m.Students = append(m.Students, who)
	}
}

// hint is that of the mistake, without what was said of this very submission.
func hint(e *exercise.Exercise, c verdict.Check) string {
	for _, m := range e.Mistakes {
		if strings.HasSuffix(c.Hint, m.Hint) {
			return m.Hint
		}
	}
	return cmp.Or(c.Hint, "(no hint: the mistake is not known)")
}

func likenesses(all []entry, works []similar.Work, handedOut []similar.Cell) (groups []group) {
	for _, pairs := range similar.Find(works, handedOut) {
		var g group
		for _, p := range pairs {
			g = append(g, likenessOf(p, all[p.A], all[p.B]))
		}
		groups = append(groups, g)
	}
	return groups
}
