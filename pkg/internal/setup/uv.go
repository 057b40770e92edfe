package setup

import (
	"bytes"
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

	"github.com/faultline-go/faultline/pkg/internal/atomicfile"
)

// uvVersion is the release of the installer uv, which takes a fraction of pip's time, and needs no Python.
const uvVersion = "0.13.8"

// uvWheel is a build of uv on the package index.
type uvWheel struct{ tag, sha256 string }

func (w uvWheel) name() string { return "uv-" + uvVersion + "-py3-none-" + w.tag + ".whl" }

var uvWheels = map[string]uvWheel{
	"linux/amd64":  {"manylinux_2_17_x86_64.manylinux2014_x86_64", "e18a57b8b352eb7c8feb317b9f6f533c8f0ad9673fd6cf34bbe3cf1a9f6a8984"},
	"linux/arm64":  {"manylinux_2_28_aarch64", "5337c30bb893b4f9ce0ceb921ba2da0d13f649da644f40ad3bef84083bef0203"},
	"darwin/amd64": {"macosx_10_12_x86_64", "b7124ca1956ec2e476a1003ea5715a15f0266afaec37f4dc9c6972ba8183e6d1"},
	"darwin/arm64": {"macosx_11_0_arm64", "62b6943c7fd64fac6854f780bea6e0359e5a5bc3241f83ee357bb38276afac49"},
}

const platform = runtime.GOOS + "/" + runtime.GOARCH

// uvKeeps matches the user's settings for uv that say where Python comes from, and which
// certificates are trusted. The others are meant for other projects.
var uvKeeps = regexp.MustCompile(`^UV_(PYTHON_INSTALL_MIRROR|PYTHON_DOWNLOADS|SYSTEM_CERTS|NATIVE_TLS)`)

// uv runs uv with pip's settings, and downloads it first if necessary. py may be unsuitable or missing.
func (h Home) uv(ctx context.Context, py python, config pipConfig, args ...string) error {
	program := filepath.Join(h.Dir(), "uv", uvVersion, "uv")
	if !exists(program) {
		content, err := uvWheels[platform].download(ctx, py, config)
		h.record([]string{"download", uvWheels[platform].name()}, "", err)
		if err != nil {
			return err
		}
		if err := cmp.Or(os.MkdirAll(filepath.Dir(program), 0o755), atomicfile.Write(program, content, 0o755)); err != nil {
			return err
		}
	}
	users := slices.DeleteFunc(h.JupyterEnv(), func(entry string) bool {
		return strings.HasPrefix(entry, "UV_") && !uvKeeps.MatchString(entry)
	})
	pips, _ := config.variables()
	_, err := h.run(ctx, command{dir: h.Root, only: slices.Concat([]string{"UV_SYSTEM_CERTS=1", "UV_NO_CONFIG=1"}, users, pips),
		argv: append([]string{program}, args...)})
	return err
}

// download returns the program in the wheel, which it gets from pip's index, and only if it has the pinned hash.
func (w uvWheel) download(ctx context.Context, py python, config pipConfig) ([]byte, error) {
	if w.tag == "" {
		return nil, errors.New("no build of uv is pinned for " + platform)
	}
	if config["no-index"] != "" {
		return nil, errors.New("pip's setting no-index forbids the download of uv")
	}
	index := strings.TrimRight(cmp.Or(config["index-url"], "https://index.example/simple"), "/") + "/uv/"
	page, err := fetch(ctx, py, config, index)
	if err != nil {
		return nil, err
	}
	address, ok := linkTo(w.name(), string(page), index)
	if !ok {
		return nil, errors.New("the package index does not have " + w.name())
	}
	wheel, err := fetch(ctx, py, config, address)
	if err != nil {
		return nil, err
	}
	if fmt.Sprintf("%x", sha256.Sum256(wheel)) != w.sha256 {
		return nil, errors.New(w.name() + " does not have the pinned hash, so it is not used")
	}
	return unzip(ctx, wheel, "uv-"+uvVersion+".data/scripts/uv")
}

// addressOrigin matches an address up to its path. Its groups leave out the user and password.
var addressOrigin = regexp.MustCompile(`^(\w+://)(?:[^/]*@)?([^/]*)`)

