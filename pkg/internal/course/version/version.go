// Package version reads the right and wrong versions of an exercise's solution
// on which its checks are tried. Start with [Read].
package version

import (
	"cmp"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
)

// Version is a submission that an exercise's checks are tried on: a right one,
// which must earn everything, or a wrong one with a mistake that people
// really make.
//
// It is a text file in the folder _versions of the exercise's package, either in
// the archive versions.txtar or beside it:
//
//	The client sends its request once and never again.
//
//	hint: A request or its answer was lost. Set a timer, and send it again.
//
//	--- replace
//	env.SetTimer("retry", c.patience)
//	--- with
//
// The first paragraph is its story. The hint names the mistake for whoever has
// made it; a right version has none. Then come the changes that make the version
// of the solution, each of which fits in one place, or, after a line
// "--- program", a whole program in its stead. After a line "--- like NAME", the
// changes apply to the program of the version NAME, and Read makes them.
type Version struct {
	Name, Story string
	Hint        string
	Edits       []Edit
	Program     string
	like        string // the version whose program the edits change
}

// Edit replaces a text of the solution.
type Edit struct{ Old, New string }

// Wrong says whether it has a mistake.
func (v Version) Wrong() bool { return v.Hint != "" }

// Read reads an exercise's versions, in the order of their names, from the .txtar archives
// and the .txt files in dir. It is an error if two of those versions have the same name.
// An exercise's folder _versions and its older name, versions, count as one folder.
func Read(dir string) ([]Version, error) {
	dirs := []string{dir}
	if name := filepath.Base(dir); name == layout.Versions || name == layout.OldVersions {
		parent := filepath.Dir(dir)
		dirs = []string{filepath.Join(parent, layout.Versions), filepath.Join(parent, layout.OldVersions)}
	}
	var list []Version
	for _, dir := range dirs {
		files, err := filesIn(dir)
		if err != nil {
			return nil, err
		}
		for _, f := range files {
			v, err := parse(f.text)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", f.place, err)
			}
			v.Name = f.name
			list = append(list, v)
		}
	}
	return resolved(list)
}

// resolved gives a whole program to each version that is like another one.
func resolved(list []Version) ([]Version, error) {
	programs := map[string]string{}
	for _, v := range list {
		programs[v.Name] = v.Program
	}
	for i, v := range list {
		if v.like == "" {
			continue
		}
		if programs[v.like] == "" {
			return nil, fmt.Errorf("%s: it is like %s, but no version of that name has a section --- program", v.Name, v.like)
		}
		program, err := v.Apply(programs[v.like])
		if err != nil {
			return nil, fmt.Errorf("%s: %w", v.Name, err)
		}
		list[i].Program = program
		list[i].Edits = nil
	}
	return list, nil
}

func parse(text string) (v Version, err error) {
	head, parts := sections(text)
	for line := range strings.Lines(head) {
		key, value, _ := strings.Cut(strings.TrimSpace(line), ":")
		value = strings.TrimSpace(value)
		switch key {
		case "hint":
			v.Hint = value
		case "fails", "also": // an earlier form: what validate observes now
		default:
			v.Story = strings.TrimSpace(v.Story + " " + strings.TrimSpace(line))
		}
	}
	for i := 0; i < len(parts); i++ {
		switch p := parts[i]; {
		case p.name == "program":
			v.Program = p.text
		case strings.HasPrefix(p.name, "like "):
			v.like = strings.TrimSpace(strings.TrimPrefix(p.name, "like "))
		case p.name == "replace" && i+1 < len(parts) && parts[i+1].name == "with":
			v.Edits = append(v.Edits, Edit{p.text, parts[i+1].text})
			i++
		default:
			return v, fmt.Errorf("the section %q is out of place: write --- replace and then --- with, or --- program", p.name)
		}
	}
	switch {
	case v.Story == "":
		return v, fmt.Errorf("there is no story: say first, in a sentence, what this version does")
	case len(v.Edits) == 0 && v.Program == "":
		return v, fmt.Errorf("there is no change: write --- replace and --- with, or --- program")
	}
	return v, nil
}

type section struct{ name, text string }

// sections cuts the text at the lines that begin with "--- ".
func sections(text string) (head string, parts []section) {
	at := &head
	for line := range strings.Lines(text) {
		if name, ok := strings.CutPrefix(line, "--- "); ok {
			parts = append(parts, section{name: strings.TrimSpace(name)})
			at = &parts[len(parts)-1].text
			continue
		}
		*at += line
	}
	return head, parts
}

// Apply makes the version's program of the solution's, as Plain gives it.
func (v Version) Apply(solution string) (string, error) {
	if v.Program != "" {
		return v.Program, nil
	}
	code := solution
	for _, e := range v.Edits {
		old := strings.TrimSpace(e.Old)
		if n := strings.Count(code, old); n != 1 {
			return "", fmt.Errorf("the text to replace occurs %d times in %s, but must occur exactly once: %s", n, cmp.Or(v.like, "the solution"), old)
		}
		code = strings.Replace(code, old, strings.TrimSpace(e.New), 1)
	}
	return code, nil
}

// Plain is code as versions change it: without imports, which are found anew,
// and without the lines that say from which cell a text is or where a solution
// begins and ends.
func Plain(code []byte) string {
	var b strings.Builder
	for line := range strings.Lines(string(code)) {
		switch {
		case strings.HasPrefix(line, "//line "), strings.HasPrefix(line, "import "), strings.HasPrefix(line, "package "):
		case strings.Contains(line, "BEGIN SOLUTION"), strings.Contains(line, "END SOLUTION"):
		default:
			b.WriteString(line)
		}
	}
	return strings.TrimSpace(b.String()) + "\n"
}
