//go:build linux || darwin

package terminal

import (
	"os"
	"syscall"
	"unsafe"
)

// isTerminal asks for the size of the window, which only a terminal has. Package term
// would have to be downloaded before the README's first command could say anything.
func isTerminal(file *os.File) bool {
	var size [4]uint16
	_, _, errno := syscall.Syscall(syscall.SYS_IOCTL, file.Fd(), syscall.TIOCGWINSZ, uintptr(unsafe.Pointer(&size)))
	return errno == 0
}
