package locking

var checkHints = map[string]string{
	"consent":  "In which cases does the lock not matter at all? In the remaining case, what must the proposal prove, and for which round?",
	"prevote":  "Your consent is only one condition. Who sent the proposal, which round is it for, and have you already prevoted in that round?",
	"lock":     "Which prevotes may lock a value: those of any round, or only the current one? What must you remember, so that you can later refuse a proposal or prove your lock?",
	"decide":   "Which votes and which round do you pass to locking.Quorum, and what stops you from deciding twice?",
	"propose":  "Another validator may be locked on a different value. What must a locked proposer include in its proposal to convince that validator?",
	"memory":   "A prevote and a precommit are both promises. Have you updated Memory and synced it before each of them is sent?",
	"together": "An old quorum can be genuine and still prove nothing about a later lock. Do you compare its round with the round of your lock, and update that round whenever you lock again?",
}

var laterHints = map[string][]string{
	"consent": {
		"A lock matters only if it is on another value. The proposal must then name a later round than the lock, and its votes must prove a quorum in that round.",
		"In `Consents`, let `p` be `c.Proposal`. Return `true` if `c.Locked` is empty or equals `p.Value`. Otherwise, return `false` unless `p.ValidRound` is greater than `c.LockedRound`. In the remaining case, return `locking.Quorum(p.Votes, p.ValidRound, p.Value)`.",
	},
	"prevote": {
		"A validator prevotes once per round, so `v.Prevoted` remembers the last round in which it did. A proposal that you refuse must not use up that prevote.",
		"In `consider`, return unless all three hold: `from == locking.Proposer(m.Round)`, `m.Round == locking.Current(env)` and `v.Prevoted < m.Round`. Build a `locking.Case` called `c` from `v.Locked`, `v.LockedRound` and `m`. Return unless `Consents(c)`. Then set `v.Prevoted = m.Round`, and call `lesson.SendAll(env, locking.Prevote{Round: m.Round, Value: m.Value})`.",
	},
	"lock": {
		"A lock consists of a value, a round and the prevotes that prove it. A quorum in the current round replaces all three, whatever you were locked on before.",
		"In `lock`, set `v.Prevotes = append(v.Prevotes, vote)`. Return unless `vote.Round` is `locking.Current(env)` and greater than `v.LockedRound`. Also return unless `locking.Quorum(v.Prevotes, vote.Round, vote.Value)`. Set `v.Locked` to the vote's value, `v.LockedRound` to its round, and `v.Votes = slices.Clone(v.Prevotes)`. Then call `lesson.SendAll(env, locking.Precommit{Round: vote.Round, Value: vote.Value})`.",
	},
	"decide": {
		"Keep the precommits of all rounds. A new one can complete a quorum only for its own round and value. The current round and your lock do not matter.",
		"In `decide`, set `v.Precommits = append(v.Precommits, vote)`. Return if `v.Decided` is true. If `locking.Quorum(v.Precommits, vote.Round, vote.Value)`, do both: set `v.Decided = true`, and call `env.Output(locking.Decided{Value: vote.Value})`.",
	},
	"propose": {
		"The others test your proposal with `Consents`, and may have missed the round in which you locked. So the proposal itself must name that round and carry its prevotes.",
		"In `propose`, build `p := locking.Propose{Round: round, Value: v.Wish}`. If `v.LockedRound > 0`, set all three: `p.Value` to `v.Locked`, `p.ValidRound` to `v.LockedRound`, and `p.Votes` to `v.Votes`. In either case, call `lesson.SendAll(env, p)`.",
	},
	"memory": {
		"A crash between sending and saving makes you forget a vote that others have counted. So change `v.Memory` first, then save it, and send last. One `Put` stores all its fields or none, and `Start` already reads it back.",
		"In `consider`, call `v.save(env)` after you set `v.Prevoted`, and before you send the `Prevote`.\n" +
			"In `lock`, call it after you set `v.Locked`, `v.LockedRound` and `v.Votes`, and before you send the `Precommit`.\n" +
			"In `save`, call `env.Disk().Put(\"memory\", v.Memory)`, and then `env.Disk().Sync()`.",
	},
	"together": {
		"This check needs no new code. Validators usually disagree because one gave up its lock for an old or unproven quorum. They usually stall because a proposal lacks its proof, or because one stopped voting after it had decided.",
		"In the debugger, find a `Prevote` for a value other than its sender's `Locked`. The proposal's `ValidRound` must be above `LockedRound`, and its `Votes` must prove that round. With each `Precommit`, `LockedRound` and `Votes` must change, even if the value stays the same. If somebody never decides, look at the `Votes` of the proposals, and make sure that only `decide` tests `v.Decided`.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"Consents is the lesson's rule released. A lock matters only if it is on another value. Then ValidRound must be later than LockedRound, and locking.Quorum must find the prevotes of that round in the proposal's Votes.",
	"A validator prevotes once per round: v.Prevoted remembers the last round in which it did. Check the proposer and the round before you call Consents.",
	"Append each prevote to v.Prevotes. When locking.Quorum finds a quorum in the current round, set Locked, LockedRound and Votes, and then send a Precommit to all. Do this whatever you were locked on before. decide counts v.Precommits in the same way.",
	"A validator that is locked proposes the value that it is locked on, with LockedRound as ValidRound and the Votes that it has kept. A validator that is not locked proposes its client's value, v.Wish.",
	"save calls env.Disk().Put(\"memory\", v.Memory) and env.Disk().Sync(). Call it after you change v.Memory, and before you send a Prevote or a Precommit. Start reads it back.",
}