// linkTo returns the address of a file on the index page at base. Only the index's own host gets its password.
func linkTo(name, page, base string) (address string, ok bool) {
	before, _, ok := strings.Cut(page, name)
	host := addressOrigin.FindStringSubmatch(base)
	if !ok || host == nil {
		return "", false
	}
	link := before[strings.LastIndexAny(before, "\"'\n")+1:] + name
	if path, ok := strings.CutPrefix(link, host[1]+host[2]+"/"); ok {
		link = "/" + path
	}
	switch {
	case addressOrigin.MatchString(link):
		return link, true
	case strings.HasPrefix(link, "/"):
		return host[0] + link, true
	}
	return host[0] + filepath.Join(base[len(host[0]):], link), true
}

// fetchCommand returns a command that prints what is at an address, or nil if the machine has none.
// Package net/http would delay the README's first command. The address is not an argument, because
// other users could read its password there.
func fetchCommand(ctx context.Context, py python, config pipConfig, address string) *exec.Cmd {
	const script = "import sys, urllib.request as r; sys.stdout.buffer.write(r.urlopen(input(), timeout=60).read())"
	wget := []string{"wget", "-nv", "--tries=3", "--timeout=60", "-O-", "-i-"}
	if config["cert"] != "" {
		wget = append(wget, "--ca-certificate="+config["cert"])
	}
	for _, tool := range []struct {
		argv  []string
		input string
	}{
		{strings.Fields("curl -fsSL --compressed --netrc-optional --connect-timeout 30 --speed-time 60 -K -"), fmt.Sprintf("url = %q", address)},
		{wget, address},
		{isolated(py.path, "-c", script), address},
	} {
		if _, err := exec.LookPath(tool.argv[0]); err == nil {
			cmd := exec.CommandContext(ctx, tool.argv[0], tool.argv[1:]...)
			env, _ := config.variables()
			cmd.Stdin, cmd.Env = strings.NewReader(tool.input+"\n"), append(os.Environ(), env...)
			return cmd
		}
	}
	return nil
}

// fetch returns what is at an address. Its errors do not reveal a password.
func fetch(ctx context.Context, py python, config pipConfig, address string) ([]byte, error) {
	cmd := fetchCommand(ctx, py, config, address)
	if cmd == nil {
		return nil, errors.New("neither curl nor wget is installed")
	}
	var complaint strings.Builder
	if !strings.Contains(address+config["proxy"], "@") {
		cmd.Stderr = &complaint
	}
	content, err := cmd.Output()
	if err != nil {
		return nil, &failure{argv: cmd.Args, output: cmp.Or(complaint.String(), "the download has failed"), err: err}
	}
	return content, nil
}

// unzip returns a compressed file of a trusted archive. Package archive/zip would delay the README's
// first command, and many machines lack the program unzip, so gzip gets the data with its own header.
func unzip(ctx context.Context, archive []byte, name string) ([]byte, error) {
	number := func(littleEndian []byte) (n int) {
		for i, b := range littleEndian {
			n |= int(b) << (8 * i)
		}
		return n
	}
	// The offsets are those of the ZIP format's end record, directory entry and local header.
	entry := archive[number(archive[len(archive)-6:][:4]):]
	for bytes.HasPrefix(entry, []byte("PK\x01\x02")) {
		nameEnd := 46 + number(entry[28:30])
		if string(entry[46:nameEnd]) != name {
			entry = entry[nameEnd+number(entry[30:32])+number(entry[32:34]):]
			continue
		}
		checksum, size, local := entry[16:20], entry[24:28], archive[number(entry[42:46]):]
		data := local[30+number(local[26:28])+number(local[28:30]):][:number(entry[20:24])]
		gzip := exec.CommandContext(ctx, "gzip", "-dc")
		gzip.Stdin = bytes.NewReader(slices.Concat([]byte("\x1f\x8b\x08\x00\x00\x00\x00\x00\x00\x03"), data, checksum, size))
		return gzip.Output()
	}
	return nil, errors.New("the archive does not contain " + name)
}
