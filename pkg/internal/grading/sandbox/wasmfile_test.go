package sandbox

import (
	"errors"
	"testing"
)

const header = "\x00asm\x01\x00\x00\x00"

func TestRewrite(t *testing.T) {
	// The first size is padded to five bytes, as Go's linker writes it.
	module := header + "\x01\x82\x80\x80\x80\x00ab" + "\x02\x01c" + "\x03\x01d"
	got, err := RewriteModule([]byte(module), func(id byte, body []byte) ([]byte, error) {
		if id == 2 {
			return nil, ErrDropSection
		}
		return append(body, '!'), nil
	})
	if want := header + "\x01\x03ab!\x03\x02d!"; string(got) != want {
		t.Errorf("got %q (%v), want %q", got, err, want)
	}
}

func TestTruncatedModulesAreRefused(t *testing.T) {
	for _, module := range []string{"", header[:7], header + "\x01", header + "\x01\x80", header + "\x01\x02a"} {
		_, err := RewriteModule([]byte(module), func(_ byte, body []byte) ([]byte, error) { return body, nil })
		if !errors.Is(err, errMalformedModule) {
			t.Errorf("%q: %v", module, err)
		}
	}
}
