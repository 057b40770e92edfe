package notebooktest

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/committed"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/lab/notebook"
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

// The headers of Bitcoin's blocks 1 to 3, and the header and the transaction IDs of block 170.
const (
	firstHeaders = "010000006fe28c0ab6f1b372c1a6a246ae63f74f931e8365e15a089c68d6190000000000982051fd" +
		"1e4ba744bbbe680e1fee14677ba1a3c3540bf7b1cdb606e857233e0e61bc6649ffff001d01e36299\n" +
		"010000004860eb18bf1b1620e37e9490fc8a427514416fd75159ab86688e9a8300000000d5fdcc54" +
		"1e25de1c7a5addedf24858b8bb665c9f36ef744ee42c316022c90f9bb0bc6649ffff001d08d2bd61\n" +
		"01000000bddd99ccfda39da1b108ce1a5d70038d0a967bacb68b6b63065f626a0000000044f67222" +
		"6090d85db9a9f2fbfe5f0f9609b387af7be5b7fbb7a1767c831c9e995dbe6649ffff001d05e0ed6d\n"
	block170 = "0100000055bd840a78798ad0da853f68974f3d183e2bd1db6a842c1feecf222a00000000ff104ccb" +
		"05421ab93e63f8c3ce5c2c2e9dbb37de2764b3a3175c8166562cac7d51b96a49ffff001d283e9e70\n" +
		"b1fea52486ce0c62bb442b530a3f0132b826c74e473d1f2c220bfa78111c5082\n" +
		"f4184fc596403b9d638783cf57adfe4c75c605f6356fbc91338530e9831e9e16\n"
)

// bitcoinData returns a file of headers and files of blocks, and what the rules must say about them.
// FAULTLINE_BITCOIN may name a folder with more data: headers-1-255.hex, and block-277647.txt,
// which holds a header and then the block's transaction IDs.
func bitcoinData(t *testing.T) (files, want []string) {
	if folder := os.Getenv("FAULTLINE_BITCOIN"); folder != "" {
		files = []string{filepath.Join(folder, "headers-1-255.hex"), filepath.Join(folder, "block-277647.txt")}
		return files, []string{"Valid headers: 255,", "0000000000000000054a714e", "b1e052a8. Proofs: 213\n"}
	}
	for _, text := range []string{firstHeaders, block170} {
		path := filepath.Join(t.TempDir(), "data.txt")
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		files = append(files, path)
	}
	return files, []string{"Valid headers: 3,", "genesis block", "Proofs: 2\n"}
}

// The cells of notebook 13.2 accept real Bitcoin data and reject damaged copies of it.
func TestNotebookRulesOnBitcoinData(t *testing.T) {
	sample.Slow(t)
	files, wanted := bitcoinData(t)
	n, err := notebook.Read(committed.Lesson("13.2-inside-a-block.ipynb"))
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
	out, err := exec.CommandContext(t.Context(), "go", "run", main, files[0], files[1]).CombinedOutput()
	t.Logf("%s", out)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range wanted {
		if !strings.Contains(string(out), want) {
			t.Errorf("the output lacks %q", want)
		}
	}
}
