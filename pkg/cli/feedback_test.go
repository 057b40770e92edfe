//go:build !windows

package cli

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestFeedback writes pages, then gives points by hand and writes them again.
func TestFeedback(t *testing.T) {
	sample.Slow(t)
	dir := filepath.Join(t.TempDir(), "new", "pages")
	args := []string{"grade", submission(t, "right", false), submission(t, "nosync", true), "--feedback", dir, "--csv"}
	run := func(code int, stdout, stderr string) {
		t.Helper()
		var out, said bytes.Buffer
		if got := Main(args, &out, &said); got != code || !strings.Contains(out.String(), stdout) || !strings.Contains(said.String(), stderr) {
			t.Fatalf("exit %d\n%s%s", got, &out, &said)
		}
	}
	read := func(name string, parts ...string) string {
		t.Helper()
		data, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		for _, part := range parts {
			if !strings.Contains(string(data), part) {
				t.Errorf("%s lacks %q", name, part)
			}
		}
		return string(data)
	}
	run(1, ",nosync,,,,75,0,75,100,", "feedback: ")
	read("students/nosync.html", "75 of 100 points", "Sync the disk before you send the reply.", "<svg ")
	read("class.html", `<a href="students/right.html">right</a>`, "Similar submissions")

	table := filepath.Join(dir, "by-hand.csv")
	given := strings.Replace(read("by-hand.csv"), "nosync,03a-exactly-once,,", "nosync,03a,100,Well argued.", 1)
	if err := os.WriteFile(table, []byte(given), 0o644); err != nil {
		t.Fatal(err)
	}
	run(0, ",nosync,,,,100,0,100,100,", "")
	read("students/nosync.html", "100 of 100 points.</b> Given by hand; the checks gave 75.", "Well argued.")
	if read("by-hand.csv") != given {
		t.Error("the table that the instructor wrote has changed")
	}

	if err := os.WriteFile(table, []byte(strings.Replace(given, ",100,", ",120,", 1)+"rihgt,03a,50,"), 0o644); err != nil {
		t.Fatal(err)
	}
	run(0, ",right,,,,100,0,100,100,", `line 4 is not used: "rihgt" has no row`)
	run(0, "", "gives nosync 120 of 100 points")

	if err := os.WriteFile(table, []byte(given+"right,03a,many,"), 0o644); err != nil {
		t.Fatal(err)
	}
	run(2, "", `by-hand.csv: line 4: points are "many"`)
}
