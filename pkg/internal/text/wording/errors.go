package wording

import (
	"fmt"
	"strings"
)

// Unmet lists the conditions that no state of an exhaustive search has satisfied.
type Unmet struct{ Names []string }

func (u *Unmet) Error() string { return "no state satisfies " + Quoted(u.Names) }

// Answered is the name of the condition that package trial adds to a search.
const Answered = "a client gets an answer"

// Quoted returns the names in quotes, separated by commas.
func Quoted(names []string) string {
	list := make([]string, len(names))
	for i, name := range names {
		list[i] = fmt.Sprintf("%q", name)
	}
	return strings.Join(list, ", ")
}

// Choice is a problem with a name, for which there are names to suggest.
type Choice struct {
	Problem string
	Names   []string
}

func (c *Choice) Error() string { return c.Problem + ": choose from " + strings.Join(c.Names, ", ") }
