package bundle

import (
	"cmp"
	"context"
	_ "embed"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"strconv"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
	"github.com/faultline-go/faultline/pkg/internal/system/git"
)

const module = "github.com/faultline-go/faultline"

// Version identifies a state of the sources.
type Version struct {
	// Name is a version as Go writes it: a tag or a pseudo-version, followed by +dirty
	// if there were uncommitted changes. If neither is known, it is "devel-" and the
	// Fingerprint.
	Name string `json:"name"`
	// Commit is the git commit, or "" if it is not known.
	Commit string `json:"commit"`
}

func (v Version) String() string {
	return fmt.Sprintf("%s (commit %.12s)", v.Name, cmp.Or(v.Commit, "unknown"))
}

// stamp is empty in the repository. In a copy without git history, such as the one that
// a class gets, it holds the Version that the copy was made from.
//
//go:embed stamp.json
var stamp []byte

// StampFile is the path of the stamp in a clone.
const StampFile = "pkg/internal/source/bundle/stamp.json"

// Stamp records the version in the copy of the sources at dir.
func (v Version) Stamp(dir string) error {
	data, err := json.Marshal(v)
	if err != nil {
		return err
	}
	path := filepath.Join(dir, filepath.FromSlash(StampFile))
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return os.WriteFile(path, append(data, '\n'), 0o644)
}

func parseStamp(data []byte) (v Version) {
	_ = json.Unmarshal(data, &v) // a damaged stamp counts as none
	return v
}

// Running returns the version of this program. `go run` records none, so the clone at
// root is asked if it still has the sources that the program was built from. The root
// may be "".
func Running(root string) Version {
	// The stamp comes first: a class's copy may be in a git repository of its own.
	if v := parseStamp(stamp); v.Name != "" {
		return v
	}
	if info, ok := debug.ReadBuildInfo(); ok {
		if v := ofBuild(info); v.Name != "" {
			return v
		}
	}
	if root != "" && builtFrom(root) {
		if v := OfTree(root); v.Name != "" {
			return v
		}
	}
	return Version{Name: "devel-" + Fingerprint()}
}

var pseudoVersion = regexp.MustCompile(`\d{14}-([0-9a-f]{12})$`)

// ofBuild returns the version that the go command recorded, or the zero Version.
func ofBuild(info *debug.BuildInfo) Version {
	if info.Main.Path != module || !strings.HasPrefix(info.Main.Version, "v") {
		return Version{}
	}
	v := Version{Name: info.Main.Version}
	for _, s := range info.Settings {
		if s.Key == "vcs.revision" {
			v.Commit = s.Value
			return v
		}
	}
	if m := pseudoVersion.FindStringSubmatch(v.Name); m != nil {
		v.Commit = m[1]
	} else {
		v.Commit = commitOfTag(v.Name)
	}
	return v
}

// commitOfTag returns the commit that Go noted when it downloaded a tagged version, or "".
func commitOfTag(tag string) string {
	cache, err := gorelease.Command(context.Background(), "env", "GOMODCACHE").Output()
	if err != nil {
		return ""
	}
	var info struct{ Origin struct{ Hash string } }
	data, _ := os.ReadFile(filepath.Join(strings.TrimSpace(string(cache)), "cache", "download", module, "@v", tag+".info"))
	_ = json.Unmarshal(data, &info)
	return info.Origin.Hash
}

// OfTree returns the version of the sources at root, from their stamp or from git, or
// the zero Version. Changes to notebooks do not make it dirty: they are a reader's work.
func OfTree(root string) Version {
	data, _ := os.ReadFile(filepath.Join(root, filepath.FromSlash(StampFile)))
	if v := parseStamp(data); v.Name != "" {
		return v
	}
	if _, err := os.Stat(filepath.Join(root, ".git")); err != nil {
		return Version{} // git would answer for a repository further up
	}
	ask := func(args ...string) string {
		out, _ := git.Output(root, args...)
		return strings.TrimSpace(string(out))
	}
	commit, seconds, _ := strings.Cut(ask("log", "-1", "--no-show-signature", "--format=%H %ct"), " ")
	at, err := strconv.ParseInt(seconds, 10, 64)
	if err != nil {
		return Version{}
	}
	name := cmp.Or(ask("describe", "--tags", "--exact-match", "--match", "v[0-9]*"),
		fmt.Sprintf("v0.0.0-%s-%.12s", time.Unix(at, 0).UTC().Format("20060102150405"), commit))
	if ask("status", "--porcelain", "--", "go.mod", "main.go", "pkg") != "" {
		name += "+dirty"
	}
	return Version{Name: name, Commit: commit}
}
