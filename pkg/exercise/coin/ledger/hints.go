package ledger

var checkHints = map[string]string{
	"payments":   "The sender chooses every number in a payment, and may choose herself as the receiver. Which values would let her create coins, or take them from somebody else?",
	"signatures": "The sender's address is also her public key. What does ed25519.Verify do if that key has the wrong length?",
	"root":       "Draw the tree for three leaves and for five. What happens to a hash that has no partner on its level?",
	"proofs":     "Follow one leaf up through the levels. Where is its sibling on each level, and what happens on a level where it has none?",
	"mine":       "The hash covers the root, and the root covers the reward. In which order must you fill in the block, and which nonces belong to the job?",
	"blocks":     "Valid work proves only that somebody has spent effort. What else could a dishonest miner write into a block, and what could somebody change after it was mined?",
}

var laterHints = map[string][]string{
	"payments": {
		"Test all rules first, and then change a copy of the state. To avoid an overflow, subtract the fee from the balance instead of adding it to the amount. Store the sender's account before you read the receiver's, because they may be the same. A struct in a map cannot be changed in place.",
		"In `Pay`, get `sender := s[p.From]`. Return `nil, false` if its `Sequence` differs from `p.Sequence`, `p.Amount < 1`, `p.Fee < 0`, or `p.Amount` exceeds its `Balance` minus `p.Fee`. Get `next := s.Clone()`. Subtract the amount and the fee from `sender.Balance`, add 1 to `sender.Sequence`, and store `sender` in `next[p.From]`. Then read `next[p.To]`, add the amount to its `Balance`, and store it back. Return `next, true`.",
	},
	"signatures": {
		"The key is the sender's decoded address, and the signed message is `p.Text()`. Anybody can write a malformed address, so test the key's length before you verify.",
		"In `Pay`, after the other rules and before you clone the state, get `key := p.From.Bytes()`. Return `nil, false` if its length is not `ed25519.PublicKeySize`. Also return `nil, false` unless `ed25519.Verify(key, p.Text(), p.Signature.Bytes())`.",
	},
	"root": {
		"Let `above` turn one level of the tree into the next, and call it until one hash is left. Build each level in a new slice, so that the leaves stay unchanged.",
		"In `above`, start with an empty list `next`, and loop with `i` = 0, 2, 4 and so on while `i < len(level)`. If `i+1` is also an index, set `next = append(next, coin.Join(level[i], level[i+1]))`. Otherwise, append `level[i]`. Return `next` after the loop.\n" +
			"In `Root`, replace `leaves` with `above(leaves)` while it has more than one hash, and then return `leaves[0]`.",
	},
	"proofs": {
		"Climb through the levels as `Root` does, and keep track of your index. An odd index has its sibling on the left. An even one has it on the right, if there is one. The parent has half the index, rounded down.",
		"In `Prove`, declare `var path []coin.Step`, and loop while `len(leaves) > 1`. If `index` is odd, set `path = append(path, coin.Step{Sibling: leaves[index-1], Left: true})`. Otherwise, if `index+1 < len(leaves)`, append `coin.Step{Sibling: leaves[index+1]}`. In every pass, outside the `if`, then divide `index` by 2, and set `leaves = above(leaves)`. Return `path` after the loop.",
	},
	"mine": {
		"The leaves depend on the miner, the reward and the payments, so set those before you compute the root. During the search, only the nonce changes.",
		"In `Mine`, declare `var b coin.Block`, and assign its `Previous`, `Miner`, `Payments` and `Difficulty` from `job`, one by one. Set `b.Reward` to `coin.Subsidy` plus every payment's `Fee`, and then `b.Root` to `l.Root(b.Leaves())`. For each `i` from 0 to `job.Attempts-1`, set `b.Nonce` to `job.First + i`, and return `b, true` if `b.Hash().Zeros()` is at least `b.Difficulty`. After the loop, return `b, false`.",
	},
	"blocks": {
		"Test the header and the size first. Then call `Pay` for each payment in turn, and credit the miner last. Work on a copy of the state, even if the block has no payments.",
		"In `Apply`, return `nil, false` in four cases: `b.Difficulty` is below `coin.MinDifficulty`, `b.Hash().Zeros()` is below `b.Difficulty`, `len(b.Payments)` exceeds `coin.MaxPayments`, or `b.Root` differs from `l.Root(b.Leaves())`. Then set `s = s.Clone()`.",
		"In `Apply`, continue with a loop over `b.Payments`. For each `p`, get `next, ok := l.Pay(s, p)`. Return `nil, false` unless `ok`. Otherwise, do both: set `s = next` (with `=` instead of `:=`), and add `p.Fee` to a total. After the loop, refuse the block unless `b.Reward` equals `coin.Subsidy` plus that total. Read `s[b.Miner]` into a variable, add `b.Reward` to its `Balance`, store it back, and return `s, true`.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"Test all rules of a payment first, and only then call s.Clone(). A map's entry cannot be changed in place: read the Account into a variable, change that, and store it back.",
	"Store the sender's account before you read the receiver's, because they may be the same. To avoid an overflow, compare the amount with the balance minus the fee.",
	"Write a helper that turns one level of a Merkle tree into the next. Root calls it until one hash is left. Prove does the same, notes the sibling at index^1 if that exists, and halves the index.",
	"In Mine, set the miner, the reward and the payments before you compute the root. In Apply, call Pay for each payment in turn, and credit the miner last.",
}
