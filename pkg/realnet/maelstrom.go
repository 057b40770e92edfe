package realnet

import (
	"bufio"
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/faultline-go/faultline/pkg/internal/network/realnode"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Maelstrom's error codes. Only a timeout leaves open whether the operation has happened.
const (
	codeTimeout      = 0
	codeNotSupported = 10
	codeUnavailable  = 11
	codeMalformed    = 12
	codeNoKey        = 20
	codeMismatch     = 22
)

const (
	maxLine = 2 * realnode.MaxMessage // leaves room for base64
	slots   = 1024                    // how many operations of clients one node can have in progress
)

// envelope is one line of Maelstrom's protocol.
type envelope struct {
	Src  string                     `json:"src"`
	Dest string                     `json:"dest"`
	Body map[string]json.RawMessage `json:"body"`
}

type body = map[string]any

// field decodes a field of the body, and reports whether it is there and has the right type.
func (e envelope) field(name string, into any) bool { return json.Unmarshal(e.Body[name], into) == nil }

func (e envelope) kind() (kind string) {
	e.field("type", &kind)
	return kind
}

// canonical returns a field as JSON text in which equal values are spelled alike, or ""
// if the field is missing.
func (e envelope) canonical(name string) string {
	var value any
	decoder := json.NewDecoder(bytes.NewReader(e.Body[name]))
	if decoder.UseNumber(); decoder.Decode(&value) != nil {
		return ""
	}
	text, _ := json.Marshal(value) // it has just been decoded from JSON
	return string(text)
}

// workload wraps the user's node, and translates between it and Maelstrom's clients. It
// receives a client's request as an envelope. All its methods run on the host's goroutine.
type workload interface {
	sim.Node
	output(value any)
}

// toClient is a message from a server to a client ID. A workload receives it as an output,
// at the node to which that ID belongs.
type toClient struct {
	Client  sim.ID
	Message any
}

// session is one node's conversation with Maelstrom. The servers' IDs are their positions
// in node_ids. Each higher ID is a client's, and belongs to the server ID % len(names).
type session struct {
	names []string
	host  *realnode.Host // nil before init

	mu  sync.Mutex
	out *json.Encoder
}

// serve handles the lines of in until it ends.
func (s *session) serve(in io.Reader, out io.Writer, w workload) error {
	s.out = json.NewEncoder(out)
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	result := make(chan error, 2)
	go func() {
		for r := bufio.NewReader(in); ctx.Err() == nil; {
			line, err := readLine(r)
			if s.handle(line, w) {
				go func() { result <- s.host.Run(ctx) }()
			}
			switch {
			case err == io.EOF && s.host != nil:
				s.host.Deliver(sim.Outside, stop, nil) // after the messages that are waiting
			case err == io.EOF:
				result <- nil
			case err != nil:
				result <- err
			default:
				continue
			}
			return
		}
	}()
	return <-result
}

// readLine returns the next line, or nothing in place of a line that is too long.
func readLine(r *bufio.Reader) (line []byte, err error) {
	size := 0
	for err = bufio.ErrBufferFull; err == bufio.ErrBufferFull; {
		var part []byte
		part, err = r.ReadSlice('\n')
		if size += len(part); size <= maxLine {
			line = append(line, part...)
		}
	}
	if size > maxLine {
		log.Printf("ignored a line of %d bytes: the limit is %d", size, maxLine)
		return nil, err
	}
	return line, err
}

// handle handles one line, and reports whether that line has initialised the node.
func (s *session) handle(line []byte, w workload) (initialised bool) {
	var e envelope
	switch err := json.Unmarshal(line, &e); {
	case len(bytes.TrimSpace(line)) == 0:
	case err != nil || e.Src == "":
		log.Printf("ignored a line that is not a Maelstrom message: %.200q", line)
	case s.host == nil && e.kind() == "init":
		return s.initialise(e, w)
	case s.host == nil:
		s.refuse(e, codeUnavailable, "this node has not received init yet")
	case slices.Contains(s.names, e.Src):
		s.fromPeer(e)
	default:
		s.host.Deliver(sim.Outside, e, nil)
	}
	return false
}

func (s *session) initialise(e envelope, w workload) bool {
	var name string
	var names []string
	if !e.field("node_id", &name) || !e.field("node_ids", &names) || !slices.Contains(names, name) {
		s.refuse(e, codeMalformed, "init needs a node_id that is one of its node_ids")
		return false
	}
	// Maelstrom hands out no secrets, so the keys are derived from the names.
	var seeds [][sha256.Size]byte
	for _, name := range names {
		seeds = append(seeds, sha256.Sum256([]byte(name)))
	}
	id, n := sim.ID(slices.Index(names, name)), len(names)
	config := realnode.Config{ID: id, Peers: realnode.Peers(id, n), Processes: n + n*slots, Epoch: time.Now(), Keys: realnode.KeysOf(id, seeds)}
	s.names, s.host = names, realnode.NewHost(config, func(sim.ID) sim.Node { return gateway{w} })
	s.host.Send = func(to sim.ID, m sim.Opaque) {
		if owner := int(to) % n; owner != int(id) {
			kind, marks, marked := strings.Cut(m.Type, realnode.MarkSeparator)
			b := body{"type": kind, "to": to, "data": m.Data}
			if marked {
				b["empty"] = marks
			}
			s.write(name, names[owner], b)
		} else if message, err := realnode.Decode(m); err == nil {
			w.output(toClient{to, message})
		}
	}
	s.host.Report = func(e realnode.Event) {
		if e.Kind == realnode.Output {
			w.output(e.Value)
		} else {
			log.Printf("%s: %s", e.Kind, e.Text)
		}
	}
	e.Dest = name
	s.reply(e, body{"type": "init_ok"})
	return true
}

func (s *session) fromPeer(e envelope) {
	var to sim.ID
	m := sim.Opaque{Type: e.kind()}
	complete := e.field("to", &to) && e.field("data", &m.Data)
	var marks string
	e.field("empty", &marks)
	message, err := realnode.Decode(sim.Opaque{Type: m.Type + realnode.MarkSeparator + marks, Data: m.Data})
	switch {
	case !complete || err != nil:
		log.Printf("ignored a malformed %.80q from %s", m.Type, e.Src)
	case to == s.host.ID:
		s.host.Deliver(sim.ID(slices.Index(s.names, e.Src)), message, nil)
	default:
		s.host.Deliver(sim.Outside, toClient{to, message}, nil)
	}
}

// gateway handles the messages that mean the same in every workload.
type gateway struct{ workload }

func (g gateway) Receive(env sim.Env, from sim.ID, message any) {
	switch m := message.(type) {
	case context.CancelFunc:
		m()
	case toClient:
		g.output(m)
	default:
		g.workload.Receive(env, from, message)
	}
}

func (s *session) write(src, dest string, b body) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.out.Encode(body{"src": src, "dest": dest, "body": b}); err != nil {
		log.Printf("could not send to %s: %v", dest, err)
	}
}

// reply answers a request. A message without a msg_id expects no answer.
func (s *session) reply(request envelope, b body) {
	if id := request.Body["msg_id"]; id != nil {
		b["in_reply_to"] = id
		s.write(request.Dest, request.Src, b)
	}
}

func (s *session) refuse(request envelope, code int, format string, args ...any) {
	s.reply(request, body{"type": "error", "code": code, "text": fmt.Sprintf(format, args...)})
}

// complete reports whether the request has all these fields, and refuses it if not.
func (s *session) complete(request envelope, fields ...string) bool {
	for _, name := range fields {
		if request.Body[name] == nil {
			s.refuse(request, codeMalformed, "%s needs the field %s", request.kind(), name)
			return false
		}
		if len(request.Body[name]) > maxValue {
			s.refuse(request, codeMalformed, "the field %s is longer than %d bytes", name, maxValue)
			return false
		}
	}
	return true
}

// maxValue keeps a batch of a client's keys and values within realnode.MaxMessage.
const maxValue = 16 << 10
