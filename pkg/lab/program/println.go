package program

import (
	"bytes"
	"fmt"
	"go/parser"
	"go/token"
)

// capturable makes the built-in functions print and println of a check cell write to
// os.Stdout, where the check captures what a run prints. The runtime's own versions
// write to the process's standard error, and would bury the card.
func capturable(source []byte) []byte {
	if !bytes.Contains(source, []byte("print")) {
		return source
	}
	file, err := parser.ParseFile(token.NewFileSet(), "notebook", source, 0)
	if err != nil {
		return source // the compiler reports it
	}
	used := map[string]bool{}
	for _, id := range file.Unresolved {
		used[id.Name] = true
	}
	if !used["print"] && !used["println"] {
		return source
	}
	source = bytes.Replace(source, []byte("package main"), []byte(`package main; import faultlineFmt "fmt"`), 1)
	for _, f := range [][2]string{{"print", "Print"}, {"println", "Println"}} {
		if used[f[0]] {
			source = fmt.Appendf(source, "\n//line prints:1\nfunc %s(values ...any) { faultlineFmt.%s(values...) }\n", f[0], f[1])
		}
	}
	return source
}
