package toolchain

import "testing"

func TestWhichVersionANameImports(t *testing.T) {
	d := Directory{Standard: []string{"encoding/json/v2", "encoding/json", "crypto/rand"}}
	for name, want := range map[string]string{"json": "encoding/json", "rand": "math/rand/v2"} {
		if got := d.Named(name); got[0] != want {
			t.Errorf("%s is %q, want %s first", name, got, want)
		}
	}
}
