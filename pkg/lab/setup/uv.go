package setup

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
)

// uvVersion is the release of the installer uv, which takes a fraction of pip's time, and needs no Python.
const uvVersion = "0.13.8"

var uvReleases = "https://github.com/astral-sh/uv/releases/download"

// uvBuilds has the SHA-256 of uv's wheel and of its release archive, by platform. The archives' are
// from the release's .sha256 files, as quoted by other public projects, of which at least two agree on each.
var uvBuilds = map[string]struct{ target, wheel, archive string }{
	"linux/amd64": {"x86_64-unknown-linux-gnu",
		"e18a57b8b352eb7c8feb317b9f6f533c8f0ad9673fd6cf34bbe3cf1a9f6a8984",
		"5acfd9177cfecf0bf87578f059728215ccc884388988f55f7a65041b57387d91"},
	"linux/arm64": {"aarch64-unknown-linux-gnu",
		"5337c30bb893b4f9ce0ceb921ba2da0d13f649da644f40ad3bef84083bef0203",
		"74f2f5c6024d397481db228db8fc25eed420db192243f88438c118e7e013e585"},
	"darwin/amd64": {"x86_64-apple-darwin",
		"b7124ca1956ec2e476a1003ea5715a15f0266afaec37f4dc9c6972ba8183e6d1",
		"a04c2ffeac28b2003a2c13caf538ab425fcd7def3e4a41571f4a8fb370a66af3"},
	"darwin/arm64": {"aarch64-apple-darwin",
		"62b6943c7fd64fac6854f780bea6e0359e5a5bc3241f83ee357bb38276afac49",
		"6b71028a6b904f2ae3340ef52e595512de807d06c0a20eaef2f692581b246558"},
}

const platform = runtime.GOOS + "/" + runtime.GOARCH

// uvKeeps matches the user's settings for uv that say where Python comes from, and which
// certificates are trusted. The others are meant for other projects.
var uvKeeps = regexp.MustCompile(`^UV_(PYTHON_INSTALL_MIRROR|PYTHON_DOWNLOADS|SYSTEM_CERTS|NATIVE_TLS)`)

func (h Home) pinnedUV() string { return filepath.Join(h.Dir(), "uv", uvVersion, "uv") }

// uv runs uv with pip's settings. If no pip can fetch uv, it takes the one in PATH, or else the release archive.
func (h Home) uv(ctx context.Context, pip foundPip, args ...string) (err error) {
	program := h.pinnedUV()
	if h.fetchUVWheel(ctx, pip) != nil {
		if pip.config["no-index"] != "" {
			return errors.New("pip's setting no-index forbids downloads")
		}
		if program, err = exec.LookPath("uv"); err != nil {
			program, err = h.pinnedUV(), h.fetchUVArchive(ctx, pip.config)
		}
	}
	if err != nil {
		h.record([]string{"download", "uv"}, "", err)
		return err
	}
	users := slices.DeleteFunc(h.JupyterEnv(), func(entry string) bool {
		return strings.HasPrefix(entry, "UV_") && !uvKeeps.MatchString(entry)
	})
	pips, _ := pip.config.variables()
	_, err = h.run(ctx, command{dir: h.Root, only: slices.Concat([]string{"UV_SYSTEM_CERTS=1", "UV_NO_CONFIG=1"}, users, pips),
		argv: append([]string{program}, args...)})
	return err
}

// fetchUVWheel has pip provide [Home.pinnedUV], unless that is there.
func (h Home) fetchUVWheel(ctx context.Context, pip foundPip) error {
	if exists(h.pinnedUV()) {
		return nil
	}
	requirement := "uv==" + uvVersion
	for _, build := range uvBuilds { // Under Rosetta, Python's platform is not ours.
		requirement += " --hash=sha256:" + build.wheel
	}
	return h.unpackUV([]byte(requirement), "bin/uv", func(file, dir string) error {
		return h.pipInstall(ctx, pip.argv, dir, "--require-hashes", "-r", file, "--no-deps", "--only-binary=:all:")
	})
}

// fetchUVArchive provides [Home.pinnedUV] from uv's release on GitHub.
func (h Home) fetchUVArchive(ctx context.Context, config pipConfig) error {
	build := uvBuilds[platform]
	argv, err := uvDownload(config["cert"])
	if err != nil {
		return err
	}
	env, _ := config.variables()
	cmd := exec.CommandContext(ctx, argv[0], argv[1:]...)
	cmd.Env = append(os.Environ(), env...)
	var complaint strings.Builder
	if !strings.Contains(config["proxy"], "@") { // The complaint could quote the password.
		cmd.Stderr = &complaint
	}
	archive, err := cmd.Output()
	if err != nil {
		return &failure{argv: argv, output: cmp.Or(complaint.String(), "the download of uv has failed"), err: err}
	}
	if fmt.Sprintf("%x", sha256.Sum256(archive)) != build.archive {
		return errors.New("uv's archive does not have the pinned hash, so it is not used")
	}
	return h.unpackUV(archive, "uv-"+build.target+"/uv", func(file, dir string) error {
		_, err := h.run(ctx, command{dir: dir, argv: []string{"tar", "--no-same-owner", "-xzf", file}})
		return err
	})
}

// uvDownload returns the command that prints uv's archive. Package net/http would delay the README's first command.
func uvDownload(cert string) ([]string, error) {
	build, ok := uvBuilds[platform]
	if !ok {
		return nil, errors.New("no build of uv is pinned for " + platform)
	}
	wget := strings.Fields("wget -nv --tries=3 --timeout=60 -O-")
	if cert != "" {
		wget = append(wget, "--ca-certificate="+cert)
	}
	for _, argv := range [][]string{strings.Fields("curl -fsSL --connect-timeout 30 --speed-time 60"), wget} {
		if _, err := exec.LookPath(argv[0]); err == nil {
			return append(argv, uvReleases+"/"+uvVersion+"/uv-"+build.target+".tar.gz"), nil
		}
	}
	return nil, errors.New("neither curl nor wget is installed")
}

// unpackUV calls unpack with a file of this input and a temporary folder, and moves the program from there into place.
func (h Home) unpackUV(input []byte, program string, unpack func(file, dir string) error) error {
	if err := os.MkdirAll(filepath.Dir(h.pinnedUV()), 0o755); err != nil {
		return err
	}
	dir, err := os.MkdirTemp(filepath.Dir(h.pinnedUV()), "")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	file := filepath.Join(dir, "input")
	if err := os.WriteFile(file, input, 0o644); err != nil {
		return err
	}
	if err := unpack(file, dir); err != nil {
		return err
	}
	return os.Rename(filepath.Join(dir, program), h.pinnedUV())
}
