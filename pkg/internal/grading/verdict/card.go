package verdict

import (
	"fmt"
	"io"
	"strings"

	"github.com/faultline-go/faultline/pkg/exercise"
	"github.com/faultline-go/faultline/pkg/internal/text/terminal"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

const cardWidth = 96

// WriteCard writes a verdict for people: each check with its points and, for
// one that failed, what happened, a hint, and the command that replays it.
// For the first failed checks, as many as diagrams says, the end of the failing
// run is drawn.
func (r Verdict) WriteCard(w io.Writer, diagrams int) error {
	var b strings.Builder
	fmt.Fprintf(&b, "%s", r.Submission)
	if r.Exercise != "" {
		fmt.Fprintf(&b, "  (%s)", r.Exercise)
	}
	b.WriteString("\n")
	if r.Error != "" {
		wrap(&b, "  ", "  ", r.Error)
	}
	if r.Note != "" {
		wrap(&b, "  ", "  ", r.Note)
	}
	for _, c := range r.shownChecks() {
		if r.Error != "" {
			break
		}
		r.writeCheck(&b, c, diagrams > 0)
		if !c.Passed {
			diagrams--
		}
	}
	switch {
	case r.Full() && !r.Secret && r.Quiz == nil:
		fmt.Fprintf(&b, "  %d of %d points: public checks passed.\n", r.Score, r.MaxScore)
	case r.Unknown != "" && r.Error == "":
		wrap(&b, "  ", "  ", "The points that count are unknown: "+r.Unknown+".")
	case r.MaxScore > 0 && r.Judged():
		fmt.Fprintf(&b, "  %d of %d points.\n", r.Score, r.MaxScore)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func (r Verdict) writeCheck(b *strings.Builder, c Check, diagram bool) {
	mark := "fail"
	if c.Passed {
		mark = "pass"
	}
	fmt.Fprintf(b, "  %s  %-14s %3d/%d\n", mark, c.Name, c.Earned(), c.Points)
	if c.Passed {
		return
	}
	wrap(b, "        ", "        ", c.Message)
	if c.Hint != "" {
		wrap(b, "        hint: ", "              ", c.Hint)
	}
	if c.Seed != 0 && !wording.OfFunctions(c.Happened, c.Message) {
		fmt.Fprintf(b, "        replay: %s --seed %d\n", r.Command(), c.Seed)
	}
	if diagram {
		for _, line := range c.Lines {
			fmt.Fprintf(b, "        | %s\n", line)
		}
	}
}

// Command returns the command that grades the submission once more. It does not give a
// secret away: with a seed, any word will do.
func (r Verdict) Command() string {
	command := exercise.Program() + " grade " + terminal.Quote(r.Submission)
	if r.Own.CourseFile != "" {
		command += " --course " + terminal.Quote(r.Own.CourseFile)
	}
	if r.Secret {
		command += " --secret WORD"
	}
	return command
}

// wrap writes words in lines of cardWidth.
func wrap(b *strings.Builder, first, next, words string) {
	line := first
	for i, word := range strings.Fields(words) {
		if i > 0 && len([]rune(line))+1+len([]rune(word)) > cardWidth {
			b.WriteString(strings.TrimRight(line, " ") + "\n")
			line = next + word
			continue
		}
		if i > 0 {
			line += " "
		}
		line += word
	}
	b.WriteString(line + "\n")
}
