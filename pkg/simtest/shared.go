package simtest

import (
	"fmt"
	"reflect"

	"github.com/faultline-go/faultline/pkg/sim"
)

// sharedField is a pointer, map or slice that two nodes have in common.
type sharedField struct {
	name    string
	value   reflect.Value
	initial string
}

// sharedFields returns those of fresh nodes. It looks inside structs, but follows no pointer.
func sharedFields(nodes []sim.Node) (shared []sharedField) {
	owners := map[uintptr]int{}
	var visit func(id int, name string, v reflect.Value)
	visit = func(id int, name string, v reflect.Value) {
		switch v.Kind() {
		case reflect.Struct:
			for i := range v.NumField() {
				visit(id, v.Type().Field(i).Name, v.Field(i))
			}
		case reflect.Interface:
			visit(id, name, v.Elem())
		case reflect.Pointer, reflect.Map, reflect.Slice:
			if v.IsNil() || v.Kind() == reflect.Slice && v.Len() == 0 {
				return
			}
			if first, known := owners[v.Pointer()]; known && first != id {
				content := reflect.Indirect(v.Convert(v.Type())) // the conversion detaches it from its field
				shared = append(shared, sharedField{name, content, fmt.Sprint(content)})
			}
			owners[v.Pointer()] = id
		}
	}
	for id, node := range nodes {
		visit(id, "", reflect.Indirect(reflect.ValueOf(node)))
	}
	return shared
}

// sharingWarning returns a clause about the first shared field that has changed. That is no
// error, because a test may collect statistics in such a field.
func sharingWarning(shared []sharedField) []string {
	for _, f := range shared {
		if fmt.Sprint(f.value) != f.initial {
			return []string{fmt.Sprintf("warning: nodes from Spec.New share the memory in their field %s, and change it; "+
				"if they also read it, this result means nothing, so give each its own", f.name)}
		}
	}
	return nil
}
