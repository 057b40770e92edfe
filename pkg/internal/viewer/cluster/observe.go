package cluster

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/fields"
	"github.com/faultline-go/faultline/pkg/internal/viewer/cluster/move"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/sim"
)

// watched is what the recorder remembers about a process.
type watched struct {
	fields, disk *fields.Tree
	caption      string
	votes        [2]int
	classified   bool  // as Byzantine or not
	waiting      bool  // for the answer to an operation
	timers       []int // indices of Timers

	// A disk can only be read with the name and the type of what it holds, which the
	// writes reveal.
	keys     []string
	types    map[string][]reflect.Type
	unsynced []string
	dirty    bool
}

// observe records the changes to the processes that the events belong to, or to all.
func (r *recorder) observe(events []sim.Event, all bool) {
	for id := range sim.ID(len(r.watched)) {
		changed := all || slices.ContainsFunc(events, func(e sim.Event) bool { return e.Node == id && e.Kind != sim.EventDrop })
		if changed && !r.isScene && !r.onlyGoal { // nobody would see their fields or disks
			r.readFields(id)
			r.readDisk(id)
		}
		r.readTimers(id)
	}
	if all || slices.ContainsFunc(events, func(e sim.Event) bool { return e.Kind == sim.EventSend }) {
		r.world.Arrivals(func(m sim.MessageName, copy uint8, due time.Duration) {
			if due < move.Held {
				if i, known := r.flying[copyName{m, copy}]; known {
					r.Flights[i].Due = due
				}
			}
		})
	}
	if len(events) > 0 || all {
		r.judge()
	}
	if r.interactive {
		r.judgeGoal()
	}
}

func (r *recorder) changes(tree *fields.Tree) (pairs [][2]int) {
	for _, c := range tree.Changes() {
		pairs = append(pairs, [2]int{c.Row, int(r.text(c.Text))})
	}
	return pairs
}

func (r *recorder) readFields(id sim.ID) {
	p := &r.watched[id]
	if p.fields == nil {
		p.fields, p.disk = r.outline.NewTree(), r.outline.NewTree()
	}
	if r.spec.State != nil && r.world.Up(id) {
		p.fields.AddFields(r.spec.State(id))
	} else {
		p.fields.AddFields(r.world.Node(id))
	}
	if changes := r.changes(p.fields); changes != nil {
		s := r.state(id)
		s.Fields = append(s.Fields, changes...)
	}
	caption := ""
	if r.spec.Caption != nil && r.world.Up(id) {
		if err := guard(func() { caption = r.spec.Caption(r.world, id) }); err != nil {
			caption = "Caption " + err.Error()
		}
	}
	if err := r.readRole(id); err != nil {
		caption = "Votes " + err.Error()
	}
	if caption != p.caption {
		p.caption = caption
		r.state(id).Caption = new(r.text(fields.Shorten(caption, 80)))
	}
}

// guard turns a panic in one of the author's functions into an error.
func guard(f func()) (err error) {
	defer func() {
		if reason := recover(); reason != nil {
			err = fmt.Errorf("panicked: %v%s", reason, lines.PanicPlace())
			if strings.Contains(err.Error(), "is nil, not") {
				err = fmt.Errorf("%w. A crashed process has no node, so ask w.Up(id) first", err)
			}
		}
	}()
	f()
	return nil
}

func (r *recorder) followDisk(e sim.Event) {
	if !r.has(e.Node) {
		return
	}
	switch p := &r.watched[e.Node]; {
	case e.Kind == sim.EventWrite:
		if p.types == nil {
			p.types = map[string][]reflect.Type{}
		}
		if t := reflect.TypeOf(e.Value); t != nil && !slices.Contains(p.types[e.Text], t) {
			if p.types[e.Text] == nil {
				p.keys = append(p.keys, e.Text)
			}
			p.types[e.Text] = append(p.types[e.Text], t)
		}
		if !slices.Contains(p.unsynced, e.Text) {
			p.unsynced = append(p.unsynced, e.Text)
		}
		p.dirty = true
	case e.Kind == sim.EventCrash, e.Kind == sim.EventSync && e.Text == "": // a sync with a text was a lie
		p.unsynced, p.dirty = nil, true
	}
}

func (r *recorder) readDisk(id sim.ID) {
	p := &r.watched[id]
	if !p.dirty || p.keys == nil {
		return
	}
	p.dirty = false
	disk := r.world.Disk(id)
	const most = 100
	if len(p.keys) > most {
		p.disk.Add("…", fmt.Sprintf("only the latest %d of %d keys are shown", most, len(p.keys)))
	}
	for _, key := range p.keys[max(len(p.keys)-most, 0):] {
		var stored sim.Opaque
		if disk.Get(key, &stored) {
			p.disk.Add(key, r.unpack(stored, p.types[key]))
		}
		if first, end := disk.Bounds(key); end > 0 {
			p.disk.AddLog(key, first, end, func(i int) any {
				disk.At(key, i, &stored)
				return r.unpack(stored, p.types[key])
			})
		}
	}
	s := r.state(id)
	s.Disk, s.Unsynced = append(s.Disk, r.changes(p.disk)...), new(append([]string{}, p.unsynced...))
}

