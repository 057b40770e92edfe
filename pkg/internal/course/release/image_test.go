package release

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/moby/patternmatcher"
	"github.com/moby/patternmatcher/ignorefile"

	"github.com/faultline-go/faultline/pkg/internal/source/layout"
)

const imageContext = "../../../.."

// inImage returns a function that applies .dockerignore as Docker does.
func inImage(t *testing.T) func(name string) bool {
	text, err := os.ReadFile(filepath.Join(imageContext, ".dockerignore"))
	if err != nil {
		t.Fatal(err)
	}
	patterns, _ := ignorefile.ReadAll(strings.NewReader(string(text)))
	matcher, err := patternmatcher.New(patterns)
	if err != nil {
		t.Fatal(err)
	}
	return func(name string) bool {
		isIgnored, err := matcher.MatchesOrParentMatches(name)
		if err != nil {
			t.Fatal(err)
		}
		return !isIgnored
	}
}

func TestTheImageHasTheCourse(t *testing.T) {
	has, clone := inImage(t), os.DirFS(imageContext)
	needed := []string{ // only a hand-out has these
		".faultline-handout.json", ".faultline-points.json", "MANUAL.md", "notebooks/own/Figure.PNG", "exercises/figure.jpg",
		"pkg/internal/source/bundle/stamp.json",
	}
	forTheHost := []string{".devcontainer", ".dockerignore", ".gitattributes", ".gitignore", "Dockerfile"}
	for _, root := range slices.Concat(handedOut, []string{"docs", "exercises", "notebooks"}) {
		err := layout.Walk(clone, root, func(name string, _ fs.DirEntry) error {
			if !slices.Contains(forTheHost, root) {
				needed = append(needed, name)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	solutions, _ := fs.Glob(clone, Solutions+"/*.ipynb") // .ci/image grades one
	dockerfile, _ := fs.ReadFile(clone, "Dockerfile")
	for _, m := range regexp.MustCompile(`(?m)^COPY (?:--\S+ )*(\w.*) \S+$`).FindAllSubmatch(dockerfile, -1) {
		needed = append(needed, strings.Fields(string(m[1]))...)
	}
	for _, name := range append(needed, solutions...) {
		if !has(name) {
			t.Errorf("the image lacks %s", name)
		}
	}
}

func TestTheImageHasNothingOfAClass(t *testing.T) {
	has := inImage(t)
	private := []string{
		"course.yaml", "course.yml", "resit.yaml", "roster.csv", "roster.xlsx", "by-hand.csv", ".last-run.json", ".env", ".verdicts/ab",
		"in/02a/Ann/02a.ipynb", "in/02a/Ann/photo.png", "out/class.html", "out/handout/main.go", "sample/course.yaml",
	}
	for _, dir := range []string{"", "autumn/", ".classes/autumn/", "docs/", "docs/teach/autumn/", "notebooks/autumn/", "exercises/", "examples/a/", "solutions/", "pkg/a/b/"} {
		names := private
		if strings.Count(dir, "/") > 1 {
			names = append(names, "exercises/03x-own.ipynb", "lessons/21-own.ipynb")
		}
		if !strings.HasPrefix(dir, "pkg/") {
			names = append(names, "secret.txt")
		}
		for _, name := range names {
			if has(dir + name) {
				t.Errorf("the image has %s", dir+name)
			}
		}
	}
}
