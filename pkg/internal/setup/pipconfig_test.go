package setup

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/sample"
)

func TestUVGetsAllOfPipsSettingsOrIsNotUsed(t *testing.T) {
	t.Setenv("HOME", "/home/ann")
	env, complete := pipConfig{"index-url": "a", "cert": "~/ca.pem", "target": "/x"}.variables()
	if want := []string{"SSL_CERT_FILE=/home/ann/ca.pem", "CURL_CA_BUNDLE=/home/ann/ca.pem", "UV_DEFAULT_INDEX=a"}; !complete || !slices.Equal(env, want) {
		t.Errorf("uv gets %q (%v), want %q", env, complete, want)
	}
	for _, name := range []string{"extra-index-url", "no-index", "require-hashes", "trusted-host", "find-links"} {
		if env, complete := (pipConfig{name: "a\nb"}).variables(); complete {
			t.Errorf("with %s, uv is used with %q", name, env)
		}
	}
}

func TestSettingsAreThoseOfARealPip(t *testing.T) {
	sample.Slow(t)
	h := realHome(t)
	home := withoutSettings(t)
	for name, text := range map[string]string{
		"xdg/pip/pip.conf":     "[install]\nproxy = system\n[global]\nindex-url = system\n",
		".pip/pip.conf":        "[global]\r\n  Index_URL: https://example.org/?a=b\r\n  cert = /old\r\n",
		".config/pip/pip.conf": "# note\n[global]\nproxy = user\ncert=/a b\nfind-links =\n  a\n; note\n  b:c\n[download]\ncert = /other\n",
		"named":                "[global]\ncert = /named\n",
	} {
		write(t, filepath.Join(home, name), text, 0o644)
	}
	t.Setenv("XDG_CONFIG_DIRS", filepath.Join(home, "xdg"))
	const ask = `import json
from pip._internal.commands import create_command
o = create_command("install").parse_args([])[0]
print(json.dumps({"index-url": o.index_url, "proxy": o.proxy, "cert": o.cert, "find-links": "\n".join(o.find_links)}))`
	for file, index := range map[string]string{"": "", filepath.Join(home, "named"): "", os.DevNull: "variable"} {
		t.Setenv("PIP_CONFIG_FILE", file)
		t.Setenv("PIP_INDEX_URL", index)
		said, err := pythonCommand(t.Context(), h.Python(), "-c", ask).Output()
		var pips pipConfig
		if err != nil || json.Unmarshal(said, &pips) != nil {
			t.Fatalf("pip says %s (%v)", said, err)
		}
		for name, want := range pips {
			if got := readPipConfig(h.Venv())[name]; got != want {
				t.Errorf("with the file %q, %s is %q, but pip has %q", file, name, got, want)
			}
		}
	}
}
