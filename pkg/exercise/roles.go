package exercise

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Nodes are a submission's types, one for each role and in their order, such as
// new(Client) and new(Server). One that is nil, or has another's place, panics.
func (e *Exercise) Nodes(types ...sim.Node) Nodes {
	nodes := Nodes{}
	for i, role := range e.Roles {
		if types[i] == nil {
			panic(fmt.Sprintf("a node is nil: give new(%s)", strings.Join(e.Roles, ") and new(")))
		}
		name := strings.TrimPrefix(reflect.TypeOf(types[i]).String(), "*")
		if name = name[strings.LastIndexByte(name, '.')+1:]; name != role && slices.Contains(e.Roles, name) {
			panic(fmt.Sprintf("%s was given in place of %s: give new(%s)", name, role, strings.Join(e.Roles, "), new(")))
		}
		nodes[role] = Fresh(types[i])
	}
	return nodes
}
