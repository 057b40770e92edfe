//go:build !windows

package cli

import (
	"fmt"
	"path/filepath"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/grading/folder"
	"github.com/faultline-go/faultline/pkg/internal/grading/material"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

// readMaterial returns the lessons and exercises beside a course file, unless that lies in the clone's own folder.
func readMaterial(h setup.Home, courseFile string) material.Material {
	dir := filepath.Dir(courseFile)
	if courseFile == "" || folder.Absolute(dir) == folder.Absolute(h.Root) {
		return material.Material{}
	}
	m := material.Read(dir, gradable)
	m.Recall(folder.Folder(dir).GradedExercises(), gradable)
	return m
}

// exercisesFor returns the exercises with these names, ours or the class's own. No names mean all.
func exercisesFor(m material.Material, names []string) (chosen []*exercise.Exercise, err error) {
	all := m.With(course.Exercises)
	if len(names) == 0 {
		return all, nil
	}
	for _, name := range names {
		e, err := exercise.Find(all, name)
		if err != nil {
			return nil, err
		}
		chosen = append(chosen, e)
	}
	return chosen, nil
}

// refuseOwn returns an error with the reason if one of the names is that of a class's own exercise.
func refuseOwn(plan coursefile.Course, reason string, names ...string) error {
	for _, name := range names {
		if _, err := exercise.Find(gradable, name); err == nil {
			continue
		}
		if e, err := exercise.Find(plan.Added, name); err == nil {
			return fmt.Errorf("%s is your own exercise, %s", e.Name, reason)
		}
	}
	return nil
}
