package game

import (
	"io"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	_ "github.com/faultline-go/faultline/pkg/internal/testkit/updateflag"
)

// TestGames plays the games in testdata. "play NAME" begins one, "moves" makes
// a move a line, and "quickly" shows only what came of the last.
func TestGames(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		talk := &Talk{}
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			var out strings.Builder
			if talk.Out = &out; d.Cmd == "play" {
				talk = begin(t, d.CmdArgs[0].Key, &out)
				talk.Show()
				return out.String()
			}
			for line := range strings.SplitSeq(d.Input, "\n") {
				if d.Cmd == "quickly" {
					out.Reset()
				}
				out.WriteString("> " + line + "\n")
				if !talk.Do(line) {
					out.WriteString("the game is over\n")
				}
			}
			return out.String()
		})
	})
}

func begin(t testing.TB, name string, out io.Writer) *Talk {
	t.Helper()
	write := func(string) error { return nil }
	return &Talk{Game: begun(t, name, 1), Out: out, Save: write, Draw: write}
}

// FuzzTalk: whatever is typed, the game goes on, and what is no move changes
// nothing.
func FuzzTalk(f *testing.F) {
	for _, line := range []string{"1 2", "all", "drop 1", "crash n1", "cut 0 1 2", "auto 0", "1-99999999", "save", "\xff", "9999999999999999999999", "-1", "1-", "drop all all"} {
		f.Add(line)
	}
	f.Fuzz(func(t *testing.T, line string) {
		talk := begin(t, "raft", io.Discard)
		talk.Do("wait")
		before := talk.Game.now
		talk.Do(line)
		if talk.Game.Moves() == 1 && len(talk.Game.now.trace.Events) != len(before.trace.Events) {
			t.Errorf("%q is no move, and changes the game", line)
		}
		talk.Do("wait")
	})
}
