package realnode

import (
	"bytes"
	"errors"
	"io"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/faultline-go/faultline/pkg/consensus/pbft"
	"github.com/faultline-go/faultline/pkg/consensus/raft"
	"github.com/faultline-go/faultline/pkg/sim"
)

func framed(t testing.TB, message any) []byte {
	encoded, err := Encode(message)
	if err != nil {
		t.Fatal(err)
	}
	return frame(encoded)
}

// call connects to n0 in the name of one process, with the key of another or the same.
func (r *running) call(name, key sim.ID) net.Conn {
	conn, err := net.Dial("tcp", r.networks[0].Address())
	if err == nil {
		err = introduce(conn, name, 0, KeysOf(key, seeds).Private)
	}
	if err != nil {
		r.t.Fatal(err)
	}
	r.t.Cleanup(func() { conn.Close() })
	return conn
}

func (r *running) expectClosed(conn net.Conn) {
	r.t.Helper()
	conn.SetReadDeadline(time.Now().Add(time.Minute))
	if _, err := conn.Read(make([]byte, 1)); err == nil || errors.Is(err, os.ErrDeadlineExceeded) {
		r.t.Fatal("the connection is still open")
	}
}

var echo = script{receive: func(env sim.Env, _ sim.ID, m any) { env.Output(m) }}

func TestBadInputDropsOnlyItsConnection(t *testing.T) {
	r := run(t, echo)
	good := r.call(2, 2)
	for problem, input := range map[string][]byte{
		"too large":      []byte("GET / HTTP/1.1\r\n"),
		"not registered": frame(sim.Opaque{Type: "no.Such"}),
		"end too early":  frame(sim.Opaque{Type: "int"}),
		"bytes too many": frame(sim.Opaque{Type: "int", Data: []byte{1, 2}}),
	} {
		bad := r.call(1, 1)
		bad.Write(append(input, framed(t, "after the bad input")...))
		r.expectClosed(bad)
		r.expect(Problem, problem)
		good.Write(framed(t, number{7}))
		r.expect(Output, "7")
	}
	for _, name := range []sim.ID{2, 3, -1} {
		r.expectClosed(r.call(name, 1))
		r.expect(Problem, "does not have a key")
		good.Write(framed(t, number{8}))
		r.expect(Output, "8")
	}
}

func TestAMessageThatCausesAPanicRestartsTheNode(t *testing.T) {
	r := run(t, script{receive: func(env sim.Env, _ sim.ID, m any) {
		var last int
		env.Disk().Get("last", &last)
		env.Disk().Put("last", m.(number).N)
		env.Output(number{last + 100/m.(number).N})
		env.Disk().Sync()
	}})
	good, bad := r.call(2, 2), r.call(1, 1)
	good.Write(framed(t, number{4}))
	r.expect(Output, "25")
	bad.Write(bytes.Repeat(framed(t, number{0}), 3)) // only the first reaches the node
	r.expect(Problem, "divide by zero")
	r.expectClosed(bad)
	good.Write(framed(t, number{2}))
	r.expect(Output, "54") // the write before the panic was not synced
}

func TestADroppedConnectionIsOpenedAgain(t *testing.T) {
	r := run(t, script{
		start: func(env sim.Env) { env.SetTimer("send", 0) },
		timer: func(env sim.Env, _ string) {
			if env.ID() == 1 {
				env.Send(0, number{})
				env.SetTimer("send", 20*time.Millisecond)
			}
		},
		receive: func(env sim.Env, _ sim.ID, _ any) { env.Output(env.Elapsed()) },
	})
	r.next()
	n := r.networks[0]
	connection := func() net.Conn { n.mu.Lock(); defer n.mu.Unlock(); return n.inbound[1] }
	first := connection()
	for first.Close(); connection() == first; {
		time.Sleep(5 * time.Millisecond)
	}
	for since := n.host.clock.elapsed(); r.next().At < since; {
	}
}

func TestAPeerThatDoesNotReadBlocksNobody(t *testing.T) {
	stuck, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer stuck.Close()
	r := run(t, script{receive: func(env sim.Env, from sim.ID, m any) {
		if from != sim.Outside {
			env.Output("delivered")
			return
		}
		for range 2 * queueMessages {
			env.Send(1, m)
		}
		env.Send(2, number{})
	}})
	n := r.networks[0]
	n.SetRoutes(Routes{Addresses: []string{"", stuck.Addr().String(), r.networks[2].Address()}})
	for _, size := range []int{20_000, 1} {
		n.host.Deliver(sim.Outside, strings.Repeat("x", size), nil)
		r.expect(Output, "delivered")
		if queued := n.queues[1].bytes.Load(); queued > queueBytes+MaxMessage {
			t.Errorf("%d bytes are queued", queued)
		}
	}
}

// FuzzReadFrame requires that any input is either refused or is exactly the encoding of
// the message that is returned.
func FuzzReadFrame(f *testing.F) {
	s, _ := sign(1, KeysOf(1, seeds).Private, 7)
	for _, m := range []any{7, signed{number{1}, s}, pbft.NewView{}, raft.AppendEntries{Entries: []raft.Entry{{Command: "x"}}}} {
		f.Add(framed(f, m))
	}
	f.Fuzz(func(t *testing.T, input []byte) {
		message, err := readFrame(bytes.NewReader(input))
		switch {
		case err == nil && !bytes.HasPrefix(input, framed(t, message)):
			t.Errorf("%v has another encoding", message)
		case err != nil && err != io.EOF && err != io.ErrUnexpectedEOF && !errors.As(err, new(malformed)):
			t.Error(err)
		}
	})
}
