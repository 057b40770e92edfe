package coursefile

import (
	"cmp"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/table"
	"github.com/faultline-go/faultline/pkg/internal/text/dates"
)

// reader turns YAML nodes into a course, and keeps the first mistake. It reads every
// scalar as text, so that YAML's own types do not change a login such as 007 or no.
type reader struct {
	Course
	known  []*exercise.Exercise
	err    error
	merges int
}

func (r *reader) fail(n *yaml.Node, format string, args ...any) {
	r.err = cmp.Or(r.err, r.Errorf(n.Line, format, args...))
}

func resolved(n *yaml.Node) *yaml.Node { return cmp.Or(n.Alias, n) }

func isEmpty(n *yaml.Node) bool { return n.Kind == yaml.ScalarNode && n.Value == "" }

// pairs calls visit for each entry of a mapping. The example shows what was expected.
func (r *reader) pairs(n *yaml.Node, example string, visit func(key, value *yaml.Node)) {
	if n = resolved(n); n.Kind != yaml.MappingNode {
		if !isEmpty(n) {
			r.fail(n, "expected a name, a colon, a space and a value, such as %q", example)
		}
		return
	}
	lines := map[string]int{}
	var merged []*yaml.Node
	for pair := range slices.Chunk(n.Content, 2) {
		key := pair[0]
		if key.Tag == "!!merge" {
			merged = append(merged, items(resolved(pair[1]))...)
			continue
		}
		if line, twice := lines[normal(key.Value)]; twice {
			r.fail(key, "%s is already given in line %d: merge the two", key.Value, line)
		}
		lines[normal(key.Value)] = key.Line
		visit(key, resolved(pair[1]))
	}
	// The entries behind << count unless the mapping has its own.
	const mostMerges = 10_000 // it also ends a mapping that includes itself
	for _, other := range merged {
		if r.merges++; r.merges > mostMerges {
			r.fail(n, "<< is used too often, or refers to itself: write the settings out")
			return
		}
		r.pairs(other, example, func(key, value *yaml.Node) {
			if lines[normal(key.Value)] == 0 {
				lines[normal(key.Value)] = key.Line
				visit(key, value)
			}
		})
	}
}

// settings maps the name of each setting to the function that reads its value.
type settings map[string]func(value *yaml.Node)

// normal returns a setting's name in lower case and with underscores.
func normal(name string) string {
	return strings.NewReplacer("-", "_", " ", "_").Replace(strings.ToLower(name))
}

// fields reads a mapping with fixed names. A setting without a value is ignored.
func (r *reader) fields(n *yaml.Node, example string, known settings) {
	r.pairs(n, example, func(key, value *yaml.Node) {
		switch read := known[normal(key.Value)]; {
		case read == nil:
			r.fail(key, "there is no setting %q here: check its indentation, or use one of %s", key.Value, strings.Join(slices.Sorted(maps.Keys(known)), ", "))
		case !isEmpty(value):
			read(value)
		case value.Style&yaml.TaggedStyle != 0 || value.Anchor != "":
			r.fail(key, "YAML does not read a value that starts with ! or & as text: put it in single quotation marks")
		}
	})
}

// items returns the elements of a list. Any other node is a list of one element.
func items(n *yaml.Node) (list []*yaml.Node) {
	if n.Kind != yaml.SequenceNode {
		return []*yaml.Node{n}
	}
	for _, item := range n.Content {
		list = append(list, resolved(item))
	}
	return list
}

func (r *reader) value(n *yaml.Node) Value {
	text := strings.TrimSpace(n.Value)
	switch {
	case n.Kind != yaml.ScalarNode || text == "":
		r.fail(n, "expected a single value")
	case n.Style == 0 && strings.ContainsAny(string([]rune(text)[0]), "“”„‘’"):
		r.fail(n, "the value starts with a typographic quotation mark: use straight quotation marks (\"), or none")
	}
	return Value{text, n.Line}
}

func (r *reader) path(n *yaml.Node) Value {
	v := r.value(n)
	v.Text = strings.ReplaceAll(v.Text, `\`, "/")
	if below, ok := strings.CutPrefix(v.Text, "~/"); ok {
		if home, err := os.UserHomeDir(); err == nil {
			v.Text = filepath.Join(home, below)
		}
	}
	if !filepath.IsAbs(v.Text) {
		v.Text = filepath.Join(filepath.Dir(r.Path), v.Text)
	}
	return v
}

func (r *reader) whole(n *yaml.Node) int {
	text := r.value(n).Text
	number, ok := table.Number(text)
	if !ok || number < 1 || number != float64(int(number)) {
		r.fail(n, "%q is not a whole number above 0", text)
	}
	return int(number)
}

func (r *reader) percent(n *yaml.Node) float64 {
	text := r.value(n).Text
	number, ok := table.Number(strings.TrimSpace(strings.TrimSuffix(text, "%")))
	if !ok || number > 100 {
		r.fail(n, "%q is not a percentage from 0 to 100", text)
	}
	return number
}

func (r *reader) flag(n *yaml.Node) bool {
	text := strings.ToLower(r.value(n).Text)
	if !slices.Contains([]string{"true", "yes", "on", "false", "no", "off"}, text) {
		r.fail(n, "%q is neither true nor false", n.Value)
	}
	return text == "true" || text == "yes" || text == "on"
}

// time reads a deadline in the course's time zone.
func (r *reader) time(n *yaml.Node) time.Time {
	at, err := dates.Deadline(r.value(n).Text, cmp.Or(r.Zone, time.Local))
	if err != nil {
		r.fail(n, "%w", err)
	}
	return at
}

// exercise returns the exercise that a node names. After a mistake it returns an empty one.
func (r *reader) exercise(n *yaml.Node) *exercise.Exercise {
	e, err := exercise.Find(r.known, strings.ToLower(r.value(n).Text))
	if err != nil {
		r.fail(n, "%w", err)
		return &exercise.Exercise{}
	}
	return e
}

// scope reads one or more of the course's exercises.
func (r *reader) scope(n *yaml.Node) (s Scope) {
	for _, item := range items(n) {
		name := r.exercise(item).Name
		if !Scope(r.Names()).Covers(name) {
			r.fail(item, "%s is not listed under exercises", item.Value)
		}
		s = append(s, name)
	}
	return s
}
