package coursefile

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// checkSecret refuses a secret that YAML would not read as it was typed. Password
// generators use the characters with which YAML starts a tag, an anchor or a comment.
func (r *reader) checkSecret(top *yaml.Node, lines []string) {
	if top.Kind != yaml.MappingNode {
		return
	}
	for pair := range slices.Chunk(top.Content, 2) {
		key, value := pair[0], pair[1]
		if normal(key.Value) != "secret" || value.Kind != yaml.ScalarNode || value.Line > len(lines) {
			continue
		}
		typed := from(lines[value.Line-1], value.Column)
		if value.Value == "" && value.Line == key.Line {
			_, typed, _ = strings.Cut(from(lines[key.Line-1], key.Column), ":")
		}
		if problem := misread(strings.TrimSpace(typed), value); problem != "" {
			r.fail(key, "the secret %s: put it in single quotation marks, as in secret: 'four or more words'", problem)
		}
	}
}

// from returns the rest of a line from a column, which counts characters from 1.
func from(line string, column int) string {
	runes := []rune(line)
	return string(runes[min(column-1, len(runes)):])
}

// misread says how a value differs from the text at which it starts, or returns "".
func misread(typed string, n *yaml.Node) string {
	rest, plain := strings.CutPrefix(typed, n.Value)
	comment, commented := strings.CutPrefix(strings.TrimSpace(rest), "#")
	switch {
	case typed == "":
		return ""
	case strings.ContainsAny(typed[:1], "!&#"):
		return "starts with " + typed[:1] + ", which YAML does not read as text"
	case strings.TrimSpace(n.Value) == "":
		return "is empty"
	case plain && commented && comment != "" && comment[0] != ' ':
		return "is followed by #, which starts a comment in YAML"
	case n.Style == yaml.DoubleQuotedStyle && strings.Contains(typed, `\`):
		return "has a backslash, which YAML replaces within double quotation marks"
	case n.Style&(yaml.SingleQuotedStyle|yaml.DoubleQuotedStyle) != 0 && strings.TrimSpace(n.Value) != n.Value:
		return "starts or ends with a space, which must be removed"
	case strings.Contains(strings.ReplaceAll(typed, "\u00a0", " "), n.Value) && !strings.Contains(typed, n.Value):
		return "has a no-break space, which must be typed as an ordinary one"
	}
	return ""
}
