package site

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/site/prebuilt"
	"github.com/faultline-go/faultline/pkg/lab/setup"
)

func TestAnArchiveIsSplitAfterItsExportData(t *testing.T) {
	member := func(name, body string) string { return fmt.Sprintf("%-48s%-10d`\n%s", name, len(body), body) }
	const magic = "!<arch>\n"
	first, second := member("__.PKGDEF", "odd")+"\x00", member("_go_.o", "code")
	export, objects, err := splitArchive([]byte(magic + first + second))
	if string(export) != magic+first || string(objects) != magic+second {
		t.Errorf("got %q and %q (%v)", export, objects, err)
	}
	for _, bad := range []string{"", magic + second, magic + first[:61]} {
		if _, _, err := splitArchive([]byte(bad)); err == nil {
			t.Errorf("%q is accepted", bad)
		}
	}
}

// columns.test.js restores the same bytes.
func TestTablesAreStoredByColumns(t *testing.T) {
	got, err := byColumns([]byte{10, 1, 200, 2, 200, 3, 5, 7}, []table{{Start: 1, Rows: 3, Width: 2}})
	if want := append([]byte(`[{"Start":1,"Rows":3,"Width":2}]`+"\n"), 10, 1, 1, 1, 200, 0, 61, 7); !bytes.Equal(got, want) {
		t.Errorf("got %q (%v), want %q", got, err, want)
	}
}

// A later Go may change its compiler without notice, and the site would then grow by 2 MB.
func TestTheEditsFitThisGo(t *testing.T) {
	goroot, err := prebuilt.Go(t.Context(), setup.Home{Root: "../../.."}, "env", "GOROOT")
	if err != nil {
		t.Fatal(err)
	}
	for _, edit := range wasmOnly {
		if source, err := os.ReadFile(filepath.Join(goroot, "src", "cmd", edit.file)); !strings.Contains(string(source), edit.old) {
			t.Errorf("%s lacks %q (%v): adapt wasmOnly", edit.file, edit.old, err)
		}
	}
}
