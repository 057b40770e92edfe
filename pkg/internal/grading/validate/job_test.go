package validate

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/course/version"
)

func TestTheSandboxSeesEveryRightVersionAndEveryCheckFail(t *testing.T) {
	mistakes := []exercise.Mistake{
		{Name: "first", Shows: map[string]string{"loss": "late"}},
		{Name: "same-check", Shows: map[string]string{"loss": "twice"}},
		{Name: "other-check", Shows: map[string]string{"loss": "late", "crash": "lost"}},
		{Name: "both-again", Shows: map[string]string{"loss": "late", "crash": "lost"}},
	}
	for name, want := range map[string]bool{"first": true, "same-check": false, "other-check": true, "both-again": false, "new": true} {
		wrong := job{version: version.Version{Name: name, Hint: "It is wrong."}}
		if got := isSandboxed(wrong, mistakes); got != want {
			t.Errorf("%s is judged in the sandbox: %v, want %v", name, got, want)
		}
	}
	if !isSandboxed(job{version: version.Version{Name: "right"}}, mistakes) {
		t.Error("a right version is not judged in the sandbox")
	}
}
