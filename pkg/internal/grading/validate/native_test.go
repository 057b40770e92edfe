package validate

import (
	"reflect"
	"testing"
)

// TestBlame: what does not compile is named by its folder, and the others can
// then be built without it.
func TestBlame(t *testing.T) {
	const said = `# github.com/faultline-go/faultline/.faultline/validate/native-7/v3
cell-2:4:9: undefined: foo
# github.com/faultline-go/faultline/.faultline/validate/native-7/v12
cell-2:5:1: missing return
cell-2:9:1: too many errors
`
	n := &natives{broken: map[int]string{}}
	if !n.blame(said) {
		t.Error("nobody was blamed")
	}
	want := map[int]string{3: "cell-2:4:9: undefined: foo", 12: "cell-2:5:1: missing return\ncell-2:9:1: too many errors"}
	if !reflect.DeepEqual(n.broken, want) {
		t.Errorf("blamed %v", n.broken)
	}
	if n.blame("go: no space left on device\n") {
		t.Error("somebody was blamed for what is nobody's fault")
	}
}
