package locking

var hints = []string{
	"Consents is the lesson's rule released. A lock matters only if it is on another value. Then ValidRound must be later than LockedRound, and locking.Quorum must find the prevotes of that round in the proposal's Votes.",
	"A validator prevotes once per round: v.Prevoted remembers the last round in which it did. Check the proposer and the round before you call Consents.",
	"Append each prevote to v.Prevotes. When locking.Quorum finds a quorum in the current round, set Locked, LockedRound and Votes, and then send a Precommit to all. Do this whatever you were locked on before. decide counts v.Precommits in the same way.",
	"A validator that is locked proposes the value that it is locked on, with LockedRound as ValidRound and the Votes that it has kept. A validator that is not locked proposes its client's value, v.Wish.",
	"save calls env.Disk().Put(\"memory\", v.Memory) and env.Disk().Sync(). Call it after you change v.Memory, and before you send a Prevote or a Precommit. Start reads it back.",
}

var checkHints = map[string]string{
	"consent":  "In which cases does the lock not matter at all? In the remaining case, what must the proposal prove, and for which round?",
	"prevote":  "Your consent is only one condition. Who sent the proposal, which round is it for, and have you already prevoted in that round?",
	"lock":     "Which prevotes may lock a value: those of any round, or only the current one? What must you remember, so that you can later refuse a proposal or prove your lock?",
	"decide":   "Which votes and which round do you pass to locking.Quorum, and what stops you from deciding twice?",
	"propose":  "Another validator may be locked on a different value. What must a locked proposer include in its proposal to convince that validator?",
	"memory":   "A prevote and a precommit are both promises. Have you updated Memory and synced it before each of them is sent?",
	"together": "An old quorum can be genuine and still prove nothing about a later lock. Do you compare its round with the round of your lock, and update that round whenever you lock again?",
}
