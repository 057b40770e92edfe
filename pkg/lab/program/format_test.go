package program_test

import (
	"go/format"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

func TestFormat(t *testing.T) {
	for _, c := range []struct{ name, source, want string }{
		{"declarations and statements", "\n\ntype P struct{\nA int\nLong string}\n\n\n%% -n  3\n  x:=P{A:1}\n  if x.A>0{\nprintln( x.A )}\n\n",
			"type P struct {\n\tA    int\n\tLong string\n}\n\n%% -n  3\nx := P{A: 1}\nif x.A > 0 {\n\tprintln(x.A)\n}"},
		{"commands", "!echo  'a \\\n  b\nimport (\n\"os\"\n\"fmt\"\n)\n  %env A  b\n// f does it.\nfunc f( ){\n!ls  $1\nif true{\n//gonb:%env C d\n// command 8.\n}\n}",
			"!echo  'a \\\n  b\nimport (\n\t\"fmt\"\n\t\"os\"\n)\n  %env A  b\n// f does it.\nfunc f() {\n!ls  $1\n\tif true {\n//gonb:%env C d\n\t\t// command 8.\n\t}\n}"},
		{"Go that resembles commands", "%%\ns:=`\n\t%%\n!ls  \n\n\n`\nok:=s==\"\"&&\n!false", "%%\ns := `\n\t%%\n!ls  \n\n\n`\nok := s == \"\" &&\n\t!false"},
		{"local declarations", "%%\ntype T int\nvar x T\n!ls\nouter:\nfor{break outer}", "%%\ntype T int\nvar x T\n!ls\nouter:\nfor {\n\tbreak outer\n}"},
		{"statements without %%", "\nx:=1\nprintln(x)", "x := 1\nprintln(x)"},
		{"a pasted file", "\ufeffpackage main\r\nfunc main(){\r\nprintln( )\r\n}\r\n", "package main\n\nfunc main() {\n\tprintln()\n}"},
		{"comments alone", "  // one\n%%\n  // two", "// one\n%%\n// two"},
		{"comments among statements", "%%\n/* note\n   more */\nx:=1\n// name := ``\n//\n//  it''s\n//\nfmt.Println(x)\n/*\n\ta\n\n\t\tb\n*/\nx++",
			"%%\n/* note\n   more */\nx := 1\n// name := ``\n//\n//  it''s\n//\nfmt.Println(x)\n/*\n\ta\n\n\t\tb\n*/\nx++"},
		{"a script", "%%bash\nx=1  \n", "%%bash\nx=1  \n"},
		{"nothing", " \n", ""},
	} {
		for _, source := range []string{c.source, c.want} {
			if got, err := program.Format(source); got != c.want || err != nil {
				t.Errorf("%s: %q becomes\n%q (%v), want\n%q", c.name, source, got, err, c.want)
			}
		}
	}
}

func TestFormatNamesASyntaxError(t *testing.T) {
	for source, want := range map[string]string{
		"!ls\nvar x = )":                     "Line 2: expected operand, found ')'.",
		"var x  = 1\n%%\n\nprintln('ab')":    "Line 4: illegal rune literal. Put a string in double quotes",
		"%%\nprintln( 1 )\n}\nfunc f() {":    "} too many",
		"var x = 1\npackage main\nvar y = 2": "starts in line 1",
	} {
		if got, err := program.Format(source); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q becomes %q with the error %v, want %q", source, got, err, want)
		}
	}
}

// The test strips the indentation from this package's files, and compares the result with
// what go/format makes of them: once as declarations, and once for each function's body.
func TestFormatAgreesWithGofmt(t *testing.T) {
	paths, _ := filepath.Glob("*.go")
	indentation, body := regexp.MustCompile(`(?m)^\t+`), regexp.MustCompile(`(?ms)^func [^\n]*\{\n(.*?)\n\}$`)
	bodies := 0
	for _, path := range paths {
		data, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if strings.HasSuffix(path, "_test.go") { // their raw strings contain functions
			continue
		}
		_, declarations, _ := strings.Cut(indentation.ReplaceAllString(string(data), ""), "package program\n")
		file, err := format.Source([]byte("package p\n" + declarations))
		if err != nil {
			t.Fatal(err)
		}
		want := strings.TrimSpace(strings.TrimPrefix(string(file), "package p"))
		if got, err := program.Format(declarations); got != want {
			t.Errorf("%s becomes (%v)\n%s", path, err, got)
		}
		for _, m := range body.FindAllStringSubmatch(want, -1) {
			bodies++
			want := "%%\n" + regexp.MustCompile(`(?m)^\t`).ReplaceAllString(m[1], "")
			if got, err := program.Format(indentation.ReplaceAllString(want, "")); got != want {
				t.Errorf("%s: got (%v)\n%s\nwant\n%s", path, err, got, want)
			}
		}
	}
	if bodies < 100 {
		t.Errorf("only %d functions were compared", bodies)
	}
}
