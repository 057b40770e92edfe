package program

import (
	"bytes"
	"errors"
	"io"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// Failure is why a cell failed, in the words of every kernel of ours.
type Failure struct {
	Name, Value string
	Text        string // what the reader sees
}

func (f Failure) Error() string { return f.Name + ": " + f.Value }

// Failures that are always said in the same words.
var (
	ErrInterrupted = sentence("interrupted", "This cell was stopped. Its declarations are kept.")
	ErrNoVerdict   = sentence("no verdict", "The check ended before its verdict: does the code call os.Exit?")
)

// Ended is the failure of a cell that has passed a limit: "it ran for more than 1h".
func Ended(why string) Failure {
	return sentence("ended", "This cell was stopped: "+why+". Does a loop in it never end?")
}

// Exited is the failure of a program that ended with "exit status 3", or the like.
func Exited(how string) Failure { return sentence("exit", "The program ended with "+how+".") }

// Refused is the failure of a cell that has at least one problem.
func Refused(cell int, problems []Problem) Failure {
	return Failure{"does not compile", problems[0].Said(cell), red(Report(cell, problems))}
}

// Failure tells the crash to the reader of a cell.
func (c *Crash) Failure(cell int) Failure {
	name, value := "crash", c.Message
	if why, ok := strings.CutPrefix(value, "panic: "); ok {
		name, value = "panic", why
	}
	return Failure{name, value, red(c.Message) + c.Where(cell) + c.fix()}
}

// AsFailure returns the Failure in err, or makes one of its text.
func AsFailure(err error) Failure {
	if f, ok := errors.AsType[Failure](err); ok {
		return Failure{f.Name, nameCells(f.Value), nameCells(f.Text)}
	}
	return sentence("failed", err.Error())
}

func sentence(name, text string) Failure { return Failure{name, text, red(text)} }

func red(text string) string { return "\x1b[31;1m" + text + "\x1b[0m" }

// VerdictMark is the media type by which pkg/nb marks a card. It holds the
// points, "30/100"; a kernel takes it off.
const VerdictMark = "application/vnd.faultline.verdict"

// Checks says whether the cell is to show a card with a verdict.
func (o Outcome) Checks() bool { return bytes.Contains(o.File, []byte("nb.Card(")) }

// CheckStderr is the stderr of a cell that checks. Only the line in which pkg/nb
// says what has not passed stays there: nbgrader takes anything on stderr for a
// failed check.
type CheckStderr struct{ Stdout, Stderr io.Writer }

func (c CheckStderr) Write(p []byte) (int, error) {
	for line := range bytes.Lines(p) {
		to := c.Stdout
		if bytes.HasPrefix(line, []byte(wording.NotPassed+" ")) {
			to = c.Stderr
		}
		if _, err := to.Write(line); err != nil {
			return 0, err
		}
	}
	return len(p), nil
}
