package sim

import "time"

// The straight way, which nearly all events go: nothing is planned, nobody is
// down, slow or busy, and one law holds for all links. Each step of it does
// what the general way does (World.dispatch, World.send), and asks less.

// burst lets events happen until a fault or a request may come first, or until
// the next event is later than end, or until there have been limit events. It
// says whether any happened. It is where a run spends its time: one loop, with
// one place to recover from a node's panic.
func (w *World) burst(end time.Duration, limit uint64) (some bool) {
	defer w.rescue()
	if w.asynchrony != nil {
		return false
	}
	limit = min(limit, w.planned.step-1)
	for w.failure == nil && w.steps < limit {
		head := w.queue.head()
		if head.at > int64(end) || head.at >= w.planned.at { // a watcher may plan at any event
			break
		}
		s := &w.slots[head.slot()]
		if s.kind == slotDead || w.rearmed(s, head) != nil {
			w.settle()
			continue
		}
		some = true
		w.queue.take()
		if p := &w.processes[s.to]; p.idle(s, head.at) && !w.network.troubled && !w.checking && w.log == nil {
			w.handleSwiftly(p, s, head)
		} else {
			w.dispatch(head)
		}
	}
	return some
}

// idle says whether nothing stands in the way of the message or timer.
func (p *process) idle(s *slot, now int64) bool {
	return p.state&uncommon == 0 && p.cursor <= now && p.node != nil && (s.kind == slotMessage || s.kind == slotTimer && s.boot == p.boot)
}

// handleSwiftly calls an idle node.
func (w *World) handleSwiftly(p *process, s *slot, head entry) {
	if w.queue.end >= many {
		w.ahead()
	}
	w.begins(head, s)
	p.cursor = head.at
	w.stats.Events++
	w.handling, w.acting, w.swift = head.slot(), p.id, p.id
	if s.kind == slotTimer {
		w.fire(p, s)
	} else {
		w.receive(p, s)
	}
	w.acting, w.swift = nobody, nobody
	w.release(head.slot())
}

// begins counts an event and folds it into the checksum.
func (w *World) begins(e entry, s *slot) {
	w.now = e.at
	w.steps++
	w.note(uint64(e.at), mark64(s.kind, s.to))
}

// fire hands a timer to its node.
func (w *World) fire(p *process, s *slot) {
	t := p.timer(s.n)
	t.key = unarmed
	if w.recorder.wants(EventTimer) {
		w.recordTimer(p, t)
	}
	w.timer = t.name
	p.node.Timer(p, t.name)
}

// simplify finds out whether the network is simple.
func (n *network) simplify() {
	law := &n.links[0]
	n.simple = n.graph == nil && len(n.rules) == 0 && n.fixed == nil && !n.troubled && law.weather == nil && !law.FIFO
}

// post is send to another process over a simple network: the straight way,
// which most messages go.
func (w *World) post(p *process, to ID, message any) {
	i := w.write(p, to, message)
	law := &w.network.links[0]
	f := w.network.fateOf(w.slots[i].name())
	if law.fair {
		w.enqueue(i, w.now+int64(law.delay(f, fateDelay)))
		return
	}
	w.chance(i, law, f, law.loss, w.now)
}

// many pending events are more than the processor's inner caches hold.
const many = 1 << 12

// ahead begins to fetch what the next events need while one is handled: the
// slots of the four that may come next, and all that the first of them needs.
// With ten thousand nodes an event then takes half the time.
func (w *World) ahead() {
	four := w.queue.heap[root3+1 : root3+5]
	first := four[0]
	for _, e := range four {
		prefetch(&w.slots[e.slot()])
		if e.before(first) == 1 {
			first = e
		}
	}
	next := &w.slots[first.slot()]
	prefetch(&w.processes[next.to])
	prefetch(next.message)
}
