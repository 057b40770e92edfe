package report

import (
	"encoding/json"
	"encoding/xml"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
)

// WriteJSON writes the reports as a list.
func WriteJSON(w io.Writer, reports []Report) error {
	list := make([]Report, len(reports))
	for i, r := range reports {
		if list[i] = r; r.Checks == nil {
			list[i].Checks = []verdict.Check{}
		}
	}
	out := json.NewEncoder(w)
	out.SetEscapeHTML(false)
	out.SetIndent("", "  ")
	return out.Encode(list)
}

type junitSuites struct {
	XMLName  xml.Name     `xml:"testsuites"`
	Tests    int          `xml:"tests,attr"`
	Failures int          `xml:"failures,attr"`
	Errors   int          `xml:"errors,attr"`
	Suites   []junitSuite `xml:"testsuite"`
}

type junitSuite struct {
	Name     string         `xml:"name,attr"`
	Tests    int            `xml:"tests,attr"`
	Failures int            `xml:"failures,attr"`
	Errors   int            `xml:"errors,attr"`
	Time     string         `xml:"time,attr"`
	Version  *junitProperty `xml:"properties>property,omitempty"`
	Cases    []junitCase    `xml:"testcase"`
}

type junitProperty struct {
	Name  string `xml:"name,attr"`
	Value string `xml:"value,attr"`
}

type junitCase struct {
	Name    string        `xml:"name,attr"`
	Class   string        `xml:"classname,attr"`
	File    string        `xml:"file,attr"`
	Failure *junitProblem `xml:"failure,omitempty"`
	Error   *junitProblem `xml:"error,omitempty"`
	Output  string        `xml:"system-out,omitempty"`
}

type junitProblem struct {
	Message string `xml:"message,attr"`
	Text    string `xml:",chardata"`
}

// WriteJUnit writes a test suite for each submission and a test for each
// check. A submission that was not judged is one test with an error. The class
// says who and what, and the text why: GitLab shows nothing else.
func WriteJUnit(w io.Writer, reports []Report) error {
	all := junitSuites{}
	for _, r := range reports {
		s := junitSuiteOf(r)
		all.Tests, all.Failures, all.Errors = all.Tests+s.Tests, all.Failures+s.Failures, all.Errors+s.Errors
		all.Suites = append(all.Suites, s)
	}
	if _, err := io.WriteString(w, xml.Header); err != nil {
		return err
	}
	out := xml.NewEncoder(w)
	out.Indent("", "  ")
	if err := out.Encode(all); err != nil {
		return err
	}
	_, err := io.WriteString(w, "\n")
	return err
}

func junitSuiteOf(r Report) junitSuite {
	s := junitSuite{Name: r.Submission, Time: fmt.Sprintf("%.3f", r.Took.Seconds())}
	if r.Version != "" {
		s.Version = &junitProperty{"faultline_version", r.Version}
	}
	class := strings.TrimSuffix(r.Student+"."+r.Exercise, ".")
	if r.Error != "" {
		s.Tests, s.Errors = 1, 1
		s.Cases = []junitCase{{Name: "submission", Class: class, File: r.Submission, Error: &junitProblem{Message: r.Error, Text: r.Error}}}
		r.Checks = nil
	}
	for _, c := range r.Checks {
		test := junitCase{Name: c.Name, Class: class, File: r.Submission}
		if !c.Passed {
			s.Failures++
			test.Failure = &junitProblem{Message: c.Message, Text: explained(c)}
		}
		s.Tests++
		s.Cases = append(s.Cases, test)
	}
	if r.Unknown != "" && r.Error == "" {
		s.Tests, s.Failures = s.Tests+1, s.Failures+1
		s.Cases = append(s.Cases, junitCase{Name: "points that count", Class: class, File: r.Submission, Failure: &junitProblem{Message: r.headline(), Text: r.headline()}})
	}
	return s
}

type gradescope struct {
	Score         float64           `json:"score"`
	ExecutionTime float64           `json:"execution_time"` // seconds
	Output        string            `json:"output"`
	OutputFormat  string            `json:"output_format"`
	Visibility    string            `json:"visibility"`
	Tests         []gradescopeTest  `json:"tests"`
	Extra         map[string]string `json:"extra_data,omitempty"`
}

type gradescopeTest struct {
	Name       string   `json:"name"`
	Number     string   `json:"number"`
	Score      float64  `json:"score"`
	MaxScore   float64  `json:"max_score"`
	Status     string   `json:"status"`
	Output     string   `json:"output"`
	Visibility string   `json:"visibility"`
	Tags       []string `json:"tags"`
}

// WriteGradescope writes one submission's results.json. If a secret added runs, students see
// before the due date only whether the checks could run.
func WriteGradescope(w io.Writer, r Report) error {
	g := gradescope{Score: r.Points(), ExecutionTime: r.Took.Round(time.Millisecond).Seconds(),
		Output: r.headline(), OutputFormat: "text", Visibility: "visible", Tests: []gradescopeTest{}}
	if r.Secret && r.Error == "" {
		g.Visibility = "after_due_date"
	}
	if r.Version != "" {
		g.Extra = map[string]string{"faultline_version": r.Version}
	}
	for i, c := range r.Checks {
		test := gradescopeTest{Name: c.Name, Number: strconv.Itoa(i + 1), Score: float64(c.Earned()), MaxScore: float64(c.Points),
			Status: "failed", Output: explained(c), Visibility: g.Visibility, Tags: []string{}}
		if c.Passed {
			test.Status = "passed"
		}
		g.Tests = append(g.Tests, test)
	}
	if r.Secret && r.Error == "" { // the text above the tests has no visibility of its own
		if len(g.Tests) > 0 {
			g.Tests[0].Output = g.Output + "\n\n" + g.Tests[0].Output
		}
		g.Output = r.Exercise + " was checked. The results appear after the due date."
	}
	out := json.NewEncoder(w)
	out.SetEscapeHTML(false)
	out.SetIndent("", "  ")
	return out.Encode(g)
}

// explained is what happened, and the hint.
func explained(c verdict.Check) string {
	if c.Hint == "" {
		return c.Message
	}
	return c.Message + "\nHint: " + c.Hint
}

func (r Report) headline() string {
	switch {
	case r.Error != "":
		return r.Error
	case r.Unknown != "":
		return fmt.Sprintf("%s: The points that count are unknown: %s.", r.Exercise, r.Unknown)
	}
	return strings.TrimSpace(fmt.Sprintf("%s: %d of %d points. %s", r.Exercise, r.Score, r.MaxScore, r.Note))
}
