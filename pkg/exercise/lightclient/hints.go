package lightclient

var checkHints = map[string]string{
	"follow":   "The client changes its chain only for a strictly better one. What should it do, and output, when a chain arrives that is exactly as good as its own?",
	"work":     "One more zero bit doubles the expected number of attempts. Which number in a header says how much work it stands for, and how do you combine the headers of a chain?",
	"headers":  "A peer can write anything into any header, not just the last one. Does each header name its predecessor, state an allowed difficulty, and have a hash that meets that difficulty?",
	"confirm":  "The function root returns the hash to which a proof leads. Which header must have that root, and does its own block count as a confirmation?",
	"forged":   "A forged proof may arrive before or after a genuine one. If you keep only one proof per payment, or stop at the first that fails, what can a peer make you miss?",
	"branches": "A proof that does not count now may count after a reorganisation, and the other way round. Should you judge a proof when it arrives, or when the shop asks?",
}

var laterHints = map[string][]string{
	"follow": {
		"Each message holds a whole chain, so you need not find the fork. Either replace your chain with it, or do nothing.",
		"In `Receive`, replace the `panic` in the case for `Chain`. If `len(m.Headers) > len(c.chain)`, do both: store `m.Headers` in `c.chain`, and call `env.Output(lightclient.Tip{Block: c.chain[len(c.chain)-1].Hash()})`.",
	},
	"work": {
		"The work of a chain is the sum of the work of its headers. Use the difficulty that each header states, and not the zeros that its hash happens to have.",
		"In `Receive`, replace the comparison of lengths with `work(m.Headers) > work(c.chain)`.\n" +
			"In `work`, add up `1 << h.Difficulty` for every `h` in `headers`, and return the sum.",
	},
	"headers": {
		"Walk along the chain, and keep the hash that the next header must name. Check all three rules for every header before you compute any work, because a shift by a negative difficulty panics.",
		"In `Receive`, put `valid(m.Headers) &&` in front of the comparison of work.\n" +
			"In `valid`, start with `previous := lightclient.Genesis`. For each header `h`, return `false` if `h.Previous != previous`, if `h.Difficulty < lightclient.MinDifficulty`, or if `h.Hash().Zeros() < h.Difficulty`. Otherwise, set `previous = h.Hash()`. Return `true` after the loop.",
	},
	"confirm": {
		"To check a proof `p`, find the header in your chain whose hash is `p.Block`. The proof counts if that header's `Root` equals `root(p)`. The header's position then gives the confirmations.",
		"In `confirmations`, loop over `c.proofs`, and skip each proof `p` whose `Payment` is not `payment`. For the others, loop over `c.chain` with the index `i` and the header `h`. If `h.Hash()` equals `p.Block` and `h.Root` equals `root(p)`, return `len(c.chain) - i`. Return 0 after both loops.",
	},
	"forged": {
		"A proof that fails says nothing about the payment, so go on to the next one. A forger may name a real block with a false path, or give a real path for a different block.",
		"In `confirmations`, make sure that the only `return 0` comes after both loops. Test `p.Payment`, and then test both `p.Block` and `root(p)` against the same header.\n" +
			"In the debugger, look at `proofs` when the `Ask` arrives: it must still hold every proof that the client has received.",
	},
	"branches": {
		"Store every proof without judging it. Work out each answer afresh when the shop asks, from the chain that you have at that moment.",
		"In `Receive`, append every `Proof`, and keep `c.proofs` when you adopt a chain.\n" +
			"In `confirmations`, search all of `c.proofs` against `c.chain` on every call, and store no count or index. If a proof's block is not in the chain, go on to the next proof.\n" +
			"In the debugger, check that `proofs` never shrinks.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"The work of a chain is the sum of 1 << h.Difficulty over its headers. Adopt a chain only if its work is strictly greater than that of your own, and then output a Tip.",
	"To validate a chain, keep the hash that the next header must name, starting with lightclient.Genesis. Check all three rules for every header before you compute any work.",
	"To check a proof p, find the header in your chain whose hash is p.Block. The proof counts if that header's Root equals root(p).",
	"Store every proof without judging it. When the shop asks, look for a proof of that payment which fits a header of your current chain. If that header has index i, the payment has len(chain) - i confirmations.",
}
