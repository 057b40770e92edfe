package finality

var checkHints = map[string]string{
	"supermajority": "Are you adding up stake or counting votes, and what happens if a vote appears twice? Try your comparison with 8 of 12 and with 7 of 11.",
	"finalise":      "A supermajority is not enough by itself. What must be true of its source, and which end of the link becomes final?",
	"slashable":     "Draw the two votes as intervals of epochs. Which pairs could an honest validator have cast, and does your answer change if A and B are swapped?",
	"convict":       "The vote that conflicts with the new one may have arrived long ago, and more than one validator may be guilty.",
	"vote":          "Where does the source come from? Before you send the vote, ask whether someone who holds all of your earlier votes could convict you with it.",
	"crash":         "Imagine a crash after each line of vote. Is there a point at which another validator has your vote but your disk does not?",
}

var laterHints = map[string][]string{
	"supermajority": {
		"Loop over the validators rather than the votes, and ask whether each one has cast this vote. That counts nobody twice. Multiply instead of dividing, because integer division rounds down.",
		"In `Supermajority`, keep two sums, `total` and `voted`. Loop over `t.Stake` with the index `i`, and add each stake to `total`. Build a `Vote` called `vote` from `sim.ID(i)`, `t.Source` and `t.Target`. If `slices.Contains(t.Votes, vote)`, also add the stake to `voted`. After the loop, return whether `3*voted` is at least `2*total`.",
	},
	"finalise": {
		"Keep a set of justified checkpoints that starts with the genesis block. The votes are sorted by target, so one pass is enough: a source is always justified before it is needed.",
		"In `Progress`, below the sorting, make a `map[Checkpoint]bool` in which `Checkpoint{}` is true. For each of `view.Votes`, build a `finality.Tally` called `tally` from `view.Stake`, `view.Votes`, and the vote's `Source` and `Target`. Skip the vote unless both hold: its source is in the map, and `Supermajority(tally)`. Put its target into the map and into `status.Justified`. If the target's `Epoch` is the source's plus 1, set `status.Finalised` to the source. After the loop, return `status`.",
	},
	"slashable": {
		"First rule out votes of different validators, and identical votes. After that, compare only epochs. Either vote may be the one that surrounds the other.",
		"In `Slashable`, return `false` if the two `Validator` fields differ, or if `e.A == e.B`. Return `true` if both have the same `Target.Epoch`. Also return `true` if `e.A` has a strictly smaller `Source.Epoch` and a strictly greater `Target.Epoch` than `e.B`, or if that holds with the two votes swapped. Otherwise, return `false`.",
	},
	"convict": {
		"Any new offence involves the new vote, so pair it with every vote that you hold. `Slashable` already rules out the innocent pairs.",
		"In `convict`, loop over all of `v.Votes`. For each, build an `Evidence` called `e`, with that vote as `A` and the new vote as `B`. If `Slashable(e)`, call `env.Output(e)`.",
	},
	"vote": {
		"Build the vote first, and test it against every vote that you have cast. Keep those in `v.Cast`, because your latest vote may not have reached `v.Votes` yet.",
		"In `vote`, build a `Vote` called `vote` from `env.ID()`, `v.status().Justified` and `target`. Return unless `target.Epoch > vote.Source.Epoch`. For each `old` in `v.Cast`, return if `Slashable(finality.Evidence{A: old, B: vote})`. After the loop, set `v.Cast = append(v.Cast, vote)`, and call `lesson.SendAll(env, vote)`.",
	},
	"crash": {
		"A vote that is saved but never sent is harmless. One that is sent but not saved can convict you after a restart. So the vote must be synced before you send it.",
		"In `vote`, right after you append to `v.Cast`, call `env.Disk().Put(\"cast\", v.Cast)` and `env.Disk().Sync()`. Only then call `lesson.SendAll(env, vote)`. Make sure that you test the new vote with `Slashable` against all of `v.Cast`, because a crash erases `v.Votes`.",
	},
}

// hints is the released common list, for students who have taken some of it.
var hints = []string{
	"In Supermajority, loop over the validators rather than the votes, and ask whether each one has cast this vote. That counts nobody twice. Multiply instead of dividing, because integer division rounds down.",
	"In Progress, keep a set of justified checkpoints that starts with the genesis block. The votes are sorted by target, so one pass is enough: a source is always justified before it is needed.",
	"Slashable first rules out votes of different validators and identical votes. After that it compares only epochs. Test for a surround vote in both directions.",
	"In convict, pair the new vote with every vote in v.Votes, and output each pair that is slashable.",
	"In vote, build the vote and test it against every vote in v.Cast. If it is safe, append it to v.Cast, call env.Disk().Put(\"cast\", v.Cast) and env.Disk().Sync(), and only then send it with lesson.SendAll.",
}
