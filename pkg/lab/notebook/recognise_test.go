package notebook

import (
	"encoding/json"
	"os"
	"testing"
)

func TestExercise(t *testing.T) {
	text, err := os.ReadFile("testdata/notebooks.json")
	if err != nil {
		t.Fatal(err)
	}
	var cases []struct {
		Name, Want string
		Sources    []string
	}
	if err := json.Unmarshal(text, &cases); err != nil {
		t.Fatal(err)
	}
	for _, c := range cases {
		if got := ExerciseOf(c.Sources); got != c.Want {
			t.Errorf("%s: got %q, want %q", c.Name, got, c.Want)
		}
	}
}
