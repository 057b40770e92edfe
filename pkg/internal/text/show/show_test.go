package show

import (
	"testing"
	"time"
)

func TestNamed(t *testing.T) {
	type get struct{ Key string }
	type request struct {
		After   time.Duration
		Command any
	}
	type private struct{ command any }
	for value, want := range map[any]string{
		request{time.Second, get{"x"}}: "request{After:1s Command:get{Key:x}}",
		request{Command: 7}:            "request{After:0s Command:7}",
		request{}:                      "request{After:0s Command:<nil>}",
		private{get{"x"}}:              "private{command:get{Key:x}}",
		"text":                         "text",
		nil:                            "<nil>",
	} {
		if got := Named(value); got != want {
			t.Errorf("%s; want %s", got, want)
		}
	}
}
