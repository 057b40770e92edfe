package git

import (
	"strings"
	"testing"
)

func TestOutputErrorsAndLimit(t *testing.T) {
	dir, content := t.TempDir(), strings.Repeat("x", 2<<20)
	if _, err := Output(dir, "init"); err != nil {
		t.Fatal(err)
	}
	hash, err := Runner{Dir: dir, Input: strings.NewReader(content)}.Output("hash-object", "-w", "--stdin")
	if err != nil {
		t.Fatal(err)
	}
	show := []string{"cat-file", "blob", strings.TrimSpace(string(hash))}
	if out, err := (Runner{Dir: dir, Limit: 2 << 20}).Output(show...); err != nil || string(out) != content {
		t.Errorf("within the limit: %d bytes (%v)", len(out), err)
	}
	if out, err := (Runner{Dir: dir, Limit: 1 << 20}).Output(show...); out != nil || err == nil || err.Error() != "it is larger than 1 MB" {
		t.Errorf("beyond the limit: %d bytes (%v)", len(out), err)
	}
	if _, err := Output(dir, "cat-file", "blob", "nothing"); err == nil || !strings.Contains(err.Error(), "nothing") {
		t.Errorf("the error lacks git's message: %v", err)
	}
}
