//go:build browser && firefox

package labtest

import "testing"

func TestFirefoxShowsTheSlidesAndTheQuiz(t *testing.T) {
	startFirefox(t, publish(t, wholeSite(t)).URL+coursePath+"read/slides.html").presentAndAnswer()
}
