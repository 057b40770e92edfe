// Command faultline is a laboratory for distributed systems: it opens the
// notebooks, runs experiments, grades exercises. See pkg/cli for its verbs.
package main

import (
	"embed"
	"os"

	"github.com/faultline-go/faultline/pkg/cli"
)

// sources is what the program needs to work without a clone, since cells and submissions
// are compiled against our packages. Go leaves out folders whose names begin with an
// underscore, so whatever gives away a solution belongs in an exercise's _versions.
// The patterns for the lessons also match Jupyter's copies, which are not unpacked. The lessons'
// pictures are in pkg, where release has packed them.
// The pattern for the manual matches learn, library, pictures and reference, and still
// matches in a hand-out that has no pictures.
//
//go:embed LICENSE README.md go.mod go.sum main.go requirements.txt pkg
//go:embed docs/README.md docs/[lpr]*
//go:embed notebooks/[0-9][0-9][._\-]*[0-9A-Za-z].ipynb notebooks/further/[0-9][0-9][._\-]*[0-9A-Za-z].ipynb
var sources embed.FS

func main() {
	os.Exit(cli.MainWithSources(sources, os.Args[1:], os.Stdout, os.Stderr))
}
