package live

import "testing"

func TestAQuestionKeepsTheControlsValues(t *testing.T) {
	before := input()
	defer func() { read.Input = before }()
	read.Input = Input{Values: map[string]string{"rule": "vote once"}, Marker: "m"}
	const want = `{"values":{"rule":"vote once"},"key":"search 2","question":7,"marker":"@"}`
	if got := Asking("search 2", 7); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
