package kernel

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/program"
)

const inTheLab = "install Faultline and open this notebook with `faultline lab`"

var word = regexp.MustCompile(`(?:"[^"]*"|\S)+`)

// command returns the words of a line that begins with ! or %; nil for Go.
func command(line string) []string {
	line = strings.TrimRight(strings.TrimPrefix(line, "//gonb:"), " \t\r\n")
	if len(line) < 2 || line[0] != '!' && line[0] != '%' {
		return nil
	}
	words := word.FindAllString(line, -1)
	for i := range words {
		words[i] = strings.ReplaceAll(words[i], `"`, "")
	}
	return words
}

// commands carries out those of a cell, in GoNB's words, and says whether the
// cell has anything else.
func (e *execution) commands(code string) (hasGo bool, err error) {
	stdout := e.out.Stream("stdout")
	for line := range strings.Lines(code) {
		words := command(line)
		if words == nil {
			hasGo = hasGo || strings.TrimSpace(line) != ""
			continue
		}
		switch args := words[1:]; words[0] {
		case "%%", "%main", "%args":
			e.args = append(e.args, args...)
		case "%exec":
			hasGo, e.args = true, args[min(1, len(args)):]
		case "%env":
			name, value, ok := strings.Cut(strings.Join(args, "="), "=")
			if !ok || len(args) > 2 {
				return false, errors.New("%env needs a name and a value: %env GREETING hello")
			}
			e.env[name] = value
			fmt.Fprintf(stdout, "Set: %s=%q\n", name, value)
		case "%ls", "%list":
			for _, d := range e.book.Declared() {
				fmt.Fprintln(stdout, d.Kind, d.Key)
			}
		case "%rm", "%remove":
			e.remove(args)
		case "%reset":
			e.book.Reset()
			fmt.Fprintln(stdout, "* State reset: all memorized declarations discarded.")
		case "!faultline":
			return false, errors.New("`!faultline` does not work in a web page: press Verdict or Hint above the notebook, or " + inTheLab)
		default:
			return false, fmt.Errorf("`%s` does not work in a web page, which has no shell and knows only %%%%, %%args, %%env, %%exec, %%ls, %%rm and %%reset: %s", words[0], inTheLab)
		}
	}
	return hasGo, nil
}

func (e *execution) remove(keys []string) {
	declared := e.book.Declared()
	for _, key := range keys {
		if i := slices.IndexFunc(declared, func(d program.Declared) bool { return d.Key == key }); i >= 0 {
			fmt.Fprintf(e.out.Stream("stdout"), ". removed %s %s\n", declared[i].Kind, key)
		} else {
			fmt.Fprintf(e.out.Stream("stderr"), ". key %q not found in any definition, not removed\n", key)
		}
	}
	e.book.Forget(func(key string) bool { return slices.Contains(keys, key) })
}
