package sim

import (
	"encoding/json"
	"reflect"
	"testing"
)

// FuzzCompactMembers compares the fast paths of the reader with encoding/json.
func FuzzCompactMembers(f *testing.F) {
	const event = `{"Step":2,"At":"0s","Value":{"Type":"a.B","Shown":"B{X:\"},\\\"}"},"A":[1,[2]]}`
	if list, ok := compactMembers([]byte(event)); !ok || len(list) != 4 {
		f.Errorf("an ordinary line gives %v, %v", list, ok)
	}
	for _, seed := range []string{
		event, `{}`, `{ }`, `{"a":1,"a":2}`, `{"a":1,"\u0061":2}`, `{"a\"":1}`, `{"a" :1}`, `{"a": 1}`, `{"a":1 }`, `{"a":1, "b":2}`,
		`{"a":1}{"b":2}`, `{"a":1,}`, `{"a":"\\"}`, `{"":null}`, `{"é":1}`, `"a"`, `"a"b"`, `"`, "\"\xff\"", `"\n"`, `null`,
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, form []byte) {
		if got, ok := compactMembers(form); ok {
			if want, err := decodeMembers("", form); err != nil || !reflect.DeepEqual(got, want) {
				t.Errorf("%q gives %v, want %v, %v", form, got, want, err)
			}
		}
		var want string
		wantErr := json.Unmarshal(form, &want)
		if got, err := unquote(form); got != want || (err == nil) != (wantErr == nil) {
			t.Errorf("%q is unquoted as %q, %v, want %q, %v", form, got, err, want, wantErr)
		}
	})
}
