package exercise

import (
	"reflect"

	"github.com/faultline-go/faultline/pkg/sim"
)

// Isolate makes [Exercise.Try] treat a submission's types and package variables as the
// grader's sandbox does. The notebook's kernel adds this call to a check cell.
//
// Types has a nil pointer to each type that the submission declares at its top level. A node
// can then receive only those types, basic ones, and those that are registered with [sim.Messages].
//
// Every boot of every process has its own copy of the variables, and so have the functions of
// each run. Try gets a new copy by setting the variables to zero and calling initialise.
func Isolate(types []any, initialise func(), pointers ...any) {
	typesAreDeclared = true
	for _, t := range types {
		declare(reflect.TypeOf(t).Elem())
	}
	if len(pointers) == 0 {
		return
	}
	variables = &isolated{initialise: initialise, outside: &copyOf{}}
	variables.current = variables.outside
	for _, p := range pointers {
		variables.live = append(variables.live, reflect.ValueOf(p).Elem())
	}
}

// typesAreDeclared is false outside a notebook, where any type is registered when it is first sent.
var typesAreDeclared bool

// declare registers a type as a message, if it can be one.
func declare(t reflect.Type) {
	defer func() { _ = recover() }() // sending a value of this type will say what is wrong
	sim.Messages(reflect.Zero(t).Interface())
}

// variables is nil if the submission has none.
var variables *isolated

// isolated swaps the values of package variables. Shallow copies are enough,
// because initialise builds new maps, slices and closures for each owner.
type isolated struct {
	initialise       func()
	live             []reflect.Value
	current, outside *copyOf // whose values are live; and those of the cell itself
}

// copyOf holds one owner's values while those of another are live.
type copyOf struct{ saved []reflect.Value }

// use makes an owner's values the live ones. Nil stands for the cell itself.
func (v *isolated) use(owner *copyOf) {
	if v == nil {
		return
	}
	if owner == nil {
		owner = v.outside
	}
	if owner == v.current {
		return
	}
	previous, fresh := v.current, owner.saved == nil
	v.current = owner
	for i, live := range v.live {
		if i == len(previous.saved) {
			previous.saved = append(previous.saved, reflect.New(live.Type()).Elem())
		}
		previous.saved[i].Set(live)
		if fresh {
			live.SetZero()
		} else {
			live.Set(owner.saved[i])
		}
	}
	if fresh {
		v.initialise()
	}
}

func (v *isolated) nodes(nodes Nodes) Nodes {
	if v == nil {
		return nodes
	}
	apart := Nodes{}
	for role, fresh := range nodes {
		apart[role] = func() sim.Node {
			if node := fresh(); node != nil {
				return &isolatedNode{node: node, variables: v}
			}
			return nil
		}
	}
	return apart
}

// codes returns the functions for one run, which share one copy.
func (v *isolated) codes(codes Codes) Codes {
	if v == nil {
		return codes
	}
	apart, own := Codes{}, &copyOf{}
	for name, code := range codes {
		if code != nil {
			apart[name] = func(in []byte) ([]byte, error) {
				v.use(own)
				return code(in)
			}
		}
	}
	return apart
}

type isolatedNode struct {
	node      sim.Node
	variables *isolated
	own       copyOf
}

func (n *isolatedNode) Start(env sim.Env) {
	n.variables.use(&n.own)
	n.node.Start(env)
}

func (n *isolatedNode) Receive(env sim.Env, from sim.ID, message any) {
	n.variables.use(&n.own)
	n.node.Receive(env, from, message)
}

func (n *isolatedNode) Timer(env sim.Env, name string) {
	n.variables.use(&n.own)
	n.node.Timer(env, name)
}
