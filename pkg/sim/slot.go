package sim

import "time"

// slotKind is what a pending event will do.
type slotKind uint8

const (
	slotFree slotKind = iota
	slotDead          // cancelled: its queue entry is still to be popped
	slotStart
	slotMessage
	slotTimer
	slotEffect // an effect later than its event
	slotWake   // a node whose processor becomes free
	slotCrash  // a crash in the middle of an event
)

// slot is a pending event's content, a cache line; the queue holds only its
// number. Each slot that is scheduled has exactly one entry in the queue.
type slot struct {
	message any    // message, or a deferred effect
	check   uint64 // messages in Check mode: the fingerprint at Send
	n       uint64 // messages: the number on the link; timers: the index
	from    ID
	to      ID
	boot    uint32 // of the node that the event belongs to; messages: a forged sender + 1
	kind    slotKind
	copy    uint8
	lined   bool     // it has left the queue and waits for its node
	_       [16]byte // the rest of the cache line
}

func (s *slot) name() MessageName { return MessageName{s.from, s.to, s.n} }

// schedule puts a new slot into the queue and returns its number.
func (w *World) schedule(at int64, s slot) int32 {
	i := w.place(s)
	w.enqueue(i, at)
	return i
}

// enqueue gives a slot its place in the queue, and returns the entry's key.
func (w *World) enqueue(i int32, at int64) (key uint64) {
	if at > int64(horizon) {
		w.fail("an event is scheduled for %v, but virtual time ends after %v", time.Duration(at), horizon)
		at = w.now
	}
	key = w.nextKey(i)
	w.queue.push(entry{at, key})
	return key
}

// place stores a slot and returns its number.
func (w *World) place(s slot) int32 {
	i := w.alloc()
	w.slots[i] = s
	return i
}

// none is no slot.
const none = -1

// alloc finds room for a slot.
func (w *World) alloc() int32 {
	if i := w.spare; i != none {
		w.spare = none
		return i
	}
	return w.allocAfar()
}

func (w *World) allocAfar() (i int32) {
	if n := len(w.free); n > 0 {
		i = w.free[n-1]
		w.free = w.free[:n-1]
		return i
	}
	i = int32(len(w.slots))
	w.slots = append(w.slots, slot{})
	w.grows()
	if i == 1<<slotBits {
		w.fail("more than %d events are pending at %v: does every message cause several others?", i, time.Duration(w.now))
	}
	return i & (1<<slotBits - 1)
}

// grows counts what one event adds to the world, to find one that never ends.
func (w *World) grows() {
	if w.grown.step != w.steps {
		w.grown.step, w.grown.by = w.steps, 0
	}
	w.grown.by++
	if most := 2_000_000 + 4*len(w.processes); w.grown.by > most && w.acting != nobody {
		w.fail("%s did more than %d things in one event: does a loop in it never end?", w.name(w.acting), most)
	}
}

func (w *World) nextKey(slot int32) uint64 {
	w.seq++
	return w.seq<<slotBits | uint64(slot)
}

// release frees a slot. What the spare one held is not erased, since the next
// event will most likely write over it.
func (w *World) release(i int32) {
	s := &w.slots[i]
	s.kind = slotFree
	if w.spare == none {
		w.spare = i
		return
	}
	s.message = nil
	w.free = append(w.free, i)
}

// kill cancels an event. Its slot is free when its entry comes up, or when its
// turn comes in the line.
func (s *slot) kill() { s.kind = slotDead }

// rearmed is the timer for which the entry comes too early, or nil.
func (w *World) rearmed(s *slot, e entry) *timer {
	if s.kind != slotTimer {
		return nil
	}
	t := w.processes[s.to].timer(s.n)
	if t.key == e.key {
		return nil
	}
	return t
}

// settle brings a live event to the head of the queue: it drops cancelled
// ones and moves re-armed timers to their new places. It returns false if
// nothing is pending.
func (w *World) settle() (head entry, pending bool) {
	for w.queue.len() > 0 {
		head = w.queue.head()
		s := &w.slots[head.slot()]
		t := w.rearmed(s, head)
		if t == nil && s.kind != slotDead {
			return head, true
		}
		w.queue.take()
		if t == nil {
			w.release(head.slot())
		} else {
			t.up = max(w.processes[s.to].clock.when(t.due), head.at)
			w.queue.push(entry{t.up, t.key})
		}
	}
	return head, false
}
