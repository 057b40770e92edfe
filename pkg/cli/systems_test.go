package cli

import (
	"os"
	"testing"

	"golang.org/x/tools/go/packages"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestOtherSystems checks the types of the program and of the packages for
// simulations, with their tests, for systems on which the tests do not run. It
// finds undefined names and overflowing constants as a build does, in a tenth
// of the time.
func TestOtherSystems(t *testing.T) {
	sample.Slow(t)
	systems := [][2]string{{"windows", "amd64"}} // Windows has its own list of verbs, which is easy to forget
	if sample.All() {
		systems = append(systems, [2]string{"darwin", "arm64"}, [2]string{"linux", "386"})
	}
	for _, system := range systems {
		t.Run(system[0]+"/"+system[1], func(t *testing.T) {
			config := &packages.Config{
				Mode:  packages.LoadAllSyntax &^ packages.NeedTypesInfo,
				Env:   append(os.Environ(), "GOOS="+system[0], "GOARCH="+system[1], "CGO_ENABLED=0"),
				Tests: true,
			}
			found, err := packages.Load(config, module, module+"/pkg/cli", module+"/pkg/sim", module+"/pkg/explore", module+"/pkg/check", module+"/pkg/chart")
			if err != nil {
				t.Fatal(err)
			}
			packages.Visit(found, nil, func(p *packages.Package) {
				for _, err := range p.Errors {
					t.Error(err)
				}
			})
		})
	}
}
