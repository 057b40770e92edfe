//go:build !windows

package cli

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
)

// TestDocsShowWhatCommandsPrint runs the console blocks of each page, in their order and
// in one shell, in a fresh copy of the clone. With -update, it rewrites the outputs that are shown in full.
func TestDocsShowWhatCommandsPrint(t *testing.T) {
	sample.Slow(t)
	shell := newScratchShell(t)
	for _, page := range sample.Of(t, pagesWith(t, "console", manualPages(t))) {
		t.Run(strings.TrimPrefix(page, "../../"), func(t *testing.T) {
			text := readText(t, page)
			updated, problems := shell.check(t, text, *regenerate)
			for _, problem := range problems {
				t.Errorf("%s: %s", page, problem)
			}
			wantGenerated(t, page, updated)
		})
	}
}

func TestDocsWrongOutputIsNoticed(t *testing.T) {
	const page = "```console\n$ export N=3\n$ seq \\\n  $N\n1\n…\n$ false\n$ echo $?\n1\n```\n" +
		"Text.\n```console\n$ echo new\nold\n$ seq 3\n…\n2\n$ sh -c 'exit 2'\n```\n"
	shell := scratchShell{dir: t.TempDir()}
	_, problems := shell.compare(t, page, false)
	if len(problems) != 3 || !strings.HasPrefix(problems[0], "echo new") || !strings.HasPrefix(problems[1], "seq 3") || !strings.Contains(problems[2], "exit code 2") {
		t.Errorf("the problems are %q", problems)
	}
	updated, problems := shell.compare(t, page, true)
	if len(problems) != 2 || updated != strings.Replace(page, "old", "new", 1) {
		t.Errorf("an update leaves the problems %q and the page\n%s", problems, updated)
	}
}

// goFunction stands in for the go command. While the copy's code is unchanged, it builds a
// program in the clone, because Go would compile every package again for another folder.
const goFunction = `go() (
	if [ "$1" != run ] || [ "$(pwd -P)" != "$docs_copy" ] || [ ! -f "$docs_clone/$2/main.go" ] ||
		[ -n "$(find main.go pkg examples -type f -newer "$docs_tools/copied")" ]; then
		exec go "$@"
	fi
	program=$docs_tools/go-build/faultline
	if [ "$2" != . ]; then
		program=$docs_tools/go-build/example
		command go build -C "$docs_clone" -o "$program" "$2" || exit 2
	fi
	shift 2
	"$program" "$@"
	code=$?
	[ $code = 0 ] || echo "exit status $code" >&2
	exit $code
)
`

// scratchShell runs commands in a copy of the clone.
type scratchShell struct {
	dir   string // the copy; commands may also write beside it
	tools string
	env   []string
}

// newScratchShell builds the program, and puts it into the PATH of the commands.
func newScratchShell(t *testing.T) scratchShell {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	scratch, err := filepath.EvalSymlinks(t.TempDir())
	must(err)
	s := scratchShell{dir: filepath.Join(scratch, "work", "faultline"), tools: filepath.Join(scratch, "tools")}
	// In a folder with this name, the program calls itself "go run .".
	program := filepath.Join(s.tools, "go-build", "faultline")
	if out, err := exec.Command("go", "build", "-C", clone, "-ldflags=-s -w", "-o", program, ".").CombinedOutput(); err != nil {
		t.Fatalf("the program does not build: %v\n%s", err, out)
	}
	must(os.Link(program, filepath.Join(s.tools, "faultline")))
	s.env = []string{
		"PATH=" + s.tools + string(os.PathListSeparator) + os.Getenv("PATH"),
		"docs_clone=" + clone, "docs_copy=" + s.dir, "docs_tools=" + s.tools,
	}
	return s
}

// check is compare in a fresh copy of the clone.
func (s scratchShell) check(t *testing.T, page string, rewrite bool) (updated string, problems []string) {
	t.Helper()
	if err := os.RemoveAll(filepath.Dir(s.dir)); err != nil {
		t.Fatal(err)
	}
	// Reading the files also keeps go test from reusing a result after one of them has changed.
	err := fs.WalkDir(os.DirFS(clone), ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains([]string{".git", ".faultline", "node_modules"}, entry.Name()):
			return fs.SkipDir
		case entry.IsDir():
			return os.MkdirAll(filepath.Join(s.dir, name), 0o755)
		case !entry.Type().IsRegular() || name == ".git":
			return nil
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		return os.WriteFile(filepath.Join(s.dir, name), []byte(readText(t, filepath.Join(clone, name))), info.Mode().Perm())
	})
	if err := cmp.Or(err, os.WriteFile(filepath.Join(s.tools, "copied"), []byte("now"), 0o644)); err != nil {
		t.Fatal(err)
	}
	s.borrowGraderCache(t)
	return s.compare(t, page, rewrite)
}

