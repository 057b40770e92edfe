package sandbox

import (
	"context"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/library/quota"
	"github.com/faultline-go/faultline/pkg/internal/viewer/lines"
	"github.com/faultline-go/faultline/pkg/lab/linked/guest"
)

// askLines calls lines.GuestFunction. It returns nil if the guest has no answer. The bytes are
// valid until the next call of the instance.
func (p *Program) askLines(i *instance, request byte) []byte {
	if i == nil || i.function == nil || i.failed || i.closed {
		return nil
	}
	packed, err := i.apply(context.Background(), guest.AppendText(guest.AppendText(nil, lines.GuestFunction), []byte{request}))
	if err != nil {
		p.departed = true
		return nil
	}
	said, _ := answer(lines.GuestFunction, packed) // a guest that is built without Debug has no such function
	return said
}

// source returns the code that the guest says it was built from, as it may be shown.
func (p *Program) source() string {
	p.box.enter(0, lines.GuestFunction, happening{kind: guest.EventCall}, 0)
	defer p.box.leave()
	if p.run.functions == nil {
		p.run.functions, _ = p.take() // an instance that has not started is not asked
	}
	return shownLines(string(p.askLines(p.run.functions, lines.AskSource)))
}

// shownLines is Shown for a text of several lines.
func shownLines(text string) string {
	list := strings.Split(strings.ReplaceAll(text, "\t", "    "), "\n")
	for i, line := range list {
		list[i] = Shown(line)
	}
	return strings.Join(list, "\n")
}

// followLines tells a tracker which lines ran in the guest's latest event. It returns
// the place of each action of that event.
func (p *proxy) followLines(t *lines.Tracker) (actions []lines.Place) {
	in := &guest.Cutter{Data: p.program.askLines(p.inst, lines.AskReport)}
	count := min(in.Number(), quota.EventActions)
	for read := 0; len(in.Data) > 0 && in.Err == nil && read < quota.EventActions+lines.MaxRan; read++ {
		if place := (lines.Place{Cell: int(in.Number()), Line: int(in.Number())}); int64(read) < count {
			actions = append(actions, place)
		} else {
			t.Reach(place)
		}
	}
	return actions
}
