package program

import (
	"go/parser"
	"go/token"
	"slices"
	"strings"
	"testing"
)

// validGo are function bodies with a line that starts like a command.
var validGo = []string{
	"return upToDate &&\n\t!voted &&\n\tfollower",
	"return a ||\n!b",
	"if up &&\n\t!voted {\n}",
	"if ok := f()\n!ok {\n}",
	"if list := []int{1}\n!sorted(list) {\n}",
	"if ok := func() bool { return true }()\n!ok {\n}",
	"switch ok := f()\n!ok {\n}",
	"for i := 0;\n!done; i++ {\n}",
	"for\n!done {\n}",
	"switch {\ncase\n!a,\n!b:\n}",
	"f(\n!a,\n!b,\n)",
	"_ = []bool{\n!a,\n!b}",
	"_ = [][]bool{{\n!a,\n}, {\n!b,\n}}",
	"_ = T{Voted:\n!a,\n}",
	"_ = map[bool]func(){\n!a: f,\n}",
	"for _, b := range []bool{\n!a,\n} {\n}",
	"go func() {\n_ = []bool{\n!a,\n}\n}()",
	"if v := func() any {\nreturn []bool{\n!a,\n}\n}(); v != nil {\n}",
	"_ = m[\n!a]",
	"ch <-\n!a",
	"_ = a && // why\n\n/* and\nwhy */\n!b",
	"_ = a &&\n//gonb:!ls\nb",
	"fmt.Printf(`\n\t%d sent\n%%\n%main\n!ls \\\npackage x\n//gonb:%%\n%exec f\n`)",
	"/*\n%%\n!ls */ f()",
	"_ = '`'\n_ = \"`\" + `\n!ls`",
}

func TestValidGoHasNoCommands(t *testing.T) {
	for _, body := range validGo {
		function := "func f() {\n" + body + "\n}"
		if _, err := parser.ParseFile(token.NewFileSet(), "", opening+function, 0); err != nil {
			t.Fatalf("the case %q is not Go: %v", body, err)
		}
		for _, c := range []struct{ above, code string }{{"!ls '`/*\n", function}, {"%%\n", body}, {"%%\r\n", strings.ReplaceAll(body, "\n", "\r\n")}} {
			p := Split(c.above + c.code)
			if got := strings.Join(p.lines[1:], "\n"); got != c.code || len(p.Commands) != 1 {
				t.Errorf("%q became %q, with the commands %v", c.above+c.code, got, p.Commands)
			}
		}
	}
}

func TestSplit(t *testing.T) {
	for source, want := range map[string]string{
		"!ls\nvar a int\n%env A b\n%%\nf()\n!pwd": "!ls|%env A b|%%|!pwd",
		"  !ls\n\t%env A b\n  %% x\n  !pwd":       "!ls|%env A b|%% x|!pwd",
		"//gonb:!ls\n\t//gonb:%%\n// !no":         "!ls|%%",
		"!echo a\\\nb\n%%\n!echo c\\\r\nd\r\nf()": "!echo a b|%%|!echo c d",
		"\ufeff%%\r\nf()\r\n":                     "%%",
		"!echo `\n!ls /*\n%%":                     "!echo `|!ls /*|%%",
		"func f() {\n!ls\n\t!echo a\n}":           "!ls|!echo a",
		"%%\nswitch {\ncase a:\n!ls\n}":           "%%|!ls",
		"import (\n\t\"os\"\n!go version\n)":      "!go version",
		"package main\n!ls":                       "!ls",
		"func open() {\nf(\n%%\n!ls":              "%%|!ls",
		"!\n! \n%\nvar a int":                     "",
		// These are not valid Go either. The compiler must see them, so that it can say so.
		"%%\nx := (a\n% b)":                      "%%",
		"%%\nx := a\n\t% b":                      "%%",
		"%%\nx := a\n!= b":                       "%%",
		"%%\nx := 1 +\n%env A b\n2":              "%%",
		"func f() {\n\tok := a\n\t\t!b &&\nc\n}": "",
	} {
		var got []string
		for _, c := range Split(source).Commands {
			got = append(got, c.Text)
		}
		if strings.Join(got, "|") != want {
			t.Errorf("%q has the commands %q, want %s", source, got, want)
		}
	}
}

func TestScripts(t *testing.T) {
	for source, want := range map[string][]string{
		"%%bash\r\n!x\r\ny":          {"%%bash", "!x", "y"},
		"\n  //gonb:%%writefile a\n": {"%%writefile a", ""},
		"%%shell\nvar a int":         nil,
		"var a = `\n%%bash\n`":       nil,
	} {
		if p := Split(source); !slices.Equal(p.Script, want) || p.HasGo != (want == nil) {
			t.Errorf("%q: script %q, Go %v", source, p.Script, p.HasGo)
		}
	}
}

func TestArguments(t *testing.T) {
	for source, want := range map[string][]string{
		`%% -a="b c" "" "d\"\n" e\f é`: {"-a=b c", "", "d\"\n", `e\f`, "é"},
		"%args a\n%% b":                {"b"},
		"%args a\n%%":                  {"a"},
		"%exec f --n=9":                {"--n=9"},
		"%exec":                        nil,
	} {
		if got := Split(source).Args; !slices.Equal(got, want) {
			t.Errorf("%q gives %q, want %q", source, got, want)
		}
	}
}

// A cell cannot make the reader parse it once for each of its lines.
func TestProbesAreLimited(t *testing.T) {
	const lines = 20_000
	if n := len(Split("%%\n" + strings.Repeat("a++\n!x\n", lines)).Commands); n < 100 || n > lines/10 {
		t.Errorf("%d of %d doubtful lines were examined", n, lines)
	}
}

// FuzzSplit checks that the reader only ever blanks text, and none inside a string.
func FuzzSplit(f *testing.F) {
	for _, body := range validGo {
		f.Add("!ls\n%%\n" + body)
	}
	f.Fuzz(func(t *testing.T, source string) {
		p := Split(source)
		if len(p.lines) != strings.Count(source, "\n")+1 {
			t.Fatalf("%d lines are left", len(p.lines))
		}
		Read(1, source).Syntax()
		quoted := "var s = `" + strings.ReplaceAll(source, "`", "") + "`"
		if got := strings.Join(Split(quoted).lines, "\n"); got != quoted {
			t.Errorf("%q became %q", quoted, got)
		}
	})
}
