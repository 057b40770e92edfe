package version

import (
	"reflect"
	"strings"
	"testing"
)

const sample = `Forgets, in
two lines.

hint: You forgot.

--- replace
	a
--- with
	b
`

func TestParse(t *testing.T) {
	got, err := parse(sample)
	want := Version{Story: "Forgets, in two lines.", Hint: "You forgot.", Edits: []Edit{{"\ta\n", "\tb\n"}}}
	if err != nil || !reflect.DeepEqual(got, want) || !got.Wrong() {
		t.Errorf("%+v, %v", got, err)
	}
	if code, err := got.Apply("x\n\ta\ny\n"); code != "x\n\tb\ny\n" || err != nil {
		t.Errorf("%q, %v", code, err)
	}
	if _, err := got.Apply("a a"); err == nil || !strings.Contains(err.Error(), "occurs 2 times") {
		t.Error(err)
	}
}

func TestMistakesInFiles(t *testing.T) {
	for want, text := range map[string]string{
		"no story":     "--- program\nx",
		"no change":    "It.",
		"out of place": "It.\n--- with\nx",
	} {
		if _, err := parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", want, err)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add(sample)
	f.Fuzz(func(t *testing.T, text string) {
		v, err := parse(text)
		if err == nil && (v.Story == "" || len(v.Edits) == 0 && v.Program == "") {
			t.Errorf("%+v", v)
		}
		_, _ = v.Apply(text)
	})
}

func TestPlain(t *testing.T) {
	code := "package main\n\nimport \"fmt\"\n\n//line cell-1:1\nfunc f() {\n\t// BEGIN SOLUTION\n\tx()\n\t// END SOLUTION\n}\n"
	if got := Plain([]byte(code)); got != "func f() {\n\tx()\n}\n" {
		t.Errorf("%q", got)
	}
}
