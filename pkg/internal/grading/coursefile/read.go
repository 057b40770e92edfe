package coursefile

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/added"
	"github.com/faultline-go/faultline/pkg/internal/grading/rules"
	"github.com/faultline-go/faultline/pkg/internal/text/saved"
)

// maxSize is the largest course file that is read, in bytes.
const maxSize = 1 << 20

// Read reads a course file whose exercises are among the known ones. The error names
// the line of a mistake.
func Read(path string, known []*exercise.Exercise) (Course, error) {
	f, err := os.Open(path)
	if err != nil {
		return Course{}, fmt.Errorf("the course file cannot be read: %w", err)
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, maxSize+1))
	switch {
	case err != nil:
		return Course{}, fmt.Errorf("the course file cannot be read: %w", err)
	case len(data) > maxSize:
		return Course{}, fmt.Errorf("%s is larger than 1 MB, so it is not read as a course file", path)
	}
	return parse(path, data, known)
}

func parse(path string, data []byte, known []*exercise.Exercise) (Course, error) {
	r := &reader{Course: Course{Path: path}, known: known}
	data, _ = saved.Text(data)
	// Text that is copied from a web page is often indented with no-break spaces.
	lineEnds := strings.NewReplacer("\r\n", "\n", "\r", "\n")
	text := strings.ReplaceAll(lineEnds.Replace(string(data)), "\u00a0", " ")
	top, err := decode(text)
	if err != nil {
		return Course{}, r.syntaxError(text, err)
	}
	if top != nil {
		r.checkSecret(top, strings.Split(lineEnds.Replace(string(data)), "\n"))
		r.course(top)
	}
	return r.Course, r.err
}

// decode returns the content of the text's only document, or nil if it is empty.
func decode(text string) (top *yaml.Node, err error) {
	for in := yaml.NewDecoder(strings.NewReader(text)); ; {
		var document yaml.Node
		switch err := in.Decode(&document); {
		case errors.Is(err, io.EOF):
			return top, nil
		case err != nil:
			return nil, err
		case isEmpty(document.Content[0]):
		case top != nil:
			return nil, errors.New("a second document starts here: remove the line with ---")
		default:
			top = document.Content[0]
		}
	}
}

var parserPrefix = regexp.MustCompile(`^(yaml: )?(line \d+: )?`)

// syntaxError locates an error of the parser, which often names the line on which the
// surrounding block starts, or no line. The mistake is on the line after the longest
// beginning of the text that parses.
func (r *reader) syntaxError(text string, err error) error {
	lines := strings.SplitAfter(text, "\n")
	line := len(lines)
	const maxSearched = 2000 // lines; the search takes quadratic time
	if line > maxSearched {
		return fmt.Errorf("%s: %w", r.Path, err)
	}
	for ; line > 1; line-- {
		if _, err := decode(strings.Join(lines[:line-1], "")); err == nil {
			break
		}
	}
	problem := parserPrefix.ReplaceAllString(err.Error(), "")
	if indent := lines[line-1][:len(lines[line-1])-len(strings.TrimLeft(lines[line-1], " \t"))]; strings.Contains(indent, "\t") {
		return r.Errorf(line, "YAML does not allow tabs in the indentation: use spaces")
	}
	return r.Errorf(line, "this is not valid YAML (%s): check the indentation, brackets and quotation marks, and that a space follows each colon", problem)
}

func (r *reader) course(top *yaml.Node) {
	// Times depend on the zone, and extensions on the exercises, wherever these stand.
	later := map[string]*yaml.Node{}
	keep := func(name string) func(*yaml.Node) { return func(n *yaml.Node) { later[name] = n } }
	r.fields(top, "roster: class.csv", settings{
		"version":  func(n *yaml.Node) { r.Version = r.value(n) },
		"timezone": r.zone,
		"roster":   func(n *yaml.Node) { r.Roster = r.path(n) },
		"by_hand":  func(n *yaml.Node) { r.ByHand = r.path(n) },
		"secret":   func(n *yaml.Node) { r.Secret = r.value(n).Text },
		"pages":    func(n *yaml.Node) { r.NoPages = !r.flag(n) },
		"late": func(n *yaml.Node) {
			r.fields(n, "percent_per_day: 10", settings{
				"percent_per_day": func(n *yaml.Node) { r.Percent = r.percent(n) },
				"by":              r.lateBy,
				"file_times": func(n *yaml.Node) {
					if r.flag(n) {
						r.fail(n, "copying a file changes its time, so file_times cannot be used: remove it, and enter the times in times.csv")
					}
				},
			})
		},
		"exercises": keep("exercises"), "extensions": keep("extensions"), "teams": keep("teams"), "resits": keep("resits"),
		"renamed": func(n *yaml.Node) {
			for _, item := range items(n) {
				r.pairs(item, "new@example.org: old@example.org", func(now, former *yaml.Node) {
					r.Renamed = append(r.Renamed, Rename{r.value(now), r.value(former)})
				})
			}
		},
	})
	if n := later["exercises"]; n != nil {
		r.exercises(n)
	}
	if n := later["extensions"]; n != nil {
		for _, item := range items(n) {
			r.extension(item)
		}
	}
	if n := later["resits"]; n != nil {
		for _, item := range items(n) {
			r.resit(item)
		}
	}
	if n := later["teams"]; n != nil {
		for _, item := range items(n) {
			r.pairs(item, "red: [anna, ben]", r.team)
		}
	}
}

func (r *reader) lateBy(n *yaml.Node) {
	if r.LateBy = strings.ToLower(r.value(n).Text); r.LateBy != rules.ByFaultline && r.LateBy != rules.ByCanvas {
		r.fail(n, "by is %q: write %s or %s", n.Value, rules.ByFaultline, rules.ByCanvas)
	}
}