// unpack decodes a stored value that has one of the types. If it has none, it returns a description.
func (r *recorder) unpack(stored sim.Opaque, types []reflect.Type) any {
	for _, t := range types {
		if t == reflect.TypeOf(stored) {
			continue // every value fits an Opaque, which is what a node in the sandbox writes
		}
		if into := reflect.New(t); stored.Unpack(into.Interface()) == nil {
			return into.Elem().Interface()
		}
	}
	if r.spec.Decode != nil {
		if rows := r.spec.Decode(stored); rows != nil {
			return rows
		}
	}
	return stored.String()
}

func (r *recorder) readTimers(id sim.ID) {
	p, pending := &r.watched[id], r.world.Timers(id)
	p.timers = slices.DeleteFunc(p.timers, func(i int) bool {
		t := &r.Timers[i]
		same := slices.Index(pending, sim.PendingTimer{Name: r.Texts[t.Name], Due: t.Due})
		if same < 0 {
			t.Last = r.last()
			return true
		}
		pending = slices.Delete(pending, same, same+1)
		return false
	})
	for _, t := range pending {
		p.timers = append(p.timers, len(r.Timers))
		r.Timers = append(r.Timers, Timer{Process: id, Name: r.text(t.Name), Set: r.world.Now(), Due: t.Due, First: r.last(), Last: -1, Line: r.armedBy[timerName{id, t.Name}]})
	}
}

// judge records the verdicts whose outcome has changed.
func (r *recorder) judge() {
	for _, judge := range r.spec.Judge {
		var verdicts []Verdict
		if err := guard(func() { verdicts = judge(r.world) }); err != nil {
			verdicts = []Verdict{{"verdicts", "unknown", "The function " + err.Error() + "."}}
		}
		for _, v := range verdicts {
			i := slices.IndexFunc(r.verdicts, func(old Verdict) bool { return old.Property == v.Property })
			switch {
			case i < 0:
				r.verdicts = append(r.verdicts, v)
			case r.verdicts[i].Outcome != v.Outcome:
				r.verdicts[i] = v
			default:
				continue
			}
			v.Reason = fields.Shorten(v.Reason, 600)
			r.frame().Verdicts = append(r.frame().Verdicts, v)
		}
	}
}

// Property returns a judge for one property, which holds while check returns nil.
func Property(name string, check func(*sim.World) error) func(*sim.World) []Verdict {
	return func(w *sim.World) []Verdict {
		var violation error
		if err := guard(func() { violation = check(w) }); err != nil {
			return []Verdict{{name, "unknown", "Its check " + err.Error() + "."}}
		} else if violation != nil {
			return []Verdict{{name, "violated", violation.Error()}}
		}
		return []Verdict{{Property: name, Outcome: "holds"}}
	}
}

// draw records the author's picture of the current frame, within the budget.
func (r *recorder) draw() {
	if r.spec.Picture == nil {
		return
	}
	if r.Pictures == nil {
		r.Pictures, r.pictureKey = &Pictures{}, map[string]int{}
	}
	p := r.Pictures
	hasStory := len(r.Story) > 0
	if r.draws == 0 && !hasStory || r.last() < r.drawFrom || r.world.Now() < r.drawAt {
		return
	}
	index := -1
	if r.draws == 0 && !r.isTold() && !r.hasReachedFailure() {
		p.Error = "The recording has no picture of this event. Choose a line of the story."
	} else if err := guard(func() { index = r.drawPicture() }); err != nil {
		p.Error = "Picture " + err.Error()
	}
	if p.Changes == nil {
		p.From = r.last()
	}
	if n := len(p.Changes); n == 0 || p.Changes[n-1][1] != index {
		p.Changes = append(p.Changes, [2]int{r.last(), index})
	}
	p.To = r.last() + 1
	if r.draws > 0 {
		p.To = maxEvents + len(r.moves) + 1 // unless a later step uses up the budget
	}
}

func (r *recorder) drawPicture() int {
	p := r.Pictures
	key, draw := r.spec.Picture(r.world)
	if draw == nil {
		return -1
	}
	if i, known := r.pictureKey[key]; known && key != "" {
		return i
	}
	svg, err := draw()
	i := slices.Index(p.SVGs, string(svg))
	switch {
	case i >= 0 && len(r.Story) > 0: // a story is recorded only once, so size matters more than time
	case key == "": // a picture of package chart costs much more than a keyed sketch
		r.draws = max(r.draws-4, 0)
	default:
		r.draws = max(r.draws-1, 0)
	}
	if err != nil {
		p.Error, i = err.Error(), -1
	} else if i < 0 {
		i, p.SVGs = len(p.SVGs), append(p.SVGs, string(svg))
	}
	r.pictureKey[key] = i
	return i
}
