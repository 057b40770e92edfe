package kernel

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

const inTheLab = "install Faultline and open this notebook with `faultline lab`"

const help = `%% [ARGS]       runs the lines below it as the function main
%args ARGS      gives arguments to this cell's program
%env NAME VALUE sets an environment variable
%exec FUNCTION  calls a function that has no parameters
%ls             lists the declarations that this cell sees
%rm NAMES       hides these declarations from this cell and all later ones
%reset          hides all earlier declarations

A web page has no other commands, and no shell. For those,
` + inTheLab + ".\n"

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
			_, _ = io.WriteString(stdout, help)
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
	return fmt.Errorf("`%s` does not work in a web page: %%help lists the commands that do. For a shell and GoNB's other commands, %s", c.Name(), inTheLab)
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
