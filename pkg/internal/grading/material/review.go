package material

import (
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/course/handout"
	"github.com/faultline-go/faultline/pkg/internal/source/layout"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// review removes the class's files that cannot be handed out from the staged course. Its notes
// name them, and the notebooks that have dead links, by their paths in the class's folder.
func (m Material) review(base, course string) (notes []string, err error) {
	list, err := handout.Select(base, course)
	if err != nil {
		return nil, err
	}
	pages := map[string]*notebook.Notebook{}
	for _, own := range m.Own {
		if own.definition != nil {
			pages[own.stagedPath()] = own.definition.Blank
			blank, _ := own.definition.Blank.Bytes() // Prepare reports the error
			list.AddExercise(own.stagedPath(), blank)
		}
	}
	err = eachFile(filepath.Join(m.dir, Lessons), func(name string) (err error) {
		staged := path.Join(layout.Lessons, name)
		mayBeShown := path.Ext(name) != ".ipynb" && exists(base, staged) // by one of our exercises
		if reason := list.LeftOut[staged]; reason != "" && !mayBeShown {
			notes = append(notes, fmt.Sprintf("students do not get %s/%s: %s", Lessons, name, asInClass(reason)))
			return os.Remove(filepath.Join(course, staged))
		}
		if slices.Contains(list.Lessons, staged) {
			if pages[staged], err = notebook.Read(filepath.Join(course, staged)); err != nil {
				return err
			}
			notes = append(notes, m.disclosures(name, pages[staged])...)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	isKnown := func(name string) bool {
		return exists(course, name) || exists(base, name) || slices.ContainsFunc(m.Own, func(o *Own) bool { return o.stagedPath() == name })
	}
	for _, name := range slices.Sorted(maps.Keys(pages)) {
		notes = append(notes, deadLinks(name, pages[name], isKnown)...)
	}
	return notes, nil
}

// disclosures returns a note for each exercise of whose solution a lesson has a part. The lesson
// is still handed out, because the solution may have been taken from it.
func (m Material) disclosures(name string, lesson *notebook.Notebook) (notes []string) {
	for _, own := range m.Own {
		if own.definition != nil && own.definition.IsPartlyIn(lesson) {
			notes = append(notes, fmt.Sprintf("students get %s/%s, which has a part of the solution of %s: remove that part unless it is meant for them", Lessons, name, own.Name))
		}
	}
	return notes
}

// deadLinks returns a note for each link to a notebook that is not known.
func deadLinks(page string, n *notebook.Notebook, isKnown func(name string) bool) (notes []string) {
	for _, c := range n.Cells {
		for _, link := range handout.Links(page, []byte(c.Source)) {
			if c.Type == notebook.Markdown && path.Ext(link.Path) == ".ipynb" && !isKnown(link.Path) {
				notes = append(notes, fmt.Sprintf("%s links to %s, which is not in the course: correct the link, or students get plain text",
					asInClass(page), asInClass(link.Path)))
			}
		}
	}
	return notes
}

func (o *Own) stagedPath() string { return path.Join(Exercises, o.Name+".ipynb") }

// asInClass gives the lessons' folder the name that it has in a class's folder.
func asInClass(text string) string { return strings.ReplaceAll(text, layout.Lessons, Lessons) }

func exists(dir, name string) bool {
	_, err := os.Stat(filepath.Join(dir, name))
	return err == nil
}
