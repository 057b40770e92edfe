package program_test

import "testing"

func TestAPackageIsNotSuggestedForItself(t *testing.T) {
	compiled := packages(t)
	for cell, want := range map[string]string{
		"var xs []bytes":                       "`bytes` is a package: type `bytes.` and press Tab to see its names; or did you mean `byte`?",
		"func f(s strings) {}":                 "`strings` is a package: type `strings.` and press Tab to see its names; or did you mean `string`?",
		"var t time":                           "`time` is a package: type `time.` and press Tab to see its names",
		"%%\ntimer := 1\nprintln(timer, time)": "`time` is a package: type `time.` and press Tab to see its names; or did you mean `timer`?",
	} {
		if problems := runCells(compiled, cell).Problems; len(problems) != 1 || problems[0].Cure != want {
			t.Errorf("%s\n\ngot  %#v\nwant %s", cell, problems, want)
		}
	}
}
