package fields

import (
	"fmt"
	"maps"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

type role int

func (r role) String() string { return []string{"follower", "leader"}[r] }

// counted would change if its String method were called.
type counted struct{ calls int }

func (c *counted) String() string { c.calls++; return "counted" }

type base struct{ term int }

type node struct {
	base
	term    string
	role    role
	votes   map[sim.ID]struct{}
	seen    map[int]string
	timeout time.Duration
	self    *node
	other   *counted
	log     []base
	env     sim.Env
	lock    sync.Mutex
	hook    func()
}

// follower applies a tree's changes, as the viewer does.
type follower struct {
	Outline
	tree *Tree
	rows map[string]string
}

func (f *follower) read(value any) (changed int) {
	if f.tree == nil {
		f.Names, f.tree, f.rows = []string{"ann", "bob"}, f.NewTree(), map[string]string{}
	}
	f.tree.AddFields(value)
	changes := f.tree.Changes()
	for _, c := range changes {
		path := ""
		for row := c.Row; row >= 0; row = f.Rows[row].Parent {
			path = f.Rows[row].Name + path
		}
		if f.rows[path] = c.Text; c.Text == "" {
			delete(f.rows, path)
		}
	}
	return len(changes)
}

func TestFieldsOfANode(t *testing.T) {
	n := &node{base: base{3}, term: "<b>", role: 1, votes: map[sim.ID]struct{}{1: {}, 0: {}}, seen: map[int]string{10: "b", 9: "a"}, timeout: time.Second, other: &counted{}}
	n.self, n.env, n.hook = n, nil, func() {}
	n.lock.Lock()
	var f follower
	f.read(n)
	want := map[string]string{
		"term": "3", "term′": `"<b>"`, "role": "leader", "votes": "{ann, bob}", "seen": `{9: "a", 10: "b"}`, "timeout": "1s", "other": "{calls: 0}", "log": "[]",
	}
	if !maps.Equal(f.rows, want) {
		t.Errorf("the rows are %v, not %v", f.rows, want)
	}
	if changed := f.read(n); changed != 0 || n.other.calls != 0 {
		t.Errorf("a second look finds %d changes, after %d calls of String", changed, n.other.calls)
	}
	if n.role = 7; f.read(n) != 1 || !strings.Contains(f.rows["role"], "PANIC") {
		t.Errorf("a String method that panics gives %q", f.rows["role"])
	}
	if f.read(nil); len(f.rows) != 0 {
		t.Errorf("after a crash, there are still %v", f.rows)
	}
}

func TestANilMapDiffersFromAnEmptyOne(t *testing.T) {
	n := &node{seen: map[int]string{}}
	var f follower
	if f.read(n); f.rows["votes"] != "nil" || f.rows["seen"] != "{}" {
		t.Errorf("a nil map is %q, and an empty one %q", f.rows["votes"], f.rows["seen"])
	}
	if n.votes = map[sim.ID]struct{}{}; f.read(n) != 1 || f.rows["votes"] != "{}" {
		t.Errorf("after make, the map is %q", f.rows["votes"])
	}
}

// Following the changes must give the same rows as a fresh look, at every size.
func TestChangesAddUp(t *testing.T) {
	n, r := &node{seen: map[int]string{}}, sim.NewRand(1)
	var f follower
	for step := range 600 {
		switch r.IntN(5) {
		case 0, 1:
			n.log = append(n.log, base{step})
		case 2:
			n.seen[r.IntN(60)] = fmt.Sprint(step)
		case 3:
			if len(n.log) > 0 {
				n.log[r.IntN(len(n.log))].term++
			}
		}
		if step%200 == 199 {
			n.log = n.log[:3]
		}
		var fresh follower
		f.read(n)
		if fresh.read(n); !maps.Equal(f.rows, fresh.rows) {
			t.Fatalf("step %d: the changes give %v, a fresh look %v", step, f.rows, fresh.rows)
		}
	}
}

func TestLargeAndCyclicValuesAreCut(t *testing.T) {
	loop, list := map[string]any{}, []any{nil}
	loop["again"], list[0] = loop, list
	var f follower
	f.read(&struct {
		big, text, loop, list any
	}{make([]int, 1_000_000), strings.Repeat("é", 1000), loop, list})
	if got := f.rows["big"]; got != "1000000 entries (the last 40 are shown)" || f.rows["big[999999]"] != "0" {
		t.Errorf("a large list is %q", got)
	}
	for path, text := range f.rows {
		if len(text) > maxText+len("…") || strings.ToValidUTF8(text, "") != text {
			t.Errorf("%s is %q", path, text)
		}
	}
	if !strings.HasSuffix(f.rows["text"], "…") || len(f.rows) > 80 {
		t.Errorf("there are %d rows, and the text is %q", len(f.rows), f.rows["text"])
	}
}
