package coursefile

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

func TestOnlyWhatDecidesGradesisPinned(t *testing.T) {
	p := Program{Root: t.TempDir(), Version: bundle.Version{Name: "v1.0.0"}}
	write := func(name, text string) {
		name = filepath.Join(p.Root, name)
		if err := cmp.Or(os.MkdirAll(filepath.Dir(name), 0o755), os.WriteFile(name, []byte(text), 0o644)); err != nil {
			t.Fatal(err)
		}
	}
	const check = "pkg/exercise/warmup/checks.go"
	write(check, "package warmup\nconst runs = 20\n")
	p.git("--work-tree=.", "init")
	p.git("add", ".")
	p.git("-c", "user.name=A", "-c", "user.email=a@example.org", "-c", "commit.gpgsign=false", "commit", "-m", "first")
	line, err := p.Line()
	if err != nil {
		t.Fatal(err)
	}
	pins := []string{line, "v0.0.0-20260101000000-" + p.commit([]string{"HEAD"})[:12]}
	expect := func(change string, accepted bool) {
		for _, pinned := range pins {
			if err := p.Check(pinned); (err == nil) != accepted {
				t.Errorf("after %s, %s gives %v", change, pinned, err)
			}
		}
	}
	p.Version.Name = "v1.0.1+dirty"
	for _, name := range []string{"notebooks/03-retries.ipynb", "pkg/lesson/tour/tour.go", "pkg/exercise/ring/ring.go", "pkg/course/course.go", "pkg/sim/sim_test.go"} {
		write(name, "changed")
	}
	write(check, "package warmup\r\n\r\n// This is new.\r\nconst runs = 20\r\n")
	expect("changes to lessons, comments and own exercises", true)
	for _, name := range []string{grader + "pipeline.go", grader + "rules/late.go", grader + "new/step.go"} {
		write(name, "package grading")
		expect("a change to "+name, false)
		os.Remove(filepath.Join(p.Root, name))
	}
	p.Built = fstest.MapFS{check: {Data: []byte("package warmup\nconst runs = 2\n")}}
	expect("building with another check", false)
	write(check, "package warmup\nconst runs = 2\n")
	expect("an uncommitted change to a check", false)
}

func TestAnUpgradeLeadsToTheCorrectedGrades(t *testing.T) {
	const root, page, section = "../../../..", "CHANGELOG.md", "Instructors"
	err := Program{Root: root}.Check("v1.0.0 checks-000000000000")
	if err == nil || !strings.Contains(err.Error(), section+" of "+page) {
		t.Errorf("the message is: %v", err)
	}
	if text, _ := os.ReadFile(filepath.Join(root, page)); !strings.Contains(string(text), "\n### "+section+"\n") {
		t.Errorf("%s has no section %s", page, section)
	}
}

func TestAVersionWithoutGitIsComparedByName(t *testing.T) {
	p := Program{Root: t.TempDir(), Version: bundle.Version{Name: "v1.2.0", Commit: "0123456789abcdef"}}
	if err := os.Mkdir(filepath.Join(p.Root, "pkg"), 0o755); err != nil {
		t.Fatal(err)
	}
	for text, ok := range map[string]bool{"v1.2.0": true, "1.2.0": true, "0123456": true, "faultline " + p.Version.String(): true, "v1.2": false, "012": false, "v1.2.0+dirty": false} {
		if err := p.Check(text); (err == nil) != ok {
			t.Errorf("%s: %v", text, err)
		}
	}
}

// TestEveryPinnedPathExists fails after a move, which would otherwise take code out of the fingerprint.
func TestEveryPinnedPathExists(t *testing.T) {
	patterns := []string{nodeHelpers}
	for parent, names := range map[string][]string{"pkg/exercise/": exercises, "pkg/": packages, grader: bystanders} {
		for _, name := range names {
			patterns = append(patterns, parent+name+"/*.go")
		}
	}
	for _, pattern := range patterns {
		if files, _ := filepath.Glob("../../../../" + pattern); len(files) == 0 {
			t.Errorf("there is no %s: correct fingerprint.go", pattern)
		}
	}
}

// TestOurChecksAndTheirImportsArePinned keeps the lists in fingerprint.go complete. It follows the
// imports of the exercises, of the grader and of the rules.
func TestOurChecksAndTheirImportsArePinned(t *testing.T) {
	sample.Slow(t)
	const module = "github.com/faultline-go/faultline/"
	out, err := exec.Command("go", "list", "-deps", module+"pkg/course", module+grader+"gradebook").Output()
	if err != nil {
		t.Fatal(err)
	}
	harmless := regexp.MustCompile(`^pkg/(course|chart|export|nb|lab/(notebook|carry)|internal/(viewer|source|system|` +
		`text/(show|spelling|terminal|wording)|library/(claim|stats)|network/verbs|grading/similar|` +
		`course/(added|handout|release|update|version)))\b`)
	for name := range strings.FieldsSeq(string(out)) {
		if dir, ours := strings.CutPrefix(name, module); ours && !isPinned(dir+"/any.go") && !harmless.MatchString(dir) {
			t.Errorf("%s is not pinned: add it to fingerprint.go if it belongs to Faultline's course", dir)
		}
	}
}
