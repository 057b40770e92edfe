//go:build browser

package labtest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

const textCell = `%%
payment := nb.Text("payment", "Ann pays Ben 20")
digest := fmt.Sprintf("%x", sha256.Sum256([]byte(payment)))
nb.Show(chart.HashChain(chart.Spec{}, "00", chart.ChainBlock{Content: payment, Field: "payment", Hash: digest}))
fmt.Printf("typed %q\n", payment)
fmt.Printf("read %q\n", nb.Text("file", "one\ntwo"))
key := ed25519.NewKeyFromSeed(make([]byte, 32))
fmt.Println("signed:", ed25519.Verify(key.Public().(ed25519.PublicKey), nil, ed25519.Sign(key, nil)))`

func TestTextFields(t *testing.T) {
	sample.Slow(t)
	bothKernels(t, func(t *testing.T, lab *Lab, open func(cells ...string) *Page) {
		page := open(textCell)
		page.Run(0)
		page.cellSays(0, "signed: true")
		field := inCell(0, ".faultline-fields input")
		lab.click("the field in the picture", field)
		page.press("End", "Backspace")
		page.cellSays(0, `typed "Ann pays Ben 2"`)
		lab.hands().Type(" <b>add</b>") // outside a field, these letters would add and delete cells
		page.cellSays(0, `typed "Ann pays Ben 2 <b>add</b>"`)
		if !evaluate[bool](page, fmt.Sprintf(`document.activeElement === %s && panel.content.widgets.length === 1 && !%s`, field, inCell(0, ".jp-OutputArea b"))) {
			t.Error("typing has moved the focus, changed the notebook, or been taken for HTML")
		}
		if evaluate[bool](page, inCell(0, `.faultline-control input[type="text"]`)+`.checkVisibility()`) {
			t.Error("the control is shown outside the picture as well")
		}

		upload := func(content string) {
			path := filepath.Join(t.TempDir(), "file.txt")
			if err := os.WriteFile(path, []byte(content), 0o644); err != nil {
				t.Fatal(err)
			}
			lab.hands().Upload(path, func() { lab.click("Open a file", inCell(0, ".faultline-control > button")) })
		}
		upload("\xff\xfea\x00\r\x00\n\x00\xe9\x00") // UTF-16
		page.cellSays(0, `read "a\né"`)
		page.cellSays(0, `typed "Ann pays Ben 2 <b>add</b>"`)
		upload(strings.Repeat("0", 200_000))
		page.cellSays(0, "at most 110,000 characters")
		page.accessible(".faultline-control, .faultline-fields")
		page.Screenshot("text-fields")
	})
}
