package program

import (
	"regexp"
	"strings"
)

// Command is a line of a cell that the kernel carries out, such as %env or !ls.
type Command struct {
	// Text starts with ! or %. Lines that were continued with a backslash are joined.
	Text string

	first, last int  // the indices of its lines
	nested      bool // it stands inside brackets
}

// commentPrefix makes a command look like a Go comment to other tools.
const commentPrefix = "//gonb:"

// command returns a line without its indentation and without commentPrefix.
func command(line string) string {
	return strings.TrimPrefix(strings.TrimSpace(line), commentPrefix)
}

func startsMain(line string) bool {
	if i := strings.IndexAny(line, " \t"); i >= 0 {
		line = line[:i]
	}
	return line == "%%" || line == "%main"
}

var (
	commandWord = regexp.MustCompile(`(?:"(?:[^"\\]|\\.)*"?|[^\s"])+`)
	quotedPart  = regexp.MustCompile(`"((?:[^"\\]|\\.)*)"?`)
	escape      = regexp.MustCompile(`\\.`)
)

// Name returns the first word of the command, such as "%env" or "!ls".
func (c Command) Name() string {
	if c.Text == "" {
		return ""
	}
	return c.Text[:1] + commandWord.FindString(c.Text[1:])
}

// Args returns the words after the name, split as GoNB splits them: double quotes
// keep words together, and a backslash is an escape only inside them.
func (c Command) Args() []string {
	if c.Text == "" {
		return nil
	}
	var args []string
	for i, word := range commandWord.FindAllString(c.Text[1:], -1) {
		if i > 0 {
			args = append(args, quotedPart.ReplaceAllStringFunc(word, unquote))
		}
	}
	return args
}

func unquote(part string) string {
	return escape.ReplaceAllStringFunc(quotedPart.FindStringSubmatch(part)[1], func(escaped string) string {
		switch escaped {
		case `\n`:
			return "\n"
		case `\t`:
			return "\t"
		}
		return escaped[1:]
	})
}

// programArgs returns the program's arguments. The last command that gives any decides.
func programArgs(commands []Command) (args []string) {
	for _, c := range commands {
		var given []string
		switch c.Name() {
		case "%%", "%main", "%args", "%test":
			given = c.Args()
		case "%exec":
			given = c.Args()
			given = given[min(1, len(given)):]
		}
		if len(given) > 0 {
			args = given
		}
	}
	return args
}
