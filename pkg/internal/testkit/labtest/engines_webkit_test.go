//go:build browser && webkit

package labtest

import "testing"

func TestWebKitShowsTheSlidesAndTheQuiz(t *testing.T) {
	startWebKit(t, "read/slides.html").presentAndAnswer()
}
