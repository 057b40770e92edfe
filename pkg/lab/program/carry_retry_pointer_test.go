package program

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/viewer/live"
)

// The Hint button repeats this hint only if a card recognises its beginning.
func TestCardsRecogniseTheHintAboutTheStandIn(t *testing.T) {
	pasted := NotebookCell{GradeID: "from-" + ledgerPart.label, Source: standInMethods}
	if _, hint := WithStandIn([]GradedCell{{NotebookCell: pasted}}); live.PointerIn(hint) == "" {
		t.Errorf("the hint %q should begin with %q", hint, live.PassesWithStandIn)
	}
}
