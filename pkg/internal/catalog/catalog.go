// Package catalog keeps the exercises working that instructors began with commit 7caf8003.
// That release's new-exercise wrote a call of Declare in place of the exercise's name. New
// exercises set the fields Lesson, Added and Cluster of exercise.Exercise instead.
package catalog

import "github.com/faultline-go/faultline/pkg/sim"

// Project is the Lesson of the exercises that end the course.
const Project = "project"

// Entry has the fields of the same names in exercise.Exercise.
type Entry struct {
	Lesson, Added string
	Cluster       Cluster
}

// Cluster has the fields of exercise.Cluster.
type Cluster struct {
	Servers    int
	ServerRole string
	Clients    int
	ClientRole string
	Partner    func(id sim.ID, servers int, role string) sim.Node
	Host       func(id sim.ID, servers int, node sim.Node) sim.Node
	Messages   []any
}

// entries is written only while packages are initialised. It starts as nil so that a
// program without exercises has nothing to initialise.
var entries map[string]Entry

// Declare records the entry of the named exercise, and returns the name.
func Declare(name string, e Entry) string {
	if entries == nil {
		entries = map[string]Entry{}
	}
	entries[name] = e
	return name
}

// Of returns the entry of the named exercise, if it has declared one.
func Of(name string) (e Entry, ok bool) {
	e, ok = entries[name]
	return e, ok
}
