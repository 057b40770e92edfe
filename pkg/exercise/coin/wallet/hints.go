package wallet

var checkHints = map[string]string{
	"pay":        "Two payments of the same amount to the same shop must still differ. In which field, and does the signature cover that field?",
	"confirm":    "A peer repeats its report every second. What must the wallet remember so that it outputs a count only when that has changed?",
	"lies":       "A report can mix truth and lies. Which rules does each header have to obey, and against whose headers must a proof be tested?",
	"reorganise": "A payment can leave the chain, and return in another block. What is its count in the meantime, and who will get it mined again?",
	"restart":    "The wallet may crash between any two lines. What would it sign next if the network had seen a payment that its disk had not?",
	"secret":     "Two conditions must hold before the attacker publishes, and either may become true last. After which messages must it test them?",
	"race":       "Blocks differ in difficulty and may arrive twice, and a new attack replaces the old one. What exactly does your attacker add up, and what does it reset?",
}

var laterHints = map[string][]string{
	"pay": {
		"The next sequence number is the number of payments that you have made. The signature covers every other field, so fill those in before you sign.",
		"In `pay`, build a `coin.Payment` called `p` with `w.address` as `From` and `len(w.sent)` as `Sequence`, and copy `To`, `Amount` and `Fee` from `m`. Sign it with `p.Signature = coin.Signature(hex.EncodeToString(ed25519.Sign(w.key, p.Text())))`. Set `w.sent = append(w.sent, p)`, and call `sim.Broadcast(env, p)`.",
	},
	"confirm": {
		"For each proved payment, keep one entry in `w.watched`, with the hash of its block and the count that you output last. After every report, compute each count again from that block's position in your chain.",
		"In `workOf`, return the sum of `1 << h.Difficulty` over the headers.\n" +
			"In `update`, store `r.Headers` in `w.chain` if `workOf(r.Headers) > workOf(w.chain)`. In either case, then build two maps from `w.chain`, with each header's `Hash()` as the key. The map `roots` holds its `Root`, and `counts` holds `len(w.chain) - i`, where `i` is its index.",
		"In `update`, continue with a loop over `r.Proofs`. Skip a proof `p` unless both hold: its payment's `From` or `To` is `w.address`, and `roots[p.Block]` equals `rootOf(p)`. If `w.watched` has that `Payment` at an index `i`, set `w.watched[i].Block` to `p.Block`. Otherwise, set `w.watched = append(w.watched, Watched{Payment: p.Payment, Block: p.Block})`.\n" +
			"After that loop, get `count := counts[e.Block]` for each index `i` and entry `e` of `w.watched`. If `count != e.Reported`, do both: store `count` in `w.watched[i].Reported`, and call `env.Output(coin.Confirmed{Payment: e.Payment, Confirmations: count})`.",
	},
	"lies": {
		"If an invalid chain has work 0, it can never replace yours. Test each header before you add its work, because a shift by a negative difficulty panics. Judge each proof separately, against your own chain.",
		"In `workOf`, start a variable `previous` at `coin.Genesis`. For each header `h`, return 0 if `h.Previous` differs from `previous`, if `h.Difficulty` is below `coin.MinDifficulty`, or if `h.Hash().Zeros()` is below `h.Difficulty`. Only then add its work, and set `previous` to `h.Hash()`.\n" +
			"In `update`, test the proofs against `w.chain` even if you refuse the headers, and use `continue` instead of `return` after a bad proof.",
	},
	"reorganise": {
		"A count is never final. If a payment's block is not in the current chain, the count is 0, and the nodes may have forgotten the payment. Send the same signed payment again, so that it cannot be paid twice.",
		"In `update`, recount every entry of `w.watched`, and also output a change to 0. When a proof counts for a payment that you already watch, replace that entry's `Block`, and keep its `Reported`.\n" +
			"In `retry`, call `sim.Broadcast(env, p)` for each `p` in `w.sent`, unless `w.watched` has an entry with that `Payment` whose `Reported` is above 0.",
	},
	"restart": {
		"The list `w.sent` gives both the next sequence number and the payments to retry, so it is all that you need to save. It must be synced before any peer can see the new payment.",
		"In `pay`, after you append the signed payment to `w.sent`, call `env.Disk().Put(\"sent\", w.sent)` and `env.Disk().Sync()`. Only then call `sim.Broadcast(env, p)`.\n" +
			"In `load`, call `env.Disk().Get(\"sent\", &w.sent)`.",
	},
	"secret": {
		"Keep the difference in work in `a.lead`: a secret block adds to it, and a new honest block subtracts from it. Let each message update the fields, and then test in one place whether you have won.",
		"In `Receive` of the attacker, write `switch m := message.(type)`.\n" +
			"For a `wallet.Attack`, set `*a = Attacker{attack: m, active: true, public: m.Fork}`.\n" +
			"For a `wallet.Delivered`, set `a.delivered = true`.\n" +
			"For a `coin.Block`, if `m.Previous == a.public`, do both: set `a.public = m.Hash()`, and subtract `1 << m.Difficulty` from `a.lead`.\n" +
			"For a `coin.Mine`, copy its four fields into a `coin.Job` called `job`.",
		"In `Receive`, continue the case for `coin.Mine`. If `a.secret` is empty, do both: set `job.Previous` to `a.attack.Fork`, and `job.Payments` to `[]coin.Payment{a.attack.Refund}`. Otherwise, `job.Previous` is the last secret block's `Hash()`. In either case, get `b, found := a.ledger.Mine(job)`. If `found`, do both: set `a.secret = append(a.secret, b)`, and add `1 << m.Difficulty` to `a.lead`.\n" +
			"After the switch, if `a.active && a.delivered && a.lead > 0`, do both: call `sim.Broadcast(env, b)` for each `b` in `a.secret`, and set `a.active = false`.",
	},
	"race": {
		"This check needs no new code. It usually fails because the attacker counts blocks instead of work, counts a block twice, or keeps something from an earlier attack. An honest block is new exactly if its `Previous` is the last one that you counted, or the fork if there is none yet.",
		"In the debugger, watch the attacker's fields. After an `Attack`, `secret` must be empty, `lead` 0, `delivered` false, and `public` equal to the `Fork`. Each new block must change `lead` by `1 << Difficulty`. A failed search, or a block whose `Previous` is not `public`, must change nothing. Publish only if `lead` is strictly above 0, and then set `active` to `false`.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"The next sequence number is len(w.sent). Fill in every other field of the payment before you sign p.Text(), and encode the signature with hex.EncodeToString.",
	"Handle a report in three phases: adopt its headers if they are valid and have more work, note the block of every proof that counts, and then compute each known payment's count again.",
	"Never store a count as if it were final. Store the hash of the payment's block, and look for that hash in the current chain. If it is not there, the count is 0.",
	"The attacker needs two sums of work. An honest block is new exactly if its Previous is the last honest block that the attacker has counted, or the fork if there is none yet.",
}
