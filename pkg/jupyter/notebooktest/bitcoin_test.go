package notebooktest

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/notebook"
)

// bitcoinMain follows the rules of notebook 13.2. It checks a file of headers, the same
// file with each header damaged or missing in turn, and every Merkle proof of some blocks.
const bitcoinMain = `
func main() {
	file, _ := os.ReadFile(os.Args[1])
	fmt.Println(checkFile(file))
	lines := strings.Fields(string(file))
	for i := 1; i < len(lines)-1; i++ {
		damaged := slices.Clone(lines)
		damaged[i] = damaged[i][:152] + "00000000"
		for rule, bad := range map[string][]string{"hash above": damaged, "broken link": slices.Delete(slices.Clone(lines), i, i+1)} {
			if got := checkFile([]byte(strings.Join(bad, "\n"))); !strings.HasPrefix(got, fmt.Sprintf("Rejected: line %d: %s", i+1, rule)) {
				panic(got)
			}
		}
	}
	for _, name := range os.Args[2:] {
		file, _ := os.ReadFile(name)
		lines := strings.Fields(string(file))
		headers, _ := bitcoin.ReadHeaders([]byte(lines[0]))
		var ids []bitcoin.Hash
		for _, line := range lines[1:] {
			id, _ := bitcoin.ParseHash(line)
			ids = append(ids, id)
		}
		for i, id := range ids {
			_, proof := merkleProof(ids, i)
			if root := headers[0].Header.MerkleRoot; climb(id, i, proof)[len(proof)] != root || climb(hash(id[:]), i, proof)[len(proof)] == root {
				panic(fmt.Sprint(name, ": transaction ", i))
			}
		}
		fmt.Println(checkFile([]byte(lines[0])), "Proofs:", len(ids))
	}
}
`

// The cells of notebook 13.2 accept real Bitcoin data and reject damaged copies of it.
// FAULTLINE_BITCOIN names a folder with headers-1-255.hex, and with block-170.txt and
// block-277647.txt, which hold a header and then the block's transaction IDs.
func TestNotebookRulesOnBitcoinData(t *testing.T) {
	folder := os.Getenv("FAULTLINE_BITCOIN")
	if folder == "" {
		t.Skip("set FAULTLINE_BITCOIN to a folder of Bitcoin data")
	}
	n, err := notebook.Read(filepath.Join("..", "..", "..", "notebooks", "13.2-inside-a-block.ipynb"))
	if err != nil {
		t.Fatal(err)
	}
	source := `package main
import ("crypto/sha256"; "errors"; "fmt"; "os"; "slices"; "strings"; "github.com/faultline-go/faultline/pkg/lesson/bitcoin")
`
	for _, cell := range n.Cells {
		if slices.Contains([]string{"hash", "rules", "merkle", "climb-code", "origin-code", "check-file-code"}, cell.ID) {
			declarations, _, _ := strings.Cut(cell.Source, "%%\n")
			source += declarations + "\n"
		}
	}
	main := filepath.Join(t.TempDir(), "main.go")
	if err := os.WriteFile(main, []byte(source+bitcoinMain), 0o644); err != nil {
		t.Fatal(err)
	}
	in := func(name string) string { return filepath.Join(folder, name) }
	out, err := exec.CommandContext(t.Context(), "go", "run", main, in("headers-1-255.hex"), in("block-170.txt"), in("block-277647.txt")).CombinedOutput()
	t.Logf("%s", out)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"Valid headers: 255,", "genesis block", "Proofs: 2\n", "0000000000000000054a714e", "b1e052a8. Proofs: 213\n"} {
		if !strings.Contains(string(out), want) {
			t.Errorf("the output lacks %q", want)
		}
	}
}
