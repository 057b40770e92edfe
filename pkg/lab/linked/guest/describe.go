package guest

import (
	"reflect"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/fields"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Describer is the name of the function that Describe adds.
const Describer = "(describe)"

// Describe lets the host ask for the node's fields, for values of the submission's own
// types, and for the lines that an event has run. Only a build for the debugger calls it, so other builds do not link this code.
//
// The function's argument is the type and the bytes of a value, or two empty texts for
// the node, and then the names of the processes. Its result is the value on one line,
// and then the parent, the name and the text of each row.
func Describe() {
	theGuest.functions[Describer] = theGuest.describe
	theGuest.functions[lines.GuestFunction] = theGuest.reportLines
}

func (g *Guest) describe(argument []byte) ([]byte, error) {
	in := &Cutter{Data: argument}
	packed := sim.Opaque{Type: in.Text(), Data: in.Bytes()}
	var reader fields.Reader
	for len(in.Data) > 0 && in.Err == nil {
		reader.Names = append(reader.Names, in.Text())
	}
	line, add := "", func(t *fields.Tree) { t.AddFields(g.node) }
	if packed.Type != "" {
		value := g.unpack(packed)
		line, add = reader.Text(value), func(t *fields.Tree) { t.Add("value", value) }
	}
	out := AppendText(nil, line)
	for _, row := range fields.Describe(reader.Names, add) {
		out = AppendText(AppendText(AppendNumber(out, int64(row.Parent)), row.Name), row.Text)
	}
	return out, nil
}

// unpack decodes a value whose type is registered, or is that of a field of a node, such
// as []Entry. Of any other value it returns a description.
func (g *Guest) unpack(packed sim.Opaque) any {
	if value, known, err := sim.Unwrap(packed); known && err == nil {
		return value
	}
	for _, newNode := range g.roles {
		if t := fieldType(reflect.TypeOf(newNode()).Elem(), packed.Type); t != nil {
			if into := reflect.New(t); packed.Unpack(into.Interface()) == nil {
				return into.Elem().Interface()
			}
		}
	}
	return packed.String()
}

// fieldType returns the type of that name among a struct's fields and their fields, or nil.
func fieldType(t reflect.Type, name string) reflect.Type {
	if t.String() == name {
		return t
	}
	for i := 0; t.Kind() == reflect.Struct && i < t.NumField(); i++ {
		if found := fieldType(t.Field(i).Type, name); found != nil {
			return found
		}
	}
	return nil
}
