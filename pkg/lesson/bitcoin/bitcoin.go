// Package bitcoin has the data formats of Bitcoin's block headers: [Header], [Hash]
// and text files of headers ([ReadHeaders]). The rules that decide whether a header is
// valid are not here, because notebook 13.2 shows them as code that the reader can edit.
package bitcoin

import (
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"math/big"
	"slices"
	"strings"

	"github.com/faultline-go/faultline/pkg/internal/system/convert"
)

// Hash is a SHA-256 hash, with its bytes in the order in which SHA-256 returns them.
type Hash [32]byte

// String returns the hash in hexadecimal with its bytes reversed, as block explorers
// show it. The zeros of a proof of work then come first.
func (h Hash) String() string {
	slices.Reverse(h[:])
	return hex.EncodeToString(h[:])
}

// Int returns the hash as the number that Bitcoin compares with a target.
func (h Hash) Int() *big.Int {
	slices.Reverse(h[:])
	return new(big.Int).SetBytes(h[:])
}

// Strings returns the hashes as [Hash.String] writes them.
func Strings(hashes []Hash) []string { return convert.All(hashes, Hash.String) }

// ParseHash reads a hash as [Hash.String] writes it. It also accepts capital letters,
// surrounding spaces and the prefix 0x.
func ParseHash(text string) (h Hash, err error) {
	digits, err := hexDigits(strings.TrimSpace(text))
	if err != nil {
		return h, fmt.Errorf("this is not a hash: %w", err)
	}
	if len(digits) != 2*len(h) {
		return h, fmt.Errorf("a hash has %d hexadecimal digits, but this one has %d", 2*len(h), len(digits))
	}
	_, err = hex.Decode(h[:], []byte(digits))
	slices.Reverse(h[:])
	return h, err
}

// Header is the part of a block that miners hash.
type Header struct {
	Version    uint32
	Previous   Hash   // the hash of the previous block's header; zero in the genesis block
	MerkleRoot Hash   // the root of the Merkle tree of the block's transactions
	Time       uint32 // in seconds since 1970, as the miner claims it
	Bits       uint32 // the target in compact form: see [Header.Target] and [Bits]
	Nonce      uint32 // the number that a miner varies
}

const headerSize = 80

// Bytes returns the header as Bitcoin hashes and transmits it.
func (h Header) Bytes() []byte {
	data := binary.LittleEndian.AppendUint32(make([]byte, 0, headerSize), h.Version)
	data = append(append(data, h.Previous[:]...), h.MerkleRoot[:]...)
	for _, field := range []uint32{h.Time, h.Bits, h.Nonce} {
		data = binary.LittleEndian.AppendUint32(data, field)
	}
	return data
}

// parseHeader is the inverse of Bytes. The data must have headerSize bytes.
func parseHeader(data []byte) Header {
	number := func(at int) uint32 { return binary.LittleEndian.Uint32(data[at:]) }
	return Header{Version: number(0), Previous: Hash(data[4:36]), MerkleRoot: Hash(data[36:68]), Time: number(68), Bits: number(72), Nonce: number(76)}
}

// Target returns the largest hash that counts as a proof of work for this header.
// Bits holds it like a floating-point number: one byte for the length in bytes, then a
// sign bit, then the 23 leading bits. No hash meets a negative target.
func (h Header) Target() *big.Int {
	length, target := uint(h.Bits>>24), big.NewInt(int64(h.Bits&0x7fffff))
	target.Rsh(target.Lsh(target, 8*length), 24)
	if h.Bits&0x800000 != 0 {
		target.Neg(target)
	}
	return target
}

// Bits returns the compact form of the target that requires a hash to begin with the
// given number of zero bits. It panics unless that number is between 0 and 224.
func Bits(zeros int) uint32 {
	if zeros < 0 || zeros > 224 {
		panic(fmt.Sprintf("bitcoin.Bits(%d): give a number of zero bits from 0 to 224", zeros))
	}
	length := (256-zeros)/8 + 1 // leaves room for the sign bit
	leading := 256 - zeros - 8*(length-3)
	return uint32(length)<<24 | (1<<leading - 1)
}

// Work returns the expected number of attempts that it takes to meet the header's
// target, which is 2²⁵⁶ / (target + 1). It is 0 if the target is not positive.
func (h Header) Work() float64 {
	target := h.Target()
	if target.Sign() <= 0 {
		return 0
	}
	successes, _ := target.Add(target, big.NewInt(1)).Float64()
	return 0x1p256 / successes
}
