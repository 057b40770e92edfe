package realnode

import (
	"encoding/binary"
	"fmt"
	"io"
	"strings"

	"github.com/faultline-go/faultline/pkg/sim"
)

// MaxMessage is the largest size of an encoded message, including the name of its type.
const MaxMessage = 4 << 20

// MarkSeparator stands between the name of an encoded message's type and the marks of its
// empty maps and slices, if it has any.
const MarkSeparator = "\x00"

// Encode encodes a message. It also decodes it again, so that an unregistered type is
// reported by the process that sends it.
func Encode(message any) (sim.Opaque, error) {
	name, data, err := sim.Encode(message)
	if err != nil {
		return sim.Opaque{}, err
	}
	encoded := sim.Opaque{Type: name, Data: data}
	if _, isEncoded := message.(sim.Opaque); !isEncoded {
		encoded.Type = strings.TrimSuffix(name+MarkSeparator+emptyMarks(message), MarkSeparator)
	}
	if size := len(encoded.Type) + len(data); size > MaxMessage {
		return sim.Opaque{}, fmt.Errorf("a %s of %d bytes is too large: the limit is %d", name, size, MaxMessage)
	}
	_, err = Decode(encoded)
	return encoded, err
}

// Decode is the inverse of Encode.
func Decode(o sim.Opaque) (any, error) {
	var marks string
	o.Type, marks, _ = strings.Cut(o.Type, MarkSeparator)
	message, known, err := sim.Unwrap(o)
	if !known {
		return nil, fmt.Errorf("the message type %.80q is not registered: pass a value of that type to sim.Messages", o.Type)
	}
	if err != nil {
		return nil, err
	}
	return withEmpties(message, marks), nil
}

// unpack decodes the Data of what sim.Pack returned for a T.
func unpack[T any](data []byte, into *T) error {
	packed, err := sim.Pack(*new(T))
	if err != nil {
		return err
	}
	packed.Data = data
	return packed.Unpack(into)
}

// frame returns a message as it is sent over TCP: the lengths of its type's name and of its
// data, in four bytes each, followed by that name and that data.
func frame(o sim.Opaque) []byte {
	b := make([]byte, 0, 8+len(o.Type)+len(o.Data))
	b = binary.BigEndian.AppendUint32(b, uint32(len(o.Type)))
	b = binary.BigEndian.AppendUint32(b, uint32(len(o.Data)))
	return append(append(b, o.Type...), o.Data...)
}

// malformed is an error in the input, as opposed to the end or failure of a connection.
type malformed struct{ error }

func readFrame(r io.Reader) (any, error) {
	var head [8]byte
	if _, err := io.ReadFull(r, head[:]); err != nil {
		return nil, err
	}
	name := int64(binary.BigEndian.Uint32(head[:]))
	size := name + int64(binary.BigEndian.Uint32(head[4:]))
	if size > MaxMessage {
		return nil, malformed{fmt.Errorf("a message of %d bytes is too large: the limit is %d", size, MaxMessage)}
	}
	body := make([]byte, size)
	if _, err := io.ReadFull(r, body); err != nil {
		return nil, err
	}
	message, err := Decode(sim.Opaque{Type: string(body[:name]), Data: body[name:]})
	if err != nil {
		return nil, malformed{err}
	}
	return message, nil
}
