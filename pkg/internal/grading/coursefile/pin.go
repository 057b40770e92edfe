package coursefile

import (
	"archive/zip"
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/source/bundle"
	"github.com/faultline-go/faultline/pkg/internal/system/git"
	"github.com/faultline-go/faultline/pkg/internal/text/wording"
)

// Program is a Faultline that is about to grade.
type Program struct {
	Version bundle.Version
	// Root has the sources with which it compiles submissions.
	Root string
	// Built are the sources from which it was built, or nil if they are not known.
	Built fs.FS
}

// RunningProgram returns this program, given the folder of its sources.
func RunningProgram(root string) Program { return Program{bundle.Running(root), root, bundle.Sources} }

// Line returns the setting that pins the sources at Root: their version, which says what to check
// out, and the fingerprint, which is compared.
func (p Program) Line() (string, error) {
	sum, err := fingerprint(os.DirFS(p.Root))
	return p.line(sum), err
}

func (p Program) line(sum string) string {
	return strings.TrimSuffix(p.Version.Name, dirty) + " " + sum
}

const dirty = "+dirty"

// Check returns an error if the program may give other grades than the pinned one. Without a
// fingerprint, the setting names a version or a commit.
func (p Program) Check(pinned string) error {
	sum, err := fingerprint(os.DirFS(p.Root))
	if err != nil {
		return err
	}
	words := strings.FieldsFunc(pinned, func(r rune) bool { return strings.ContainsRune(" ()", r) })
	if want := p.wanted(words); want != sum && (want != "" || !slices.ContainsFunc(words, p.isCalled)) {
		return fmt.Errorf("the course uses Faultline %s, but this is %s, whose checks may give other grades%s. "+
			"The section Instructors of CHANGELOG.md says what has changed. "+
			"Return to the course's version, or change this line to \"version: %s\"",
			pinned, p.Version, p.changedSince(words), p.line(sum))
	}
	if p.Built == nil {
		return nil
	}
	if built, err := fingerprint(p.Built); err != nil || built != sum {
		return cmp.Or(err, fmt.Errorf("this program was built from other checks than those in %s: build it again there", p.Root))
	}
	return nil
}

// wanted returns the fingerprint that a setting has, or that of the commit which it names, or "".
func (p Program) wanted(words []string) string {
	if i := slices.IndexFunc(words, func(word string) bool { return strings.HasPrefix(word, prefix) }); i >= 0 {
		return words[i]
	}
	commit := p.commit(words)
	if commit == "" {
		return ""
	}
	data := p.git("archive", "--format=zip", "-0", commit, "pkg")
	files, err := zip.NewReader(strings.NewReader(data), int64(len(data)))
	if err != nil {
		return ""
	}
	sum, _ := fingerprint(files) // a failure gives a fingerprint that matches nothing
	return sum
}

// isCalled reports whether a word names this very version.
func (p Program) isCalled(word string) bool {
	const shortestCommit = 7
	isCommit := len(word) >= shortestCommit && strings.HasPrefix(p.Version.Commit, word) && !strings.HasSuffix(p.Version.Name, dirty)
	return isCommit || strings.TrimPrefix(word, "v") == strings.TrimPrefix(p.Version.Name, "v")
}

// commit returns the commit of the clone that one of the words names, or "".
func (p Program) commit(words []string) string {
	for _, word := range words {
		word = strings.TrimSuffix(word, dirty)
		// A pseudo-version ends with its commit.
		for _, revision := range []string{word, "v" + word, word[strings.LastIndex(word, "-")+1:]} {
			if commit := p.git("rev-parse", "--verify", "--quiet", "--end-of-options", revision+"^{commit}"); commit != "" {
				return strings.TrimSpace(commit)
			}
		}
	}
	return ""
}

// changedSince names the covered files that differ from the pinned commit, if git can tell.
func (p Program) changedSince(words []string) string {
	commit := p.commit(words)
	if commit == "" {
		return ""
	}
	all := p.git("diff", "--name-only", commit, "--", "pkg") + p.git("ls-files", "--others", "--", "pkg")
	switch names := slices.DeleteFunc(strings.Split(all, "\n"), func(name string) bool { return !isPinned(name) }); len(names) {
	case 0:
		return ""
	case 1:
		return fmt.Sprintf(" (%s has changed)", names[0])
	default:
		return fmt.Sprintf(" (%s and %s have changed)", names[0], wording.Count(len(names)-1, "other file"))
	}
}

// git returns a command's output, or "" if it fails or Root is no clone.
func (p Program) git(args ...string) string {
	out, err := git.Output(p.Root, append([]string{"--git-dir=.git"}, args...)...)
	if err != nil {
		return ""
	}
	return string(out)
}
