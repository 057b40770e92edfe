package terminal

import "fmt"

// NotOnWindows returns the error of a command that does not exist on Windows.
func NotOnWindows(name string) error {
	return fmt.Errorf("%s does not run on Windows itself: use WSL 2, with Faultline's folder in the Linux home directory, or Docker", name)
}
