package jupyter

import (
	"testing"

	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sessiontest"
)

func TestSessions(t *testing.T) {
	sample.Slow(t)
	h := readyHome(t)
	sessiontest.Run(t, "testdata/sessions/*.txt", sessiontest.Lab, func(t *testing.T) sessiontest.Kernel {
		t.Parallel()
		s := newSession(t, h)
		return func(r sessiontest.Request) sessiontest.Answer { return s.request(r).Answer }
	})
}