// borrowGraderCache links the packages that the clone's grader has compiled into the copy, which
// saves a minute. The folder itself is not shared, because its stamps describe the clone's files.
func (s scratchShell) borrowGraderCache(t *testing.T) {
	t.Helper()
	const cache = ".faultline/grade/cache"
	err := os.MkdirAll(filepath.Join(s.dir, cache), 0o755)
	entries, _ := os.ReadDir(filepath.Join(clone, cache)) // a clone that is not set up has none
	for _, entry := range entries {
		if name := filepath.Join(cache, entry.Name()); err == nil && !strings.HasPrefix(entry.Name(), "stamp-") {
			err = os.Symlink(filepath.Join(clone, name), filepath.Join(s.dir, name))
		}
	}
	if err != nil {
		t.Fatal(err)
	}
}

// shownCommand is a command in a console block, with the place of its output in the page.
type shownCommand struct {
	line     string
	from, to int
}

var prompt = regexp.MustCompile(`(?m)^\$ ((?:.*\\\n)*.*)\n`)

func shownCommands(page string) (commands []shownCommand) {
	for _, block := range codeBlock("console").FindAllStringSubmatchIndex(page, -1) {
		start, end := block[2], block[3]
		for i, m := range prompt.FindAllStringSubmatchIndex(page[start:end], -1) {
			if i > 0 {
				commands[len(commands)-1].to = start + m[0]
			}
			commands = append(commands, shownCommand{page[start+m[2] : start+m[3]], start + m[1], end})
		}
	}
	return commands
}

// compare runs a page's commands, and returns a problem for each that fails or prints something
// else than is shown. If rewrite is set, it corrects the outputs from which nothing is left out.
func (s scratchShell) compare(t *testing.T, page string, rewrite bool) (updated string, problems []string) {
	t.Helper()
	commands := shownCommands(page)
	if len(commands) == 0 {
		return page, []string{"no line of a console block begins with $"}
	}
	results, done := s.run(t, commands), 0
	for i, c := range commands {
		shown, printed := page[c.from:c.to], readText(t, fmt.Sprint(results, i))
		switch code := strings.TrimSpace(readText(t, fmt.Sprint(results, i, ".code"))); {
		case code != "0" && code != "1":
			problems = append(problems, fmt.Sprintf("%s ends with exit code %s:\n%s", c.line, code, printed))
		case shows(shown, printed):
		case rewrite && !slices.Contains(strings.Split(shown, "\n"), "…"):
			updated, done = updated+page[done:c.from]+trimLines(printed), c.to
		default:
			problems = append(problems, fmt.Sprintf("%s prints\n%s\nbut the page shows\n%s", c.line, printed, shown))
		}
	}
	return updated + page[done:], problems
}

// run runs the commands in one shell. The output of command i is in the file whose name is
// results followed by i, and its exit code is in a file with the additional ending .code.
func (s scratchShell) run(t *testing.T, commands []shownCommand) (results string) {
	t.Helper()
	results = filepath.Join(t.TempDir(), "command")
	var script strings.Builder
	for i, c := range commands {
		// The subshell at the end restores $? for the next command.
		fmt.Fprintf(&script, "{ %s\n} >\"$1\"%d 2>&1\ncode=$?\necho $code >\"$1\"%[2]d.code\n(exit $code)\n", c.line, i)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, "sh", "-c", goFunction+script.String()+"exit 0", "sh", results)
	cmd.Dir, cmd.WaitDelay = s.dir, time.Second
	cmd.Env = append(cmd.Environ(), s.env...)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("the shell did not finish the commands: %v\n%s", err, out)
	}
	return results
}

// shows reports whether the shown lines are the printed ones. A line with only … stands for any number of lines.
func shows(shown, printed string) bool {
	pattern := regexp.MustCompile(`(?m)^…\n`).ReplaceAllLiteralString(regexp.QuoteMeta(trimLines(shown)), `(?:.*\n)*`)
	return regexp.MustCompile(`\A\n*` + pattern + `\z`).MatchString(trimLines(printed))
}

// trimLines removes the spaces at the end of each line, and the empty lines at the end of the text.
func trimLines(text string) string {
	if text = strings.TrimRight(text, " \t\n"); text == "" {
		return ""
	}
	return regexp.MustCompile(`[ \t]+\n`).ReplaceAllString(text, "\n") + "\n"
}
