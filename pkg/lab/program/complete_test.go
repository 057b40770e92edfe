package program_test

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/lab/program"
)

// atCursor takes the mark ‸ out of a cell, and says where it was.
func atCursor(cell string) (source string, cursor int) {
	before, after, _ := strings.Cut(cell, "‸")
	return before + after, len(before)
}

const drafted = "type shelf struct{ Books, dust int }\n\nfunc (s *shelf) Clean() {}\n\ntype room struct {\n\tshelf\n\tdoor bool\n}\n"

func TestComplete(t *testing.T) {
	book := program.Book{Packages: packages(t)}
	book.Run(program.Run{ID: "a", Number: 1, Source: drafted})
	for cell, want := range map[string]string{
		"%%\nstrings.TrimS‸":                                   "TrimSpace TrimSuffix",
		"%%\nfmt.Println(strings.trims‸":                       "TrimSpace TrimSuffix",
		"%%\nstrings.Joi‸n(nil, \"\")":                         "Join",
		"%%\nvar r room\nr.‸":                                  "Books Clean door dust shelf",
		"func (r *room) enter() {\n\tif r.door {\n\t\tr.d‸\n":  "door dust",
		"%%\nvar r room\nif r.door {\n\tr.d‸\n}\nfmt.Println(": "door dust",
		"%%\nr := []room{{}}\nr[0].shelf.B‸":                   "Books",
		"%%\nr := room{do‸":                                    "doc door",
		"%%\nr := &room{\n\tdo‸\n}":                            "doc door",
		"%%\nclosed := 1\nclo‸":                                "close closed",
		"%%\nfor i := ran‸":                                    "rand range",
		"package ma‸":                                          "",
		"!ls no‸":                                              "",
		"%%\nnosuch.‸":                                         "",
		"%%\nsort.‸\nvar x strings.Builder":                    "Find Float64Slice Float64s",
	} {
		source, cursor := atCursor(cell)
		names, from := book.Complete("b", source, cursor)
		if got := strings.Join(names, " "); got != want && (len(want) < 24 || !strings.HasPrefix(got, want)) || strings.ContainsAny(source[from:cursor], ". \n") {
			t.Errorf("%q: %q in place of %q, want %s", cell, got, source[from:cursor], want)
		}
	}
}

func TestExplain(t *testing.T) {
	book := program.Book{Packages: packages(t)}
	book.Run(program.Run{ID: "a", Number: 1, Source: drafted})
	for cell, want := range map[string][]string{
		"%%\nstrings.Trim‸Space(\"\")":                        {"func strings.TrimSpace(s string) string", "removed"},
		"%%\nstrings.Repeat(\"a\", ‸":                         {"func strings.Repeat(s string, count int) string", "copies"},
		"%%\nvar b strings.Buil‸der":                          {"type Builder struct", "A Builder is used"},
		"%%\nlist := app‸end([]int{}, 1)":                     {"append", "end of a slice"},
		"%%\nstr‸ings.ToUpper(\"\")":                          {"package strings", "simple functions"},
		"// clean it\nfunc tidy() {}\n\nfunc x() { ti‸dy() }": {"func main.tidy()", "clean it"},
		"%%\nvar r room\nr.do‸or":                             {"field door bool"},
		"%%\nnosuch‸word":                                     nil,
		"%%\n‸":                                               nil,
	} {
		source, cursor := atCursor(cell)
		got := book.Explain("b", source, cursor)
		if want == nil && got != "" {
			t.Errorf("%q: %q, want nothing", cell, got)
		}
		for _, part := range want {
			if !strings.Contains(got, part) {
				t.Errorf("%q: %.300q does not say %q", cell, got, part)
			}
		}
	}
}
