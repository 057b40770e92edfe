//go:build !windows

package cli

import (
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/course"
	"github.com/faultline-go/faultline/pkg/internal/grading/coursefile"
	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
)

func TestAHandOutSaysWhatToRead(t *testing.T) {
	for count, want := range map[int]string{3: "Begin with [the tour]", len(course.Exercises): "Follow **the short path**"} {
		var readme strings.Builder
		err := writeClassReadme(&readme, bundle.Version{}, course.Exercises[:count], progress{}, coursefile.Course{})
		if err != nil || !strings.Contains(readme.String(), want) {
			t.Errorf("with %d exercises, the README lacks %q (%v):\n%s", count, want, err, &readme)
		}
	}
}
