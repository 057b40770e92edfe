package simtest_test

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/simtest"
)

var (
	toldMessage = regexp.MustCompile(`(?:sends|receives|receives a duplicate of|loses|duplicates|holds back) word\{Text:(w[\d_]+)\}`)
	datedWord   = regexp.MustCompile(`w(\d)_(\d+)_(\d+)_(\d+)`)
)

// isDrawn reports whether a diagram has an arrow with a word, of which the end may be cut off.
func isDrawn(word, diagram string) bool {
	for end := len("w0_1"); end <= len(word); end++ {
		if strings.Contains(diagram, "word{"+word[:end]+"…") {
			return true
		}
	}
	return strings.Contains(diagram, word)
}

// A babbler's word tells in which boot and event it was said, so the diagram can be checked by itself.
func TestADiagramHasTheStorysMessagesInTheirOrder(t *testing.T) {
	sample.Slow(t)
	told, dated := 0, 0
	for i := range uint64(sample.Size(800)) {
		seed := sample.Seed(t) + i
		r, err := simtest.Search(t.Context(), babblers(seed))
		text, diagram, hasDiagram := strings.Cut(r.String(), "\n\n       ")
		if err != nil || !hasDiagram {
			continue
		}
		for line := range strings.Lines(text) {
			if m := toldMessage.FindStringSubmatch(line); m != nil && line[2] == '.' {
				told++
				if !isDrawn(m[1], diagram) {
					t.Fatalf("seed %d: the diagram lacks %s:\n%v", seed, m[1], r)
				}
			}
		}
		latest := map[string][]int{} // the boot, the event and the position in it that each node has reached
		for row := range strings.Lines(diagram) {
			m := datedWord.FindStringSubmatch(row)
			if m == nil {
				continue
			}
			boot, _ := strconv.Atoi(m[2])
			event, _ := strconv.Atoi(m[3])
			position, _ := strconv.Atoi(m[4])
			isInOrder := slices.Compare([]int{boot, event, position}, latest[m[1]]) >= 0
			switch {
			case strings.ContainsAny(row, "▪◆"):
				latest[m[1]] = []int{boot, event, position}
			case strings.Contains(row, "»"): // a note is no deed
			case isInOrder: // the messages of one event may arrive in any order
				latest[m[1]] = slices.MaxFunc([][]int{{boot, event}, latest[m[1]]}, slices.Compare)
			case strings.Contains(row, "(sent "):
				dated++
			default:
				t.Fatalf("seed %d: %s seems to be sent after a later event:\n%v", seed, m[0], r)
			}
		}
	}
	if told == 0 || dated == 0 {
		t.Errorf("only %d messages were told, and %d dated", told, dated)
	}
}
