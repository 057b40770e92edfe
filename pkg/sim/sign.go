package sim

import (
	"encoding/binary"
	"fmt"

	"github.com/faultline-go/faultline/pkg/internal/network/signing"
)

// Signature is an idealised digital signature. It cannot be forged: only Env.Sign can
// create one that Verify accepts. On a real network (package realnet), it holds an Ed25519
// signature instead.
type Signature struct {
	signer ID
	digest uint64
	mark   *mark
}

// mark is the proof that a signature came from Env.Sign. It is not empty, so
// that two marks never share an address with anything else.
type mark = signing.Mark

var genuine = &mark{}

func sign(signer ID, content any) (Signature, error) {
	digest, err := fingerprint(content)
	return Signature{signer: signer, digest: digest, mark: genuine}, err
}

// Signer returns the process that the signature claims to be from.
func (s Signature) Signer() ID { return s.signer }

// String returns the claimed signer and a short fingerprint of the signed content. It does
// not check the signature; use Verify for that.
func (s Signature) String() string { return fmt.Sprintf("by %d: %08x", s.signer, uint32(s.digest)) }

// Verify reports whether s is signer's signature of content.
func Verify(signer ID, content any, s Signature) bool {
	if s.mark != nil && s.mark.Proof != "" {
		return s.signer == signer && signing.Verify(int32(signer), content, s.mark.Proof)
	}
	if s.mark != genuine || s.signer != signer {
		return false
	}
	digest, err := fingerprint(content)
	return err == nil && digest == s.digest
}

// realSignature reads a signature that was made on a real network, if one comes next.
func (in *reader) realSignature() (s Signature, ok bool) {
	if signing.Intern == nil {
		return s, false
	}
	ahead := *in
	tagged, size := binary.Varint(ahead.data)
	if oneForm(ahead.data, size) != nil || tagged>>31 != signing.Tag>>31 {
		return s, false
	}
	ahead.data = ahead.data[size:]
	proof, err := ahead.take(signing.Size)
	if err != nil {
		return s, false
	}
	*in = ahead
	return Signature{ID(tagged - signing.Tag), binary.LittleEndian.Uint64(proof), signing.Intern(string(proof))}, true
}
