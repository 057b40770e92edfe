package saved

import (
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

var encodings = map[string]encoding.Encoding{
	"UTF-8":              unicode.UTF8,
	"UTF-8 with a mark":  unicode.UTF8BOM,
	"UTF-16":             unicode.UTF16(unicode.LittleEndian, unicode.UseBOM),
	"UTF-16, big-endian": unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
	"Windows-1252":       charmap.Windows1252,
}

func encode(t *testing.T, e encoding.Encoding, text string) []byte {
	t.Helper()
	data, err := e.NewEncoder().Bytes([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func TestOneAccentSurvivesAnywhere(t *testing.T) {
	for name, e := range encodings {
		for _, student := range []string{"Weiß", "Zoë", "O’Neil", "Žižek", "Ødegård"} {
			for _, rows := range []int{0, 1, 2000} {
				want := "id,name\n" + strings.Repeat("1,Ann Lee\n", rows) + "2," + student
				text, guessed := Text(encode(t, e, want))
				if string(text) != want || guessed != (e == charmap.Windows1252) {
					t.Errorf("%s after %d rows in %s: %q, guessed: %v", student, rows, name, text[len(text)-8:], guessed)
				}
			}
		}
	}
}

func TestUTF8IsNeverChanged(t *testing.T) {
	part := rapid.OneOf(rapid.String(), rapid.Just("<meta charset=koi8-r>"), rapid.Just(strings.Repeat("é→𝄞", 113)))
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		file := strings.Join(rapid.SliceOf(part).Draw(t, "parts"), "")
		if text, guessed := Text([]byte(file)); string(text) != strings.TrimPrefix(file, "\ufeff") || guessed {
			t.Errorf("%q became %q, guessed: %v", file, text, guessed)
		}
	})
}

func TestOnlyNotebooksAreDecoded(t *testing.T) {
	const notebook = "\n {\"cells\": [\"ä\"]}"
	for name, e := range encodings {
		if got := Notebook(encode(t, e, notebook)); string(got) != notebook {
			t.Errorf("a notebook in %s became %q", name, got)
		}
	}
	const picture = "\x89PNG\xff{"
	if got := Notebook([]byte(picture)); string(got) != picture {
		t.Errorf("a picture became %q", got)
	}
}
