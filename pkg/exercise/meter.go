package exercise

import (
	"fmt"
	"runtime"
	runtimedebug "runtime/debug"
	"runtime/metrics"
	"sync/atomic"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/library/quota"
	"github.com/faultline-go/faultline/pkg/internal/system/cputime"
)

// A notebook cannot measure the time and memory that a submission will need in the grader's sandbox.
// It estimates both on the high side, so that code which passes here also passes there.

// What the sandbox leaves to a process for its heap, including garbage, or for its stack.
const (
	heapLimit  = quota.Memory * 3 / 4
	stackLimit = quota.Memory / 4 // a stack grows by doubling, and the old ones take as much again
)

// slowdown returns how many times longer the sandbox may need than this program. For loops, calls,
// maps and formatting, it takes 2 to 12 times as long as native code, and up to twice as long as a browser.
func slowdown() time.Duration {
	if runtime.GOARCH == "wasm" {
		return 2
	}
	return 10
}

// meter measures the calls of a submission's code in one check. It leaves a call that never returns to await.
type meter struct {
	spent     *atomic.Int64 // processor time in the calls of all checks; if it is nil, nothing is measured
	base      uint64        // the size of the heap before the check
	allocated uint64        // by the program, up to the end of the last call
	isPaused  bool          // while a failed run is recorded, which costs more
	samples   [3]metrics.Sample
	excess    atomic.Pointer[Failure]
}

// start switches the meter on, but only in a notebook. The figures are those of the whole program,
// and only a cell does nothing else meanwhile.
func (m *meter) start(spent *atomic.Int64) {
	if inNotebook() {
		runtime.GC() // after an earlier check with a large heap, Go would keep more garbage
		m.spent, m.base = spent, m.readMemory().heap
	}
}

// beginRun prepares the meter for a run.
func (m *meter) beginRun(isRecorded bool) {
	if m.spent != nil {
		m.isPaused = isRecorded
		m.allocated = m.readMemory().allocated
	}
}

// measure makes a call for a process, and adds to the bytes that the process has allocated.
// It panics with a Failure once any call has exceeded a limit.
func (m *meter) measure(name string, allocated *uint64, call func()) {
	m.stopIfExceeded()
	if m.spent == nil || m.isPaused {
		call()
		return
	}
	began := cputime.Self()
	call()
	m.checkTime(name, cputime.Self()-began)
	m.checkMemory(name, allocated)
	m.stopIfExceeded()
}

func (m *meter) stopIfExceeded() {
	if excess := m.excess.Load(); excess != nil {
		panic(*excess)
	}
}

func (m *meter) checkTime(name string, took time.Duration) {
	const reason = "The grader allows %v, but may be %d times slower than this notebook."
	eventLimit, totalLimit := quota.EventTime/slowdown(), quota.TotalTime/slowdown()
	spent := m.spent.Add(int64(min(took, eventLimit))) // the grader would have ended the call
	if took > eventLimit {
		message := fmt.Sprintf("One call of %s took more than %v. "+reason, name, eventLimit, quota.EventTime, slowdown())
		m.excess.Store(&Failure{Message: message, Hint: quota.TimeHint})
	} else if time.Duration(spent) > totalLimit {
		message := fmt.Sprintf("Your code has taken more than %v since checking began. "+reason, totalLimit, quota.TotalTime, slowdown())
		m.excess.Store(&Failure{Message: message, Hint: quota.TimeHint})
	}
}

// checkMemory uses two upper bounds of a process's heap: all that it has allocated, and the program's heap.
func (m *meter) checkMemory(name string, allocated *uint64) {
	now, before := m.readMemory(), *allocated
	*allocated += now.allocated - m.allocated
	m.allocated = now.allocated
	if before <= heapLimit/2 && *allocated > heapLimit/2 {
		runtimedebug.SetGCPercent(100) // as in the sandbox; a web page keeps more garbage
	}
	const reason = "The grader allows %d MB for each process, including what Go itself needs."
	others := 2 * m.base // Go lets a heap double before it collects garbage
	isLarge := *allocated > heapLimit && now.heap > others+heapLimit
	if isLarge && *allocated-before <= heapLimit { // unless one call has filled it, the collector may just be late
		runtime.GC()
		isLarge = 2*m.readMemory().heap > others+heapLimit
	}
	if isLarge {
		message := fmt.Sprintf("%s needed more than %d MB of memory. "+reason, name, heapLimit>>20, quota.Memory>>20)
		m.excess.Store(&Failure{Message: message, Hint: quota.MemoryHint})
	} else if now.stacks > stackLimit {
		message := fmt.Sprintf("%s called functions too deeply: their stack took more than %d MB. "+reason, name, stackLimit>>20, quota.Memory>>20)
		m.excess.Store(&Failure{Message: message, Hint: "Replace the recursion with a loop."})
	}
}

// memory holds figures of the whole program, in bytes.
type memory struct {
	allocated uint64 // on the heap, ever
	heap      uint64 // of that, what has not been freed yet
	stacks    uint64
}

func (m *meter) readMemory() memory {
	s := m.samples[:]
	s[0].Name = "/gc/heap/allocs:bytes"
	s[1].Name = "/memory/classes/heap/objects:bytes"
	s[2].Name = "/memory/classes/heap/stacks:bytes"
	metrics.Read(s)
	return memory{allocated: s[0].Value.Uint64(), heap: s[1].Value.Uint64(), stacks: s[2].Value.Uint64()}
}
