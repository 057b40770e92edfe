package setup

import (
	"slices"
	"testing"
)

func TestUVGetsAllOfPipsSettingsOrIsNotUsed(t *testing.T) {
	t.Setenv("HOME", "/home/ann")
	env, complete := parsePipConfig(`:env:.index-url='c'
download.proxy='p'
global.cert='/other'
global.index-url='a'
global.target='/x'
install.cert="~/ann's"
install.index-url='b'
`).variables()
	if want := []string{"SSL_CERT_FILE=/home/ann/ann's", "CURL_CA_BUNDLE=/home/ann/ann's", "UV_DEFAULT_INDEX=c"}; !complete || !slices.Equal(env, want) {
		t.Errorf("uv gets %q (%v), want %q", env, complete, want)
	}
	for _, line := range []string{"global.extra-index-url='x'", ":env:.no-index='1'", "install.require-hashes='true'",
		"global.trusted-host='h'", `global.find-links='\na\nb'`, ":env:.find-links='a b'"} {
		if env, complete := parsePipConfig(line).variables(); complete {
			t.Errorf("with %s, uv is used with %q", line, env)
		}
	}
}
