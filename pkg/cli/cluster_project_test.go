//go:build !windows

package cli

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/exercise/coin/fullnode"
	"github.com/faultline-go/faultline/pkg/internal/course/version"
	"github.com/faultline-go/faultline/pkg/internal/grading/verdict"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
)

// nodeNotebook writes a notebook of 20b that holds a version of the solution.
func nodeNotebook(t *testing.T, v version.Version) (path string) {
	t.Helper()
	n, err := notebook.Read("../../solutions/20b-full-node.ipynb")
	if err != nil {
		t.Fatal(err)
	}
	refreshCopies(n, "../../solutions")
	source, err := verdict.Extract(n, fullnode.Exercise)
	if err != nil {
		t.Fatal(err)
	}
	n.Cells = n.CodeCells()[:1]
	clear(n.Cells[0].Metadata)
	if n.Cells[0].Source, err = v.Apply(version.Plain(source.Code)); err != nil {
		t.Fatal(err)
	}
	path = filepath.Join(t.TempDir(), v.Name+".ipynb")
	if err := n.Write(path); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestClusterMentionsTheNotebookOfThisFolder(t *testing.T) {
	const file = "20b-full-node.ipynb"
	here, clone := t.TempDir(), t.TempDir()
	t.Chdir(here)
	clones := work{fullnode.Exercise, filepath.Join(clone, file)}
	if note := overlookedNotebook("20b", clones); note != "" {
		t.Errorf("an empty folder gets the note %q", note)
	}
	for _, path := range []string{file, clones.path} {
		if err := os.WriteFile(path, nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if note := overlookedNotebook("20b", clones); !strings.HasSuffix(note, " cluster "+file+"\n") {
		t.Errorf("the note is %q", note)
	}
	own := work{fullnode.Exercise, filepath.Join(here, file)}
	if note := overlookedNotebook(clones.path, clones) + overlookedNotebook("20b", own); note != "" {
		t.Errorf("a path, or a name that leads to this folder, gets the note %q", note)
	}
}

// Three different right nodes run beside one that doubles its reward and has the most work.
func TestMixedBlockchain(t *testing.T) {
	sample.Slow(t)
	versions, err := version.Read("../exercise/coin/fullnode/_versions")
	if err != nil {
		t.Fatal(err)
	}
	independent, err := os.ReadFile("../exercise/coin/_versions/independent-node.txt")
	if err != nil {
		t.Fatal(err)
	}
	notebooks := []string{
		"../../solutions/20b-full-node.ipynb",
		nodeNotebook(t, version.Version{Name: "independent", Program: string(independent)}),
		nodeNotebook(t, versions[slices.IndexFunc(versions, func(v version.Version) bool { return v.Name == "right-relays-all" })]),
	}
	notebooks = append(notebooks, nodeNotebook(t, version.Version{Name: "cheat", Edits: []version.Edit{
		{Old: "Reward: coin.Subsidy", New: "Reward: 2 * coin.Subsidy"},
		{Old: "b.Reward == coin.Subsidy+fees", New: "b.Reward >= coin.Subsidy+fees"},
	}}))

	mine := func(id, blocks int) string {
		return strings.Repeat(fmt.Sprintf("send %d MineNow{}\nwait n%[1]d output: mined\n", id), blocks)
	}
	script := "send all HashRate(0)\npay Ann shop 10 at 1\n" +
		"send 1 HashRate(100000)\nwait ), Ann pays shop 10\nsend 1 HashRate(0)\n" + mine(3, 20) +
		"partition 2\npay Eve shop 90 at 2\npay Eve Ben 90 at 1\n" + mine(2, 1) + mine(1, 4) +
		"kill 1\n" + mine(0, 5) + "heal\nrestart 1\n"

	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	in, commands := io.Pipe()
	printed, out := io.Pipe()
	cmd := newCluster()
	cmd.SetArgs(notebooks)
	cmd.SetIn(in)
	cmd.SetOut(out)
	cmd.SetErr(out)
	go func() { out.CloseWithError(cmd.ExecuteContext(ctx)) }()
	go func() {
		for _, err := io.WriteString(commands, script); err == nil; time.Sleep(200 * time.Millisecond) {
			_, err = io.WriteString(commands, "balance Ann Ben Eve shop n3\n")
		}
	}()
	defer in.Close()

	reply := regexp.MustCompile(`n(\d) output: (after block .*);`)
	var log strings.Builder
	balances := map[string]string{}
	const want = "Ann 89, Ben 190, Eve 9, shop 10, n3 0"
	agreed := false
	for lines := bufio.NewScanner(printed); lines.Scan(); {
		fmt.Fprintln(&log, lines.Text())
		if m := reply.FindStringSubmatch(lines.Text()); m != nil && !agreed {
			balances[m[1]] = m[2]
			if agreed = m[1] == "3" && balances["0"] == balances["1"] && balances["0"] == balances["2"] && strings.HasSuffix(balances["0"], want); agreed {
				cancel()
			}
		}
	}
	reverted := strings.Contains(log.String(), `n2 output: a reorganisation has undone "Eve pays shop 90"`)
	rejected := regexp.MustCompile(`n0 output: rejected the block \w+ from n3`).MatchString(log.String())
	if !agreed || !reverted || !rejected || strings.Contains(log.String(), "error:") || strings.HasSuffix(balances["3"], "n3 0") {
		t.Errorf("the honest nodes should agree on %q after a reorganisation, and only the cheat should count its rewards:\n%.6000s", want, &log)
	}
}

func TestClusterRunsTheWallets(t *testing.T) {
	sample.Slow(t)
	out := clusterSession(t, "pay Ann shop 10\nsend 0 HashRate(100000)\nwait n4 output: \"Ann pays shop 10\" has\npay Ann Ben 95\n", "../../solutions/20c-wallet.ipynb")
	if strings.Contains(out, "error:") || !strings.Contains(out, "Ann has 89 after all waiting payments") {
		t.Errorf("the shop's wallet should confirm the payment, and Ann's should refuse an overdraft:\n%s", out)
	}
}
