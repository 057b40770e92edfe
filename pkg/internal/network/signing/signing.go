// Package signing lets a sim.Signature carry a real signature, without making every
// simulation link a cryptographic library. Package realnode sets the functions.
package signing

// Size is the length of a Mark's Proof.
const Size = 64

// Tag is added to the signer in the encoding of a real signature. The sum is not a valid
// sim.ID, which distinguishes that encoding from a simulated signature's.
const Tag = 0x5ed25519 << 32

// Mark is the evidence behind a sim.Signature. Proof is empty in a simulation.
type Mark struct{ Proof string }

var (
	// Intern returns the only Mark with that proof, so that == works on signatures.
	// It is nil in programs that cannot run on a real network.
	Intern func(proof string) *Mark
	// Verify reports whether proof is the signer's signature of the content.
	Verify func(signer int32, content any, proof string) bool
)
