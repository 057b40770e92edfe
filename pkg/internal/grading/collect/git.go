package collect

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/system/git"
	"github.com/faultline-go/faultline/pkg/internal/system/scratch"
)

var commit = regexp.MustCompile(`^[0-9a-f]{40}$`)

// Revision is a committed version of a file.
type Revision struct {
	Name string    // COMMIT:PATH, as git names it
	Time time.Time // by the committer's clock
	// Earliest is the earliest time at which this version may have been finished. A rebase
	// keeps only the author's date, which is earlier than Time. Earliest is zero if the
	// history of a shallow clone begins here.
	Earliest time.Time
}

// At returns the version of the submission that a revision has.
func (s Submission) At(r Revision) Submission {
	s.Commit, s.IsEarlier = r, true
	s.notebook, s.content, s.Problem = nil, "", ""
	data, err := r.content(s.Repository, maxFile)
	if err == nil {
		s.notebook, err = decode(data)
	}
	if err != nil {
		s.Problem = s.Name + ": " + err.Error()
		return s
	}
	s.content = contentOf(s.notebook)
	return s
}

// History returns the committed versions of the file, newest first, including those
// from before it was renamed.
func (s Submission) History() []Revision {
	clone, path := s.Repository, s.Path
	list := gitLog(clone, path)
	if len(list) == 0 {
		return nil
	}
	// --follow leaves out merges, so it only supplements the plain log.
	for _, r := range gitLog(clone, path, "--follow", "--name-only") {
		if !slices.ContainsFunc(list, func(other Revision) bool { return other.Name == r.Name }) {
			list = append(list, r)
		}
	}
	slices.SortStableFunc(list[1:], func(a, b Revision) int { return b.Time.Compare(a.Time) })
	return list
}

// content returns the file at this revision. It fails if the file has more than limit bytes.
func (r Revision) content(clone string, limit int64) ([]byte, error) {
	hash, _, _ := strings.Cut(r.Name, ":")
	if !commit.MatchString(hash) {
		return nil, fmt.Errorf("%q names no commit", r.Name)
	}
	return readObjects(clone, limit, "cat-file", "blob", r.Name)
}

func gitLog(clone, path string, options ...string) (list []Revision) {
	inside, err := filepath.Rel(clone, path)
	head := headOf(filepath.Join(clone, ".git"))
	if err != nil || head == "" {
		return nil
	}
	const maxLog = 10 << 20
	out, _ := readObjects(clone, maxLog, slices.Concat([]string{"log", "-z", "--format=%x01%H %cI %aI"}, options, []string{head, "--", ":(top,literal)" + inside})...)
	cut := shallowCommits(clone)
	for record := range strings.SplitSeq(string(out), "\x01") {
		line, name, _ := strings.Cut(record, "\x00")
		words := strings.Fields(line)
		if len(words) != 3 {
			continue
		}
		at, err := time.Parse(time.RFC3339, words[1])
		if err != nil {
			continue
		}
		r := Revision{Name: words[0] + ":" + cmp.Or(strings.Trim(name, "\n\x00"), inside), Time: at, Earliest: at}
		if written, err := time.Parse(time.RFC3339, words[2]); slices.Contains(cut, words[0]) {
			r.Earliest = time.Time{}
		} else if err == nil && written.Before(at) {
			r.Earliest = written
		}
		list = append(list, r)
	}
	return list
}

// shallowCommits returns the commits whose parents a shallow clone lacks.
func shallowCommits(clone string) []string {
	const limit = 1 << 20
	path := filepath.Join(clone, ".git", "shallow")
	if info, err := os.Lstat(path); err != nil || !info.Mode().IsRegular() || info.Size() > limit {
		return nil
	}
	data, _ := os.ReadFile(path) // without it, git finds no history, and the time is reported as unknown
	return slices.DeleteFunc(strings.Fields(string(data)), func(hash string) bool { return !commit.MatchString(hash) })
}

// readObjects runs git on the objects of a clone. The clone is a stranger's: git does not
// read its settings, which could name programs to run.
func readObjects(clone string, limit int64, args ...string) ([]byte, error) {
	objects, err := filepath.Abs(filepath.Join(clone, ".git", "objects"))
	if err != nil {
		return nil, err
	}
	own, err := scratch.Dir("", "faultline-git")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(own)
	if err := errors.Join(os.Mkdir(filepath.Join(own, "objects"), 0o700), os.Mkdir(filepath.Join(own, "refs"), 0o700),
		os.WriteFile(filepath.Join(own, "HEAD"), []byte("ref: refs/heads/main\n"), 0o600)); err != nil {
		return nil, err
	}
	if cut := shallowCommits(clone); len(cut) > 0 {
		if err := os.WriteFile(filepath.Join(own, "shallow"), []byte(strings.Join(cut, "\n")+"\n"), 0o600); err != nil {
			return nil, err
		}
	}
	env := []string{
		"PATH=" + os.Getenv("PATH"), "GIT_DIR=" + own, "GIT_ALTERNATE_OBJECT_DIRECTORIES=" + objects,
		"GIT_CONFIG_NOSYSTEM=1", "GIT_CONFIG_GLOBAL=" + os.DevNull,
	}
	return git.Runner{Dir: own, Env: env, Limit: limit}.Output(args...)
}

// headOf is the commit that a git directory is at, or "".
func headOf(dir string) string {
	data, err := os.ReadFile(filepath.Join(dir, "HEAD"))
	if err != nil {
		return ""
	}
	head := strings.TrimSpace(string(data))
	if ref, ok := strings.CutPrefix(head, "ref: "); ok && filepath.IsLocal(ref) {
		head = ""
		if data, err := os.ReadFile(filepath.Join(dir, ref)); err == nil {
			head = strings.TrimSpace(string(data))
		} else if data, err := os.ReadFile(filepath.Join(dir, "packed-refs")); err == nil {
			for line := range strings.Lines(string(data)) {
				if hash, name, _ := strings.Cut(strings.TrimSpace(line), " "); name == ref {
					head = hash
				}
			}
		}
	}
	if !commit.MatchString(head) {
		return ""
	}
	return head
}
