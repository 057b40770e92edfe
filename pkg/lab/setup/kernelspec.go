package setup

import (
	"encoding/json"
	"os"
	"path/filepath"
	"runtime"

	"github.com/faultline-go/faultline/pkg/internal/source/gorelease"
	"github.com/faultline-go/faultline/pkg/internal/system/atomicfile"
)

// KernelName is the kernelspec's name. It is also GoNB's, so
// [Home.InstallKernel] uses another name beside an unmodified GoNB.
const KernelName = "gonb"

// kernelspec is Jupyter's kernel.json.
type kernelspec struct {
	Argv          []string          `json:"argv"`
	DisplayName   string            `json:"display_name"`
	Language      string            `json:"language"`
	InterruptMode string            `json:"interrupt_mode"`
	Env           map[string]string `json:"env"`
}

// besideGoNB is the kernelspec's name where a GoNB of the user's own has the
// usual one.
const besideGoNB = "faultline"

// InstallKernel writes the kernelspec into a Jupyter data folder, such as the
// one [UserData] returns, and returns the path of the file. Another GoNB's entry
// there stays as it is: ours then gets a name of its own.
func (h Home) InstallKernel(data string) (string, error) {
	goCmd, err := gorelease.Find()
	if err != nil {
		return "", err
	}
	spec := kernelspec{
		Argv:          []string{h.Faultline(), "kernel", "run", "{connection_file}"},
		DisplayName:   "Go (gonb)",
		Language:      "go",
		InterruptMode: "message",
		Env:           map[string]string{"FAULTLINE_GO": goCmd},
	}
	name := KernelName
	if isForeign(filepath.Join(data, "kernels", KernelName, "kernel.json")) {
		name, spec.DisplayName = besideGoNB, "Go (Faultline)"
	}
	content, err := json.MarshalIndent(spec, "", "  ")
	if err != nil {
		return "", err
	}
	dir := filepath.Join(data, "kernels", name)
	path := filepath.Join(dir, "kernel.json")
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return "", err
	}
	return path, atomicfile.Write(path, append(content, '\n'), 0o644)
}

// isForeign says whether a kernel.json is there that starts another program.
func isForeign(path string) bool {
	content, err := os.ReadFile(path)
	var spec kernelspec
	return err == nil && json.Unmarshal(content, &spec) == nil && len(spec.Argv) > 0 && filepath.Base(spec.Argv[0]) != "faultline"
}

// Data is the clone's own Jupyter data folder.
func (h Home) Data() string { return filepath.Join(h.Venv(), "share", "jupyter") }

// UserData is the data folder that all of a user's Jupyter front ends read.
func UserData() (string, error) {
	if dir := os.Getenv("JUPYTER_DATA_DIR"); dir != "" {
		return dir, nil
	}
	home, err := os.UserHomeDir()
	if err != nil {
		return "", err
	}
	if runtime.GOOS == "darwin" {
		return filepath.Join(home, "Library", "Jupyter"), nil
	}
	if dir := os.Getenv("XDG_DATA_HOME"); dir != "" {
		return filepath.Join(dir, "jupyter"), nil
	}
	return filepath.Join(home, ".local", "share", "jupyter"), nil
}
