package finality

var hints = []string{
	"In Supermajority, loop over the validators rather than the votes, and ask whether each one has cast this vote. That counts nobody twice. Multiply instead of dividing, because integer division rounds down.",
	"In Progress, keep a set of justified checkpoints that starts with the genesis block. The votes are sorted by target, so one pass is enough: a source is always justified before it is needed.",
	"Slashable first rules out votes of different validators and identical votes. After that it compares only epochs. Test for a surround vote in both directions.",
	"In convict, pair the new vote with every vote in v.Votes, and output each pair that is slashable.",
	"In vote, build the vote and test it against every vote in v.Cast. If it is safe, append it to v.Cast, call env.Disk().Put(\"cast\", v.Cast) and env.Disk().Sync(), and only then send it with lesson.SendAll.",
}

var checkHints = map[string]string{
	"supermajority": "Are you adding up stake or counting votes, and what happens if a vote appears twice? Try your comparison with 8 of 12 and with 7 of 11.",
	"finalise":      "A supermajority is not enough by itself. What must be true of its source, and which end of the link becomes final?",
	"slashable":     "Draw the two votes as intervals of epochs. Which pairs could an honest validator have cast, and does your answer change if A and B are swapped?",
	"convict":       "The vote that conflicts with the new one may have arrived long ago, and more than one validator may be guilty.",
	"vote":          "Where does the source come from? Before you send the vote, ask whether someone who holds all of your earlier votes could convict you with it.",
	"crash":         "Imagine a crash after each line of vote. Is there a point at which another validator has your vote but your disk does not?",
}