func (r *reader) zone(n *yaml.Node) {
	zone, err := time.LoadLocation(r.value(n).Text)
	if err != nil {
		r.fail(n, "%q is not a known time zone: write one such as Europe/Berlin or America/New_York", n.Value)
	}
	r.Zone = zone
}

// exercises reads a mapping from names to settings, or a list of names or of such mappings.
func (r *reader) exercises(n *yaml.Node) {
	for _, item := range items(n) {
		if item.Kind == yaml.ScalarNode {
			r.addExercise(item, &yaml.Node{Kind: yaml.ScalarNode})
		} else {
			r.pairs(item, "03a: {points: 20}", r.addExercise)
		}
	}
}

func (r *reader) addExercise(name, values *yaml.Node) {
	known := r.exercise(name)
	if slices.Contains(r.Names(), known.Name) {
		r.fail(name, "%s is listed twice", known.Name)
	}
	e := Exercise{Name: known.Name, Line: name.Line}
	var scale *yaml.Node // the last setting that changes the points of the checks
	r.fields(values, "points: 20", settings{
		"deadline":  func(n *yaml.Node) { e.Deadline = r.time(n) },
		"closes":    func(n *yaml.Node) { e.Closes = r.time(n) },
		"collected": func(n *yaml.Node) { e.Collected = r.time(n) },
		"punctual":  func(n *yaml.Node) { e.Punctual = r.flag(n) },
		"own_code":  func(n *yaml.Node) { e.OwnCode = r.whole(n) },
		"worksheet": func(n *yaml.Node) { e.Worksheet = r.path(n) },
		"points": func(n *yaml.Node) {
			e.Points = r.whole(n)
			scale = n
		},
		"written": func(n *yaml.Node) {
			e.Written = r.whole(n)
			scale = n
		},
	})
	if scale != nil {
		e.Points = cmp.Or(e.Points, known.Max())
		r.checkPoints(scale, e, known)
	}
	if !e.Closes.IsZero() && e.Closes.Before(e.Deadline.Truncate(time.Minute)) {
		r.fail(values, "%s closes before its deadline: correct one of the two", e.Name)
	}
	r.Exercises = append(r.Exercises, e)
}

// checkPoints requires that each check of an exercise keeps at least one point.
func (r *reader) checkPoints(n *yaml.Node, e Exercise, known *exercise.Exercise) {
	_, isOwn := added.Of(known)
	left := max(0, e.Points-e.Written)
	isTooFew := slices.ContainsFunc(known.Worth(left).Checks, func(c exercise.Check) bool { return c.Points == 0 })
	switch {
	case e.Written > 0 && !isOwn:
		r.fail(n, "%s has no written answer: only your own exercises can have the setting written", e.Name)
	case e.Written > 0 && isTooFew:
		r.fail(n, "written is a part of the %d points of %s, and leaves too few for its checks: lower it, or raise points", e.Points, e.Name)
	case isTooFew:
		r.fail(n, "%d points are too few for the %d checks of %s: give it more", e.Points, len(known.Checks), e.Name)
	}
}

func (r *reader) extension(n *yaml.Node) {
	var x Extension
	scope := func(n *yaml.Node) { x.Exercises = append(x.Exercises, r.scope(n)...) }
	r.fields(n, "student: anna", settings{
		"student":  func(n *yaml.Node) { x.Student = r.value(n) },
		"exercise": scope, "exercises": scope,
		"until": func(n *yaml.Node) { x.Until = r.time(n) },
		"days":  func(n *yaml.Node) { x.Days = r.whole(n) },
	})
	switch {
	case x.Student.Text == "":
		r.fail(n, "this extension has no student")
	case x.Until.IsZero() == (x.Days == 0):
		r.fail(n, "an extension needs either until or days")
	}
	if !x.Until.IsZero() && len(r.Exercises) > 0 && !slices.ContainsFunc(r.Exercises, func(e Exercise) bool {
		return x.Exercises.Covers(e.Name) && x.Until.After(e.Deadline)
	}) {
		r.fail(n, "this extension ends on %s, which is not after the deadline", x.Until.Format("2006-01-02 15:04"))
	}
	r.Extensions = append(r.Extensions, x)
}

func (r *reader) resit(n *yaml.Node) {
	var x Resit
	r.fields(n, "student: anna", settings{
		"student": func(n *yaml.Node) { x.Student = r.value(n) },
		"until":   func(n *yaml.Node) { x.Until = r.time(n) },
	})
	if x.Student.Text == "" || x.Until.IsZero() {
		r.fail(n, "a resit needs a student and until, as in {student: anna, until: 2026-12-15}")
	}
	r.Resits = append(r.Resits, x)
}

func (r *reader) team(name, values *yaml.Node) {
	t := Team{Name: r.value(name)}
	members := func(n *yaml.Node) {
		if n.Kind != yaml.SequenceNode {
			r.fail(n, "write the members of %s as a list, such as [anna, ben]", t.Name.Text)
		}
		for _, item := range items(n) {
			t.Members = append(t.Members, r.value(item))
		}
	}
	if values.Kind == yaml.MappingNode {
		r.fields(values, "members: [anna, ben]", settings{"members": members, "exercises": func(n *yaml.Node) { t.Exercises = r.scope(n) }})
	} else {
		members(values)
	}
	if len(t.Members) == 0 {
		r.fail(name, "the team %s has no members", t.Name.Text)
	}
	r.Teams = append(r.Teams, t)
}
