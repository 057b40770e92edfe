package chart

import (
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/faultline-go/faultline/pkg/check"
	"github.com/faultline-go/faultline/pkg/internal/testkit/sample"
	"github.com/faultline-go/faultline/pkg/sim"
)

// quarrel is a history of three clients on a register; a stale one has a read
// that goes back in time.
func quarrel(stale bool) []sim.Operation {
	op := func(client sim.ID, from, to int, input, output any) sim.Operation {
		return sim.Operation{Client: client, Input: input, Output: output, Pending: to == 0,
			Invoked: time.Duration(from) * ms, Returned: time.Duration(to) * ms}
	}
	read := check.Read{Key: "x"}
	last := 2
	if stale {
		last = 1
	}
	return []sim.Operation{
		op(3, 5, 24, check.Write{Key: "x", Value: 1}, nil), op(4, 12, 16, read, 0), op(3, 30, 0, check.Write{Key: "x", Value: 2}, nil),
		op(4, 34, 47, read, 1), op(5, 36, 58, read, 2), op(4, 64, 66, read, last), op(5, 70, 91, check.Write{Key: "x", Value: 3}, nil),
	}
}

// busyClients have operations on two keys that follow each other closely.
func busyClients(clients, each int) (list []sim.Operation) {
	for i := range clients * each {
		o := sim.Operation{Client: sim.ID(i % clients), Input: check.Read{Key: "balance"}, Output: i, Invoked: time.Duration(20*(i/clients)+i%7) * ms}
		o.Returned, o.Pending = o.Invoked+time.Duration(1+i*i%20)*ms, i%17 == 9
		if i%3 == 0 {
			o.Input = check.Write{Key: "limit", Value: i}
		}
		list = append(list, o)
	}
	return list
}

func init() {
	drawers["history"] = func(t *rapid.T, s Spec) *Picture {
		var ops []sim.Operation
		wild := rapid.IntRange(0, 4).Draw(t, "wild") == 0
		for i := range rapid.IntRange(0, 30).Draw(t, "operations") {
			at := time.Duration(rapid.IntRange(0, 200).Draw(t, "at")) * ms
			if wild {
				at = anyTime.Draw(t, "from")
			}
			o := sim.Operation{Client: sim.ID(rapid.IntRange(0, 5).Draw(t, "client")), Invoked: at, Output: anyName.Draw(t, "output"),
				Returned: at + time.Duration(rapid.Int64Range(0, 1e8).Draw(t, "long")), Pending: rapid.IntRange(0, 5).Draw(t, "pending") == 0}
			o.Input = rapid.SampledFrom([]any{check.Read{Key: "x"}, check.Write{Key: "x", Value: i}, check.Read{Key: anyName.Draw(t, "key")}, anyName.Draw(t, "input"), nil}).Draw(t, "input")
			ops = append(ops, o)
		}
		v := check.Verdict{Property: anyName.Draw(t, "property"), Outcome: rapid.SampledFrom([]check.Outcome{check.Unknown, check.Holds, check.Violated}).Draw(t, "outcome"),
			Reason: anyName.Draw(t, "reason"), Offending: rapid.IntRange(-1, 31).Draw(t, "offending"), Order: rapid.SliceOf(rapid.IntRange(-1, 31)).Draw(t, "order")}
		return History(s, ops, v)
	}
}

// TestHistorySays: the description has the verdict's sentence, or the order.
func TestHistorySays(t *testing.T) {
	v := check.Linearizable(check.Registers(0), quarrel(true))
	if text := History(Spec{}, quarrel(true), v).Text(); !strings.Contains(text, v.Reason) || !strings.Contains(text, "1 of them pending") {
		t.Error(text)
	}
	v = check.Linearizable(check.Registers(0), quarrel(false))
	text := History(Spec{}, quarrel(false), v).Text()
	if !strings.Contains(text, "The order: 1: r → 0, 2: w 1, 3: r → 1, 4: w 2, 5: r → 2, 6: r → 2, 7: w 3.") {
		t.Error(text)
	}
}

// TestHistoryRows: of operations that overlap, those of one client are drawn
// in rows of their own, and no bar covers another.
func TestHistoryRows(t *testing.T) {
	rapid.Check(sample.Seeded(t), func(t *rapid.T) {
		h := &history{ops: busyClients(rapid.IntRange(1, 5).Draw(t, "clients"), rapid.IntRange(1, 20).Draw(t, "each"))}
		h.gather()
		for i, a := range h.ops {
			for k, b := range h.ops[:i] {
				if h.row[i] == h.row[k] && (a.Client != b.Client || b.Pending && a.Invoked >= b.Invoked || !b.Pending && a.Invoked >= b.Invoked && a.Invoked < b.Returned) {
					t.Fatalf("operations %+v and %+v are both in row %d", b, a, h.row[i])
				}
			}
		}
	})
}

func TestHistoryLabelsOfSimultaneousOperationsDoNotOverlap(t *testing.T) {
	instant := sim.Operation{Input: check.Read{Key: "x"}, Output: 1}
	long := sim.Operation{Client: 1, Input: check.Read{Key: "x"}, Output: 1, Returned: ms}
	if err := checkPicture(History(Spec{}, []sim.Operation{instant, instant, instant, long}, check.Verdict{})); err != nil {
		t.Error(err)
	}
}

func TestHistoryIsRefused(t *testing.T) {
	op := sim.Operation{Input: check.Read{Key: "x"}, Invoked: 2, Returned: 1}
	for want, p := range map[string]*Picture{
		"0 operations":            History(Spec{}, nil, check.Verdict{}),
		"goes from 2ns to 1ns":    History(Spec{}, []sim.Operation{op}, check.Verdict{}),
		"the verdict refers to":   History(Spec{}, quarrel(true), check.Verdict{Offending: 7}),
		"301 operations":          History(Spec{}, make([]sim.Operation, 301), check.Verdict{}),
		"50 rows are needed for ": History(Spec{}, busyClients(50, 1), check.Verdict{}),
	} {
		if err := p.Err(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}
