package pbft

import (
	"slices"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

// resetViewTimer gives the primary time for the request that has waited longest at
// this backup (§4.4).
func (r *Replica) resetViewTimer(env sim.Env) {
	if r.changing {
		return
	}
	if len(r.waiting) == 0 || r.leads() {
		r.timed = 0
		env.CancelTimer(viewTimer)
	} else if oldest := r.waiting[0].digest; oldest != r.timed {
		r.timed = oldest
		env.SetTimer(viewTimer, r.patience)
	}
}

// viewTimeout asks for the next view, and gives it more time if the current one has
// executed nothing.
func (r *Replica) viewTimeout(env sim.Env) {
	if r.worked < r.view {
		r.patience = r.rules.nextPatience(r.patience)
	}
	r.changeView(env, r.view+1)
}

// nextPatience doubles the timeout, so that it is eventually long enough (§4.5.2).
func nextPatience(patience time.Duration) time.Duration { return 2 * patience }

// changeView leaves the current view and asks for another one. Until the new view
// begins, the replica takes no part in ordering requests (§4.4).
func (r *Replica) changeView(env sim.Env, view uint64) {
	r.view, r.changing, r.timed, r.granted = view, true, 0, false
	env.CancelTimer(viewTimer)
	r.status(env)
	m := ViewChange{View: view, Stable: r.stable, Proof: r.proof}
	for i := range r.slots {
		if c := r.slots[i].certificate; r.rules.mustReport(c) {
			m.Prepared = append(m.Prepared, c)
		}
	}
	m.Signature = env.Sign(m.content())
	r.changes[r.id] = m
	sim.Broadcast(env, m)
	r.beginView(env)
}

// mustReport says whether a view change lists a sequence number. It does if a batch
// was prepared there in any view, because that batch may have been executed (§4.4,
// the set P).
func mustReport(c Certificate) bool { return c.PrePrepare.Seq > 0 }

// onViewChange counts the replicas that want a later view. If there are f + 1
// of them, one is honest, and this replica joins them in the lowest of these
// views (§4.5.2).
func (r *Replica) onViewChange(env sim.Env, m ViewChange) {
	id := m.Signature.Signer()
	if !r.replica(id) || m.View <= r.changes[id].View {
		return
	}
	if _, ok := r.signer(m); !ok || !r.valid(m) {
		return
	}
	r.archiveMessage(m)
	r.changes[id] = m
	later, lowest := 0, m.View
	for _, c := range r.changes {
		if c.View > r.view {
			later, lowest = later+1, min(lowest, c.View)
		}
	}
	if later > r.c.Faults {
		r.changeView(env, lowest)
		return
	}
	r.beginView(env)
}

// valid checks the proofs in a view change.
func (r *Replica) valid(m ViewChange) bool {
	if p, ok := r.stableAt(m.Proof); m.Stable > 0 && !(ok && p.Seq == m.Stable) {
		return false
	}
	last := m.Stable
	for _, c := range m.Prepared {
		p := c.PrePrepare.Place
		if p.Seq <= last || p.Seq > m.Stable+2*uint64(r.c.Checkpoint) || p.View >= m.View || !r.rules.prepared(r, c) {
			return false
		}
		last = p.Seq
	}
	return true
}

// beginView begins the view if this replica is its primary and a quorum wants
// it. The others start to wait for that primary when a quorum wants the view,
// or a later one.
func (r *Replica) beginView(env sim.Env) {
	var wanted []ViewChange
	high := 0
	for _, c := range r.changes {
		if c.View == r.view {
			wanted = append(wanted, c)
		}
		if c.View >= r.view {
			high++
		}
	}
	switch {
	case !r.changing:
	case len(wanted) >= r.c.Quorum && r.primary(r.view) == r.id:
		r.sendNewView(env, wanted)
	case high >= r.c.Quorum && !r.granted:
		r.granted = true
		env.SetTimer(viewTimer, r.patience)
	}
}

// reproposals is what must be proposed again, as the view changes show: O of
// §4.4. For each sequence number after the latest stable checkpoint, that is
// the batch that was prepared in the latest view, or an empty batch if none was
// prepared.
func (r *Replica) reproposals(view uint64, wanted []ViewChange) (stable uint64, places []PrePrepare) {
	last := uint64(0)
	for _, c := range wanted {
		stable = max(stable, c.Stable)
		for _, p := range c.Prepared {
			last = max(last, p.PrePrepare.Seq)
		}
	}
	for seq := stable + 1; seq <= last; seq++ {
		found := PrePrepare{Place: Place{Digest: digestOf(nil)}}
		for _, c := range wanted {
			for _, p := range c.Prepared {
				if p.PrePrepare.Seq == seq && (found.Seq == 0 || r.rules.supersedes(p.PrePrepare.View, found.View)) {
					found = p.PrePrepare
				}
			}
		}
		places = append(places, PrePrepare{Place: Place{view, seq, found.Digest}, Requests: found.Requests})
	}
	return stable, places
}

// supersedes says whether a batch that was prepared in a view replaces the best one
// so far. The batch from the latest view wins, because it may have been committed.
func supersedes(view, best uint64) bool { return view > best }

// sendNewView sends the new primary's new-view (§4.4).
func (r *Replica) sendNewView(env sim.Env, wanted []ViewChange) {
	m := NewView{View: r.view, ViewChanges: wanted}
	_, m.PrePrepares = r.reproposals(r.view, wanted)
	for i, p := range m.PrePrepares {
		m.PrePrepares[i] = r.prePrepare(env, p.Place, p.Requests)
	}
	m.Signature = env.Sign(m.content())
	sim.Broadcast(env, m)
	r.enterView(env, m)
}

// onNewView enters a view if the primary's proposals follow from the view changes
// that it presents.
func (r *Replica) onNewView(env sim.Env, m NewView) {
	if m.View < r.view || m.View == r.view && !r.changing {
		return
	}
	if id, ok := r.signer(m); !ok || id != r.primary(m.View) || !r.justified(m) {
		return
	}
	r.archiveMessage(m)
	r.enterView(env, m)
}

// justified checks the view changes of a new-view, and that its pre-prepares
// follow from them.
func (r *Replica) justified(m NewView) bool {
	var by []sim.ID
	for _, c := range m.ViewChanges {
		id, ok := r.signer(c)
		if !ok || c.View != m.View || slices.Contains(by, id) || c.Signature != r.changes[id].Signature && !r.valid(c) {
			return false
		}
		by = append(by, id)
	}
	for _, p := range m.PrePrepares {
		if p.View != m.View || !r.genuine(p) {
			return false
		}
	}
	_, places := r.reproposals(m.View, m.ViewChanges)
	return len(by) >= r.c.Quorum && r.rules.sameProposals(m.PrePrepares, places)
}

// sameProposals compares what a new primary proposes with what it must propose.
func sameProposals(a, b []PrePrepare) bool {
	return slices.EqualFunc(a, b, func(a, b PrePrepare) bool { return a.Place == b.Place })
}

// enterView begins a view with what was prepared before. These requests are
// known to be authentic, since a certificate has them.
func (r *Replica) enterView(env sim.Env, m NewView) {
	r.view, r.changing, r.newView = m.View, false, m
	r.timed, r.granted = 0, false
	env.CancelTimer(viewTimer)
	r.status(env)
	for i := range r.slots {
		r.slots[i].stage = idle
	}
	for i := range r.waiting {
		r.waiting[i].ordered = false
	}
	stable, _ := r.reproposals(m.View, m.ViewChanges)
	r.next = max(stable, r.stable)
	for _, p := range m.PrePrepares {
		r.markOrdered(p.Requests)
		r.next = max(r.next, p.Seq)
		if r.inWindow(p.Seq) {
			s := r.at(p.Seq)
			s.proposal = p
			r.prepare(env, s)
		}
	}
	for seq := r.stable + 1; seq <= r.last(); seq++ {
		if !r.inWindow(seq) {
			continue // executed in the meantime
		}
		if s := r.at(seq); s.stage == idle && s.early.View == r.view && r.view > 0 {
			s.proposal, s.stage = s.early, proposed
		}
		r.advance(env, seq)
	}
	r.resetViewTimer(env)
	r.proposeWaiting(env, false)
}
