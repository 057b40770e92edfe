package guest

import (
	"encoding/json"
	"fmt"
	"runtime/debug"
)

// Function makes a function of the submission known. Its argument and its
// result go through JSON.
func Function[In, Out any](name string, f func(In) Out) {
	theGuest.functions[name] = func(data []byte) ([]byte, error) {
		var in In
		if err := json.Unmarshal(data, &in); err != nil {
			return nil, fmt.Errorf("was given an argument that it cannot read: %w", err)
		}
		out, err := json.Marshal(f(in))
		if err != nil {
			return nil, fmt.Errorf("returned a value that cannot be written as JSON: %w", err)
		}
		return out, nil
	}
}

// Call calls a function; the first n bytes of the buffer are its name and its
// argument. What it returns is OpResult and the result, or the action that
// says what went wrong.
func (g *Guest) Call(n int) (out []byte) {
	defer func() {
		if r := recover(); r != nil {
			out = AppendText([]byte{byte(OpPanic)}, clip(fmt.Sprint(r)))
			out = AppendText(out, clip(inCells(string(debug.Stack()))))
		}
	}()
	in := &Cutter{Data: g.in[:n]}
	name, argument := in.Text(), in.Bytes()
	f, ok := g.functions[name]
	if !ok {
		return AppendText([]byte{byte(OpMisuse)}, "there is no function "+name)
	}
	result, err := f(argument)
	if err != nil {
		return AppendText([]byte{byte(OpMisuse)}, clip(err.Error()))
	}
	return AppendText([]byte{byte(OpResult)}, result)
}
