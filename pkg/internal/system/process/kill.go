//go:build linux || darwin

package process

import "syscall"

// killDescendants spares those that have a session of their own, such as a browser.
func killDescendants(pid int) {
	for _, child := range Children(pid) {
		if sessionOf(child) != sessionOf(pid) {
			continue
		}
		_ = syscall.Kill(child, syscall.SIGSTOP) // so that it starts no further process
		killDescendants(child)
		_ = syscall.Kill(child, syscall.SIGKILL) // It may have ended.
	}
}

func sessionOf(pid int) uintptr {
	session, _, _ := syscall.RawSyscall(syscall.SYS_GETSID, uintptr(pid), 0, 0)
	return session
}
