//go:build full

package unixonly

import (
	"os"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"
)

// Go does not compile a package whose imports have failed, so only the other packages' errors are shown.
func TestTheOnlyErrorOnWindowsIsTheExplanation(t *testing.T) {
	all, err := packages.Load(&packages.Config{
		Mode:  packages.LoadAllSyntax &^ packages.NeedTypesInfo,
		Dir:   "../../../..",
		Env:   append(os.Environ(), "GOOS=windows", "CGO_ENABLED=0"),
		Tests: true,
	}, "./...")
	if err != nil {
		t.Fatal(err)
	}
	var shown []string
	packages.Visit(all, nil, func(p *packages.Package) {
		for _, imported := range p.Imports {
			if imported.IllTyped {
				return
			}
		}
		for _, err := range p.Errors {
			shown = append(shown, err.Error())
		}
	})
	if len(shown) != 1 || !strings.Contains(shown[0], "WSL_2") {
		t.Errorf("the errors are:\n%s", strings.Join(shown, "\n"))
	}
}
