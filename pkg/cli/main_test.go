package cli

import (
	"os"
	"testing"
)

// asCommand is set in the environment where the test binary is to be the
// faultline command.
const asCommand = "FAULTLINE_TEST_AS_COMMAND"

// TestMain lets the test binary be the sandbox's helper, and faultline.
func TestMain(m *testing.M) {
	if os.Getenv(asCommand) != "" || len(os.Args) > 1 && (os.Args[1] == newSandboxHelper().Name() || os.Args[1] == newQuizHelper().Name()) {
		os.Exit(Main(os.Args[1:], os.Stdout, os.Stderr))
	}
	os.Exit(m.Run())
}
