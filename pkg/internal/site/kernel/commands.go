package kernel

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

const inTheLab = "install Faultline and open this notebook with `faultline lab`"

const knownCommands = "%%, %args, %env, %exec, %ls, %rm and %reset"

// commands carries out the commands of a cell, with GoNB's messages. The view is what the cell sees.
func (e *execution) commands(parts program.Parts, view *program.Book) error {
	if parts.Script != nil {
		return needsTheLab(program.Command{Text: parts.Script[0]})
	}
	stdout := e.out.Stream("stdout")
	for _, c := range parts.Commands {
		switch args := c.Args(); c.Name() {
		case "%%", "%main", "%args":
		case "%exec":
			if len(args) == 0 {
				return errors.New("%exec needs the name of a function: %exec run")
			}
		case "%env":
			name, value, ok := strings.Cut(strings.Join(args, "="), "=")
			if !ok || len(args) > 2 {
				return errors.New("%env needs a name and a value: %env GREETING hello")
			}
			e.env[name] = value
			fmt.Fprintf(stdout, "Set: %s=%q\n", name, value)
		case "%help":
			fmt.Fprintf(stdout, "In a web page, the commands are %s.\nFor the others and for a shell, %s.\n", knownCommands, inTheLab)
		case "%ls", "%list":
			for _, d := range view.Declared() {
				fmt.Fprintln(stdout, d.Kind, d.Key)
			}
		case "%rm", "%remove":
			e.remove(args, view)
		case "%reset":
			e.book.Reset()
			view.Reset()
			fmt.Fprintln(stdout, "* State reset: all memorized declarations discarded.")
		case "!faultline":
			return errors.New("`!faultline` does not work in a web page: press Verdict or Hint above the notebook, or " + inTheLab)
		default:
			return needsTheLab(c)
		}
	}
	return nil
}

func needsTheLab(c program.Command) error {
	return fmt.Errorf("`%s` does not work in a web page, which has no shell and knows only %s: %s", c.Name(), knownCommands, inTheLab)
}

func (e *execution) remove(keys []string, view *program.Book) {
	declared := view.Declared()
	for _, key := range keys {
		if i := slices.IndexFunc(declared, func(d program.Declared) bool { return d.Key == key }); i >= 0 {
			fmt.Fprintf(e.out.Stream("stdout"), ". removed %s %s\n", declared[i].Kind, key)
		} else {
			fmt.Fprintf(e.out.Stream("stderr"), ". key %q not found in any definition, not removed\n", key)
		}
	}
	view.Forget(func(key string) bool { return slices.Contains(keys, key) })
}
