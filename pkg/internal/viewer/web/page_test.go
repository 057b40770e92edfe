package web

import (
	"bytes"
	"regexp"
	"strings"
	"testing"
)

// TestPageStandsAlone: a page names nothing outside itself, has the picture in
// it, and takes no text for markup.
func TestPageStandsAlone(t *testing.T) {
	const evil, svg = `</script><script>alert(1)</script><!-- & "quoted"`, `<svg xmlns="http://www.w3.org/2000/svg"></svg>`
	var out bytes.Buffer
	if err := Page(&out, Document{Title: evil, Text: evil, SVG: []byte(svg), Below: "<table></table>"}); err != nil {
		t.Fatal(err)
	}
	got := out.String()
	if strings.Contains(got, "<script>alert") {
		t.Error("a text became a script")
	}
	for _, want := range []string{"showPicture", ".faultline-picture", svg, "<table></table>", "default-src 'none'"} {
		if !strings.Contains(got, want) {
			t.Errorf("the page has no %s", want)
		}
	}
	if found := regexp.MustCompile(`(?i)(src|href)\s*=\s*["']?(https?:)?//`).FindString(got); found != "" {
		t.Errorf("the page asks for %s", found)
	}
	if n := strings.Count(got, "<script"); n != strings.Count(got, "</script>") {
		t.Errorf("%d scripts begin, %d end", n, strings.Count(got, "</script>"))
	}
	if err := Page(&out, Document{SVG: []byte(svg)}); err == nil || !strings.Contains(err.Error(), "has no title") {
		t.Errorf("without a title the error is %v", err)
	}
}
