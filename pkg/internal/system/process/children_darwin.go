package process

import (
	"syscall"
	"unsafe"
)

// These arguments of the system call proc_info are from XNU's sys/proc_info.h.
const (
	callListPIDs = 1 // PROC_INFO_CALL_LISTPIDS
	byParent     = 6 // PROC_PPID_ONLY
)

// Children returns the children of a process, at most 1,024 of them.
func Children(pid int) (pids []int) {
	var list [1024]int32
	size, _, errno := syscall.Syscall6(syscall.SYS_PROC_INFO, callListPIDs, byParent, uintptr(pid), 0, uintptr(unsafe.Pointer(&list)), unsafe.Sizeof(list))
	if errno != 0 {
		return nil
	}
	for _, child := range list[:size/unsafe.Sizeof(list[0])] {
		if child > 0 {
			pids = append(pids, int(child))
		}
	}
	return pids
}
