//go:build install

package cli

import (
	"flag"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var pythons = flag.String("pythons", "", "`folders` with a python3, separated by commas, which the ways of installing use in turn (default: PATH)")

// user runs commands in an empty home, whose path is as long and unusual as real ones are.
type user struct {
	*testing.T
	home string
	env  []string
}

// notInherited are the settings that would help an installation or change where it goes.
var notInherited = regexp.MustCompile(`^(XDG_\w+|GOPATH|GOBIN|GOMODCACHE|GOENV|GOPRIVATE|GONOPROXY|GONOSUMDB|GIT_CONFIG\w*|FAULTLINE\w*)=`)

// newUser shares only caches with the caller: Go's build cache, pip's cache, and Go's
// downloads, which serve as a proxy.
func newUser(t *testing.T, python string) user {
	caller := user{t, clone, os.Environ()}
	u := user{T: t, home: filepath.Join(t.TempDir(), strings.Repeat("Übungen, Jörg/", 7))}
	u.folder("")
	u.env = append(slices.DeleteFunc(os.Environ(), notInherited.MatchString),
		"HOME="+u.home,
		"GOFLAGS=-modcacherw "+strings.ReplaceAll(os.Getenv("GOFLAGS"), "-buildvcs=false", ""),
		"GOCACHE="+caller.run(clone, "go", "env", "GOCACHE"),
		"GOPROXY=file://"+caller.run(clone, "go", "env", "GOMODCACHE")+"/cache/download,"+caller.run(clone, "go", "env", "GOPROXY"))
	if cache, err := os.UserCacheDir(); err == nil {
		u.env = append(u.env, "PIP_CACHE_DIR="+filepath.Join(cache, "pip"))
	}
	if python != "" {
		u.env = append(u.env, "PATH="+python+string(os.PathListSeparator)+os.Getenv("PATH"))
	}
	return u
}

// with returns the user with more environment variables.
func (u user) with(env ...string) user { return user{u.T, u.home, slices.Concat(u.env, env)} }

func (u user) must(err error) {
	u.Helper()
	if err != nil {
		u.Fatal(err)
	}
}

// folder creates a folder in the home and returns its path.
func (u user) folder(name string) string {
	path := filepath.Join(u.home, name)
	u.must(os.MkdirAll(path, 0o755))
	return path
}

func (u user) run(dir, name string, args ...string) string {
	u.Helper()
	cmd := exec.Command(name, args...)
	cmd.Dir, cmd.Env = dir, u.env
	out, err := cmd.CombinedOutput()
	u.Logf("%s %s\n%s", filepath.Base(name), strings.Join(args, " "), out)
	if err != nil {
		u.Fatalf("%s %s: %v", name, strings.Join(args, " "), err)
	}
	return strings.TrimSpace(string(out))
}

// expect runs a command whose output must contain want.
func (u user) expect(want, dir, name string, args ...string) {
	u.Helper()
	if !strings.Contains(u.run(dir, name, args...), want) {
		u.Errorf("%s %s does not print %q", filepath.Base(name), strings.Join(args, " "), want)
	}
}

// ways install the program from the repository at source, and return its path.
var ways = []struct {
	name    string
	install func(u user, source string) string
}{
	{"install", func(u user, source string) string {
		u.run(source, "go", "install", ".")
		return filepath.Join(u.home, "go", "bin", "faultline")
	}},
	{"build", func(u user, source string) string {
		// An exercise that was solved in the clone must not end up in the program.
		u.run(source, "cp", "solutions/04b-lamport-clock.ipynb", "exercises")
		u.run(source, "go", "build")
		u.run(source, "mv", "faultline", u.folder("bin"))
		return filepath.Join(u.home, "bin", "faultline")
	}},
	{"private-git", func(u user, source string) string {
		// These are the settings of docs/learn/install.md, for this command only.
		u.with("GOPRIVATE="+module, "GIT_CONFIG_COUNT=1", "GIT_CONFIG_KEY_0=url.file://"+source+".insteadOf", "GIT_CONFIG_VALUE_0=https://"+module).
			run(u.home, "go", "install", module+"@course")
		return filepath.Join(u.home, "go", "bin", "faultline")
	}},
}

// TestInstalled installs the committed program in each way, deletes the repository that it
// came from, and works with the program in a folder of its own.
func TestInstalled(t *testing.T) {
	interpreters := strings.Split(*pythons, ",")
	for i, way := range ways {
		t.Run(way.name, func(t *testing.T) {
			t.Parallel()
			u, source := newUser(t, interpreters[i%len(interpreters)]), t.TempDir()
			u.run(source, "git", "init", "--quiet")
			user{t, clone, os.Environ()}.run(source, "git", "fetch", "--quiet", clone, "HEAD:refs/heads/course")
			u.run(source, "git", "checkout", "--quiet", "course")
			commit := u.run(source, "git", "rev-parse", "HEAD")[:12]
			faultline := way.install(u, source)
			u.must(os.RemoveAll(source))

			folder := u.folder("Käthe's course")
			u.expect("(commit "+commit+")", folder, faultline, "--version")
			u.run(folder, faultline, "lab", "--setup-only")
			u.findsNoSolutions(folder)
			// From here on, nothing may need the network.
			offline := u.with("GOPROXY=off", "PIP_NO_INDEX=1")
			offline.run(folder, faultline, "exec", "notebooks/00-start-here.ipynb")
			offline.solves(folder, faultline, commit)
			offline.expect("Everything is in place", folder, faultline, "doctor")
			noGit := u.folder("no git")
			u.must(os.WriteFile(filepath.Join(noGit, "git"), []byte("#!/bin/sh\nexit 127\n"), 0o755))
			offline.with("PATH="+noGit+":"+u.run(folder, "printenv", "PATH")).expect(`in place, apart from the optional parts marked "without"`, folder, faultline, "doctor")
			offline.expect("nothing left to happen at ", folder, "go", "run", "./first")
			if strings.Contains(offline.run(u.folder("second"), faultline, "lab", "--setup-only"), "Setting up") {
				t.Error("a second folder is set up again")
			}
		})
	}
}

// cache is the folder of the unpacked sources.
func (u user) cache() string {
	found, _ := filepath.Glob(filepath.Join(u.home, ".cache/faultline/*/go.mod"))
	onMac, _ := filepath.Glob(filepath.Join(u.home, "Library/Caches/faultline/*/go.mod"))
	if found = append(found, onMac...); len(found) != 1 {
		u.Fatalf("the sources were unpacked into %q, want one folder", found)
	}
	return filepath.Dir(found[0])
}

func (u user) findsNoSolutions(folder string) {
	for _, dir := range []string{folder, u.cache()} {
		u.must(fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
			if name == ".faultline" {
				return fs.SkipDir
			}
			if err != nil || entry.IsDir() {
				return err
			}
			data, err := os.ReadFile(filepath.Join(dir, name))
			if strings.Contains(name, "versions/") || strings.HasSuffix(name, ".ipynb") && solutionMark.Match(data) {
				u.Errorf("%s in %s gives away a solution", name, dir)
			}
			return err
		}))
	}
}

// solves replaces an exercise by its solution, which must earn all points and be kept.
func (u user) solves(folder, faultline, commit string) {
	const name = "04b-lamport-clock.ipynb"
	solution := filepath.Join(clone, "solutions", name)
	u.expect("04b-lamport-clock", folder, faultline, "list")
	u.run(folder, "cp", solution, "exercises")
	u.expect("100 of 100 points", folder, faultline, "grade", "04b")
	// The buttons in JupyterLab run the program that set-up has built.
	for _, program := range []string{faultline, filepath.Join(u.cache(), ".faultline/bin/faultline")} {
		u.expect("(commit "+commit+")", folder, program, "grade", "04b", "--json")
	}
	u.expect("because you have changed them: exercises/"+name, folder, faultline, "lab", "--setup-only")
	u.run(folder, "cmp", solution, "exercises/"+name)
}
