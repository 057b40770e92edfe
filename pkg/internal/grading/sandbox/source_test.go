package sandbox

import (
	"strings"
	"testing"
)

// TestNobodyAsksTheJudge: however a submission names what its exercise's package
// judges with, it is refused; what only looks like it is not.
func TestNobodyAsksTheJudge(t *testing.T) {
	const path = "github.com/faultline-go/faultline/pkg/exercise/doublespend"
	for code, refused := range map[string]bool{
		`import "` + path + `"; var r = doublespend.Check(nil, nil, nil)`:                                                            true,
		`import "` + path + `"; var e = doublespend.Exercise.Checks[0].Run`:                                                          true,
		`import d "` + path + `"; var ask = d.Check`:                                                                                 true,
		`import . "` + path + `"; var ask = Check`:                                                                                   true,
		`import "` + path + `"; var never = doublespend.Never`:                                                                       false,
		`import . "` + path + `"; var never = Never; type Exercise int; func Check(e Exercise) {}`:                                   false,
		`import "` + path + `"; var n = doublespend.Never; func f(doublespend struct{ Check int }) int { return doublespend.Check }`: false,
	} {
		_, err := Source{Code: []byte("package main\n" + code), Package: path}.inspect()
		if (err != nil) != refused || refused && !strings.Contains(err.Error(), "which graded code may not") {
			t.Errorf("%s: %v", code, err)
		}
	}
}
