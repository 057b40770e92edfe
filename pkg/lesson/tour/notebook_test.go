package tour

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"

	"github.com/faultline-go/faultline/pkg/internal/testkit/committed"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
	"github.com/faultline-go/faultline/pkg/lab/program"
	"github.com/faultline-go/faultline/pkg/lab/toolchain"
)

// These are the IDs of the notebook's cells.
const (
	doubleSpendCell   cell = "double-spend"
	timestampsCell    cell = "timestamps"
	oneComputerCell   cell = "one-computer"
	retriesCell       cell = "retries"
	twoGeneralsCell   cell = "two-generals"
	backupCell        cell = "backup"
	raftCell          cell = "raft"
	capCell           cell = "cap"
	whoLiesCell       cell = "who-lies"
	twoThirdsCell     cell = "two-thirds"
	timeoutsCell      cell = "timeouts"
	proofOfWorkCell   cell = "proof-of-work"
	longestChainCell  cell = "longest-chain"
	confirmationsCell cell = "confirmations"
	latencyCell       cell = "latency"
)

const root = "../../.."

// cellPackages are those of our packages that the cells use. Compiling all that
// any notebook may import would take minutes before set-up.
var cellPackages = strings.Fields(`sim nb lesson lesson/tour consensus
	consensus/nakamoto consensus/paxos consensus/pbft consensus/raft consensus/tendermint`)

// buildDir is a temporary folder that lasts for all tests.
var buildDir string

// notebookProgram returns the path of a program that runs the cell that cellVariable names.
// The cells share one program, because linking takes much longer than playing a scene.
var notebookProgram = sync.OnceValues(func() (string, error) {
	n, err := notebook.Read(committed.Lesson("00-blockchain-tour.ipynb"))
	if err != nil {
		return "", err
	}
	packages, err := openToolchain()
	if err != nil {
		return "", err
	}
	book := program.Book{Packages: packages}
	outcome := book.Run(program.Run{Number: 1, Source: joinCells(n.CodeCells())})
	if len(outcome.Problems) > 0 {
		return "", fmt.Errorf("the tour's cells do not compile together, with only cellPackages:\n%s",
			program.Report(1, outcome.Problems))
	}
	path := filepath.Join(buildDir, "cells")
	if err := os.WriteFile(path+".go", outcome.File, 0o644); err != nil {
		return "", err
	}
	build := exec.Command("go", "build", toolchain.Tags, "-ldflags=-s -w", "-o", path, path+".go")
	if output, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("the tour's cells cannot be built: %w\n%s", err, output)
	}
	return path, nil
})

func openToolchain() (*toolchain.Toolchain, error) {
	var paths []string
	for _, name := range cellPackages {
		paths = append(paths, "github.com/faultline-go/faultline/pkg/"+name)
	}
	return toolchain.Open(context.Background(), toolchain.Options{
		Go: "go", Root: root, Index: filepath.Join(buildDir, "packages.json"),
		Packages: func(context.Context) ([]string, error) { return paths, nil },
	})
}

// joinCells returns one cell that has the declarations of all, and runs the statements of one.
func joinCells(cells []*notebook.Cell) string {
	var declarations, cases strings.Builder
	for _, c := range cells {
		above, below, _ := strings.Cut("\n"+c.Source, "\n%%\n")
		fmt.Fprintln(&declarations, above)
		fmt.Fprintf(&cases, "case %q:\n%s\n", c.ID, below)
	}
	const joined = `%s
%%%%
switch os.Getenv(%q) {
%sdefault:
	panic("the notebook has no cell with this ID")
}`
	return fmt.Sprintf(joined, &declarations, cellVariable, &cases)
}
