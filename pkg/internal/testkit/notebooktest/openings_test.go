package notebooktest

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

var (
	runsIn  = regexp.MustCompile(`(?m)^// in: (.*)$`)
	display = regexp.MustCompile(`(?m)^@D(.*)$`)
)

// An exercise opens with a picture of a real run. Its file in testdata/openings is a case as in
// TestLessonsConcludeWhatIsTrue, whose line "// in: PATH" names the lesson or solution in which
// it runs. The last picture that it shows is stored in notebooks/pictures.
func TestOpeningPicturesAreCurrent(t *testing.T) {
	sample.Slow(t)
	tools := packages(t)
	files, err := filepath.Glob("testdata/openings/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatalf("there are no cases (%v)", err)
	}
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".txt")
		t.Run(name, func(t *testing.T) {
			text, err := os.ReadFile(file)
			in := runsIn.FindStringSubmatch(string(text))
			if in == nil {
				t.Fatalf("the case names no notebook (%v)", err)
			}
			picture := lastPicture(t, tryCase(t, tools, filepath.Join(home(t).Root, in[1]), string(text)))
			path := filepath.Join(home(t).Notebooks(), "pictures", name+".svg")
			if *update {
				if err := os.WriteFile(path, []byte(picture), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			if stored, err := os.ReadFile(path); string(stored) != picture {
				t.Errorf("%s is out of date (%v): run this test with -update", path, err)
			}
		})
	}
}

func lastPicture(t *testing.T, shown string) string {
	t.Helper()
	var forms struct {
		SVG string `json:"image/svg+xml"`
	}
	for _, record := range display.FindAllStringSubmatch(shown, -1) {
		if err := json.Unmarshal([]byte(record[1]), &forms); err != nil {
			t.Fatal(err)
		}
	}
	if forms.SVG == "" {
		t.Fatalf("the case shows no picture: %.3000s", shown)
	}
	return forms.SVG
}
