package cluster

import (
	"reflect"

	"github.com/faultline-go/faultline/pkg/sim"
)

// maxWrappers bounds the search through nodes that hold nodes, which may form a cycle.
const maxWrappers = 6

// IsByzantine reports whether a node, or the node that it wraps, has a method Byzantine or
// is one of the simulator's Byzantine wrappers.
func IsByzantine(node sim.Node) bool {
	v := reflect.ValueOf(node)
	for depth := 0; v.IsValid() && depth < maxWrappers; depth++ {
		t := v.Type()
		if t.Implements(reflect.TypeFor[interface{ Byzantine() }]()) || t.String() == "*sim.wrapper" || t.String() == "*sim.twins" {
			return true
		}
		v = innerNode(reflect.Indirect(v))
	}
	return false
}

// innerNode returns the value of a struct's first field of the type sim.Node, if it has one.
func innerNode(v reflect.Value) reflect.Value {
	for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		if field := v.Field(i); field.Type() == reflect.TypeFor[sim.Node]() {
			return field.Elem()
		}
	}
	return reflect.Value{}
}

// readRole records whether a process is Byzantine, and how far it is from a quorum.
func (r *recorder) readRole(id sim.ID) (err error) {
	p := &r.watched[id]
	var votes [2]int
	if r.world.Up(id) {
		if !p.classified {
			p.classified, r.Processes[id].Byzantine = true, IsByzantine(r.world.Node(id))
		}
		if r.spec.Votes != nil {
			err = guard(func() { votes[0], votes[1] = r.spec.Votes(r.world, id) })
		}
	}
	if votes != p.votes {
		p.votes, r.state(id).Votes = votes, new(votes)
	}
	return err
}
