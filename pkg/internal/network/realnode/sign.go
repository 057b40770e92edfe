package realnode

import (
	"crypto/ed25519"
	"encoding/binary"
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"weak"

	"github.com/faultline-go/faultline/pkg/internal/network/signing"
	"github.com/faultline-go/faultline/pkg/sim"
)

// Keys are a process's own private key, and the public keys of all processes, by ID.
type Keys struct {
	Private ed25519.PrivateKey
	Public  []ed25519.PublicKey
}

// KeysOf returns the keys of one process, given the seeds of all private keys.
func KeysOf(id sim.ID, seeds [][ed25519.SeedSize]byte) (k Keys) {
	for i, seed := range seeds {
		private := ed25519.NewKeyFromSeed(seed[:])
		k.Public = append(k.Public, private.Public().(ed25519.PublicKey))
		if i == int(id) {
			k.Private = private
		}
	}
	return k
}

// trusted holds the public keys. It is global because sim.Verify takes no Env, so the
// hosts of one program can verify the signatures of only one cluster at a time.
var trusted atomic.Pointer[[]ed25519.PublicKey]

func trust(keys []ed25519.PublicKey) { trusted.Store(&keys) }

func init() { signing.Intern, signing.Verify = intern, verify }

// signedBytes returns what is signed: the content's type and its whole canonical encoding.
// The prefix differs from the handshake's, so neither signature can be used as the other.
func signedBytes(content any) ([]byte, error) {
	if content == nil {
		return []byte("content"), nil
	}
	packed, err := sim.Pack(content)
	return append(fmt.Appendf(nil, "content %q", packed.Type), packed.Data...), err
}

func sign(signer sim.ID, key ed25519.PrivateKey, content any) (s sim.Signature, err error) {
	data, err := signedBytes(content)
	if err != nil {
		return s, err
	}
	return s, unpack(append(binary.AppendVarint(nil, signing.Tag+int64(signer)), ed25519.Sign(key, data)...), &s)
}

func verify(signer int32, content any, proof string) bool {
	keys := trusted.Load()
	if keys == nil || signer < 0 || int(signer) >= len(*keys) {
		return false
	}
	data, err := signedBytes(content)
	return err == nil && ed25519.Verify((*keys)[signer], data, []byte(proof))
}

// marks maps each proof that is in use to a weak.Pointer to its Mark.
var marks sync.Map

func intern(proof string) *signing.Mark {
	for {
		mark := &signing.Mark{Proof: proof}
		pointer, known := marks.LoadOrStore(proof, weak.Make(mark))
		if !known {
			runtime.AddCleanup(mark, func(pointer any) { marks.CompareAndDelete(proof, pointer) }, pointer)
			return mark
		}
		if old := pointer.(weak.Pointer[signing.Mark]).Value(); old != nil {
			return old
		}
		marks.CompareAndDelete(proof, pointer)
	}
}
