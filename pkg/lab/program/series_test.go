package program

import (
	"fmt"
	"testing"
)

func TestOnlyThePartsOfASeriesMayImportItsPackage(t *testing.T) {
	for _, c := range []struct {
		exercise, imported string
		allowed            bool
	}{
		{"/coin/fullnode", "/coin", true},
		{"/coin/fullnode", "/coin/fullnode", true},
		{"/coin/fullnode", "/coin/ledger", false},
		{"/coin/wallet", "/coin/finale", false},
		{"/coin/fullnode", "/coin/internal/script", false},
		{"/coin/fullnode", "", false},
		{"/lightclient", "/coin", false},
		{"/lightclient", "", false},
	} {
		code := fmt.Appendf(nil, "package main\nimport _ %q", exercisePackage+c.imported)
		if refusal := Inspect(code, exercisePackage+c.exercise); (refusal == "") != c.allowed {
			t.Errorf("%s imports exercise%s, and the refusal is %q", c.exercise, c.imported, refusal)
		}
	}
}
