//go:build !windows

package cli

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"
)

// TestThePagesWorkflowPassesOnTheCourseFile runs the workflow's script with a go command
// that prints its arguments and the course file.
func TestThePagesWorkflowPassesOnTheCourseFile(t *testing.T) {
	var workflow struct {
		Jobs map[string]struct {
			Steps []struct {
				Run string
				Env map[string]string
			}
		}
	}
	if err := yaml.Unmarshal([]byte(readText(t, "../../.github/workflows/site.yml")), &workflow); err != nil {
		t.Fatal(err)
	}
	script := `go() { echo "$@"; [ ! -f "$8" ] || cat "$8"; }` + "\n"
	for _, step := range workflow.Jobs["publish"].Steps {
		if step.Env["COURSE_FILE"] == "${{ secrets.COURSE_FILE }}" {
			script += step.Run
		}
	}
	const settings = "pages: false\nexercises: {04b: {points: 20}} # $(false) '%s'"
	for secret, want := range map[string]string{settings: "course.yaml\n" + settings + "\n", "": "::warning::"} {
		cmd := exec.Command("sh", "-ec", script)
		cmd.Dir, cmd.Env = t.TempDir(), append(os.Environ(), "COURSE_FILE="+secret, "RUNNER_TEMP="+t.TempDir())
		if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), want) {
			t.Errorf("with the secret %q: %v\n%s", secret, err, out)
		}
	}
}
