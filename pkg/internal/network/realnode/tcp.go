package realnode

import (
	"bufio"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/faultline-go/faultline/pkg/sim"
)

const (
	queueMessages = 1024 // how many messages may wait for one peer; later ones are dropped
	queueBytes    = 16 << 20
	patience      = 10 * time.Second // for a dial, a handshake or a write
	redialDelay   = 50 * time.Millisecond
	challengeSize = 32
)

// Network connects a Host to other processes, with one TCP connection in each direction.
// Like a simulated link, it may lose messages, and it never makes the sender wait.
type Network struct {
	ctx      context.Context
	host     *Host
	listener net.Listener
	queues   []queue // by receiver
	routes   atomic.Pointer[Routes]

	mu      sync.Mutex
	inbound map[sim.ID]net.Conn
}

// Routes say how to reach the other processes.
type Routes struct {
	Addresses []string // by ID; empty for a process that is known to be down
	Cut       []sim.ID // messages to and from these processes are dropped
}

type queue struct {
	frames chan []byte
	bytes  atomic.Int64
}

// Listen connects the host to a network until the context ends. It sets h.Send, and also
// calls h.Report from its own goroutines.
func Listen(ctx context.Context, h *Host, address string) (*Network, error) {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() { listener.Close() })
	n := &Network{ctx: ctx, host: h, listener: listener, queues: make([]queue, h.Processes), inbound: map[sim.ID]net.Conn{}}
	n.SetRoutes(Routes{Addresses: make([]string, h.Processes)})
	for to := range n.queues {
		n.queues[to].frames = make(chan []byte, queueMessages)
		go n.transmit(sim.ID(to))
	}
	h.Send = n.send
	go n.accept()
	return n, nil
}

// Address returns the address on which the network listens.
func (n *Network) Address() string { return n.listener.Addr().String() }

// SetRoutes replaces the routes.
func (n *Network) SetRoutes(r Routes) { n.routes.Store(&r) }

func (n *Network) cut(peer sim.ID) bool { return slices.Contains(n.routes.Load().Cut, peer) }

func (n *Network) send(to sim.ID, message sim.Opaque) {
	q := &n.queues[to]
	if n.cut(to) || len(q.frames) == cap(q.frames) || q.bytes.Load() > queueBytes {
		return
	}
	f := frame(message)
	q.bytes.Add(int64(len(f)))
	q.frames <- f // only the host's goroutine sends, so there is still room
}

// transmit writes the queued messages to one peer, and reconnects when necessary. It drops
// the messages for a peer that it cannot reach.
func (n *Network) transmit(to sim.ID) {
	var conn net.Conn
	var dialed string   // the address of conn, or of the last attempt
	var retry time.Time // when that address may be dialed again
	write := func(f []byte) bool {
		if conn == nil || conn.SetWriteDeadline(time.Now().Add(patience)) != nil {
			return false
		}
		_, err := conn.Write(f)
		return err == nil
	}
	for q := &n.queues[to]; ; {
		var f []byte
		select {
		case <-n.ctx.Done():
			return
		case f = <-q.frames:
			q.bytes.Add(-int64(len(f)))
		}
		address := n.routes.Load().Addresses[to]
		if address == "" || address == dialed && (write(f) || time.Now().Before(retry)) {
			continue
		}
		if conn != nil {
			conn.Close()
		}
		if conn, dialed = n.dial(to, address), address; !write(f) {
			retry = time.Now().Add(redialDelay)
			if conn != nil {
				conn.Close() // a part of the frame may have been written
			}
		}
	}
}

// dial returns an authenticated connection, or nil. The connection closes itself when the
// peer or the context ends it.
func (n *Network) dial(to sim.ID, address string) net.Conn {
	conn, err := (&net.Dialer{Timeout: patience}).DialContext(n.ctx, "tcp", address)
	if err != nil {
		return nil
	}
	stop := context.AfterFunc(n.ctx, func() { conn.Close() })
	err = introduce(conn, n.host.ID, to, n.host.Keys.Private)
	go func() {
		if err == nil {
			conn.Read(make([]byte, 1))
		}
		stop()
		conn.Close()
	}()
	if err != nil {
		return nil
	}
	return conn
}

// introduce proves who is calling, by signing the listener's random challenge.
func introduce(conn net.Conn, from, to sim.ID, key ed25519.PrivateKey) error {
	conn.SetDeadline(time.Now().Add(patience))
	defer conn.SetDeadline(time.Time{})
	challenge := make([]byte, challengeSize)
	if _, err := io.ReadFull(conn, challenge); err != nil {
		return err
	}
	_, err := conn.Write(append(binary.BigEndian.AppendUint32(nil, uint32(from)), ed25519.Sign(key, greeting(to, challenge))...))
	return err
}

func greeting(to sim.ID, challenge []byte) []byte {
	return fmt.Appendf(nil, "handshake %d %x", to, challenge)
}

// identify is the listener's side of introduce.
func (n *Network) identify(conn net.Conn) (sim.ID, error) {
	conn.SetDeadline(time.Now().Add(patience))
	defer conn.SetDeadline(time.Time{})
	challenge, answer := make([]byte, challengeSize), make([]byte, 4+ed25519.SignatureSize)
	rand.Read(challenge)
	if _, err := conn.Write(challenge); err != nil {
		return 0, err
	}
	if _, err := io.ReadFull(conn, answer); err != nil {
		return 0, err
	}
	from, keys := binary.BigEndian.Uint32(answer), n.host.Keys.Public
	if from >= uint32(len(keys)) || !ed25519.Verify(keys[from], greeting(n.host.ID, challenge), answer[4:]) {
		return 0, malformed{errors.New("the caller does not have a key of this cluster")}
	}
	return sim.ID(from), nil
}

func (n *Network) accept() {
	for n.ctx.Err() == nil {
		conn, err := n.listener.Accept()
		if err != nil {
			time.Sleep(redialDelay) // the process may have run out of file descriptors
			continue
		}
		go func() {
			defer conn.Close()
			defer context.AfterFunc(n.ctx, func() { conn.Close() })()
			if err := n.serve(conn); errors.As(err, new(malformed)) {
				text := fmt.Sprintf("dropped the connection from %v: %.300v", conn.RemoteAddr(), err)
				n.host.Report(Event{Node: n.host.ID, At: time.Since(n.host.Epoch), Kind: Problem, Text: text})
			}
		}()
	}
}

// serve delivers the messages of one connection, which replaces the peer's previous one.
func (n *Network) serve(conn net.Conn) error {
	from, err := n.identify(conn)
	if err != nil {
		return err
	}
	n.mu.Lock()
	if old := n.inbound[from]; old != nil {
		old.Close()
	}
	n.inbound[from] = conn
	n.mu.Unlock()
	source := &Source{Closer: conn}
	for r := bufio.NewReader(conn); ; {
		message, err := readFrame(r)
		if err != nil {
			return err
		}
		if !n.cut(from) {
			n.host.Deliver(from, message, source)
		}
	}
}
