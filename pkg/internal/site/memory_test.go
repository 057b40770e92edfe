package site

import "testing"

func TestImportMemory(t *testing.T) {
	const header, noImports, memory, rest = "\x00asm\x01\x00\x00\x00", "\x02\x01\x00", "\x05\x03\x01\x00\x01", "\x06\x01\x00"
	got, err := importMemory([]byte(header + noImports + memory + rest))
	if want := header + "\x02\x10\x01\x04gojs\x06memory\x02\x00\x00" + rest; string(got) != want {
		t.Errorf("got %q (%v), want %q", got, err, want)
	}
	for _, module := range []string{"", header + memory, header + noImports + rest} {
		if _, err := importMemory([]byte(module)); err == nil {
			t.Errorf("%q was accepted", module)
		}
	}
}
