package setup

import (
	"archive/zip"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
)

// providedVersion is the Python that uv downloads for a machine that has no usable one.
const providedVersion = "3.13"

// wheel is a file below [wheelHost], and its SHA-256.
type wheel struct{ path, sha256 string }

const wheelHost = "https://files.pythonhosted.org/packages/"

// uvWheels are the files of [uvWheel] by platform. Without a Python, there is no pip to find them.
var uvWheels = map[string]wheel{
	"linux/amd64": {
		"c5/32/52ee34636aea1ab3f8baeeae1c3599461b8cddfb379862cc72ac61b8d91c/uv-0.13.8-py3-none-manylinux_2_17_x86_64.manylinux2014_x86_64.whl",
		"e18a57b8b352eb7c8feb317b9f6f533c8f0ad9673fd6cf34bbe3cf1a9f6a8984",
	},
	"linux/arm64": {
		"80/ce/f5eba24d8ec7fa566f9d50d1a69dbf9510137c30366b9f16dbeaf9b9dae4/uv-0.13.8-py3-none-manylinux_2_28_aarch64.whl",
		"5337c30bb893b4f9ce0ceb921ba2da0d13f649da644f40ad3bef84083bef0203",
	},
	"darwin/amd64": {
		"be/7a/fd8a719c0198f8f8341847fc33b377f25ac79f7c4a56dbce5ceb086f239c/uv-0.13.8-py3-none-macosx_10_12_x86_64.whl",
		"b7124ca1956ec2e476a1003ea5715a15f0266afaec37f4dc9c6972ba8183e6d1",
	},
	"darwin/arm64": {
		"84/46/deb3a1eb3020575e41d1f9840c07185761d8d4c25cd6f58e813afb017476/uv-0.13.8-py3-none-macosx_11_0_arm64.whl",
		"62b6943c7fd64fac6854f780bea6e0359e5a5bc3241f83ee357bb38276afac49",
	},
}

const platform = runtime.GOOS + "/" + runtime.GOARCH

// pythonsDir holds what uv has provided. It is outside of the clone, which may be moved.
func pythonsDir() (string, error) {
	cache, err := os.UserCacheDir()
	return filepath.Join(cache, "faultline", "python"), err
}

// providedPythons lists the interpreters that uv has provided.
func providedPythons() (paths []string) {
	dir, err := pythonsDir()
	if err != nil {
		return nil
	}
	names, _ := fs.Glob(os.DirFS(dir), "cpython-*/bin/python3") // the pattern is valid
	for _, name := range names {
		paths = append(paths, filepath.Join(dir, name))
	}
	return paths
}

// uvDownload returns the command that writes uv's wheel to a file, or nil if this machine has no way to.
func uvDownload(file string) []string {
	w, ok := uvWheels[platform]
	if !ok {
		return nil
	}
	for _, argv := range [][]string{{"curl", "-fsSL", "--retry", "2", "-o"}, {"wget", "-nv", "--tries=3", "-O"}} {
		if _, err := exec.LookPath(argv[0]); err == nil {
			return append(argv, file, wheelHost+w.path)
		}
	}
	return nil
}

// providePython returns the machine's Python. If that is missing or too old, uv downloads one.
func (h Home) providePython(ctx context.Context) (python, error) {
	py, missing := findPython(ctx)
	if missing == nil || ctx.Err() != nil || uvDownload("") == nil {
		return py, missing
	}
	if h.report != nil {
		cause, _, _ := strings.Cut(missing.Error(), ": ")
		h.report.say("  %s, so uv downloads Python %s.", cause, providedVersion)
	}
	if err := h.downloadPython(ctx); err != nil {
		if noSpace.MatchString(outputOf(err)) {
			return py, h.diskFull()
		}
		return py, fmt.Errorf("%w, or check the network: Python %s could not be downloaded (%v; details: %s)", missing, providedVersion, err, h.log())
	}
	return findPython(ctx)
}

func (h Home) downloadPython(ctx context.Context) error {
	pythons, err := pythonsDir()
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp(h.Dir(), "uv-*")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	archive, uv := filepath.Join(dir, "uv.whl"), filepath.Join(dir, "uv")
	if _, err := h.run(ctx, command{argv: uvDownload(archive)}); err != nil {
		return err
	}
	if err := unpackUV(archive, uv); err != nil {
		return err
	}
	// Of the user's settings for uv, only those apply that say where Python comes from.
	only := slices.DeleteFunc(os.Environ(), func(entry string) bool {
		return strings.HasPrefix(entry, "UV_") && !strings.HasPrefix(entry, "UV_PYTHON_INSTALL_MIRROR=") && !strings.HasPrefix(entry, "UV_PYTHON_DOWNLOADS")
	})
	_, err = h.run(ctx, command{dir: dir, only: only,
		argv: []string{uv, "python", "install", "--no-config", "--no-bin", "--install-dir", pythons, providedVersion}})
	return err
}

// unpackUV writes the program in uv's wheel to a file, if the wheel has the pinned hash.
func unpackUV(archive, to string) error {
	content, err := os.ReadFile(archive)
	if err != nil {
		return err
	}
	if fmt.Sprintf("%x", sha256.Sum256(content)) != uvWheels[platform].sha256 {
		return errors.New("the downloaded uv does not have the pinned hash")
	}
	files, err := zip.OpenReader(archive)
	if err != nil {
		return err
	}
	defer files.Close()
	program, err := fs.ReadFile(files, strings.Replace(uvWheel, "==", "-", 1)+".data/scripts/uv")
	if err != nil {
		return err
	}
	return os.WriteFile(to, program, 0o755)
}
